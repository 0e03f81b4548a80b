"""Bugs in the order of a member's disk writes and messages."""

from __future__ import annotations

from typing import Any

from orrery.chaos.etcd import power_cuts
from orrery.chaos.mutants.mutant import Mutant, Planted, swap
from orrery.etcd.disk import encoding, wal
from orrery.etcd.disk.storage import MemberStorage
from orrery.etcd.server.raft_driver import KINDS, RaftDriver
from orrery.raft.entries import RaftSnapshot
from orrery.raft.outputs import Persist


def messages_sent_before_the_sync() -> Planted:
    """A member's messages leave at once instead of waiting for the writes that they depend on."""

    def drive(self: RaftDriver, *, quiet: bool) -> None:
        raft = self._member.raft
        outputs, raft.outputs = raft.outputs, []
        for output in outputs:
            if type(output) in KINDS:
                self._send(output, quiet)
            else:
                raft.outputs.append(output)
        driven(self, quiet=quiet)

    driven = RaftDriver.drive
    return swap(RaftDriver, drive=drive)


def vote_not_synced() -> Planted:
    """Term and vote are written without a sync."""

    def begin_sync(self: RaftDriver) -> None:
        head = self._queue[0][0]
        if isinstance(head, Persist) and head.hard is not None and not head.entries and head.snapshot is None:
            self._storage.write(head)
            self._synced = 1
            self._work_off()
        else:
            begun(self)

    begun = RaftDriver._begin_sync
    return swap(RaftDriver, _begin_sync=begin_sync)


def sync_counted_for_later_writes() -> Planted:
    """Data written while the disk was syncing count as durable."""

    async def sync(self: RaftDriver, count: int) -> None:
        if not count:
            return await synced(self, count)
        await self._storage.sync()
        writes = [output for output, _, _ in self._queue if isinstance(output, Persist)]
        for write in writes[count:]:
            if write.snapshot is not None:
                break
            self._storage.write(write)
            count += 1
        self._syncing, self._synced = False, count
        self._work_off()
        return None

    synced = RaftDriver._sync
    return swap(RaftDriver, _sync=sync)


def unsynced_data_trusted_after_a_kill() -> Planted:
    """A member treats what it reads at its start as durable."""

    async def secure(self: MemberStorage) -> None:
        return None

    return swap(MemberStorage, secure=secure)


def received_snapshot_applied_too_early() -> Planted:
    """The state machine of a leader's snapshot replaces the old one before the log begins with that snapshot."""
    return swap(MemberStorage, _received_path=lambda self, index: self.db_path)


def snapshot_marked_before_it_is_saved() -> Planted:
    """The log begins with a snapshot that is still being written."""

    async def save_snapshot(self: MemberStorage, snapshot: RaftSnapshot, *, from_leader: bool = False) -> None:
        self._append(wal.SNAPSHOT, encoding.pack([snapshot.index, snapshot.term, from_leader]))
        if from_leader:
            self._commit = self._last_index = snapshot.index
        self._append_state()
        await self._cut()
        await saved(self, snapshot, from_leader=from_leader)

    saved = MemberStorage.save_snapshot
    return swap(MemberStorage, save_snapshot=save_snapshot)


def log_truncated_before_the_snapshot() -> Planted:
    """Old segments are deleted before the snapshot that replaces them is durable."""

    async def save_snapshot(self: MemberStorage, snapshot: RaftSnapshot, **options: Any) -> None:
        await self._cut()
        for path in self.segments()[:-1]:
            self._disk.delete(path)
        await saved(self, snapshot, **options)

    saved = MemberStorage.save_snapshot
    return swap(MemberStorage, save_snapshot=save_snapshot)


def torn_record_not_truncated() -> Planted:
    """A member appends to its log behind a torn record."""

    def read_log(segments: list[bytes]) -> wal.WalContents:
        found = read(segments)
        found.valid_bytes = len(segments[-1])
        return found

    read = wal.read_log
    return swap(wal, read_log=read_log)


MUTANTS = (
    Mutant(messages_sent_before_the_sync, "a member's messages do not wait for its log", power_cuts.when_acknowledged),
    Mutant(vote_not_synced, "a vote is sent before it is durable", profile="etcd"),
    Mutant(sync_counted_for_later_writes, "a sync counts for what was written while it ran", profile="etcd"),
    Mutant(unsynced_data_trusted_after_a_kill, "after a process was killed, unsynced writes count as durable",
           power_cuts.when_acknowledged_after_a_kill),
    Mutant(received_snapshot_applied_too_early, "a leader's snapshot replaces the state before the log begins with it",
           power_cuts.while_a_leaders_snapshot_is_saved),
    Mutant(snapshot_marked_before_it_is_saved, "the log begins with a snapshot that is not saved yet",
           power_cuts.while_a_leaders_snapshot_is_saved),
    Mutant(log_truncated_before_the_snapshot, "old segments are deleted before the snapshot is durable",
           power_cuts.while_a_snapshot_is_saved),
    Mutant(torn_record_not_truncated, "the log continues past a torn record", profile="etcd"),
)
