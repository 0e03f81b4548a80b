"""A follower does what the leader of its term says, and starts an election when it no longer hears one (5.2)."""

from __future__ import annotations

from typing import TYPE_CHECKING, ClassVar

from orrery.raft.entries import Entry, RaftSnapshot
from orrery.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    Heartbeat,
    HeartbeatResponse,
    InstallSnapshot,
    InstallSnapshotResponse,
    Proposal,
    RaftMessage,
    ReadIndexRequest,
    ReadIndexResponse,
    TimeoutNow,
    TransferRequest,
    VoteRequest,
)
from orrery.raft.outputs import ReadReady
from orrery.raft.snapshots import SnapshotAssembler

if TYPE_CHECKING:
    from orrery.raft.node import Raft


class Follower:
    __slots__ = ("_answer", "_assembly", "_heartbeat", "heard_ns", "leader", "node", "timeout_ns")
    name: ClassVar[str] = "follower"

    def __init__(self, node: Raft, leader: str, now_ns: int) -> None:
        self.node = node
        self.leader = leader
        self.heard_ns = now_ns  # when a leader last sent something
        self.timeout_ns = node.draw_timeout()
        node.deadline_ns = now_ns + self.timeout_ns  # moves later with each message of the leader
        self._heartbeat: Heartbeat | None = None  # the last one, and our response
        self._answer = HeartbeatResponse(node.member, leader, node.term)
        self._assembly: SnapshotAssembler | None = None  # the snapshot that is being received

    @property
    def since_ns(self) -> int:
        """When the election timer was last started."""
        return self.node.deadline_ns - self.timeout_ns

    def hears_leader(self, now_ns: int) -> bool:
        return self.leader != "" and now_ns < self.heard_ns + self.node.timing.election_ns

    def tick(self, now_ns: int) -> None:
        if now_ns < self.node.deadline_ns:
            return
        if self.node.may_campaign():
            self.node.campaign(now_ns, pre=True)
        else:
            self.timeout_ns = self.node.draw_timeout()
            self.node.deadline_ns = now_ns + self.timeout_ns

    def timing_changed(self, now_ns: int) -> None:
        """The timer keeps its start, but ends at another time."""
        since_ns, self.timeout_ns = self.since_ns, self.node.draw_timeout()
        self.node.deadline_ns = since_ns + self.timeout_ns

    def conf_changed(self, now_ns: int) -> None:
        """Nothing to do: the timer also runs for members without a vote, and only when it ends does a vote matter."""

    def step(self, message: RaftMessage, now_ns: int) -> None:
        if isinstance(message, Heartbeat):
            self.on_heartbeat(message, now_ns)
        elif isinstance(message, AppendEntries):
            self.follow(message.source, now_ns)
            self.on_append(message)
        elif isinstance(message, VoteRequest):
            if self.node.answer_vote_request(message, now_ns) and not message.pre:
                self.node.deadline_ns = now_ns + self.timeout_ns
        elif isinstance(message, InstallSnapshot):
            self.follow(message.source, now_ns)
            self.on_snapshot(message)
        elif isinstance(message, TimeoutNow):
            if self.node.may_campaign():
                self.node.campaign(now_ns, pre=False, forced=True)
        elif isinstance(message, ReadIndexResponse):
            self.node.emit(ReadReady(message.context, message.index))
        elif isinstance(message, Proposal):
            self.propose(message.data, now_ns, message.cause, message.source)
        elif isinstance(message, ReadIndexRequest):
            self.read(message.context, now_ns, message.source)

    def follow(self, leader: str, now_ns: int) -> None:
        """The leader of this term sent something."""
        self.heard_ns, self.node.deadline_ns = now_ns, now_ns + self.timeout_ns
        if leader != self.leader:
            self.leader, self._heartbeat = leader, None
            self.node.announce()

    # -------------------------------------------------------------------------------------------- replication

    def on_heartbeat(self, message: Heartbeat, now_ns: int) -> None:
        """The same object as last time has no news, and gets the same response."""
        node = self.node
        self.heard_ns, node.deadline_ns = now_ns, now_ns + self.timeout_ns
        if message is not self._heartbeat:
            self.follow(message.source, now_ns)
            self._heartbeat = message
            self._answer = HeartbeatResponse(node.member, message.source, node.term, message.context)
            if message.commit > node.commit:
                node.commit_to(message.commit)
        node.emit(self._answer)

    def on_append(self, message: AppendEntries) -> None:
        """AppendEntries, receiver's side (figure 2)."""
        node, log = self.node, self.node.log
        if not log.matches(message.prev_index, message.prev_term):
            self._refuse(message)
            return
        last_index = message.prev_index + len(message.entries)
        commit = message.commit if message.commit < last_index else last_index
        if message.entries:
            self.take_entries(message.entries, commit)
        node.emit(AppendEntriesResponse(node.member, message.source, node.term, True, last_index))
        if commit > node.commit:
            node.commit_to(commit)

    def _refuse(self, message: AppendEntries) -> None:
        node, log, index = self.node, self.node.log, message.prev_index
        if index < log.base_index:
            # What precedes is committed and compacted, so it matches without a check.
            node.emit(AppendEntriesResponse(node.member, message.source, node.term, True, node.commit))
        else:
            hint_index, hint_term = log.find_conflict_by_term(index, message.prev_term)
            node.emit(
                AppendEntriesResponse(node.member, message.source, node.term, False, index, hint_index, hint_term)
            )

    def take_entries(self, entries: tuple[Entry, ...], commit: int) -> None:
        """Append the entries that are missing. An entry that conflicts with ours replaces it and everything behind it
        (5.3)."""
        node, log = self.node, self.node.log
        truncate_from = 0
        if entries[0].index <= log.last_index:
            entries = entries[log.first_new(entries) :]
            if not entries:
                return
            if entries[0].index <= log.last_index:
                truncate_from = entries[0].index
                node.truncate(truncate_from)
        log.append(entries)
        node.persist(entries, truncate_from, commit)

    def on_snapshot(self, message: InstallSnapshot) -> None:
        """InstallSnapshot, receiver's side (section 7). A snapshot without news is ignored."""
        node, snapshot = self.node, message.snapshot
        if snapshot.index > node.commit:
            if node.log.matches(snapshot.index, snapshot.term):
                node.commit_to(snapshot.index)
            else:
                whole = self._assemble(message) if message.size_bytes else snapshot
                if whole is None:
                    return
                node.restore(whole)
        self._assembly = None
        node.emit(AppendEntriesResponse(node.member, message.source, node.term, True, node.commit))

    def _assemble(self, message: InstallSnapshot) -> RaftSnapshot | None:
        """Add a chunk; returns the snapshot once it is complete."""
        assembly = self._assembly
        if assembly is None or not assembly.takes(message):
            assembly = self._assembly = SnapshotAssembler(message)
        whole = assembly.add(message)
        if whole is None:
            node, index = self.node, message.snapshot.index
            node.emit(InstallSnapshotResponse(node.member, message.source, node.term, index, assembly.offset))
        return whole

    # -------------------------------------------------------------------------------------------- requests

    def propose(self, data: object, now_ns: int, cause: object, source: str) -> bool:
        """Forward a proposal to the leader. False if there is none, or if the proposal was already forwarded."""
        if not self.leader or source != self.node.member:
            return False
        self.node.emit(Proposal(self.node.member, self.leader, data, cause))
        return True

    def read(self, context: str, now_ns: int, source: str) -> bool:
        if not self.leader or source != self.node.member:
            return False
        self.node.emit(ReadIndexRequest(self.node.member, self.leader, context))
        return True

    def transfer(self, target: str, now_ns: int) -> bool:
        """Forward the request to transfer leadership to the leader."""
        if not self.leader:
            return False
        self.node.emit(TransferRequest(self.node.member, self.leader, target))
        return True
