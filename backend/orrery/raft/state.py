"""What a member has in every role: term, vote, log, and the commands for its driver."""

from __future__ import annotations

from collections.abc import Callable

from orrery.raft.entries import Entry, HardState, RaftSnapshot
from orrery.raft.errors import RaftError
from orrery.raft.log import RaftLog
from orrery.raft.membership import ConfState
from orrery.raft.outputs import Apply, Output, Persist, Restore
from orrery.raft.timing import Limits, RaftTiming


class RaftState:
    """`Raft` adds the roles, and describes the arguments."""

    __slots__ = ("_unsaved", "change_index", "commit", "conf", "deadline_ns", "durable_index", "lease_reads", "limits",
                 "log", "make_snapshot", "member", "outputs", "size_of", "term", "timing", "vote")

    commit: int
    change_index: int
    deadline_ns: int
    """When to call `tick`; each role sets it."""

    def __init__(
        self, member: str, conf: ConfState, hard: HardState, log: RaftLog, timing: RaftTiming, limits: Limits,
        size_of: Callable[[object], int], lease_reads: bool, make_snapshot: Callable[[], RaftSnapshot] | None,
    ) -> None:
        self.conf = conf
        self.member = member
        self.timing = timing
        self.limits = limits
        self.size_of = size_of
        self.lease_reads = lease_reads
        self.make_snapshot = make_snapshot
        self.term = hard.term
        self.vote = hard.vote
        self.log = log
        self.durable_index = self.log.last_index
        self.outputs: list[Output] = []
        self._unsaved = False  # term or vote changed since the last Persist

    def newest_snapshot(self) -> RaftSnapshot | None:
        """A snapshot that the log continues, if there is one."""
        snapshot = self.log.snapshot
        if self.make_snapshot is not None and (snapshot is None or snapshot.index < self.log.base_index):
            return self.make_snapshot()
        return snapshot

    def emit(self, output: Output) -> None:
        """Add a command to the list, after the hard state if that has changed."""
        if self._unsaved:
            self.persist()
        self.outputs.append(output)

    def persist(self, entries: tuple[Entry, ...] = (), truncate_from: int = 0, commit: int = 0) -> None:
        hard = HardState(self.term, self.vote) if self._unsaved else None
        self._unsaved = False
        self.outputs.append(Persist(hard, entries, truncate_from, None, commit))

    def truncate(self, first: int) -> None:
        if first <= self.commit:
            raise RaftError(f"entry {first} conflicts with a committed one (commit index {self.commit})")
        self.log.truncate(first)
        self.durable_index = min(self.durable_index, first - 1)

    def commit_to(self, index: int) -> None:
        if index <= self.commit:
            return
        if index > self.log.last_index:
            raise RaftError(f"entry {index} is committed, but the log ends at {self.log.last_index}: has it been lost?")
        entries = self.log.slice(self.commit + 1, index)
        self.commit = index
        self.emit(Apply(entries))

    def restore(self, snapshot: RaftSnapshot) -> None:
        self.log.restore(snapshot)
        self.commit = self.durable_index = snapshot.index
        self.conf, self.change_index = snapshot.conf, snapshot.index
        hard = HardState(self.term, self.vote) if self._unsaved else None
        self._unsaved = False
        self.outputs.append(Persist(hard, snapshot=snapshot, commit=snapshot.index))
        self.outputs.append(Restore(snapshot))
