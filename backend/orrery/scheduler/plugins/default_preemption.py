"""DefaultPreemption: if no node has room for a Pod, Pods of lower priority are evicted.

The Pod is nominated for the node where that costs least (``preemption``). The victims get the condition
DisruptionTarget and are deleted; the Pod waits until they are gone, which may take their whole grace period. The node
is not guaranteed: a Pod of higher priority may take it meanwhile. Since v1.37 the Pod's event and condition name the
node (kubernetes/kubernetes#140180). Source: the documentation page "Pod Priority and Preemption"; kube-scheduler
``plugins/defaultpreemption`` and ``framework/preemption``.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import chain, islice
from operator import attrgetter

from orrery.kernel import RpcError
from orrery.machinery.objects import conditions_of, is_deleting, meta, set_condition, uid_of
from orrery.machinery.priorities import NEVER
from orrery.machinery.resources import PODS
from orrery.machinery.wire import StatusError
from orrery.scheduler.changes import ASSIGNED_POD, Action
from orrery.scheduler.decision import fit_error
from orrery.scheduler.framework import (
    SUCCESS,
    Attempt,
    Code,
    Consulted,
    EventHint,
    Handle,
    Nomination,
    PostFilterPlugin,
    Status,
    Victims,
    failure,
    unschedulable,
)
from orrery.scheduler.preemption.dry_runs import DryRuns
from orrery.scheduler.preemption.victims import (
    BY_SCHEDULER,
    NodeVictims,
    cost,
    importance,
    is_being_preempted,
    losing_criterion,
)
from orrery.scheduler.release import Release
from orrery.scheduler.state.nodeinfo import PodInfo, Snapshot

NOT_HELPFUL = "Preemption is not helpful for scheduling"
NO_CANDIDATE = "no candidate node for preemption"
NEVER_PREEMPTS = "not eligible due to preemptionPolicy=Never."
STILL_LEAVING = "not eligible due to a terminating pod on the nominated node."
_CANDIDATES_LISTED = 20
_CANDIDATES_EXPLAINED = 200


class DefaultPreemption(PostFilterPlugin):
    """Finds victims. The search ends once it has enough candidates: the given percentage of the nodes where evicting
    could help, and at least the given number. ``listed_candidates``: how many losing candidates a decision lists."""

    name = "DefaultPreemption"
    points = ("PreEnqueue", "PostFilter")

    def __init__(
        self, *, min_candidate_nodes_percentage: int = 10, min_candidate_nodes_absolute: int = 100,
        listed_candidates: int = _CANDIDATES_LISTED,
    ) -> None:
        self.min_percentage = min_candidate_nodes_percentage
        self.min_absolute = min_candidate_nodes_absolute
        self.listed_candidates = listed_candidates
        self._dry_runs = DryRuns()
        self._names_node = True

    def as_of(self, release: Release) -> None:
        self._names_node = release >= (1, 37)

    def check_all_nodes(self) -> None:
        """Checks every node and lists many candidates, for ``orrery explain``."""
        self.min_percentage = 100
        self.listed_candidates = _CANDIDATES_EXPLAINED

    def hints(self) -> Sequence[EventHint]:
        """While a Pod waits for its victims, the hints of the plugins that rejected it apply, not this one."""
        return (EventHint(ASSIGNED_POD, Action.DELETE, lambda pod, event: False),)

    def post_filter(self, pod: PodInfo, snapshot: Snapshot, attempt: Attempt) -> Nomination | Status:
        why_not = _why_not_eligible(pod, snapshot, attempt)
        if why_not:
            return unschedulable(f"preemption: {why_not}")
        found, refused = self._candidates(pod, snapshot, attempt)
        if found and attempt.extenders is not None:
            found = _after_extenders(attempt.extenders, pod, found)
            if not found:
                return unschedulable(f"preemption: {NO_CANDIDATE}")
        if not found:
            reasons = [reason for status in refused for reason in status.reasons]
            reasons += [NOT_HELPFUL] * (len(snapshot.nodes) - len(refused))
            return Nomination("", reasons=(f"preemption: {fit_error(len(snapshot.nodes), reasons)}",))
        best = min(found, key=attrgetter("cost"))
        others = islice((each for each in found if each is not best), self.listed_candidates)
        placement = f"found a potential placement for pod on node {best.node.name}"
        return Nomination(
            best.node.name,
            best.victims,
            best.violations,
            best.reprieved,
            tuple(each.as_candidate(losing_criterion(each.cost, best.cost)) for each in others),
            tuple(each for each in snapshot.nominated.get(best.node.name, ()) if each.priority < pod.priority),
            (f"preemption: {placement}, preempting {len(best.victims)} victims",) if self._names_node else (),
        )

    def _candidates(
        self, pod: PodInfo, snapshot: Snapshot, attempt: Attempt
    ) -> tuple[list[NodeVictims], list[Status]]:
        """The nodes where preemption works, and the statuses of those where it does not."""
        nodes = attempt.refused_with(Code.UNSCHEDULABLE)
        if not nodes:
            return [], []
        dry_runner = self._dry_runs.runner_for(pod, list(attempt.checks.items()), snapshot)
        enough = self._enough(len(nodes))
        start = attempt.chance.below(len(nodes)) if attempt.chance is not None and len(nodes) > 1 else 0
        harmless: list[NodeVictims] = []
        violating: list[NodeVictims] = []
        refused: list[Status] = []
        for node in map(nodes.__getitem__, chain(range(start, len(nodes)), range(start))):
            answer = dry_runner.result(node)
            if isinstance(answer, Status):
                refused.append(answer)
                continue
            (violating if answer.violations else harmless).append(answer)
            enough -= 1
            if enough <= 0 and harmless:
                break
        return harmless + violating, refused

    def _enough(self, nodes: int) -> int:
        return min(max(nodes * self.min_percentage // 100, self.min_absolute), nodes)

    # -- carrying it out

    async def carry_out(self, pod: PodInfo, nomination: Nomination, handle: Handle) -> Status:
        """Evicts the victims and clears the nominations of less important Pods for the node. The last victim is deleted
        after all others, because its deletion makes the scheduler retry the Pod."""
        for other in nomination.yielding:
            await _clear_nomination(other, handle)
        victims = [victim for victim in nomination.victims if not victim.is_deleting]
        if not victims:
            return SUCCESS
        problems: list[str] = []

        async def preempt(victim: PodInfo) -> None:
            problem = await _preempt(victim, pod, nomination.node, handle)
            if problem:
                problems.append(problem)

        async with handle.api.process.task_group() as group:
            for victim in victims[:-1]:
                group.spawn(preempt(victim), name=f"preempt {victim.key}")
        if not problems:
            await preempt(victims[-1])
        return failure(problems[0]) if problems else SUCCESS


def _why_not_eligible(pod: PodInfo, snapshot: Snapshot, attempt: Attempt) -> str:
    """Why the Pod may not preempt others now, or "". While victims of an earlier attempt are terminating, there are no
    further ones, unless the node has become impossible."""
    if pod.spec.get("preemptionPolicy") == NEVER:
        return NEVER_PREEMPTS
    name = pod.nominated_node_name
    if not name or (name in attempt.failed and attempt.failed[name].code is Code.UNSCHEDULABLE_AND_UNRESOLVABLE):
        return ""
    node = snapshot.node(name)
    lower = (other for other in node.pods.values() if other.priority < pod.priority) if node is not None else ()
    return STILL_LEAVING if any(is_being_preempted(other) for other in lower) else ""


async def _preempt(victim: PodInfo, pod: PodInfo, node: str, handle: Handle) -> str:
    """Evicts one victim; returns the error or ""."""
    waiting = next((each for each in handle.waiting() if each.pod.uid == victim.uid), None)
    if waiting is not None:
        waiting.reject(DefaultPreemption.name, "preempted")
    else:
        try:
            await _add_condition(victim, pod, handle)
            await handle.api.delete(PODS, victim.name, victim.namespace, uid=victim.uid)
        except StatusError as error:
            if error.code in (404, 409):
                return ""  # already deleted, or replaced by another Pod
            return f"preempting {victim.key}: {error}"
        except RpcError as error:
            return f"preempting {victim.key}: {error}"
    handle.event(victim, "Normal", "Preempted", f"Preempted by pod {pod.uid} on node {node}")
    return ""


async def _add_condition(victim: PodInfo, pod: PodInfo, handle: Handle) -> None:
    """Sets the victim's DisruptionTarget condition."""
    latest = handle.watch(PODS).get(victim.namespace, victim.name)
    known = latest if latest is not None and uid_of(latest) == victim.uid else victim.object
    condition = {
        "type": "DisruptionTarget", "status": "True", "reason": BY_SCHEDULER,
        "message": f"{pod.scheduler_name}: preempting to accommodate a higher priority pod",
        "observedGeneration": meta(known).get("generation", 1),
    }
    conditions = set_condition(conditions_of(known), condition, handle.api.process.timestamp())
    patch = {"metadata": {"uid": victim.uid}, "status": {"conditions": conditions}}
    await handle.api.patch(PODS, victim.name, patch, victim.namespace, type="strategic", subresource="status")


async def _clear_nomination(pod: PodInfo, handle: Handle) -> None:
    """Makes a less important Pod look for another node."""
    latest = handle.watch(PODS).get(pod.namespace, pod.name)
    if latest is None or is_deleting(latest) or uid_of(latest) != pod.uid:
        return
    patch = {"status": {"nominatedNodeName": None}}
    try:
        await handle.api.patch(PODS, pod.name, patch, pod.namespace, type="strategic", subresource="status")
    except (StatusError, RpcError) as error:
        handle.log(f"Cannot clear 'NominatedNodeName' field of {pod.key}: {error}", "error")


def _after_extenders(extenders: Consulted, pod: PodInfo, found: Sequence[NodeVictims]) -> list[NodeVictims]:
    """The candidates that the extenders accept. If they chose other victims, the cost changes too."""
    asked = {each.node.name: Victims(each.node, each.victims, each.violations) for each in found}
    agreed = extenders.preempt(pod, asked)
    left: list[NodeVictims] = []
    for each in found:
        settled = agreed.get(each.node.name)
        if settled is not None:
            victims = tuple(sorted(settled.pods, key=importance))
            spared = tuple(other for other in (*each.reprieved, *each.victims) if other not in victims)
            violations = settled.budget_violations
            left.append(NodeVictims(each.node, victims, spared, violations, cost(victims, violations)))
    return left
