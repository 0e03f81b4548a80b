"""Handles Pods that did not get a node: returns them to the queue, and reports why in an Event and in their status.

A Pod that fits nowhere waits for an event that may help it. Preemption runs while other cycles go on, and the Pod is
not retried meanwhile. After an error the Pod waits for its back-off. Source: kube-scheduler ``schedule_one.go``,
handleSchedulingFailure; ``framework/preemption/executor.go``.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping

from orrery.client import ApiClient, InformerCache
from orrery.kernel import Process, RpcError
from orrery.machinery.objects import Document, node_name_of, uid_of
from orrery.machinery.resources import PODS
from orrery.machinery.wire import StatusError
from orrery.scheduler.binding.messages import (
    SCHEDULER_ERROR,
    UNSCHEDULABLE,
    condition_patch,
    nomination_patch,
    shortened,
)
from orrery.scheduler.binding.plugin_handle import PluginHandle
from orrery.scheduler.decision import Decision
from orrery.scheduler.events import PreemptionPhase
from orrery.scheduler.framework import FAULTS, Attempt, Code, Status, failure, raised
from orrery.scheduler.queue import QueuedPod, SchedulingQueue
from orrery.scheduler.state.nodeinfo import PodInfo


class FailureHandler:
    """``pods``: the informer's cache. ``changed`` is called after the queue has changed."""

    def __init__(
        self,
        process: Process,
        api: ApiClient,
        queue: SchedulingQueue,
        pods: InformerCache,
        handles: Mapping[str, PluginHandle],
        changed: Callable[[], object],
    ) -> None:
        self._process = process
        self._api = api
        self._queue = queue
        self._pods = pods
        self._handles = handles
        self._changed = changed
        self._leading = False
        self._unreported: dict[str, tuple[QueuedPod, Status]] = {}

    def start_reporting(self) -> None:
        """This scheduler is the leader now. Reports gates that failed before."""
        self._leading = True
        for item, status in self._unreported.values():
            if item.pod.uid in self._queue:
                self.gate_failed(item, status)
        self._unreported.clear()

    # -- a cycle that found no node

    def no_node_found(self, item: QueuedPod, decision: Decision, attempt: Attempt | None, decision_event: int) -> None:
        """Returns the Pod to the queue and starts the preemption that a PostFilter plugin found. ``decision_event``:
        the id of the decision's event."""
        nominated_by = attempt.nominated_by if attempt is not None else None
        makes_room = attempt is not None and attempt.nomination is not None and bool(attempt.nomination.victims)
        if nominated_by is not None and makes_room:
            self._queue.hold(item.pod.uid, nominated_by.name)
        waits = self._failed(item, decision.refused_by, decision.message, decision.nominated, failed=decision.failed)
        if attempt is None or not makes_room:
            return
        if waits:
            self._process.spawn(self._carry_out(item.pod, attempt, decision_event), name=f"preempt {item.pod.key}")
        else:  # the Pod is gone: no preemption
            self._queue.release(item.pod.uid, self._process.now_ns)

    async def _carry_out(self, pod: PodInfo, attempt: Attempt, decision: int) -> None:
        """Carries out a nomination while other cycles run. The Pod is not retried meanwhile."""
        nomination, plugin = attempt.nomination, attempt.nominated_by
        assert nomination is not None and plugin is not None

        def emit_phase(state: str, reason: str = "") -> None:
            victims = tuple(victim.key for victim in nomination.victims)
            phase = PreemptionPhase(
                decision=decision, pod=pod.key, uid=pod.uid, node=nomination.node, plugin=plugin.name,
                victims=victims, state=state, reason=reason,
            )
            self._process.emit(phase, follow=state == "begun")

        emit_phase("begun")
        try:
            status = await plugin.carry_out(pod, nomination, self._handles[pod.scheduler_name])
        except FAULTS as error:
            status = failure(raised(error))
        done = status.code is Code.SUCCESS
        if not done:
            self._process.log(f"Error occurred during async preemption of {pod.key}: {status.message}", level="error")
        emit_phase("done" if done else "failed", status.message)
        self._queue.release(pod.uid, self._process.now_ns, broke=not done)
        self._changed()

    # -- every failure

    def binding_failed(self, item: QueuedPod, status: Status, message: str) -> None:
        """A step between the decision and the binding failed; the node is free again."""
        self._failed(item, (status.plugin,) if status.plugin else (), message, failed=status.code is Code.ERROR)

    def _failed(
        self, item: QueuedPod, refused_by: tuple[str, ...], message: str, nominated: str | None = "",
        *, failed: bool = False,
    ) -> bool:
        """Returns the Pod to the queue. False if it is gone or has a node after all."""
        latest = self._pods.get(item.pod.namespace, item.pod.name)
        if latest is None or uid_of(latest) != item.pod.uid or node_name_of(latest):
            self._queue.done(item.pod.uid)  # deleted or bound in the meantime
            self._queue.nominator.remove(item.pod.uid)
            self._changed()
            return False
        if latest is not item.pod.object:
            item.pod = PodInfo(latest)
        self._queue.refuse(item, refused_by, self._process.now_ns)
        if nominated is None:
            self._queue.nominator.update(item.pod.nominated_node_name, item.pod)
        elif nominated:
            self._queue.nominator.nominate(item.pod, nominated)
        else:
            self._queue.nominator.remove(item.pod.uid)
        self._changed()
        announced, item.announced_node = item.announced_node, ""
        self._report(item.pod, SCHEDULER_ERROR if failed else UNSCHEDULABLE, message, nominated, announced)
        return True

    def gate_failed(self, item: QueuedPod, status: Status) -> None:
        """A PreEnqueue plugin failed: the Pod stays out of the active queue, and its status says why."""
        if not self._leading:  # the leader reports it; this one does if it becomes the leader
            self._unreported[item.pod.uid] = item, status
            return
        message = f'running PreEnqueue plugin "{status.plugin}": {status.message}'
        self._report(item.pod, SCHEDULER_ERROR, message, None)

    def _report(self, pod: PodInfo, reason: str, message: str, nominated: str | None, announced: str = "") -> None:
        """Reports why the Pod has no node, as an Event and in its status."""
        self._handles[pod.scheduler_name].event(pod, "Warning", "FailedScheduling", shortened(message))
        patch = condition_patch(pod.object, reason, message, self._process.timestamp(), nominated, announced)
        if patch is not None:
            self._process.spawn(self._patch_status(pod, patch), name=f"condition {pod.key}")

    async def announce_node(self, item: QueuedPod, node: str) -> None:
        """Sets ``nominatedNodeName`` if the binding will take a while."""
        patch = nomination_patch(item.pod.object, node)
        if patch:
            item.announced_node = node
            await self._patch_status(item.pod, {"status": patch})

    async def _patch_status(self, pod: PodInfo, patch: Document) -> None:
        try:
            await self._api.patch(PODS, pod.name, patch, pod.namespace, type="strategic", subresource="status")
        except (StatusError, RpcError) as error:
            self._process.log(f"Error updating pod {pod.key}: {error}", level="error")
