"""What the kubelet's parts know of a Pod, and how they change or end it. Its worker does the rest."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from orrery.kernel import Cause, Process, Task
from orrery.machinery.objects import (
    conditions_of,
    is_deleting,
    key_of,
    meta,
    pod_is_terminal,
    uid_of,
)
from orrery.node.events import PodWorkerChanged
from orrery.node.kubelet.pods.admission import demand_of
from orrery.node.kubelet.pods.ending import Ending
from orrery.node.kubelet.pods.lifecycle import SYNC, TERMINATING, after
from orrery.node.kubelet.pods.status_manager import StatusManager
from orrery.node.kubelet.resources.allocation import Allocation, reported_resources, resources_of, with_resources
from orrery.node.kubelet.resources.eviction import EVICTED, limits_storage
from orrery.node.kubelet.view import (
    Pod,
    PodRuntime,
    grace_period_s,
)

_ORPHAN_GRACE_S = 1
Condition = dict[str, Any]


@dataclass(slots=True)
class ResizeState:
    """The resources of one Pod: ``wanted`` by its spec, ``allocated`` by the node, and ``current`` for new containers.
    ``given``: what running containers still have instead, their own and their Pod's, by container id."""

    wanted: Allocation
    allocated: Allocation
    current: Allocation
    given: dict[str, Allocation] = field(default_factory=dict)
    pending: Condition | None = None
    in_progress: Condition | None = None

    @property
    def is_settled(self) -> bool:
        return not self.pending and not self.in_progress and self.wanted == self.allocated

    def outdated(self, runtime: PodRuntime) -> Allocation:
        """``given`` by the names of the containers that still run."""
        running = runtime.running if self.given else ()
        return {name: own for status in running for name, own in self.given.get(status.id, {}).items()}

    def conditions(self, *, is_ending: bool) -> list[Condition]:
        return [each for each in (None if is_ending else self.pending, self.in_progress) if each]


class TrackedPod:
    """A Pod on this node, and its place in the ``lifecycle``."""

    _task: Task  # of the worker

    def __init__(self, process: Process, statuses: StatusManager, pod: Pod) -> None:
        allocated = reported_resources(pod)
        self.pod = with_resources(pod, allocated)  # allocated resources; a resize may still be pending
        self.resize = ResizeState(resources_of(pod), allocated, allocated)
        self.uid = uid_of(pod)
        self.state = SYNC
        self.demand = demand_of(self.pod)
        self.limits_storage = limits_storage(pod)
        self.admitted = pod_is_terminal(pod)
        self.removed = False  # deleted at the API server
        self.grace_s: int | None = None
        self._process = process
        self._statuses = statuses
        self._wake = process.event()
        self._cause: Cause = process.kernel.cause
        self._not_before_ns = 0
        self._ending: Ending | None = None
        self._concluded = False  # its last status is set
        self._kind = "create"  # of the next sync, in metrics
        self._relabelled = False  # its labels or annotations have changed since the last sync
        self._busy = False
        self._overtaken = False

    @property
    def is_evicted(self) -> bool:
        """Whether the node has evicted the Pod, and its last status is set."""
        return self._concluded and (self._statuses.status_of(self.uid) or {}).get("reason") == EVICTED

    def wake(self) -> None:
        """Something has changed: syncs the Pod again, with the current cause."""
        self._cause = self._process.kernel.cause
        self._wake.set()

    def update(self, pod: Pod) -> None:
        """Another version of the Pod."""
        old, wanted, self.resize.wanted = self.pod, self.resize.wanted, resources_of(pod)
        self.pod = with_resources(pod, self.resize.current)
        grace_s = int(meta(pod).get("deletionGracePeriodSeconds") or 0)
        if is_deleting(pod) and (self.state == SYNC or not is_deleting(old) or grace_s < (self.grace_s or 0)):
            self._end("deleted", grace_s)
        elif _inputs(old) != _inputs(self.pod) or wanted != self.resize.wanted:
            self._relabelled |= _labelling(old) != _labelling(pod)
            self._kind = "update" if self._kind == "sync" else self._kind
            self.wake()

    def remove(self, *, orphan: bool = False) -> None:
        """The Pod is gone from the API server."""
        self.removed = True
        self._end("removed", _ORPHAN_GRACE_S if orphan else grace_period_s(self.pod))

    def fail(self, ending: Ending, grace_s: int = 0) -> None:
        """The node does not take the Pod, or ends it early."""
        if self.state == SYNC:
            self._ending = ending
            self._end("completed" if ending.admitted else "rejected", grace_s)

    def _end(self, what: str, grace_s: int) -> None:
        shorter = self.grace_s is None or grace_s < self.grace_s
        self.grace_s = grace_s if self.grace_s is None else min(self.grace_s, grace_s)
        overtaken = self.state == SYNC or (self.state == TERMINATING and shorter)
        self._move(what)
        self._not_before_ns = 0
        self.wake()
        if overtaken and self._busy and self._process.kernel.current is not self._task:
            self._overtaken = True
            self._task.cancel()

    def _move(self, what: str) -> None:
        before, self.state = self.state, after(self.state, what)
        if self.state != before:
            self._process.emit(PodWorkerChanged(pod=key_of(self.pod), uid=self.uid, state=self.state))


def _inputs(pod: Pod) -> tuple[object, ...]:
    """The parts of a Pod that its worker acts on: a change of others does not wake it."""
    spec = pod.get("spec") or {}
    gates = [each["conditionType"] for each in spec.get("readinessGates") or ()]
    met = [each["type"] for each in conditions_of(pod) if each["type"] in gates and each["status"] == "True"]
    return spec, _labelling(pod), met


def _labelling(pod: Pod) -> tuple[object, ...]:
    return meta(pod).get("labels"), meta(pod).get("annotations")
