"""Scheduling decisions as records: those of schedulers in the cluster, and those of the *Explain* view."""

from collections.abc import Container, Iterable, Sequence
from dataclasses import asdict
from typing import Any, Literal, cast

from orrery.records.scheduling import (
    Amount,
    CandidateView,
    ConstraintView,
    DecisionRecord,
    ExplainedPod,
    Filter,
    FixView,
    NodeVerdictView,
    ObjectEdit,
    PluginTime,
    PreemptionView,
    RefusalView,
    RemedyView,
    ScorerView,
    VictimView,
    WayInView,
)
from orrery.records.texts import localize
from orrery.scheduler.decision import Decision
from orrery.scheduler.decision import Preemption as Made
from orrery.scheduler.decision import Victim as Evicted
from orrery.scheduler.events import SchedulerStarted, SchedulingDecision
from orrery.scheduler.framework import Framework
from orrery.scheduler.node_verdict import NodeVerdict as Verdict
from orrery.scheduler.remedies import CheapestFix
from orrery.scheduler.remedies import Remedy as Found
from orrery.scheduler.remedies.fix import Fix
from orrery.scheduler.remedies.kinds import THE_NODE, is_advice, listed_remedies, text_of
from orrery.scheduler.reporting.excerpt import RefusalCount
from orrery.scheduler.reporting.trace_events import scheduler_started, scheduling_decision
from orrery.scheduler.reporting.why import why
from orrery.scheduler.state.nodeinfo import PodInfo


def decision_record(event: SchedulingDecision, profile: SchedulerStarted | None) -> DecisionRecord:
    """A decision of a scheduler in the cluster."""
    return DecisionRecord(
        **_shared_fields(event, profile), id=f"decision/{event.id}", event=event.id, flow=event.flow,
        began_ns=event.began_ns, time_ns=event.time_ns, scheduler=event.source, attempt=event.attempts,
    )


def explained_pod(
    pod: PodInfo, decision: Decision, framework: Framework | None, problems: Sequence[str]
) -> ExplainedPod:
    """A decision about objects that a user gave. ``framework``: of the profile that decided, if there is one."""
    profile = None if framework is None else scheduler_started(framework)
    return ExplainedPod(
        **_shared_fields(scheduling_decision(pod, decision), profile), why=localize(why(decision)),
        causes=tuple(localize(each.sentence) for each in decision.causes),
        fixes=tuple(_fix(each) for each in decision.fixes), problems=tuple(problems),
        gates=tuple(gate.get("name", "") for gate in pod.spec.get("schedulingGates") or ()),
        weights={} if framework is None else dict(framework.weights),
        timings=tuple(PluginTime(**asdict(each)) for each in decision.timings),
    )


def _fix(fix: Fix) -> FixView:
    return FixView(
        node=fix.node, changes=tuple(_remedy(each, fix.at) for each in fix.changes), commands=fix.commands,
        edits=tuple(
            ObjectEdit(kind=each.kind, namespace=each.namespace, name=each.name, old=each.old, new=each.new)
            for each in fix.edits
        ),
    )


def _shared_fields(event: SchedulingDecision, profile: SchedulerStarted | None) -> dict[str, Any]:
    """The fields of ``DecisionView``. What several nodes share is listed once."""
    filters = _filters(event, profile)
    in_advance = _rejected_in_advance(event, filters)
    refusals = {(each.plugin, each.code, each.reasons): place for place, each in enumerate(event.refusals)}
    remedies: dict[Found, int] = {}
    nodes = tuple(_node(verdict, len(event.nodes), refusals, remedies) for verdict in event.nodes)
    return {
        "pod": event.pod, "pod_uid": event.uid, "priority": event.priority,
        "gated": event.all_nodes == 0 and bool(event.refused_by),
        "requests": tuple(Amount(resource=name, amount=amount) for name, amount in event.requests),
        "constraints": tuple(ConstraintView(field=name, text=text) for name, text in event.constraints),
        "selected": event.selected, "failed": event.failed, "tied": event.tied, "ties": event.ties,
        "recorded": event.recorded, "message": event.message,
        "all_nodes": event.all_nodes, "evaluated": event.evaluated, "feasible": event.feasible,
        "filters": filters, "scorers": _scorers(event, profile),
        "refusals": tuple(_refusal(each, in_advance) for each in event.refusals),
        "remedies": tuple(_remedy(each) for each in remedies), "nodes": nodes, "refused_by": event.refused_by,
        "way_in": _way_in(event.way_in, event.nodes) if event.way_in and is_advice(event.way_in.remedies) else None,
        "victims": tuple(victim.pod for victim in event.preemption.victims) if event.preemption else (),
        "preemption": _preemption(event.preemption) if event.preemption else None,
        "nominated": event.nominated, "profile": event.profile,
    }


def _preemption(made: Made) -> PreemptionView:
    return PreemptionView(
        node=made.node, victims=_victims(made.victims), reprieved=_victims(made.reprieved),
        budget_violations=made.budget_violations,
        candidates=tuple(
            CandidateView(node=each.node, victims=_victims(each.victims), budget_violations=each.budget_violations,
                      why_not=each.why_not)
            for each in made.candidates
        ),
    )


def _victims(pods: Iterable[Evicted]) -> tuple[VictimView, ...]:
    return tuple(VictimView(pod=pod.pod, priority=pod.priority) for pod in pods)


def _rejected_in_advance(event: SchedulingDecision, filters: Iterable[Filter]) -> set[tuple[str, tuple[str, ...]]]:
    """(plugin, reasons) of rejections by PreFilter: such a node has one verdict, and not that of the first filter."""
    first = next((each.plugin for each in filters if not each.skipped), "")
    alone = (verdict.filters[0] for verdict in event.nodes if len(verdict.filters) == 1 and not verdict.passed)
    return {(only.plugin, only.reasons) for only in alone if only.plugin != first}


def _refusal(count: RefusalCount, in_advance: Container[tuple[str, tuple[str, ...]]]) -> RefusalView:
    code = cast(Literal["Unschedulable", "UnschedulableAndUnresolvable", "Error"], count.code)
    return RefusalView(
        plugin=count.plugin, code=code, reasons=count.reasons, nodes=count.nodes,
        in_advance=(count.plugin, count.reasons) in in_advance,
    )


def _node(
    verdict: Verdict, nodes: int, refusals: dict[tuple[str, str, tuple[str, ...]], int], remedies: dict[Found, int]
) -> NodeVerdictView:
    last = verdict.filters[-1]
    return NodeVerdictView(
        node=verdict.node, refusal=refusals.get((last.plugin, last.code, last.reasons)),
        remedies=tuple(remedies.setdefault(each, len(remedies)) for each in listed_remedies(verdict, nodes)),
        raw=tuple(each.raw for each in verdict.scores), normalized=tuple(each.normalized for each in verdict.scores),
        weighted=tuple(each.weighted for each in verdict.scores), total=verdict.total,
    )


def _filters(event: SchedulingDecision, profile: SchedulerStarted | None) -> tuple[Filter, ...]:
    """In the order of the cycle; extenders, which no profile names, come last."""
    seen = (each.plugin for verdict in event.nodes for each in verdict.filters)
    names = dict.fromkeys((*_called("Filter", profile), *seen))
    return tuple(Filter(plugin=name, skipped=("Filter", name) in event.skipped) for name in names)


def _scorers(event: SchedulingDecision, profile: SchedulerStarted | None) -> tuple[ScorerView, ...]:
    weights = {each.plugin: each.weight for verdict in event.nodes for each in verdict.scores}
    if not weights:
        return ()
    known = dict(profile.weights) if profile else {}
    names = dict.fromkeys((*_called("Score", profile), *weights))  # extenders come after the plugins
    return tuple(
        ScorerView(plugin=name, weight=weights.get(name, known.get(name, 1)), skipped=name not in weights)
        for name in names
    )


def _called(point: str, profile: SchedulerStarted | None) -> Iterable[str]:
    return next((plugins for name, plugins in profile.points if name == point), ()) if profile else ()


def _remedy(found: Found, node: str = THE_NODE) -> RemedyView:
    text = localize(text_of(found, node))
    return RemedyView(plugin=found.plugin, kind=found.kind, text=text, arguments=dict(found.arguments))


def _way_in(way: CheapestFix, nodes: Iterable[Verdict]) -> WayInView:
    kinds = [each.kind for each in way.remedies]
    alike = sum(1 for verdict in nodes if [each.kind for each in verdict.remedies] == kinds)
    return WayInView(
        node=way.node, remedies=tuple(_remedy(each, way.node) for each in way.remedies), nodes=max(alike, 1)
    )
