"""The topology manager: admits a Pod if its CPUs and memory can be on the NUMA nodes that the policy demands."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from typing import Any

from orrery.kernel import Process
from orrery.machinery import quantity
from orrery.machinery.objects import dig, uid_of
from orrery.machinery.serving.metrics import Metrics
from orrery.machinery.workloads.pod_resources import qos_class
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.pods.ending import Ending
from orrery.node.kubelet.resources.managers import state_files
from orrery.node.kubelet.resources.managers.counts import ManagerCounts
from orrery.node.kubelet.resources.managers.cpus import CpuManager
from orrery.node.kubelet.resources.managers.hints import Hint, best_hint
from orrery.node.kubelet.resources.managers.memory import MemoryManager
from orrery.node.kubelet.resources.managers.requests import NotAllocated, has_budget, in_order
from orrery.node.kubelet.resources.managers.settings import BEST_EFFORT, NONE, POD, SINGLE_NODE
from orrery.node.kubelet.view import Pod

_WITH_BUDGET = "Pod Scope pod with pod-level resources failed admission"


class TopologyManager:
    """``cpus`` and ``memory`` are None unless their policy is static. ``on_change`` is called when they have allocated
    or released something."""

    def __init__(self, process: Process, config: KubeletConfig, metrics: Metrics) -> None:
        self._process, self._config = process, config
        self._settings = settings = config.managers
        shown = metrics if settings.is_active else Metrics()
        self._counts = counts = ManagerCounts(shown, pod_level=settings.pod_level)
        self.cpus = CpuManager(config, counts) if settings.static_cpus else None
        self.memory = MemoryManager(config, counts) if settings.static_memory else None
        self._managers = [each for each in (self.cpus, self.memory) if each is not None]
        self.on_change: Callable[[], object] = lambda: None

    def start(self) -> None:
        """Continues from the state files. Raises Fatal."""
        for manager in self._managers:
            manager.restore(state_files.load(self._process, manager.resource, self._policy(manager.resource)))
        self._save()

    def _policy(self, resource: str) -> str:
        return self._settings.cpu_policy if resource == "cpu" else self._settings.memory_policy

    def _save(self) -> None:
        states: dict[str, dict[str, Any]] = {"cpu": {"defaultCpuSet": ""}, "memory": {"machineState": {}}}
        for resource, state in (states | {each.resource: each.state() for each in self._managers}).items():
            state_files.save(self._process, resource, self._policy(resource), state)
        self.on_change()

    def lacking(self, pod: Pod) -> list[CpuManager | MemoryManager]:
        """The managers that have something to allocate for a Pod."""
        if not self._managers or qos_class(pod) != "Guaranteed" or (has_budget(pod) and not self._settings.pod_level):
            return []
        return [each for each in self._managers if uid_of(pod) not in each.given and each.wants(pod)]

    def refusal(self, pod: Pod) -> Ending | None:
        """Allocates for a new Pod; returns why that is not possible."""
        if not self._settings.is_active:
            return None
        self._counts.admissions.add()
        managers = self.lacking(pod)
        try:
            self._allocate(pod, managers)
        except NotAllocated as problem:
            self._counts.refusals.add(count=self._settings.policy != NONE)
            self.release(uid_of(pod))
            return Ending(problem.reason, f"Pod was rejected: {problem}", admitted=False)
        if managers:
            self._save()
        return None

    def _allocate(self, pod: Pod, managers: list[CpuManager | MemoryManager]) -> None:
        at_once = self._settings.scope == POD and self._settings.policy != NONE
        hint = self._align(pod, [hints for each in managers for hints in each.pod_hints(pod)]) if at_once else Hint()
        if at_once and has_budget(pod):
            for manager in managers:
                manager.allocate_pod(pod, hint)
            return
        for container, _ in in_order(pod):
            if not at_once and self._settings.policy != NONE:
                hint = self._align(pod, [hints for each in managers for hints in each.container_hints(pod, container)])
            for manager in managers:
                manager.allocate(pod, container, hint)

    def _align(self, pod: Pod, offers: list[list[Hint]]) -> Hint:
        """The best NUMA nodes for all resources. Raises NotAllocated if the policy does not accept them."""
        policy, scope = self._settings.policy, self._settings.scope
        hint = best_hint(policy, offers, self._config.numa_nodes)
        if policy == SINGLE_NODE:
            (self._counts.aligned if hint.preferred else self._counts.unaligned).add("numa_node", scope)
        if hint.preferred or policy == BEST_EFFORT:
            return hint
        raise NotAllocated("TopologyAffinityError", (
            "Resources cannot be allocated with Topology locality" if not has_budget(pod) else
            f"{_WITH_BUDGET} under pod-scope topology manager" if scope == POD else
            f"{_WITH_BUDGET} with a container-level topology manager"
        ))

    def release(self, uid: str) -> None:
        """Takes back what a Pod has."""
        if any(uid in each.given or uid in each.of_pods for each in self._managers):
            for manager in self._managers:
                manager.release(uid)
            self._save()

    def keep_only(self, uids: Collection[str]) -> None:
        """Releases what Pods had that were deleted while the kubelet was down."""
        for uid in [uid for each in self._managers for uid in each.given if uid not in uids]:
            self.release(uid)

    def resize_refusal(
        self, pod: Pod, given: Mapping[str, object], wanted: Mapping[str, object]
    ) -> tuple[str, str] | None:
        """A static policy does not let Guaranteed Pods change its resource. Both mappings are by container."""
        for resource in (each.resource for each in self._managers if qos_class(pod) == "Guaranteed"):
            before, after = (
                [quantity.nano(dig(each, name, "requests", resource, default=0)) for name in wanted]
                for each in (given, wanted)
            )
            if before != after:
                which = f'{"CPU" if resource == "cpu" else "Memory"} Manager policy "{self._policy(resource)}"'
                return "Infeasible", f"Resize is infeasible for Guaranteed Pods alongside {which}"
        return None
