"""Counts each owner's Pods as they change, so that the status of a large ReplicaSet does not cost a visit of each."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field

from orrery.client import Informer
from orrery.controllers.workloads.pods import available_after_ns
from orrery.machinery.objects import (
    Document,
    controller_of,
    find_condition,
    is_deleting,
    key_of,
    labels_of,
    namespace_of,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.time import parse_time

Labels = tuple[tuple[str, str], ...]


@dataclass(slots=True)
class PodTally:
    """Numbers of Pods that have not ended: active and terminating ones by their labels, and the active ones that are
    ready by the time at which they became ready."""

    active: Counter[Labels] = field(default_factory=Counter)
    terminating: Counter[Labels] = field(default_factory=Counter)
    ready: Counter[str] = field(default_factory=Counter)

    @classmethod
    def of(cls, pods: Iterable[Document]) -> PodTally:
        tally = cls()
        for pod in pods:
            tally.count(pod, 1)
        return tally

    def count(self, pod: Document, step: int) -> None:
        """Adds a Pod (1) or removes it (-1)."""
        if pod_is_terminal(pod):
            return
        going = is_deleting(pod)
        _add(self.terminating if going else self.active, tuple(labels_of(pod).items()), step)
        ready = find_condition(pod, "Ready")
        if not going and ready is not None and ready.get("status") == "True":
            _add(self.ready, ready.get("lastTransitionTime") or "", step)

    def availability(self, min_ready_s: int, now_ns: int) -> tuple[int, int | None]:
        """How many Pods are available, and how long it takes until the next one is."""
        if not min_ready_s:
            return self.ready.total(), None
        waits = [
            (available_after_ns(parse_time(since), min_ready_s, now_ns), count)
            for since, count in self.ready.items() if since
        ]
        soonest_ns = min((wait_ns for wait_ns, _ in waits if wait_ns), default=None)
        return sum(count for wait_ns, count in waits if wait_ns == 0), soonest_ns


class PodTallies:
    """A tally for each controller of the Pods in an informer's cache."""

    def __init__(self, pods: Informer) -> None:
        self._counted: dict[str, Document] = {}  # the version that was counted: a deletion reports a later one
        self._tallies: dict[tuple[str, str], PodTally] = {}
        pods.add_handlers(self._put, lambda _, new: self._put(new), self._remove)

    def of(self, owner: Document) -> PodTally:
        """A copy, which later changes leave as it is."""
        tally = self._tallies.get((namespace_of(owner), uid_of(owner))) or PodTally()
        return PodTally(tally.active.copy(), tally.terminating.copy(), tally.ready.copy())

    def _put(self, pod: Document) -> None:
        self._remove(pod)
        self._counted[key_of(pod)] = pod
        self._count(pod, 1)

    def _remove(self, pod: Document) -> None:
        counted = self._counted.pop(key_of(pod), None)
        if counted is not None:
            self._count(counted, -1)

    def _count(self, pod: Document, step: int) -> None:
        owner = controller_of(pod)
        if owner is None:
            return
        key = (namespace_of(pod), owner.get("uid", ""))
        tally = self._tallies.get(key)
        if tally is None:
            tally = self._tallies[key] = PodTally()
        tally.count(pod, step)
        if not tally.active and not tally.terminating:
            del self._tallies[key]


def _add[T](counts: Counter[T], key: T, step: int) -> None:
    counts[key] += step
    if not counts[key]:
        counts.pop(key)
