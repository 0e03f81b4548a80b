"""What metrics-server counts about itself, under its own names."""

from __future__ import annotations

from orrery.client import ApiClient, component_metrics
from orrery.images.addons.usage_store import UsageStore
from orrery.kernel import SECOND, Process
from orrery.machinery.serving.metrics import DEFAULT_BOUNDS, Labels


class UsageMetrics:
    """``text`` is the page ``/metrics``."""

    def __init__(self, process: Process, api: ApiClient, store: UsageStore) -> None:
        metrics = component_metrics(process, api)
        self.text = metrics.text
        self._process = process
        self._asked_s: dict[Labels, float] = {}
        self._requests = metrics.counter(
            "metrics_server_kubelet_request_total", "Number of requests sent to Kubelet API", "success"
        )
        self._durations = metrics.histogram(
            "metrics_server_kubelet_request_duration_seconds", "Duration of requests to Kubelet API in seconds", "node",
            bounds=DEFAULT_BOUNDS,
        )
        metrics.gauge(
            "metrics_server_kubelet_last_request_time_seconds",
            "Time of last request performed to Kubelet API since unix epoch in seconds", "node",
            read=lambda: self._asked_s,
        )
        metrics.gauge(
            "metrics_server_storage_points", "Number of metrics points stored in memory.", "type",
            read=lambda: {("node",): len(store.nodes), ("container",): sum(map(len, store.pods.values()))},
        )

    def count_request(self, node: str, begin_ns: int, *, succeeded: bool) -> None:
        """Counts a request to a kubelet when it has ended."""
        self._requests.add(str(succeeded).lower())
        self._durations.observe(self._process.now_ns - begin_ns, node)
        self._asked_s[node,] = self._process.wall_ns() // SECOND
