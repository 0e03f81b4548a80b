"""Heartbeat interval and election timeout, changed while a cluster runs: their effects and the warnings about them."""

from __future__ import annotations

from typing import Any

import pytest

from orrery.cluster import default_config
from orrery.kernel import MILLISECOND, SECOND
from orrery.raft.timing import RaftTiming
from orrery.run.facts.etcd.members import EtcdClusterView
from orrery.run.facts.etcd.timing import timing_record
from orrery.run.simulation import Simulation

MEMBERS = ["cp-1/etcd", "cp-2/etcd", "cp-3/etcd"]


@pytest.fixture(scope="module")
def simulation() -> Simulation:
    return Simulation(7, default_config())


def record(simulation: Simulation) -> Any:
    simulation.kernel.run_for(30 * MILLISECOND)
    simulation.store.drain()
    return simulation.store.records["timing"]


def timings(simulation: Simulation) -> list[tuple[int, int]]:
    insight = EtcdClusterView(simulation.cluster)
    rafts = [insight.raft(member) for member in MEMBERS]
    return [
        (raft.timing.heartbeat_ns // MILLISECOND, raft.timing.election_ns // MILLISECOND)
        for raft in rafts if raft is not None
    ]


def codes(simulation: Simulation) -> list[str]:
    return [problem.code for problem in record(simulation).problems]


def test_a_cluster_starts_with_the_defaults_of_etcd_and_no_warnings(simulation: Simulation) -> None:
    told = record(simulation)
    assert [(m.heartbeat_ns, m.election_ns) for m in told.members] == [(100 * MILLISECOND, 1000 * MILLISECOND)] * 3
    assert told.problems == ()
    assert 0 < told.round_trip_ns < 10 * MILLISECOND


def test_new_settings_apply_to_all_members_at_once_and_after_a_restart(simulation: Simulation) -> None:
    flow = simulation.raft_timing.change(50, 800)
    assert flow
    assert timings(simulation) == [(50, 800)] * 3
    simulation.actions.fault("restart-process", component="cp-2/etcd")
    simulation.kernel.run_for(3 * SECOND)
    assert timings(simulation) == [(50, 800)] * 3
    assert codes(simulation) == []


def test_a_timeout_below_five_heartbeats_causes_a_warning_and_elections(simulation: Simulation) -> None:
    simulation.raft_timing.change(400, 200)
    terms = simulation.projections.consensus.term
    problem = record(simulation).problems[0]
    assert (problem.code, problem.refused) == ("election-below-5-heartbeats", True)
    assert "200 ms" in problem.say.en
    assert "400 ms" in problem.say.ko
    simulation.kernel.run_for(5 * SECOND)
    assert simulation.projections.consensus.term > terms + 1
    simulation.raft_timing.change(100, 1000)
    simulation.kernel.run_for(3 * SECOND)
    assert codes(simulation) == []
    assert simulation.projections.consensus.leader in MEMBERS


def test_a_member_with_different_settings_causes_a_warning(simulation: Simulation) -> None:
    simulation.raft_timing.change(100, 5000, "cp-3/etcd")
    assert codes(simulation) == ["members-differ"]
    simulation.raft_timing.change(100, 1000)
    assert codes(simulation) == []


def test_a_slow_link_causes_warnings_about_the_default_settings(simulation: Simulation) -> None:
    simulation.actions.fault("slow-link", a="cp-1", b="cp-2", extra_ns=120 * MILLISECOND)
    assert codes(simulation) == ["election-below-10-round-trips", "heartbeat-below-round-trip"]
    simulation.actions.fault("heal-links")
    assert codes(simulation) == []


def test_a_slow_disk_causes_a_warning(simulation: Simulation) -> None:
    simulation.actions.fault("slow-disk", host="cp-2", extra_ns=150 * MILLISECOND)
    assert codes(simulation) == ["sync-above-heartbeat"]
    simulation.actions.fault("heal-disk", host="cp-2")


def test_unknown_members_and_zero_intervals_are_refused(simulation: Simulation) -> None:
    with pytest.raises(ValueError, match="no etcd member"):
        simulation.raft_timing.change(100, 1000, "worker-1/kubelet")
    with pytest.raises(ValueError, match="greater than 0"):
        simulation.raft_timing.change(0, 1000)


@pytest.mark.parametrize(
    ("timing", "round_trip_ms", "sync_ms"),
    [
        (RaftTiming(0, 0), 0, 0), (RaftTiming(100 * MILLISECOND, 60 * SECOND), 0, 0), (RaftTiming(), 200, 300),
        (RaftTiming(500 * MILLISECOND, 9 * SECOND), 1, 0), (RaftTiming(400 * MILLISECOND, 300 * MILLISECOND), 0, 0),
    ],
)
def test_every_warning_has_a_text_in_both_languages(timing: RaftTiming, round_trip_ms: int, sync_ms: int) -> None:
    told = timing_record({"a": timing, "b": RaftTiming()}, round_trip_ms * MILLISECOND, sync_ms * MILLISECOND)
    assert told.problems
    assert all(problem.say.en and problem.say.ko and "{" not in problem.say.en for problem in told.problems)


@pytest.mark.integration
def test_changed_settings_replay_with_the_same_digest() -> None:
    simulation = Simulation(9, default_config())
    simulation.raft_timing.change(50, 700)
    simulation.kernel.run_for(SECOND)
    simulation.raft_timing.change(100, 3000, "cp-1/etcd")
    simulation.actions.fault("restart-process", component="cp-1/etcd")
    simulation.kernel.run_for(3 * SECOND)
    again = Simulation(9, default_config())
    again.kernel.inbox.replay(simulation.kernel.inbox.inputs, until_ns=simulation.kernel.now_ns)
    assert again.kernel.trace.digest() == simulation.kernel.trace.digest()
