"""Profiles, decisions and the queue as trace events."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import islice
from typing import Any

from orrery.scheduler.binding.messages import scheduled_message
from orrery.scheduler.binding.permits import PodOnPermit
from orrery.scheduler.decision import Decision
from orrery.scheduler.events import LISTED, OnPermit, SchedulerStarted, SchedulingDecision, Waiting
from orrery.scheduler.framework import Framework
from orrery.scheduler.queue import QueuedPod, SchedulingQueue
from orrery.scheduler.reporting.describe import constraints_of, requests_of
from orrery.scheduler.reporting.excerpt import LISTED_NODES, excerpt, refusal_counts, summary_of
from orrery.scheduler.state.nodeinfo import PodInfo


def scheduler_started(framework: Framework) -> SchedulerStarted:
    """A profile."""
    hints = {name: [label for hint in hints for label in hint.labels] for name, hints in framework.hints.items()}
    return SchedulerStarted(
        profile=framework.profile,
        points=framework.points,
        weights=tuple(framework.weights.items()),
        hints=tuple((name, tuple(dict.fromkeys(labels))) for name, labels in hints.items() if labels),
    )


def scheduling_decision(pod: PodInfo, decision: Decision, attempts: int = 1, began_ns: int = 0) -> SchedulingDecision:
    """A decision, with the nodes that matter most."""
    selected = decision.selected
    summary = summary_of(decision.nodes)
    return SchedulingDecision(
        pod=decision.pod,
        uid=decision.uid,
        selected=selected,
        nodes=excerpt(decision.nodes, summary, selected),
        refusals=refusal_counts(summary),
        all_nodes=decision.all_nodes,
        evaluated=decision.evaluated,
        feasible=decision.feasible,
        tied=decision.tied[:LISTED_NODES],
        ties=len(decision.tied),
        attempts=attempts,
        message=decision.message if selected is None else scheduled_message(decision.pod, selected),
        began_ns=began_ns,
        priority=pod.priority,
        requests=requests_of(pod),
        constraints=constraints_of(pod),
        skipped=decision.skipped,
        refused_by=decision.refused_by,
        failed=decision.failed,
        way_in=decision.way_in,
        preemption=decision.preemption,
        nominated=decision.nominated,
        profile=pod.scheduler_name,
        recorded=decision.recorded,
    )


def queue_fields(queue: SchedulingQueue, in_hand: QueuedPod | None, permits: Sequence[PodOnPermit]) -> dict[str, Any]:
    """The fields of ``QueueChanged``."""
    active, backoff, unschedulable = queue.contents(LISTED)
    by_node = queue.nominator.by_node
    return {
        "active": tuple([_waiting(item) for item in active]),
        "backoff": tuple([_waiting(item, queue.backoff_ends_ns(item)) for item in backoff]),
        "unschedulable": tuple([_waiting(item, queue.retry_ns(item)) for item in unschedulable]),
        "in_hand": _waiting(in_hand) if in_hand is not None else None,
        "counts": queue.sizes(),
        "nominated": tuple(islice(((node, pod.key) for node, pods in by_node.items() for pod in pods), LISTED)),
        "permits": tuple([_on_permit(each) for each in permits[:LISTED]]),
    }


def _waiting(item: QueuedPod, due_ns: int = 0) -> Waiting:
    pod = item.pod
    return Waiting(
        pod.key, pod.uid, pod.priority, item.attempts, item.since_ns, due_ns, item.refused_by, item.woken_by
    )


def _on_permit(each: PodOnPermit) -> OnPermit:
    pending = tuple((plugin, each.until_ns[plugin]) for plugin in each.pending)
    return OnPermit(each.pod.key, each.pod.uid, each.pod.node_name, each.since_ns, pending)
