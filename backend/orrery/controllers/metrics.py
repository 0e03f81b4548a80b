"""What a controller manager counts, under the names of kube-controller-manager's metrics."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

from orrery.client import ApiClient, WorkQueue, component_metrics
from orrery.controllers.controller import Controller
from orrery.controllers.nodes.node_lifecycle import NodeLifecycleController, ZoneState
from orrery.controllers.workloads.job import JobController
from orrery.kernel import SECOND, Process
from orrery.machinery.serving.metrics import Counter, Histogram, Labels, Metrics, Read

_QUEUES: Mapping[str, tuple[str, str, Callable[[WorkQueue[str]], float]]] = {
    "workqueue_adds_total": ("counter", "Total number of adds handled by workqueue", lambda queue: queue.adds),
    "workqueue_retries_total": ("counter", "Total number of retries handled by workqueue", lambda queue: queue.retries),
    "workqueue_depth": ("gauge", "Current depth of workqueue", len),
    "workqueue_unfinished_work_seconds": (
        "gauge", "How many seconds of work has done that is in progress and hasn't been observed by work_duration. "
        "Large values indicate stuck threads. One can deduce the number of stuck threads by observing the rate at "
        "which this increases.", lambda queue: sum(queue.working_ns()) / SECOND,
    ),
    "workqueue_longest_running_processor_seconds": (
        "gauge", "How many seconds has the longest running processor for workqueue been running.",
        lambda queue: max(queue.working_ns(), default=0) / SECOND,
    ),
}
_DURATIONS: Mapping[str, tuple[str, Callable[[WorkQueue[str]], Histogram]]] = {
    "workqueue_queue_duration_seconds": (
        "How long in seconds an item stays in workqueue before being requested.", lambda queue: queue.waits,
    ),
    "workqueue_work_duration_seconds": (
        "How long in seconds processing an item from workqueue takes.", lambda queue: queue.works,
    ),
}
_ZONES: Mapping[str, tuple[str, str, Callable[[ZoneState], float]]] = {
    "zone_size": ("gauge", "Gauge measuring number of registered Nodes per zones.", lambda zone: zone.size),
    "zone_health": (
        "gauge", "Gauge measuring percentage of healthy nodes per zone.", lambda zone: 100 * zone.ready / zone.size,
    ),
    "unhealthy_nodes_in_zone": (
        "gauge", "Gauge measuring number of not Ready Nodes per zones.", lambda zone: zone.size - zone.ready,
    ),
    "evictions_total": (
        "counter", "Number of Node evictions that happened since current instance of NodeController started.",
        lambda zone: zone.evictions,
    ),
}
_QUEUE_NAMES = {
    "certificatesigningrequest-signing": "certificate", "clusterrole-aggregation": "ClusterRoleAggregator",
    "endpoints": "endpoint", "endpointslice": "endpoint_slice", "endpointslicemirroring": "endpoint_slice_mirroring",
    "ephemeral-volume": "ephemeral_volume", "garbage-collector": "garbage_collector_attempt_to_delete",
    "horizontal-pod-autoscaler": "horizontalpodautoscaler", "node-lifecycle": "node_lifecycle_controller",
    "persistentvolume-binder": "claims", "persistentvolume-expander": "volume_expand",
    "pod-garbage-collector": "orphaned_pods_nodes", "replication": "replicationmanager",
    "resource-claim": "resource_claim", "resourcequota": "resourcequota_primary",
    "root-ca-certificate-publisher": "root_ca_cert_publisher", "taint-eviction": "noexec_taint_pod",
    "ttl-after-finished": "ttl_jobs_to_delete", "volume-protection": "pvcprotection",
}
"""By controller: what Kubernetes calls its main queue, if that is another name."""


def _queue_name(controller: Controller) -> str:
    return _QUEUE_NAMES.get(controller.name, controller.name)


def manager_metrics(
    process: Process, api: ApiClient, controllers: Callable[[], Sequence[Controller]],
    leads: Callable[[], Mapping[str, bool]], version: str,
) -> Metrics:
    """``controllers`` are those that run now: none before this process leads."""
    metrics = component_metrics(process, api, leads, version)

    def read(value: Callable[[WorkQueue[str]], float]) -> Mapping[Labels, float]:
        return {(_queue_name(one),): value(one.queue) for one in controllers()}

    def durations(value: Callable[[WorkQueue[str]], Histogram]) -> Mapping[str, Histogram]:
        return {_queue_name(one): value(one.queue) for one in controllers()}

    for name, (kind, help_text, value) in _QUEUES.items():
        metrics.gauge(name, help_text, "name", kind=kind, read=lambda value=value: read(value))  # type: ignore[misc]
    for name, (help_text, histogram) in _DURATIONS.items():
        metrics.show_each(
            name, help_text, "name", lambda histogram=histogram: durations(histogram)  # type: ignore[misc]
        )
    metrics.gauge(
        "running_managed_controllers", "Indicates where instances of a controller are currently running",
        "manager", "name", read=lambda: {(process.name, f"{one.name}-controller"): 1 for one in controllers()},
    )
    _add_zones(metrics, lambda: [one for one in controllers() if isinstance(one, NodeLifecycleController)])
    _add_jobs(metrics, lambda: [one for one in controllers() if isinstance(one, JobController)])
    return metrics


def _add_jobs(metrics: Metrics, running: Callable[[], Sequence[JobController]]) -> None:
    def read(counter: Callable[[JobController], Counter]) -> Read:
        return lambda: {labels: count for one in running() for labels, count in counter(one).values.items()}

    metrics.gauge(
        "job_controller_job_pods_finished_total", "The number of finished Pods that are fully tracked",
        "completion_mode", "result", kind="counter", read=read(lambda one: one.finished_pods),
    )
    metrics.gauge(
        "job_controller_jobs_finished_total", "The number of finished jobs", "completion_mode", "reason", "result",
        kind="counter", read=read(lambda one: one.finished_jobs),
    )


def _add_zones(metrics: Metrics, running: Callable[[], Sequence[NodeLifecycleController]]) -> None:
    def read(value: Callable[[ZoneState], float]) -> Read:
        return lambda: {(_zone_label(name),): value(zone) for one in running() for name, zone in one.zones().items()}

    for name, (kind, help_text, value) in _ZONES.items():
        metrics.gauge(f"node_collector_{name}", help_text, "zone", kind=kind, read=read(value))


def _zone_label(zone: str) -> str:
    """Kubernetes separates region and zone by a null character; a colon is easier to type in a query."""
    return "" if zone == "/" else zone.replace("/", ":")
