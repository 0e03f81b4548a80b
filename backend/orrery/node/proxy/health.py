"""kube-proxy tells load balancers whether it works (``/healthz``), and whether its node has endpoints of a Service with
``externalTrafficPolicy: Local`` (healthCheckNodePort). Source: Kubernetes, pkg/proxy/healthcheck."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterable, Mapping
from typing import Any

from orrery.kernel import Call, Process
from orrery.machinery.objects import dig, is_deleting
from orrery.machinery.serving.metrics import TEXT_TYPE
from orrery.machinery.wire import ApiRequest, ApiResponse
from orrery.node.local_pages import NOT_FOUND, TEXT, serve_locally
from orrery.node.proxy.metrics import ProxyMetrics
from orrery.node.proxy.rules import RuleTable

HEALTHZ_PORT, METRICS_PORT = 10256, 10249
_SCALED_DOWN = "ToBeDeletedByClusterAutoscaler"
FindNode = Callable[[], Awaitable[Mapping[str, Any] | None]]


def serve_metrics(process: Process, metrics: ProxyMetrics, mode: Callable[[], str], address: str) -> None:
    """Answers programs on the same machine, or all (``metricsBindAddress``), also in which mode kube-proxy works."""
    serve_locally(process, METRICS_PORT, {
        "/healthz": (lambda: "ok", TEXT), "/metrics": (metrics.text, TEXT_TYPE), "/proxyMode": (mode, TEXT),
    }, address=address)


class HealthChecks:
    """Answers at kube-proxy's own port, and at the health check port of each Service. ``node`` reads its Node."""

    def __init__(self, process: Process, metrics: ProxyMetrics, node: FindNode, families: list[str]) -> None:
        self._families = families
        self._process = process
        self._metrics = metrics
        self._node = node
        self._timeout_ns = 0
        self._updated = ""
        self._waits_since_ns: int | None = None  # the oldest change that is not in the rules yet
        self._services: dict[int, str] = {}
        self._endpoints: dict[str, int] = {}

    def start(self, sync_period_ns: int) -> None:
        """It is unhealthy once a change has waited for two periods."""
        self._timeout_ns = 2 * sync_period_ns
        self._process.serve(HEALTHZ_PORT, self._health, protocol="api")

    def changed(self) -> None:
        """The rules are out of date."""
        if self._waits_since_ns is None:
            self._waits_since_ns = self._process.now_ns

    def updated(self) -> None:
        """The rules are up to date."""
        self._waits_since_ns, self._updated = None, self._process.timestamp()

    async def _health(self, call: Call) -> ApiResponse:
        kind = (call.body.path if isinstance(call.body, ApiRequest) else "/healthz").removeprefix("/")
        if kind not in self._metrics.answers:
            return NOT_FOUND
        late = self._waits_since_ns is not None and self._process.now_ns - self._waits_since_ns >= self._timeout_ns
        eligible = await self._is_eligible() if kind == "healthz" else True
        now, healthy = self._process.timestamp(), not late
        body: dict[str, Any] = {"lastUpdated": now if healthy and eligible else self._updated, "currentTime": now}
        if kind == "healthz":
            body["nodeEligible"] = eligible
        if self._updated:
            status = {family: {"lastUpdated": self._updated, "healthy": healthy} for family in self._families}
            body |= {"healthy": healthy, "status": status}
        else:
            body["healthy"] = healthy
        code = 200 if healthy and eligible else 503
        self._metrics.answers[kind].add(str(code))
        return ApiResponse(code, body)

    async def _is_eligible(self) -> bool:
        """Whether load balancers may send new connections: not if the node is about to be removed."""
        node = await self._node()
        taints = dig(node or {}, "spec", "taints", default=())
        return node is not None and not is_deleting(node) and all(each["key"] != _SCALED_DOWN for each in taints)

    def follow(self, tables: Iterable[RuleTable]) -> None:
        """Listens at exactly the ports of these rules."""
        found = {one.health_port: one for table in tables for one in table.services.values() if one.health_port}
        for port in [port for port in self._services if port not in found]:
            del self._services[port]
            self._process.host.listeners.pop(port, None)
        for port, service in found.items():
            if port not in self._services:
                self._process.serve(port, self._answer(port), protocol="api")
            owner = self._services[port] = service.name.partition(":")[0]
            self._endpoints[owner] = len({jump.endpoint.ip for jump in service.local})

    def _answer(self, port: int) -> Callable[[Call], Awaitable[ApiResponse]]:
        async def answer(call: Call) -> ApiResponse:
            namespace, _, name = self._services[port].partition("/")
            count = self._endpoints[self._services[port]]
            body = {
                "service": {"namespace": namespace, "name": name}, "localEndpoints": count, "serviceProxyHealthy": True,
            }
            return ApiResponse(200 if count else 503, body)

        return answer
