"""TaintToleration: NoSchedule and NoExecute taints reject Pods, PreferNoSchedule taints make a node less preferred.

Filter: the first untolerated NoSchedule or NoExecute taint rejects the node. Score: the number of untolerated
PreferNoSchedule taints, reversed so that the fewest scores 100. Since v1.35 the message no longer names the taint
(kubernetes/kubernetes#134740). Tolerations with Gt and Lt count only behind their feature gate. Source: kube-scheduler
``plugins/tainttoleration``.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from orrery.machinery.objects import Document
from orrery.machinery.workloads.tolerations import (
    COMPARISON_GATE,
    NO_EXECUTE,
    NO_SCHEDULE,
    PREFER_NO_SCHEDULE,
    in_effect,
    tolerates,
    untolerated,
)
from orrery.scheduler.changes import NODE, UNSCHEDULED_POD, Action, ClusterEvent
from orrery.scheduler.framework import (
    SUCCESS,
    EventHint,
    FilterCheck,
    FilterPlugin,
    ScorePlugin,
    Scorer,
    Status,
    default_normalize,
    unresolvable,
)
from orrery.scheduler.release import Release
from orrery.scheduler.remedies import Remedy, distinct, remedy
from orrery.scheduler.reporting.describe import taint_text
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo, Snapshot

REASONS: tuple[tuple[Release, str], ...] = (
    ((1, 35), "node(s) had untolerated taint(s)"),
    ((1, 24), "node(s) had untolerated taint {{{key}: {value}}}"),
    ((0, 0), "node(s) had taint {{{key}: {value}}}, that the pod didn't tolerate"),
)
"""The reason since each release."""
HARD = (NO_SCHEDULE, NO_EXECUTE)

_KUBERNETES = "node.kubernetes.io/"
_CORDONED = _KUBERNETES + "unschedulable"
_LOST = (_KUBERNETES + "not-ready", _KUBERNETES + "unreachable")
_STRAINED = tuple(_KUBERNETES + each for each in (
    "memory-pressure", "disk-pressure", "pid-pressure", "network-unavailable",
))


class TaintCheck(FilterCheck):
    """``reason``: one of ``REASONS``."""

    __slots__ = ("reason", "tolerations")
    is_local = True
    minds_pods = False

    def __init__(self, tolerations: list[Document], reason: str) -> None:
        self.tolerations = tolerations
        self.reason = reason

    def filter(self, node: NodeInfo) -> Status:
        return self.verdict(node.taints) if node.taints else SUCCESS

    def verdict(self, taints: Iterable[Document]) -> Status:
        """The status for these taints."""
        taint = untolerated(taints, self.tolerations, HARD)
        if taint is None:
            return SUCCESS
        return unresolvable(self.reason.format(key=taint.get("key") or "", value=taint.get("value") or ""))

    def remedies(self, node: NodeInfo) -> Sequence[Remedy]:
        against = (taint for taint in node.taints if untolerated((taint,), self.tolerations, HARD) is not None)
        return distinct(_remedy(taint) for taint in against)


def _remedy(taint: Document) -> Remedy:
    """Taints that Kubernetes set go away with their cause; others have to be tolerated."""
    key = taint.get("key", "")
    if key == _CORDONED:
        return remedy("uncordon")
    if key in _LOST:
        return remedy("recover")
    if key in _STRAINED:
        return remedy("relieve", taint=key)
    return remedy("tolerate", taint=taint_text(taint))


class _Scorer(Scorer):
    __slots__ = ("tolerations",)

    def __init__(self, tolerations: list[Document]) -> None:
        self.tolerations = [each for each in tolerations if each.get("effect") in (None, "", PREFER_NO_SCHEDULE)]

    def score(self, node: NodeInfo) -> int:
        return sum(
            1
            for taint in node.taints
            if taint.get("effect") == PREFER_NO_SCHEDULE
            and not any(tolerates(each, taint) for each in self.tolerations)
        )

    def normalize(self, scores: list[int]) -> list[int]:
        return default_normalize(scores, reverse=True)


class TaintToleration(FilterPlugin, ScorePlugin):
    """Rejects nodes with untolerated taints; prefers those with the fewest soft ones."""

    name = "TaintToleration"
    weight = 3
    points = ("Filter", "PreScore", "Score", "NormalizeScore")

    def __init__(self) -> None:
        self.reason = REASONS[0][1]
        self.compares = False

    def set_feature_gates(self, enabled: frozenset[str]) -> None:
        self.compares = COMPARISON_GATE in enabled

    def tolerations_of(self, pod: PodInfo) -> list[Document]:
        """The Pod's tolerations that count."""
        return in_effect(pod.tolerations, self.compares)

    def as_of(self, release: Release) -> None:
        self.reason = next(reason for since, reason in REASONS if release >= since)

    def pre_filter(self, pod: PodInfo, snapshot: Snapshot) -> TaintCheck:
        return TaintCheck(self.tolerations_of(pod), self.reason)

    def pre_score(self, pod: PodInfo, snapshot: Snapshot, feasible: Sequence[NodeInfo]) -> Scorer | Status:
        return _Scorer(self.tolerations_of(pod))

    def hints(self) -> Sequence[EventHint]:
        return (
            EventHint(NODE, Action.ADD | Action.UPDATE_TAINTS, self._node_became_tolerable),
            EventHint(UNSCHEDULED_POD, Action.UPDATE_TOLERATIONS, lambda pod, event: True),
        )

    def _node_became_tolerable(self, pod: PodInfo, event: ClusterEvent) -> bool:
        def refused(node: Document | None) -> bool:
            taints = (node.get("spec") or {}).get("taints") or () if node else ()
            return node is None or untolerated(taints, self.tolerations_of(pod), HARD) is not None

        return refused(event.old) and not refused(event.new)
