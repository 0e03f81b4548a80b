"""What would help a rejected Pod: the remedies of every filter that rejects the node.

The cycle stops at a node's first rejection, as in Kubernetes. Here the later filters are asked too, because a remedy
for the first one alone would not let the Pod in. None of this influences the decision.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from orrery.scheduler.framework import FAULTS, FilterCheck, Status
from orrery.scheduler.remedies import Remedy, distinct
from orrery.scheduler.state.nodeinfo import NodeInfo

Checks = Sequence[tuple[str, FilterCheck]]
MAX_DIAGNOSED = 500
"""The number of rejected nodes for which a cycle looks for remedies."""


def remedies_for(node: NodeInfo, checks: Checks) -> tuple[Remedy, ...]:
    """The changes that, all together, would make ``checks`` accept ``node``; none if a filter knows no remedy or fails.
    """
    found: list[Remedy] = []
    for name, check in checks:
        try:
            refused = check.filter(node).code.refuses
            wanted = [replace(each, plugin=name) for each in check.remedies(node)] if refused else []
        except FAULTS:  # a user's plugin; the cycle itself reports the error
            return ()
        if refused and not wanted:
            return ()
        found += wanted
    return distinct(found)


def remedies_by_node(
    nodes: Sequence[NodeInfo], checks: Checks, refusal: Status
) -> Iterator[tuple[str, tuple[Remedy, ...]]]:
    """Each node's remedies when a plugin has rejected the Pod before filtering. That plugin's remedies come first."""
    if refusal.remedies:
        own = tuple(replace(each, plugin=refusal.plugin) for each in refusal.remedies)
        for node in nodes:
            yield node.name, distinct((*own, *remedies_for(node, checks)))
