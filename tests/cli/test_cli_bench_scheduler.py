"""The scheduler benchmark: kube-scheduler's own workloads, scaled down for the test."""

from __future__ import annotations

import pytest
from click.testing import CliRunner, Result

from orrery.bench import scheduler_decisions, scheduler_path, scheduler_speed
from orrery.bench.scheduler_speed import ALL_NODES, Speed
from orrery.bench.scheduler_workloads import WORKLOADS, CreatePods, Workload
from orrery.cli.application import application

SMALL = 0.002
FLOORS = {
    "SchedulingBasic": 680, "SchedulingDaemonset": 1100, "Unschedulable": 590, "PreemptionAsync": 570,
    "TopologySpreading": 460, "PreferredTopologySpreading": 340, "SchedulingNodeAffinity": 220,
    "SchedulingPreferredPodAffinity": 90, "SchedulingPodAntiAffinity": 60, "SchedulingPodAffinity": 35,
    "SchedulingWithMixedChurn": 710, "SchedulingWhileGated": 910,
}


def test_the_required_speeds_are_the_published_ones() -> None:
    assert {workload.name: workload.floor for workload in WORKLOADS} == FLOORS


@pytest.mark.integration
@pytest.mark.parametrize("workload", WORKLOADS, ids=lambda workload: workload.name)
def test_every_measured_pod_passes_through_the_whole_scheduling_path(workload: Workload) -> None:
    small = workload.scaled(SMALL)
    measured = small.operations[-1]
    assert isinstance(measured, CreatePods)
    outcome = scheduler_path.run(small, float("inf"), ALL_NODES)
    assert outcome.scheduled == measured.count
    assert outcome.pods_a_second > 0


@pytest.mark.integration
@pytest.mark.parametrize("workload", WORKLOADS, ids=lambda workload: workload.name)
def test_the_decisions_of_every_workload_can_be_measured_separately(workload: Workload) -> None:
    assert scheduler_decisions.pods_a_second(workload.scaled(SMALL), 10, ALL_NODES) > 0


@pytest.mark.integration
def test_a_workload_is_printed_beside_its_required_speed() -> None:
    asked = ["bench", "scheduler", "--workload", "SchedulingBasic", "--scale", str(SMALL)]
    ran = CliRunner().invoke(application, asked)
    assert ran.exit_code == 0, ran.output
    assert "SchedulingBasic 5000Nodes_10000Pods" in ran.output
    assert "680" in ran.output


def measured(monkeypatch: pytest.MonkeyPatch, decisions: float, path: float, held_bytes: int) -> Result:
    """The benchmark's output for these figures, with a single workload whose required speed is 680."""
    monkeypatch.setattr(scheduler_speed, "measure", lambda workload, report: Speed(workload, decisions, path))
    monkeypatch.setattr(scheduler_speed, "memory_bytes", lambda scale: held_bytes)
    asked = ["bench", "scheduler", "--workload", "SchedulingBasic", "--workload", "Memory"]
    assert CliRunner().invoke(application, asked).exit_code == 0, "without --check it always succeeds"
    return CliRunner().invoke(application, [*asked, "--check"])


def test_each_line_has_a_verdict_and_check_fails_if_one_is_bad(monkeypatch: pytest.MonkeyPatch) -> None:
    good = measured(monkeypatch, 6800, 680, 2 << 30)
    assert good.exit_code == 0, good.output
    assert "fast enough" in good.output
    assert "2,048 MiB of at most 2,048  within the limit" in good.output
    bad = measured(monkeypatch, 6799, 679, (2 << 30) + 1)
    assert bad.exit_code == 1
    assert "too slow: decisions, path" in bad.output
    assert "below the required speed: SchedulingBasic (decisions), SchedulingBasic (path), Memory." in bad.output


def test_check_works_only_for_the_scheduler() -> None:
    ran = CliRunner().invoke(application, ["bench", "kernel", "--check"])
    assert ran.exit_code == 2
    assert "only kernel is being measured" in ran.output


def test_an_unknown_workload_is_rejected_with_the_list_of_workloads() -> None:
    ran = CliRunner().invoke(application, ["bench", "scheduler", "--workload", "Nothing"])
    assert ran.exit_code == 2
    assert "SchedulingDaemonset" in ran.output
