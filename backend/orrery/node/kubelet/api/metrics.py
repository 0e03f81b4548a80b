"""What a kubelet counts, under its metrics' names; usage of resources is in ``resources.stats`` and ``cadvisor``."""

from __future__ import annotations

from collections import Counter as Numbers
from collections.abc import Callable, Iterable, Mapping
from functools import partial

from orrery.client import ApiClient, component_metrics
from orrery.kernel import SECOND, Process
from orrery.machinery.pki import x509
from orrery.machinery.serving.metrics import DEFAULT_BOUNDS, Histogram, Labels, Metrics
from orrery.node.cri import CREATED, EXITED, RUNNING
from orrery.node.kubelet.runtime import Runtime, operation
from orrery.node.kubelet.volumes.folders import VolumeUse

_STATES = {CREATED: "created", EXITED: "exited", RUNNING: "running"}
_STARTUP_S = (0.5, 1, 2, 3, 4, 5, 6, 8, 10, 20, 30, 45, 60, 120, 180, 240, 300, 360, 480, 600, 900, 1200, 1800, 2700,
              3600)
_VOLUME = "kubelet_volume_stats_"


class KubeletMetrics:
    """``text`` is the page ``/metrics``. ``volumes`` gives the volumes of claims that are mounted now."""

    def __init__(
        self, process: Process, api: ApiClient, runtime: Runtime, node: str, version: str,
        volumes: Callable[[], Iterable[VolumeUse]],
    ) -> None:
        metrics = self.registry = component_metrics(process, api, version=version)
        self.text = metrics.text
        self.evictions = metrics.counter(
            "kubelet_evictions", "Cumulative number of pod evictions by eviction signal", "eviction_signal"
        )
        self.preemptions = metrics.counter(
            "kubelet_preemptions", "Cumulative number of pod preemptions by preemption resource", "preemption_signal"
        )
        self.collected_images = metrics.counter(
            "kubelet_image_garbage_collected_total",
            "Total number of images garbage collected by the kubelet, whether through disk usage or image age.",
            "reason",
        )
        self.renew_errors = metrics.counter(
            "kubelet_certificate_manager_client_expiration_renew_errors", "Counter of certificate renewal errors."
        )
        self.work = metrics.histogram(
            "kubelet_pod_worker_duration_seconds",
            "Duration in seconds to sync a single pod. Broken down by operation type: create, update, or sync",
            "operation_type", bounds=DEFAULT_BOUNDS,
        )
        self.starts = metrics.histogram(
            "kubelet_pod_start_duration_seconds",
            "Duration in seconds from kubelet seeing a pod for the first time to the pod starting to run",
            bounds=_STARTUP_S,
        )
        self.total_starts = metrics.histogram(
            "kubelet_pod_start_total_duration_seconds",
            "Duration in seconds to start a pod since creation, including time to pull images and run init containers, "
            "measured from pod creation timestamp to when all its containers are reported as started and observed via "
            "watch", bounds=_STARTUP_S,
        )
        metrics.gauge("kubelet_node_name", "The node's name. The count is always 1.", "node",
                      read=lambda: {(node,): 1})
        metrics.gauge(
            "kubelet_certificate_manager_client_ttl_seconds",
            "Gauge of the TTL (time-to-live) of the Kubelet's client certificate. The value is in seconds until "
            "certificate expiry (negative if already expired). If client certificate is invalid or unused, the value "
            "will be +INF.", read=lambda: _certificate_ttl(process, api),
        )
        _add_runtime(metrics, runtime, process)
        for name, help_text, value in _VOLUMES:
            metrics.gauge(
                f"{_VOLUME}{name}", help_text, "namespace", "persistentvolumeclaim",
                read=partial(_of_volumes, volumes, value),
            )


_VOLUMES: tuple[tuple[str, str, Callable[[VolumeUse], int]], ...] = (
    ("available_bytes", "Number of available bytes in the volume", lambda one: one.capacity_bytes - one.used_bytes),
    ("capacity_bytes", "Capacity in bytes of the volume", lambda one: one.capacity_bytes),
    ("inodes", "Maximum number of inodes in the volume", lambda one: one.inodes),
    ("inodes_free", "Number of free inodes in the volume", lambda one: one.inodes - one.inodes_used),
    ("inodes_used", "Number of used inodes in the volume", lambda one: one.inodes_used),
    ("used_bytes", "Number of used bytes in the volume", lambda one: one.used_bytes),
)


def _of_volumes(
    volumes: Callable[[], Iterable[VolumeUse]], value: Callable[[VolumeUse], int]
) -> Mapping[Labels, float]:
    return {(one.namespace, one.claim): value(one) for one in volumes()}


def _add_runtime(metrics: Metrics, runtime: Runtime, process: Process) -> None:
    """What the kubelet knows of the container runtime, and how long its answers take."""

    def started() -> Mapping[Labels, float]:
        return {(): runtime.calls.get("RunPodSandbox", 0) - runtime.failures.get("RunPodSandbox", 0)}

    metrics.gauge("kubelet_running_pods", "Number of pods that have a running pod sandbox",
                  read=lambda: {(): sum(pod.ready_sandbox is not None for pod in runtime.pods.values())})
    metrics.gauge("kubelet_running_containers", "Number of containers currently running",
                  "container_state", read=lambda: _containers(runtime))
    metrics.gauge("kubelet_started_pods_total", "Cumulative number of pods started", kind="counter", read=started)
    metrics.gauge("kubelet_started_pods_errors_total", "Cumulative number of errors when starting pods", kind="counter",
                  read=lambda: {(): runtime.failures.get("RunPodSandbox", 0)})
    for name, help_text, calls in (
        ("kubelet_runtime_operations_total", "runtime operations", runtime.calls),
        ("kubelet_runtime_operations_errors_total", "runtime operation errors", runtime.failures),
    ):
        metrics.gauge(
            name, f"Cumulative number of {help_text} by operation type.", "operation_type", kind="counter",
            read=partial(_by_operation, calls),
        )
    durations: tuple[tuple[str, str, Histogram, tuple[str, ...]], ...] = (
        ("kubelet_runtime_operations_duration_seconds",
         "Duration in seconds of runtime operations. Broken down by operation type.", runtime.durations,
         ("operation_type",)),
        ("kubelet_pleg_relist_duration_seconds", "Duration in seconds for relisting pods in PLEG.",
         runtime.relists, ()),
        ("kubelet_pleg_relist_interval_seconds", "Interval in seconds between relisting in PLEG.",
         runtime.relist_intervals, ()),
    )
    for name, help_text, histogram, labels in durations:
        metrics.show(name, help_text, histogram, *labels)
    metrics.gauge(
        "kubelet_pleg_last_seen_seconds", "Timestamp in seconds when PLEG was last seen active.",
        read=lambda: {} if runtime.relisted_ns is None else {
            (): (process.wall_ns() - process.now_ns + runtime.relisted_ns) / SECOND
        },
    )


def _by_operation(calls: Mapping[str, int]) -> Mapping[Labels, float]:
    return {(operation(method),): count for method, count in calls.items()}


def _containers(runtime: Runtime) -> Mapping[Labels, float]:
    return Numbers((_STATES[one.state],) for pod in runtime.pods.values() for one in pod.containers)


def _certificate_ttl(process: Process, api: ApiClient) -> Mapping[Labels, float]:
    """The rest of the client certificate's lifetime; nothing without a certificate."""
    if not api.certificate:
        return {}
    shown = x509.read_certificate(x509.from_pem(x509.CERTIFICATE, api.certificate))
    return {(): shown.not_after_s - process.wall_ns() / SECOND}
