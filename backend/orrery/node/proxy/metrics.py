"""What kube-proxy counts, under its own names."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial

from orrery.client import ApiClient, component_metrics
from orrery.kernel import SECOND, Process
from orrery.machinery.objects import annotations_of
from orrery.machinery.serving.metrics import Labels
from orrery.machinery.time import parse_time
from orrery.node.proxy.config import IPTABLES, IPVS, ProxyConfig
from orrery.node.proxy.rules import RuleTable

_DURATIONS_S = tuple(0.001 * 2**number for number in range(15))
_DELAYS_S = (0.25, 0.5, *range(1, 60), *range(60, 120, 5), *range(120, 330, 30))
_TRIGGERED = "endpoints.kubernetes.io/last-change-trigger-time"


class ProxyMetrics:
    """``text`` is the page ``/metrics``. ``tables``: the rules that are in force, by IP family; ``mode`` gives how they
    are applied."""

    def __init__(
        self, process: Process, api: ApiClient, config: ProxyConfig, tables: Mapping[str, RuleTable],
        mode: Callable[[], str],
    ) -> None:
        metrics = component_metrics(process, api, version=config.version)
        self.text = metrics.text
        self._process = process
        self._tables = tables
        self._synced_s = self._queued_s = 0.0
        self._triggers: list[int] = []  # when the Pods changed that the next rules are for
        self._pending = {"endpoint": 0, "service": 0}
        self._totals = {}
        for kind, word in (("endpoint", "Endpoint"), ("service", "Service")):
            self._totals[kind] = metrics.counter(
                f"kubeproxy_sync_proxy_rules_{kind}_changes_total", f"Cumulative proxy rules {word} changes"
            )
            metrics.gauge(
                f"kubeproxy_sync_proxy_rules_{kind}_changes_pending", f"Pending proxy rules {word} changes",
                read=partial(self._waiting, kind),
            )
        self._durations = metrics.histogram(
            "kubeproxy_sync_proxy_rules_duration_seconds", "SyncProxyRules latency in seconds", "ip_family",
            bounds=_DURATIONS_S,
        )
        self._delays = metrics.histogram(
            "kubeproxy_network_programming_duration_seconds", "In Cluster Network Programming Latency in seconds",
            "ip_family", bounds=_DELAYS_S,
        )
        metrics.gauge(
            "kubeproxy_sync_proxy_rules_iptables_total", "Total number of iptables rules owned by kube-proxy",
            "ip_family", "table",
            read=lambda: {(family, "nat"): table.rules for family, table in tables.items() if mode() == IPTABLES},
        )
        metrics.gauge(
            "kubeproxy_sync_proxy_rules_no_local_endpoints_total",
            "Number of services with a Local traffic policy and no endpoints", "ip_family", "traffic_policy",
            read=lambda: _without_local(tables, by_port=mode() != IPVS),
        )
        metrics.gauge(
            "kubeproxy_sync_proxy_rules_last_timestamp_seconds", "The last time proxy rules were successfully synced",
            "ip_family", read=lambda: {(family,): self._synced_s for family in tables},
        )
        metrics.gauge(
            "kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds",
            "The last time a sync of proxy rules was queued", "ip_family",
            read=lambda: {(family,): self._queued_s for family in tables},
        )
        self.answers = {
            kind: metrics.counter(f"kubeproxy_proxy_{kind}_total", f"Cumulative proxy {kind} HTTP status", "code")
            for kind in ("healthz", "livez")
        }

    def _waiting(self, kind: str) -> Mapping[Labels, float]:
        return {(): self._pending[kind]}

    def count_change(self, kind: str, obj: Mapping[str, object] | None = None) -> None:
        """A Service or an EndpointSlice ("endpoint") has changed. ``obj``: its new version, if there is one."""
        self._queued_s = self._process.wall_ns() / SECOND
        self._pending[kind] += 1
        self._totals[kind].add()
        since_ns = _triggered_ns(obj or {}) if kind == "endpoint" else 0
        if since_ns > self._process.wall_ns() - (self._process.now_ns - self._process.started_ns):
            self._triggers.append(since_ns)

    def count_sync(self, begin_ns: int) -> None:
        """The rules are those of all changes so far. ``begin_ns``: since when they were written; now: none changed."""
        now_ns, wall_ns = self._process.now_ns, self._process.wall_ns()
        self._synced_s = wall_ns / SECOND
        self._pending = dict.fromkeys(self._pending, 0)
        for family in self._tables:
            if now_ns > begin_ns:
                self._durations.observe(now_ns - begin_ns, family)
            for trigger_ns in self._triggers:
                self._delays.observe(max(0, wall_ns - trigger_ns), family)
        self._triggers.clear()


def _triggered_ns(slice_: Mapping[str, object]) -> int:
    """Since when the endpoints were out of date, as the controller has noted it; 0 if it has not."""
    try:
        return parse_time(annotations_of(slice_).get(_TRIGGERED, ""))
    except ValueError:
        return 0


def _without_local(tables: Mapping[str, RuleTable], *, by_port: bool) -> Mapping[Labels, float]:
    """``by_port``: a Service counts once for each of its ports."""
    found: dict[Labels, float] = {}
    for family, table in tables.items():
        lacking = {
            name if by_port else name.partition(":")[0]: service
            for name, service in table.services.items() if service.exist and not service.local
        }.values()
        found[family, "internal"] = sum(service.internal_local for service in lacking)
        found[family, "external"] = sum(service.external_local for service in lacking)
    return found
