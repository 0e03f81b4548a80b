"""The invariants hold under random faults, and planted bugs are found."""

from __future__ import annotations

import pytest
from etcd_cluster import Cluster
from faulty_cluster import cluster_after_faults

from orrery.etcd.invariants import RaftInvariants
from orrery.etcd.raft_checkers import ELECTION_SAFETY, PROPERTIES
from orrery.kernel import SECOND
from orrery.raft.leader import Leader
from orrery.raft.node import Raft

pytestmark = pytest.mark.integration


def replay(cluster: Cluster) -> RaftInvariants:
    invariants = RaftInvariants()
    for event in cluster.events:
        invariants.observe(event)
    return invariants


@pytest.mark.parametrize("seed", range(3))
def test_all_invariants_hold_under_random_faults(seed: int) -> None:
    invariants = replay(cluster_after_faults(seed, 40))
    assert invariants.held == dict.fromkeys(PROPERTIES, True), invariants.violations


def test_two_leaders_in_one_term_are_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Raft, "is_free_to_vote", lambda self, message: True)
    monkeypatch.setattr(Raft, "draw_timeout", lambda self: SECOND)  # all members start an election at once
    cluster = Cluster()
    cluster.wait(5)
    invariants = replay(cluster)
    assert not invariants.held[ELECTION_SAFETY]
    assert "both elected in term" in invariants.violations[0].text


def test_a_leader_that_commits_without_a_majority_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Leader, "replicated_index", lambda self: self.node.durable_index)
    cluster = Cluster()
    leader = cluster.wait_for_leader()
    cluster.fault("partition", groups=[[leader], [host for host in cluster.hosts if host != leader]])
    cluster.run(cluster.new_client(leader).put(b"a", b"1"))
    cluster.wait(10)
    assert not all(replay(cluster).held.values())
