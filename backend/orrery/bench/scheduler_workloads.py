"""Twelve workloads of kube-scheduler's benchmark (scheduler_perf), with their sizes and thresholds.

A workload is a list of operations. The last one is measured: it creates Pods until all are scheduled, while churn and
deletions that were started before go on. The threshold is the number of Pods per second below which Kubernetes' own
build fails.

Source: kubernetes/kubernetes, test/integration/scheduler_perf, performance-config.yaml of misc, affinity and
topology_spreading.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace

from orrery.bench import scheduler_templates as templates
from orrery.machinery.objects import Document

Template = Callable[[], Document]
MIN_SCALED = 5


@dataclass(frozen=True, slots=True)
class CreateNodes:
    """Creates Nodes with labels for hostname and zone."""

    count: int
    zones: tuple[str, ...] = ()
    template: Template = templates.node


@dataclass(frozen=True, slots=True)
class CreatePods:
    """Creates Pods in a namespace. ``wait``: the next operation starts when all are scheduled."""

    count: int
    template: Template
    namespace: str = ""
    wait: bool = True


@dataclass(frozen=True, slots=True)
class Churn:
    """Creates one object of each template at intervals, until the end. ``recreate``: deletes the one before."""

    templates: tuple[Template, ...]
    interval_ms: int
    recreate: bool = False


@dataclass(frozen=True, slots=True)
class DeletePods:
    """Deletes the Pods of a namespace one by one, until the end."""

    namespace: str
    per_second: int


Operation = CreateNodes | CreatePods | Churn | DeletePods


@dataclass(frozen=True, slots=True)
class Workload:
    """``floor``: the threshold in Pods per second. ``operations`` ends with the measured Pods."""

    name: str
    size: str
    floor: int
    operations: tuple[Operation, ...]

    def scaled(self, scale: float) -> Workload:
        """The same workload with the number of objects scaled, at least a few. Only for a quick look: the threshold
        does not apply."""
        if scale == 1:
            return self
        return replace(self, operations=tuple(_scaled(operation, scale) for operation in self.operations))


def _scaled(operation: Operation, scale: float) -> Operation:
    if isinstance(operation, CreateNodes | CreatePods) and operation.count > 1:
        return replace(operation, count=max(MIN_SCALED, round(operation.count * scale)))
    return operation


_ZONE1 = ("zone1",)
_MOONS = ("moon-1", "moon-2", "moon-3")


def _named_node() -> Document:
    return templates.node(name=templates.NAMED_NODE, pods=90_000)


WORKLOADS: tuple[Workload, ...] = (
    Workload("SchedulingBasic", "5000Nodes_10000Pods", 680, (
        CreateNodes(5000),
        CreatePods(1000, templates.plain_pod),
        CreatePods(10_000, templates.plain_pod),
    )),
    Workload("SchedulingDaemonset", "15000Nodes", 1100, (
        CreateNodes(1, template=_named_node),
        CreateNodes(15_000),
        CreatePods(30_000, templates.daemonset_pod),
    )),
    Workload("Unschedulable", "5kNodes/100Init/10kPods", 590, (
        CreateNodes(5000),
        CreatePods(100, templates.plain_pod),
        Churn((templates.impossible_pod,), interval_ms=200),
        CreatePods(10_000, templates.plain_pod),
    )),
    Workload("PreemptionAsync", "5000Nodes", 570, (
        CreateNodes(5000),
        CreatePods(20_000, templates.low_priority_pod),
        Churn((templates.high_priority_pod,), interval_ms=200),
        CreatePods(5000, templates.plain_pod),
    )),
    Workload("TopologySpreading", "5000Nodes_5000Pods", 460, (
        CreateNodes(5000, _MOONS),
        CreatePods(5000, templates.plain_pod),
        CreatePods(5000, templates.spreading_pod),
    )),
    Workload("PreferredTopologySpreading", "5000Nodes_5000Pods", 340, (
        CreateNodes(5000, _MOONS),
        CreatePods(5000, templates.plain_pod),
        CreatePods(5000, templates.preferred_spreading_pod),
    )),
    Workload("SchedulingNodeAffinity", "5000Nodes_10000Pods", 220, (
        CreateNodes(5000, _ZONE1),
        CreatePods(5000, templates.node_affinity_pod),
        CreatePods(10_000, templates.node_affinity_pod),
    )),
    Workload("SchedulingPreferredPodAffinity", "5000Nodes_5000Pods", 90, (
        CreateNodes(5000),
        CreatePods(5000, templates.preferred_affinity_pod, "sched-0"),
        CreatePods(5000, templates.preferred_affinity_pod, "sched-1"),
    )),
    Workload("SchedulingPodAntiAffinity", "5000Nodes_2000Pods", 60, (
        CreateNodes(5000),
        CreatePods(1000, templates.anti_affinity_pod, "sched-0"),
        CreatePods(2000, templates.anti_affinity_pod, "sched-1"),
    )),
    Workload("SchedulingPodAffinity", "5000Nodes_5000Pods", 35, (
        CreateNodes(5000, _ZONE1),
        CreatePods(5000, templates.affinity_pod, "sched-0"),
        CreatePods(5000, templates.affinity_pod, "sched-1"),
    )),
    Workload("SchedulingWithMixedChurn", "5000Nodes_10000Pods", 710, (
        CreateNodes(5000),
        Churn((templates.roomless_node, templates.impossible_pod, templates.service), interval_ms=1000, recreate=True),
        CreatePods(10_000, templates.plain_pod),
    )),
    Workload("SchedulingWhileGated", "1Node_10000GatedPods", 910, (
        CreateNodes(1, template=_named_node),
        CreatePods(10_000, templates.gated_pod, wait=False),
        CreatePods(20_000, templates.light_pod, "deleted"),
        DeletePods("deleted", per_second=50),
        CreatePods(20_000, templates.light_pod),
    )),
)


def with_namespaces(workload: Workload) -> tuple[Operation, ...]:
    """The operations with a namespace for the Pods of each that names none, as in scheduler_perf."""
    return tuple(
        replace(operation, namespace=f"namespace-{number}")
        if isinstance(operation, CreatePods) and not operation.namespace
        else operation
        for number, operation in enumerate(workload.operations)
    )
