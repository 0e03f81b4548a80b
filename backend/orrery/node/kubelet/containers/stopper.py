"""Stops containers: preStop hook, SIGTERM, and SIGKILL after the grace period (``killContainer``)."""

from __future__ import annotations

import contextlib
from collections.abc import Collection, Mapping
from typing import Any

from orrery.kernel import SECOND, Event, TimeoutExpired
from orrery.machinery.objects import key_of, uid_of
from orrery.node.cri import ContainerStatus
from orrery.node.kubelet.basics import KubeletBasics
from orrery.node.kubelet.containers.hooks import HookFailed, Hooks
from orrery.node.kubelet.pods.actions import ContainerKill
from orrery.node.kubelet.view import (
    Container,
    Pod,
    PodRuntime,
    all_containers,
    grace_period_s,
    init_containers,
    is_sidecar,
)

MIN_S = 2  # every container gets this much time to end


class Stopper:
    """``grace_s`` None: the grace period of the Pod, or of the probe that failed."""

    def __init__(self, kubelet: KubeletBasics, hooks: Hooks) -> None:
        self._hooks = hooks
        self._kubelet = kubelet
        self._process = kubelet.process

    async def stop_all(self, pod: Pod, runtime: PodRuntime, grace_s: int | None) -> None:
        """Stops a Pod's containers, then its sidecars in reverse order."""
        sidecars = [str(c["name"]) for c in reversed(init_containers(pod)) if is_sidecar(c)]
        order = ["", *sidecars]
        running = sorted(runtime.running, key=lambda c: order.index(c.name) if c.name in order else 0)
        await self.stop(pod, [ContainerKill(c, f"Stopping container {c.name}") for c in running], grace_s, sidecars)

    async def stop(
        self, pod: Pod, kills: list[ContainerKill], grace_s: int | None = None, last: Collection[str] = ()
    ) -> None:
        """Stops containers in parallel, each with its grace period. Those in ``last`` wait for the others."""
        if not kills:
            return
        async with self._process.task_group() as group:
            before: list[Event] = []
            for kill in kills:
                name = kill.container.name
                stopping = self._stop_one(pod, kill, grace_s, [*before] if name in last else [])
                before.append(group.spawn(stopping, name=f"kill {name}").finished)

    async def _stop_one(self, pod: Pod, kill: ContainerKill, grace_s: int | None, before: list[Event]) -> None:
        name, container_id = kill.container.name, kill.container.id
        container = next((each for each in all_containers(pod) if each["name"] == name), None)
        if grace_s is None:
            grace_s = _grace_s(pod, container or {}, kill.message)
        self._kubelet.record(pod, container or {"name": name}, "Normal", "Killing", kill.message)
        self._process.log(
            f'"Killing container with a grace period" pod="{key_of(pod)}" podUID="{uid_of(pod)}" '
            f'containerName="{name}" containerID="{kill.container.uri}" gracePeriod={grace_s}'
        )
        begin_ns = self._process.now_ns
        await self._pre_stop(pod, container or {}, kill.container, grace_s)
        left_ns = begin_ns + grace_s * SECOND - self._process.now_ns
        if before and left_ns > 0:
            with contextlib.suppress(TimeoutExpired), self._process.timeout(left_ns):
                for event in before:
                    await event.wait()
        left_s = max(MIN_S, grace_s - (self._process.now_ns - begin_ns) // SECOND)
        await self._kubelet.runtime.call(
            "StopContainer", timeout_ns=None, container_id=container_id, timeout_s=left_s
        )

    async def _pre_stop(self, pod: Pod, container: Container, status: ContainerStatus, grace_s: int) -> None:
        hook: Mapping[str, Any] = (container.get("lifecycle") or {}).get("preStop") or {}
        if not hook or not grace_s:
            return
        where = f'pod="{key_of(pod)}" containerName="{status.name}"'
        try:
            with self._process.timeout(grace_s * SECOND):
                await self._hooks.run(pod, container, status, hook)
        except TimeoutExpired:
            self._process.log(f'"PreStop hook not completed in grace period" {where} gracePeriod={grace_s}')
        except HookFailed as error:
            self._process.log(f'"PreStop hook failed" {where} err="{error}"', level="error")
            if any(each.id == status.id for each in self._kubelet.runtime.pod(uid_of(pod)).running):
                self._kubelet.record(pod, container, "Warning", "FailedPreStopHook", "PreStopHook failed")


def _grace_s(pod: Pod, container: Container, message: str) -> int:
    """The grace period of the probe that failed, according to the message, or of the Pod."""
    for probe in ("liveness", "startup"):
        own = (container.get(f"{probe}Probe") or {}).get("terminationGracePeriodSeconds")
        if f"failed {probe}" in message and own is not None:
            return int(own)
    return grace_period_s(pod)
