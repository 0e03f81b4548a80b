"""The metrics of the managers for CPU, memory and topology."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from orrery.machinery.serving.metrics import Metrics
from orrery.node.kubelet.resources.managers.requests import NotAllocated
from orrery.userland.system.hardware import Hardware

_PINNED = {"cpu": "cpu core", "memory": "memory pages"}
_ALIGNED = "kubelet_container_aligned_compute_resources"


class ManagerCounts:
    """``pod_level``: with the metrics of the gate PodLevelResourceManagers."""

    def __init__(self, metrics: Metrics, *, pod_level: bool) -> None:
        self._metrics, self._pod_level = metrics, pod_level
        count = metrics.counter
        self.pinning = {
            name: count(f"kubelet_{name}_manager_pinning_requests_total",
                        f"The number of {what} allocations which required pinning.")
            for name, what in _PINNED.items()
        }
        self._pinning_errors = {
            name: count(f"kubelet_{name}_manager_pinning_errors_total",
                        f"The number of {what} allocations which required pinning failed.")
            for name, what in _PINNED.items()
        }
        self.admissions = count(
            "kubelet_topology_manager_admission_requests_total",
            "The number of admission requests where resources have to be aligned.",
        )
        self.refusals = count(
            "kubelet_topology_manager_admission_errors_total",
            "The number of admission request failures where resources could not be aligned.",
        )
        self.aligned = count(
            f"{_ALIGNED}_count",
            "Cumulative number of aligned compute resources allocated to containers by alignment type.",
            "boundary", "scope",
        )
        self.unaligned = count(
            f"{_ALIGNED}_failure_count",
            "Cumulative number of failures to allocate aligned compute resources to containers by alignment type.",
            "boundary", "scope",
        )
        self._allocations = count(
            "resource_manager_allocations_total", "Number of exclusive resource allocations.", "resource_name", "source"
        )
        self._errors = count(
            "resource_manager_allocation_errors_total", "Number of errors in exclusive resource allocations.",
            "resource_name", "source",
        )
        self._assignments = count(
            "resource_manager_container_assignments_total", "Number of containers by type of resource assignment.",
            "assignment_type", "resource_name",
        )

    def show_cpus(
        self, hardware: Hardware, free: Callable[[], frozenset[int]], exclusive: Callable[[], frozenset[int]]
    ) -> None:
        gauge = self._metrics.gauge
        gauge("kubelet_cpu_manager_shared_pool_size_millicores",
              "The size of the shared CPU pool for non-guaranteed QoS pods, in millicores.",
              read=lambda: {(): 1000 * len(free())})
        gauge("kubelet_cpu_manager_exclusive_cpu_allocation_count",
              "The total number of CPUs exclusively allocated to containers running on this node",
              read=lambda: {(): len(exclusive())})
        gauge("kubelet_cpu_manager_allocation_per_numa", "Number of CPUs allocated per NUMA node", "numa_node",
              read=lambda: {(str(node),): len(exclusive() & hardware.cpus_of(node))
                            for node in range(hardware.numa_nodes)})

    def assigned(self, resource: str, kind: str) -> None:
        """A container has got its part. ``kind``: node_exclusive, pod_exclusive or pod_shared."""
        if self._pod_level:
            self._allocations.add(resource, kind.partition("_")[0])
            self._assignments.add(kind, resource)

    @contextmanager
    def failures(self, resource: str, source: str) -> Iterator[None]:
        """Counts an allocation that fails. ``source``: node or pod."""
        try:
            yield
        except NotAllocated:
            self._pinning_errors[resource].add()
            if self._pod_level:
                self._errors.add(resource, source)
            raise

    @contextmanager
    def cores(self, *, whole: bool) -> Iterator[None]:
        """Counts an allocation of CPUs if they have to be whole cores."""
        counter = self.unaligned
        try:
            yield
            counter = self.aligned
        finally:
            if whole:
                counter.add("physical_cpu", "container")
