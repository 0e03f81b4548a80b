"""Quota and alarms, defragmentation, checksums, leadership transfer, snapshots for clients, corruption checks."""

from __future__ import annotations

from typing import Any

import pytest
from etcd_cluster import Cluster

from orrery.etcd.backup import snapshot_file
from orrery.etcd.errors import EtcdError
from orrery.etcd.requests.header import Envelope
from orrery.etcd.requests.kv import Range
from orrery.etcd.requests.lease import LeaseGrant
from orrery.etcd.requests.maintenance import (
    AlarmRequest,
    Defragment,
    HashKv,
    HashKvResponse,
    MoveLeader,
    RaisedAlarm,
    SnapshotChunk,
    SnapshotRequest,
    StatusRequest,
)
from orrery.kernel import SECOND, Address, ProcessExited, StreamEnded
from orrery.machinery.etcd_ports import CLIENT_PORT


def ask(cluster: Cluster, host: str, body: object) -> Any:
    return cluster.ask(host, body)


def refused(cluster: Cluster, host: str, body: object) -> tuple[str, str]:
    with pytest.raises(EtcdError) as refusal:
        ask(cluster, host, body)
    return refusal.value.code, refusal.value.message


def full_cluster(quota_bytes: int = 100_000) -> tuple[Cluster, str]:
    cluster = Cluster(quota_bytes=quota_bytes)
    leader = cluster.wait_for_leader()
    with pytest.raises(EtcdError, match="etcdserver: mvcc: database space exceeded") as refusal:
        for number in range(1000):
            cluster.run(cluster.client.put(b"k%d" % (number % 5), b"x" * 4000))
    assert refusal.value.code == "ResourceExhausted"
    return cluster, leader


def test_a_full_member_raises_an_alarm_and_all_members_refuse_writes() -> None:
    cluster, leader = full_cluster()
    cluster.wait(1)
    for host in cluster.hosts:
        client = cluster.new_client(host)
        with pytest.raises(EtcdError, match="database space exceeded"):
            cluster.run(client.put(b"a", b"b"))
        with pytest.raises(EtcdError, match="database space exceeded"):
            cluster.run(client.lease_grant(60))
        assert "alarm:NOSPACE" in " ".join(ask(cluster, host, StatusRequest()).errors)
    cluster.run(cluster.client.range(b"k1"))
    assert cluster.run(cluster.client.delete(b"k1")).deleted == 1
    assert "alarm raised" in " ".join(text for _, text in cluster.kernel.hosts[leader].processes["etcd"].output)
    cluster.agree()


def test_compacting_defragmenting_and_disarming_make_it_writable_again() -> None:
    cluster, leader = full_cluster()
    revision = cluster.run(cluster.client.range(b"k1")).revision
    cluster.run(cluster.client.compact(revision))
    cluster.wait(1)
    before = ask(cluster, leader, StatusRequest())
    assert before.db_size_in_use_bytes < before.db_size_bytes
    for host in cluster.hosts:
        ask(cluster, host, Defragment())
    after = ask(cluster, leader, StatusRequest())
    assert after.db_size_bytes == after.db_size_in_use_bytes < before.db_size_bytes
    assert refused(cluster, leader, LeaseGrant(0, 60))[0] == "ResourceExhausted"  # the alarm stays until it is disarmed
    for alarm in ask(cluster, leader, AlarmRequest()).alarms:
        ask(cluster, leader, AlarmRequest("DEACTIVATE", alarm.member_id, alarm.alarm))
    assert ask(cluster, leader, AlarmRequest()).alarms == ()
    cluster.run(cluster.client.put(b"a", b"b"))
    cluster.wait(1)
    cluster.agree()


def test_alarms_and_the_database_size_survive_a_restart() -> None:
    cluster, leader = full_cluster()
    size_bytes = ask(cluster, leader, StatusRequest()).db_size_bytes
    cluster.restart(leader)
    cluster.wait_for_leader()
    cluster.wait(2)
    assert ask(cluster, leader, AlarmRequest()).alarms[0].alarm == "NOSPACE"
    assert ask(cluster, leader, StatusRequest()).db_size_bytes == size_bytes


@pytest.mark.integration
def test_a_defragmenting_member_stops_applying_but_stays_in_the_quorum() -> None:
    cluster = Cluster()
    leader = cluster.wait_for_leader()
    for number in range(40):
        cluster.run(cluster.client.put(b"big%d" % number, b"x" * 1_000_000))
    member = cluster.members[leader]
    cluster.client_process.spawn(_send_to(cluster, leader, Defragment()), name="defragment")
    cluster.wait(0.1)
    assert member.metrics.defragmenting
    applied = member.state.applied_index
    cluster.client_process.spawn(_put_at(cluster, leader), name="put")
    cluster.wait(0.1)
    assert member.metrics.defragmenting and member.state.applied_index == applied < member.raft.commit
    cluster.wait(1)
    assert not member.metrics.defragmenting and member.state.applied_index == member.raft.commit
    assert member.raft.role.name == "leader"
    cluster.agree()


async def _send_to(cluster: Cluster, host: str, body: object) -> None:
    channel = cluster.client_process.dial(Address(host, CLIENT_PORT), protocol="etcd")
    await channel.call("Ask", body, timeout_ns=20 * SECOND)


async def _put_at(cluster: Cluster, host: str) -> None:
    await cluster.new_client(host).put(b"a", b"b")


def test_checksums_agree_and_a_corrupt_member_blocks_requests_to_the_cluster() -> None:
    cluster = Cluster()
    leader = cluster.wait_for_leader()
    for number in range(20):
        cluster.run(cluster.client.put(b"k%d" % number, b"v"))
    cluster.wait(1)
    hashes: list[HashKvResponse] = [ask(cluster, host, HashKv()) for host in cluster.hosts]
    assert len({answer.hash for answer in hashes}) == 1 and hashes[0].revision == 21
    assert refused(cluster, leader, HashKv(99)) == (
        "OutOfRange", "etcdserver: mvcc: required revision is a future revision",
    )
    ask(cluster, leader, AlarmRequest("ACTIVATE", hashes[0].header.member_id, "CORRUPT"))
    with pytest.raises(EtcdError, match="etcdserver: corrupt cluster") as refusal:
        cluster.run(cluster.client.put(b"a", b"b"))
    assert refusal.value.code == "DataLoss"
    assert ask(cluster, leader, AlarmRequest()).alarms == (RaisedAlarm(hashes[0].header.member_id, "CORRUPT"),)


def test_only_the_leader_can_transfer_leadership() -> None:
    cluster = Cluster()
    leader = cluster.wait_for_leader()
    other = next(host for host in cluster.hosts if host != leader)
    target = cluster.members[other].id
    assert refused(cluster, other, MoveLeader(target)) == ("FailedPrecondition", "etcdserver: not leader")
    assert refused(cluster, leader, MoveLeader(1234)) == ("FailedPrecondition", "etcdserver: bad leader transferee")
    ask(cluster, leader, MoveLeader(target))
    assert cluster.leader() == other
    ask(cluster, other, MoveLeader(target))  # it already leads


def test_a_snapshot_is_streamed_as_a_file_with_a_checksum() -> None:
    cluster = Cluster()
    leader = cluster.wait_for_leader()
    for number in range(300):
        cluster.run(cluster.client.put(b"k%d" % number, b"x" * 200))
    blobs: list[bytes] = []

    async def take() -> None:
        channel = cluster.client_process.dial(Address(leader, CLIENT_PORT), protocol="etcd")
        stream = await channel.stream("Snapshot", SnapshotRequest())
        try:
            while True:
                chunk = await stream.next()
                assert isinstance(chunk, SnapshotChunk)
                blobs.append(chunk.blob)
        except StreamEnded:
            pass

    cluster.run(take())
    database = snapshot_file.verify(b"".join(blobs))
    contents = snapshot_file.decode(database)
    assert contents.revision == 301 and len(contents.members) == 3
    assert contents.consistent_index == cluster.members[leader].state.applied_index


def test_a_request_that_requires_a_leader_fails_without_one() -> None:
    cluster = Cluster()
    leader = cluster.wait_for_leader()
    for host in cluster.hosts:
        if host != leader:
            cluster.crash(host)
    cluster.wait(4)
    asked = Envelope(Range(b"a", serializable=True), require_leader=True)
    assert refused(cluster, leader, asked) == ("Unavailable", "etcdserver: no leader")
    assert ask(cluster, leader, Range(b"a", serializable=True)).count == 0


def test_metrics_have_etcds_names() -> None:
    cluster = Cluster()
    leader = cluster.wait_for_leader()
    cluster.run(cluster.client.put(b"a", b"b"))
    lines = dict(
        line.rsplit(" ", 1) for line in cluster.members[leader].metrics.text().splitlines() if not line.startswith("#")
    )
    assert lines["etcd_server_has_leader"] == "1" and lines["etcd_server_is_leader"] == "1"
    assert lines["etcd_mvcc_put_total"] == "1" and lines["etcd_mvcc_db_total_size_in_bytes"] == "24576"
    assert int(lines["etcd_disk_wal_fsync_duration_seconds_count"]) > 1
    assert float(lines["etcd_disk_wal_fsync_duration_seconds_sum"]) > 0
    assert int(lines['etcd_disk_wal_fsync_duration_seconds_bucket{le="0.002"}']) > 1



DB = "/var/lib/etcd/member/snap/db"


def test_the_leader_detects_a_member_with_corrupt_keys() -> None:
    cluster = Cluster(corrupt_check_ns=5 * SECOND)
    leader = cluster.wait_for_leader()
    for number in range(9):
        cluster.run(cluster.client.put(b"k%d" % number, b"v"))
    rotten = next(host for host in cluster.hosts if host != leader)
    cluster.wait(11)
    assert ask(cluster, leader, AlarmRequest()).alarms == ()
    cluster.fault("corrupt-disk", host=rotten, path=DB)
    cluster.wait(11)
    assert ask(cluster, leader, AlarmRequest()).alarms == (RaisedAlarm(cluster.members[rotten].id, "CORRUPT"),)
    assert ask(cluster, leader, HashKv()).hash != ask(cluster, rotten, HashKv()).hash
    said = "".join(text for _, text in cluster.kernel.hosts[leader].processes["etcd"].output)
    assert "same compact revision then hashes must match" in said


def test_corrupt_keys_are_read_again_after_the_disk_is_repaired() -> None:
    cluster = Cluster()
    leader = cluster.wait_for_leader()
    for number in range(9):
        cluster.run(cluster.client.put(b"k%d" % number, b"v"))
    rotten = next(host for host in cluster.hosts if host != leader)
    cluster.fault("corrupt-disk", host=rotten, path=DB)
    assert ask(cluster, leader, HashKv()).hash != ask(cluster, rotten, HashKv()).hash
    cluster.fault("heal-corrupt-disk", host=rotten)
    cluster.wait(5)
    assert ask(cluster, leader, HashKv()).hash == ask(cluster, rotten, HashKv()).hash
    cluster.no_bugs()


def test_a_corrupt_member_does_not_start_with_the_initial_corruption_check() -> None:
    cluster = Cluster(initial_corrupt_check=True)
    leader = cluster.wait_for_leader()
    cluster.run(cluster.client.put(b"a", b"x" * 50))
    cluster.wait(1)
    rotten = next(host for host in cluster.hosts if host != leader)
    ask(cluster, rotten, Defragment())
    disk = cluster.kernel.hosts[rotten].disk
    data = disk.read(DB)
    assert data is not None
    cluster.fault("corrupt-disk", host=rotten, path=DB, at=(data.find(b"x" * 50) + 20.5) / len(data))
    cluster.restart(rotten)
    cluster.wait(8)
    reasons = [event.reason for event in cluster.of(ProcessExited) if event.source == f"{rotten}/etcd"]
    assert reasons[-1] == f"{cluster.members[rotten].id:x} found data inconsistency with peers"
    cluster.no_bugs()


def test_the_initial_corruption_check_runs_only_when_a_member_restarts() -> None:
    cluster = Cluster(initial_corrupt_check=True)
    leader = cluster.wait_for_leader()
    cluster.run(cluster.client.put(b"a", b"1"))
    first, second = (host for host in cluster.hosts if host != leader)

    def log() -> str:
        return "\n".join(text for _, text in cluster.kernel.hosts[first].processes["etcd"].output)

    assert "corruption" not in log() and "local-server-version 3.7.0, cluster-version to_be_decided" in log()
    assert "set initial cluster version: 3.7" in log()
    cluster.crash(second)
    cluster.restart(first)
    cluster.wait(3)
    id = f"{cluster.members[first].id:x}"
    assert f"starting initial corruption check: local-member-id {id}, timeout 7s" in log()
    assert "failed hash kv request: " in log() and f"//{cluster.kernel.hosts[second].ip}:2380" in log()
    assert f"initial corruption checking passed; no corruption: local-member-id {id}" in log()
    assert cluster.members[first].raft.leader == f"{leader}/etcd"
    cluster.no_bugs()
