"""Tells the runtime which CPUs and NUMA nodes each container may use: when it is created, and when that changes."""

from __future__ import annotations

from typing import Any

from orrery.kernel import Process, RpcError, sleep
from orrery.machinery.objects import uid_of
from orrery.node.cri import EXITED, ContainerStatus
from orrery.node.kubelet.resources.managers.cpus import own_cpus
from orrery.node.kubelet.resources.managers.topology import TopologyManager
from orrery.node.kubelet.runtime import Runtime, described
from orrery.node.kubelet.view import Container, Pod
from orrery.userland.system.hardware import list_text


class CpuSets:
    """Running containers follow a change at the next ``cpuManagerReconcilePeriod``. Until then, they still run on CPUs
    that another container has got."""

    def __init__(self, process: Process, runtime: Runtime, managers: TopologyManager, period_ns: int) -> None:
        self._process, self._runtime, self._managers, self._period_ns = process, runtime, managers, period_ns
        self._told: dict[str, dict[str, str]] = {}  # by container ID
        self._changed = process.event()
        managers.on_change = self._changed.set

    def start(self) -> None:
        if self._managers.cpus is not None:
            self._process.spawn(self._run(), name="CPU manager")

    def of(self, pod: Pod, container: Container) -> dict[str, Any]:
        """What the managers add to a container's limits. One with exclusive CPUs has no quota."""
        cpus, memory, uid, name = self._managers.cpus, self._managers.memory, uid_of(pod), container["name"]
        found: dict[str, Any] = {**self._cpus(uid, name)}
        if cpus is not None and name in cpus.given.get(uid, ()):
            found |= {"cpu_owner": "container", "cpu_milli": 0} if own_cpus(container) else {"cpu_owner": "pod"}
        if memory is not None and (blocks := memory.given.get(uid, {}).get(name)):
            found["cpuset_mems"] = list_text(blocks[0].nodes)
        return found

    def _cpus(self, uid: str, name: str) -> dict[str, Any]:
        cpus = self._managers.cpus
        return {} if cpus is None else {"cpuset_cpus": list_text(cpus.given.get(uid, {}).get(name) or cpus.shared)}

    def created(self, container_id: str, limits: dict[str, Any]) -> None:
        """The runtime has created a container; the pool may have changed meanwhile."""
        if "cpuset_cpus" in limits:
            self._told[container_id] = {"cpuset_cpus": limits["cpuset_cpus"]}
            self._changed.set()

    async def _run(self) -> None:
        await self._runtime.listed.wait()
        while True:
            await self._changed.wait()
            await sleep(self._period_ns - self._process.now_ns % self._period_ns)
            self._changed.clear()
            there = [each for pod in self._runtime.pods.values() for each in pod.containers if each.state != EXITED]
            self._told = {each.id: self._told[each.id] for each in there if each.id in self._told}
            for container in there:
                await self._update(container)

    async def _update(self, container: ContainerStatus) -> None:
        wanted = self._cpus(container.pod_uid, container.name)
        if self._told.get(container.id) == wanted:
            return
        try:
            await self._runtime.call("UpdateContainerResources", container_id=container.id, **wanted)
            self._told[container.id] = wanted
        except RpcError as error:
            self._process.log(f'"ReconcileState: failed to update container" err="{described(error)}"', level="error")
            self._changed.set()
