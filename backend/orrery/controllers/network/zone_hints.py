"""Topology Aware Routing: divides a Service's endpoints among the zones by the zones' CPU. Pure functions.

Source: Kubernetes, staging/src/k8s.io/endpointslice/topologycache.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from fractions import Fraction
from math import ceil
from typing import Any

from orrery.controllers.nodes.node_taints import ZONE
from orrery.machinery.objects import Document, annotations_of, condition_is_true, dig, labels_of
from orrery.machinery.quantity import milli

_ANNOTATIONS = ("service.kubernetes.io/topology-aware-hints", "service.kubernetes.io/topology-mode")  # the first wins
_CONTROL_PLANE = ("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master")
_MAX_LOAD = Fraction(6, 5)  # of an endpoint, compared with an even distribution
_HALF = Fraction(1, 2)


class NoHints(Exception):
    """Hints would not be safe; the message says why."""


def is_automatic(service: Mapping[str, Any]) -> bool:
    """Whether the Service asks for these hints. Then its trafficDistribution has no effect."""
    annotations = annotations_of(service)
    return next((annotations[key] for key in _ANNOTATIONS if key in annotations), "") in ("Auto", "auto")


def capacity_of(node: Document) -> tuple[str, int] | None:
    """The zone and the CPU of a node; None if it does not count."""
    labels = labels_of(node)
    if not condition_is_true(node, "Ready") or any(key in labels for key in _CONTROL_PLANE):
        return None
    return labels.get(ZONE, ""), milli(dig(node, "status", "allocatable", "cpu", default=0))


def allocate(zones: list[str], nodes: Iterable[Document]) -> list[str]:
    """For the zone of each ready endpoint, the zone whose clients should use it. NoHints."""
    wanted = _wanted(len(zones), nodes)
    if not all(zones):
        raise NoHints("One or more endpoints do not have a zone specified")
    present, hinted = Counter(zones), list(zones)
    surplus = {zone: present[zone] - count for zone, count in wanted.items()}
    while True:
        giver, taker = max(surplus, key=surplus.__getitem__), min(surplus, key=surplus.__getitem__)
        less, more = sorted((surplus[giver], -surplus[taker]))
        if less < _HALF or more < 1:
            return hinted
        hinted[hinted.index(giver)] = taker
        surplus[giver] -= 1
        surplus[taker] += 1


def _wanted(endpoints: int, nodes: Iterable[Document]) -> dict[str, Fraction]:
    """How many endpoints each zone should get."""
    counted = sorted(filter(None, map(capacity_of, nodes)))
    cpu = Counter[str]()
    for zone, amount in counted:
        cpu[zone] += amount
    if len(cpu) < 2 or not all(map(all, counted)):
        raise NoHints("Insufficient Node information: allocatable CPU or zone not specified on one or more nodes")
    numbers = f"({endpoints} endpoints, {len(cpu)} zones)"
    if endpoints < len(cpu):
        raise NoHints(f"Insufficient number of endpoints {numbers}")
    shares = {zone: Fraction(endpoints * amount, cpu.total()) for zone, amount in cpu.items()}
    least = {zone: Fraction(ceil(share / _MAX_LOAD)) for zone, share in shares.items()}
    if sum(least.values()) > endpoints:
        raise NoHints(
            f"Unable to allocate minimum required endpoints to each zone without exceeding overload threshold {numbers}"
        )
    return {zone: max(share, least[zone]) for zone, share in shares.items()}
