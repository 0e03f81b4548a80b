"""Bugs in replication, commits, disks and snapshots."""

from __future__ import annotations

from typing import Any

from orrery.chaos.mutants.mutant import Mutant, Planted, swap
from orrery.chaos.raft import schedules
from orrery.chaos.raft.disk import RaftDisk
from orrery.chaos.raft.host import RaftHost
from orrery.chaos.raft.world import RaftWorld
from orrery.raft.entries import Entry, RaftSnapshot
from orrery.raft.follower import Follower
from orrery.raft.leader import Leader
from orrery.raft.log import RaftLog
from orrery.raft.messages import AppendEntries, Heartbeat, InstallSnapshot
from orrery.raft.node import Raft
from orrery.raft.outputs import Apply, Output, Persist
from orrery.raft.snapshots import SnapshotAssembler


def old_term_committed_by_counting() -> Planted:
    return swap(Leader, may_commit=lambda self, index: True)


def no_previous_entry_check() -> Planted:
    def take(self: Follower, entries: tuple[Entry, ...], commit: int) -> None:
        for entry in entries:
            if entry.index == self.node.log.last_index + 1:
                self.node.log.append((entry,))
                self.node.persist(entries=(entry,))

    matches = swap(RaftLog, matches=lambda self, index, term: index <= self.last_index)
    return _two(matches, swap(Follower, take_entries=take))


def conflicting_suffix_kept() -> Planted:
    def first_new(self: RaftLog, entries: tuple[Entry, ...]) -> int:
        return sum(entry.index <= self.last_index for entry in entries)

    return swap(RaftLog, first_new=first_new)


def commit_by_minority() -> Planted:
    return swap(Leader, replicated_index=lambda self: self.node.durable_index)


def uncommitted_entries_dropped() -> Planted:
    append = Leader.append

    def drop_first(self: Leader, data: object, cause: object, now_ns: int) -> None:
        node = self.node
        if data is None and node.log.last_index > node.commit:
            first = node.commit + 1
            node.truncate(first)
            node.persist(truncate_from=first)
            for progress in self.progress.values():
                progress.next = first
        append(self, data, cause, now_ns)

    return swap(Leader, append=drop_first)


def heartbeat_commits_anything() -> Planted:
    def send_heartbeats(self: Leader) -> None:
        node = self.node
        for progress in self._followers:
            node.outputs.append(Heartbeat(node.member, progress.member, node.term, node.commit, self.reads.newest))

    def on_heartbeat(self: Follower, message: Heartbeat, now_ns: int) -> None:
        commit = min(message.commit, self.node.log.last_index)
        bounded = Heartbeat(message.source, message.target, message.term, commit, message.context)
        heard(self, bounded, now_ns)

    heard = Follower.on_heartbeat
    both = swap(Follower, on_heartbeat=on_heartbeat)
    return _two(swap(Leader, send_heartbeats=send_heartbeats), both)


def follower_commits_its_whole_log() -> Planted:
    def on_append(self: Follower, message: AppendEntries) -> None:
        matches = self.node.log.matches(message.prev_index, message.prev_term)
        appended(self, message)
        if matches:
            self.node.commit_to(min(message.commit, self.node.log.last_index))

    appended = Follower.on_append
    return swap(Follower, on_append=on_append)


def applied_twice() -> Planted:
    """After a restart the last committed entry is applied again."""
    begin = Raft.__init__

    def begin_again(self: Raft, *arguments: Any, **options: Any) -> None:
        begin(self, *arguments, **options)
        if self.commit > self.log.base_index:
            self.emit(Apply(self.log.slice(self.commit, self.commit)))

    return swap(Raft, __init__=begin_again)


def messages_sent_before_the_write() -> Planted:
    """A member's messages do not wait for its disk."""

    def carry_out(self: RaftWorld, host: RaftHost, outputs: list[Output]) -> None:
        writes: list[Output] = [output for output in outputs if isinstance(output, Persist)]
        original(self, host, [output for output in outputs if not isinstance(output, Persist)])
        if host.node is not None:
            original(self, host, writes)

    original = RaftWorld.carry_out
    return swap(RaftWorld, carry_out=carry_out)


def log_tail_lost() -> Planted:
    """The last entry of every write is not written."""
    write = RaftDisk.write

    def write_less(self: RaftDisk, persist: Persist) -> None:
        write(self, Persist(persist.hard, persist.entries[:-1], persist.truncate_from, persist.snapshot))

    return swap(RaftDisk, write=write_less)


def truncated_entries_left_on_disk() -> Planted:
    """Truncating the log does not truncate it on the disk: after a restart the old entries are back."""

    def write(self: RaftDisk, persist: Persist) -> None:
        if persist.truncate_from and persist.entries:
            tail = self.entries[persist.entries[-1].index - self.base[0] :]
            original(self, persist)
            self.entries.extend(tail)
        else:
            original(self, persist)

    original = RaftDisk.write
    return swap(RaftDisk, write=write)


def snapshot_over_newer_log() -> Planted:
    def on_snapshot(self: Follower, message: InstallSnapshot) -> None:
        whole = self._assemble(message) if message.size_bytes else message.snapshot
        if whole is not None:
            self.node.restore(whole)
            original(self, message)

    original = Follower.on_snapshot
    return swap(Follower, on_snapshot=on_snapshot)


def chunks_of_two_snapshots() -> Planted:
    return swap(SnapshotAssembler, takes=lambda self, message: True)


def compaction_beyond_applied() -> Planted:
    """A snapshot includes committed entries that were not applied yet."""

    def compact(self: RaftWorld, host: RaftHost, node: Raft, last: Entry) -> None:
        index = max(node.commit, last.index)
        term = node.log.term_at(index)
        if term is None or index > host.disk.last_index:
            return
        image = f"{host.name} in its life {host.life}, up to {index}".encode()
        self.images[image] = tuple(host.state)
        snapshot = RaftSnapshot(index, term, image, node.conf)
        node.compact(snapshot, index)
        host.disk.compact(snapshot, index)
        self.invariants.compacted(host.name, node.log.first_index, host.applied, index)

    return swap(RaftWorld, compact=compact)


class _two:
    """Two mutants in one."""

    def __init__(self, first: Planted, second: Planted) -> None:
        self._both = (first, second)

    def __enter__(self) -> None:
        for planted in self._both:
            planted.__enter__()

    def __exit__(self, *error: object) -> None:
        for planted in self._both:
            planted.__exit__(None, None, None)


MUTANTS = (
    Mutant(old_term_committed_by_counting, "an entry from an older term is committed by counting copies",
           schedules.figure_8),
    Mutant(no_previous_entry_check, "entries are appended without a consistency check"),
    Mutant(conflicting_suffix_kept, "a follower keeps entries that conflict with the leader's"),
    Mutant(commit_by_minority, "a leader commits what it has on its own disk"),
    Mutant(uncommitted_entries_dropped, "a new leader drops entries that may be committed"),
    Mutant(heartbeat_commits_anything, "a heartbeat's commit index may exceed the follower's log"),
    Mutant(follower_commits_its_whole_log, "a follower commits up to its own last entry, not the last one compared"),
    Mutant(applied_twice, "an entry is applied again after a restart"),
    Mutant(messages_sent_before_the_write, "messages do not wait for the disk"),
    Mutant(log_tail_lost, "the last entry of a write does not reach the disk"),
    Mutant(truncated_entries_left_on_disk, "truncated entries reappear after a restart", first=25),
    Mutant(snapshot_over_newer_log, "an old snapshot replaces a newer state", schedules.old_snapshot),
    Mutant(chunks_of_two_snapshots, "chunks of different snapshots are combined", schedules.chunks_of_two_snapshots),
    Mutant(compaction_beyond_applied, "a snapshot includes entries that were not applied", first=79),
)
