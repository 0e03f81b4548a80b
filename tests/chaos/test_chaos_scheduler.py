"""Random scheduler scenarios: no invariant is broken, runs are deterministic, and failing ones are shortened."""

from __future__ import annotations

import pytest

from orrery.chaos.mutants import MUTANTS
from orrery.chaos.scheduler import profile
from orrery.chaos.scheduler.reference_filters import ClusterState, needs, obstacles


@pytest.mark.integration
def test_a_hundred_scenarios_break_no_invariant() -> None:
    outcomes = [profile.run(seed) for seed in range(100)]
    assert [outcome for outcome in outcomes if outcome.broken] == []
    done = {kind for outcome in outcomes for kind in outcome.injected}
    assert done == set(profile.STEPS), "every kind of step must occur"
    assert sum(outcome.facts["bindings"] for outcome in outcomes) > 800


def test_the_same_seed_gives_the_same_scenario() -> None:
    assert profile.run(7) == profile.run(7)
    assert profile.run(7) != profile.run(8)


def test_a_failing_scenario_is_shortened() -> None:
    with MUTANTS["cordon-ignored"].plant():
        failure = profile.shorten(profile.run(0))
    assert failure.broken[0].invariant == "Refusals"
    assert len(failure.script) <= 3 < failure.whole


@pytest.mark.parametrize(
    ("inits", "containers", "most"),
    [
        ([], ["100m", "200m"], 300),
        ([("900m", False)], ["100m", "200m"], 900),  # runs alone, before the others
        ([("300m", True), ("900m", False)], ["100m"], 1200),  # the sidecar is already running
        ([("900m", False), ("300m", True)], ["700m"], 1000),
    ],
)
def test_the_checker_computes_a_pods_requests(inits: list[tuple[str, bool]], containers: list[str], most: int) -> None:
    # Source: the documentation page "Sidecar Containers", section "Resource sharing within containers"
    def container(cpu: str, stays: bool = False) -> dict[str, object]:
        return {"resources": {"requests": {"cpu": cpu}}} | ({"restartPolicy": "Always"} if stays else {})

    first = [container(*each) for each in inits]
    spec = {"initContainers": first, "containers": [container(each) for each in containers]}
    assert needs({"spec": spec}) == {"cpu": most}


def test_the_checker_lists_all_obstacles_in_filter_order() -> None:
    node = {
        "metadata": {"name": "n", "labels": {}},
        "spec": {"unschedulable": True, "taints": [{"key": "k", "effect": "NoSchedule"}]},
        "status": {"allocatable": {"cpu": "1000m", "pods": "0"}},
    }
    pod = {
        "metadata": {"name": "p", "namespace": "default", "labels": {}},
        "spec": {"containers": [{"resources": {}}], "nodeSelector": {"disk": "ssd"}},
    }
    scene = ClusterState({"n": node}, (), {})
    assert obstacles(pod, "n", scene) == ["NodeUnschedulable", "TaintToleration", "NodeAffinity", "NodeResourcesFit"]
