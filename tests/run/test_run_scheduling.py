"""The scheduling records for the page are small, and every decision is complete and sent once."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import kube

from orrery.records.scheduling import DecisionRecord
from orrery.run.facts.scheduling.decisions import decision_record
from orrery.scheduler import schedule
from orrery.scheduler.decision import Decision
from orrery.scheduler.events import SchedulerStarted, SchedulingDecision
from orrery.scheduler.node_verdict import FilterVerdict, PluginScore
from orrery.scheduler.plugins import default_framework
from orrery.scheduler.reporting.describe import constraints_of, requests_of
from orrery.scheduler.reporting.excerpt import refusal_counts, summary_of
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import PodInfo

Object = dict[str, Any]
LARGEST_BYTES = 8_500
"""A decision over fifty nodes on the wire, before the websocket compresses it."""


def a_pod(**spec: Any) -> PodInfo:
    container = kube.container(resources={"requests": {"cpu": "1", "memory": "512Mi"}})
    return PodInfo(kube.pod("web-5d9c7b5f4c-x2x7l", container, metadata={"uid": "u"}, **spec))


def a_decision(pod: PodInfo, cpus: list[str], **labels: str) -> SchedulingDecision:
    cache = Cache()
    for number, cpu in enumerate(cpus):
        name = f"worker-{number + 1}"
        allocatable = {"cpu": cpu, "memory": "8Gi", "pods": "110"}
        cache.set_node(kube.node(name, metadata={"labels": labels}, status={"allocatable": allocatable}))
    decision = schedule(pod, cache.snapshot(), default_framework(), _First())
    event = SchedulingDecision(
        pod=pod.key, uid=pod.uid, attempts=1, began_ns=0, priority=0, requests=requests_of(pod),
        constraints=constraints_of(pod), refusals=refusal_counts(summary_of(decision.nodes)), ties=len(decision.tied),
        **{name: getattr(decision, name) for name in Decision.__slots__ if name in SchedulingDecision.__slots__
           and name not in ("pod", "uid")},
    )
    event.source, event.id, event.time_ns, event.flow = "cp-1/kube-scheduler", 9, 10, 3
    return event


class _First:
    def below(self, bound: int, /) -> int:
        return 0


def a_record(event: SchedulingDecision) -> DecisionRecord:
    framework = default_framework()
    weights = tuple(framework.weights.items())
    return decision_record(event, SchedulerStarted(profile="p", points=framework.points, weights=weights, hints=()))


def test_the_record_of_a_decision_over_fifty_nodes_is_small() -> None:
    chosen = a_record(a_decision(a_pod(), [str(2 + number % 7) for number in range(50)]))
    assert chosen.selected is not None
    assert len(chosen.model_dump_json()) < LARGEST_BYTES
    refused = a_record(a_decision(a_pod(nodeSelector={"zone": "a"}), [f"{100 + number}m" for number in range(50)]))
    assert refused.selected is None
    assert len(refused.refusals) == 1
    assert len(refused.model_dump_json()) < 2 * LARGEST_BYTES


def test_plugin_columns_follow_the_scheduling_cycle_and_show_skipped_plugins() -> None:
    record = a_record(a_decision(a_pod(), ["2", "4"]))
    assert [(each.plugin, each.skipped) for each in record.filters] == [
        ("NodeUnschedulable", False), ("NodeName", False), ("TaintToleration", False), ("NodeAffinity", True),
        ("NodePorts", True), ("NodeResourcesFit", False), ("VolumeRestrictions", True), ("NodeVolumeLimits", True),
        ("VolumeBinding", True), ("VolumeZone", True), ("PodTopologySpread", True), ("InterPodAffinity", True),
        ("DynamicResources", True),
    ]
    assert [each.plugin for each in record.scorers if each.skipped] == [
        "NodeAffinity", "VolumeBinding", "PodTopologySpread", "InterPodAffinity", "DynamicResources",
    ]
    ran = [each for each in record.scorers if not each.skipped]
    for node in record.nodes:
        assert len(node.raw) == len(node.normalized) == len(node.weighted) == len(ran)
        assert node.total == sum(node.weighted)
        assert node.weighted == tuple(n * each.weight for n, each in zip(node.normalized, ran, strict=True))


def test_scores_of_extenders_come_after_the_plugins() -> None:
    event, url = a_decision(a_pod(), ["4", "8"]), "http://worker-1:8888/scheduler"
    event.nodes = tuple(
        replace(node, scores=(*node.scores, PluginScore(url, 9, 90, 5, 450)), total=(node.total or 0) + 450)
        for node in event.nodes
    )
    record = a_record(event)
    assert (record.scorers[-1].plugin, record.scorers[-1].weight, record.scorers[-1].skipped) == (url, 5, False)
    assert all(sum(node.weighted) == node.total and node.raw[-1] == 9 for node in record.nodes)


def test_nodes_with_the_same_refusal_share_one_entry() -> None:
    record = a_record(a_decision(a_pod(), ["500m", "500m", "750m"]))
    assert [node.refusal for node in record.nodes] == [0, 0, 0]
    assert record.refusals[0].reasons == ("Insufficient cpu",)
    assert [record.remedies[index].arguments["amount"] for node in record.nodes for index in node.remedies] == [
        500, 500, 250,
    ]
    assert record.way_in is not None
    assert (record.way_in.node, record.way_in.nodes) == ("worker-3", 3)


def test_filters_that_did_not_run_because_of_pre_filter_have_not_passed() -> None:
    fields = {"key": "metadata.name", "operator": "In", "values": ["worker-2"]}
    required = {"nodeSelectorTerms": [{"matchFields": [fields]}]}
    pod = a_pod(affinity={"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": required}})
    refusals = a_record(a_decision(pod, ["4", "500m"])).refusals
    assert {each.plugin: each.in_advance for each in refusals} == {"NodeAffinity": True, "NodeResourcesFit": False}


def test_the_current_pod_is_described_by_its_requests_and_constraints() -> None:
    term = {"matchExpressions": [{"key": "zone", "operator": "In", "values": ["a", "b"]}]}
    required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}}
    tolerations = [
        {"key": "dedicated", "value": "db", "effect": "NoSchedule"},
        {"key": "node.kubernetes.io/not-ready", "operator": "Exists", "tolerationSeconds": 300, "effect": "NoExecute"},
    ]
    pod = a_pod(nodeSelector={"disk": "ssd"}, affinity={"nodeAffinity": required}, tolerations=tolerations)
    record = a_record(a_decision(pod, ["2"]))
    assert [(each.resource, each.amount) for each in record.requests] == [("cpu", "1"), ("memory", "512Mi")]
    assert [(each.field, each.text) for each in record.constraints] == [
        ("nodeSelector", "disk=ssd"), ("required", "zone in (a, b)"), ("toleration", "dedicated=db:NoSchedule"),
    ]


def test_an_extender_that_refuses_a_node_has_a_column_after_the_filters() -> None:
    event = a_decision(a_pod(), ["4", "4", "4"])
    refused = FilterVerdict("http://extender", "Unschedulable", ("no licence here",))
    *others, last = event.nodes
    event.nodes = (*others, replace(last, filters=(*last.filters, refused), scores=(), total=None))
    event.refusals = refusal_counts(summary_of(event.nodes))
    record = a_record(event)
    assert (record.filters[-1].plugin, record.filters[-1].skipped) == ("http://extender", False)
    assert record.nodes[-1].refusal is not None
    assert record.refusals[record.nodes[-1].refusal].reasons == ("no licence here",)
