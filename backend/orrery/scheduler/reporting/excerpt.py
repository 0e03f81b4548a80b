"""Shortens a decision over thousands of nodes: the nodes that matter most in full, and counts of all.

The trace and the page get at most ``LISTED_NODES`` nodes: the chosen one, the first one of each distinct rejection, the
best totals, and then the first rejected ones.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import chain
from typing import Protocol, runtime_checkable

from orrery.scheduler.node_verdict import FilterVerdict, NodeVerdict

LISTED_NODES = 200
_REFUSING = ("Error", "Unschedulable", "UnschedulableAndUnresolvable")


@dataclass(frozen=True, slots=True)
class RefusalCount:
    """The number of nodes that one plugin rejected for the same reasons."""

    plugin: str
    code: str
    reasons: tuple[str, ...]
    nodes: int


@dataclass(frozen=True, slots=True)
class NodeSummary:
    """The nodes of a decision by index, without details. ``refusals``: each distinct rejection with its number of nodes
    and the first of them, in that order. ``best``: nodes with a total, the best first. ``refused``: rejected nodes, in
    order."""

    refusals: tuple[tuple[FilterVerdict, int, int], ...] = ()
    best: Sequence[int] = ()
    refused: Sequence[int] = ()


@runtime_checkable
class Summarized(Protocol):
    """A sequence of node results that can be summarized without computing them all."""

    def summary(self) -> NodeSummary:
        """The summary."""
        ...

    def index_of(self, name: str) -> int:
        """The index of the node."""
        ...


def summary_of(nodes: Sequence[NodeVerdict]) -> NodeSummary:
    """The summary of a decision's nodes."""
    if isinstance(nodes, Summarized):
        return nodes.summary()
    refused: list[int] = []
    found: dict[FilterVerdict, tuple[int, int]] = {}
    for place, node in enumerate(nodes):
        last = node.filters[-1] if node.filters else None
        if last is not None and last.code in _REFUSING:
            count, first = found.get(last, (0, place))
            found[last] = count + 1, first
            refused.append(place)
    totals = sorted((-node.total, place) for place, node in enumerate(nodes) if node.total is not None)
    refusals = tuple((verdict, count, first) for verdict, (count, first) in found.items())
    return NodeSummary(refusals, [place for _, place in totals], refused)


def refusal_counts(summary: NodeSummary) -> tuple[RefusalCount, ...]:
    """Each distinct rejection with its number of nodes, in the order of their first nodes."""
    return tuple(RefusalCount(each.plugin, each.code, each.reasons, count) for each, count, _ in summary.refusals)


def excerpt(
    nodes: Sequence[NodeVerdict], summary: NodeSummary, selected: str | None = None, most: int = LISTED_NODES
) -> tuple[NodeVerdict, ...]:
    """At most ``most`` of the nodes, in their order, with ``selected`` among them."""
    if len(nodes) <= most:
        return tuple(nodes)
    chosen: dict[int, None] = {}
    if selected is not None:
        chosen[_index_of(selected, nodes)] = None
    firsts = [first for _, _, first in summary.refusals]
    chosen.update(dict.fromkeys(firsts[: most // 2]))
    for place in chain(summary.best, summary.refused, range(len(nodes))):
        if len(chosen) >= most:
            break
        chosen[place] = None
    return tuple(nodes[place] for place in sorted(chosen))


def _index_of(name: str, nodes: Sequence[NodeVerdict]) -> int:
    if isinstance(nodes, Summarized):
        return nodes.index_of(name)
    return next(place for place, node in enumerate(nodes) if node.node == name)
