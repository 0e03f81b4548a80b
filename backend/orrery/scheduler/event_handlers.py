"""What each watch event changes in the scheduler's cache and queue.

Assigned Pods go to the cache, pending Pods that name this scheduler to the queue. Every change may also make waiting
Pods schedulable, so the queue gets all of them. Source: kube-scheduler ``eventhandlers.go``.
"""

from __future__ import annotations

from collections.abc import Callable, Container

from orrery.kernel import Cause
from orrery.machinery.objects import Document, node_name_of, pod_is_terminal, uid_of
from orrery.scheduler.changes import ASSIGNED_POD, node_change, object_change, pod_change
from orrery.scheduler.queue import SchedulingQueue
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import PodInfo


class EventHandlers:
    """Each method takes the virtual time ``now`` and the ``cause`` of the change."""

    def __init__(
        self,
        cache: Cache,
        queue: SchedulingQueue,
        profiles: Container[str],
        give_up: Callable[[str], bool] = lambda uid: False,
    ) -> None:
        """``profiles``: the scheduler names that Pods may use. ``give_up(uid)`` ends a Pod's wait on Permit, if it
        waits."""
        self._cache = cache
        self._queue = queue
        self._profiles = profiles
        self._give_up = give_up

    def node(self, old: Document | None, new: Document | None, now: int, cause: Cause) -> None:
        """A Node was added (no ``old``), changed or deleted (no ``new``)."""
        if new is not None:
            self._cache.set_node(new)
        elif old is not None:
            self._cache.remove_node(old["metadata"]["name"])
        self._queue.move(node_change(old, new), now, cause)

    def other(self, kind: str, old: Document | None, new: Document | None, now: int, cause: Cause) -> None:
        """An object of another kind that plugins read was added, changed or deleted."""
        self._queue.move(object_change(kind, old, new), now, cause)

    def pod(self, old: Document | None, new: Document | None, now: int, cause: Cause) -> None:
        """A Pod was added, changed or deleted. One that has finished counts as deleted: it uses no resources."""
        if old is not None and new is not None and uid_of(old) != uid_of(new):
            self._pod_deleted(old, now, cause)
            old = None
        if new is None or pod_is_terminal(new):
            if old is not None:
                self._pod_deleted(old, now, cause)
        elif node_name_of(new):
            self._assigned(old, new, now, cause)
        else:
            self._waiting(old, new, now, cause)

    def _assigned(self, old: Document | None, new: Document, now: int, cause: Cause) -> None:
        if old is not None and not node_name_of(old):
            self._queue.delete(uid_of(new))
            old = None
        self._cache.set_pod(new)
        self._queue.move(pod_change(ASSIGNED_POD, old, new), now, cause)

    def _waiting(self, old: Document | None, new: Document, now: int, cause: Cause) -> None:
        pod = PodInfo(new)
        if pod.scheduler_name not in self._profiles:
            return
        if self._cache.is_assumed(pod.uid):
            return  # already assumed; the watch is behind
        if old is None:
            self._queue.add(pod, now, cause)
            return
        before = self._queue.nominator.node_of(pod.uid) or _waits_for(old)
        self._queue.update(old, pod, now, cause)
        if before and before != self._queue.nominator.node_of(pod.uid):
            self._reservation_released(pod, now, cause)

    def _reservation_released(self, pod: PodInfo, now: int, cause: Cause) -> None:
        """Room that was reserved for a Pod is free again. For Pods of lower priority that is like its deletion."""
        freed = pod_change(ASSIGNED_POD, pod.object, None)
        self._queue.move(freed, now, cause, lambda other: other.priority <= pod.priority and other.uid != pod.uid)

    def _pod_deleted(self, old: Document, now: int, cause: Cause) -> None:
        uid = uid_of(old)
        nominated = self._queue.nominator.node_of(uid)  # "" for Pods of other schedulers
        self._queue.delete(uid)
        waited = self._give_up(uid)
        known = self._cache.remove_pod(uid)
        if known is not None:
            self._queue.move(pod_change(ASSIGNED_POD, known.object, None), now, cause)
        elif waited or nominated:
            self._reservation_released(PodInfo(old), now, cause)


def _waits_for(pod: Document) -> str:
    """The node in the Pod's ``nominatedNodeName``, or ""."""
    return (pod.get("status") or {}).get("nominatedNodeName") or ""
