"""What NetworkPolicies allow an app's Pods: the variables `ingress` and `egress` of conditions."""

from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Any

from orrery.machinery.objects import labels_of
from orrery.machinery.resources import NAMESPACES, NETWORKPOLICIES
from orrery.node.policies.rules import Direction, PeerRule, PolicyRule, PortRule, parse_policy
from orrery.run.facts.objects.stored import Objects

MOST_ENTRIES = 2000
ANY = "*"


def allowed_traffic(objects: Objects, direction: Direction, pods: Sequence[dict[str, Any]]) -> list[dict[str, Any]]:
    """An entry for each peer and port: the peer's `namespace`, the `labels` that it must have, and the `port`."""
    return list(islice(_entries(objects, direction, pods), MOST_ENTRIES))


def _entries(objects: Objects, direction: Direction, pods: Sequence[dict[str, Any]]) -> Iterator[dict[str, Any]]:
    policies = [parse_policy(each.document) for each in objects.all_of(NETWORKPOLICIES)]
    isolating = [each for each in policies if direction in each.rules and any(map(each.selects, pods))]
    rules = [(each.namespace, rule) for each in isolating for rule in each.rules[direction]]
    if not all(any(each.selects(pod) for each in isolating) for pod in pods):
        rules = [("", PolicyRule((), ()))]
    for home, rule in rules:
        peers = (each for peer in rule.peers for each in _peers(objects, peer, home)) if rule.peers else [(ANY, {})]
        for namespace, labels in peers:
            for port in map(_port, rule.ports) if rule.ports else [ANY]:
                yield {"namespace": namespace, "labels": labels, "port": port}


def _peers(objects: Objects, peer: PeerRule, home: str) -> list[tuple[str, dict[str, str]]]:
    """The peers of a rule. Addresses, and namespaces that do not exist yet, count as any namespace."""
    required = peer.pods.requirements if peer.pods is not None else ()
    labels = {each.key: each.values[0] for each in required if each.operator == "in" and len(each.values) == 1}
    if peer.namespaces is None:
        return [(home if peer.block is None else ANY, labels)]
    names = [each.name for each in objects.all_of(NAMESPACES) if peer.namespaces.matches(labels_of(each.document))]
    return [(name, labels) for name in (names if names and not peer.namespaces.is_empty else [ANY])]


def _port(rule: PortRule) -> str:
    if rule.last not in (None, rule.port):
        return f"{rule.port}-{rule.last}"
    return ANY if rule.port is None else str(rule.port)
