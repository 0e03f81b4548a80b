"""The metrics that every client of the API server has: its process, its requests, and whether it leads."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from orrery.client.api import ApiClient
from orrery.client.process_usage import process_cpu_ns, process_memory_bytes
from orrery.kernel import SECOND, Process
from orrery.machinery.serving.discovery import version_document
from orrery.machinery.serving.metrics import Labels, Metrics

_BUILD = {
    "build_date": "buildDate", "compiler": "compiler", "git_commit": "gitCommit", "git_tree_state": "gitTreeState",
    "git_version": "gitVersion", "go_version": "goVersion", "major": "major", "minor": "minor", "platform": "platform",
}
"""By label: the key in the answer to ``/version``."""


def component_metrics(
    process: Process, api: ApiClient, leads: Callable[[], Mapping[str, bool]] | None = None, version: str = "",
) -> Metrics:
    """``leads``: by the name of a lease, whether this process holds it. ``version``: that of Kubernetes."""
    metrics = Metrics()
    add_process_metrics(metrics, process)
    if version:
        add_build_info(metrics, version)
    metrics.gauge(
        "rest_client_requests_total", "Number of HTTP requests, partitioned by status code, method, and host.",
        "code", "host", "method", kind="counter", read=lambda: _requests(api),
    )
    metrics.show(
        "rest_client_request_duration_seconds", "Request latency in seconds. Broken down by verb, and host.",
        api.durations, "host", "verb",
    )
    if leads is not None:
        metrics.gauge(
            "leader_election_master_status",
            "Gauge of if the reporting system is master of the relevant lease, 0 indicates backup, 1 indicates master.",
            "name", read=lambda: {(name,): int(does) for name, does in leads().items()},
        )
    return metrics


def add_process_metrics(metrics: Metrics, process: Process) -> None:
    """What Go's client for Prometheus tells about each process."""
    started_s = process.wall_ns() / SECOND
    metrics.gauge("process_start_time_seconds", "Start time of the process since unix epoch in seconds.",
                  read=lambda: {(): started_s})
    metrics.gauge("process_cpu_seconds_total", "Total user and system CPU time spent in seconds.", kind="counter",
                  read=lambda: {(): process_cpu_ns(process.host, process.name) / SECOND})
    metrics.gauge("process_resident_memory_bytes", "Resident memory size in bytes.",
                  read=lambda: {(): process_memory_bytes(process.name)})


def add_build_info(metrics: Metrics, version: str) -> None:
    """The version of Kubernetes, by which alerts find components of another one."""
    build = version_document(version)
    metrics.gauge(
        "kubernetes_build_info",
        "A metric with a constant '1' value labeled by major, minor, git version, git commit, git tree state, build "
        "date, Go version, and compiler from which Kubernetes was built, and platform on which it is running.",
        *_BUILD, read=lambda: {tuple(build[key] for key in _BUILD.values()): 1},
    )


def _requests(api: ApiClient) -> Mapping[Labels, float]:
    host = f"{api.server.host}:{api.server.port}"
    return {(code, host, method): count for (code, method), count in api.answered.items()}
