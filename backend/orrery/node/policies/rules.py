"""Decides whether NetworkPolicies allow a connection.

A Pod is isolated in a direction if at least one policy for that direction selects it. An isolated Pod has exactly the
connections that any rule of any of these policies allows: policies add up, and their order does not matter.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network
from typing import Literal, NamedTuple

from orrery.machinery.objects import Object, key_of, labels_of, namespace_of
from orrery.machinery.selectors import LabelSelector, from_object

Direction = Literal["Ingress", "Egress"]
Network = IPv4Network | IPv6Network

PORT, PEER = "port", "peer"  # what a rule does not match


class NewConnection(NamedTuple):
    """A new connection, or a datagram: its addresses after the rules of kube-proxy."""

    source: str
    target: str
    port: int
    protocol: str = "TCP"


class PolicyPeer(NamedTuple):
    """One end of a connection. Without ``pod``, the address belongs to no Pod, or to one with ``hostNetwork``."""

    ip: str
    pod: Object | None = None
    namespace_labels: Mapping[str, str] = {}


@dataclass(frozen=True, slots=True)
class PeerRule:
    """An entry of ``from`` or ``to``."""

    pods: LabelSelector | None
    namespaces: LabelSelector | None
    block: Network | None
    excluded: tuple[Network, ...]

    def matches(self, peer: PolicyPeer, namespace: str) -> bool:
        """``namespace``: that of the policy, which a ``podSelector`` alone refers to."""
        if self.block is not None:
            address = ip_address(peer.ip)
            return address in self.block and not any(address in part for part in self.excluded)
        if peer.pod is None:
            return False
        if self.namespaces is None:
            if namespace_of(peer.pod) != namespace:
                return False
        elif not self.namespaces.matches(peer.namespace_labels):
            return False
        return self.pods is None or self.pods.matches(labels_of(peer.pod))


@dataclass(frozen=True, slots=True)
class PortRule:
    """An entry of ``ports``. A name means the port of that name in the Pod that is connected to."""

    protocol: str
    port: int | str | None
    last: int | None

    def matches(self, flow: NewConnection, target: PolicyPeer) -> bool:
        if self.protocol != flow.protocol:
            return False
        if self.port is None:
            return True
        if isinstance(self.port, str):
            return _has_port(target.pod, self.port, flow)
        return self.port <= flow.port <= (self.last or self.port)


@dataclass(frozen=True, slots=True)
class PolicyRule:
    """One rule. Without peers it allows all; without ports too."""

    peers: tuple[PeerRule, ...]
    ports: tuple[PortRule, ...]

    def misses(self, flow: NewConnection, other: PolicyPeer, target: PolicyPeer, namespace: str) -> str:
        """What does not match; "" if the rule allows the connection."""
        if self.ports and not any(port.matches(flow, target) for port in self.ports):
            return PORT
        return PEER if self.peers and not any(peer.matches(other, namespace) for peer in self.peers) else ""


@dataclass(frozen=True, slots=True)
class IsolationPolicy:
    """A parsed NetworkPolicy. ``rules`` has the directions that it isolates."""

    name: str  # namespace/name
    namespace: str
    pods: LabelSelector
    rules: Mapping[Direction, tuple[PolicyRule, ...]]

    def selects(self, pod: Object) -> bool:
        return namespace_of(pod) == self.namespace and self.pods.matches(labels_of(pod))


@dataclass(frozen=True, slots=True)
class PolicyDecision:
    """Whether an isolated Pod may have a connection with ``other``, a Pod or an address. ``policy`` and ``rule`` (from
    1) allow it; "" and 0 if none does. ``missed``: what each rule of each policy that isolates the Pod did not match,
    as far as they were tried."""

    pod: str
    other: str
    direction: Direction
    flow: NewConnection
    policy: str
    rule: int
    missed: Mapping[str, tuple[str, ...]]

    @property
    def allowed(self) -> bool:
        return bool(self.policy)

    @property
    def ends(self) -> str:
        """The connection with the names of its Pods."""
        client, server = (self.other, self.pod) if self.direction == "Ingress" else (self.pod, self.other)
        return f"{client} → {server}:{self.flow.port}/{self.flow.protocol}"


def parse_policy(obj: Object) -> IsolationPolicy:
    """The rules of a NetworkPolicy as the API server stores it."""
    spec = obj.get("spec") or {}
    types = spec.get("policyTypes") or ("Ingress", *(("Egress",) if spec.get("egress") else ()))
    rules: dict[Direction, tuple[PolicyRule, ...]] = {}
    if "Ingress" in types:
        rules["Ingress"] = tuple(_rule(rule, "from") for rule in spec.get("ingress") or ())
    if "Egress" in types:
        rules["Egress"] = tuple(_rule(rule, "to") for rule in spec.get("egress") or ())
    return IsolationPolicy(key_of(obj), namespace_of(obj), from_object(spec.get("podSelector") or {}), rules)


def isolates(policies: Iterable[IsolationPolicy], direction: Direction, own: PolicyPeer) -> bool:
    """Whether any policy decides about this Pod's connections in a direction."""
    return own.pod is not None and any(direction in each.rules and each.selects(own.pod) for each in policies)


def decide(
    policies: Iterable[IsolationPolicy], direction: Direction, flow: NewConnection, source: PolicyPeer,
    target: PolicyPeer,
) -> PolicyDecision | None:
    """The decision about the Pod that the direction concerns; None if no policy isolates it, and for a Pod's connection
    to itself, which policies cannot block."""
    own, other = (target, source) if direction == "Ingress" else (source, target)
    if own.pod is None or own.ip == other.ip:
        return None
    pod, peer, missed = key_of(own.pod), key_of(other.pod) if other.pod else other.ip, dict[str, tuple[str, ...]]()
    for policy in policies:
        rules = policy.rules.get(direction)
        if rules is None or not policy.selects(own.pod):
            continue
        found: list[str] = []
        for number, rule in enumerate(rules, start=1):
            miss = rule.misses(flow, other, target, policy.namespace)
            if not miss:
                return PolicyDecision(pod, peer, direction, flow, policy.name, number, {})
            found.append(miss)
        missed[policy.name] = tuple(found)
    return PolicyDecision(pod, peer, direction, flow, "", 0, missed) if missed else None


def _rule(rule: Object, peers: str) -> PolicyRule:
    return PolicyRule(
        tuple(_peer(peer) for peer in rule.get(peers) or ()),
        tuple(
            PortRule(str(port.get("protocol") or "TCP"), port.get("port"), port.get("endPort"))
            for port in rule.get("ports") or ()
        ),
    )


def _peer(peer: Object) -> PeerRule:
    pods, namespaces, block = (peer.get(key) for key in ("podSelector", "namespaceSelector", "ipBlock"))
    return PeerRule(
        from_object(pods) if pods is not None else None,
        from_object(namespaces) if namespaces is not None else None,
        ip_network(block["cidr"], strict=False) if block else None,
        tuple(ip_network(part, strict=False) for part in (block or {}).get("except") or ()),
    )


def _has_port(pod: Object | None, name: str, flow: NewConnection) -> bool:
    spec = (pod or {}).get("spec") or {}
    return any(
        port.get("name") == name and port.get("containerPort") == flow.port
        and (port.get("protocol") or "TCP") == flow.protocol
        for container in (*(spec.get("initContainers") or ()), *(spec.get("containers") or ()))
        for port in container.get("ports") or ()
    )
