"""NetworkPolicies."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.machinery.objects import (
    Object,
    meta,
)
from orrery.machinery.resources import (
    NETWORKPOLICIES,
)
from orrery.machinery.serving.columns import NONE, selector_cell
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.writer import PrefixWriter


async def _describe(context: DescribeContext, obj: Object) -> str:
    spec = obj.get("spec") or {}
    created = meta(obj).get("creationTimestamp", "")
    writer = context.writer()
    writer.title(obj)
    writer.line(0, f"Created on:\t{created.replace('T', ' ').replace('Z', ' +0000 UTC')}")
    writer.described(obj)
    writer.line(0, "Spec:")
    selected = selector_cell(spec.get("podSelector"))
    everything = "<none> (Allowing the specific traffic to all pods in this namespace)"
    writer.write(1, "PodSelector: ")
    writer.line(2, everything if selected == NONE else selected)
    types = spec.get("policyTypes") or ()
    for direction, peers, end in (("Ingress", "from", "source"), ("Egress", "to", "destination")):
        word = direction.lower()
        if direction in types:
            writer.line(1, f"Allowing {word} traffic:")
            _rules(writer, spec.get(word) or (), word, peers, end)
        else:
            writer.line(1, f"Not affecting {word} traffic")
    writer.line(1, f"Policy Types: {', '.join(types) or NONE}")
    return writer.text()


def _rules(writer: PrefixWriter, rules: Sequence[Object], word: str, peers: str, end: str) -> None:
    if not rules:
        writer.line(2, f"<none> (Selected pods are isolated for {word} connectivity)")
    for number, rule in enumerate(rules):
        if number:
            writer.line(2, "----------")
        for port in rule.get("ports") or ():
            protocol = port.get("protocol", "TCP")
            if port.get("endPort") is None:
                writer.line(2, f"To Port: {port.get('port', '<nil>')}/{protocol}")
            else:
                writer.line(2, f"To Port Range: {port.get('port')}-{port['endPort']}/{protocol}")
        if not rule.get("ports"):
            writer.line(2, "To Port: <any> (traffic allowed to all ports)")
        for peer in rule.get(peers) or ():
            writer.line(2, f"{peers.title()}:")
            _peer(writer, peer)
        if not rule.get(peers):
            writer.line(2, f"{peers.title()}: <any> (traffic not restricted by {end})")


def _peer(writer: PrefixWriter, peer: Object) -> None:
    for field in ("namespaceSelector", "podSelector"):
        if peer.get(field) is not None:
            writer.line(3, f"{field[0].upper()}{field[1:]}: {selector_cell(peer[field])}")
    block = peer.get("ipBlock")
    if block is not None:
        writer.line(3, "IPBlock:")
        writer.line(4, f"CIDR: {block.get('cidr', '')}")
        writer.line(4, f"Except: {', '.join(block.get('except') or ())}")


DISPLAY = Display(NETWORKPOLICIES, describe=_describe)
