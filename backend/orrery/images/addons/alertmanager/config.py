"""Alertmanager's configuration: https://prometheus.io/docs/alerting/latest/configuration."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

from orrery.images.addons.alertmanager.matchers import Labels, Matcher, checked, match_all, matchers
from orrery.images.addons.prometheus.config import duration_ns
from orrery.images.addons.settings import SettingsError, check_fields, read_settings
from orrery.kernel import MINUTE
from orrery.node.ignored import other_fields

_FIELDS = "global route inhibit_rules receivers templates mute_time_intervals time_intervals tracing"
_ROUTE_FIELDS = """
receiver group_by continue match match_re matchers group_wait group_interval repeat_interval mute_time_intervals
active_time_intervals routes
"""
_INHIBIT_FIELDS = "name source_match source_match_re source_matchers target_match target_match_re target_matchers equal"
_SILENT_ABOUT_RESOLVED = ("email", "slack", "wechat")  # unless told otherwise
_TIMES = {"group_wait": "30s", "group_interval": "5m", "repeat_interval": "4h"}

USUAL = """\
route:
  group_by: ['alertname']
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 1h
  receiver: 'web.hook'
receivers:
  - name: 'web.hook'
    webhook_configs:
      - url: 'http://127.0.0.1:5001/'
inhibit_rules:
  - source_match:
      severity: 'critical'
    target_match:
      severity: 'warning'
    equal: ['alertname', 'dev', 'instance']
"""
"""The file in the image."""


@dataclass(frozen=True, slots=True)
class AlertRoute:
    """``group_by`` None: each alert is a group of its own. ``key`` names the way to the route from the root."""

    key: str
    receiver: str
    group_by: tuple[str, ...] | None
    wait_ns: int
    interval_ns: int
    repeat_ns: int
    matchers: tuple[Matcher, ...] = ()
    goes_on: bool = False  # the routes after this one are tried, too
    routes: tuple[AlertRoute, ...] = ()

    def match(self, labels: Labels) -> list[AlertRoute]:
        """The routes that an alert takes: the deepest ones that match."""
        if not match_all(self.matchers, labels):
            return []
        found: list[AlertRoute] = []
        for route in self.routes:
            below = route.match(labels)
            found += below
            if below and not route.goes_on:
                break
        return found or [self]

    def group_of(self, labels: Labels) -> dict[str, str]:
        """The labels that an alert shares with the others of its group."""
        return {name: value for name, value in sorted(labels.items()) if self.group_by is None or name in self.group_by}


class Integration(NamedTuple):
    """One way to notify a receiver. ``url`` "": it is outside the cluster, such as Slack."""

    kind: str
    url: str
    sends_resolved: bool


class InhibitRule(NamedTuple):
    """While an alert of the source fires, those of the target with equal labels are not reported."""

    source: tuple[Matcher, ...]
    target: tuple[Matcher, ...]
    equal: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class AlertmanagerConfig:
    route: AlertRoute
    receivers: Mapping[str, tuple[Integration, ...]]
    inhibit_rules: tuple[InhibitRule, ...]
    resolve_ns: int = 5 * MINUTE
    ignored: tuple[str, ...] = ()


def configuration(text: str) -> AlertmanagerConfig:
    """Parses the text of alertmanager.yml. Raises SettingsError."""
    document = read_settings(text)
    check_fields(document, _FIELDS, "plain")
    if not document.get("route"):
        raise SettingsError("no routes provided")
    try:
        receivers = _receivers(document.get("receivers") or ())
        root = {"group_by": (), **_TIMES, **document["route"]}
        if not root.get("receiver"):
            raise SettingsError("root route must specify a default receiver")
        if any(root.get(kind) for kind in ("match", "match_re", "matchers")):
            raise SettingsError("root route must not have any matchers")
        route = _route(root, root, "", receivers)
        rules = tuple(_inhibit_rule(each) for each in document.get("inhibit_rules") or ())
        resolve_ns = duration_ns((document.get("global") or {}).get("resolve_timeout", "5m"))
    except (AttributeError, KeyError, TypeError, ValueError) as error:
        raise SettingsError(str(error)) from None
    ignored = (
        *other_fields(document, "global route inhibit_rules receivers"),
        *(f"{way.kind}_configs" for ways in receivers.values() for way in ways if not way.url),
    )
    return AlertmanagerConfig(route, receivers, rules, resolve_ns, ignored)


def _route(document: dict[str, Any], above: dict[str, Any], path: str, receivers: Mapping[str, object]) -> AlertRoute:
    """``above``: the settings that it inherits."""
    check_fields(document, _ROUTE_FIELDS, "plain")
    usual = {**above, **{name: value for name, value in document.items() if value is not None}}
    if usual["receiver"] not in receivers:
        raise SettingsError(f'undefined receiver "{usual["receiver"]}" used in route')
    conditions = tuple(_matchers(document, ""))
    key = f"{path}/{{{','.join(map(str, conditions))}}}".removeprefix("/")
    times = [duration_ns(usual[name]) for name in _TIMES]
    for name, value in zip(_TIMES, times, strict=True):
        if not value and name != "group_wait":
            raise SettingsError(f"{name} cannot be zero")
    group_by = tuple(map(str, usual["group_by"]))
    inherited = {name: usual[name] for name in ("receiver", "group_by", *_TIMES)}
    return AlertRoute(
        key, str(usual["receiver"]), None if "..." in group_by else group_by, times[0], times[1], times[2], conditions,
        bool(document.get("continue")),
        tuple(_route(each, inherited, key, receivers) for each in document.get("routes") or ()),
    )


def _matchers(document: Mapping[str, Any], prefix: str) -> Iterator[Matcher]:
    """The conditions in the three forms that there are."""
    for name, value in (document.get(f"{prefix}match") or {}).items():
        yield Matcher(str(name), "=", str(value))
    for name, value in (document.get(f"{prefix}match_re") or {}).items():
        yield checked(Matcher(str(name), "=~", str(value)))
    for text in document.get(f"{prefix}matchers") or ():
        yield from matchers(str(text))


def _receivers(documents: Iterable[Mapping[str, Any]]) -> dict[str, tuple[Integration, ...]]:
    found = dict[str, tuple[Integration, ...]]()
    for each in documents:
        name = str(each.get("name") or "")
        if not name:
            raise SettingsError("missing name in receiver")
        if name in found:
            raise SettingsError(f'notification config name "{name}" is not unique')
        found[name] = tuple(_integrations(each))
    return found


def _integrations(document: Mapping[str, Any]) -> Iterator[Integration]:
    for field, ways in document.items():
        if field == "name":
            continue
        kind = re.fullmatch(r"(\w+)_configs", field)
        if kind is None:
            raise SettingsError(f"yaml: unmarshal errors: field {field} not found in type config.plain")
        for way in ways or ():
            url = str(way.get("url") or "") if kind[1] == "webhook" else ""
            if kind[1] == "webhook" and not url.startswith(("http://", "https://")):
                raise SettingsError(f'unsupported scheme "{url.partition(":")[0]}" for URL' if url else
                                         "one of url or url_file must be configured")
            yield Integration(kind[1], url, bool(way.get("send_resolved", kind[1] not in _SILENT_ABOUT_RESOLVED)))


def _inhibit_rule(document: dict[str, Any]) -> InhibitRule:
    check_fields(document, _INHIBIT_FIELDS, "plain")
    return InhibitRule(tuple(_matchers(document, "source_")), tuple(_matchers(document, "target_")),
                       tuple(map(str, document.get("equal") or ())))
