"""Node taints, the rate of evictions, and how long Pods tolerate a taint.

Sources: in Kubernetes' documentation "Nodes" (Node controller, Rate limits on eviction) and "Taints and Tolerations"
(Taint based Evictions, Taint Nodes by Condition); pkg/controller/nodelifecycle, pkg/controller/tainteviction.
"""

from typing import Any

import kube
import pytest
from controller_objects import node, pod
from rollout_lab import RolloutLab

from orrery.controllers.garbage.pod_gc import surplus
from orrery.controllers.nodes.node_lifecycle import NodeLifecycleController
from orrery.controllers.nodes.node_taints import (
    EVICTION_PERIOD_NS,
    NOT_READY,
    SECONDARY_PERIOD_NS,
    UNREACHABLE,
    UNSCHEDULABLE,
    all_down,
    eviction_period_ns,
    needs_execute,
    wanted_taints,
    zone_of,
)
from orrery.controllers.nodes.taint_eviction import TaintEvictionController, tolerated_seconds
from orrery.machinery.objects import Document, find_condition
from orrery.machinery.resources import NODES, PODS


def keys(taints: list[Document]) -> list[tuple[str, str]]:
    return [(taint["key"].removeprefix("node.kubernetes.io/"), taint["effect"]) for taint in taints]


@pytest.mark.parametrize(
    ("ready", "not_ready", "period_ns"),
    [
        (4, 0, EVICTION_PERIOD_NS),
        (3, 1, EVICTION_PERIOD_NS),
        (1, 2, EVICTION_PERIOD_NS),  # up to two unready nodes never count as most of a zone
        (1, 3, None),  # most nodes of a small zone
        (22, 28, None),
        (23, 27, EVICTION_PERIOD_NS),  # 54 % is not most
        (40, 60, SECONDARY_PERIOD_NS),  # most nodes of a large zone
        (0, 4, EVICTION_PERIOD_NS),  # a zone that has failed completely, while the others have not
    ],
)
def test_the_eviction_rate_drops_when_more_of_a_zone_is_unready(
    ready: int, not_ready: int, period_ns: int | None
) -> None:
    assert eviction_period_ns(ready, not_ready) == period_ns


def test_the_cluster_counts_as_down_when_no_node_is_ready() -> None:
    assert all_down([node("Unknown"), node("False")])
    assert not all_down([node("Unknown"), node("True")])


def test_zones_with_the_same_name_in_two_regions_are_different() -> None:
    labels = [{"topology.kubernetes.io/zone": "a", "topology.kubernetes.io/region": region} for region in ("x", "y")]
    first, second = ({"metadata": {"labels": one}} for one in labels)
    assert zone_of(first) != zone_of(second)
    assert zone_of({"metadata": {}}) == zone_of({"metadata": {"labels": {}}})


@pytest.mark.parametrize(
    ("there", "expected"),
    [
        (node("True"), []),
        (node("False"), [("not-ready", "NoSchedule"), ("not-ready", "NoExecute")]),
        (node("Unknown"), [("unreachable", "NoSchedule"), ("unreachable", "NoExecute")]),
        (node("True", MemoryPressure="True"), [("memory-pressure", "NoSchedule")]),
        (node("True", DiskPressure="True"), [("disk-pressure", "NoSchedule")]),
        (node("True", PIDPressure="Unknown"), []),
        (node("True", NetworkUnavailable="True"), [("network-unavailable", "NoSchedule")]),
        (node("True", unschedulable=True), [("unschedulable", "NoSchedule")]),
    ],
)
def test_conditions_become_taints(there: Document, expected: list[tuple[str, str]]) -> None:
    assert keys(wanted_taints(there, [], may_execute=True, now="T")) == expected


@pytest.mark.parametrize(
    ("key", "effect"), [("team", "NoExecute"), (UNSCHEDULABLE, "NoExecute"), (NOT_READY, "PreferNoSchedule")]
)
def test_taints_from_other_sources_are_kept(key: str, effect: str) -> None:
    own = {"key": key, "value": "red", "effect": effect}
    assert wanted_taints(node("True"), [own], may_execute=True, now="T") == [own]


def test_the_no_execute_taint_is_rate_limited_keeps_its_time_and_is_removed_with_its_cause() -> None:
    waiting = wanted_taints(node("Unknown"), [], may_execute=False, now="T1")
    assert keys(waiting) == [("unreachable", "NoSchedule")] and needs_execute(node("Unknown"), waiting)
    there = wanted_taints(node("Unknown"), waiting, may_execute=True, now="T2")
    assert [taint["timeAdded"] for taint in there] == ["T1", "T2"]
    assert wanted_taints(node("Unknown"), there, may_execute=False, now="T3") == there
    assert wanted_taints(node("True"), there, may_execute=True, now="T4") == []


def test_the_taint_changes_at_once_when_a_node_turns_from_not_ready_to_unknown() -> None:
    there = wanted_taints(node("False"), [], may_execute=True, now="T1")
    changed = wanted_taints(node("Unknown"), there, may_execute=False, now="T2")
    assert keys(changed) == [("unreachable", "NoSchedule"), ("unreachable", "NoExecute")]


def test_no_execute_taints_are_removed_when_every_node_is_down() -> None:
    there = wanted_taints(node("Unknown"), [], may_execute=True, now="T1")
    left = wanted_taints(node("Unknown"), there, may_execute=True, now="T2", everything_down=True)
    assert keys(left) == [("unreachable", "NoSchedule")]


def test_the_unschedulable_taint_is_removed_when_a_node_is_uncordoned() -> None:
    cordoned = wanted_taints(node("True", unschedulable=True), [], may_execute=True, now="T")
    assert [taint["key"] for taint in cordoned] == [UNSCHEDULABLE]
    assert wanted_taints(node("True"), cordoned, may_execute=True, now="T") == []


def toleration(key: str, seconds: int | None = None, **more: Any) -> Document:
    limit = {} if seconds is None else {"tolerationSeconds": seconds}
    return {"key": key, "operator": "Exists", "effect": "NoExecute", **limit, **more}


@pytest.mark.parametrize(
    ("tolerations", "taints", "seconds"),
    [
        ([], [], None),
        ([], [UNREACHABLE], 0),
        ([{"operator": "Exists"}], [UNREACHABLE, NOT_READY], None),
        ([toleration(UNREACHABLE, 300)], [UNREACHABLE], 300),
        ([toleration(UNREACHABLE, 300)], [UNREACHABLE, NOT_READY], 0),  # one taint without a toleration is enough
        ([toleration(UNREACHABLE, 300), toleration(NOT_READY, 20)], [UNREACHABLE, NOT_READY], 20),
        ([toleration(UNREACHABLE), toleration(NOT_READY, 20)], [UNREACHABLE, NOT_READY], 20),
        (
            [toleration(UNREACHABLE, 300), toleration(UNREACHABLE, 20)],
            [UNREACHABLE],
            300,
        ),  # the first toleration that matches
        ([toleration(UNREACHABLE, -1)], [UNREACHABLE], 0),
        ([toleration(UNREACHABLE, 300, effect="NoSchedule")], [UNREACHABLE], 0),
    ],
)
def test_a_pod_stays_for_the_shortest_of_its_matching_tolerations(
    tolerations: list[Document], taints: list[str], seconds: int | None
) -> None:
    bearing = [{"key": key, "effect": "NoExecute"} for key in taints]
    assert tolerated_seconds(pod("a", tolerations=tolerations), bearing) == seconds


def test_the_oldest_terminated_pods_are_deleted_when_there_are_too_many() -> None:
    pods = [
        pod("new", phase="Failed", born="2026-01-01T00:00:03Z"), pod("runs"),
        pod("old", phase="Succeeded", born="2026-01-01T00:00:01Z"), pod("middle", phase="Failed"),
    ]
    assert [one["metadata"]["name"] for one in surplus(pods, 1)] == ["middle", "old"]
    assert surplus(pods, 3) == []
    assert surplus(pods, 0) == surplus(pods, -1) == []


def test_a_node_that_is_excluded_from_disruption_does_not_keep_the_cluster_up() -> None:
    excluded = {**node("True"), "metadata": {"labels": {"node.kubernetes.io/exclude-disruption": ""}}}
    assert all_down([node("Unknown"), excluded])


def test_the_deprecated_zone_label_wins() -> None:
    old = {"failure-domain.beta.kubernetes.io/zone": "a", "topology.kubernetes.io/zone": "b"}
    assert zone_of({"metadata": {"labels": old}}) == "/a"


def test_a_node_without_a_kubelet_gets_deprecated_labels_and_is_unreachable_after_a_minute() -> None:
    lab = RolloutLab(kinds=(NodeLifecycleController,))
    lab.add_node("n1", **{"kubernetes.io/os": "linux"})
    lab.run(55)
    there = lab.do(lab.api.get(NODES, "n1"))
    assert there["metadata"]["labels"]["beta.kubernetes.io/os"] == "linux" and not there["spec"].get("taints")
    lab.run(15)
    assert ("unreachable", "NoSchedule") in keys(lab.do(lab.api.get(NODES, "n1"))["spec"]["taints"])
    assert lab.messages("RegisteredNode") and not lab.messages("NodeNotReady"), "it has never been ready"


def _ready_of(lab: RolloutLab, name: str) -> str | None:
    return (find_condition(lab.do(lab.api.get(NODES, name)), "Ready") or {}).get("status")


def test_the_minute_of_a_node_that_never_reported_counts_from_its_creation() -> None:
    lab = RolloutLab(kinds=(NodeLifecycleController,))
    lab.add_node("n1")
    lab.run(40)
    lab.crash_manager()
    lab.restart_manager()
    lab.run(15)
    assert _ready_of(lab, "n1") is None
    lab.run(15)
    assert _ready_of(lab, "n1") == "Unknown"


def test_every_node_gets_a_new_grace_period_when_a_full_outage_ends() -> None:
    lab = RolloutLab(kinds=(NodeLifecycleController,))

    def report(name: str, status: str) -> None:
        ready = {"type": "Ready", "status": status, "lastHeartbeatTime": lab.client.timestamp()}
        lab.do(lab.api.patch(NODES, name, {"status": {"conditions": [ready]}}, type="merge", subresource="status"))

    for name in ("n1", "n2"):
        lab.add_node(name)
        report(name, "False")
    lab.run(35)
    report("n1", "True")
    lab.run(45)
    assert _ready_of(lab, "n2") == "False"
    lab.run(20)
    assert _ready_of(lab, "n2") == "Unknown"


def test_a_taint_evicts_ended_pods_too() -> None:
    lab = RolloutLab(kinds=(TaintEvictionController,))
    lab.broken = lambda _: True
    lab.add_node("n1")
    lab.apply(kube.pod("done", nodeName="n1"))
    ended = {"status": {"phase": "Succeeded"}}
    lab.do(lab.api.patch(PODS, "done", ended, "default", type="merge", subresource="status"))
    lab.change_node("n1", {"key": "team", "effect": "NoExecute"})
    lab.until(lambda: not lab.list(PODS), 5)


def test_a_planned_eviction_keeps_its_time_unless_a_taint_is_not_tolerated() -> None:
    lab = RolloutLab(kinds=(TaintEvictionController,))
    lab.add_node("n1")
    for name, more in (("shorter", [1]), ("longer", [900]), ("not", []), ("deleted", [900])):
        tolerations = [toleration("a", 20), *(toleration("b", seconds) for seconds in more)]
        lab.apply(kube.pod(name, nodeName="n1", tolerations=tolerations))
    lab.change_node("n1", {"key": "a", "effect": "NoExecute"})
    lab.run(5)
    lab.change_node("n1", {"key": "b", "effect": "NoExecute"})
    lab.delete(PODS, "deleted")
    lab.run(14)
    assert sorted(one["metadata"]["name"] for one in lab.pods()) == ["longer", "shorter"]
    cancelled = [text for text in lab.messages("TaintManagerEviction") if text.startswith("Cancelling")]
    assert sorted(cancelled) == [f"Cancelling deletion of Pod default/{name}" for name in ("deleted", "not")]
    lab.run(2)
    assert not lab.pods()


def test_a_taint_marks_a_pod_that_is_being_deleted_as_disrupted() -> None:
    lab = RolloutLab(kinds=(TaintEvictionController,), gone_after_s=30)
    lab.add_node("n1")
    lab.apply(kube.pod("going", nodeName="n1"))
    lab.delete(PODS, "going")
    lab.change_node("n1", {"key": "team", "effect": "NoExecute"})
    lab.run(3)
    assert find_condition(lab.get(PODS, "going"), "DisruptionTarget") is not None
    assert lab.messages("TaintManagerEviction") == ["Marking for deletion Pod default/going"]
