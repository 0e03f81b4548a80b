"""The log on disk: a torn end is repaired, other damage is refused with etcd's errors."""

from __future__ import annotations

import random
import zlib
from itertools import pairwise
from typing import Any

import pytest
from etcd_cluster import Cluster

from orrery.etcd.disk import raft_snapshot_file, wal
from orrery.etcd.disk.storage import KEPT
from orrery.etcd.requests.kv import Compare, DeleteRange, Put, Range, Txn
from orrery.etcd.requests.log import InternalRaftRequest, pack, unpack
from orrery.kernel import Kernel, Process, ProcessExited, sleep

WAL = "/var/lib/etcd/member/wal/"
SNAP = "/var/lib/etcd/member/snap/"


def a_log(*datas: bytes) -> bytes:
    """A segment with one entry for each."""
    whole, crc = wal.frame(wal.CRC, b"", 0)
    for data in datas:
        head, crc = wal.frame(wal.ENTRY, data, crc)
        whole += head
    return whole


def test_written_records_can_be_read_back() -> None:
    datas = [b"", b"a", b"x" * 5000]
    read = wal.read_log([a_log(*datas)])
    assert [record.data for record in read.records if record.kind == wal.ENTRY] == datas
    assert read.crc == zlib.crc32(b"".join(datas)) and not read.torn


def test_the_checksum_continues_across_segments() -> None:
    first = a_log(b"one")
    head, crc = wal.frame(wal.CRC, b"", zlib.crc32(b"one"))
    entry, _ = wal.frame(wal.ENTRY, b"two", crc)
    assert [r.data for r in wal.read_log([first, head + entry]).records if r.kind == wal.ENTRY] == [b"one", b"two"]
    with pytest.raises(wal.WalError, match="wal: crc mismatch"):
        wal.read_log([a_log(b"other"), head + entry])


@pytest.mark.parametrize("cut", range(1, 20))
def test_an_incomplete_last_record_is_torn(cut: int) -> None:
    whole = a_log(b"one", b"two-two")
    read = wal.read_log([whole[:-cut]])
    assert read.torn and read.valid_bytes == len(a_log(b"one"))
    assert [r.data for r in read.records if r.kind == wal.ENTRY] == [b"one"]


def test_a_last_record_with_a_sector_of_zeros_is_torn() -> None:
    whole = a_log(b"one", b"x" * 2000)
    assert wal.read_log([whole[:-900] + bytes(900)]).torn


def test_preallocated_space_is_not_damage() -> None:
    read = wal.read_log([a_log(b"one") + bytes(4096)])
    assert not read.torn and read.valid_bytes == len(a_log(b"one"))


def test_a_flipped_bit_is_refused() -> None:
    whole = bytearray(a_log(b"one", b"two", b"three"))
    whole[len(a_log(b"one")) - 1] ^= 1
    with pytest.raises(wal.WalError, match="walpb: crc mismatch"):
        wal.read_log([bytes(whole)])


def test_a_torn_record_before_the_last_segment_is_refused() -> None:
    with pytest.raises(wal.WalError, match="unexpected EOF"):
        wal.read_log([a_log(b"one", b"two")[:-2], a_log(b"three")])


@pytest.mark.parametrize("seed", range(200))
def test_random_bytes_are_read_or_refused_without_a_crash(seed: int) -> None:
    rand = random.Random(seed)
    data = bytearray(a_log(*(rand.randbytes(rand.randint(0, 900)) for _ in range(4))))
    for _ in range(rand.randint(1, 4)):
        data[rand.randrange(len(data))] = rand.randrange(256)
    for bytes_read in (bytes(data), rand.randbytes(rand.randint(0, 400))):
        try:
            wal.read_log([bytes_read])
        except wal.WalError:
            pass
        try:
            raft_snapshot_file.decode(bytes_read)
        except raft_snapshot_file.RaftSnapshotError:
            pass


def test_a_raft_snapshot_file_has_a_checksum() -> None:
    whole = raft_snapshot_file.encode(raft_snapshot_file.RaftSnapshotFile(7, 2, ["a"]))
    assert raft_snapshot_file.decode(whole) == raft_snapshot_file.RaftSnapshotFile(7, 2, ["a"])
    for damaged, words in ((b"", "snap: empty snapshot"), (whole[:-1], "snap: crc mismatch")):
        with pytest.raises(raft_snapshot_file.RaftSnapshotError, match=words):
            raft_snapshot_file.decode(damaged)


# ---------------------------------------------------------------------------------------------- on a member's disk


def written(seed: int = 1, puts: int = 20, **options: Any) -> tuple[Cluster, str]:
    """A cluster with some keys, and a host that does not lead."""
    cluster = Cluster(seed, **options)
    leader = cluster.wait_for_leader()
    for number in range(puts):
        cluster.run(cluster.client.put(b"k%d" % (number % 7), b"%d" % number))
    return cluster, next(host for host in cluster.hosts if host != leader)


def why_it_ended(cluster: Cluster, host: str) -> list[str]:
    return [event.reason for event in cluster.of(ProcessExited) if event.source == f"{host}/etcd"]


def output(cluster: Cluster, host: str) -> str:
    return "\n".join(text for _, text in cluster.kernel.hosts[host].processes["etcd"].output)


def test_a_torn_tail_is_truncated_and_the_member_continues() -> None:
    mended = 0
    for seed in range(6):
        cluster, host = written(seed)
        cluster.fault("tear-disk", host=host)
        cluster.cluster_writes(8)
        cluster.wait(0.0005 * seed)  # until several writes share a sync
        cluster.fault("crash-host", host=host)
        cluster.fault("heal-disk", host=host)
        cluster.fault("restart-host", host=host)
        cluster.wait(5)
        assert cluster.alive(host), output(cluster, host)
        mended += "repaired" in output(cluster, host)
        cluster.no_bugs()
        cluster.agree()
    assert mended


def test_damage_in_the_middle_stops_the_member_with_etcds_error() -> None:
    cluster, host = written()
    cluster.fault("corrupt-disk", host=host, at=0.4)
    cluster.fault("restart-process", component=f"{host}/etcd")
    cluster.wait(1)
    assert why_it_ended(cluster, host)[-1] == "failed to read WAL, cannot be repaired: walpb: crc mismatch"
    assert "walpb: crc mismatch" in output(cluster, host)
    cluster.no_bugs()  # it stopped on purpose, not because of a bug
    cluster.run(cluster.client.put(b"on", b"two"))


def test_a_member_stopped_by_a_damaged_log_starts_after_the_repair() -> None:
    cluster, host = written()
    cluster.fault("corrupt-disk", host=host, at=0.4)
    cluster.fault("restart-process", component=f"{host}/etcd")
    cluster.wait(1)
    assert not cluster.alive(host)
    cluster.fault("heal-corrupt-disk", host=host)
    cluster.wait(5)
    assert cluster.alive(host)
    cluster.agree()
    cluster.no_bugs()


def test_a_disk_that_ignores_syncs_loses_acknowledged_entries() -> None:
    cluster, host = written()
    before = cluster.members[host].raft.log.last_index
    cluster.fault("lose-writes-disk", host=host)
    cluster.cluster_writes(10)
    cluster.fault("crash-host", host=host)
    cluster.fault("partition", groups=[[host], [other for other in cluster.hosts if other != host]])
    cluster.fault("restart-host", host=host)
    cluster.wait(1)
    assert cluster.members[host].raft.log.last_index <= before
    cluster.fault("heal-all")
    cluster.wait(5)
    cluster.agree()


def test_five_snapshots_and_segments_are_kept_and_a_broken_snapshot_is_renamed() -> None:
    cluster, host = written(puts=260, snapshot_entries=20)
    disk = cluster.kernel.hosts[host].disk
    assert len([path for path in disk.list(SNAP) if path.endswith(".snap")]) == KEPT
    assert KEPT <= len(disk.list(WAL)) <= KEPT + 1
    newest = [path for path in disk.list(SNAP) if path.endswith(".snap")][-1]
    cluster.fault("corrupt-disk", host=host, path=newest, at=1)
    cluster.restart(host)
    cluster.wait(4)
    assert disk.exists(f"{newest}.broken") and "snap: crc mismatch" in output(cluster, host)
    cluster.run(cluster.client.put(b"a", b"b"))
    cluster.wait(1)
    cluster.agree()
    cluster.no_bugs()


def test_a_full_segment_is_followed_by_the_next() -> None:
    cluster, host = written(puts=60, segment_bytes=1000)
    names = cluster.kernel.hosts[host].disk.list(WAL)
    assert len(names) > 3
    assert [wal.parse_name(name)[0] for name in names] == list(range(len(names)))
    cluster.restart(host)
    cluster.wait(3)
    cluster.agree()
    assert cluster.members[host].raft.log.first_index == 1


def test_a_segment_is_compressed_when_its_entries_have_left_the_memory() -> None:
    cluster, host = written(puts=150, segment_bytes=1000, catch_up_entries=30)
    disk, first_index = cluster.kernel.hosts[host].disk, cluster.members[host].raft.log.first_index
    segments = list(pairwise(disk.list(WAL)))
    compressed = [len(disk.records(path)) == 1 for path, _ in segments]
    assert compressed == [wal.parse_name(following)[1] <= first_index for _, following in segments]
    assert compressed[0] and not compressed[-1]
    cluster.restart(host)
    cluster.wait(3)
    cluster.agree()


# ---------------------------------------------------------------------------------------------- the disk itself


async def _idle(process: Process) -> None:
    await sleep(1 << 60)


def test_a_tearing_disk_keeps_part_of_the_unsynced_data() -> None:
    seen = []
    for seed in range(30):
        kernel = Kernel(seed)
        host = kernel.add_host("a", ip="10.0.0.1", role="x")
        process = host.add_process("p", _idle)
        kernel.run_for(1)
        host.disk.append("log", b"durable")
        process.spawn(host.disk.sync("log"), name="sync")
        kernel.run_for(10**9)
        for digit in b"123456789":
            host.disk.append("log", bytes([digit]) * 400)
        kernel.faults.apply("tear-disk", host="a")
        kernel.faults.apply("crash-host", host="a")
        left = host.disk.read("log")
        assert left is not None and left.startswith(b"durable")
        assert len(left.rstrip(b"\0")) % 512 in (0, 7, 3607 % 512)
        seen.append(left[7:])
    assert len(set(seen)) > 5 and any(left.endswith(b"\0") for left in seen)


def test_a_nested_transaction_is_read_back_from_its_bytes() -> None:
    def request() -> InternalRaftRequest:
        inner = Txn((Compare(b"b", "value", "!=", b"x", b"c"),), (DeleteRange(b"b"),), ())
        txn = Txn((Compare(b"a", "mod", "=", 3),), (Put(b"a", b"1", 7), inner), (Range(b"a", limit=2),))
        return InternalRaftRequest("1", txn, True, "root", 4)

    assert unpack(pack(request())) == request()  # nothing keeps the packed request, so it is decoded


def test_members_share_the_requests_in_their_logs() -> None:
    request = InternalRaftRequest("1", Put(b"/a", b"1"))
    data = pack(request)
    assert unpack(bytes(bytearray(data))) is request
    del request
    again = unpack(bytes(bytearray(data)))
    assert again == InternalRaftRequest("1", Put(b"/a", b"1")) and unpack(data) is again
