"""Reads the whole document: profiles with plugins and arguments, and the settings of the scheduler."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from orrery.kernel import SECOND
from orrery.scheduler.config import ExtenderConfig, SchedulerConfig
from orrery.scheduler.configuration.arguments import API_VERSION, READERS, read_arguments
from orrery.scheduler.configuration.document import ConfigurationError, Value
from orrery.scheduler.configuration.extenders import read_extenders
from orrery.scheduler.configuration.plugin_sets import UNSIMULATED, Registry, Selection, select
from orrery.scheduler.framework import DEFAULT_PROFILE, Framework, Plugin, points_of
from orrery.scheduler.plugins import PLUGINS

KIND = "KubeSchedulerConfiguration"
_GROUP = "kubescheduler.config.k8s.io/"
_REMOVED = {"v1beta3": "v1.29", "v1beta2": "v1.28", "v1beta1": "v1.25", "v1alpha2": "v1.21", "v1alpha1": "v1.19"}
_WITHOUT_EFFECT = (
    "clientConnection", "enableProfiling", "enableContentionProfiling", "delayCacheUntilActive",
    "percentageOfPlacementsToScore",
)
_FIT = "NodeResourcesFit"


def parse_configuration(
    document: Mapping[str, Any], *, plugins: Mapping[str, type[Plugin]] | None = None
) -> SchedulerConfig:
    """The settings in a ``KubeSchedulerConfiguration``. ``plugins``: further plugins that it may use, by name. Raises
    ConfigurationError."""
    root = Value.of(document)
    _check_kind(root)
    registry = Registry(PLUGINS, plugins or {})
    parallelism, percentage = root.get("parallelism"), root.get("percentageOfNodesToScore")
    initial, longest = root.get("podInitialBackoffSeconds"), root.get("podMaxBackoffSeconds")
    extenders = read_extenders(root.get("extenders"))
    profiles = _profiles(root.get("profiles"), registry, extenders)
    election = _election(root.get("leaderElection"))
    root.ignore(*_WITHOUT_EFFECT)
    root.done()
    initial_s = initial.integer(1) if initial is not None else 1
    longest_s = longest.integer(1) if longest is not None else 10
    if longest_s < initial_s:
        place = longest or initial or root
        raise place.error(
            f"podMaxBackoffSeconds ({longest_s}) may not be less than podInitialBackoffSeconds ({initial_s}); raise it"
        )
    return SchedulerConfig(
        profiles=tuple(profiles),
        percentage_of_nodes_to_score=percentage.integer(0, 100) if percentage is not None else 0,
        parallelism=parallelism.integer(1) if parallelism is not None else 16,
        initial_backoff_ns=initial_s * SECOND,
        max_backoff_ns=longest_s * SECOND,
        extenders=extenders,
        document=document,
        **election,
    )


def enabling(document: Mapping[str, Any] | None, plugins: Mapping[str, type[Plugin]]) -> dict[str, Any]:
    """The document with these plugins enabled in the first profile, with their default weights, unless a profile names
    them. A QueueSort plugin replaces the one of all profiles. Without a document, a new one."""
    result: dict[str, Any] = {"apiVersion": API_VERSION, "kind": KIND} if document is None else dict(document)
    profiles = [dict(profile) for profile in result.get("profiles") or [{}]]
    named = {
        name: None
        for profile in profiles
        for plugin_set in (profile.get("plugins") or {}).values()
        for each in (plugin_set or {}).get("enabled") or ()
        if (name := each.get("name"))
    }
    new = {name: plugin for name, plugin in plugins.items() if name not in named}
    if not new:
        return result
    sorts = [{"name": name} for name, plugin in new.items() if "QueueSort" in points_of(plugin)]
    for profile in profiles if sorts else ():
        profile["plugins"] = (profile.get("plugins") or {}) | {
            "queueSort": {"disabled": [{"name": "*"}], "enabled": sorts},
        }
    added = [{"name": name, "weight": plugin.weight} for name, plugin in new.items()]
    sets = dict(profiles[0].get("plugins") or {})
    everywhere = dict(sets.get("multiPoint") or {})
    sets["multiPoint"] = everywhere | {"enabled": [*(everywhere.get("enabled") or ()), *added]}
    profiles[0]["plugins"] = sets
    return result | {"profiles": profiles}


def _check_kind(root: Value) -> None:
    version, kind = root.need("apiVersion", API_VERSION), root.need("kind", KIND)
    if kind.text() == "Policy":
        raise kind.error(f"the Policy API was removed in Kubernetes v1.23; write a {KIND} with profiles instead")
    kind.choice(KIND)
    gone = _REMOVED.get(version.text().removeprefix(_GROUP))
    if gone is not None:
        raise version.error(f"{version.value} was removed in Kubernetes {gone}; write {API_VERSION}")
    version.choice(API_VERSION)


def _election(found: Value | None) -> dict[str, Any]:
    if found is None:
        return {}
    result: dict[str, Any] = {}
    elect, lock = found.get("leaderElect"), found.get("resourceLock")
    spans = {name: found.get(name) for name in ("leaseDuration", "renewDeadline", "retryPeriod")}
    names = {"lease_namespace": found.get("resourceNamespace"), "lease_name": found.get("resourceName")}
    found.done()
    if elect is not None:
        result["leader_elect"] = elect.flag()
    if lock is not None:
        lock.choice("leases")
    result |= {key: name.text() for key, name in names.items() if name is not None}
    usual = {"leaseDuration": 15 * SECOND, "renewDeadline": 10 * SECOND, "retryPeriod": 2 * SECOND}
    lease, renew, retry = (
        span.span_ns(high_ns=None) if (span := spans[name]) is not None else default for name, default in usual.items()
    )
    if not lease > renew > 0:
        raise found.error("leaseDuration must be longer than renewDeadline; by default they are 15s and 10s")
    if not renew > retry * 1.2 or retry <= 0:
        raise found.error("renewDeadline must be longer than retryPeriod times 1.2; by default they are 10s and 2s")
    return result | {"lease_duration_ns": lease, "renew_deadline_ns": renew, "retry_period_ns": retry}


@dataclass(frozen=True, slots=True)
class ProfileFactory:
    """The plugins of one ``schedulerName``. Calling it creates them."""

    name: str
    selection: Selection
    types: Mapping[str, type[Plugin]]
    arguments: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    percentage: int | None = None

    def __call__(self) -> Framework:
        made = [self.types[name](**self.arguments.get(name, {})) for name in self.selection.names]
        return Framework(
            made, self.selection.weights, profile=self.name, points=self.selection.points, percentage=self.percentage
        )


def _profiles(found: Value | None, registry: Registry, extenders: tuple[ExtenderConfig, ...]) -> list[ProfileFactory]:
    written = found.list() if found is not None else []
    written = written or [Value({}, path="profiles[0]")]
    profiles: list[ProfileFactory] = []
    for each in written:
        name = each.get("schedulerName")
        if name is None and len(written) > 1:
            raise each.error("schedulerName is missing; with several profiles, each needs its own")
        text = name.text() if name is not None else DEFAULT_PROFILE
        if any(text == other.name for other in profiles):
            raise (name or each).error(f"two profiles are called {text}; rename one of them")
        profiles.append(_profile(each, text, registry, extenders))
        if profiles[-1].selection.points["QueueSort"] != profiles[0].selection.points["QueueSort"]:
            raise each.error("plugins.queueSort must be the same in all profiles, because they share one queue")
    return profiles


def _profile(each: Value, name: str, registry: Registry, extenders: tuple[ExtenderConfig, ...]) -> ProfileFactory:
    percentage = each.get("percentageOfNodesToScore")
    selection = select(each.get("plugins"), registry)
    arguments = _plugin_config(each.get("pluginConfig"), registry)
    each.ignore("percentageOfPlacementsToScore")
    each.done()
    left = tuple(resource for extender in extenders for resource, ignored in extender.managed if ignored)
    if left:
        fit = arguments.setdefault(_FIT, {})
        fit["ignored_resources"] = (*fit.get("ignored_resources", ()), *left)
    profile = ProfileFactory(
        name, selection, registry.types, arguments, percentage.integer(0, 100) if percentage is not None else None
    )
    _try(profile, each)
    return profile


def _plugin_config(found: Value | None, registry: Registry) -> dict[str, dict[str, Any]]:
    arguments: dict[str, dict[str, Any]] = {}
    for each in found.list() if found is not None else ():
        name, args = each.need("name", f"name: {_FIT}"), each.get("args")
        each.done()
        text = name.text()
        if text in arguments:
            raise name.error(f"{text} already has arguments; merge them")
        if text in READERS:
            read = read_arguments(text, args or Value({}, path=f"{each.path}.args"))
            if text not in UNSIMULATED:
                arguments[text] = read
        elif registry.check(name) is not None:
            plain = args.plain() if args is not None else {}
            if not isinstance(plain, Mapping):
                raise (args or each).error("must be a mapping of fields")
            arguments[text] = {key: value for key, value in plain.items() if key not in ("apiVersion", "kind")}
    return arguments


def _try(profile: ProfileFactory, each: Value) -> None:
    """Creates the plugin once, so that invalid arguments are reported now and not with the first Pod."""
    for name in profile.selection.names:
        try:
            profile.types[name](**profile.arguments.get(name, {})).hints()
        except ConfigurationError:
            raise
        except Exception as error:
            raise ConfigurationError(
                f"{each.path}.pluginConfig",
                f"{name} does not accept its arguments: {error}; change them, or the plugin",
            ) from None
