"""What CoreDNS counts, under its own names: the plugin ``prometheus``."""

from __future__ import annotations

from orrery.client.metrics import add_process_metrics
from orrery.kernel import Process
from orrery.machinery.serving.metrics import Metrics
from orrery.userland.dns import DNS_PORT
from orrery.userland.http import HttpPage, Request

GO_VERSION = "go1.26.1"
MISSING = HttpPage(code=404, text="404 page not found\n")
_SERVER = f"dns://:{DNS_PORT}"
_DURATIONS_S = tuple(0.00025 * 2**number for number in range(16))


class DnsMetrics:
    """Answers requests at the port for metrics; ``text`` is the page."""

    def __init__(self, process: Process, version: str) -> None:
        metrics = Metrics()
        self.text = metrics.text
        add_process_metrics(metrics, process)
        metrics.gauge(
            "coredns_build_info",
            "A metric with a constant '1' value labeled by version, revision, and goversion from which CoreDNS was "
            "built.", "goversion", "revision", "version", read=lambda: {(GO_VERSION, "", version): 1},
        )
        metrics.counter("coredns_panics_total", "A metrics that counts the number of panics.")
        self.failed_reloads = metrics.counter(
            "coredns_reload_failed_total", "Counter of the number of failed reload attempts."
        )
        self._requests = metrics.counter(
            "coredns_dns_requests_total", "Counter of DNS requests made per zone, protocol and family.",
            "server", "zone", "view", "proto", "family", "type",
        )
        self._responses = metrics.counter(
            "coredns_dns_responses_total", "Counter of response status codes.",
            "server", "zone", "view", "rcode", "plugin",
        )
        self._durations = metrics.histogram(
            "coredns_dns_request_duration_seconds", "Histogram of the time (in seconds) each request took per zone.",
            "server", "zone", "view", bounds=_DURATIONS_S,
        )
        cache = ("server", "zones", "view")
        self._lookups = metrics.counter("coredns_cache_requests_total", "The count of cache requests.", *cache)
        self._hits = metrics.counter("coredns_cache_hits_total", "The count of cache hits.", *cache, "type")
        self._misses = metrics.counter("coredns_cache_misses_total", "The count of cache misses.", *cache)
        self.all_down = metrics.counter(
            "coredns_forward_healthcheck_broken_total",
            "Counter of the number of complete failures of the healthchecks.",
        )
        self.rejects = metrics.counter(
            "coredns_forward_max_concurrent_rejects_total",
            "Counter of the number of queries rejected because the concurrent queries were at maximum.",
        )
        self._forwarded = metrics.histogram(
            "coredns_proxy_request_duration_seconds", "Histogram of the time each request took.",
            "proxy_name", "to", "rcode", bounds=_DURATIONS_S,
        )
        self._failures = metrics.counter(
            "coredns_proxy_healthcheck_failures_total", "Counter of the number of failed healthchecks.",
            "proxy_name", "to",
        )

    def count_forwarded(self, server: str, code: str, took_ns: int) -> None:
        self._forwarded.observe(took_ns, "forward", f"{server}:{DNS_PORT}", code)

    def count_failure(self, server: str) -> None:
        """Another name server has not answered."""
        self._failures.add("forward", f"{server}:{DNS_PORT}")

    def count_answer(self, zone: str, kind: str, code: str, took_ns: int) -> None:
        self._requests.add(_SERVER, zone, "", "udp", "1", kind)
        self._responses.add(_SERVER, zone, "", code, "")
        self._durations.observe(took_ns, _SERVER, zone, "")

    def count_lookup(self, zones: str, hit: str) -> None:
        """``hit``: what the cache had: success, denial, or "" for nothing."""
        self._lookups.add(_SERVER, zones, "")
        if hit:
            self._hits.add(_SERVER, zones, "", hit)
        else:
            self._misses.add(_SERVER, zones, "")

    async def __call__(self, request: Request) -> HttpPage:
        return HttpPage(code=200, text=self.text()) if request.path == "/metrics" else MISSING
