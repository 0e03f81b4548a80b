"""An archive of revisions after a snapshot gives every later revision; incomplete archives are refused."""

from __future__ import annotations

import pytest
from etcd_history import events_from
from hypothesis import given, settings
from hypothesis import strategies as st

from orrery.etcd.backup import archive
from orrery.etcd.backup.archive import Archived, ArchiveError
from orrery.etcd.backup.restore import contents_of, machine_of
from orrery.etcd.backup.snapshot_file import DatabaseContents, decode, encode
from orrery.etcd.disk.schema import StoredLease
from orrery.etcd.mvcc.state_machine import StateMachine
from orrery.etcd.requests.kv import DeleteRange, Put, Txn
from orrery.etcd.requests.lease import LeaseGrant
from orrery.etcd.requests.log import Command
from orrery.etcd.requests.watch import WatchEvent

SECOND_NS = 1_000_000_000
KEYS = (b"a", b"b", b"c", b"d")
COMMANDS = st.lists(
    st.one_of(
        st.builds(Put, st.sampled_from(KEYS), st.binary(max_size=20)),
        st.builds(DeleteRange, st.sampled_from(KEYS)),
        st.tuples(st.sampled_from(KEYS[:2]), st.sampled_from(KEYS[2:])).map(
            lambda pair: Txn((), (Put(pair[0], b"1"), DeleteRange(pair[1])), ())
        ),
    ),
    min_size=2,
    max_size=30,
)


def contents(machine: StateMachine) -> DatabaseContents:
    return contents_of(machine, index=machine.store.revision, term=1, members=())


def recorded(machine: StateMachine, after: int) -> list[Archived]:
    """What a watch from that revision on reports, as `etcd-backup` records it: one revision each second."""
    by_revision: dict[int, list[WatchEvent]] = {}
    for event in events_from(machine.store, after + 1):
        by_revision.setdefault(event.kv.mod_revision, []).append(event)
    return [
        archive.archived(events, revision * SECOND_NS, revision=revision) for revision, events in by_revision.items()
    ]


def packed(records: list[Archived]) -> bytes:
    data, crc = b"", 0
    for record in records:
        more, crc = archive.pack(record, crc)
        data += more
    return data


def machine_after(*commands: Command) -> StateMachine:
    machine = StateMachine()
    for command in commands:
        assert machine.apply(command, 0).error is None
    return machine


@settings(max_examples=60, deadline=None)
@given(COMMANDS, st.integers(0, 30))
def test_any_revision_can_be_rebuilt_exactly(commands: list[Command], cut: int) -> None:
    machine, at_each = StateMachine(), {}
    snapshot = contents(machine)
    for number, command in enumerate(commands):
        machine.apply(command, 0)
        at_each[machine.store.revision] = machine.store.dump()
        if number == min(cut, len(commands) - 1) // 2:
            snapshot = decode(encode(contents(machine)))
    records = list(archive.read(packed(recorded(machine, snapshot.revision))).records)
    for revision in range(snapshot.revision, machine.store.revision + 1):
        built = archive.roll_forward(snapshot, records, to_revision=revision)
        if revision in at_each:
            assert machine_of(decode(encode(built))).store.dump() == at_each[revision]


def test_a_time_maps_to_a_revision_if_the_archive_covers_it() -> None:
    records = recorded(machine_after(*(Put(b"a", b"%d" % number) for number in range(10))), 1)
    assert archive.revision_at(records, 5 * SECOND_NS + 1) == 5
    assert archive.revision_at(records, 11 * SECOND_NS) == 11
    with pytest.raises(ArchiveError, match="begins at 1970-01-01T00:00:02.000000Z"):
        archive.revision_at(records, SECOND_NS)
    with pytest.raises(ArchiveError, match="ends at 1970-01-01T00:00:11.000000Z"):
        archive.revision_at(records, 12 * SECOND_NS)
    torn_apart = [record for record in records if record.revision not in (6, 7)]
    with pytest.raises(ArchiveError, match=r"revisions between .*05\.000000Z and .*08\.000000Z are not in the archive"):
        archive.revision_at(torn_apart, 6 * SECOND_NS)
    assert archive.revision_at(torn_apart, 5 * SECOND_NS) == 5


def test_a_lease_missing_from_the_snapshot_is_restored_with_its_first_key() -> None:
    machine = machine_after(LeaseGrant(7, 60), Put(b"a", b"1", 7))
    events = list(events_from(machine.store, 2))
    record = archive.archived(events, 0, [StoredLease(7, 60)], revision=2)
    built = archive.roll_forward(DatabaseContents((), 1), archive.read(packed([record])).records)
    again = machine_of(built)
    assert again.lessor.leases[7].keys == {b"a": True} and again.lessor.leases[7].ttl_s == 60


def test_missing_revisions_are_refused() -> None:
    machine = machine_after(*(Put(b"a", b"%d" % number) for number in range(10)))
    records = recorded(machine, 1)
    with pytest.raises(ArchiveError, match="revisions 2 to 4 are not in the archive"):
        archive.roll_forward(DatabaseContents((), 1), records[3:])
    with pytest.raises(ArchiveError, match="revisions 12 to 20 are not in the archive"):
        archive.roll_forward(DatabaseContents((), 1), records, to_revision=20)
    with pytest.raises(ArchiveError, match="revision 3 is before the snapshot's, 5"):
        archive.roll_forward(DatabaseContents((), 5), records, to_revision=3)
    with pytest.raises(ArchiveError, match="revision 6 follows revision 4"):
        archive.read(packed([record for record in records if record.revision != 5]))


@settings(max_examples=200, deadline=None)
@given(st.integers(0, 1 << 30), st.integers(1, 255))
def test_a_corrupt_record_and_all_records_after_it_are_rejected(at: int, flip: int) -> None:
    """The result is a shorter, torn archive or an error, but never a different record."""
    data = bytearray(DATA)
    data[at % len(data)] ^= flip
    try:
        found = archive.read(bytes(data))
    except ArchiveError:
        return
    whole = archive.read(DATA).records
    assert found.torn and found.records == whole[: len(found.records)]


def test_only_the_last_record_may_be_torn() -> None:
    whole = archive.read(DATA)
    assert not whole.torn
    for size in range(len(DATA)):
        found = archive.read(DATA[:size])
        assert found.records == whole.records[: len(found.records)]
        assert found.torn or DATA[:size] == packed(list(found.records))


DATA = packed(recorded(machine_after(*(Put(b"key-%d" % (number % 3), b"v" * number) for number in range(12))), 1))
