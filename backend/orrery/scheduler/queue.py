"""The scheduling queue: which Pod is next, and what the others wait for.

    active         ready, in the order of the QueueSort plugin: highest priority first, then longest waiting
    back-off       retried when the back-off ends (1 s, doubled with each failure, at most 10 s), or as soon as the
                   active queue is empty; Pods whose back-off ends within the same second are ordered by priority
    errors         like back-off, for Pods whose cycle or binding failed with an error; never cut short
    unschedulable  rejected or held back by plugins; retried after a cluster event that one of these plugins names,
                   or after five minutes

Pods of all profiles share one queue. Pods that wait for room on a node are nominated there (``nominator``); while their
victims are being evicted, they are not retried (``hold``).

Events that happen while a Pod is in its cycle (*in flight*) are remembered: they may matter although the cycle's
snapshot is older.

The queue has no clock: every method takes ``now``, and ``next_time`` says when ``advance`` has something to do. Source:
kube-scheduler ``backend/queue``; the early pop from back-off is the feature SchedulerPopFromBackoffQ.
"""

from __future__ import annotations

import heapq
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import islice

from orrery.kernel import NO_CAUSE, SECOND, Cause
from orrery.machinery.objects import Document
from orrery.scheduler.changes import UNSCHEDULED_POD, ClusterEvent, pod_change
from orrery.scheduler.framework import FAULTS, Code, Framework, QueueSortPlugin, Status, raised
from orrery.scheduler.nominator import Nominator
from orrery.scheduler.state.nodeinfo import PodInfo

INITIAL_BACKOFF_NS = 1 * SECOND
MAX_BACKOFF_NS = 10 * SECOND
UNSCHEDULABLE_TIMEOUT_NS = 300 * SECOND
TIMED_OUT = "UnschedulableTimeout"
RELEASED = "PreemptionDone"
ACTIVATED = "ForceActivate"


@dataclass(slots=True, eq=False)
class QueuedPod:
    """A Pod in the queue. ``woken_by``: the event that brought it back; ``announced_node``: the node in its status
    while its binding takes time."""

    pod: PodInfo
    since_ns: int
    cause: Cause = NO_CAUSE
    attempts: int = 0
    refusals: int = 0
    errors: int = 0
    refused_by: tuple[str, ...] = ()
    woken_by: str = ""  # the cluster event that brought it back, by Kubernetes' name
    announced_node: str = ""  # where people were told to expect it, while its binding takes its time
    entered_ns: int = 0  # when it came into the queue for the first time

    def backoff_ends_ns(self, initial_ns: int, max_ns: int) -> int:
        """When the Pod may be retried. Errors in a row count instead of rejections, if there are any."""
        count = self.errors or self.refusals
        return self.since_ns + (min(max_ns, initial_ns << min(count - 1, 32)) if count else 0)


@dataclass(slots=True)
class _Heap:
    """Pods by a rank that is fixed when they are added. Removing one from the middle leaves a dead entry behind."""

    members: dict[str, QueuedPod] = field(default_factory=dict)
    _heap: list[tuple[int, int, int, QueuedPod]] = field(default_factory=list)
    _sequence: int = 0

    def push(self, item: QueuedPod, first: int, second: int) -> None:
        self._sequence += 1
        self.members[item.pod.uid] = item
        heapq.heappush(self._heap, (first, second, self._sequence, item))

    def head(self) -> tuple[int, QueuedPod] | None:
        while self._heap and self.members.get(self._heap[0][3].pod.uid) is not self._heap[0][3]:
            heapq.heappop(self._heap)
        return (self._heap[0][0], self._heap[0][3]) if self._heap else None

    def pop(self) -> QueuedPod | None:
        if self.head() is None:
            return None
        item = heapq.heappop(self._heap)[3]
        del self.members[item.pod.uid]
        return item

    def first(self, limit: int) -> list[QueuedPod]:
        """The first ``limit`` members in order, without sorting the rest."""
        heap = self._heap
        found: list[QueuedPod] = []
        frontier = [(heap[0][:3], 0)] if heap else []
        while frontier and len(found) < limit:
            _, index = heapq.heappop(frontier)
            item = heap[index][3]
            if self.members.get(item.pod.uid) is item:
                found.append(item)
            for child in range(2 * index + 1, min(2 * index + 3, len(heap))):
                heapq.heappush(frontier, (heap[child][:3], child))
        return found


def sort_of(profiles: Mapping[str, Framework]) -> QueueSortPlugin | None:
    """The QueueSort plugin, which all profiles share."""
    return next((plugin for each in profiles.values() for plugin in each.queue_sorts), None)


def rank_of(
    pod: PodInfo, since_ns: int, sort: QueueSortPlugin | None, log_error: Callable[[str], object]
) -> tuple[int, int]:
    """The Pod's sort key. It is two numbers and not a comparison, so that the order is always consistent."""
    if sort is not None:
        try:
            first, second = sort.rank(pod, since_ns)
            return int(first), int(second)
        except FAULTS as error:
            log_error(f'running QueueSort plugin "{sort.name}": {raised(error)}')
    return -pod.priority, since_ns


class SchedulingQueue:
    """All Pods that wait for a node. Times are virtual nanoseconds."""

    def __init__(
        self,
        profiles: Mapping[str, Framework],
        *,
        initial_backoff_ns: int = INITIAL_BACKOFF_NS,
        max_backoff_ns: int = MAX_BACKOFF_NS,
        unschedulable_timeout_ns: int = UNSCHEDULABLE_TIMEOUT_NS,
        pop_from_backoff: bool = True,
        on_gate_failed: Callable[[QueuedPod, Status], object] = lambda item, status: None,
        log_error: Callable[[str], object] = lambda text: None,
    ) -> None:
        """``on_gate_failed`` is called if a PreEnqueue plugin fails for a Pod, which then stays out of the active
        queue. ``log_error`` is called if a QueueSort plugin fails; Pods are then ordered by priority."""
        self.nominator = Nominator()
        self._profiles = profiles
        self._on_gate_failed = on_gate_failed
        self._log_error = log_error
        self._sort = sort_of(profiles)
        self._held: dict[str, str] = {}
        self._initial_backoff_ns = initial_backoff_ns
        self._max_backoff_ns = max_backoff_ns
        self._unschedulable_timeout_ns = unschedulable_timeout_ns
        self._pop_from_backoff = pop_from_backoff
        self._active = _Heap()
        self._backoff = _Heap()
        self._errors = _Heap()
        self._unschedulable: dict[str, QueuedPod] = {}
        self._refusals: dict[
            tuple[str, tuple[str, ...]], int
        ] = {}  # (profile, plugins) to the number of Pods that they rejected
        self._in_flight: dict[str, list[tuple[ClusterEvent, Cause]]] = {}
        self._hinted: dict[str, int] | None = None  # built at the first use, after extenders added their hints

    def __contains__(self, uid: str) -> bool:
        return (
            uid in self._unschedulable or uid in self._active.members or uid in self._backoff.members
            or uid in self._errors.members
        )

    def add(self, pod: PodInfo, now: int, cause: Cause = NO_CAUSE) -> None:
        """Adds a new Pod to the active queue."""
        if pod.uid not in self and pod.uid not in self._in_flight:
            self.nominator.nominate(pod)
            self._enter(QueuedPod(pod, now, cause, entered_ns=now), now)

    def update(self, old: Document, pod: PodInfo, now: int, cause: Cause = NO_CAUSE) -> None:
        """A waiting Pod changed, which may itself make it schedulable."""
        event = pod_change(UNSCHEDULED_POD, old, pod.object)
        self.nominator.update((old.get("status") or {}).get("nominatedNodeName") or "", pod)
        if pod.uid in self._in_flight:
            self._in_flight[pod.uid].append((event, cause))
            return
        item = self._unschedulable.get(pod.uid)
        if item is not None:
            item.pod = pod
            if self._may_cure(item, event):
                self._wake(item, now, cause, event.label)
            return
        for heap in (self._active, self._backoff, self._errors):
            waiting = heap.members.get(pod.uid)
            if waiting is not None:
                waiting.pod = pod
                return
        self.add(pod, now, cause)

    def delete(self, uid: str) -> None:
        """The Pod is deleted or has a node."""
        for heap in (self._active, self._backoff, self._errors):
            heap.members.pop(uid, None)
        if uid in self._unschedulable:
            self._remove_unschedulable(uid)
        self._held.pop(uid, None)
        self.nominator.remove(uid)

    def pop(self, now: int) -> QueuedPod | None:
        """The next Pod, which is in flight until ``done`` or ``refuse``; None if all Pods wait for something."""
        self.advance(now)
        item = self._active.pop()
        if item is None and self._pop_from_backoff:
            item = self._backoff.pop()
        if item is not None:
            item.attempts += 1
            self._in_flight[item.pod.uid] = []
        return item

    def done(self, uid: str) -> None:
        """The Pod is bound, or need not be scheduled any more."""
        self._in_flight.pop(uid, None)

    def refuse(self, item: QueuedPod, refused_by: Sequence[str], now: int) -> None:
        """Returns a Pod whose attempt failed. Without ``refused_by`` it was an error, and only the back-off counts."""
        uid = item.pod.uid
        seen = self._in_flight.pop(uid, [])
        item.since_ns = now
        item.refused_by = tuple(refused_by)
        item.woken_by = ""
        if not refused_by:
            item.errors += 1
            self._errors.push(item, self.backoff_ends_ns(item), item.since_ns)
            return
        item.errors = 0
        item.refusals += 1
        for event, cause in seen:
            if self._may_cure(item, event):
                self._requeue(item, now, cause, event.label)
                return
        self._keep(item)

    def move(
        self,
        event: ClusterEvent,
        now: int,
        cause: Cause = NO_CAUSE,
        only: Callable[[PodInfo], bool] = lambda pod: True,
    ) -> int:
        """Retries every Pod that ``event`` may help and that ``only`` accepts; returns how many."""
        if not self._has_hint(event):
            return 0
        for seen in self._in_flight.values():
            seen.append((event, cause))
        refusals = self._refusals
        if not refusals or not any(self._profiles[profile].concerns(plugins, event) for profile, plugins in refusals):
            return 0  # thousands of Pods may be gated, and every binding is an event
        woken = [item for item in self._unschedulable.values() if only(item.pod) and self._may_cure(item, event)]
        for item in woken:
            self._wake(item, now, cause, event.label)
        return len(woken)

    def _has_hint(self, event: ClusterEvent) -> bool:
        """Whether any plugin of any profile has a hint for such events."""
        if self._hinted is None:  # as integers: there is an event for every Pod, and flags are ten times as slow
            self._hinted = {}
            hints = (hint for each in self._profiles.values() for hints in each.hints.values() for hint in hints)
            for hint in hints:
                self._hinted[hint.resource] = self._hinted.get(hint.resource, 0) | hint.actions._value_
        return self._hinted.get(event.resource, 0) & event.actions._value_ != 0

    def hold(self, uid: str, plugin: str) -> None:
        """Keeps the Pod from being retried until ``release``, while ``plugin`` makes room for it."""
        self._held[uid] = plugin

    def release(self, uid: str, now: int, *, broke: bool = False) -> None:
        """Ends ``hold``: the Pod is retried after the next event that may help, or at once if there was one. If making
        room failed (``broke``), it waits for its back-off; Kubernetes would retry at once, again and again."""
        plugin = self._held.pop(uid, None)
        item = self._unschedulable.get(uid)
        if item is None or plugin is None:
            return
        if broke:
            self._remove_unschedulable(uid)
            item.since_ns = now
            self._errors.push(item, self.backoff_ends_ns(item), item.since_ns)
        elif item.refused_by == (plugin,):
            self._wake(item, now, NO_CAUSE, RELEASED)

    def activate(self, uid: str, now: int) -> bool:
        """Moves the Pod to the active queue at the request of a plugin. False if it is not waiting here."""
        for heap in (self._backoff, self._errors):
            item = heap.members.pop(uid, None)
            if item is not None:
                break
        else:
            item = self._unschedulable.get(uid)
            if item is None or self._held_by(item):
                return False
            self._remove_unschedulable(uid)
        item.woken_by = ACTIVATED
        item.since_ns = now
        self._activate(item)
        return True

    def advance(self, now: int) -> None:
        """Ends back-offs that are due, and retries Pods that have been unschedulable for five minutes."""
        for heap in (self._backoff, self._errors):
            while (head := heap.head()) is not None and head[0] <= now:
                ready = heap.pop()
                assert ready is not None
                self._activate(ready)
        while self._unschedulable:
            # In the order of their rejection, so the first is the oldest.
            oldest = next(iter(self._unschedulable.values()))
            if self.retry_ns(oldest) > now:
                break
            self._wake(oldest, now, NO_CAUSE, TIMED_OUT)

    def next_time(self) -> int | None:
        """When ``advance`` has something to do next."""
        times = [head[0] for heap in (self._backoff, self._errors) if (head := heap.head()) is not None]
        if self._unschedulable:
            oldest = next(iter(self._unschedulable.values()))
            times.append(self.retry_ns(oldest))
        return min(times, default=None)

    def contents(self, limit: int = 1000) -> tuple[list[QueuedPod], list[QueuedPod], list[QueuedPod]]:
        """The first Pods that are active, in back-off (errors included) and unschedulable, in order."""
        unschedulable = list(islice(self._unschedulable.values(), limit))
        backoff = (self._backoff.first(limit) + self._errors.first(limit))[:limit]
        return self._active.first(limit), backoff, unschedulable

    def backoff_ends_ns(self, item: QueuedPod) -> int:
        """When the Pod's back-off ends. With early pop it is rounded up to the second, so that Pods of the same second
        are ordered by priority (KEP-5142)."""
        ends = item.backoff_ends_ns(self._initial_backoff_ns, self._max_backoff_ns)
        if not self._pop_from_backoff or item.errors or not item.refusals:
            return ends
        return (ends // SECOND + 1) * SECOND

    def retry_ns(self, item: QueuedPod) -> int:
        """When an unschedulable Pod is retried although nothing has changed."""
        return item.since_ns + self._unschedulable_timeout_ns

    def sizes(self) -> tuple[int, int, int]:
        """How many Pods are active, in back-off (errors included) and unschedulable."""
        backoff = len(self._backoff.members) + len(self._errors.members)
        return len(self._active.members), backoff, len(self._unschedulable)

    def _rank(self, item: QueuedPod) -> tuple[int, int]:
        """The sort key in the active queue; the lowest comes first."""
        return rank_of(item.pod, item.since_ns, self._sort, self._log_error)

    def _activate(self, item: QueuedPod) -> None:
        self._active.push(item, *self._rank(item))

    def _keep(self, item: QueuedPod) -> None:
        self._unschedulable[item.pod.uid] = item
        held = item.pod.scheduler_name, item.refused_by
        self._refusals[held] = self._refusals.get(held, 0) + 1

    def _remove_unschedulable(self, uid: str) -> None:
        item = self._unschedulable.pop(uid)
        held = item.pod.scheduler_name, item.refused_by
        self._refusals[held] -= 1
        if not self._refusals[held]:
            del self._refusals[held]

    def _wake(self, item: QueuedPod, now: int, cause: Cause, event: str) -> None:
        self._remove_unschedulable(item.pod.uid)
        self._requeue(item, now, cause, event)

    def _requeue(self, item: QueuedPod, now: int, cause: Cause, event: str) -> None:
        item.woken_by = event
        if cause.flow:
            item.cause = cause
        self._enter(item, now)

    def _enter(self, item: QueuedPod, now: int) -> None:
        """To the active queue or back-off, unless a PreEnqueue plugin keeps the Pod out."""
        held_by = self._held_by(item)
        if held_by:
            item.since_ns, item.refused_by = now, (held_by,)
            self._keep(item)
            return
        ends = self.backoff_ends_ns(item)
        if ends <= now:
            self._activate(item)
        else:
            self._backoff.push(item, ends, self._rank(item)[0])

    def _held_by(self, item: QueuedPod) -> str:
        return self._held.get(item.pod.uid, "") or self._gated_by(item)

    def _gated_by(self, item: QueuedPod) -> str:
        status = self._profiles[item.pod.scheduler_name].gate(item.pod)
        if status is None:
            return ""
        if status.code is Code.ERROR:
            self._on_gate_failed(item, status)
        return status.plugin

    def _may_cure(self, item: QueuedPod, event: ClusterEvent) -> bool:
        return self._profiles[item.pod.scheduler_name].may_cure(item.pod, item.refused_by, event)
