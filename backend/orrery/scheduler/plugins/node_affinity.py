"""NodeAffinity: requires and prefers nodes by their labels.

Filter: ``nodeSelector`` and the required node affinity must match. If every term of the latter names nodes by
``metadata.name``, other nodes are not checked at all (PreFilterResult). Score: the sum of the weights of matching
preferred terms, scaled so that the highest is 100. A profile may add an affinity to every Pod (``addedAffinity``),
which is checked first and has its own reason. Source: kube-scheduler ``plugins/nodeaffinity``; the documentation page
"Assigning Pods to Nodes".
"""

from __future__ import annotations

from collections.abc import Sequence

from orrery.machinery.objects import Document
from orrery.scheduler.changes import NODE, Action, ClusterEvent
from orrery.scheduler.framework import (
    SKIP,
    SUCCESS,
    EventHint,
    FilterCheck,
    FilterPlugin,
    ScorePlugin,
    Scorer,
    Status,
    default_normalize,
    failure,
    unresolvable,
)
from orrery.scheduler.pod_requirements.node_selector import (
    pod_matches_node,
    preference_problem,
    preferred_terms,
    required_terms,
    term_matches,
)
from orrery.scheduler.remedies import Remedy, remedy
from orrery.scheduler.remedies.label_changes import ways_to_match
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo, Snapshot

REASON = "node(s) didn't match Pod's node affinity/selector"
REASON_ENFORCED = "node(s) didn't match scheduler-enforced node affinity"
REASON_CONFLICT = "pod affinity terms conflict"


class _Check(FilterCheck):
    """``added``: the profile's affinity, written as a Pod's spec."""

    __slots__ = ("added", "nodes", "spec")
    is_local = True
    minds_pods = False

    def __init__(self, spec: Document, added: Document, nodes: tuple[str, ...] | None) -> None:
        self.spec = spec
        self.added = added
        self.nodes = nodes

    def filter(self, node: NodeInfo) -> Status:
        if self.added and not pod_matches_node(self.added, node.name, node.labels):
            return unresolvable(REASON_ENFORCED)
        return SUCCESS if pod_matches_node(self.spec, node.name, node.labels) else unresolvable(REASON)

    def remedies(self, node: NodeInfo) -> Sequence[Remedy]:
        enforced = (
            remedy("allow-by-scheduler") if each.kind == "allow-node" else each
            for each in ways_to_match(self.added, node)
        )
        return (*enforced, *ways_to_match(self.spec, node))


class _Scorer(Scorer):
    __slots__ = ("preferences",)

    def __init__(self, preferences: list[tuple[int, Document]]) -> None:
        self.preferences = preferences

    def score(self, node: NodeInfo) -> int:
        return sum(weight for weight, term in self.preferences if term_matches(term, node.name, node.labels))

    def normalize(self, scores: list[int]) -> list[int]:
        return default_normalize(scores)


class NodeAffinity(FilterPlugin, ScorePlugin):
    """Rejects nodes that do not match; prefers those with more weight. ``added_affinity`` applies to every Pod."""

    name = "NodeAffinity"
    weight = 2
    points = ("PreFilter", "Filter", "PreScore", "Score", "NormalizeScore")

    def __init__(self, *, added_affinity: Document | None = None) -> None:
        self.added: Document = {"affinity": {"nodeAffinity": added_affinity}} if added_affinity else {}
        self.demands = required_terms(self.added) is not None
        self.preferences = preferred_terms(self.added)

    def pre_filter(self, pod: PodInfo, snapshot: Snapshot) -> FilterCheck | Status:
        terms = required_terms(pod.spec)
        if terms is None and not self.demands and not pod.spec.get("nodeSelector"):
            return SKIP
        names = _named_nodes(terms or [])
        if names == ():
            return unresolvable(REASON_CONFLICT, remedies=(remedy("drop-affinity"),))
        return _Check(pod.spec, self.added, names)

    def pre_score(self, pod: PodInfo, snapshot: Snapshot, feasible: Sequence[NodeInfo]) -> Scorer | Status:
        preferences = self.preferences + preferred_terms(pod.spec)
        if not preferences:
            return SKIP
        problem = preference_problem(pod.spec)
        return failure(problem) if problem else _Scorer(preferences)

    def hints(self) -> Sequence[EventHint]:
        return (EventHint(NODE, Action.ADD | Action.UPDATE_LABELS, self._node_came_to_match),)

    def _node_came_to_match(self, pod: PodInfo, event: ClusterEvent) -> bool:
        return self._matches(pod, event.new) and not self._matches(pod, event.old)

    def _matches(self, pod: PodInfo, node: Document | None) -> bool:
        if node is None:
            return False
        name, labels = node["metadata"]["name"], node["metadata"].get("labels") or {}
        return pod_matches_node(self.added, name, labels) and pod_matches_node(pod.spec, name, labels)


def _named_nodes(terms: list[Document]) -> tuple[str, ...] | None:
    """The nodes named by ``metadata.name``, if every term names some; otherwise None. Empty if the names contradict
    each other in every term."""
    found: dict[str, None] = {}
    for term in terms:
        named: list[str] | None = None
        for requirement in term.get("matchFields") or ():
            if requirement.get("key") == "metadata.name" and requirement.get("operator") == "In":
                values = requirement.get("values") or []
                named = list(values) if named is None else [name for name in named if name in values]
        if named is None:
            return None
        found.update(dict.fromkeys(named))
    return tuple(found) if terms else None
