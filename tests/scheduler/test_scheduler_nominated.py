"""Nominated Pods: which Pods yield to them, and how filters evaluate a node with a Pod added or removed."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from scheduler_objects import FirstOf, a_container, a_node, a_pod, a_snapshot

from orrery.scheduler.cycle import schedule
from orrery.scheduler.decision import Decision
from orrery.scheduler.framework import FilterCheck, FilterPlugin
from orrery.scheduler.nominator import Nominator
from orrery.scheduler.plugins import default_framework
from orrery.scheduler.plugins.inter_pod_affinity import InterPodAffinity
from orrery.scheduler.plugins.pod_topology_spread import PodTopologySpread
from orrery.scheduler.state.nodeinfo import PodInfo, Snapshot

Object = dict[str, Any]
ZONE = "topology.kubernetes.io/zone"


def nominated(nodes: list[Object], pods: list[Object], waiting: dict[str, list[Object]]) -> Snapshot:
    by_node = {node: tuple(PodInfo(pod) for pod in pods) for node, pods in waiting.items()}
    return replace(a_snapshot(nodes, pods), nominated=by_node)


def decide(pod: Object, snapshot: Snapshot) -> Decision:
    return schedule(PodInfo(pod), snapshot, default_framework(), FirstOf())


@pytest.mark.parametrize(("priority", "selected"), [(10, None), (5, None), (4, "n")])
def test_a_pod_yields_to_nominated_pods_of_higher_or_equal_priority(
    priority: int, selected: str | None
) -> None:
    snapshot = nominated([a_node("n", "1")], [], {"n": [a_pod("waits", "1", priority=priority)]})
    decision = decide(a_pod("comes", "1", priority=5), snapshot)
    assert decision.selected == selected
    if selected is None:
        assert decision.message.startswith("0/1 nodes are available: 1 Insufficient cpu.")


def test_a_nominated_pod_is_tried_only_on_its_nominated_node() -> None:
    waits = a_pod("waits", "1", priority=10)
    waits["status"]["nominatedNodeName"] = "b"
    snapshot = nominated([a_node("a", "8"), a_node("b", "1"), a_node("c", "8")], [], {"b": [waits]})
    decision = decide(waits, snapshot)
    assert (decision.selected, decision.evaluated, [node.node for node in decision.nodes]) == ("b", 1, ["b"])


def test_if_the_nominated_node_refuses_the_pod_all_nodes_are_tried() -> None:
    waits = a_pod("waits", "2")
    waits["status"]["nominatedNodeName"] = "b"
    decision = decide(waits, a_snapshot([a_node("a", "8"), a_node("b", "1"), a_node("c", "8")]))
    assert (decision.selected in ("a", "c"), decision.evaluated) == (True, 3)


def test_a_nominated_pod_does_not_satisfy_affinity() -> None:
    """It may never be bound to that node."""
    near = {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
        {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "db"}}}]}}
    snapshot = nominated([a_node("n")], [], {"n": [a_pod("db", labels={"app": "db"}, priority=9)]})
    assert decide(a_pod("web", affinity=near), snapshot).selected is None


def test_a_nominated_pod_reserves_its_host_port() -> None:
    container = a_container(ports=[{"containerPort": 80, "hostPort": 80}])
    snapshot = nominated([a_node("n"), a_node("m")], [], {"n": [a_pod("waits", priority=1, containers=[container])]})
    assert decide(a_pod("web", containers=[container]), snapshot).selected == "m"


def check_of(plugin: FilterPlugin, pod: Object, snapshot: Snapshot) -> FilterCheck:
    check = plugin.pre_filter(PodInfo(pod), snapshot)
    assert isinstance(check, FilterCheck)
    return check


def passes(check: FilterCheck, snapshot: Snapshot) -> list[bool]:
    return [check.filter(node).code.value == "Success" for node in snapshot.nodes]


SPREAD = [{"topologyKey": ZONE, "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule",
           "labelSelector": {"matchLabels": {"app": "web"}}}]


def test_adding_a_pod_to_a_check_gives_the_same_result_as_a_new_check() -> None:
    nodes = [a_node("a", labels={ZONE: "1"}), a_node("b", labels={ZONE: "2"})]
    there = [a_pod("web-1", node="a", labels={"app": "web"})]
    another = a_pod("web-2", node="b", labels={"app": "web"})
    comes = a_pod("web-3", labels={"app": "web"}, topologySpreadConstraints=SPREAD)
    before, after = a_snapshot(nodes, there), a_snapshot(nodes, [*there, another])
    check = check_of(PodTopologySpread(), comes, before)
    with_it = check.with_pod(PodInfo(another), after.nodes[1])
    assert (passes(check, before), passes(with_it, before)) == ([False, True], [True, True])
    assert passes(check_of(PodTopologySpread(), comes, after), after) == [True, True]
    assert passes(with_it.without_pod(PodInfo(another), before.nodes[1]), before) == [False, True]


@pytest.mark.parametrize("other", [
    a_pod("other", node="b", namespace="elsewhere", labels={"app": "web"}), a_pod("other", node="b"),
])
def test_pods_that_do_not_match_the_constraint_do_not_change_the_spread(other: Object) -> None:
    snapshot = a_snapshot([a_node("a", labels={ZONE: "1"}), a_node("b", labels={ZONE: "2"})],
                          [a_pod("web-1", node="a", labels={"app": "web"})])
    comes = a_pod("web-3", labels={"app": "web"}, topologySpreadConstraints=SPREAD)
    check = check_of(PodTopologySpread(), comes, snapshot)
    assert passes(check.with_pod(PodInfo(other), snapshot.nodes[1]), snapshot) == [False, True]


@pytest.mark.parametrize("of", ["podAffinity", "podAntiAffinity"])
def test_affinity_checks_can_add_and_remove_pods(of: str) -> None:
    term = {"topologyKey": ZONE, "labelSelector": {"matchLabels": {"app": "db"}}}
    comes = a_pod("web", affinity={of: {"requiredDuringSchedulingIgnoredDuringExecution": [term]}})
    nodes = [a_node("a", labels={ZONE: "1"}), a_node("b", labels={ZONE: "2"})]
    database = a_pod("db", node="a", labels={"app": "db"})
    empty, full = a_snapshot(nodes), a_snapshot(nodes, [database])
    with_it = [True, False] if of == "podAffinity" else [False, True]
    without = [False, False] if of == "podAffinity" else [True, True]
    check = check_of(InterPodAffinity(), comes, empty)
    assert passes(check, empty) == without
    assert passes(check.with_pod(PodInfo(database), full.nodes[0]), full) == with_it
    check = check_of(InterPodAffinity(), comes, full)
    assert passes(check, full) == with_it
    assert passes(check.without_pod(PodInfo(database), empty.nodes[0]), empty) == without
    assert passes(check, full) == with_it  # the check itself never changes


def test_a_nomination_is_kept_until_the_pods_status_changes_it() -> None:
    nominator = Nominator()
    pod = PodInfo(a_pod("web", priority=1))
    nominator.nominate(pod, "n")
    nominator.update("", pod)
    assert nominator.node_of(pod.uid) == "n"
    said = a_pod("web", priority=1)
    said["status"]["nominatedNodeName"] = "m"
    nominator.update("", PodInfo(said))
    assert {node: [each.name for each in pods] for node, pods in nominator.by_node.items()} == {"m": ["web"]}
    nominator.update("m", pod)
    assert (nominator.node_of(pod.uid), nominator.by_node) == ("", {})


def test_pods_nominated_to_one_node_are_sorted_by_priority() -> None:
    nominator = Nominator()
    for name, priority in (("low", 1), ("high", 9), ("mid", 5)):
        nominator.nominate(PodInfo(a_pod(name, priority=priority)), "n")
    assert [pod.name for pod in nominator.by_node["n"]] == ["high", "mid", "low"]
    nominator.remove("uid-high")
    assert [pod.name for pod in nominator.by_node["n"]] == ["mid", "low"]
