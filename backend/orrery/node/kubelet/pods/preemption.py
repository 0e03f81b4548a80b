"""Which Pods make room for a critical Pod that is bound to a full node (``pkg/kubelet/preemption``)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from orrery.machinery.portable import float_sum
from orrery.machinery.workloads.pod_resources import qos_class
from orrery.node.kubelet.pods.admission import Demand, shortages
from orrery.node.kubelet.pods.ending import Ending
from orrery.node.kubelet.resources.oom_score import is_critical
from orrery.node.kubelet.view import Pod

Candidate = tuple[Pod, Demand]

PREEMPTED = Ending("Preempting", "Preempted in order to admit critical pod", disruption="TerminationByKubelet")
_GUARANTEED, _BURSTABLE, _BEST_EFFORT = "Guaranteed", "Burstable", "BestEffort"


def make_room(
    pod: Pod, demand: Demand, others: list[Candidate], allocatable: Mapping[str, str]
) -> list[Pod]:
    """The Pods to end, so that a Pod fits: as few guaranteed ones as possible, then as few burstable ones. Empty if the
    Pod is not critical, if nothing is missing, or if ending Pods does not help."""
    missing = _missing(demand, others, allocatable)
    if not missing or not is_critical(pod):
        return []
    classes: dict[str, list[Candidate]] = {_GUARANTEED: [], _BURSTABLE: [], _BEST_EFFORT: []}
    for other, theirs in others:
        if _may_preempt(pod, other):
            classes[qos_class(other)].append((other, {**theirs, "pods": 1}))
    if _without(missing, [each for group in classes.values() for each in group]):
        return []
    guaranteed = _closest(classes[_GUARANTEED], _without(missing, classes[_BURSTABLE] + classes[_BEST_EFFORT]))
    burstable = _closest(classes[_BURSTABLE], _without(missing, classes[_BEST_EFFORT] + guaranteed))
    best_effort = _closest(classes[_BEST_EFFORT], _without(missing, burstable + guaranteed))
    return [chosen for chosen, _ in (*best_effort, *burstable, *guaranteed)]


def no_room(pod: Pod, demand: Demand, others: list[tuple[Pod, Demand]], allocatable: Mapping[str, str]) -> Ending:
    """Why the node rejects a critical Pod: what would still be missing without all Pods that it may preempt."""
    staying = [(other, theirs) for other, theirs in others if not _may_preempt(pod, other)]
    left = "".join(f"(res: {name}, q: {amount}), " for name, amount in _missing(demand, staying, allocatable).items())
    message = (
        "Pod was rejected: Unexpected error while attempting to recover from admission failure: preemption: error "
        f"finding a set of pods to preempt: no set of running pods found to reclaim resources: [{left}]"
    )
    return Ending("UnexpectedAdmissionError", message, admitted=False)


def _missing(demand: Demand, others: list[tuple[Pod, Demand]], allocatable: Mapping[str, str]) -> dict[str, int]:
    found = shortages(demand, [theirs for _, theirs in others], allocatable)
    return {each.resource: each.used + each.asked - each.capacity for each in found}


def _may_preempt(pod: Pod, other: Pod) -> bool:
    """Of two critical Pods, the higher priority wins. A static Pod may have none: then neither does."""
    mine, theirs = ((each.get("spec") or {}).get("priority") for each in (pod, other))
    return not is_critical(other) or (mine is not None and theirs is not None and int(mine) > int(theirs))


def _without(missing: Demand, ended: Iterable[Candidate]) -> dict[str, int]:
    """What is still missing after these Pods have ended."""
    there = [theirs for _, theirs in ended]
    left = {name: amount - sum(each.get(name, 0) for each in there) for name, amount in missing.items()}
    return {name: amount for name, amount in left.items() if amount > 0}


def _closest(candidates: list[Candidate], missing: Demand) -> list[Candidate]:
    """Takes the Pod that covers most of what is missing, the smallest of equals, until nothing is."""
    left, chosen = [*candidates], list[Candidate]()
    while missing:
        wanted = missing

        def rank(each: Candidate, wanted: Demand = wanted) -> tuple[float, int, int]:
            rest = _without(wanted, [each])
            far = float_sum((amount / wanted[name]) ** 2 for name, amount in rest.items())
            return far, each[1].get("memory", 0), each[1].get("cpu", 0)

        best = min(left, key=rank)
        left.remove(best)
        chosen.append(best)
        missing = _without(missing, [best])
    return chosen
