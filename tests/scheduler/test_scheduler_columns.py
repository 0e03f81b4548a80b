"""The column engine decides like the reference scheduler: same verdicts, scores, totals, ties and random draws."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

import pytest
from equivalence import Chance, differences, play
from scheduler_objects import a_node, a_pod

from orrery.scheduler.columns.engine import Engine
from orrery.scheduler.cycle import decide
from orrery.scheduler.framework import (
    SUCCESS,
    FilterCheck,
    FilterPlugin,
    Framework,
    ScorePlugin,
    Scorer,
    Status,
    failure,
    unschedulable,
)
from orrery.scheduler.plugins import default_framework
from orrery.scheduler.plugins.node_name import NodeName
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo, Snapshot


@pytest.mark.integration
@pytest.mark.parametrize("first", range(0, 300, 50))
def test_columns_and_reference_agree_on_random_changing_clusters(first: int) -> None:
    for seed in range(first, first + 50):
        played = play(seed)
        assert not played.found, f"python tests/scheduler/equivalence.py 1 {seed}: {played.found[0]}"
        assert not played.problems, played.problems


def a_cluster(nodes: int) -> Cache:
    cache = Cache()
    for number in range(nodes):
        zone = {"topology.kubernetes.io/zone": "abc"[number % 3]}
        cache.set_node(a_node(f"n{number}", cpu="8", labels=zone))
    return cache


def test_thousands_of_consecutive_decisions_give_the_same_placement() -> None:
    """One engine for a long run: the state it keeps between Pods stays correct."""
    ours, theirs = a_cluster(60), a_cluster(60)
    engine, framework = Engine(least_nodes=0), default_framework()
    draws = Chance(1), Chance(1)
    for number in range(300):
        spread = {"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule",
                  "labelSelector": {"matchLabels": {"app": "web"}}}
        pod = PodInfo(a_pod(f"p{number}", "500m", labels={"app": "web"}, topologySpreadConstraints=[spread]))
        one = engine.decide(pod, ours.snapshot(), framework, draws[0], percentage=100).decision.selected
        two = decide(pod, theirs.snapshot(), framework, draws[1], percentage=100).decision.selected
        assert one == two and one is not None
        ours.assume(pod, one)
        theirs.assume(pod, two or "")
    assert not engine.problems


def test_snapshots_can_be_used_in_any_order() -> None:
    cache, engine, framework = a_cluster(40), Engine(least_nodes=0), default_framework()
    snapshots = [cache.snapshot()]
    for number in range(20):
        cache.assume(PodInfo(a_pod(f"p{number}", "3")), f"n{number % 7}")
        snapshots.append(cache.snapshot())
    pod = PodInfo(a_pod("web", "4"))
    for snapshot in (*snapshots, *reversed(snapshots), snapshots[3], snapshots[17]):
        ours = engine.decide(pod, snapshot, framework, Chance(3), percentage=100).decision
        assert not differences(decide(pod, snapshot, framework, Chance(3), percentage=100).decision, ours)


class _Check(FilterCheck):
    def filter(self, node: NodeInfo) -> Status:
        if node.name == "n7":
            raise ValueError("seven")
        return unschedulable("odd") if int(node.name[1:]) % 2 else SUCCESS


class CustomFilter(FilterPlugin):
    """A plugin that the column engine has no version of."""

    name = "CustomFilter"

    def pre_filter(self, pod: PodInfo, snapshot: Snapshot) -> FilterCheck | Status:
        return _Check()


def test_a_custom_plugin_is_called_node_by_node() -> None:
    pod = PodInfo(a_pod("web", "1"))
    for broken, nodes in ((False, 7), (True, 9)):
        framework = Framework([*default_framework().plugins, CustomFilter()])
        engine, snapshot = Engine(least_nodes=0), a_cluster(nodes).snapshot()
        for seed in range(2):
            ours = engine.decide(pod, snapshot, framework, Chance(seed), percentage=100).decision
            theirs = decide(pod, snapshot, framework, Chance(seed), percentage=100).decision
            assert not differences(theirs, ours)
            assert ours.failed == broken
            assert ("seven" in ours.message) == broken


def test_a_subclass_of_a_plugin_is_not_treated_as_that_plugin() -> None:
    class Contrary(NodeName):
        def pre_filter(self, pod: PodInfo, snapshot: Snapshot) -> FilterCheck | Status:
            return unschedulable("never")

    framework = Framework([Contrary()])
    decision = Engine(least_nodes=0).decide(PodInfo(a_pod()), a_cluster(3).snapshot(), framework, Chance(1)).decision
    assert decision.selected is None and "never" in decision.message


def test_small_clusters_and_node_sampling_use_the_reference() -> None:
    snapshot, framework, pod = a_cluster(200).snapshot(), default_framework(), PodInfo(a_pod("web", "1"))
    assert Engine().decide(pod, snapshot, framework, Chance(1), percentage=50).decision.evaluated == 100
    assert Engine().decide(pod, snapshot, framework, Chance(1)).decision.evaluated == 200


def test_columns_and_reference_agree_on_invalid_objects() -> None:
    cache = a_cluster(10)
    cache.set_node(a_node("n3", cpu="9E", memory="900000E"))
    cache.set_node(a_node("n4", memory="-5Gi"))
    engine, framework = Engine(least_nodes=0), default_framework()
    pods = [
        a_pod("huge", "1", "10000000E"), a_pod("less", "-1", "-1Gi"), a_pod("odd", "1", nodeSelector={"a": None}),
        a_pod("skew", "1", topologySpreadConstraints=[{"maxSkew": -4, "topologyKey": "kubernetes.io/hostname",
              "whenUnsatisfiable": "ScheduleAnyway", "labelSelector": {}}]),
    ]
    for pod in pods:
        for _ in range(2):
            info, snapshot = PodInfo(pod), replace(cache.snapshot())
            ours = engine.decide(info, snapshot, framework, Chance(1), percentage=100).decision
            assert not differences(decide(info, snapshot, framework, Chance(1), percentage=100).decision, ours), pod
            if ours.selected:
                cache.assume(info, ours.selected)


def test_the_random_clusters_exercise_most_plugins() -> None:
    """Most plugins refuse or score nodes in some of the random clusters."""
    played = [play(seed) for seed in range(40)]
    assert sum(each.chosen for each in played) > 100
    assert sum(each.decisions - each.chosen for each in played) > 50


class _ZeroScorer(Scorer):
    def score(self, node: NodeInfo) -> int:
        return 0


class FailsForOnePod(ScorePlugin):
    """Fails for one Pod, so that the plugins after it do not run."""

    name = "FailsForOnePod"

    def pre_score(self, pod: PodInfo, snapshot: Snapshot, feasible: Sequence[NodeInfo]) -> Scorer | Status:
        return failure("not this one") if pod.name == "p1" else _ZeroScorer()


def test_a_failed_cycle_does_not_affect_the_next_pod() -> None:
    cache, engine = a_cluster(6), Engine(least_nodes=0)
    framework = Framework([FailsForOnePod(), *default_framework().plugins])
    for number in range(4):
        pod, snapshot = PodInfo(a_pod(f"p{number}", "2")), cache.snapshot()
        ours = engine.decide(pod, snapshot, framework, Chance(number), percentage=100).decision
        theirs = decide(pod, snapshot, framework, Chance(number), percentage=100).decision
        assert not differences(theirs, ours)
        assert ours.failed == (number == 1)
        cache.assume(pod, ours.selected or "n5")
