"""Members recover what is on their disks, and missing entries from a snapshot."""

from __future__ import annotations

import pytest
from etcd_cluster import Cluster, error_message

from orrery.etcd.events import RaftSnapshotInstalled
from orrery.etcd.server.applier import SHORTENED_EVERY

pytestmark = pytest.mark.integration


@pytest.mark.parametrize("whole_cluster", [False, True], ids=["leader", "everybody"])
def test_an_acknowledged_write_survives_a_power_cut_at_any_instant(whole_cluster: bool) -> None:
    """Before the write is sent, while disks sync, between persisting and sending, between commit and apply, after."""
    outcomes: list[tuple[bool, bool]] = []
    for step in range(30):
        cluster = Cluster(3)
        leader = cluster.wait_for_leader()
        cluster.wait(1)  # the members have published their names
        survivor = next(host for host in cluster.hosts if host != leader)
        write = cluster.client_process.spawn(error_message(cluster.new_client(survivor).put(b"a", b"1")), name="write")
        cluster.wait(step * 0.0002)
        acknowledged = write.done
        doomed = cluster.hosts if whole_cluster else (leader,)
        for host in doomed:
            cluster.fault("crash-host", host=host)
        cluster.wait(0.5)
        for host in doomed:
            cluster.fault("restart-host", host=host)
        cluster.wait_for_leader()
        cluster.wait(3)
        kept = cluster.run(cluster.new_client().range(b"a")).count == 1
        assert kept or not acknowledged, f"lost when the power went {step * 0.2:.1f} ms after the write began"
        cluster.agree()
        cluster.no_bugs()
        outcomes.append((acknowledged, kept))
    assert (True, True) in outcomes and (False, False) in outcomes and (False, True) in outcomes


def test_a_restarted_member_keeps_its_term_vote_log_and_store(cluster: Cluster) -> None:
    for number in range(5):
        cluster.run(cluster.client.put(b"k%d" % number, b"v"))
    cluster.wait(1)
    before = {host: (m.raft.term, m.raft.vote, m.raft.log.last_index) for host, m in cluster.members.items()}
    dump = cluster.members["etcd-1"].machine.store.dump()
    for host in cluster.hosts:
        cluster.fault("crash-host", host=host)
    for host in cluster.hosts:
        cluster.fault("restart-host", host=host)
        cluster.wait(0.01)
        member = cluster.members[host]
        assert (member.raft.term, member.raft.vote, member.raft.log.last_index) == before[host]
    cluster.wait_for_leader()
    cluster.wait(1)
    assert cluster.members["etcd-1"].machine.store.dump() == dump
    cluster.agree()


def test_a_member_that_missed_compacted_entries_gets_a_snapshot() -> None:
    cluster = Cluster(snapshot_entries=20)
    leader = cluster.wait_for_leader()
    away = next(host for host in cluster.hosts if host != leader)
    cluster.crash(away)
    for number in range(70):
        cluster.run(cluster.client.put(b"k%d" % (number % 7), b"%d" % number))
    member = cluster.members[leader]
    assert member.raft.log.first_index > 40
    disk = cluster.kernel.hosts[leader].disk
    assert len([path for path in disk.list("/var/lib/etcd/member/snap/") if path.endswith(".snap")]) <= 5
    assert len(disk.list("/var/lib/etcd/member/wal/")) <= 6
    cluster.restart(away)
    cluster.wait(3)
    assert [event.member for event in cluster.of(RaftSnapshotInstalled)] == [f"{away}/etcd"]
    cluster.agree()
    for host in cluster.hosts:  # members can restart from what is on disk now
        cluster.fault("crash-host", host=host)
    for host in cluster.hosts:
        cluster.fault("restart-host", host=host)
    cluster.wait_for_leader()
    cluster.wait(1)
    cluster.agree()
    assert cluster.run(cluster.client.range(b"k6")).kvs[0].value == b"69"
    cluster.no_bugs()


def test_between_snapshots_the_log_in_memory_is_short_and_a_late_member_still_gets_everything() -> None:
    cluster = Cluster(catch_up_entries=20)
    leader = cluster.wait_for_leader()
    away = next(host for host in cluster.hosts if host != leader)
    cluster.crash(away)
    for number in range(250):
        cluster.run(cluster.client.put(b"k%d" % (number % 7), b"%d" % number))
    log = cluster.members[leader].raft.log
    assert log.snapshot is None and 20 <= log.last_index - log.first_index <= 20 + SHORTENED_EVERY
    cluster.restart(away)
    cluster.wait(3)
    assert [event.member for event in cluster.of(RaftSnapshotInstalled)] == [f"{away}/etcd"]
    cluster.agree()
    for host in cluster.hosts:  # the disks still have what the memory has dropped
        cluster.fault("crash-host", host=host)
    for host in cluster.hosts:
        cluster.fault("restart-host", host=host)
    cluster.wait_for_leader()
    cluster.wait(1)
    cluster.agree()
    assert cluster.run(cluster.client.range(b"k4")).kvs[0].value == b"249"
    cluster.no_bugs()


def test_a_large_snapshot_is_sent_between_members_in_chunks() -> None:
    cluster = Cluster(snapshot_entries=20)
    leader = cluster.wait_for_leader()
    away = next(host for host in cluster.hosts if host != leader)
    cluster.crash(away)
    for number in range(50):
        cluster.run(cluster.client.put(b"k%d" % (number % 12), b"%d" % number * 100_000))
    sent: list[str] = []
    cluster.kernel.trace.subscribe(
        lambda event: sent.append(event.target) if getattr(event, "kind", "") == "InstallSnapshot" else None
    )
    cluster.restart(away)
    cluster.wait(5)
    assert len(sent) > 3 and set(sent) == {f"{away}/etcd"}
    cluster.agree()
    cluster.no_bugs()
