"""Damaged files cause no crash or hang, and nothing is read that was not written."""

from __future__ import annotations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from orrery.etcd.backup import snapshot_file
from orrery.etcd.backup.restore import contents_of
from orrery.etcd.disk import bbolt, raft_snapshot_file, wal
from orrery.etcd.disk.storage import MemberStorage
from orrery.etcd.mvcc.state_machine import StateMachine
from orrery.etcd.requests.cluster import Member
from orrery.etcd.requests.kv import Put
from orrery.etcd.requests.log import InternalRaftRequest
from orrery.kernel import Fatal, Kernel
from orrery.raft.entries import Entry, HardState
from orrery.raft.outputs import Persist

METADATA = (7, 9)
COUNT = 24

Damage = tuple[float, int]  # position (0 to 1), and the bits to flip there

damages = st.lists(st.tuples(st.floats(0, 1, exclude_max=True), st.integers(1, 255)), min_size=1, max_size=3)


def damaged(data: bytes, places: list[Damage]) -> bytes:
    changed = bytearray(data)
    for place, bits in places:
        changed[int(place * len(data))] ^= bits
    return bytes(changed)


# ------------------------------------------------------------------------------------------------- write-ahead log


def a_storage() -> MemberStorage:
    return MemberStorage(Kernel(1).add_host("a", ip="10.0.0.1").disk, lambda level, text: None)


def written() -> tuple[str, bytes, list[Entry]]:
    """A log's path, its bytes, and its entries."""
    storage = a_storage()
    storage.begin(*METADATA)
    entries = [
        Entry(n + 1, 1 + n // 8, InternalRaftRequest(f"r{n}", Put(b"key%d" % n, b"value %d" % n), False))
        for n in range(COUNT)
    ]
    for entry in entries:
        storage.write(Persist(HardState(entry.term, "a"), (entry,), commit=entry.index))
    path = storage.segments()[-1]
    data = storage._disk.read(path)
    assert data is not None
    return path, data, entries


PATH, LOG, ENTRIES = written()


@given(st.binary(max_size=600))
def test_random_bytes_are_not_read_as_a_log(data: bytes) -> None:
    segment = wal.read_segment(data, 0)
    assert segment.valid_bytes <= len(data)
    try:
        wal.read_log([data, data])
    except wal.WalError:
        pass


@pytest.mark.integration
@given(damages)
@settings(max_examples=400)
def test_only_the_intact_beginning_of_a_damaged_log_is_read(places: list[Damage]) -> None:
    whole = wal.read_log([LOG]).records
    try:
        records = wal.read_log([damaged(LOG, places)]).records
    except wal.WalError:
        return
    # A record's type is not covered by its checksum, as in etcd's files: the test below shows the consequences.
    assert [record.data for record in records] == [record.data for record in whole[: len(records)]]


@given(damages)
@settings(max_examples=400)
def test_a_member_refuses_a_damaged_log_or_starts_from_its_intact_beginning(places: list[Damage]) -> None:
    storage = a_storage()
    storage._disk.install(PATH, damaged(LOG, places))
    try:
        recovered = storage.recover()
    except Fatal:
        return
    log = recovered.log
    mine = log.slice(log.first_index, log.last_index)
    assert list(mine) == ENTRIES[: len(mine)]
    assert recovered.commit <= COUNT


@given(st.binary(max_size=600))
def test_a_member_survives_a_log_of_random_bytes(data: bytes) -> None:
    storage = a_storage()
    storage._disk.install(PATH, data)
    try:
        recovered = storage.recover()
    except Fatal:
        return
    assert recovered.log.last_index == 0


# ------------------------------------------------------------------------------------------------- snapshots


@given(st.binary(max_size=200))
def test_random_bytes_are_not_read_as_a_raft_snapshot(data: bytes) -> None:
    try:
        raft_snapshot_file.decode(data)
    except raft_snapshot_file.RaftSnapshotError:
        return
    raise AssertionError("it was taken")


@given(damages)
def test_a_damaged_raft_snapshot_is_refused(places: list[Damage]) -> None:
    file = raft_snapshot_file.RaftSnapshotFile(12, 3, [["a", "b"], [], [], [], False])
    changed = damaged(raft_snapshot_file.encode(file), places)
    try:
        decoded = raft_snapshot_file.decode(changed)
    except raft_snapshot_file.RaftSnapshotError:
        return
    assert decoded == file


def a_snapshot_file() -> bytes:
    machine = StateMachine()
    for number in range(60):
        machine.apply(Put(b"key%d" % number, b"x" * number), 0)
    members = (Member(77, "a", ("https://a:2380",), ("https://a:2379",)),)
    return snapshot_file.sign(snapshot_file.encode(contents_of(machine, index=60, term=2, members=members)))


FILE = a_snapshot_file()


@given(damages)
@settings(max_examples=200, deadline=2000)
def test_a_damaged_snapshot_file_is_refused(places: list[Damage]) -> None:
    changed = damaged(FILE, places)
    if changed == FILE:
        return
    for look in (snapshot_file.verify, snapshot_file.status):
        try:
            look(changed)
        except snapshot_file.SnapshotError:
            continue
        assert look is snapshot_file.status  # like etcdutl's, `status` does not verify the checksum


@given(damages)
@settings(max_examples=200, deadline=2000)
def test_a_damaged_database_is_read_or_refused(places: list[Damage]) -> None:
    database = FILE[:-32]
    try:
        bbolt.read(damaged(database, places))
    except bbolt.Damaged:
        pass
    try:
        snapshot_file.decode(damaged(database, places))
    except snapshot_file.SnapshotError:
        pass


@given(st.binary(max_size=2000))
def test_random_bytes_are_not_read_as_a_database(data: bytes) -> None:
    for read in (bbolt.read, snapshot_file.verify, snapshot_file.decode, snapshot_file.status):
        try:
            read(data)
        except (bbolt.Damaged, snapshot_file.SnapshotError):
            continue
        raise AssertionError("it was taken")
