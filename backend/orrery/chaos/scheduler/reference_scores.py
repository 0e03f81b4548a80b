"""The scores of each plugin from its documented formula, normalized to 0..100; None if a plugin skips.

Sources: the documentation pages "Scheduler Configuration", "Resource Bin Packing", "Assigning Pods to Nodes" and "Pod
Topology Spread Constraints", and the formulas in Kubernetes' enhancement proposals 895 and 2458.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from fractions import Fraction

from orrery.chaos.scheduler.reference_filters import (
    ClusterState,
    amount,
    constraints,
    counts_here,
    is_one_of_its_kind,
    labels_of,
    needs,
    node_term,
    selects,
    selects_pod,
    terms,
    tolerated,
)
from orrery.machinery.objects import Document

PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
HOSTNAME, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
WEIGHTS = {
    "TaintToleration": 3, "NodeAffinity": 2, "NodeResourcesFit": 1, "PodTopologySpread": 2, "InterPodAffinity": 2,
    "NodeResourcesBalancedAllocation": 1, "ImageLocality": 1,
}
LEAST = {"cpu": 100, "memory": 200}  # assumed requests of containers without any
MIB = 1024 * 1024

Scores = list[int] | None


def scores_of(pod: Document, names: Sequence[str], state: ClusterState) -> dict[str, Scores]:
    """Each plugin's scores of these nodes, in their order."""
    return {plugin: score(pod, names, state) for plugin, score in _FORMULAS.items()}


def _taints(pod: Document, names: Sequence[str], state: ClusterState) -> Scores:
    soft = [
        sum(
            taint["effect"] == "PreferNoSchedule" and not tolerated(taint, pod)
            for taint in state.nodes[name]["spec"].get("taints") or []
        )
        for name in names
    ]
    most = max(soft)
    return [100 - 100 * each // most if most else 100 for each in soft]


def _node_affinity(pod: Document, names: Sequence[str], state: ClusterState) -> Scores:
    rules = ((pod["spec"].get("affinity") or {}).get("nodeAffinity") or {}).get(PREFERRED) or []
    if not rules:
        return None
    sums = [
        sum(each["weight"] for each in rules if node_term(each["preference"], state.nodes[name])) for name in names
    ]
    most = max(sums)
    return [100 * each // most if most else 0 for each in sums]


def _assumed_needs(pod: Document) -> dict[str, int]:
    """The Pod's requests, with defaults for containers without a cpu or memory request."""

    def filled(container: Document) -> Document:
        asked = (container.get("resources") or {}).get("requests") or {}
        units = {"cpu": "m", "memory": "Mi"}
        return {**container, "resources": {"requests": {n: f"{v}{units[n]}" for n, v in LEAST.items()} | asked}}

    spec = pod["spec"]
    parts = {part: [filled(each) for each in spec.get(part) or []] for part in ("initContainers", "containers")}
    return needs({**pod, "spec": {**spec, **parts}})


def _free_share(pod: Document, names: Sequence[str], state: ClusterState) -> Scores:
    found = []
    for name in names:
        shares = []
        for resource in ("cpu", "memory"):
            gives = amount(state.nodes[name]["status"]["allocatable"].get(resource, "0"))
            if gives:
                used = sum(_assumed_needs(each)[resource] for each in [*state.on(name), pod])
                shares.append(math.floor(Fraction(100 * (gives - used), gives)) if used <= gives else 0)
        found.append(sum(shares) // len(shares) if shares else 0)
    return found


def _balance(pod: Document, names: Sequence[str], state: ClusterState) -> Scores:
    wanted = needs(pod)
    if not any(wanted.get(resource) for resource in ("cpu", "memory")):
        return None

    def balance(name: str, there: list[Document]) -> int:
        parts = []
        for resource in ("cpu", "memory"):
            gives = amount(state.nodes[name]["status"]["allocatable"].get(resource, "0"))
            if gives:
                parts.append(min(1.0, sum(needs(each).get(resource, 0) for each in there) / gives))
        # The standard deviation of two numbers is half their difference.
        apart = abs(parts[0] - parts[1]) / 2 if len(parts) == 2 else 0.0
        return int((1 - apart) * 100)

    after = [balance(name, [*state.on(name), pod]) for name in names]
    if state.release < (1, 36):
        return after
    # Between 50 (the Pod ruins the balance) and 100.
    return [75 + (new - balance(name, state.on(name))) // 2 for name, new in zip(names, after, strict=True)]


def _images(pod: Document, names: Sequence[str], state: ClusterState) -> Scores:
    spec = pod["spec"]
    wanted = [each["image"] for each in (spec.get("initContainers") or []) + spec["containers"]]
    wanted += [each["image"]["reference"] for each in spec.get("volumes") or [] if "image" in each]
    sizes = {
        name: {tag: image["sizeBytes"] for image in node["status"].get("images") or [] for tag in image["names"]}
        for name, node in state.nodes.items()
    }
    found = []
    for name in names:
        total = 0
        for image in wanted:
            holders = sum(image in each for each in sizes.values())
            total += int(sizes[name].get(image, 0) * (holders / len(sizes)))
        low, high = 23 * MIB, 1000 * MIB * len(wanted)
        found.append(100 * (min(max(total, low), high) - low) // (high - low))
    return found


def _company(pod: Document, names: Sequence[str], state: ClusterState) -> Scores:
    worth: dict[tuple[str, str], int] = {}
    for placed in state.placed:
        if placed.node not in state.nodes:
            continue
        there, other = labels_of(state.nodes[placed.node]), placed.pod
        known: list[tuple[Document, int]] = []
        for part, sign in (("podAffinity", 1), ("podAntiAffinity", -1)):
            for owner, subject in ((pod, other), (other, pod)):
                for constraint in terms(owner, part, PREFERRED):
                    if selects_pod(constraint["podAffinityTerm"], owner, subject, state):
                        known.append((constraint["podAffinityTerm"], sign * constraint["weight"]))
        known += [(term, 1) for term in terms(other, "podAffinity") if selects_pod(term, other, pod, state)]
        for term, weight in known:
            key = term["topologyKey"]
            if key in there:
                worth[key, there[key]] = worth.get((key, there[key]), 0) + weight
    if not worth:
        return None
    sums = [
        sum(value for (key, domain), value in worth.items() if labels_of(state.nodes[name]).get(key) == domain)
        for name in names
    ]
    low, high = min(sums), max(sums)
    return [int(100 * ((each - low) / (high - low))) if high > low else 0 for each in sums]


def _spread_constraints(pod: Document, state: ClusterState) -> list[Document]:
    """The Pod's constraints, or Kubernetes' defaults with the selectors of its Services if it has none."""
    if pod["spec"].get("topologySpreadConstraints"):
        return constraints(pod, "ScheduleAnyway")
    matching_pods: dict[str, str] = {}
    for service in state.services:
        chosen = service["spec"].get("selector") or {}
        here = service["metadata"]["namespace"] == pod["metadata"]["namespace"]
        if here and chosen and selects({"matchLabels": chosen}, labels_of(pod)):
            matching_pods |= chosen
    if not matching_pods:
        return []
    return [
        {"topologyKey": key, "maxSkew": skew, "labelSelector": {"matchLabels": matching_pods}}
        for key, skew in ((HOSTNAME, 3), (ZONE, 5))
    ]


def _evenness(pod: Document, names: Sequence[str], state: ClusterState) -> Scores:
    rules = _spread_constraints(pod, state)
    if not rules:
        return None
    own = bool(pod["spec"].get("topologySpreadConstraints"))
    keys = [each["topologyKey"] for each in rules]
    labels = {name: labels_of(state.nodes[name]) for name in state.nodes}
    counted = [name for name in names if not own or all(key in labels[name] for key in keys)]
    raw = dict.fromkeys(counted, 0.0)
    for constraint in rules:
        key = constraint["topologyKey"]
        # If labels are not required, nodes without the label form one more domain.
        domains = {labels[name].get(key, "") for name in counted}
        weight = math.log((len(counted) if key == HOSTNAME else len(domains)) + 2)

        def matching_pods(node: str, constraint: Document = constraint) -> int:
            return sum(is_one_of_its_kind(constraint, pod, each) for each in state.on(node))

        heads = dict.fromkeys(sorted(domains), 0)
        for node, has in labels.items():
            labelled = not own or all(each in has for each in keys)
            if labelled and counts_here(constraint, pod, state.nodes[node]) and has.get(key, "") in domains:
                heads[has.get(key, "")] += matching_pods(node)
        for name in counted:
            if key in labels[name]:
                count = matching_pods(name) if key == HOSTNAME else heads[labels[name][key]]
                raw[name] += count * weight + (constraint["maxSkew"] - 1)
    whole = {name: math.floor(score + (0.5 if state.release >= (1, 24) else 0)) for name, score in raw.items()}
    high, low = max(whole.values(), default=0), min(whole.values(), default=0)
    return [
        0 if name not in whole else 100 * (high + low - whole[name]) // high if high else 100 for name in names
    ]


_FORMULAS: dict[str, Callable[[Document, Sequence[str], ClusterState], Scores]] = {
    "TaintToleration": _taints,
    "NodeAffinity": _node_affinity,
    "NodeResourcesFit": _free_share,
    "PodTopologySpread": _evenness,
    "InterPodAffinity": _company,
    "NodeResourcesBalancedAllocation": _balance,
    "ImageLocality": _images,
}
