"""Snapshots of a simulated cluster and of a real etcd, and members that start from them."""

from __future__ import annotations

from pathlib import Path

import pytest
from etcd_cluster import Cluster
from etcd_tools import must, running_etcd

from orrery.etcd.backup import data_directory, snapshot_file
from orrery.etcd.backup.data_directory import InitialCluster
from orrery.etcd.backup.snapshot_file import DatabaseContents, SnapshotError, bumped, decode, verify
from orrery.etcd.errors import EtcdError
from orrery.etcd.invariants import RaftInvariants
from orrery.etcd.options import MemberOptions
from orrery.etcd.requests.cluster import MemberAdd
from orrery.etcd.requests.kv import FROM_KEY, KeyValue
from orrery.kernel import Address
from orrery.machinery.etcd_ports import CLIENT_PORT

pytestmark = pytest.mark.integration


def initial_cluster(cluster: Cluster, token: str = "restored") -> InitialCluster:
    return InitialCluster.parse(",".join(f"{host}=https://{host}:2380" for host in cluster.hosts), token)


def saved(cluster: Cluster, host: str = "etcd-1") -> bytes:
    file: bytes = cluster.run(cluster.client.snapshot(Address(host, CLIENT_PORT)))
    return file


def restore(cluster: Cluster, contents: DatabaseContents, *, token: str = "restored") -> None:
    """Stop every member, give it a new data directory, and start it."""
    for host in cluster.hosts:
        if cluster.alive(host):
            cluster.crash(host)
    new = initial_cluster(cluster, token)
    for host in cluster.hosts:
        disk = cluster.kernel.hosts[host].disk
        for path in disk.list("/var/lib/etcd/"):
            disk.delete(path)
        cluster.client_host.disk, keep = disk, cluster.client_host.disk  # the tool runs on that host
        member = new.member(host, [f"https://{host}:2380"])
        cluster.run(data_directory.create(cluster.client_process, "/var/lib/etcd", contents, new, member))
        cluster.client_host.disk = keep
    for host in cluster.hosts:
        cluster.restart(host)
    cluster.wait_for_leader()


def started_with(cluster: Cluster, host: str, options: MemberOptions) -> None:
    cluster.kernel.hosts[host].add_process("etcd", cluster._main(host, options))


def all_keys(cluster: Cluster) -> list[KeyValue]:
    return list(cluster.run(cluster.client.range(b"\0", FROM_KEY)).kvs)


def used_cluster() -> tuple[Cluster, RaftInvariants]:
    cluster, invariants = Cluster(), RaftInvariants()
    cluster.kernel.trace.subscribe(invariants.observe)
    cluster.wait_for_leader()
    lease = cluster.run(cluster.client.lease_grant(60))
    cluster.run(cluster.client.put(b"held", b"1", lease=lease))
    for number in range(20):
        cluster.run(cluster.client.put(b"key-%d" % (number % 5), b"%d" % number))
    cluster.run(cluster.client.delete(b"key-4"))
    return cluster, invariants


def test_a_restored_cluster_keeps_keys_revisions_and_leases_but_has_new_ids() -> None:
    cluster, invariants = used_cluster()
    before, revision = all_keys(cluster), cluster.members["etcd-1"].machine.store.revision
    status = cluster.run(cluster.client.status(Address("etcd-1", CLIENT_PORT)))
    file = saved(cluster)
    cluster.run(cluster.client.put(b"after", b"lost"))
    restore(cluster, decode(verify(file)))
    assert all_keys(cluster) == before
    cluster.agree()
    after = cluster.run(cluster.client.status(Address("etcd-1", CLIENT_PORT)))
    assert after.revision == revision
    assert after.header.cluster_id != status.header.cluster_id and after.header.member_id != status.header.member_id
    assert (after.term, after.raft_index < 10) == (2, True)  # it starts a new log
    members = cluster.run(cluster.client.members())
    assert after.header.member_id in [member.id for member in members.members]
    assert cluster.run(cluster.client.put(b"key-0", b"new")).revision == revision + 1
    assert invariants.violations == [] and all(invariants.held.values())
    assert cluster.run(cluster.client.range(b"held")).count == 1
    cluster.wait(70)
    assert cluster.run(cluster.client.range(b"held")).count == 0  # the lease was not renewed
    cluster.no_bugs()


def test_the_invariants_hold_when_restored_members_crash_and_restart() -> None:
    cluster, invariants = used_cluster()
    restore(cluster, decode(verify(saved(cluster))))
    cluster.run(cluster.client.put(b"more", b"1"))
    for host in cluster.hosts:
        cluster.crash(host)
        cluster.restart(host)
        cluster.wait_for_leader()
    cluster.run(cluster.client.put(b"more", b"2"))
    restore(cluster, decode(verify(saved(cluster))), token="again")
    assert cluster.run(cluster.client.range(b"more")).kvs[0].version == 2
    assert invariants.violations == []
    cluster.no_bugs()


def test_a_watch_from_a_lost_revision_misses_events_unless_the_revision_was_bumped() -> None:
    """Why Kubernetes' components must be restarted after a restore: their watches continue from revisions that do not
    exist yet, and miss events until the store reaches them. With a bumped revision they list again."""
    for bump, heard in ((0, False), (1_000_000, True)):
        cluster, _ = used_cluster()
        contents = decode(verify(saved(cluster)))
        for _ in range(10):
            seen = cluster.run(cluster.client.put(b"after", b"lost")).revision
        restore(cluster, bumped(contents, bump) if bump else contents)
        stream = cluster.run(cluster.client.watch(b"a", b"z", start_revision=seen + 1))
        if heard:
            assert cluster.run(stream.next()).compact_revision == contents.revision + bump
            with pytest.raises(EtcdError, match="compacted"):
                cluster.run(cluster.client.range(b"key-0", revision=contents.revision))
        else:
            written = cluster.run(cluster.client.put(b"key-0", b"missed")).revision
            assert written <= seen
            cluster.run(cluster.client.put(b"key-1", b"missed"))
            cluster.wait(1)
            stream.close()
        assert [kv.key for kv in all_keys(cluster) if kv.key.startswith(b"key")] == [b"key-%d" % n for n in range(4)]


def test_a_simulated_cluster_starts_from_a_real_etcds_snapshot(tmp_path: Path) -> None:
    with running_etcd(tmp_path / "real") as url:
        ctl = ("etcdctl", "--endpoints", url)
        must(*ctl, "put", "a", "1")
        must(*ctl, "put", "b", "2")
        must(*ctl, "put", "a", "3")
        must(*ctl, "snapshot", "save", str(tmp_path / "real.db"))
    cluster = Cluster()
    cluster.wait_for_leader()
    restore(cluster, decode(verify((tmp_path / "real.db").read_bytes())))
    assert all_keys(cluster) == [KeyValue(b"a", b"3", 2, 4, 2), KeyValue(b"b", b"2", 3, 3, 1)]
    again = snapshot_file.status(saved(cluster))
    assert (again.revision, again.total_size % 4096) == (4, 0)
    cluster.agree()


def test_a_wrong_initial_cluster_is_refused() -> None:
    with pytest.raises(SnapshotError, match="URL scheme must be http, https, unix, or unixs: cp-1"):
        InitialCluster.parse("cp-1=cp-1")
    cluster = InitialCluster.parse("cp-1=https://cp-1:2380")
    with pytest.raises(SnapshotError, match="couldn't find local name"):
        cluster.member("cp-2", ["https://cp-2:2380"])
    with pytest.raises(SnapshotError, match="--initial-cluster has cp-1=https://cp-1:2380 but missing from"):
        cluster.member("cp-1", ["https://cp-9:2380"])


def test_a_single_member_can_continue_alone_with_all_committed_keys() -> None:
    """--force-new-cluster, after a majority of the disks was lost."""
    cluster, invariants = used_cluster()
    for number in range(5):
        cluster.run(cluster.client.put(b"late", b"%d" % number))
    before = all_keys(cluster)
    cluster.wait(1)
    for host in ("etcd-2", "etcd-3"):
        cluster.crash(host)
        disk = cluster.kernel.hosts[host].disk
        for path in disk.list("/var/lib/etcd/"):
            disk.delete(path)
    with pytest.raises(EtcdError):
        cluster.run(cluster.client.put(b"a", b"lost"))
    cluster.crash("etcd-1")
    started_with(cluster, "etcd-1", MemberOptions(force_new_cluster=True))
    assert cluster.wait_for_leader() == "etcd-1"
    assert all_keys(cluster) == before
    assert [member.name for member in cluster.run(cluster.client.members()).members] == ["etcd-1"]
    cluster.run(cluster.client.put(b"a", b"kept"))
    cluster.crash("etcd-1")
    started_with(cluster, "etcd-1", MemberOptions())
    cluster.wait_for_leader()
    assert cluster.run(cluster.client.range(b"a")).kvs[0].value == b"kept"
    assert invariants.violations == []
    cluster.run(cluster.client.ask(MemberAdd(("https://etcd-2:2380",))))
    started_with(cluster, "etcd-2", MemberOptions(existing=True))
    cluster.wait(5)
    cluster.agree()
    assert len(cluster.run(cluster.client.members()).members) == 2
    for number in range(20):
        cluster.run(cluster.client.put(b"b", b"%d" % number))
    assert invariants.violations == []
    cluster.no_bugs()
