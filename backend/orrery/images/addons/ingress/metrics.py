"""What ingress-nginx counts with ``--enable-metrics``, under its own names."""

from __future__ import annotations

from orrery.client.metrics import add_process_metrics
from orrery.images.addons.ingress.routing import IngressPath
from orrery.kernel import Process
from orrery.machinery.serving.metrics import DEFAULT_BOUNDS, Metrics
from orrery.userland.http import HttpPage, Request
from orrery.userland.program import Launch

_PREFIX = "nginx_ingress_controller"
_OWN = ("controller_class", "controller_namespace", "controller_pod")
_OF_REQUEST = (*_OWN, "namespace", "ingress", "service", "canary", "host", "path", "method", "status")
_METHODS = ("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS", "CONNECT", "TRACE")


class IngressMetrics:
    """Answers requests at the port for health and metrics; ``text`` is the page ``/metrics``."""

    def __init__(self, process: Process, launch: Launch, controller_class: str) -> None:
        metrics = Metrics()
        self.text = metrics.text
        self._own = (controller_class, launch.namespace, launch.pod)
        add_process_metrics(metrics, process)
        self._requests = metrics.counter(f"{_PREFIX}_requests", "The total number of client requests", *_OF_REQUEST)
        self._durations = metrics.histogram(
            f"{_PREFIX}_request_duration_seconds", "The request processing time in milliseconds", *_OF_REQUEST,
            bounds=DEFAULT_BOUNDS,
        )
        self._reloads = metrics.counter(
            f"{_PREFIX}_success", "Cumulative number of Ingress controller reload operations", *_OWN
        )

    def count_reload(self) -> None:
        self._reloads.add(*self._own)

    def count_request(self, host: str, route: IngressPath, method: str, code: int, took_ns: int) -> None:
        namespace, _, name = route.ingress.partition("/")
        method = method if method in _METHODS else "invalid_method"
        labels = (*self._own, namespace, name, route.backend.service, "", host, route.path, method, str(code))
        self._requests.add(*labels)
        self._durations.observe(took_ns, *labels)

    async def __call__(self, request: Request) -> HttpPage:
        if request.path == "/metrics":
            return HttpPage(code=200, text=self.text())
        return HttpPage(code=200, text="ok") if request.path == "/healthz" else HttpPage(code=404, text="")
