"""The whole configuration as a scheduler shows it at ``/configz``: what the user wrote, and Kubernetes' defaults."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.kernel import SECOND
from orrery.machinery.objects import Document
from orrery.machinery.time import go_duration
from orrery.scheduler.config import SchedulerConfig
from orrery.scheduler.configuration.arguments import API_VERSION
from orrery.scheduler.configuration.parsing import KIND
from orrery.scheduler.configuration.plugin_sets import FIELDS, MULTI_POINT
from orrery.scheduler.framework import Framework, points_of

_RESOURCES = [{"name": "cpu", "weight": 1}, {"name": "memory", "weight": 1}]
_ARGUMENTS: Mapping[str, Document] = {
    "DefaultPreemption": {"minCandidateNodesPercentage": 10, "minCandidateNodesAbsolute": 100},
    "InterPodAffinity": {"hardPodAffinityWeight": 1, "ignorePreferredTermsOfExistingPods": False},
    "NodeAffinity": {},
    "NodeResourcesBalancedAllocation": {"resources": _RESOURCES},
    "NodeResourcesFit": {"scoringStrategy": {"type": "LeastAllocated", "resources": _RESOURCES}},
    "PodTopologySpread": {"defaultingType": "System"},
    "VolumeBinding": {"bindTimeoutSeconds": 600},
}


def written_configuration(config: SchedulerConfig) -> Document:
    """A ``KubeSchedulerConfiguration`` with every field."""
    election = {
        "leaderElect": config.leader_elect, "leaseDuration": go_duration(config.lease_duration_ns),
        "renewDeadline": go_duration(config.renew_deadline_ns), "retryPeriod": go_duration(config.retry_period_ns),
        "resourceLock": "leases", "resourceName": config.lease_name, "resourceNamespace": config.lease_namespace,
    }
    connection = {"kubeconfig": "", "acceptContentTypes": "", "contentType": "application/vnd.kubernetes.protobuf",
                  "qps": 50, "burst": 100}
    profiles = {str(each.get("schedulerName")): each for each in config.document.get("profiles") or ()}
    only: Mapping[str, Any] = next(iter(profiles.values()), {}) if len(profiles) == 1 else {}
    return {
        "enableProfiling": True, "enableContentionProfiling": True, "delayCacheUntilActive": False,
        **config.document, "kind": KIND, "apiVersion": API_VERSION, "parallelism": config.parallelism,
        "leaderElection": election,
        "clientConnection": connection | dict(config.document.get("clientConnection") or {}),
        "percentageOfNodesToScore": config.percentage_of_nodes_to_score,
        "podInitialBackoffSeconds": config.initial_backoff_ns // SECOND,
        "podMaxBackoffSeconds": config.max_backoff_ns // SECOND,
        "profiles": [_profile(each, profiles.get(each.profile, only)) for each in config.frameworks()],
    }


def _profile(framework: Framework, given: Mapping[str, Any]) -> Document:
    """``given``: the profile as the user wrote it."""
    own = {each["name"]: dict(each.get("args") or {}) for each in given.get("pluginConfig") or ()}
    head = {"apiVersion": API_VERSION}
    arguments = [
        {"name": name, "args": {"kind": f"{name}Args", **head, **_ARGUMENTS.get(name, {}), **own.get(name, {})}}
        for name in sorted({*_ARGUMENTS, *own})
    ]
    percentage = {} if framework.percentage is None else {"percentageOfNodesToScore": framework.percentage}
    return {
        "schedulerName": framework.profile, **percentage, "plugins": _plugins(framework), "pluginConfig": arguments,
    }


def _plugins(framework: Framework) -> Document:
    """All plugins at ``multiPoint``, and the extension points where others are called, or in another order."""

    def enabled(names: tuple[str, ...]) -> list[Document]:
        weights = framework.weights
        return [{"name": name, **({"weight": weights[name]} if name in weights else {})} for name in names]

    called, sets = dict(framework.points), {}
    for field, point in FIELDS.items():
        usual = tuple(plugin.name for plugin in framework.plugins if point in points_of(type(plugin)))
        sets[field] = {} if called[point] == usual else {
            "enabled": enabled(called[point]), "disabled": [{"name": "*"}],
        }
    return {**sets, MULTI_POINT: {"enabled": enabled(tuple(plugin.name for plugin in framework.plugins))}}
