"""Finds the Pods to evict from a node, and compares nodes.

On each node where room could help, all Pods of lower priority are removed in a dry run. If the Pod fits then, as many
of them as possible are put back (*reprieved*): first those that a PodDisruptionBudget protects, the more important
before the less important. The others are the victims. ``CRITERIA`` choose among the nodes where this works. Source:
kube-scheduler ``framework/preemption`` and ``plugins/defaultpreemption``.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import NamedTuple

from orrery.machinery.objects import Document, condition_is_true, find_condition
from orrery.machinery.selectors import LabelSelector, from_object
from orrery.machinery.time import parse_time
from orrery.scheduler.decision import PreemptionCandidate, Victim
from orrery.scheduler.filtering import Checks, Refusal, refusal_of
from orrery.scheduler.framework import FAULTS, Code, FilterCheck, Status, unresolvable
from orrery.scheduler.plugin_interfaces import FreeResources
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo

NO_VICTIMS = "No preemption victims found for incoming pod"
BY_SCHEDULER = "PreemptionByScheduler"

CRITERIA = ("budget-violations", "highest-priority", "priority-sum", "victim-count", "start-time", "order")
"""Compared in this order until one node is left: the fewest violated budgets, the lowest priority of the most important
victim, the lowest sum of priorities, the fewest victims, the latest start of the most important victims, and the first
node."""
_NOT_NEGATIVE = 1 << 31  # added to each priority before they are summed, so that more victims are never better
_JUST_NOW_NS = 1 << 63


class Cost(NamedTuple):
    """The cost of an eviction, in the order of ``CRITERIA``; less is better."""

    violations: int
    highest: int
    total: int
    victims: int
    youth: int  # minus the time at which the first of the most important victims started


@dataclass(slots=True)  # hundreds are made for one Pod; frozen would take three times as long
class NodeVictims:
    """A node on which the Pod fits once ``victims`` are gone, the most important first."""

    node: NodeInfo
    victims: tuple[PodInfo, ...]
    reprieved: tuple[PodInfo, ...]
    violations: int
    cost: Cost

    def as_candidate(self, why_not: str = "") -> PreemptionCandidate:
        """The node as part of a decision."""
        return PreemptionCandidate(self.node.name, tuple(map(victim, self.victims)), self.violations, why_not)


def victim(pod: PodInfo) -> Victim:
    """A Pod as part of a decision."""
    return Victim(pod.key, pod.uid, pod.priority)


class Budget:
    """A PodDisruptionBudget in a dry run."""

    __slots__ = ("allowed", "disrupted", "namespace", "selector")

    def __init__(self, budget: Document) -> None:
        status = budget.get("status") or {}
        self.namespace: str = budget["metadata"].get("namespace") or "default"
        self.allowed: int = status.get("disruptionsAllowed") or 0
        self.disrupted = status.get("disruptedPods") or {}
        try:
            self.selector = from_object((budget.get("spec") or {}).get("selector"))
        except ValueError:
            self.selector = LabelSelector(nothing=True)

    def covers(self, pod: PodInfo) -> bool:
        """Whether evicting that Pod counts against the budget. (Here an empty selector covers nothing.)"""
        if pod.namespace != self.namespace or not pod.labels or self.selector.is_empty:
            return False
        return pod.name not in self.disrupted and self.selector.matches(pod.labels)


def dry_run(
    pod: PodInfo, node: NodeInfo, checks: Checks, nominated: Sequence[PodInfo], budgets: Sequence[Budget]
) -> NodeVictims | Status:
    """The Pods that would have to leave ``node`` for ``pod``, or why that does not help. Changes nothing."""
    lower = [other for other in node.pods.values() if other.priority < pod.priority]
    if not lower:
        return unresolvable(NO_VICTIMS)
    trial: _Trial | _CountedResources | None = None if nominated else _counted(node, checks, lower)
    if trial is None:
        trial = _Trial(pod, node, list(checks), nominated)
        refusal = trial.remove(lower)
        if refusal is not None:
            index, status = refusal
            return status.by(checks[index][0])
    lower.sort(key=importance)
    violating, others = by_violation(lower, budgets)
    victims: list[PodInfo] = []
    reprieved: list[PodInfo] = []
    violations = 0
    for place, other in enumerate((*violating, *others)):
        if trial.bring_back(other):
            reprieved.append(other)
            continue
        victims.append(other)
        violations += place < len(violating)
    if not victims:
        return Status(Code.ERROR, (f'expected at least one victim pod on node "{node.name}"',))
    if violating and others:
        victims.sort(key=importance)
    return NodeVictims(node, tuple(victims), tuple(reprieved), violations, cost(victims, violations))


class _Trial:
    """A node and the Pod's checks while Pods are removed and put back."""

    __slots__ = ("_minding", "_moving", "_nominated", "_pod", "checks", "node")

    def __init__(
        self, pod: PodInfo, node: NodeInfo, checks: list[tuple[str, FilterCheck]], nominated: Sequence[PodInfo]
    ) -> None:
        self.node = node
        self.checks = checks
        self._pod = pod
        self._nominated = nominated
        # Most checks depend only on this node and need no update.
        self._moving = [place for place, (_, check) in enumerate(checks) if looks_at_other_nodes(check)]
        self._minding = [place for place, (_, check) in enumerate(checks) if check.minds_pods]

    def remove(self, pods: Sequence[PodInfo]) -> Refusal | None:
        """Removes these Pods; returns why the node is still rejected."""
        if not self._moving:
            self.node = self.node.without_pods(pods, self.node.generation)
        else:
            for pod in pods:
                self.node = self.node.without_pod(pod.uid, self.node.generation)
                self._move(lambda check, pod=pod: check.without_pod(pod, self.node))  # type: ignore[misc]
        return refusal_of(self._pod, self.node, self.checks, self._nominated)

    def bring_back(self, pod: PodInfo) -> bool:
        """Puts the Pod back if there is room for both."""
        before = self.node, self.checks
        self.node = self.node.with_pod(pod, self.node.generation)
        self._move(lambda check: check.with_pod(pod, self.node))
        minding = [self.checks[place] for place in self._minding]
        if refusal_of(self._pod, self.node, minding, self._nominated) is None:
            return True
        self.node, self.checks = before
        return False

    def _move(self, moved: Callable[[FilterCheck], FilterCheck]) -> None:
        if self._moving:
            self.checks = list(self.checks)
            for place in self._moving:
                name, check = self.checks[place]
                self.checks[place] = name, moved(check)


class _CountedResources:
    """A fast way to try victims when all checks that depend on Pods only add up requests: tracks just the free
    amounts."""

    __slots__ = ("_free",)

    def __init__(self, free: list[FreeResources]) -> None:
        self._free = free

    def bring_back(self, pod: PodInfo) -> bool:
        """Puts the Pod back if there is room for both."""
        for free in self._free:
            free.come(pod)
        for free in self._free:
            if not free.suffices:
                break
        else:
            return True
        for free in self._free:
            free.leave(pod)
        return False


def _counted(node: NodeInfo, checks: Checks, gone: Sequence[PodInfo]) -> _CountedResources | None:
    """The free resources of ``node`` without those Pods; None if a check still rejects it or has to see the Pods."""
    counted: list[FreeResources] = []
    try:
        for _, check in checks:
            if not check.minds_pods:
                if check.filter(node).code is not Code.SUCCESS:
                    return None
                continue
            free = check.room(node)
            if free is None:
                return None
            for pod in gone:
                free.leave(pod)
            if not free.suffices:
                return None
            counted.append(free)
    except FAULTS:
        return None  # the full dry run names the plugin
    return _CountedResources(counted)


def looks_at_other_nodes(check: FilterCheck) -> bool:
    """Whether a check depends on Pods on other nodes."""
    return type(check).with_pod is not FilterCheck.with_pod or type(check).without_pod is not FilterCheck.without_pod


def importance(pod: PodInfo) -> tuple[int, int]:
    """Sorts the most important Pod first: by priority, then by the earliest start (MoreImportantPod)."""
    return -pod.priority, started_ns(pod)


def started_ns(pod: PodInfo) -> int:
    """When the Pod started; a Pod that has not started counts as the latest."""
    started = (pod.object.get("status") or {}).get("startTime")
    return _parsed(started) if started else _JUST_NOW_NS


_parsed = lru_cache(maxsize=4096)(parse_time)


def by_violation(pods: Iterable[PodInfo], budgets: Sequence[Budget]) -> tuple[list[PodInfo], list[PodInfo]]:
    """(Pods whose eviction would violate a budget, the others), both in the given order."""
    if not budgets:
        return [], list(pods)
    violating: list[PodInfo] = []
    others: list[PodInfo] = []
    left = [budget.allowed for budget in budgets]
    for pod in pods:
        violated = False
        for place, budget in enumerate(budgets):
            if budget.covers(pod):
                left[place] -= 1
                violated = violated or left[place] < 0
        (violating if violated else others).append(pod)
    return violating, others


def cost(victims: Sequence[PodInfo], violations: int) -> Cost:
    """The cost of evicting these Pods."""
    highest = victims[0].priority
    first_ns = min(started_ns(pod) for pod in victims if pod.priority == highest)
    total = sum(pod.priority + _NOT_NEGATIVE for pod in victims)
    return Cost(violations, highest, total, len(victims), -first_ns)


def losing_criterion(loser: Cost, winner: Cost) -> str:
    """The criterion by which a node lost to the chosen one."""
    return next((name for name, a, b in zip(CRITERIA, loser, winner, strict=False) if a != b), CRITERIA[-1])


def is_being_preempted(pod: PodInfo) -> bool:
    """Whether the Pod is terminating because the scheduler preempted it."""
    if not pod.is_deleting or not condition_is_true(pod.object, "DisruptionTarget"):
        return False
    condition = find_condition(pod.object, "DisruptionTarget")
    return condition is not None and condition.get("reason") == BY_SCHEDULER
