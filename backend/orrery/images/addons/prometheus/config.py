"""Prometheus' configuration: https://prometheus.io/docs/prometheus/latest/configuration/configuration."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from hashlib import md5
from typing import Any, NamedTuple

from orrery.images.addons.prometheus.patterns import MAX_LABEL, LabelPattern, LabelTooLong
from orrery.images.addons.prometheus.promql import QueryError, duration_ms, read
from orrery.images.addons.settings import SettingsError, check_fields, read_settings
from orrery.kernel import MILLISECOND
from orrery.node.ignored import other_fields

ROLES = ("node", "pod", "service", "endpoints", "endpointslice", "ingress")
_FIELDS = """
global runtime rule_files scrape_config_files scrape_configs alerting remote_write remote_read storage tracing otlp
"""
_CLIENT_FIELDS = """
basic_auth authorization oauth2 bearer_token bearer_token_file tls_config follow_redirects enable_http2 http_headers
proxy_url no_proxy proxy_from_environment proxy_connect_header scheme static_configs relabel_configs
"""
_JOB_FIELDS = f"""{_CLIENT_FIELDS}
job_name scrape_interval scrape_timeout scrape_protocols fallback_scrape_protocol scrape_native_histograms
always_scrape_classic_histograms scrape_classic_histograms convert_classic_histograms_to_nhcb metrics_path honor_labels
honor_timestamps track_timestamps_staleness params enable_compression scrape_failure_log_file metric_relabel_configs
body_size_limit sample_limit label_limit target_limit label_name_length_limit label_value_length_limit
native_histogram_bucket_limit native_histogram_min_bucket_factor keep_dropped_targets metric_name_validation_scheme
metric_name_escaping_scheme extra_scrape_metrics
"""
_GLOBAL_FIELDS = f"{_JOB_FIELDS} evaluation_interval rule_query_offset external_labels query_log_file"
_MANAGER_FIELDS = f"{_CLIENT_FIELDS} api_version path_prefix timeout alert_relabel_configs sigv4"
_FOLLOWED_JOB_FIELDS = """
job_name scrape_interval metrics_path scheme static_configs kubernetes_sd_configs relabel_configs api_version
path_prefix bearer_token_file tls_config
"""
ACTIONS = (
    "replace", "keep", "drop", "keepequal", "dropequal", "hashmod", "labelmap", "labeldrop", "labelkeep", "lowercase",
    "uppercase",
)


class Relabel(NamedTuple):
    """Changes the labels of a target, or leaves it out."""

    action: str
    sources: tuple[str, ...]
    separator: str
    regex: LabelPattern
    target: str
    replacement: str
    modulus: int = 0


class Fixed(NamedTuple):
    """Targets that the configuration names."""

    addresses: tuple[str, ...]
    labels: Mapping[str, str]


class Discovery(NamedTuple):
    """Targets that Prometheus finds in the cluster; without namespaces in all of them."""

    role: str
    namespaces: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Job:
    name: str
    interval_ns: int
    path: str = "/metrics"
    scheme: str = "http"
    fixed: tuple[Fixed, ...] = ()
    discoveries: tuple[Discovery, ...] = ()
    relabels: tuple[Relabel, ...] = ()


@dataclass(frozen=True, slots=True)
class Rule:
    """An alert, or with ``record`` a new series."""

    expression: str
    alert: str = ""
    record: str = ""
    for_ms: int = 0
    labels: Mapping[str, str] = field(default_factory=dict)
    annotations: Mapping[str, str] = field(default_factory=dict)
    keep_ms: int = 0  # how long an alert still fires after its condition has ended (keep_firing_for)


class RuleGroup(NamedTuple):
    name: str
    file: str
    rules: tuple[Rule, ...]


@dataclass(frozen=True, slots=True)
class PrometheusConfig:
    """``alertmanagers``: whom it tells about alerts, found like the targets of a job."""

    jobs: tuple[Job, ...]
    groups: tuple[RuleGroup, ...]
    evaluation_ns: int
    alertmanagers: tuple[Job, ...] = ()
    ignored: tuple[str, ...] = ()


USUAL = """\
scrape_configs:
  - job_name: prometheus
    static_configs: [{targets: ["localhost:9090"]}]
"""
"""The file in the image."""


def configuration(text: str, files: Mapping[str, str], folder: str) -> PrometheusConfig:
    """``files``: by path, for ``rule_files``, which are relative to the folder. Raises SettingsError."""
    document = read_settings(text)
    check_fields(document, _FIELDS, "plain")
    shared = document.get("global") or {}
    try:
        check_fields(shared, _GLOBAL_FIELDS, "plain")
        interval = str(shared.get("scrape_interval", "1m"))
        jobs = tuple(_job(each, interval) for each in document.get("scrape_configs") or ())
        names = [job.name for job in jobs]
        for name in names:
            if names.count(name) > 1:
                raise SettingsError(f'found multiple scrape configs with job name "{name}"')
        evaluation_ns = duration_ns(shared.get("evaluation_interval", "1m"))
        rule_files = [*map(str, document.get("rule_files") or ())]
        managers = (document.get("alerting") or {}).get("alertmanagers") or ()
        alertmanagers = tuple(_alertmanager(each, number) for number, each in enumerate(managers))
    except (AttributeError, KeyError, TypeError, ValueError) as error:
        raise SettingsError(str(error)) from None
    patterns = [one if one.startswith("/") else f"{folder}/{one}" for one in rule_files]
    chosen = [path for path in sorted(files) if any(_glob(pattern).fullmatch(path) for pattern in patterns)]
    groups = tuple(group for path in chosen for group in _groups(path, files[path]))
    return PrometheusConfig(jobs, groups, evaluation_ns, alertmanagers, tuple(_not_simulated(document)))


def _not_simulated(document: Mapping[str, Any]) -> Iterator[str]:
    """It always shows its ServiceAccount's token and trusts every certificate, as the usual settings for both say."""
    yield from other_fields(document, "global rule_files scrape_configs alerting")
    yield from other_fields(document.get("global"), "scrape_interval evaluation_interval")
    yield from other_fields(document.get("alerting"), "alertmanagers")
    managers = (document.get("alerting") or {}).get("alertmanagers") or ()
    for job in (*(document.get("scrape_configs") or ()), *managers):
        yield from other_fields(job, _FOLLOWED_JOB_FIELDS)
        for discovery in job.get("kubernetes_sd_configs") or ():
            yield from other_fields(discovery, "role namespaces")


def _glob(pattern: str) -> re.Pattern[str]:
    return re.compile(re.escape(pattern).replace(r"\*", "[^/]*").replace(r"\?", "[^/]"))


def duration_ns(value: object) -> int:
    return duration_ms(str(value)) * MILLISECOND


def _job(document: dict[str, Any], interval: str) -> Job:
    check_fields(document, _JOB_FIELDS, "ScrapeConfig")
    if not document.get("job_name"):
        raise SettingsError("job_name is empty")
    fixed = [Fixed(tuple(map(str, one.get("targets") or ())), one.get("labels") or {})
             for one in document.get("static_configs") or ()]
    discoveries = [_discovery(one) for one in document.get("kubernetes_sd_configs") or ()]
    relabels = [_relabel(one) for one in document.get("relabel_configs") or ()]
    return Job(
        str(document["job_name"]), duration_ns(document.get("scrape_interval", interval)),
        str(document.get("metrics_path", "/metrics")), str(document.get("scheme", "http")),
        tuple(fixed), tuple(discoveries), tuple(relabels),
    )


def _alertmanager(document: dict[str, Any], number: int) -> Job:
    check_fields(document, _MANAGER_FIELDS, "plain")
    version = str(document.get("api_version", "v2"))
    if version != "v2":
        raise SettingsError(f"expected Alertmanager api version to be one of [v2] but got {version}")
    path = f"{str(document.get('path_prefix') or '').rstrip('/')}/api/v2/alerts"
    settings = {name: value for name, value in document.items() if name in _JOB_FIELDS.split() or "_sd_" in name}
    return _job({**settings, "job_name": f"config-{number}", "metrics_path": path}, "1m")


def _discovery(document: dict[str, Any]) -> Discovery:
    role = str(document.get("role", ""))
    if role not in ROLES:
        raise SettingsError(f'unknown Kubernetes SD role "{role}"')
    return Discovery(role, tuple((document.get("namespaces") or {}).get("names") or ()))


def _relabel(document: dict[str, Any]) -> Relabel:
    action = str(document.get("action", "replace")).lower()
    if action not in ACTIONS:
        raise SettingsError(f'unknown relabel action "{action}"')
    modulus = int(document.get("modulus") or 0)
    if action == "hashmod" and modulus <= 0:
        raise SettingsError("relabel configuration for hashmod requires non-zero modulus")
    return Relabel(
        action, tuple(document.get("source_labels") or ()), str(document.get("separator", ";")),
        LabelPattern(str(document.get("regex", "(.*)"))), str(document.get("target_label", "")),
        str(document.get("replacement", "$1")), modulus,
    )


def relabelled(labels: Mapping[str, str], relabels: Iterable[Relabel]) -> dict[str, str] | None:
    """The labels after all changes; None: the target is left out. Raises one of PATTERN_ERRORS."""
    found = dict(labels)
    for each in relabels:
        value = each.separator.join(found.get(source, "") for source in each.sources)
        if len(value) > MAX_LABEL:
            raise LabelTooLong
        if each.action in ("keep", "drop"):
            if each.regex.matches(value) != (each.action == "keep"):
                return None
        elif each.action in ("keepequal", "dropequal"):
            if (value == found.get(each.target, "")) == (each.action == "dropequal"):
                return None
        elif each.action == "hashmod":
            digest = md5(value.encode(), usedforsecurity=False).digest()
            found[each.target] = str(int.from_bytes(digest[8:]) % each.modulus)
        elif each.action == "labelmap":
            names = [(each.regex.expanded(label, each.replacement), text) for label, text in found.items()]
            found.update({name: text for name, text in names if name})
        elif each.action in ("labeldrop", "labelkeep"):
            kept = each.action == "labelkeep"
            found = {label: text for label, text in found.items() if each.regex.matches(label) == kept}
        elif each.action in _CASES:
            found[each.target] = _CASES[each.action](value)
        elif target := each.regex.expanded(value, each.target):
            found[target] = each.regex.expanded(value, each.replacement) or ""
    return {label: text for label, text in found.items() if text}


_CASES: Mapping[str, Callable[[str], str]] = {"lowercase": str.lower, "uppercase": str.upper}


def _groups(path: str, text: str) -> list[RuleGroup]:
    try:
        return [RuleGroup(str(group["name"]), path, tuple(map(_rule, group.get("rules") or ())))
                for group in read_settings(text).get("groups") or ()]
    except (AttributeError, KeyError, TypeError, ValueError) as error:
        raise SettingsError(f"{path}: {error}") from None


def _rule(document: dict[str, Any]) -> Rule:
    alert, record = str(document.get("alert", "")), str(document.get("record", ""))
    if bool(alert) == bool(record):
        raise ValueError(f"{'only ' if alert else ''}one of 'record' {'and' if alert else 'or'} 'alert' must be set")
    expression = str(document["expr"])
    try:
        read(expression)
    except QueryError as error:
        raise ValueError(f'group rule "{alert or record}": could not parse expression: {error}') from None
    return Rule(expression, alert, record, duration_ms(str(document.get("for", "0"))),
                document.get("labels") or {}, document.get("annotations") or {},
                duration_ms(str(document.get("keep_firing_for", "0"))))
