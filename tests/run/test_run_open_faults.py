"""Faults last until they are repaired."""

import pytest

from orrery.cluster import default_config
from orrery.kernel import DEFAULT_EPOCH_S, SECOND
from orrery.run.facts.machines.open_faults import OpenFaults
from orrery.runner.process.live_run import LiveRun


def ended_by(*steps: tuple[str, str]) -> list[tuple[int, ...]]:
    """For each step, the positions of the faults that it ends."""
    faults = OpenFaults()
    return [faults.follow(number, fault, subject) for number, (fault, subject) in enumerate(steps)]


@pytest.mark.parametrize(
    ("steps", "ended"),
    [
        ([("skew-clock", "a"), ("fill-disk", "a"), ("heal-skew-clock", "a"), ("heal-disk", "a")], [(), (), (0,), (1,)]),
        ([("skew-clock", "a"), ("skew-clock", "a"), ("heal-all", "")], [(), (0,), (1,)]),
        ([("slow-link", "b|a"), ("cut-link", "a|b"), ("heal-cut-link", "a|b"), ("heal-link", "a|b")],
         [(), (), (1,), (0,)]),
        ([("hang-process", "a/etcd"), ("crash-host", "a"), ("restart-host", "a")], [(), (0,), (1,)]),
        ([("crash-process", "a/etcd"), ("crash-host", "a"), ("restart-host", "a")], [(), (), (1,)]),
        ([("crash-process", "a/etcd"), ("partition", "a / b,c"), ("heal-links", "")], [(), (), (1,)]),
        ([("partition", "a / b,c"), ("heal-cut-link", "a|b"), ("heal-cut-link", "a|c")], [(), (), (0,)]),
        ([("partition", "a / b"), ("cut-link", "a|b"), ("heal-cut-link", "a|b")], [(), (), (1,)]),
        ([("partition", "a / b,c"), ("partition", "b / a,c"), ("heal-partition", "a / b,c")], [(), (), (0,)]),
        ([("chaos", "chaos"), ("heal", "chaos")], [(), (0,)]),
    ],
)
def test_a_fault_ends_when_it_is_repaired(
    steps: list[tuple[str, str]], ended: list[tuple[int, ...]]
) -> None:
    assert ended_by(*steps) == ended


@pytest.mark.integration
def test_a_hanging_process_that_the_kubelet_restarts_is_no_longer_broken() -> None:
    live_run = LiveRun(7, default_config(), epoch_s=DEFAULT_EPOCH_S)
    live_run.pace.mode = "fastest"  # the cinematic pace stops the kernel at each line of the story
    live_run.actions.fault("hang-process", component="cp-1/kube-scheduler")
    broken = live_run.store.marks[-1]
    live_run.kernel.run_for(150 * SECOND)
    (ending,) = (mark for mark in live_run.store.marks if mark.over)
    assert (ending.kind, ending.subject, ending.over) == ("heal", "cp-1/kube-scheduler", (broken.id,))


def test_setting_a_clock_right_ends_the_fault_and_adds_a_heal_mark() -> None:
    live_run = LiveRun(7, default_config(), epoch_s=DEFAULT_EPOCH_S)
    live_run.actions.fault("skew-clock", host="cp-1", skew_ns=5_000_000_000)
    live_run.actions.fault("skew-clock", host="cp-1", skew_ns=0)
    broken, repaired = live_run.store.marks[-2:]
    assert (broken.kind, repaired.kind, repaired.over) == ("fault", "heal", (broken.id,))
    assert repaired.args == {"fault": "heal-skew-clock"}
