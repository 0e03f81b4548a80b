"""Which event requeues which Pod: one row per plugin and change, from kube-scheduler's EventsToRegister and hints.

Each row: the plugin that refused, the Pod, the change, and whether the Pod is tried again after it.
"""

from __future__ import annotations

from typing import Any

import pytest
from scheduler_objects import a_container, a_node, a_pod, taint

from orrery.scheduler.changes import (
    ASSIGNED_POD,
    NAMESPACE,
    UNSCHEDULED_POD,
    Action,
    ClusterEvent,
    node_change,
    object_change,
    pod_change,
)
from orrery.scheduler.plugins import default_framework
from orrery.scheduler.state.nodeinfo import PodInfo

Object = dict[str, Any]
ZONE = "topology.kubernetes.io/zone"
FRAMEWORK = default_framework()


def affinity(kind: str, **more: Any) -> Object:
    term = {"topologyKey": ZONE, "labelSelector": {"matchLabels": {"app": "db"}}, **more}
    return {kind: {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}


def spread(**more: Any) -> list[Object]:
    return [{"topologyKey": ZONE, "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule",
             "labelSelector": {"matchLabels": {"app": "web"}}, **more}]


def a_namespace(name: str, **labels: str) -> Object:
    return {"metadata": {"name": name, "labels": labels}}


def came(pod: Object) -> ClusterEvent:
    return pod_change(ASSIGNED_POD, None, pod)


def went(pod: Object) -> ClusterEvent:
    return pod_change(ASSIGNED_POD, pod, None)


def changed(old: Object, new: Object, resource: str = ASSIGNED_POD) -> ClusterEvent:
    return pod_change(resource, old, new)


WEB = a_pod("web", "1")
PORT = a_pod("web", containers=[a_container(ports=[{"containerPort": 80, "hostPort": 80}])])
SAME_PORT = a_pod("other", containers=[a_container(ports=[{"containerPort": 8080, "hostPort": 80}])], node="n")
OTHER_PORT = a_pod("other", containers=[a_container(ports=[{"containerPort": 80, "hostPort": 81}])], node="n")
NEAR, FAR = a_pod("web", affinity=affinity("podAffinity")), a_pod("web", affinity=affinity("podAntiAffinity"))
LONER = a_pod("far", node="n", affinity=affinity("podAntiAffinity"))
DB, PLAIN = a_pod("db", node="n", labels={"app": "db"}), a_pod("plain", node="n")
SPREAD = a_pod("web", labels={"app": "web"}, topologySpreadConstraints=spread())
KIND = a_pod("w", node="n", labels={"app": "web"})
ELSEWHERE = a_pod("w", node="n", namespace="b", labels={"app": "web"})
SELECTIVE = a_pod("web", affinity=affinity("podAffinity", namespaceSelector={"matchLabels": {"team": "a"}}))
TAINTED = a_node("n", taints=[taint("key")])
TOLERANT = a_pod("web", tolerations=[{"key": "key", "operator": "Exists"}])
PICKY = a_pod("web", nodeSelector={"disk": "ssd"})
GATED = a_pod("web", schedulingGates=[{"name": "example.com/gate"}])
HALF = a_pod("other", "1", node="n")

ROWS: list[tuple[str, Object, ClusterEvent, bool]] = [
    # NodeResourcesFit
    ("NodeResourcesFit", WEB, went(HALF), True),
    ("NodeResourcesFit", WEB, came(HALF), False),
    ("NodeResourcesFit", WEB, changed(a_pod("o", "2", node="n"), a_pod("o", "1", node="n")), True),
    ("NodeResourcesFit", WEB, changed(a_pod("o", "1", node="n"), a_pod("o", "2", node="n")), False),
    ("NodeResourcesFit", WEB, changed(a_pod("o", memory="2Gi", node="n"), a_pod("o", memory="1Gi", node="n")), False),
    ("NodeResourcesFit", WEB, node_change(None, a_node("n", "2")), True),
    ("NodeResourcesFit", WEB, node_change(None, a_node("n", "500m")), False),
    ("NodeResourcesFit", WEB, node_change(a_node("n", "2"), a_node("n", "3")), True),
    ("NodeResourcesFit", WEB, node_change(a_node("n", "3"), a_node("n", "2")), False),
    ("NodeResourcesFit", WEB, node_change(a_node("n", "2"), a_node("n", "2", memory="16Gi")), False),
    ("NodeResourcesFit", WEB, node_change(a_node("n", "2"), a_node("n", "2", pods="200")), True),
    ("NodeResourcesFit", WEB, node_change(a_node("n", "2"), None), False),
    ("NodeResourcesFit", WEB, node_change(a_node("n", "2"), a_node("n", "2", labels={"a": "b"})), False),
    # NodePorts
    ("NodePorts", PORT, went(SAME_PORT), True),
    ("NodePorts", PORT, went(OTHER_PORT), False),
    ("NodePorts", PORT, came(SAME_PORT), False),
    ("NodePorts", PORT, node_change(None, a_node("n")), True),
    # TaintToleration, NodeUnschedulable
    ("TaintToleration", WEB, node_change(TAINTED, a_node("n")), True),
    ("TaintToleration", WEB, node_change(a_node("n"), TAINTED), False),
    ("TaintToleration", WEB, node_change(TAINTED, a_node("n", taints=[taint("another")])), False),
    ("TaintToleration", WEB, node_change(None, TAINTED), False),
    ("TaintToleration", TOLERANT, node_change(None, TAINTED), True),
    ("TaintToleration", TOLERANT, changed(WEB, TOLERANT, UNSCHEDULED_POD), True),
    ("TaintToleration", WEB, changed(WEB, a_pod("web", "2"), UNSCHEDULED_POD), False),
    ("NodeUnschedulable", WEB, node_change(a_node("n", unschedulable=True), a_node("n")), True),
    ("NodeUnschedulable", WEB, node_change(a_node("n"), a_node("n", unschedulable=True)), False),
    # NodeAffinity, NodeName
    ("NodeAffinity", PICKY, node_change(a_node("n"), a_node("n", labels={"disk": "ssd"})), True),
    ("NodeAffinity", PICKY, node_change(a_node("n"), a_node("n", labels={"disk": "hdd"})), False),
    ("NodeAffinity", PICKY, node_change(None, a_node("n")), False),
    ("NodeAffinity", PICKY, node_change(TAINTED, a_node("n")), False),
    ("NodeName", a_pod("web", node="n"), node_change(None, a_node("n")), True),
    ("NodeName", a_pod("web", node="n"), node_change(None, a_node("m")), False),
    # InterPodAffinity
    ("InterPodAffinity", NEAR, came(DB), True),
    ("InterPodAffinity", NEAR, came(PLAIN), False),
    ("InterPodAffinity", NEAR, went(DB), False),
    ("InterPodAffinity", NEAR, changed(PLAIN, a_pod("plain", node="n", labels={"app": "db"})), True),
    ("InterPodAffinity", FAR, went(DB), True),
    ("InterPodAffinity", FAR, went(PLAIN), False),
    ("InterPodAffinity", FAR, came(DB), False),
    ("InterPodAffinity", a_pod("db2", labels={"app": "db"}), went(LONER), True),
    ("InterPodAffinity", NEAR, node_change(None, a_node("n", labels={ZONE: "a"})), True),
    ("InterPodAffinity", NEAR, node_change(None, a_node("n")), False),
    ("InterPodAffinity", NEAR, node_change(a_node("n", labels={ZONE: "a"}), a_node("n", labels={ZONE: "b"})), True),
    ("InterPodAffinity", SELECTIVE, object_change(NAMESPACE, a_namespace("b"), a_namespace("b", team="a")), True),
    ("InterPodAffinity", SELECTIVE, object_change(NAMESPACE, a_namespace("b"), a_namespace("b", team="b")), False),
    ("InterPodAffinity", SELECTIVE, object_change(NAMESPACE, None, a_namespace("b", team="a")), True),
    ("InterPodAffinity", NEAR, object_change(NAMESPACE, a_namespace("b"), a_namespace("b", team="a")), False),
    # PodTopologySpread
    ("PodTopologySpread", SPREAD, went(KIND), True),
    ("PodTopologySpread", SPREAD, came(KIND), True),
    ("PodTopologySpread", SPREAD, went(ELSEWHERE), False),
    ("PodTopologySpread", SPREAD, went(PLAIN), False),
    ("PodTopologySpread", SPREAD, node_change(None, a_node("n", labels={ZONE: "a"})), True),
    ("PodTopologySpread", SPREAD, node_change(a_node("n", labels={ZONE: "a"}), None), True),
    ("PodTopologySpread", SPREAD, node_change(None, a_node("n")), False),
    # SchedulingGates
    ("SchedulingGates", GATED, changed(GATED, WEB, UNSCHEDULED_POD), True),
    ("SchedulingGates", GATED, changed(GATED, a_pod("web", labels={"a": "b"}), UNSCHEDULED_POD), True),
    ("SchedulingGates", GATED, node_change(None, a_node("n")), False),
]


@pytest.mark.parametrize(("plugin", "pod", "event", "wakes"), ROWS,
                         ids=[f"{row[0]}-{row[2].label}-{place}" for place, row in enumerate(ROWS)])
def test_an_event_requeues_only_the_pods_it_may_help(
    plugin: str, pod: Object, event: ClusterEvent, wakes: bool
) -> None:
    assert FRAMEWORK.may_cure(PodInfo(pod), (plugin,), event) is wakes
    if wakes:
        assert FRAMEWORK.concerns((plugin,), event)


@pytest.mark.parametrize(("old", "new"), [
    (a_node("n"), {**a_node("n"), "status": {**a_node("n")["status"], "conditions": [{"type": "Ready"}]}}),
    (a_node("n"), {**a_node("n"), "metadata": {**a_node("n")["metadata"], "annotations": {"a": "b"}}}),
])
def test_a_node_heartbeat_requeues_no_pod(old: Object, new: Object) -> None:
    assert node_change(old, new).actions is Action.NONE


def test_a_pod_status_update_requeues_no_pod() -> None:
    running = {**DB, "status": {"phase": "Running"}}
    assert changed(DB, running).actions is Action.NONE


def test_only_label_changes_of_a_namespace_are_events() -> None:
    annotated = {"metadata": {"name": "b", "labels": {}, "annotations": {"a": "b"}}}
    assert object_change(NAMESPACE, a_namespace("b"), annotated).actions is Action.NONE


def test_every_plugin_that_can_refuse_has_event_hints() -> None:
    silent = [plugin.name for plugin in (*FRAMEWORK.filters, *FRAMEWORK.gates) if not FRAMEWORK.hints[plugin.name]]
    assert silent == []
