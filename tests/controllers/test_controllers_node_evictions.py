"""How controllers detect failed nodes and evict or collect their Pods: at which moment, at which rate, and when not."""

from typing import Any

import kube
import pytest
from memory_lab import at, condition
from sync_lab import SyncLab, deleting, node, pod

from orrery.controllers.garbage.pod_gc import PodGarbageCollector, surplus
from orrery.controllers.metrics import manager_metrics
from orrery.controllers.nodes import node_taints as taints
from orrery.controllers.nodes.node_ipam import NodeIpamController
from orrery.controllers.nodes.node_lifecycle import NodeLifecycleController
from orrery.controllers.nodes.node_ttl import ANNOTATION, NodeTtlController
from orrery.controllers.nodes.taint_eviction import TaintEvictionController
from orrery.kernel import SECOND
from orrery.machinery.objects import Document, annotations_of, name_of
from orrery.machinery.resources import NODES, PODS

BAD, WORSE = ({"key": key, "effect": "NoExecute"} for key in ("bad", "worse"))


def tolerating(name: str, **seconds: int | None) -> Document:
    limits = {key: {} if limit is None else {"tolerationSeconds": limit} for key, limit in seconds.items()}
    return pod(name, tolerations=[{"key": key, "operator": "Exists", **limit} for key, limit in limits.items()])


@pytest.mark.parametrize(("seconds", "evicted"), [
    ({}, [0]), ({"bad": 9}, [0]), ({"bad": 9, "worse": 5}, [5]), ({"bad": None, "worse": 1}, [1]),
    ({"bad": None, "worse": None}, []), ({"bad": 0, "worse": 5}, [0]), ({"bad": -5, "worse": 5}, [0]),
])
def test_a_pod_is_evicted_after_its_shortest_toleration(seconds: dict[str, Any], evicted: list[int]) -> None:
    lab = SyncLab(TaintEvictionController, node(taints=[BAD, WORSE]), tolerating("a", **seconds), pod("b", node="n2"))
    lab.run(60)
    assert [round(time) for time in lab.times("delete")] == evicted
    assert "Cancelling" not in str(lab.events("TaintManagerEviction"))
    if evicted:
        assert lab.condition(
            PODS, "a", "DisruptionTarget", "reason", "observedGeneration"
        ) == ("DeletionByTaintManager", 1)
        assert ("not tolerated" in lab.reports()[0][1]) == (evicted == [0])


def test_an_eviction_is_cancelled_with_its_taint_and_begins_anew_with_the_next() -> None:
    lab = SyncLab(TaintEvictionController, node(taints=[BAD]), tolerating("a", bad=10), tolerating("gone", bad=10))
    lab.run_to(5)
    lab.remove(PODS, "gone")
    lab.put(node())
    assert lab.events("TaintManagerEviction") == [
        f"Cancelling deletion of Pod default/{name}" for name in ("gone", "a")
    ]
    lab.run_to(20)
    lab.put(node(taints=[BAD]))
    lab.run(60)
    lab.remove(PODS, "a")
    assert lab.times("delete") == [30]
    assert lab.events("TaintManagerEviction")[2:] == ["Marking for deletion Pod default/a"]


@pytest.mark.parametrize(("change", "evicted"), [
    (tolerating("a", bad=3), [10]), (tolerating("a", bad=50), [10]), (tolerating("a", bad=None), []), (pod("a"), [2]),
])
def test_other_tolerations_do_not_move_a_planned_eviction_unless_they_have_no_time(
    change: Document, evicted: list[int]
) -> None:
    lab = SyncLab(TaintEvictionController, node(taints=[BAD]), tolerating("a", bad=10))
    lab.run_to(2)
    lab.put(change)
    lab.run(60)
    assert [round(time) for time in lab.times("delete")] == evicted


def test_a_pod_is_evicted_when_it_comes_to_a_tainted_node_or_the_node_appears() -> None:
    lab = SyncLab(TaintEvictionController, node(taints=[BAD]), pod("a", node=""), pod("b", node="n2"))
    lab.put(pod("a"))
    assert lab.writes("delete") == ["delete pods/a"]
    lab.put(node("n2", taints=[{**BAD, "effect": "NoSchedule"}]), node("n3", taints=[BAD]))
    assert lab.writes() == []
    lab.remove(NODES, "n2")
    lab.put(node("n2", taints=[BAD]))
    assert lab.writes("delete") == ["delete pods/b"]


@pytest.mark.parametrize(("ready", "not_ready", "state", "period_s"), [
    (0, 0, "Normal", 10), (1, 0, "Normal", 10), (0, 1, "FullDisruption", 10), (1, 2, "Normal", 10),
    (1, 3, "PartialDisruption", None), (9, 11, "PartialDisruption", None), (46, 54, "Normal", 10),
    (20, 30, "PartialDisruption", None), (20, 31, "PartialDisruption", 100),
])
def test_evictions_slow_down_or_stop_when_55_percent_of_a_zone_are_down(
    ready: int, not_ready: int, state: str, period_s: int | None
) -> None:
    assert taints.zone_state(ready, not_ready) == state
    assert taints.eviction_period_ns(ready, not_ready) == (period_s and period_s * SECOND)


def evicting(lab: SyncLab) -> list[str]:
    return [name_of(each) for each in lab.all(NODES) if taints.evicts(each["spec"].get("taints", []))]


def keep_alive(lab: SyncLab, *names: str) -> None:
    for name in names:
        lab.put(kube.thing("Lease", name, version="coordination.k8s.io/v1", namespace="kube-node-lease",
                           spec={"renewTime": at(lab.now_s)}))


def test_a_silent_node_becomes_unknown_after_fifty_seconds_and_its_pods_not_ready() -> None:
    lab = SyncLab(NodeLifecycleController, node(), node("n2"), pod("a"), pod("b", "unready"), pod("c", node="n2"))
    lab.run_to(30)
    keep_alive(lab, "n2")
    lab.run_to(60)
    assert lab.times("patch nodes/n1/status") == [50] and not lab.times("patch nodes/n2")
    assert lab.condition(
        NODES, "n1", "Ready", "status", "reason", "lastHeartbeatTime"
    ) == ("Unknown", "NodeStatusUnknown", at(-5))
    assert lab.condition(NODES, "n1", "DiskPressure") == ("Unknown", "NodeStatusNeverUpdated")
    assert lab.writes("pods") == ["patch pods/a/status"] and lab.condition(PODS, "a", "Ready")[0] == "False"
    assert lab.events("NodeNotReady") == ["Node n1 status is now: NodeNotReady", "Node is not ready"]
    assert lab.reports()[0][0] == "its Lease has not been renewed for 50 s"
    assert lab.reports()[1][0] == "Ready is Unknown"
    assert [actions for _, _, actions in lab.reports()[1:4]] == [
        [f"tainted it with {taints.UNREACHABLE}:NoSchedule"], ["marked a not ready"],
        [f"tainted it with {taints.UNREACHABLE}:NoExecute"],
    ]
    lab.change(NODES, "n1", {"status": {"conditions": [condition("Ready", lastHeartbeatTime=at(60))]}})
    assert lab.reports()[-1][2] == [f"removed {taints.UNREACHABLE}:{effect}" for effect in ("NoSchedule", "NoExecute")]


def test_a_node_that_never_reported_has_a_minute_from_its_creation() -> None:
    new = node(ready="")
    new["metadata"]["creationTimestamp"] = at(-21)
    lab = SyncLab(NodeLifecycleController, new)
    lab.run(45)
    assert [round(time) for time in lab.times("patch nodes/n1/status")] == [40] and "NodeNotReady" not in lab.events()
    assert lab.condition(NODES, "n1", "Ready") == ("Unknown", "NodeStatusNeverUpdated")


def test_nodes_of_a_zone_are_tainted_ten_seconds_apart_and_zones_independently() -> None:
    zone = {taints.ZONE: "b", taints.REGION: "r"}
    lab = SyncLab(
        NodeLifecycleController, node(), node("n2", "False"), node("n3", "False"), node("n4", "False", labels=zone)
    )
    lab.run_to(9.9)
    assert evicting(lab) == ["n2", "n4"]
    lab.run_to(10.2)
    assert evicting(lab) == ["n2", "n3", "n4"]
    assert lab.traced("ZonesChanged")[0].zones == [
        ("/", 1, 2, "Normal", 10 * SECOND), ("r/b", 0, 1, "FullDisruption", 10 * SECOND),
    ]
    assert len(lab.traced("ZonesChanged")) == 1
    lab.put(node("n5"), node("n6"), node("n7"))
    text = manager_metrics(lab.process, lab.api, lambda: [lab.controller], dict, "v1.37.0").text()
    for line in ('zone_size{zone=""} 6', 'unhealthy_nodes_in_zone{zone=""} 2', 'evictions_total{zone=""} 2',
                 'zone_health{zone="r:b"} 0', 'evictions_total{zone="r:b"} 1', 'zone_health{zone=""} 66.6'):
        assert f"\nnode_collector_{line}" in text
    assert 'name="node-lifecycle-controller"} 1\n' in text
    assert 'longest_running_processor_seconds{name="node_lifecycle_controller"} 0\n' in text


def test_nothing_is_evicted_while_most_of_a_small_zone_is_down() -> None:
    lab = SyncLab(NodeLifecycleController, node(), *(node(f"d{number}", "False") for number in range(3)))
    lab.run(30)
    assert evicting(lab) == [] and lab.traced("ZonesChanged")[0].zones == [("/", 1, 3, "PartialDisruption", 0)]
    lab.put(node("n2"), node("n3"))
    lab.run(10)
    assert len(evicting(lab)) == 1


def test_when_all_nodes_are_down_evictions_are_undone_and_later_all_get_a_new_grace_period() -> None:
    lab = SyncLab(
        NodeLifecycleController, node(), node("n2", "False"), node("n3", labels={taints.EXCLUDE_DISRUPTION: ""})
    )
    assert evicting(lab) == ["n2"]
    lab.put(node(ready="False"))
    assert evicting(lab) == [] and lab.traced("ZonesChanged")[-1].zones == [("/", 0, 2, "FullDisruption", 0)]
    lab.run_to(31)
    lab.put(node())
    lab.run_to(90)
    assert [round(time) for time in lab.times("patch nodes/n3/status")] == [85]


def test_a_node_is_registered_once_gets_its_beta_labels_and_is_forgotten() -> None:
    lab = SyncLab(NodeLifecycleController, node(labels={"kubernetes.io/os": "linux", "beta.kubernetes.io/os": "old"}))
    lab.run(12)
    assert lab.get(NODES, "n1")["metadata"]["labels"]["beta.kubernetes.io/os"] == "linux"
    lab.remove(NODES, "n1")
    lab.run(12)
    assert lab.events() == ["RegisteredNode", "RemovingNode"]


@pytest.mark.parametrize(("code", "patched"), [(404, True), (500, False)])
def test_a_pod_that_is_gone_does_not_keep_others_ready(code: int, patched: bool) -> None:
    lab = SyncLab(NodeLifecycleController, pod("a"), pod("b"))
    lab.fail("patch pods/a", code)
    lab.put(node(ready="Unknown"))
    assert bool(lab.times("patch pods/b")) == patched and bool(lab.failed_syncs()) != patched


def test_pods_of_a_missing_node_are_collected_forty_seconds_after_that_was_noticed() -> None:
    lab = SyncLab(PodGarbageCollector, node(), pod("stays"), pod("orphan", node="n2"), pod("waits", "Pending", node=""))
    lab.change(PODS, "orphan", {"metadata": {"finalizers": ["test/keep"]}})
    lab.run_to(70)
    assert lab.times("delete") == [60] and lab.options("delete pods/orphan")["grace_period_s"] == 0
    assert lab.status(PODS, "orphan")["phase"] == "Failed" and lab.status(PODS, "orphan")["observedGeneration"] == 1
    assert lab.condition(PODS, "orphan", "DisruptionTarget") == ("True", "DeletionByPodGC")


@pytest.mark.parametrize("failing", ["", "get nodes"])
def test_a_node_that_only_the_cache_lacks_keeps_its_pods(failing: str) -> None:
    lab = SyncLab(PodGarbageCollector, pod("a"), failing=failing)
    lab.hold_watches(NODES)
    lab.put(node())
    lab.run(70)
    assert lab.writes() == [] and lab.times("get nodes/n1")


@pytest.mark.parametrize(("state", "where", "is_collected"), [
    ("deleting", "", True), ("deleting", "off", True), ("ready", "off", False), ("deleting", "down", False),
    ("deleting", "tainted", False),
])
def test_a_deletion_that_no_kubelet_will_confirm_is_completed(state: str, where: str, is_collected: bool) -> None:
    taint = {"key": taints.OUT_OF_SERVICE, "effect": "NoExecute"}
    nodes = node("off", "Unknown", taints=[taint]), node("down", "Unknown"), node("tainted", taints=[taint])
    lab = SyncLab(PodGarbageCollector, *nodes, pod("a", state, node=where, metadata={"finalizers": ["test/keep"]}))
    lab.run(21)
    assert lab.writes() == ["patch pods/a/status", "delete pods/a"] * is_collected
    assert lab.condition(PODS, "a", "DisruptionTarget") == (None, None)


def test_of_too_many_ended_pods_the_evicted_go_first_then_the_oldest() -> None:
    pods = [
        pod("young", "Succeeded", metadata={"creationTimestamp": at(-1)}), pod("old", "Failed"), pod("runs"),
        pod("evicted", "Failed", metadata={"creationTimestamp": at(0)}, status={"reason": "Evicted"}),
    ]
    assert [
        [*map(name_of, surplus(pods, most))] for most in (0, 1, 2, 3, 4)
    ] == [[], ["evicted", "old"], ["evicted"], [], []]
    lab = SyncLab(PodGarbageCollector, node(), *pods, terminated_pod_gc_threshold=2)
    lab.run(21)
    assert lab.writes() == ["delete pods/evicted"]


def test_the_cache_time_of_nodes_rises_and_falls_with_their_number_but_not_at_the_same_number() -> None:
    lab, count = SyncLab(NodeTtlController), 0
    lab.put(node("probe"))

    def seconds_at(wanted: int) -> str:
        nonlocal count
        for number in range(count, wanted - 1):
            lab.api.store(NODES, node(f"n{number}"))
        for number in range(wanted - 1, count):
            lab.api.remove(NODES, {"metadata": {"name": f"n{number}"}})
        count = wanted - 1
        lab.run(1)
        lab.put(node("probe"))
        return annotations_of(lab.get(NODES, "probe"))[ANNOTATION]

    sizes = {100: "0", 101: "15", 90: "15", 89: "0", 500: "15", 501: "30", 450: "30", 449: "15"}
    assert {size: seconds_at(size) for size in sizes} == sizes


def cidrs(lab: SyncLab) -> dict[str, Any]:
    return {name_of(each): each["spec"].get("podCIDRs") for each in lab.all(NODES)}


def test_pod_networks_are_given_in_turn_and_a_node_waits_for_a_free_one() -> None:
    lab = SyncLab(NodeIpamController, node("own", podCIDR="10.0.1.0/24"), node("a"), deleting(node("going")),
                  cluster_cidr="10.0.0.0/22")
    lab.remove(NODES, "a")
    lab.put(node("b"), node("c"), node("d"), node("e"))
    assert [cidrs(lab)[name] for name in "bcd"] == [["10.0.2.0/24"], ["10.0.3.0/24"], ["10.0.0.0/24"]]
    assert lab.events("CIDRNotAvailable") == ["Node e status is now: CIDRNotAvailable"]
    lab.remove(NODES, "own")
    assert cidrs(lab)["e"] == ["10.0.1.0/24"] and cidrs(lab)["going"] is None


def test_a_pod_network_stays_reserved_while_its_write_fails_and_avoids_services() -> None:
    lab = SyncLab(NodeIpamController, node("a"), node("b"), failing="patch nodes/a",
                  cluster_cidr="10.0.0.0/16,fd00::/48", service_cidr="10.0.0.0/23,fd00::/112")
    lab.api.failures.clear()
    lab.run(1)
    assert cidrs(lab) == {"a": ["10.0.2.0/24", "fd00:0:0:1::/64"], "b": ["10.0.3.0/24", "fd00:0:0:2::/64"]}
    assert lab.get(NODES, "a")["spec"]["podCIDR"] == "10.0.2.0/24"
    assert SyncLab(NodeIpamController, node()).writes() == []
