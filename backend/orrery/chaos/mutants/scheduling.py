"""Bugs in the scheduler: its filters, scores, queue and cache."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Any

from orrery.chaos.mutants.mutant import Mutant, Planted, swap
from orrery.machinery.objects import put
from orrery.scheduler import cycle, framework, scoring
from orrery.scheduler.changes import ClusterEvent
from orrery.scheduler.columns.pod_groups import PodGroups
from orrery.scheduler.columns.table import IntColumn
from orrery.scheduler.framework import SUCCESS, Framework, Status
from orrery.scheduler.plugins import (
    default_preemption,
    image_locality,
    inter_pod_affinity,
    node_affinity,
    node_ports,
    node_resources_balanced_allocation,
    node_resources_fit,
    node_unschedulable,
    pod_topology_spread,
    taint_toleration,
)
from orrery.scheduler.pod_requirements.affinity_terms import AffinityTerm
from orrery.scheduler.pod_requirements.host_ports import host_ports
from orrery.scheduler.pod_requirements.node_selector import pod_matches_node, required_terms, term_matches
from orrery.scheduler.pod_requirements.per_template import Requirements, read_requirements
from orrery.scheduler.pod_requirements.spreading import Constraint
from orrery.scheduler.preemption import dry_runs
from orrery.scheduler.preemption import victims as preemption
from orrery.scheduler.preemption.victims import Cost, NodeVictims
from orrery.scheduler.queue import QueuedPod, SchedulingQueue
from orrery.scheduler.state import podinfo
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo


def fits_with_one_unit_missing() -> Planted:
    def filter(self: Any, node: NodeInfo) -> Status:
        self.requests = [(name, amount - 1) for name, amount in self.requests]
        status = right(self, node)
        self.requests = [(name, amount + 1) for name, amount in self.requests]
        return status

    right = node_resources_fit._Check.filter
    return swap(node_resources_fit._Check, filter=filter)


def pod_count_ignored() -> Planted:
    def filter(self: Any, node: NodeInfo) -> Status:
        status = right(self, node)
        return SUCCESS if status.reasons == ("Too many pods",) else status

    right = node_resources_fit._Check.filter
    return swap(node_resources_fit._Check, filter=filter)


def _with_reading(read: Callable[[dict[str, Any]], dict[str, Any]]) -> Planted:
    """Pods request what `read` makes of their spec."""

    def requirements_of(spec: dict[str, Any]) -> Requirements:
        requests, nonzero, _, written = read_requirements(read(spec))
        return requests, nonzero, host_ports(spec), written

    return swap(podinfo, requirements_of=requirements_of)


def sidecars_not_counted() -> Planted:
    def read(spec: dict[str, Any]) -> dict[str, Any]:
        inits = [each for each in spec.get("initContainers") or [] if each.get("restartPolicy") != "Always"]
        return {**spec, "initContainers": inits}

    return _with_reading(read)


def overhead_not_counted() -> Planted:
    return _with_reading(lambda spec: {**spec, "overhead": {}})


def execute_taints_ignored() -> Planted:
    return swap(taint_toleration, HARD=("NoSchedule",))


def cordon_ignored() -> Planted:
    return swap(node_unschedulable._Check, filter=lambda self, node: SUCCESS)


def all_affinity_terms_required() -> Planted:
    def matches(spec: Any, name: str, labels: Any) -> bool:
        terms = required_terms(spec)
        return right(spec, name, labels) and (
            not terms or all(term_matches(term, name, labels) for term in terms)
        )

    right = pod_matches_node
    return swap(node_affinity, pod_matches_node=matches)


def host_ports_compared_by_number_only() -> Planted:
    def clashes(wanted: Any, taken: Any) -> bool:
        return bool({port for *_, port in wanted} & {port for *_, port in taken})

    return swap(node_ports, clashes=clashes)


def skew_off_by_one() -> Planted:
    def skew(self: Any, place: int, value: str) -> int:
        return right(self, place, value) - 1

    right = pod_topology_spread.SpreadCheck._skew
    return swap(pod_topology_spread.SpreadCheck, _skew=skew)


def excluded_nodes_counted() -> Planted:
    return swap(Constraint, includes=lambda self, pod, node: True)


def spread_counts_all_namespaces() -> Planted:
    def count(self: Constraint, node: NodeInfo, namespace: str) -> int:
        return sum(1 for pod in node.pods.values() if self.selector.matches(pod.labels))

    return swap(Constraint, count=count)


def anti_affinity_one_way() -> Planted:
    def filter(self: Any, node: NodeInfo) -> Status:
        status = right(self, node)
        return SUCCESS if status.reasons == (inter_pod_affinity.UNWELCOME,) else status

    right = inter_pod_affinity._Check.filter
    return swap(inter_pod_affinity._Check, filter=filter)


def first_pod_of_its_group_refused() -> Planted:
    def is_near(self: Any, node: NodeInfo) -> bool:
        self.is_of_its_own_kind = False
        return right(self, node)

    right = inter_pod_affinity._Check._is_near
    return swap(inter_pod_affinity._Check, _is_near=is_near)


def namespaces_ignored() -> Planted:
    return swap(AffinityTerm, picks=lambda self, namespace, labels, known: self.selector.matches(labels))


def spread_refusal_unresolvable() -> Planted:
    return swap(pod_topology_spread, unschedulable=framework.unresolvable)


def weights_ignored() -> Planted:
    build = Framework.__init__

    def init(self: Framework, *arguments: Any, **options: Any) -> None:
        build(self, *arguments, **options)
        self.weights = dict.fromkeys(self.weights, 1)

    return swap(Framework, __init__=init)


def most_soft_taints_win() -> Planted:
    return swap(taint_toleration._Scorer, normalize=lambda self, scores: framework.default_normalize(scores))


def balance_without_the_pods_requests() -> Planted:
    def score(self: Any, node: NodeInfo) -> int:
        self.requests = [(name, min(asked, 1)) for name, asked in self.requests]
        return right(self, node)

    right = node_resources_balanced_allocation._Scorer.score
    return swap(node_resources_balanced_allocation._Scorer, score=score)


def image_spread_ignored() -> Planted:
    def score(self: Any, node: NodeInfo) -> int:
        self.image_nodes = dict.fromkeys(self.image_nodes, self.all_nodes)
        return right(self, node)

    right = image_locality._Scorer.score
    return swap(image_locality._Scorer, score=score)


def scores_not_normalized() -> Planted:
    def normalized(plugin: str, scorer: Any, raw: list[int], *rest: Any) -> list[int]:
        return [min(max(each, 0), 100) for each in raw]

    return swap(scoring, _normalized=normalized)


def assumed_pod_not_forgotten() -> Planted:
    """A failed binding leaves its Pod on the node."""

    def forget(self: Cache, uid: str) -> bool:
        return self._assumed.pop(uid, 0) is None

    return swap(Cache, forget=forget)


def deleted_pod_keeps_its_resources() -> Planted:
    def without_pod(self: NodeInfo, uid: str, generation: int) -> NodeInfo:
        left = right(self, uid, generation)
        return replace(left, load=self.load)

    right = NodeInfo.without_pod
    return swap(NodeInfo, without_pod=without_pod)


def no_retry_when_a_pod_is_deleted() -> Planted:
    def may_cure(self: Framework, pod: PodInfo, refused_by: Sequence[str], event: ClusterEvent) -> bool:
        return event.resource == "Node" and right(self, pod, refused_by, event)

    right = Framework.may_cure
    return swap(Framework, may_cure=may_cure)


def events_during_a_cycle_lost() -> Planted:
    def refuse(self: SchedulingQueue, item: QueuedPod, refused_by: Sequence[str], now: int) -> None:
        if item.pod.uid in self._in_flight:
            self._in_flight[item.pod.uid] = []
        right(self, item, refused_by, now)

    right = SchedulingQueue.refuse
    return swap(SchedulingQueue, refuse=refuse)


def priority_ignored() -> Planted:
    def activate(self: SchedulingQueue, item: QueuedPod) -> None:
        self._active.push(item, 0, item.since_ns)

    return swap(SchedulingQueue, _activate=activate)


def gates_ignored() -> Planted:
    return swap(Framework, gate=lambda self, pod: None)


def nominated_pods_ignored() -> Planted:
    return swap(cycle, first_refusal_with_nominated=lambda pod, node, checks, nominated: None)


def equal_priority_evicted() -> Planted:
    def dry_run(pod: PodInfo, *rest: Any) -> NodeVictims | Status:
        return right(PodInfo(put(pod.object, "spec", "priority", value=pod.priority + 1)), *rest)

    right = preemption.dry_run
    return swap(dry_runs, dry_run=dry_run)


def no_victim_reprieved() -> Planted:
    def dry_run(*arguments: Any) -> NodeVictims | Status:
        found = right(*arguments)
        if isinstance(found, Status):
            return found
        return replace(found, victims=found.victims + found.reprieved, reprieved=())

    right = preemption.dry_run
    return swap(dry_runs, dry_run=dry_run)


def most_expensive_victims_chosen() -> Planted:
    def dry_run(*arguments: Any) -> NodeVictims | Status:
        found = right(*arguments)
        if isinstance(found, Status):
            return found
        return replace(found, cost=Cost(*(-each for each in found.cost)))

    right = preemption.dry_run
    return swap(dry_runs, dry_run=dry_run)


def preemption_policy_never_ignored() -> Planted:
    return swap(default_preemption, NEVER="Seldom")


def column_not_refreshed() -> Planted:
    def refresh(self: IntColumn, nodes: list[NodeInfo], rows: list[int] | None) -> None:
        right(self, nodes, rows[:-1] if rows is not None else None)

    right = IntColumn.refresh
    return swap(IntColumn, refresh=refresh)


def column_counts_deleted_pods() -> Planted:
    def change(self: PodGroups, row: int, old: NodeInfo, new: NodeInfo) -> None:
        if len(new.pods) >= len(old.pods):
            right(self, row, old, new)

    right = PodGroups.change
    return swap(PodGroups, change=change)


_LIST = (
    (fits_with_one_unit_missing, "a Pod fits although one unit is missing"),
    (pod_count_ignored, "a node takes more Pods than it allows"),
    (sidecars_not_counted, "requests of sidecars are not counted"),
    (overhead_not_counted, "the overhead of a Pod is not counted"),
    (execute_taints_ignored, "NoExecute taints are ignored"),
    (cordon_ignored, "a cordoned node gets Pods"),
    (all_affinity_terms_required, "all terms of a node affinity must match instead of one"),
    (host_ports_compared_by_number_only, "host ports conflict although address or protocol differ"),
    (skew_off_by_one, "a domain may exceed maxSkew by one"),
    (excluded_nodes_counted, "nodes count although the inclusion policies exclude them"),
    (spread_counts_all_namespaces, "matching Pods in other namespaces count"),
    (anti_affinity_one_way, "the anti-affinity of existing Pods is ignored"),
    (first_pod_of_its_group_refused, "the first Pod with affinity to its own group is refused"),
    (namespaces_ignored, "an affinity term matches Pods in all namespaces"),
    (spread_refusal_unresolvable, "uneven spread is reported as unresolvable by preemption"),
    (weights_ignored, "all scores have the same weight"),
    (most_soft_taints_win, "the most PreferNoSchedule taints give the best score"),
    (balance_without_the_pods_requests, "the balance ignores the Pod's own requests"),
    (image_spread_ignored, "an image on a single node counts in full"),
    (scores_not_normalized, "scores are not normalized to 0..100"),
    (assumed_pod_not_forgotten, "a failed binding keeps its resources"),
    (deleted_pod_keeps_its_resources, "a deleted Pod keeps its resources"),
    (no_retry_when_a_pod_is_deleted, "waiting Pods are not retried when another Pod is deleted"),
    (events_during_a_cycle_lost, "events during a scheduling cycle cause no retry"),
    (priority_ignored, "the queue ignores priorities"),
    (nominated_pods_ignored, "resources reserved for a nominated Pod go to another"),
    (equal_priority_evicted, "Pods of the same priority are evicted"),
    (no_victim_reprieved, "all Pods with lower priority are evicted, even unnecessarily"),
    (most_expensive_victims_chosen, "preemption chooses the most expensive node"),
    (preemption_policy_never_ignored, "preemptionPolicy Never is ignored"),
    (column_not_refreshed, "one of the changed nodes keeps its old numbers"),
    (column_counts_deleted_pods, "a Pod that left its node is still counted in columns"),
    (gates_ignored, "a gated Pod is scheduled"),
)
_FIRST = {events_during_a_cycle_lost: 100, excluded_nodes_counted: 110}
MUTANTS = tuple(
    Mutant(plant, sentence, profile="scheduler", first=_FIRST.get(plant, 0)) for plant, sentence in _LIST
)
