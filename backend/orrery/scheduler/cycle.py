"""The scheduling cycle: a Pod and a snapshot in, a decision out.

A pure function of its arguments. Filters first, node by node, each node's turn ending at the first refusal; then the
scores of the nodes that passed; then the highest total, a tie being settled by a draw. A node's turn ends at its first
refusal, as in Kubernetes; what would help it is asked of the filters that come after as well (``diagnosis``).
A node on which Pods of equal or higher priority are nominated is judged as if they were there, and then as if not
(``filtering``). Where no node passes, the PostFilter plugins have their turn (``post_filtering``).
A plugin's error ends the cycle in the words of Kubernetes. Source: kube-scheduler ``schedule_one.go`` and
``framework/runtime/framework.go``.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Any, NamedTuple

from orrery.scheduler.decision import NO_NODES_MESSAGE, Decision, fit_error
from orrery.scheduler.diagnosis import MAX_DIAGNOSED, remedies_by_node, remedies_for
from orrery.scheduler.extenders import ExtenderFailed, Extenders
from orrery.scheduler.filtering import first_refusal, first_refusal_with_nominated, timed
from orrery.scheduler.framework import (
    FAULTS,
    Attempt,
    Chance,
    Code,
    FilterCheck,
    FilterPlugin,
    Framework,
    Status,
    failure,
    raised,
)
from orrery.scheduler.node_verdict import FilterVerdict, NodeVerdict
from orrery.scheduler.plugin_timer import PluginTimer
from orrery.scheduler.post_filtering import post_filter
from orrery.scheduler.remedies import CheapestFix, remedy
from orrery.scheduler.remedies.kinds import cheapest
from orrery.scheduler.scoring import CycleError, Scored, score
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo, Snapshot

MIN_FEASIBLE_NODES = 100
MIN_FEASIBLE_PERCENT = 5


def nodes_to_find(all_nodes: int, percentage: int = 0) -> int:
    """The number of feasible nodes after which the search ends.

    All nodes of a cluster below 100. Otherwise ``percentage`` of them; 0 means adaptive: 50 % less 1 % for each 125
    nodes, at least 5 %; and never fewer than 100. Source: numFeasibleNodesToFind.
    """
    if all_nodes < MIN_FEASIBLE_NODES:
        return all_nodes
    percent = percentage or max(50 - all_nodes // 125, MIN_FEASIBLE_PERCENT)
    return max(all_nodes * percent // 100, MIN_FEASIBLE_NODES)


def schedule(
    pod: PodInfo,
    snapshot: Snapshot,
    framework: Framework,
    chance: Chance,
    *,
    start: int = 0,
    percentage: int = 0,
    clock: Callable[[], int] | None = None,
) -> Decision:
    """Decides where ``pod`` runs.

    ``start``: the index in the snapshot where the search begins; the decision has the next one. ``percentage``:
    percentageOfNodesToScore, 0 for adaptive. ``chance`` picks among equal totals. ``clock`` measures plugins
    (``Decision.timings``).
    """
    return decide(pod, snapshot, framework, chance, start=start, percentage=percentage, clock=clock).decision


class CycleResult(NamedTuple):
    """A decision, and the ``Attempt`` for the extension points after the filters, if they are reached."""

    decision: Decision
    attempt: Attempt | None


def decide(
    pod: PodInfo,
    snapshot: Snapshot,
    framework: Framework,
    chance: Chance,
    *,
    start: int = 0,
    percentage: int = 0,
    clock: Callable[[], int] | None = None,
    extenders: Extenders | None = None,
) -> CycleResult:
    """``schedule`` for callers that continue after the decision. With ``extenders`` it may raise ``AnswerNeeded``; call
    it again with the answer."""
    if not snapshot.nodes:
        way_in = CheapestFix(remedies=(remedy("add-node"),))
        return CycleResult(
            Decision(pod.key, pod.uid, None, message=NO_NODES_MESSAGE, way_in=way_in, nominated=""), None
        )
    meter = None if clock is None else PluginTimer(clock)
    cycle = _Cycle(pod, snapshot, framework, chance, start % len(snapshot.nodes), meter, extenders)
    decision = _decide(cycle, percentage)
    return CycleResult(replace(decision, timings=meter.timings) if meter is not None else decision, cycle.attempt)


@dataclass(slots=True)
class _Cycle:
    pod: PodInfo
    snapshot: Snapshot
    framework: Framework
    chance: Chance
    start: int
    meter: PluginTimer | None
    extenders: Extenders | None = None
    attempt: Attempt | None = None


def _decide(cycle: _Cycle, percentage: int) -> Decision:
    plan = _prepare(cycle)
    if plan.refusal is not None:
        return _refused_outright(cycle, plan, plan.refusal)
    search = _on_nominated_node(cycle, plan)
    if search is None:
        search = _filter(cycle, plan, nodes_to_find(len(plan.eligible), percentage))
        search = _extended(cycle, search)
    if search.broken:
        return _found(cycle, plan, search.verdicts, failed=True, nominated="", message=search.broken)
    if search.error is not None:
        error_text = f'running "{search.error.plugin}" filter plugin: {", ".join(search.error.reasons)}'
        return _found(cycle, plan, search.verdicts, failed=True, nominated="", message=error_text)
    return _choose(cycle, plan, search) if search.feasible else _nowhere(cycle, plan, search)


def _found(
    cycle: _Cycle, plan: _PreparedFilters, verdicts: list[NodeVerdict], selected: str | None = None,
    skipped: tuple[tuple[str, str], ...] = (), **more: Any,
) -> Decision:
    """The decision after checking nodes; ``skipped`` are plugins other than filters."""
    pod, all_nodes, evaluated = cycle.pod, len(cycle.snapshot.nodes), len(verdicts)
    return Decision(
        pod.key, pod.uid, selected, (*verdicts, *plan.excluded), all_nodes, evaluated,
        next_start=(cycle.start + evaluated) % all_nodes, skipped=plan.skipped_filters + skipped, **more,
    )


def _nowhere(cycle: _Cycle, plan: _PreparedFilters, search: _Search) -> Decision:
    """No node passed: the reasons, what would help, and the result of the PostFilter plugins."""
    verdicts = search.verdicts
    decision = _found(cycle, plan, verdicts)
    reasons = [reason for node in verdicts for reason in node.filters[-1].reasons]
    # Kubernetes gives all nodes that were ruled out in advance this one reason.
    reasons += [f"node(s) didn't satisfy plugin(s) [{' '.join(plan.excluded_by)}]"] * len(plan.excluded)
    blamed = [node.filters[-1].plugin for node in verdicts] + list(plan.excluded_by)
    return _after_filters(
        cycle,
        plan,
        replace(
            decision,
            refused_by=tuple(dict.fromkeys(blamed)),
            way_in=cheapest((node.node, node.remedies) for node in decision.nodes),
        ),
        {node.node: _status(node.filters[-1]) for node in decision.nodes},
        lambda post_filter: fit_error(decision.all_nodes, reasons, post_filter=post_filter),
    )


def _status(verdict: FilterVerdict) -> Status:
    return Status(Code(verdict.code), verdict.reasons, verdict.plugin)


def _after_filters(
    cycle: _Cycle,
    plan: _PreparedFilters,
    decision: Decision,
    failed: Mapping[str, Status],
    message: Callable[[str], str],
) -> Decision:
    """Runs the PostFilter plugins and adds their result."""
    if not cycle.framework.post_filters:
        return replace(decision, message=message(""), nominated="")
    attempt = Attempt(
        cycle.framework, cycle.snapshot, dict(plan.checks), failed, chance=cycle.chance, extenders=cycle.extenders
    )
    outcome = post_filter(cycle.pod, attempt, cycle.meter)
    cycle.attempt = outcome.attempt
    return replace(
        decision,
        message=message(outcome.message),
        nominated=outcome.nominated,
        preemption=outcome.preemption,
    )


def _choose(cycle: _Cycle, plan: _PreparedFilters, search: _Search) -> Decision:
    """The best of the feasible nodes. As in Kubernetes, a single one is chosen without scoring."""
    feasible = [node.name for node in search.feasible]
    verdicts = search.verdicts
    tied, scored = feasible, Scored()
    if len(feasible) > 1:
        try:
            scored = score(cycle.pod, cycle.snapshot, cycle.framework, search.feasible, cycle.meter)
        except CycleError as error:
            return _found(
                cycle, plan, verdicts, feasible=len(feasible), failed=True, message=str(error), nominated=""
            )
        if cycle.extenders is not None:
            added = cycle.extenders.prioritize(cycle.pod, search.feasible)
            scored = replace(scored, rows={name: row + added.get(name, ()) for name, row in scored.rows.items()})
        totals = {name: sum(each.weighted for each in scores) for name, scores in scored.rows.items()}
        verdicts = [
            replace(each, scores=scored.rows[each.node], total=totals[each.node]) if each.node in totals else each
            for each in verdicts
        ]
        best = max(totals.values())
        tied = [name for name in feasible if totals[name] == best]
    cycle.attempt = Attempt(cycle.framework, cycle.snapshot, dict(plan.checks))
    selected = tied[cycle.chance.below(len(tied))] if len(tied) > 1 else tied[0]
    return _found(
        cycle, plan, verdicts, selected, scored.skipped, feasible=len(feasible),
        tied=tuple(tied) if len(tied) > 1 else (),
    )


@dataclass(slots=True)
class _PreparedFilters:
    """The prepared filters of one Pod. ``excluded``: nodes that a ``pre_filter`` ruled out in advance."""

    checks: list[tuple[str, FilterCheck]]
    skipped: list[FilterVerdict]
    eligible: tuple[NodeInfo, ...]
    excluded: tuple[NodeVerdict, ...] = ()
    excluded_by: tuple[str, ...] = ()
    refusal: Status | None = None

    @property
    def skipped_filters(self) -> tuple[tuple[str, str], ...]:
        return tuple([("Filter", verdict.plugin) for verdict in self.skipped])


def _prepare(cycle: _Cycle) -> _PreparedFilters:
    snapshot = cycle.snapshot
    plan = _PreparedFilters([], [], tuple(snapshot.nodes))
    names: dict[str, None] | None = None
    limiting: list[tuple[str, FilterCheck]] = []
    for plugin in cycle.framework.filters:
        answer = _pre_filter(cycle, plugin)
        if isinstance(answer, Status):
            if answer.code is Code.SKIP:
                plan.skipped.append(_without_reasons(plugin.name, Code.SKIP))
            elif plan.refusal is None or answer.code is Code.ERROR:
                plan.refusal = answer.by(plugin.name)
            if answer.code is Code.ERROR:
                return plan
            continue
        plan.checks.append((plugin.name, answer))
        if answer.nodes is not None:
            limiting.append((plugin.name, answer))
            names = dict.fromkeys(name for name in answer.nodes if names is None or name in names)
    if names is not None:
        plan.excluded_by = tuple(sorted(name for name, _ in limiting))
        plan.eligible = tuple(node for node in snapshot.nodes if node.name in names)
        excluded = (node for node in snapshot.nodes if node.name not in names)
        plan.excluded = tuple(
            _excluded(node, limiting, plan.checks if rejected < MAX_DIAGNOSED else ())
            for rejected, node in enumerate(excluded)
        )
    return plan


@lru_cache(maxsize=512)
def _without_reasons(plugin: str, code: Code) -> FilterVerdict:
    """A verdict without reasons. There are only a few different ones."""
    return FilterVerdict(plugin, code.value)


_ANSWERS = (Status, FilterCheck)


def _pre_filter(cycle: _Cycle, plugin: FilterPlugin) -> FilterCheck | Status:
    meter = cycle.meter
    prepare = plugin.pre_filter if meter is None else meter.wrapped("PreFilter", plugin.name, plugin.pre_filter)
    try:
        answer = prepare(cycle.pod, cycle.snapshot)
    except FAULTS as error:
        return failure(raised(error))
    if not isinstance(answer, _ANSWERS):
        return failure(f"it returned neither a check nor a verdict but {type(answer).__name__}")
    return answer


def _excluded(
    node: NodeInfo, limiting: list[tuple[str, FilterCheck]], checks: Sequence[tuple[str, FilterCheck]]
) -> NodeVerdict:
    """The result of a node that was ruled out in advance: the reason of the plugin that did, and what would help."""
    name, check = next((name, check) for name, check in limiting if node.name not in (check.nodes or ()))
    reasons = check.filter(node).reasons
    verdict = FilterVerdict(name, Code.UNSCHEDULABLE_AND_UNRESOLVABLE.value, reasons)
    return NodeVerdict(node.name, (verdict,), remedies=remedies_for(node, checks))


def _refused_outright(cycle: _Cycle, plan: _PreparedFilters, status: Status) -> Decision:
    pod, nodes = cycle.pod, cycle.snapshot.nodes
    decision = Decision(
        pod.key, pod.uid, None, all_nodes=len(nodes), next_start=cycle.start, skipped=plan.skipped_filters
    )
    if not status.code.refuses or status.code is Code.ERROR:
        message = f'running PreFilter plugin "{status.plugin}": {status.message}'
        return replace(decision, message=message, failed=True, nominated="")
    return _after_filters(
        cycle,
        plan,
        replace(
            decision, refused_by=(status.plugin,), way_in=cheapest(remedies_by_node(nodes, plan.checks, status))
        ),
        {node.name: status for node in nodes},
        lambda post_filter: fit_error(len(nodes), (), pre_filter=status.message, post_filter=post_filter),
    )


@dataclass(slots=True)
class _Search:
    verdicts: list[NodeVerdict]
    feasible: list[NodeInfo]
    error: FilterVerdict | None = None
    broken: str = ""


def _on_nominated_node(cycle: _Cycle, plan: _PreparedFilters) -> _Search | None:
    """Tries the node that preemption made room on first; if it passes, no other is checked."""
    name = cycle.pod.nominated_node_name
    node = next((node for node in plan.eligible if node.name == name), None) if name else None
    if node is None:
        return None
    search = _extended(cycle, _search(cycle, plan, (node,), 1))
    return search if search.feasible else None


def _extended(cycle: _Cycle, search: _Search) -> _Search:
    """The nodes that pass the extenders too."""
    if cycle.extenders is None or search.error is not None or not search.feasible:
        return search
    try:
        feasible, refused = cycle.extenders.filter(cycle.pod, search.feasible)
    except ExtenderFailed as error:
        return replace(search, feasible=[], broken=str(error))
    verdicts = [
        replace(each, filters=(*each.filters, FilterVerdict(status.plugin, status.code.value, status.reasons)))
        if (status := refused.get(each.node)) is not None
        else each
        for each in search.verdicts
    ]
    return replace(search, verdicts=verdicts, feasible=feasible)


def _filter(cycle: _Cycle, plan: _PreparedFilters, enough: int) -> _Search:
    nodes, start = plan.eligible, cycle.start
    if len(nodes) == len(cycle.snapshot.nodes):
        nodes = nodes[start:] + nodes[:start]
    return _search(cycle, plan, nodes, enough)


def _search(cycle: _Cycle, plan: _PreparedFilters, nodes: Sequence[NodeInfo], enough: int) -> _Search:
    passed = [_without_reasons(name, Code.SUCCESS) for name, _ in plan.checks]
    all_passed = (*passed, *plan.skipped)
    checks = timed(plan.checks, cycle.meter)
    nominated = cycle.snapshot.nominated
    search = _Search([], [])
    for node in nodes:
        refusal = None
        if node.name in nominated:
            refusal = first_refusal_with_nominated(cycle.pod, node, checks, nominated[node.name])
        refusal = refusal or first_refusal(node, checks)
        if refusal is None:
            search.verdicts.append(NodeVerdict(node.name, all_passed))
            search.feasible.append(node)
            if len(search.feasible) == enough:
                break
            continue
        index, status = refusal
        verdict = FilterVerdict(checks[index][0], status.code.value, status.reasons)
        if not status.code.refuses or status.code is Code.ERROR:  # a filter may only accept or reject
            search.error = replace(verdict, code=Code.ERROR.value)
            search.verdicts.append(NodeVerdict(node.name, (*passed[:index], search.error)))
            return search
        rejected = len(search.verdicts) - len(search.feasible)
        remedies = remedies_for(node, plan.checks[index:]) if rejected < MAX_DIAGNOSED else ()
        search.verdicts.append(NodeVerdict(node.name, (*passed[:index], verdict), remedies=remedies))
    return search
