"""The scheduler's trace events."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

import orjson

from orrery.kernel import TraceEvent, event
from orrery.kernel.trace import Plain, json_of, plain
from orrery.scheduler.decision import Preemption
from orrery.scheduler.node_verdict import NodeVerdict
from orrery.scheduler.remedies import CheapestFix
from orrery.scheduler.reporting.excerpt import RefusalCount

LISTED = 12
Pair = tuple[str, str]


@event("SchedulerStarted")
class SchedulerStarted(TraceEvent):
    """A profile: (extension point, plugins) in the order of the cycle, the weights of the scores, and for each filter
    the cluster events after which its Pods are retried, by Kubernetes' names."""

    profile: str
    points: tuple[tuple[str, tuple[str, ...]], ...]
    weights: tuple[tuple[str, int], ...]
    hints: tuple[tuple[str, tuple[str, ...]], ...]


@event("SchedulingDecision")
class SchedulingDecision(TraceEvent):
    """One scheduling cycle with all its reasons. ``selected`` is None if the Pod fits nowhere.

    ``nodes``: the results of the nodes that matter most (``reporting.excerpt``); ``refusals``: how many nodes gave each
    reason, over all nodes. ``tied``: the first of ``ties`` nodes that share the highest total. ``requests`` and
    ``constraints``: what the Pod requires, in words. ``began_ns``: the start of the cycle. For the other fields see
    ``Decision``.
    """

    pod: str
    uid: str
    selected: str | None
    nodes: tuple[NodeVerdict, ...]
    refusals: tuple[RefusalCount, ...]
    all_nodes: int
    evaluated: int
    feasible: int
    tied: tuple[str, ...]
    ties: int
    attempts: int
    message: str
    began_ns: int
    priority: int
    requests: tuple[Pair, ...]
    constraints: tuple[Pair, ...]
    skipped: tuple[Pair, ...]
    refused_by: tuple[str, ...]
    failed: bool
    way_in: CheapestFix | None
    preemption: Preemption | None = None
    nominated: str | None = None
    profile: str = "default-scheduler"
    recorded: str = ""

    @property
    def is_restored(self) -> bool:
        """Whether the node comes from a stored run instead of the scores."""
        return self.recorded == self.selected

    def line(self, plain: Plain = plain) -> bytes:
        """The same line as for any event. Filters and scores that nodes share are encoded once."""
        texts: dict[int, orjson.Fragment] = {}

        def text(part: object) -> orjson.Fragment:
            if id(part) not in texts:
                texts[id(part)] = orjson.Fragment(json_of(part, plain))
            return texts[id(part)]

        nodes: Any = [
            {"node": each.node, "filters": text(each.filters), "scores": text(each.scores), "total": each.total,
             "remedies": each.remedies}
            for each in self.nodes
        ]
        return TraceEvent.line(replace(self, nodes=nodes), plain)


@event("BindingPhase")
class BindingPhase(TraceEvent):
    """A step between a decision and its binding, or back: Reserve, Permit, WaitOnPermit, PreBind, Unreserve, PostBind.
    Emitted only if plugins of the profile have something to do there.

    ``code``: the status code, "" at the beginning of a step. ``plugin``, ``reasons``: of a status that is no success.
    ``plugins``: those that were called; on Permit those that wait, and for how many nanoseconds at most.
    """

    decision: int
    pod: str
    uid: str
    node: str
    point: str
    code: str
    plugin: str
    reasons: tuple[str, ...]
    plugins: tuple[tuple[str, int], ...]


@event("PreemptionPhase")
class PreemptionPhase(TraceEvent):
    """``plugin`` evicts Pods for another: it has started (``state`` "begun"), finished ("done") or failed
    ("failed")."""

    decision: int
    pod: str
    uid: str
    node: str
    plugin: str
    victims: tuple[str, ...]
    state: str
    reason: str


@event("BindingRequested")
class BindingRequested(TraceEvent):
    """The scheduler asks the API server to bind a Pod. ``decision`` is the id of the decision's event."""

    decision: int
    pod: str
    uid: str
    node: str


@dataclass(slots=True)  # made often; frozen would take three times as long
class Waiting:
    """A Pod in the queue. ``due_ns``: the end of its back-off, or when it is retried although nothing has changed; 0 in
    the active queue. ``woken_by``: the event that brought it back, by Kubernetes' name."""

    pod: str
    uid: str
    priority: int
    attempts: int
    since_ns: int
    due_ns: int
    refused_by: tuple[str, ...]
    woken_by: str


@dataclass(slots=True)
class OnPermit:
    """A Pod that waits on Permit, and the latest end of each plugin's wait."""

    pod: str
    uid: str
    node: str
    since_ns: int
    until_ns: tuple[tuple[str, int], ...]


@event("QueueChanged")
class QueueChanged(TraceEvent):
    """The scheduling queue after a change: the first ``LISTED`` Pods of each part, in order.

    ``in_hand``: the Pod whose cycle is running. ``counts``: the number of active, back-off and unschedulable Pods.
    ``nominated``: (node, Pod) for each Pod that waits for room on a node. ``permits``: Pods that wait on Permit.
    """

    active: tuple[Waiting, ...]
    backoff: tuple[Waiting, ...]
    unschedulable: tuple[Waiting, ...]
    in_hand: Waiting | None
    counts: tuple[int, int, int]
    nominated: tuple[Pair, ...] = ()
    permits: tuple[OnPermit, ...] = ()


@event("BindingEnded")
class BindingEnded(TraceEvent):
    """The binding is stored, or has failed (``error``)."""

    pod: str
    uid: str
    node: str
    error: str
    decision: int
