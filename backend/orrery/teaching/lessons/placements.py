"""Finds Pods that have bypassed the scheduler. Their objects do not show it: anyone can create the same Binding."""

from typing import Any

from orrery.machinery.objects import node_name_of, uid_of
from orrery.machinery.resources import PODS
from orrery.run.facts.objects.stored import Objects
from orrery.scheduler.events import SchedulingDecision

PRUNE_EVERY = 10_000  # decisions


class SchedulerChoices:
    """The nodes that a scheduler has selected for each Pod. Pods that already have a node count as scheduled."""

    def __init__(self, objects: Objects) -> None:
        self._objects, self._decisions = objects, 0
        self._selected = {(uid_of(each.document), node_name_of(each.document)) for each in objects.all_of(PODS)}

    def note(self, decision: SchedulingDecision) -> None:
        self._decisions += 1
        if self._decisions % PRUNE_EVERY == 0:
            existing = {uid_of(each.document) for each in self._objects.all_of(PODS)}
            self._selected = {(uid, node) for uid, node in self._selected if uid in existing}
        if decision.selected is not None:
            self._selected.add((decision.uid, decision.selected))

    def is_by_hand(self, pod: dict[str, Any]) -> bool:
        node = node_name_of(pod)
        return bool(node) and (uid_of(pod), node) not in self._selected
