"""The binding cycle: the Pod is assumed on its node, and bound while the next scheduling cycles run.

    scheduling cycle   assume -> Reserve -> Permit                     one Pod at a time
    binding cycle      wait on Permit -> PreBind -> Bind -> PostBind   one task per Pod

If a step fails, reservations are released, the Pod is removed from the node in the cache, and it returns to the queue:
as unschedulable if a plugin rejected it, otherwise with a back-off. Source: kube-scheduler ``schedule_one.go``.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import NamedTuple

from orrery.kernel import Process
from orrery.scheduler.binding import extension_points
from orrery.scheduler.binding.messages import scheduled_message
from orrery.scheduler.binding.permits import Permits
from orrery.scheduler.binding.plugin_handle import PluginHandle
from orrery.scheduler.changes import ASSIGNED_POD, pod_change
from orrery.scheduler.decision import fit_error
from orrery.scheduler.events import BindingEnded, BindingPhase, BindingRequested
from orrery.scheduler.framework import Attempt, Code, Status
from orrery.scheduler.queue import QueuedPod, SchedulingQueue
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo

Failed = Callable[[QueuedPod, Status, str], object]
"""(the Pod, the verdict, the message for people)"""

Ended = Callable[[QueuedPod, int, str], object]
"""(the Pod, when its scheduling cycle began, the result of the attempt)"""


class PodBinding(NamedTuple):
    """A Pod on its way to its node. ``decision``: the id of the decision's event. ``began_ns``: when its
    scheduling cycle began."""

    item: QueuedPod
    placed: PodInfo
    node: NodeInfo
    attempt: Attempt
    decision: int
    began_ns: int


class BindingCycle:
    """Binds Pods. ``ended`` is called with the result, ``failed`` if it fails; ``announce_node(item, node)`` if a
    binding will take a while."""

    def __init__(
        self,
        process: Process,
        cache: Cache,
        queue: SchedulingQueue,
        permits: Permits,
        failed: Failed,
        announce_node: Callable[[QueuedPod, str], Awaitable[None]],
        ended: Ended,
    ) -> None:
        self._process = process
        self._cache = cache
        self._queue = queue
        self._permits = permits
        self._failed = failed
        self._announce_node = announce_node
        self._ended = ended

    def start(
        self, item: QueuedPod, node: NodeInfo, attempt: Attempt, handle: PluginHandle, decision: int, began_ns: int
    ) -> None:
        """Runs the steps that belong to the scheduling cycle, and starts a task for the others."""
        placed = self._cache.assume(item.pod, node.name)
        self._queue.nominator.remove(placed.uid)
        binding = PodBinding(item, placed, node, attempt, decision, began_ns)
        status = extension_points.reserve(placed, node, attempt)
        if extension_points.reserves_anything(placed, attempt):
            self._emit(binding, "Reserve", status)
        if status.code is Code.SUCCESS:
            status, waits = extension_points.permit(placed, node, attempt.framework)
            if attempt.framework.permits:
                self._emit(binding, "Permit", status, tuple(waits.items()))
            if status.code is Code.WAIT:
                self._permits.hold(placed, waits)
        if status.code in (Code.SUCCESS, Code.WAIT):
            self._process.spawn(self._bind(binding, handle), name=f"bind {placed.key}").drop_result()
        else:
            self._roll_back(binding, status)

    async def _bind(self, binding: PodBinding, handle: PluginHandle) -> None:
        placed, node, attempt = binding.placed, binding.node.name, binding.attempt
        working, status = extension_points.pre_binds_with_work(placed, node, attempt)
        waiting = self._permits.get(placed.uid)
        if status.code is Code.SUCCESS and (working or waiting):
            await self._announce_node(binding.item, node)
        if waiting is not None and status.code is Code.SUCCESS:
            status = await self._permits.verdict(placed.uid)
            self._emit(binding, "WaitOnPermit", status)
        if status.code is Code.SUCCESS:
            self._queue.done(placed.uid)
            for plugin in working:
                self._emit(binding, "PreBind", None, ((plugin.name, 0),))
                status = await extension_points.pre_bind(plugin, placed, node, handle, attempt)
                self._emit(binding, "PreBind", status, ((plugin.name, 0),))
                if status.code is not Code.SUCCESS:
                    break
        if status.code is Code.SUCCESS:
            status = await self._request_binding(binding, handle)
        if status.code is not Code.SUCCESS:
            self._roll_back(binding, status)
            return
        self._ended(binding.item, binding.began_ns, "scheduled")
        handle.event(binding.item.pod, "Normal", "Scheduled", scheduled_message(placed.key, node))
        if attempt.framework.post_binds:
            extension_points.post_bind(placed, node, attempt.framework, lambda text: handle.log(text, "error"))
            self._emit(binding, "PostBind", status)

    async def _request_binding(self, binding: PodBinding, handle: PluginHandle) -> Status:
        # Not followed: the cause of the binding's messages is the decision.
        placed, decision = binding.placed, binding.decision
        node = binding.node.name
        if self._process.tracing:
            asked = BindingRequested(decision=decision, pod=placed.key, uid=placed.uid, node=node)
            self._process.emit(asked, follow=False)
        status = await extension_points.bind(placed, node, handle, binding.attempt.framework)
        if self._process.tracing:
            error = "" if status.code is Code.SUCCESS else status.message
            ended = BindingEnded(pod=placed.key, uid=placed.uid, node=node, error=error, decision=decision)
            self._process.emit(ended, follow=False)
        return status

    def _roll_back(self, binding: PodBinding, status: Status) -> None:
        """Releases the reservations and the room on the node, and returns the Pod to the queue."""
        placed, item = binding.placed, binding.item
        if binding.attempt.framework.reserves:
            log_error = self._process.log
            extension_points.unreserve(
                placed, binding.node, binding.attempt, lambda text: log_error(text, level="error")
            )
            if extension_points.reserves_anything(placed, binding.attempt):
                self._emit(binding, "Unreserve", status)
        forgotten = self._cache.forget(placed.uid)
        refused = status.code.refuses and status.code is not Code.ERROR
        self._ended(item, binding.began_ns, "unschedulable" if refused else "error")
        if refused:
            self._failed(item, status, fit_error(1, status.reasons))
        else:
            self._failed(item, Status(Code.ERROR, status.reasons), status.message)
        if forgotten:
            freed = pod_change(ASSIGNED_POD, placed.object, None)
            kernel = self._process.kernel
            self._queue.move(freed, self._process.now_ns, kernel.cause, lambda other: other.uid != placed.uid)

    def _emit(
        self, binding: PodBinding, point: str, status: Status | None, plugins: tuple[tuple[str, int], ...] = ()
    ) -> None:
        placed = binding.placed
        self._process.emit(
            BindingPhase(
                decision=binding.decision,
                pod=placed.key,
                uid=placed.uid,
                node=binding.node.name,
                point=point,
                code="" if status is None else status.code.value,
                plugin="" if status is None else status.plugin,
                reasons=() if status is None else status.reasons,
                plugins=plugins,
            ),
            follow=False,
        )
