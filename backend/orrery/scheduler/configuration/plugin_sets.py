"""The plugins of a profile at each extension point and their weights: Kubernetes' defaults merged with the document.

Plugins enabled at a point come before those of ``multiPoint``, and these before the defaults (which are a
``multiPoint`` set themselves). A default that is enabled again keeps its place and gets the new weight, 1 if there is
none. Source: kube-scheduler ``apis/config/v1/default_plugins.go`` (mergePlugins) and ``framework/runtime/framework.go``
(expandMultiPointPlugins, getScoreWeights).
"""

from __future__ import annotations

import difflib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from orrery.scheduler.configuration.document import Value
from orrery.scheduler.configuration.history import REMOVED, SUCCESSORS
from orrery.scheduler.framework import POINTS, Plugin, points_of

ALL = "*"
MULTI_POINT = "multiPoint"
FIELDS: Mapping[str, str] = {point[0].lower() + point[1:]: point for point in POINTS if point != "NormalizeScore"}
"""The fields of ``plugins`` and their extension points."""
OF_POD_GROUPS = ("placementGenerate", "placementScore", "placementFeasible", "podGroupPostFilter")
UNSIMULATED = (
    "DeferredPodScheduling", "GangScheduling", "NodeDeclaredFeatures", "PodGroupPodsCount",
    "TopologyPlacementGenerator",
)
"""Kubernetes' plugins that have no effect here. A configuration may name them."""
_MAX_TOTAL = 2**63 - 1
_PREPARES = {"PreFilter": "Filter", "PreScore": "Score"}
"""Points that prepare another point. Here one plugin class has both."""


@dataclass(slots=True)
class PluginSet:
    """``enabled``: names and weights (0: none given), in order."""

    enabled: list[tuple[str, int]] = field(default_factory=list)
    disabled: list[str] = field(default_factory=list)


@dataclass(slots=True)
class Selection:
    """The plugins of a profile by extension point, in the order of their calls, and the weights of the scores."""

    points: dict[str, tuple[str, ...]]
    weights: dict[str, int]
    names: tuple[str, ...]


class Registry:
    """All known plugins by name, and the default ones."""

    def __init__(self, plugins: Sequence[type[Plugin]], own: Mapping[str, type[Plugin]]) -> None:
        self.types: dict[str, type[Plugin]] = {plugin.name: plugin for plugin in plugins} | dict(own)
        self.points = {name: points_of(plugin) for name, plugin in self.types.items()}
        self.defaults = [(plugin.name, plugin.weight if self.has(plugin.name, "Score") else 0) for plugin in plugins]

    def has(self, name: str, point: str) -> bool:
        return point in self.points[name]

    def check(self, name: Value) -> str | None:
        """The plugin of that name; None for a Kubernetes plugin that is not simulated. Raises ConfigurationError for
        others."""
        text = name.text()
        if text in self.types:
            return text
        if text in UNSIMULATED:
            return None
        if text in SUCCESSORS:
            raise name.error(
                f"{text} belongs to the Policy API, which was removed in Kubernetes v1.23; {SUCCESSORS[text]}"
            )
        if text in REMOVED:
            raise name.error(f"Kubernetes removed the plugin {text}; {REMOVED[text]}")
        close = difflib.get_close_matches(text, self.types, n=1)
        known = f"did you mean {close[0]}?" if close else f"there are {', '.join(sorted(self.types))}"
        raise name.error(f"there is no plugin {text}; {known}")


def select(plugins: Value | None, registry: Registry) -> Selection:
    """The result for ``plugins`` of a profile. Raises ConfigurationError."""
    written = {name: PluginSet() for name in (MULTI_POINT, *FIELDS)}
    if plugins is not None:
        for name in written:
            if (found := plugins.get(name)) is not None:
                written[name] = _read(found, registry, FIELDS.get(name))
        plugins.ignore(*OF_POD_GROUPS)
        plugins.done()
    wide = _merged(registry.defaults, written[MULTI_POINT])
    points = {point: _called(point, wide, written[name], registry) for name, point in FIELDS.items()}
    points["NormalizeScore"] = tuple(name for name in points["Score"] if registry.has(name, "NormalizeScore"))
    for point, use in _PREPARES.items():
        points[point] = tuple(name for name in points[point] if name in points[use] or not registry.has(name, use))
    where = plugins or Value({}, path="plugins")
    _check_sorts_and_binds(points, where)
    weights = _weights([*written["score"].enabled, *wide], points["Score"], where)
    names = dict.fromkeys(name for name, _ in wide) | dict.fromkeys(name for names in points.values() for name in names)
    return Selection(points, weights, tuple(name for name in names if any(name in each for each in points.values())))


def _read(found: Value, registry: Registry, point: str | None) -> PluginSet:
    result = PluginSet()
    enabled, disabled = found.get("enabled"), found.get("disabled")
    found.done()
    for each in disabled.list() if disabled is not None else ():
        result.disabled.append(each.need("name", 'name: "*"').text())
        each.ignore("weight")
        each.done()
    for each in enabled.list() if enabled is not None else ():
        name_field, weight = each.need("name", "name: NodeAffinity"), each.get("weight")
        each.done()
        name = registry.check(name_field)
        number = weight.integer(0) if weight is not None else 0
        if name is None:
            continue
        if any(name == other for other, _ in result.enabled):
            raise each.error(f"{name} is enabled twice here; remove one of them")
        if point is not None and not registry.has(name, point):
            own = ", ".join(registry.points[name]) or "no extension point"
            raise name_field.error(f"{name} is not called at {point}, but at {own}; move it there or remove it")
        result.enabled.append((name, number))
    return result


def _merged(defaults: Sequence[tuple[str, int]], written: PluginSet) -> list[tuple[str, int]]:
    """The remaining defaults, with new weights if they are enabled again, then the other enabled plugins."""
    again = dict(written.enabled)
    kept = [] if ALL in written.disabled else [name for name, _ in defaults if name not in written.disabled]
    weights = dict(defaults) | again
    return [(name, weights[name]) for name in kept] + [each for each in written.enabled if each[0] not in kept]


def _called(point: str, wide: Sequence[tuple[str, int]], here: PluginSet, registry: Registry) -> tuple[str, ...]:
    """The order of the calls: enabled at the point and at ``multiPoint``, then only at ``multiPoint``, then only at the
    point."""
    own = [name for name, _ in here.enabled]
    if ALL in here.disabled:
        return tuple(own)
    everywhere = [name for name, _ in wide if registry.has(name, point) and name not in here.disabled]
    first = [name for name in own if name in everywhere]
    return tuple(dict.fromkeys([*first, *everywhere, *own]))


def _weights(named: Sequence[tuple[str, int]], scores: Sequence[str], where: Value) -> dict[str, int]:
    weights: dict[str, int] = {}
    for name, weight in named:
        if name in scores:
            weights.setdefault(name, weight or 1)
    if sum(weights.values()) * 100 > _MAX_TOTAL:
        raise where.error("the weights of the Score plugins are so large that a total could overflow; lower them")
    return weights


def _check_sorts_and_binds(points: Mapping[str, Sequence[str]], where: Value) -> None:
    sorts = points["QueueSort"]
    if len(sorts) != 1:
        which = f"{len(sorts)} of them are enabled: {', '.join(sorts)}" if sorts else "none is enabled"
        raise where.error(f"exactly one QueueSort plugin is needed, but {which}; enable only PrioritySort")
    if not points["Bind"]:
        raise where.error("at least one Bind plugin is needed; enable DefaultBinder at bind")
