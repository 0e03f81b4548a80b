"""What an API server counts, under the names of kube-apiserver's metrics."""

from __future__ import annotations

from collections import Counter as Numbers
from collections.abc import Callable, Mapping

from orrery.apiserver.exchange import Exchange
from orrery.apiserver.requests import RequestInfo
from orrery.apiserver.storage.cacher import Cacher
from orrery.apiserver.verbs.watching import Watcher
from orrery.client.metrics import add_build_info, add_process_metrics
from orrery.kernel import Process
from orrery.machinery.kinds.apiservices import AVAILABLE
from orrery.machinery.objects import condition_is_true, name_of
from orrery.machinery.resources import APISERVICES, RESOURCES
from orrery.machinery.serving.health import HealthMetrics
from orrery.machinery.serving.metrics import Labels, Metrics

_DURATIONS_S = (0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60)
_OBJECTIVES_S = (0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60)
_LIFETIMES_S = tuple(
    minutes * 60 for minutes in (0, 30, 60, 120, 360, 720, 1440, 2880, 5760, 10080, 43200, 129600, 259200, 518400)
)
TOO_MANY, TIMED_OUT = 429, 504
_VERBS = {"get": "GET", "list": "LIST", "watch": "WATCH", "create": "POST", "update": "PUT", "patch": "PATCH",
          "delete": "DELETE", "deletecollection": "DELETECOLLECTION"}
_HEALTH_PATHS = ("/healthz", "/livez", "/readyz")  # their series name no component
_STREAMS = ("exec", "attach", "portforward", "log", "proxy")
_OF_KIND = ("group", "version", "resource", "subresource", "scope")
MAX_SERIES = 5_000  # types of requests; clients can invent paths, so further ones are counted together
_OTHER = ("other",) * (1 + len(_OF_KIND))

# For one type of request: the labels of its counter, and what observes its whole and its own duration.
_Series = tuple[Labels, Callable[[int], None], Callable[[int], None]]


class ServerMetrics:
    """The metrics of one server; ``text`` is its page ``/metrics``."""

    def __init__(self, process: Process, cacher: Cacher, watchers: Mapping[int, Watcher], version: str) -> None:
        self._cacher = cacher
        self._watchers = watchers
        self._kernel = process.kernel
        self._series: dict[tuple[object, ...], _Series] = {}  # by all that the labels depend on
        metrics, self.health = Metrics(), HealthMetrics()
        self.all = metrics
        self.text = metrics.text
        self._requests = metrics.counter(
            "apiserver_request_total",
            "Counter of apiserver requests broken out for each verb, dry run value, group, version, resource, scope, "
            "component, and HTTP response code.",
            "verb", "dry_run", *_OF_KIND, "component", "code",
        )
        self._durations = metrics.histogram(
            "apiserver_request_duration_seconds",
            "Response latency distribution in seconds for each verb, dry run value, group, version, resource, "
            "subresource, scope and component.",
            "verb", "dry_run", *_OF_KIND, "component", bounds=_DURATIONS_S,
        )
        self._objectives = metrics.histogram(
            "apiserver_request_sli_duration_seconds",
            "Response latency distribution (not counting webhook duration and priority & fairness queue wait times) in "
            "seconds for each verb, group, version, resource, subresource, scope and component.",
            "verb", *_OF_KIND, "component", bounds=_OBJECTIVES_S,
        )
        self._terminations = metrics.counter(
            "apiserver_request_terminations_total",
            "Number of requests which apiserver terminated in self-defense.", "verb", *_OF_KIND, "component", "code",
        )
        self._expiration = metrics.histogram(
            "apiserver_client_certificate_expiration_seconds",
            "Distribution of the remaining lifetime on the certificate used to authenticate a request.",
            bounds=_LIFETIMES_S,
        )
        self.unavailable = metrics.counter(
            "aggregator_unavailable_apiservice_total",
            "Counter of APIServices which are marked as unavailable broken down by APIService name and reason.",
            "name", "reason",
        )
        metrics.gauge(
            "aggregator_unavailable_apiservice",
            "Gauge of APIServices which are marked as unavailable broken down by APIService name.", "name",
            read=self._services,
        )
        self.audited = metrics.counter("apiserver_audit_event_total", "Counter of audit events generated.")
        metrics.gauge("apiserver_longrunning_requests", "Gauge of all active long-running apiserver requests.",
                      "verb", *_OF_KIND, "component", read=self._watches)
        stored = "Number of stored objects at the time of last check split by kind."
        metrics.gauge("apiserver_resource_objects", stored, "group", "resource", read=self._objects)
        metrics.gauge("apiserver_storage_objects", stored, "resource", read=self._objects_by_full_name)
        add_build_info(metrics, version)
        add_process_metrics(metrics, process)

    def count(self, exchange: Exchange, code: int) -> None:
        """Counts an answered request."""
        info, streaming = exchange.info, exchange.call.streaming
        resource = info.resource
        kind = _path_label(info) if resource is None else (resource.group, resource.version, resource.plural)
        key = (kind, info.verb, info.subresource, not info.name, not info.namespace, exchange.dry_run, code, streaming)
        series = self._series.get(key)
        if series is None:
            is_full = len(self._series) >= MAX_SERIES
            series = self._series_of(_OTHER if is_full else _target(info), exchange.dry_run, code, streaming)
            if not is_full:
                self._series[key] = series
        labels, observe_duration, observe_objective = series
        requests = self._requests.values
        requests[labels] = requests.get(labels, 0) + 1
        if code == TOO_MANY or (code == TIMED_OUT and not streaming):
            self._terminations.add(labels[0], *labels[2:])
        duration_ns, ticket = self._kernel.now_ns - exchange.started_ns, exchange.ticket
        observe_duration(duration_ns)
        if ticket is not None and ticket.started_ns > ticket.arrived_ns:
            duration_ns -= ticket.started_ns - ticket.arrived_ns
        observe_objective(duration_ns - exchange.webhooks_ns)

    def _series_of(self, target: Labels, dry_run: bool, code: int, streaming: bool) -> _Series:
        verb, *rest = target
        component = "" if rest[3] in _HEALTH_PATHS else "apiserver"
        labels = (verb, "All" if dry_run else "", *rest, component)
        if streaming:
            return (*labels, str(code)), _ignore, _ignore
        return (*labels, str(code)), self._durations.observer(*labels), self._objectives.observer(*target, component)

    def count_certificate(self, left_ns: int) -> None:
        """A client has shown a certificate that is valid for that much longer."""
        self._expiration.observe(left_ns)

    def _watches(self) -> Mapping[Labels, float]:
        return Numbers((*_target(watcher.info), "apiserver") for watcher in self._watchers.values())

    def _services(self) -> Mapping[Labels, float]:
        services = self._cacher.readable(APISERVICES)
        return {(name_of(each),): int(not condition_is_true(each, AVAILABLE)) for each in services}

    def _objects(self) -> Mapping[Labels, float]:
        return {(kind.group, kind.plural): self._cacher.size(kind)[0] for kind in RESOURCES}

    def _objects_by_full_name(self) -> Mapping[Labels, float]:
        return {(f"{plural}.{group}".rstrip("."),): count for (group, plural), count in self._objects().items()}


def _ignore(duration_ns: int) -> None:
    """Streams have no duration."""


def _path_label(info: RequestInfo) -> str:
    first = info.path.strip("/").partition("/")[0]
    return first if first in ("api", "apis") else f"/{first}"


def _target(info: RequestInfo) -> Labels:
    """The labels for a request's verb and kind."""
    resource = info.resource
    if resource is None:
        return (info.verb.upper(), "", "", "", _path_label(info), "")
    verb = "CONNECT" if info.subresource in _STREAMS else _VERBS.get(info.verb, info.verb.upper())
    scope = "resource" if info.name or verb == "POST" else "namespace" if info.namespace else "cluster"
    return (verb, resource.group, resource.version, resource.plural, info.subresource, scope)
