"""Pods that wait on Permit: they have a node but may not be bound yet.

Every plugin that asked to wait has to allow the Pod. If one rejects it or its timeout passes, the Pod returns to the
queue. Source: kube-scheduler ``framework/runtime/waiting_pods_map.go``.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

from orrery.kernel import Process
from orrery.machinery.time import go_duration
from orrery.scheduler.framework import SUCCESS, Status, WaitingOnPermit, unschedulable
from orrery.scheduler.state.nodeinfo import PodInfo


class PodOnPermit:
    """One waiting Pod."""

    def __init__(self, process: Process, pod: PodInfo, waits: Mapping[str, int], changed: Callable[[], object]) -> None:
        self.pod = pod
        self.since_ns = process.now_ns
        self.until_ns = {plugin: process.now_ns + wait_ns for plugin, wait_ns in waits.items()}
        self._changed = changed
        self._verdict: Status | None = None
        self._decided = process.event()
        self._timers = {
            plugin: process.call_later(wait_ns, self._expire, plugin, wait_ns) for plugin, wait_ns in waits.items()
        }

    @property
    def pending(self) -> tuple[str, ...]:
        return tuple(self._timers)

    def allow(self, plugin: str) -> None:
        timer = self._timers.pop(plugin, None)
        if timer is None or self._verdict is not None:
            return
        timer.cancel()
        if not self._timers:
            self._decide(SUCCESS)
        self._changed()

    def reject(self, plugin: str, reason: str) -> None:
        if self._verdict is None:
            self._decide(unschedulable(reason).by(plugin))

    async def verdict(self) -> Status:
        """Waits for the result."""
        await self._decided.wait()
        assert self._verdict is not None
        return self._verdict

    def _expire(self, plugin: str, wait_ns: int) -> None:
        self.reject(plugin, f"rejected due to timeout after waiting {go_duration(wait_ns)} at plugin {plugin}")

    def _decide(self, verdict: Status) -> None:
        self._verdict = verdict
        for timer in self._timers.values():
            timer.cancel()
        self._decided.set()


class Permits:
    """All waiting Pods by UID, in the order in which they came."""

    def __init__(self, process: Process, changed: Callable[[], object]) -> None:
        self._process = process
        self._changed = changed
        self._waiting: dict[str, PodOnPermit] = {}

    def hold(self, pod: PodInfo, waits: Mapping[str, int]) -> None:
        """Makes the Pod wait for these plugins, at most this many nanoseconds each."""
        self._waiting[pod.uid] = PodOnPermit(self._process, pod, waits, self._changed)
        self._changed()

    def get(self, uid: str) -> PodOnPermit | None:
        return self._waiting.get(uid)

    def all(self) -> Sequence[PodOnPermit]:
        return tuple(self._waiting.values())

    def handles(self) -> Sequence[WaitingOnPermit]:
        """The waiting Pods, as plugins see them."""
        return self.all()

    def reject(self, uid: str, reason: str) -> bool:
        """Rejects the Pod if it waits, for example because it was deleted."""
        waiting = self._waiting.get(uid)
        if waiting is not None:
            waiting.reject("", reason)
        return waiting is not None

    async def verdict(self, uid: str) -> Status:
        """Waits until the Pod is allowed or rejected; returns at once if it does not wait."""
        waiting = self._waiting.get(uid)
        if waiting is None:
            return SUCCESS
        try:
            return await waiting.verdict()
        finally:
            del self._waiting[uid]
            self._changed()
