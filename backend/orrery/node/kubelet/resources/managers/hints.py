"""Topology hints: on which NUMA nodes a resource is available, and the best choice for all resources (pure)."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import combinations, product
from typing import NamedTuple

from orrery.node.kubelet.resources.managers.settings import SINGLE_NODE

Nodes = tuple[int, ...]


class Hint(NamedTuple):
    """``nodes`` None: any. ``preferred``: not even an empty machine could do with fewer."""

    nodes: Nodes | None = None
    preferred: bool = False


def groups(count: int) -> list[Nodes]:
    """Every set of a machine's NUMA nodes, the small ones first."""
    return [group for size in range(1, count + 1) for group in combinations(range(count), size)]


def hints_for(possible: Iterable[Nodes], on_empty_machine: Iterable[Nodes]) -> list[Hint]:
    """Hints for the sets of nodes that have enough now, given those that would if nothing were allocated."""
    fewest = min(map(len, on_empty_machine), default=0)
    return [Hint(nodes, len(nodes) == fewest) for nodes in possible]


def narrowness(nodes: Nodes | None) -> tuple[int, int]:
    """Sorts few nodes before many, then by their bit mask."""
    return len(nodes or ()), sum(1 << node for node in nodes or ())


def best_hint(policy: str, offers: Sequence[Sequence[Hint]], count: int) -> Hint:
    """``offers``: the hints of each resource that cares; an empty list: it fits nowhere. ``count``: of NUMA nodes."""
    every = tuple(range(count))
    choices = [list(hints) or [Hint()] for hints in offers]
    if policy == SINGLE_NODE:
        choices = [[hint for hint in hints if hint.preferred and len(hint.nodes or ()) == 1] for hints in choices]
    needed = max((min((len(hint.nodes or ()) for hint in hints), default=0) for hints in choices), default=0)

    def rank(hint: Hint) -> tuple[int, ...]:
        """If none is preferred, the best has as many nodes as the most demanding resource needs, or else fewer."""
        size, mask = narrowness(hint.nodes)
        return (0, size, mask) if hint.preferred else (1, -size, mask) if size <= needed else (2, size, mask)

    merged = (_merged(each, every) for each in product(*choices))
    best = min((hint for hint in merged if hint.nodes), key=rank, default=Hint(every))
    return Hint(None, best.preferred) if policy == SINGLE_NODE and best.nodes == every else best


def _merged(hints: Sequence[Hint], every: Nodes) -> Hint:
    """The nodes that all hints have. That is preferred only if they all prefer the same nodes."""
    named = [hint.nodes for hint in hints if hint.nodes is not None]
    common = tuple(node for node in every if all(node in nodes for nodes in named))
    return Hint(common, all(hint.preferred for hint in hints) and all(nodes == named[0] for nodes in named))
