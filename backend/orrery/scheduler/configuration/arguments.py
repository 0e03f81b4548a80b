"""Reads and checks the arguments of Kubernetes' plugins (``pluginConfig``), and adds defaults.

Each reader turns an ``Args`` document into arguments of the plugin's constructor. Ranges, defaults and conflicts are
Kubernetes' own: ``apis/config/v1/defaults.go`` and ``apis/config/validation/validation_pluginargs.go``.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from orrery.kernel import SECOND
from orrery.machinery.validation.names import qualified
from orrery.scheduler.configuration.affinity import check_added_affinity
from orrery.scheduler.configuration.document import Value
from orrery.scheduler.plugins.node_resources_fit import DEFAULT_RESOURCES
from orrery.scheduler.pod_requirements.requests import CPU
from orrery.scheduler.pod_requirements.spreading import MUST, SHOULD

API_VERSION = "kubescheduler.config.k8s.io/v1"
STRATEGIES = ("LeastAllocated", "MostAllocated", "RequestedToCapacityRatio")
_RATIO = STRATEGIES[2]

Arguments = dict[str, Any]
Reader = Callable[[Value], Arguments]


def read_arguments(name: str, args: Value) -> Arguments:
    """The arguments for the constructor of Kubernetes' plugin ``name``. Raises ConfigurationError."""
    version, kind = args.get("apiVersion"), args.get("kind")
    if version is not None:
        version.choice(API_VERSION)
    if kind is not None:
        kind.choice(f"{name}Args")
    found = READERS[name](args)
    args.done()
    return found


def _default_preemption(args: Value) -> Arguments:
    percentage, absolute = args.get("minCandidateNodesPercentage"), args.get("minCandidateNodesAbsolute")
    found = {
        "min_candidate_nodes_percentage": percentage.integer(0, 100) if percentage is not None else 10,
        "min_candidate_nodes_absolute": absolute.integer(0) if absolute is not None else 100,
    }
    if not any(found.values()):
        raise args.error(
            "minCandidateNodesPercentage and minCandidateNodesAbsolute cannot both be 0; leave one of them out"
        )
    return found


def _inter_pod_affinity(args: Value) -> Arguments:
    weight, ignore = args.get("hardPodAffinityWeight"), args.get("ignorePreferredTermsOfExistingPods")
    return {
        "hard_pod_affinity_weight": weight.integer(0, 100) if weight is not None else 1,
        "ignore_preferred_terms_of_existing": ignore.flag() if ignore is not None else False,
    }


def _node_affinity(args: Value) -> Arguments:
    added = args.get("addedAffinity")
    if added is None:
        return {}
    check_added_affinity(added)
    return {"added_affinity": added.plain()}


def _resources_fit_arguments(args: Value) -> Arguments:
    found: Arguments = {}
    ignored, groups = args.get("ignoredResources"), args.get("ignoredResourceGroups")
    if ignored is not None:
        found["ignored_resources"] = tuple(_qualified(each) for each in ignored.list())
    if groups is not None:
        for group in groups.list():
            if "/" in group.text():
                raise group.error(
                    f"a group is the part of a resource name before the '/'; write {_group(group.text())}"
                )
        found["ignored_groups"] = tuple(_qualified(each) for each in groups.list())
    strategy = args.get("scoringStrategy")
    return found | _strategy(strategy) if strategy is not None else found


def _strategy(strategy: Value) -> Arguments:
    kind = strategy.need("type", STRATEGIES[0]).choice(*STRATEGIES)
    resources, ratio = strategy.get("resources"), strategy.get("requestedToCapacityRatio")
    strategy.done()
    found: Arguments = {"strategy": kind, "resources": DEFAULT_RESOURCES}
    if resources is not None:
        found["resources"] = tuple(_weighed(each) for each in resources.list())
    if kind != _RATIO:
        if ratio is not None:
            raise ratio.error(f"belongs to type {_RATIO}, not {kind}; change the type or leave this out")
        return found
    if ratio is None:
        raise strategy.error(f"requestedToCapacityRatio is missing; type {_RATIO} needs its shape")
    shape = ratio.need("shape", "[{utilization: 0, score: 0}, {utilization: 100, score: 10}]")
    ratio.done()
    return found | {"shape": _shape(shape)}


def _weighed(resource: Value) -> tuple[str, int]:
    name, weight = resource.need("name", CPU), resource.get("weight")
    resource.done()
    # 0 counts as missing
    return name.text(), (weight.integer(0, 100) or 1) if weight is not None else 1


def _shape(shape: Value) -> tuple[tuple[int, int], ...]:
    points: list[tuple[int, int]] = []
    for point in shape.list():
        utilization = point.get("utilization")
        used = utilization.integer(0, 100) if utilization is not None else 0
        score = point.get("score")
        if points and used <= points[-1][0]:
            raise point.error(f"utilization must increase, but {used} follows {points[-1][0]}; sort the points")
        points.append((used, score.integer(0, 10) if score is not None else 0))
        point.done()
    if not points:
        raise shape.error("needs at least one point; for example, write [{utilization: 0, score: 10}]")
    return tuple(points)


def _balanced(args: Value) -> Arguments:
    resources = args.get("resources")
    names: list[str] = []
    for each in resources.list() if resources is not None else ():
        name, weight = _weighed(each)
        if name in names:
            raise each.error(f"{name} is listed twice; remove one of them")
        if weight != 1:
            raise each.error(f"weight must be 1, not {weight}: all resources have the same weight here")
        names.append(name)
    return {"resources": tuple(names)} if names else {}


def _spread(args: Value) -> Arguments:
    listed, kind = args.get("defaultConstraints"), args.get("defaultingType")
    system = kind is None or kind.choice("System", "List") == "System"
    constraints = listed.list() if listed is not None else []
    if system and constraints:
        raise args.error("defaultConstraints need defaultingType: List; add it, or remove the constraints")
    seen: list[tuple[str, str]] = []
    for each in constraints:
        each.need("maxSkew", "maxSkew: 1").integer(1)
        key, action = each.need("topologyKey", "topology.kubernetes.io/zone"), each.need("whenUnsatisfiable", SHOULD)
        if each.get("labelSelector") is not None:
            raise each.error("labelSelector is not allowed: it is taken from each Pod's Services and owner; remove it")
        for policy in ("nodeAffinityPolicy", "nodeTaintsPolicy"):
            if (found := each.get(policy)) is not None:
                found.choice("Honor", "Ignore")
        if (domains := each.get("minDomains")) is not None:
            domains.integer(1)
        each.ignore("matchLabelKeys")
        each.done()
        pair = _qualified(key), action.choice(MUST, SHOULD)
        if pair in seen:
            raise each.error(f"{pair[0]} with {pair[1]} is listed twice; remove one of them")
        seen.append(pair)
    return {} if system else {"defaults": tuple(each.plain() for each in constraints)}


def _volume_binding(args: Value) -> Arguments:
    timeout, shape = args.get("bindTimeoutSeconds"), args.get("shape")
    found: Arguments = {"bind_timeout_ns": (timeout.integer(0) if timeout is not None else 600) * SECOND}
    return found | ({"shape": _shape(shape)} if shape is not None else {})


def _dynamic_resources(args: Value) -> Arguments:
    for name in ("filterTimeout", "bindingTimeout"):
        if (found := args.get(name)) is not None:
            found.span_ns(high_ns=None)
    return {}


def _qualified(name: Value) -> str:
    for problem in qualified(name.text()):
        raise name.error(f"{name.value!r} is invalid: {problem}")
    return name.text()


def _group(resource: str) -> str:
    return resource.partition("/")[0] or "example.com"


READERS: Mapping[str, Reader] = {
    "DefaultPreemption": _default_preemption,
    "DynamicResources": _dynamic_resources,
    "InterPodAffinity": _inter_pod_affinity,
    "NodeAffinity": _node_affinity,
    "NodeResourcesBalancedAllocation": _balanced,
    "NodeResourcesFit": _resources_fit_arguments,
    "PodTopologySpread": _spread,
    "VolumeBinding": _volume_binding,
}
