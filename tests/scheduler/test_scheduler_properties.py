"""Properties that hold for every Pod and cluster, tested on small, crowded random clusters."""

from __future__ import annotations

from typing import Any

import pytest
from scheduler_objects import a_node, a_pod

from orrery.chaos.scheduler import random_objects
from orrery.kernel.randomness import RandomStream
from orrery.machinery.objects import put
from orrery.scheduler.cycle import schedule
from orrery.scheduler.decision import Decision
from orrery.scheduler.plugins import default_framework
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import PodInfo, Snapshot

Object = dict[str, Any]
SEEDS = range(150)
MOVING = ("topologySpreadConstraints", "affinity")


def a_cluster(seed: int, nodes: int = 6, pods: int = 10) -> tuple[Cache, Object, list[Object]]:
    """Nodes with Pods that the scheduler itself placed, one more Pod to schedule, and some more nodes."""
    chance = RandomStream(seed, "cluster")
    cache, framework = Cache(), default_framework()
    for name, labels in random_objects.NAMESPACES.items():
        cache.set_namespace(name, {"metadata": {"name": name, "labels": labels}})
    for number in range(nodes):
        cache.set_node(random_objects.a_node(chance, f"node-{number}"))
    for number in range(pods):
        pod = PodInfo(random_objects.a_pod(chance, f"there-{number}", number))
        decision = schedule(pod, cache.snapshot(), framework, chance, percentage=100)
        if decision.selected:
            cache.set_pod(put(pod.object, "spec", "nodeName", value=decision.selected))
    further = [random_objects.a_node(chance, f"further-{number}") for number in range(3)]
    return cache, random_objects.a_pod(chance, "incoming", 99), further


def decide(pod: Object, snapshot: Snapshot, draw: int = 0) -> Decision:
    return schedule(PodInfo(pod), snapshot, default_framework(), RandomStream(draw, "tie-break"), percentage=100)


@pytest.mark.parametrize("seed", SEEDS)
def test_a_node_that_a_filter_refused_is_never_chosen(seed: int) -> None:
    cache, pod, _ = a_cluster(seed)
    decision = decide(pod, cache.snapshot())
    refused = [node.node for node in decision.nodes if node.filters[-1].code != "Success" and node.total is None]
    fits = [node.node for node in decision.nodes if all(each.code in ("Success", "Skip") for each in node.filters)]
    assert decision.selected not in set(refused) - set(fits)
    assert (decision.selected is not None) == bool(fits)
    assert decision.feasible == len(fits)


@pytest.mark.parametrize("seed", SEEDS)
def test_another_node_never_makes_a_pod_unschedulable(seed: int) -> None:
    cache, pod, further = a_cluster(seed)
    plain = {**pod, "spec": {key: value for key, value in pod["spec"].items() if key not in MOVING}}
    before = decide(plain, cache.snapshot())
    for node in further:
        cache.set_node(node)
    after = decide(plain, cache.snapshot())
    assert before.selected is None or after.selected is not None


def test_no_random_number_is_drawn_if_one_node_is_best() -> None:
    class NoChance:
        def below(self, bound: int) -> int:
            raise AssertionError("nothing ties")

    for seed in SEEDS:
        cache, pod, _ = a_cluster(seed)
        told = decide(pod, cache.snapshot())
        if not told.tied:
            again = schedule(PodInfo(pod), cache.snapshot(), default_framework(), NoChance(), percentage=100)
            assert again.selected == told.selected


def test_only_the_seed_decides_a_tie() -> None:
    cache = Cache()
    for number in range(5):
        cache.set_node(a_node(f"n{number}"))
    pod = a_pod("p")
    chosen = [decide(pod, cache.snapshot(), seed).selected for seed in range(60)]
    assert chosen == [decide(pod, cache.snapshot(), seed).selected for seed in range(60)]
    assert sorted(set(chosen), key=str) == [f"n{number}" for number in range(5)], "some seed must choose each tied node"
    assert all(decide(pod, cache.snapshot(), seed).tied == ("n0", "n1", "n2", "n3", "n4") for seed in range(3))
