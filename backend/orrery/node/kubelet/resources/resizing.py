"""Resizes running containers in two steps. The node allocates the resources in a Pod's spec if it has room
(``pkg/kubelet/allocation``); then the Pod's worker gives them to the containers (``doPodResizeAction``)."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

import orjson

from orrery.kernel import RpcError
from orrery.machinery.objects import dig, meta
from orrery.machinery.workloads.pod_resources import qos_class
from orrery.node.cri import ContainerStatus
from orrery.node.kubelet.basics import KubeletBasics
from orrery.node.kubelet.pods.actions import ContainerKill, PodActions
from orrery.node.kubelet.pods.admission import demand_of
from orrery.node.kubelet.pods.lifecycle import SYNC
from orrery.node.kubelet.pods.tracked import Condition, TrackedPod
from orrery.node.kubelet.resources.allocation import (
    RESIZE_CONDITIONS,
    WHOLE_POD,
    Allocation,
    amounts_of,
    memory_limit_of,
    with_amounts,
    with_resources,
)
from orrery.node.kubelet.resources.limits import limits_of
from orrery.node.kubelet.resources.managers.cpusets import CpuSets
from orrery.node.kubelet.resources.managers.topology import TopologyManager
from orrery.node.kubelet.resources.stats import Stats
from orrery.node.kubelet.runtime import described
from orrery.node.kubelet.view import Container, Pod, containers, init_containers

PENDING, IN_PROGRESS = RESIZE_CONDITIONS
Refusal = Callable[[TrackedPod, Pod], tuple[str, str] | None]  # why the node has no room: reason and message


class ContainerResizer:
    """Gives containers other resources than those that they started with."""

    def __init__(
        self, kubelet: KubeletBasics, stats: Stats, topology: TopologyManager, cpusets: CpuSets, refusal: Refusal
    ) -> None:
        self._topology, self._cpusets, self._refusal = topology, cpusets, refusal
        self._kubelet = kubelet
        self._stats = stats

    # -- allocating

    def allocate(self) -> None:
        """Tries every resize that waits for room, the most urgent first."""
        waiting = [
            worker for worker in self._kubelet.workers.values()
            if (worker.resize.pending or worker.resize.wanted != worker.resize.allocated)
            and worker.admitted and worker.state == SYNC
        ]
        for worker in sorted(waiting, key=_urgency):
            before = worker.resize.pending, worker.resize.in_progress
            self._allocate(worker)
            if before != (worker.resize.pending, worker.resize.in_progress):
                worker.wake()

    def _allocate(self, worker: TrackedPod) -> None:
        state, generation = worker.resize, meta(worker.pod).get("generation", 1)
        if state.wanted == state.allocated or worker.state != SYNC:
            state.pending = None
            return
        pod = with_resources(worker.pod, state.wanted)
        refused = self._topology.resize_refusal(pod, state.allocated, state.wanted)
        refused = refused or self._refusal(worker, pod)
        if refused is None:
            state.allocated, state.pending, worker.demand = state.wanted, None, demand_of(pod)
            state.in_progress = self._condition(IN_PROGRESS, generation)
            self._record(pod, "started", generation)
            return
        before, (reason, message) = state.pending or {}, refused
        if (before.get("reason"), before.get("observedGeneration")) != (reason, generation):
            self._record(pod, reason, generation, message)
        state.pending = (before or self._condition(PENDING, generation)) | {
            "reason": reason, "message": message, "observedGeneration": generation,
        }

    def _condition(self, kind: str, generation: int) -> Condition:
        now = self._kubelet.process.timestamp()
        return {"type": kind, "status": "True", "observedGeneration": generation, "lastTransitionTime": now}

    # -- the steps of one sync of a worker

    def begin(self, worker: TrackedPod) -> None:
        """From now on, containers start with the allocated resources; those that run are to be changed."""
        state = worker.resize
        if state.pending or state.wanted != state.allocated:
            self.allocate()
        if state.current is state.allocated:
            return
        whole = {WHOLE_POD: state.current[WHOLE_POD]} if WHOLE_POD in state.current else {}
        for status in self._kubelet.runtime.pod(worker.uid).running:
            if status.name in state.current:
                state.given.setdefault(status.id, {status.name: state.current[status.name], **whole})
        state.current, worker.pod = state.allocated, with_resources(worker.pod, state.allocated)

    def add_restarts(self, worker: TrackedPod, actions: PodActions) -> None:
        """A resizePolicy restarts a container regardless of how it ends."""
        for status, container, given in () if actions.kill_pod else self._outdated(worker):
            policies = {each["resourceName"]: each["restartPolicy"] for each in container.get("resizePolicy") or ()}
            if all(kill.container.id != status.id for kill in actions.kill) and any(
                amounts_of(given, status.name, resource) != amounts_of(worker.resize.current, status.name, resource)
                for resource, policy in policies.items() if policy == "RestartContainer"
            ):
                actions.kill.append(ContainerKill(status, f"Container {status.name} resize requires restart"))
                actions.start.append(status.name)

    async def apply(self, worker: TrackedPod) -> None:
        """Changes the limits of the running containers: memory before CPU, and decreases before increases."""
        state, problem = worker.resize, self._memory_problem(worker)
        try:
            for resource in () if problem else ("memory", "cpu"):
                await self._update(worker, resource)
        except RpcError as error:
            problem = described(error)
        if not problem:
            state.given = {}
        elif state.in_progress and state.in_progress.get("message") != problem:
            state.in_progress = state.in_progress | {"reason": "Error", "message": problem}
            self._record(worker.pod, "error", state.in_progress["observedGeneration"], problem)

    def finish(self, worker: TrackedPod) -> None:
        """The resize is complete when no running container has other resources than the allocated ones."""
        state = worker.resize
        if state.in_progress and state.current is state.allocated and not any(self._outdated(worker)):
            self._record(worker.pod, "completed", state.in_progress["observedGeneration"])
            state.given, state.in_progress = {}, None

    def _outdated(self, worker: TrackedPod) -> Iterator[tuple[ContainerStatus, Container, Allocation]]:
        """The running containers that started with earlier resources, and what they have."""
        running = {status.name: status for status in self._kubelet.runtime.pod(worker.uid).running}
        for container in (*init_containers(worker.pod), *containers(worker.pod)):
            status = running.get(container["name"])
            if status is not None and status.id in worker.resize.given:
                yield status, container, worker.resize.given[status.id]

    async def _update(self, worker: TrackedPod, resource: str) -> None:
        kubelet, state = self._kubelet, worker.resize

        def grows(one: tuple[ContainerStatus, Container, Allocation]) -> bool:
            return amounts_of(state.current, one[0].name, resource) > amounts_of(one[2], one[0].name, resource)

        for status, container, given in sorted(self._outdated(worker), key=grows):
            changed = with_amounts(given, state.current, status.name, resource)
            if changed != given:
                pod = with_resources(worker.pod, changed)
                resized = {**container, "resources": changed[status.name]}
                limits = limits_of(pod, resized, cpu_quota=kubelet.config.cpu_quota) | self._cpusets.of(pod, resized)
                await kubelet.runtime.call("UpdateContainerResources", container_id=status.id, **limits)
                state.given[status.id] = changed

    def _memory_problem(self, worker: TrackedPod) -> str:
        """No limit is lowered to what is in use. Kubernetes names the whole Pod's usage also for a container."""
        use, had, problems = self._stats.pod(worker.uid), dict(worker.resize.current), list[str]()
        if use is None:
            return ""
        used = {each.name: each.memory_bytes for each in use.containers}
        for status, _, given in self._outdated(worker):
            had |= given
            before, after = (amounts_of(each, status.name, "memory")[0] for each in (given, worker.resize.current))
            if _is_too_low(before, after, used.get(status.name, 0)):
                problems.append(f'container "{status.name}" memory limit ({after})')
        before, after = memory_limit_of(with_resources(worker.pod, had)), memory_limit_of(worker.pod)
        if _is_too_low(before, after, use.memory_bytes):
            problems.insert(0, f"pod memory limit ({after})")
        text = ", ".join(f"attempting to set {each} below current usage ({use.memory_bytes})" for each in problems)
        return text and f"cannot decrease memory limits: {f'[{text}]' if len(problems) > 1 else text}"

    def _record(self, pod: Pod, what: str, generation: int, error: str = "") -> None:
        groups = {"initContainers": init_containers(pod), "containers": containers(pod)}
        summary: dict[str, Any] = {key: [*map(_summary, group)] for key, group in groups.items() if group}
        summary |= {"generation": generation, **({"error": error} if error else {})}
        text = f"Pod resize {what}: {orjson.dumps(summary).decode()}"
        self._kubelet.record(pod, None, "Warning" if error else "Normal", f"Resize{what.capitalize()}", text)


def _urgency(worker: TrackedPod) -> tuple[bool, int, bool, bool, str]:
    """Resizes that request no more come first, then high priorities, Guaranteed Pods, and those that waited longest."""
    pod, pending = worker.pod, worker.resize.pending or {}
    wanted = demand_of(with_resources(pod, worker.resize.wanted))
    return (
        any(wanted.get(name, 0) > worker.demand.get(name, 0) for name in ("cpu", "memory")),
        -int(dig(pod, "spec", "priority", default=0)), qos_class(pod) != "Guaranteed",
        not pending, pending.get("lastTransitionTime", ""),
    )


def _is_too_low(before: int, after: int, used: int) -> bool:
    """Whether a limit decreases to the usage or below; 0 is no limit."""
    return 0 < after <= used and (not before or after < before)


def _summary(container: Container) -> dict[str, Any]:
    """A container's resources, in the order in which Go writes them."""
    own = container.get("resources") or {}
    amounts = {kind: dict(sorted(own[kind].items())) for kind in ("limits", "requests") if own.get(kind)}
    return {"name": container["name"], "resources": amounts | ({"claims": own["claims"]} if own.get("claims") else {})}
