"""Three ways to read (section 6.4 of Raft's thesis): with a round of heartbeats, with the leader's lease, and from what
a member has applied. They differ in cost, and in what a leader answers that does not know that it is partitioned."""

from __future__ import annotations

from typing import Any

import pytest
from etcd_cluster import Cluster

from orrery.etcd.errors import EtcdError
from orrery.kernel import MILLISECOND, MessageSent


def cluster_with_key(*, lease_reads: bool = False) -> tuple[Cluster, str, str]:
    """A cluster with a=1, its leader, and a follower."""
    cluster = Cluster(lease_reads=lease_reads)
    leader = cluster.wait_for_leader()
    cluster.run(cluster.client.put(b"a", b"1"))
    cluster.wait(1)
    return cluster, leader, next(host for host in cluster.hosts if host != leader)


def read(cluster: Cluster, host: str, **options: Any) -> tuple[str, list[str]]:
    """The value of a from `host`, and the messages between members that it took."""
    cluster.events.clear()
    value = cluster.run(cluster.new_client(host).range(b"a", **options)).kvs[0].value.decode()
    return value, [event.kind for event in cluster.of(MessageSent) if event.protocol == "raft"]


def test_a_quorum_read_waits_for_a_round_of_heartbeats() -> None:
    cluster, leader, follower = cluster_with_key()
    assert read(cluster, leader) == ("1", ["Heartbeat"] * 2 + ["HeartbeatReply"] * 2)
    value, said = read(cluster, follower)
    assert value == "1"
    assert (said[0], said.count("Heartbeat"), said.count("ReadIndexReply")) == ("ReadIndex", 2, 1)


def test_a_lease_read_contacts_only_the_leader() -> None:
    cluster, leader, follower = cluster_with_key(lease_reads=True)
    assert read(cluster, leader) == ("1", [])
    assert read(cluster, follower) == ("1", ["ReadIndex", "ReadIndexReply"])


@pytest.mark.parametrize("lease_reads", [False, True])
def test_a_serializable_read_contacts_no_other_member(lease_reads: bool) -> None:
    cluster, leader, follower = cluster_with_key(lease_reads=lease_reads)
    for host in (leader, follower):
        assert read(cluster, host, serializable=True) == ("1", [])


@pytest.mark.parametrize("lease_reads", [False, True])
def test_a_partitioned_leader_answers_reads_only_until_its_lease_ends(lease_reads: bool) -> None:
    cluster, leader, follower = cluster_with_key(lease_reads=lease_reads)
    others = [host for host in cluster.hosts if host != leader]
    cluster.fault("partition", groups=[[leader], others])
    begun_ns = cluster.kernel.now_ns
    if lease_reads:
        assert read(cluster, leader) == ("1", [])  # correct: no other leader can have been elected yet
        assert cluster.kernel.now_ns - begun_ns < 20 * MILLISECOND
    cluster.wait_for_leader(other_than=leader)
    cluster.run(cluster.new_client(follower).put(b"a", b"2"))
    with pytest.raises(EtcdError):
        read(cluster, leader)
    assert read(cluster, leader, serializable=True)[0] == "1"  # stale, and the client cannot tell
    assert read(cluster, follower)[0] == "2"
