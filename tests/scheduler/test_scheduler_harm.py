"""No harmful fixes: each test has a cluster in which a harmful change would help but must not be suggested."""

from __future__ import annotations

from typing import Any

import pytest
from scheduler_objects import a_container, a_pod, node, taint

from orrery.scheduler import Decision, explain

Object = dict[str, Any]
HOSTNAME = "kubernetes.io/hostname"
GPU = "example.com/gpu"


def fix_kinds(decision: Decision) -> list[str]:
    assert decision.selected is None
    return [change.kind for fix in decision.fixes for change in fix.changes]


def owned_by(kind: str, pod: Object, name: str = "shop") -> Object:
    owner = {"apiVersion": "apps/v1", "kind": kind, "name": name, "uid": f"{kind}-{name}", "controller": True}
    metadata = {**pod["metadata"], "ownerReferences": [owner]}
    return {**pod, "kind": "Pod", "metadata": metadata}


def fixes_if_moved(shop_pod: Object, *more: Object, priority: int = 0) -> list[str]:
    """The fixes for a Pod that fits only if the Pod ``there`` moves to the other node."""
    wanted = a_pod("wanted", "3", priority=priority, preemptionPolicy="Never")
    return fix_kinds(explain([node("small", "2"), node("large", "4"), shop_pod, *more], wanted))


def shop_pod(**spec: Any) -> Object:
    return owned_by("ReplicaSet", a_pod("shop-1", "2", node="large", labels={"app": "shop"}, **spec))


def test_a_fix_moves_a_pod_that_drain_would_evict() -> None:
    assert "pods-leave" in fixes_if_moved(shop_pod())


@pytest.mark.parametrize("other", [
    owned_by("DaemonSet", shop_pod()),
    owned_by("Node", shop_pod()),
    {**shop_pod(), "metadata": {**shop_pod()["metadata"], "ownerReferences": []}},
    {**shop_pod(), "metadata": {**shop_pod()["metadata"], "namespace": "kube-system"}},
    {**shop_pod(), "metadata": {**shop_pod()["metadata"], "annotations": {
        "cluster-autoscaler.kubernetes.io/safe-to-evict": "false",
    }}},
    shop_pod(priority=7),
    shop_pod(volumes=[{"name": "scratch", "emptyDir": {}}]),
], ids=["daemon", "static", "nobody's", "system", "annotated", "more important", "local data"])
def test_no_fix_moves_a_pod_that_drain_would_keep(other: Object) -> None:
    assert "pods-leave" not in fixes_if_moved(other)


@pytest.mark.parametrize(("least", "moved"), [(1, False), (0, True)])
def test_a_disruption_budget_protects_its_pods(least: int, moved: bool) -> None:
    budget = {
        "apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "shop", "namespace": "default"},
        "spec": {"minAvailable": least, "selector": {"matchLabels": {"app": "shop"}}},
    }
    assert ("pods-leave" in fixes_if_moved(shop_pod(), budget)) is moved


def test_a_pod_with_a_local_volume_is_not_moved() -> None:
    tie = {"required": {"nodeSelectorTerms": [{"matchExpressions": [
        {"key": HOSTNAME, "operator": "In", "values": ["large"]},
    ]}]}}
    volume = {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "v"},
              "spec": {"local": {"path": "/data"}, "nodeAffinity": tie}}
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "c", "namespace": "default"},
             "spec": {"volumeName": "v"}, "status": {"phase": "Bound"}}
    stateful = owned_by("StatefulSet", shop_pod(volumes=[{"name": "v", "persistentVolumeClaim": {"claimName": "c"}}]))
    assert "pods-leave" not in fixes_if_moved(stateful, volume, claim)


def test_a_daemon_set_pod_gets_a_higher_priority_and_not_another_node() -> None:
    pinned = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [
        {"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["large"]}]},
    ]}}}
    agent = owned_by("DaemonSet", a_pod("agent", "3", affinity=pinned), "agent")
    decision = explain([node("small", "2"), node("large", "4"), node("free", "8"), shop_pod()], agent)
    assert fix_kinds(decision)[0] == "raise-priority"
    assert {"allow-node", "drop-affinity", "add-node"}.isdisjoint(fix_kinds(decision))
    assert {fix.node for fix in decision.fixes} == {"large"}


def test_a_host_port_in_use_is_not_changed() -> None:
    port = [{"ports": [{"containerPort": 80, "hostPort": 80}]}]
    front = owned_by("DaemonSet", a_pod("front", node="a", containers=port), "front")
    assert fix_kinds(explain([node("a"), front], a_pod(containers=port))) == ["add-node"]


@pytest.mark.parametrize("key", [
    "node-role.kubernetes.io/control-plane", "node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable",
    "node.kubernetes.io/disk-pressure", "node.cloudprovider.kubernetes.io/uninitialized",
])
def test_taints_that_report_a_node_condition_are_neither_removed_nor_tolerated(key: str) -> None:
    decision = explain([node("a", taints=[taint(key)])], a_pod())
    assert {"tolerate", "relieve"}.isdisjoint(fix_kinds(decision))
    assert not any("taint" in command for fix in decision.fixes for command in fix.commands)


def test_the_fix_for_a_pressure_taint_is_to_resolve_the_pressure() -> None:
    decision = explain([node("a", taints=[taint("node.kubernetes.io/disk-pressure")])], a_pod())
    assert "Resolve disk-pressure on a." in [fix.sentence for fix in decision.fixes]


def test_a_node_is_not_uncordoned_while_it_is_drained() -> None:
    leaving = shop_pod()
    leaving["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
    cordoned = node("large", unschedulable=True)
    assert "uncordon" in fix_kinds(explain([cordoned, shop_pod()], a_pod()))
    assert "uncordon" not in fix_kinds(explain([cordoned, leaving], a_pod()))


@pytest.mark.parametrize(("labels", "wanted"), [
    ({}, {"topology.kubernetes.io/zone": "a"}), ({}, {"node.kubernetes.io/instance-type": "large"}),
    ({"disk": "hdd"}, {"disk": "ssd"}),
])
def test_no_fix_sets_a_label_to_a_false_value(labels: dict[str, str], wanted: dict[str, str]) -> None:
    decision = explain([node("a", labels=labels)], a_pod(nodeSelector=wanted))
    assert all(fix.at != "a" or "label" not in [each.kind for each in fix.changes] for fix in decision.fixes)


def test_the_architecture_selector_is_not_dropped() -> None:
    decision = explain([node("a", labels={"kubernetes.io/arch": "arm64"})], a_pod(nodeSelector={
        "kubernetes.io/arch": "s390x",
    }))
    assert "drop-selector" not in fix_kinds(decision)


@pytest.mark.parametrize(("kind", "dropped"), [("StatefulSet", False), ("ReplicaSet", True)])
def test_anti_affinity_of_a_stateful_set_is_not_dropped(kind: str, dropped: bool) -> None:
    apart = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
        {"topologyKey": HOSTNAME, "labelSelector": {"matchLabels": {"app": "shop"}}},
    ]}}
    second = owned_by(kind, a_pod("shop-2", labels={"app": "shop"}, affinity=apart))
    assert ("drop-anti-affinity" in fix_kinds(explain([node("large"), shop_pod()], second))) is dropped


@pytest.mark.parametrize(("container", "less"), [
    (a_container("2"), True),
    (a_container("5"), False),
    ({**a_container("2"), "resources": {"requests": {"cpu": "2"}, "limits": {"cpu": "2"}}}, False),
    ({**a_container("2"), "resources": {"requests": {"cpu": "2"}, "limits": {"cpu": "4"}}}, False),
], ids=["a little less", "next to nothing", "guaranteed", "below its limit"])
def test_requests_are_lowered_only_a_little(container: Object, less: bool) -> None:
    assert ("ask-less" in fix_kinds(explain([node("a", "1500m")], a_pod(containers=[container])))) is less


def test_a_device_request_is_not_dropped() -> None:
    decision = explain([node("a")], a_pod(containers=[a_container(requests={GPU: "1"})]))
    assert fix_kinds(decision) == ["install-device-plugin"], "another node without a device plugin would not help"
    busy = owned_by("ReplicaSet", a_pod("busy", node="a", containers=[a_container(requests={GPU: "1"})]))
    decision = explain([node("a", more={GPU: "1"}), busy], a_pod(containers=[a_container(requests={GPU: "1"})]))
    assert "add-node" in fix_kinds(decision)
    assert {"ask-none", "ask-less"}.isdisjoint(fix_kinds(decision))


# -- fixes suggested instead


def spread(**more: str) -> list[Object]:
    return [{"maxSkew": 1, "topologyKey": HOSTNAME, "whenUnsatisfiable": "DoNotSchedule",
             "labelSelector": {"matchLabels": {"app": "shop"}}, **more}]


def test_a_spread_constraint_can_ignore_tainted_nodes() -> None:
    closed = node("cp", taints=[taint("node-role.kubernetes.io/control-plane")])
    nodes = [closed, node("large"), shop_pod()]
    pod = a_pod(labels={"app": "shop"}, topologySpreadConstraints=spread())
    assert fix_kinds(explain(nodes, pod))[0] == "honor-taints"
    honored = a_pod(labels={"app": "shop"}, topologySpreadConstraints=spread(nodeTaintsPolicy="Honor"))
    assert explain(nodes, honored).selected == "large"


def test_if_a_local_volumes_node_is_gone_the_only_fix_is_to_bring_it_back() -> None:
    tie = {"required": {"nodeSelectorTerms": [{"matchExpressions": [
        {"key": HOSTNAME, "operator": "In", "values": ["old"]},
    ]}]}}
    volume = {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "v"},
              "spec": {"local": {"path": "/data"}, "nodeAffinity": tie}}
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "c", "namespace": "default"},
             "spec": {"volumeName": "v"}, "status": {"phase": "Bound"}}
    pod = a_pod(volumes=[{"name": "v", "persistentVolumeClaim": {"claimName": "c"}}])
    (fix,) = explain([node("a"), volume, claim], pod).fixes
    assert (fix.node, fix.changes[0].kind) == ("old", "return-node")


def test_the_fix_for_a_claim_without_a_class_is_a_default_storage_class() -> None:
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "c", "namespace": "default"},
             "spec": {"resources": {"requests": {"storage": "1Gi"}}}}
    decision = explain([node("a"), claim], a_pod(volumes=[{"name": "v", "persistentVolumeClaim": {"claimName": "c"}}]))
    assert decision.fixes[0].sentence.startswith("Create a default StorageClass with a provisioner")


def test_a_container_being_resized_keeps_its_resources_until_the_resize_ends() -> None:
    shrinking = a_pod("shrinking", "1", node="a")
    shrinking["status"] = {"containerStatuses": [{"name": "c", "allocatedResources": {"cpu": "3"}}]}
    decision = explain([node("a", "4"), {**shrinking, "kind": "Pod"}], a_pod(cpu="2"))
    assert fix_kinds(decision)[0] == "await-resize"
