"""The profiles that decide: each Pod names one by its ``schedulerName``."""

from __future__ import annotations

import copy
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from orrery.machinery.encoding.documents import read_document
from orrery.scheduler.config import SchedulerConfig
from orrery.scheduler.configuration import ConfigurationError, enabling, parse_configuration
from orrery.scheduler.framework import POINTS, Framework, Plugin
from orrery.scheduler.plugins.default_preemption import DefaultPreemption
from orrery.scheduler.release import Release

Config = SchedulerConfig | Mapping[str, Any] | str
"""A parsed configuration, a ``KubeSchedulerConfiguration`` document, or its text."""

DESCRIBED: Release = (1, 23)
"""The release whose formulas are used for single plugins: the simplest ones."""


@dataclass(frozen=True, slots=True)
class ExplainedProfile:
    """``percentage``: percentageOfNodesToScore; 100 unless the configuration has another value. ``release``: the
    Kubernetes release of the formulas; None for that of the cluster."""

    name: str
    framework: Framework
    percentage: int = 100
    release: Release | None = None


def configuration(config: Config | None, plugins: Mapping[str, type[Plugin]] | None = None) -> SchedulerConfig:
    """The configuration in any of its forms. ``plugins``: further ones, which are added to the first profile if no
    profile names them. Raises ValueError."""
    if isinstance(config, SchedulerConfig):
        return config
    if config is None and not plugins:
        return SchedulerConfig()
    document = _document(config) if isinstance(config, str) else config
    if document is not None:
        parse_configuration(document, plugins=plugins)  # so that errors are about the user's document
    return parse_configuration(enabling(document, plugins or {}), plugins=plugins)


def _document(text: str) -> Mapping[str, Any]:
    document: Mapping[str, Any] | None = read_document(text)
    if document is None:
        raise ConfigurationError("", "it is empty; write a KubeSchedulerConfiguration")
    return document


def profiles_of(config: Config | None, only: Sequence[str] | None = None) -> Mapping[str, ExplainedProfile]:
    """The profiles by scheduler name, reduced to the plugins ``only``. Raises ValueError for an unknown plugin. With
    ``only`` the arguments of plugins get no defaults: a scoring strategy without resources counts none."""
    read = configuration(_as_written(config) if only is not None else config)
    release = read.release or (DESCRIBED if only is not None else None)
    found: dict[str, ExplainedProfile] = {}
    for framework in read.frameworks():
        for plugin in framework.post_filters if config is None else ():
            if isinstance(plugin, DefaultPreemption):
                plugin.check_all_nodes()
        percentage = framework.percentage if framework.percentage is not None else read.percentage_of_nodes_to_score
        profile = ExplainedProfile(framework.profile, framework, percentage or 100, release)
        found[profile.name] = _only(profile, only) if only is not None else profile
    return found


def _as_written(config: Config | None) -> Config | None:
    document = _document(config) if isinstance(config, str) else config
    if not isinstance(document, Mapping):
        return document
    configuration(document)  # so that errors are about the user's document
    bare = copy.deepcopy(dict(document))
    for profile in bare.get("profiles") or ():
        for each in profile.get("pluginConfig") or ():
            strategy = (each.get("args") or {}).get("scoringStrategy")
            if strategy:
                strategy.setdefault("resources", [])
    return bare


def with_scheduler(
    profiles: Mapping[str, ExplainedProfile], name: str, *, configured: bool
) -> Mapping[str, ExplainedProfile]:
    """The profiles with one of that name: without a configuration the default profile gets it. Raises ValueError if the
    configuration has none."""
    if name in profiles:
        return profiles
    if configured:
        raise ValueError(f"the configuration has no profile {name}; it has {', '.join(profiles)}")
    return {name: replace(next(iter(profiles.values())), name=name)}


def without_preemption(profiles: Mapping[str, ExplainedProfile]) -> Mapping[str, ExplainedProfile]:
    """The same profiles without PostFilter plugins, for callers that only need to know whether the Pod fits."""
    return {name: _without_post_filter(profile) for name, profile in profiles.items()}


def _without_post_filter(profile: ExplainedProfile) -> ExplainedProfile:
    made = profile.framework
    points = {point: [each.name for each in made.called[point] if point != "PostFilter"] for point in POINTS}
    return replace(profile, framework=Framework(made.plugins, made.weights, profile=made.profile, points=points))


def _only(profile: ExplainedProfile, names: Sequence[str]) -> ExplainedProfile:
    framework = profile.framework
    known = [plugin.name for plugin in framework.plugins]
    for name in names:
        if name not in known:
            raise ValueError(f"only: the profile {profile.name} has no plugin {name}; it has {', '.join(known)}")
    kept = [plugin for plugin in framework.plugins if plugin.name in names]
    weights = {name: weight for name, weight in framework.weights.items() if name in names}
    points = {point: [each.name for each in framework.called[point] if each.name in names] for point in POINTS}
    return replace(profile, framework=Framework(kept, weights, profile=profile.name, points=points))
