"""Heartbeat and election timeouts: which settings are unstable, and what happens when they change at runtime."""

from __future__ import annotations

import pytest
from raft_lab import SECOND, Lab

from orrery.raft.timing import RaftTiming, disagreement, instabilities

MS = 1_000_000


def timing(heartbeat_ms: int, election_ms: int) -> RaftTiming:
    return RaftTiming(heartbeat_ms * MS, election_ms * MS)


CASES: list[tuple[RaftTiming, int, int, list[str]]] = [
    (RaftTiming(), 0, 0, []),
    (RaftTiming(), 2, 5, []),
    (timing(100, 500), 0, 0, []),
    (timing(100, 499), 0, 0, ["election-below-5-heartbeats"]),
    (timing(100, 50_000), 0, 0, []),
    (timing(100, 50_001), 0, 0, ["election-above-50s"]),
    (timing(100, 1000), 101, 0, ["election-below-10-round-trips", "heartbeat-below-round-trip"]),
    (timing(200, 1000), 100, 0, ["heartbeat-above-round-trips"]),
    (timing(150, 1000), 100, 0, []),
    (timing(100, 1000), 0, 120, ["sync-above-heartbeat"]),
    (timing(0, 1000), 10, 10, ["not-positive"]),
]


@pytest.mark.parametrize(("settings", "round_trip_ms", "sync_ms", "codes"), CASES)
def test_unstable_settings_are_reported(
    settings: RaftTiming, round_trip_ms: int, sync_ms: int, codes: list[str]
) -> None:
    found = instabilities(settings, round_trip_ns=round_trip_ms * MS, sync_ns=sync_ms * MS)
    assert [problem.code for problem in found] == codes
    assert all(problem.facts for problem in found)


def test_settings_that_etcd_refuses_at_startup_are_marked() -> None:
    refused = [problem.code for problem in instabilities(timing(100, 400), round_trip_ns=90 * MS) if problem.refused]
    assert refused == ["election-below-5-heartbeats"]


def test_members_with_different_settings_are_reported() -> None:
    assert disagreement({"a": RaftTiming(), "b": RaftTiming()}) is None
    found = disagreement({"a": RaftTiming(), "b": timing(100, 2000)})
    assert found is not None
    assert found.facts["longest_election_ns"] == 2 * SECOND


def test_a_shorter_heartbeat_takes_effect_immediately() -> None:
    lab = Lab()
    lab.elect("n1")
    node = lab.nodes["n1"]
    node.set_timing(timing(10, 100), lab.now)
    assert node.deadline_ns <= lab.now + 10 * MS
    lab.timeout("n1")
    assert node.deadline_ns == lab.now + 10 * MS


def test_a_new_election_timeout_resets_a_followers_timer() -> None:
    lab = Lab()
    lab.elect("n1")
    lab.beat("n1")
    node = lab.nodes["n2"]
    before_ns = node.deadline_ns
    node.set_timing(timing(100, 5000), lab.now)
    assert node.deadline_ns == before_ns + 4 * SECOND


def test_a_new_election_timeout_resets_a_candidates_timer() -> None:
    lab = Lab()
    lab.timeout("n1")
    node = lab.nodes["n1"]
    node.set_timing(timing(100, 3000), lab.now)
    assert node.deadline_ns == lab.now + 3 * SECOND


def test_an_election_timeout_shorter_than_the_heartbeat_unseats_a_healthy_leader() -> None:
    lab = Lab()
    lab.elect("n1")
    lab.beat("n1")
    for name in lab.names:
        lab.nodes[name].set_timing(timing(1000, 300), lab.now)
    lab.beat("n1")
    assert lab.nodes["n2"].deadline_ns < lab.nodes["n1"].deadline_ns
    lab.timeout("n2")
    lab.settle()
    assert lab.leader() == "n2"
