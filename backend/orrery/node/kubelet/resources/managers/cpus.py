"""The CPU manager's static policy: containers of Guaranteed Pods that request whole CPUs get them for themselves."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import uid_of
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.resources.managers.counts import ManagerCounts
from orrery.node.kubelet.resources.managers.cpu_choice import Cpus, choose
from orrery.node.kubelet.resources.managers.hints import Hint, groups, hints_for
from orrery.node.kubelet.resources.managers.requests import (
    NotAllocated,
    budget,
    empty_pool,
    guaranteed,
    has_budget,
    in_order,
    peak,
    whole_cpus,
)
from orrery.node.kubelet.resources.managers.settings import STRICT_RESERVATION, WHOLE_CORES
from orrery.node.kubelet.view import Container, Pod
from orrery.userland.system.hardware import list_text, parse_list


def own_cpus(container: Container) -> int:
    """How many CPUs a container of a Guaranteed Pod gets for itself."""
    return whole_cpus(guaranteed(container))


class CpuManager:
    """``given``: by Pod and container; ``of_pods``: those of Pods that have CPUs as a whole."""

    resource = "cpu"

    def __init__(self, config: KubeletConfig, counts: ManagerCounts) -> None:
        self._hardware, self._options, self._counts = config.hardware, config.managers.cpu_options, counts
        self._all = Cpus(range(self._hardware.cpus))
        self._reserved = parse_list(config.reserved_cpus) or choose(
            self._hardware, self._all, -(-config.reserved_milli // 1000), self._options
        )
        self.given: dict[str, dict[str, Cpus]] = {}
        self.of_pods: dict[str, Cpus] = {}
        counts.show_cpus(self._hardware, lambda: self._free, lambda: self._exclusive)

    @property
    def _exclusive(self) -> Cpus:
        return Cpus().union(*self.of_pods.values(), *(cpus for pod in self.given.values() for cpus in pod.values()))

    @property
    def _free(self) -> Cpus:
        return self._all - self._exclusive - self._reserved

    @property
    def shared(self) -> Cpus:
        """Where all other containers run."""
        return self._free if STRICT_RESERVATION in self._options else self._free | self._reserved

    def wants(self, pod: Pod) -> bool:
        return any(own_cpus(container) for container, _ in in_order(pod)) or bool(whole_cpus(budget(pod)))

    # -- hints

    def container_hints(self, pod: Pod, container: Container) -> list[list[Hint]]:
        return self._hints(own_cpus(container), self._reusable(pod))

    def pod_hints(self, pod: Pod) -> list[list[Hint]]:
        if not has_budget(pod):
            return self._hints(peak(pod, own_cpus), Cpus())
        count = whole_cpus(budget(pod))
        return [[]] if count and _empty_pool(pod, count) else self._hints(count, Cpus())

    def _hints(self, count: int, reusable: Cpus) -> list[list[Hint]]:
        """The CPUs of an init container must be on the nodes: otherwise the Pod would keep both."""
        if not count:
            return []
        usable = self._free | reusable
        cpus = {nodes: self._hardware.cpus_of(*nodes) for nodes in groups(self._hardware.numa_nodes)}
        return [hints_for(
            (nodes for nodes, there in cpus.items() if reusable <= there and len(there & usable) >= count),
            (nodes for nodes, there in cpus.items() if len(there) >= count),
        )]

    def _reusable(self, pod: Pod) -> Cpus:
        """The CPUs of the Pod's init containers that no later container has kept."""
        found, given = Cpus(), self.given.get(uid_of(pod), {})
        for container, lasts in in_order(pod):
            cpus = given.get(container["name"], Cpus())
            found = found - cpus if lasts else found | cpus
        return found

    # -- allocating

    def allocate(self, pod: Pod, container: Container, hint: Hint) -> None:
        """Gives a container its CPUs from the node's. Raises NotAllocated."""
        count = own_cpus(container)
        if not count:
            return
        self._counts.pinning[self.resource].add()
        with self._counts.failures(self.resource, "node"), self._counts.cores(whole=WHOLE_CORES in self._options):
            cpus = self._take(count, hint, self._reusable(pod))
        self.given.setdefault(uid_of(pod), {})[container["name"]] = cpus
        self._counts.assigned(self.resource, "node_exclusive")

    def allocate_pod(self, pod: Pod, hint: Hint) -> None:
        """Gives a Pod the CPUs of its budget, and divides them among its containers. Raises NotAllocated."""
        count = whole_cpus(budget(pod))
        if not count:
            return
        with self._counts.failures(self.resource, "pod"):
            if problem := _empty_pool(pod, count):
                raise problem
            pool = self.of_pods[uid_of(pod)] = self._take(count, hint, Cpus())
        given: dict[str, Cpus] = {}
        for container, lasts in in_order(pod):
            own = choose(self._hardware, pool, own_cpus(container), self._options)
            if own or not lasts:
                given[container["name"]] = own or pool
            pool -= own if lasts else Cpus()
            self._counts.pinning[self.resource].add(count=bool(own))
            self._counts.assigned(self.resource, "pod_exclusive" if own else "pod_shared")
        self.given[uid_of(pod)] = {each["name"]: given.get(each["name"], pool) for each, _ in in_order(pod)}

    def _take(self, count: int, hint: Hint, reusable: Cpus) -> Cpus:
        """As many as possible from the hint's NUMA nodes, the rest from anywhere."""
        if WHOLE_CORES in self._options:
            self._check_cores(count)
        usable = self._free | reusable
        near = usable & self._hardware.cpus_of(*hint.nodes or ())
        first = choose(self._hardware, near, min(count, len(near)), self._options)
        return first | choose(self._hardware, usable - first, count - len(first), self._options)

    def _check_cores(self, count: int) -> None:
        threads, core_of = self._hardware.threads, self._hardware.core_of
        reserved = {core_of(cpu) for cpu in self._reserved}
        free = sum(core_of(cpu) not in reserved for cpu in self._free)
        problem = f"requested {count} cpus not multiple cpus per core = {threads}" if count % threads else (
            f"not enough free physical CPUs: available physical CPUs = {free}, requested CPUs = {count}, "
            f"CPUs per core = {threads}" if count > free else ""
        )
        if problem:
            raise NotAllocated("SMTAlignmentError", f"SMT Alignment Error: {problem}")

    def release(self, uid: str) -> None:
        self.given.pop(uid, None)
        self.of_pods.pop(uid, None)

    # -- the state file

    def state(self) -> dict[str, Any]:
        return {
            "defaultCpuSet": list_text(self.shared),
            "entries": {uid: {name: list_text(cpus) for name, cpus in pod.items()} for uid, pod in self.given.items()},
            "podEntries": {uid: {"cpuSet": list_text(cpus)} for uid, cpus in self.of_pods.items()},
        }

    def restore(self, state: Mapping[str, Any]) -> None:
        entries = state.get("entries", {})
        self.given = {uid: {name: parse_list(cpus) for name, cpus in pod.items()} for uid, pod in entries.items()}
        self.of_pods = {uid: parse_list(pod["cpuSet"]) for uid, pod in state.get("podEntries", {}).items()}


def _empty_pool(pod: Pod, count: int) -> NotAllocated | None:
    return empty_pool(pod, "cpu", count, lambda container: own_cpus(container) or None)
