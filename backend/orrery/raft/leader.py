"""A leader appends and replicates entries, commits them, confirms reads, and steps down when it hears no majority.

replicate.py has the sending to followers.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import ClassVar

from orrery.raft.entries import Entry
from orrery.raft.errors import ConfError
from orrery.raft.membership import ConfChange, conf_after
from orrery.raft.messages import (
    AppendEntriesResponse,
    Heartbeat,
    HeartbeatResponse,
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
from orrery.raft.progress import PROBING, REPLICATING, FollowerProgress
from orrery.raft.quorum import majority, quorum_index, reached
from orrery.raft.reads import ReadQueue
from orrery.raft.replicate import Replicator
from orrery.raft.state import RaftState


class Leader:
    __slots__ = ("_answer_vote_request", "_become_follower", "_check_ns", "_early_reads", "_followers", "_halves",
                 "_lease_until_ns", "_send", "_transfer_until_ns", "_uncommitted_bytes", "node", "own", "progress",
                 "reads", "transferee")
    name: ClassVar[str] = "leader"

    def __init__(
        self, node: RaftState, now_ns: int, become_follower: Callable[[int, str, int], None],
        answer_vote_request: Callable[[VoteRequest, int], bool],
    ) -> None:
        self.node = node
        self._become_follower = become_follower
        self._answer_vote_request = answer_vote_request
        self.own = FollowerProgress(node.member, node.log.last_index + 1)
        self.own.match = node.durable_index
        self.progress: dict[str, FollowerProgress] = {}
        self._send = Replicator(node)
        self._follow_conf(active=False)
        self.reads = ReadQueue()
        self._early_reads: list[tuple[str, str]] = []  # requested before the first commit of this term
        self._lease_until_ns = 0
        self._check_ns = now_ns + node.timing.election_ns
        node.deadline_ns = now_ns + node.timing.heartbeat_ns
        self.transferee = ""
        self._transfer_until_ns = 0
        self._uncommitted_bytes = 0

    def _follow_conf(self, *, active: bool) -> None:
        """Track exactly the members of the configuration; new ones count as `active` until the next quorum check."""
        node, old = self.node, self.progress
        conf, limit = node.conf, node.limits.max_inflight
        self.progress = {
            peer: old.get(peer) or FollowerProgress(peer, node.log.last_index + 1, limit)
            for peer in conf.members
            if peer != node.member
        }
        for peer, progress in self.progress.items():
            progress.learner = not conf.votes(peer)
            if peer not in old:
                progress.active = active
        self._followers = tuple(self.progress.values())
        self._halves = tuple(
            tuple(self.own if peer == node.member else self.progress[peer] for peer in half) for half in conf.halves
        )

    @property
    def leader(self) -> str:
        return self.node.member

    def hears_leader(self, now_ns: int) -> bool:
        return True

    # -------------------------------------------------------------------------------------------- time

    def tick(self, now_ns: int) -> None:
        """Send heartbeats, and once in an election timeout check that a majority still answers."""
        node = self.node
        if now_ns >= self._check_ns:
            self._check_ns = now_ns + node.timing.election_ns
            if not self._quorum_is_active():
                self._become_follower(node.term, "", now_ns)
                return
        if self.transferee and now_ns >= self._transfer_until_ns:
            self.transferee = ""  # "if leadership transfer does not complete after about an election timeout" (3.10)
        if now_ns >= node.deadline_ns:
            node.deadline_ns = now_ns + node.timing.heartbeat_ns
            if node.lease_reads:
                self.reads.add(f"lease {now_ns}", "", node.commit, node.member, now_ns)
            self.send_heartbeats()

    def timing_changed(self, now_ns: int) -> None:
        """Start a new quorum check; the present lease ends, because followers may wait for a shorter time now."""
        node, timing = self.node, self.node.timing
        node.deadline_ns = min(node.deadline_ns, now_ns + timing.heartbeat_ns)
        self._check_ns = now_ns + timing.election_ns
        self._lease_until_ns = 0

    def _quorum_is_active(self) -> bool:
        self.own.active = True
        alive = all(sum(p.active for p in half) >= majority(len(half)) for half in self._halves)
        for progress in self._followers:
            progress.active = False
        return alive

    def send_heartbeats(self) -> None:
        node, context = self.node, self.reads.newest
        commit, outputs = node.commit, node.outputs
        for progress in self._followers:
            known = progress.match if progress.match < commit else commit
            heartbeat = progress.heartbeat
            if heartbeat is None or heartbeat.commit != known or heartbeat.context != context:
                heartbeat = Heartbeat(node.member, progress.member, node.term, known, context)
                progress.heartbeat = heartbeat
            outputs.append(heartbeat)

    # -------------------------------------------------------------------------------------------- messages

    def step(self, message: RaftMessage, now_ns: int) -> None:
        if isinstance(message, HeartbeatResponse):
            self.on_heartbeat_response(message, now_ns)
        elif isinstance(message, AppendEntriesResponse):
            self.on_append_response(message, now_ns)
        elif isinstance(message, Proposal):
            self.propose(message.data, now_ns, message.cause, message.source)
        elif isinstance(message, ReadIndexRequest):
            self.read(message.context, now_ns, message.source)
        elif isinstance(message, InstallSnapshotResponse):
            self.on_snapshot_response(message, now_ns)
        elif isinstance(message, VoteRequest):
            self._answer_vote_request(message, now_ns)
        elif isinstance(message, TransferRequest):
            self.transfer(message.transferee, now_ns)

    def on_heartbeat_response(self, message: HeartbeatResponse, now_ns: int) -> None:
        progress = self.progress.get(message.source)
        if progress is None:
            return  # it has been removed
        progress.active = True
        if progress.match < self.node.log.last_index or progress.state == PROBING:
            # Something may have been lost: even an empty AppendEntries shows where the follower is.
            progress.paused = False
            self._send.update(progress, now_ns)
        if message.context:
            for read in self.reads.acknowledged(message.context, message.source, self.node.conf.halves):
                self._extend_lease(read.asked_ns)
                if read.source:
                    self._answer_read(read.context, read.source, read.index)

    def on_append_response(self, message: AppendEntriesResponse, now_ns: int) -> None:
        progress = self.progress.get(message.source)
        if progress is None:
            return
        progress.active = True
        log = self.node.log
        if not message.accepted:
            match_hint = message.hint_index
            if message.hint_term:
                match_hint, _ = log.find_conflict_by_term(message.hint_index, message.hint_term)
            if progress.refused(message.index, match_hint):
                self._send.update(progress, now_ns)
            return
        if message.index > log.last_index:
            return  # we cannot have sent this
        if progress.accepted(message.index) and message.index > self.node.commit:
            self._advance_commit(now_ns)
        while progress.next <= log.last_index and self._send.append(progress, now_ns):
            pass
        if progress.member == self.transferee and progress.match == log.last_index:
            self.node.emit(TimeoutNow(self.node.member, progress.member, self.node.term))

    def on_snapshot_response(self, message: InstallSnapshotResponse, now_ns: int) -> None:
        progress = self.progress.get(message.source)
        if progress is not None:
            progress.active = True
            self._send.more_of_snapshot(progress, message.index, message.offset, now_ns)

    # -------------------------------------------------------------------------------------------- replication

    def append(self, data: object, cause: object, now_ns: int) -> None:
        """Append an entry to the log; followers receive it while our own disk is written."""
        node = self.node
        entries = (Entry(node.log.last_index + 1, node.term, data, cause),)
        node.log.append(entries)
        for progress in self._followers:
            self._send.append(progress, now_ns)
        node.persist(entries, 0, node.commit)

    def _advance_commit(self, now_ns: int) -> None:
        """Commit what a majority holds, if its last entry has our own term (5.4.2), and tell the followers."""
        node = self.node
        index = self.replicated_index()
        if index <= node.commit or not self.may_commit(index):
            return
        if self._uncommitted_bytes:
            committed = node.log.slice(node.commit + 1, index)
            self._uncommitted_bytes = max(0, self._uncommitted_bytes - sum(node.size_of(e.data) for e in committed))
        node.commit_to(index)
        for progress in self._followers:
            self._send.update(progress, now_ns)
        early, self._early_reads = self._early_reads, []
        for context, source in early:
            self.read(context, now_ns, source)
        if node.conf.auto_leave:
            self._leave_joint(now_ns)

    def replicated_index(self) -> int:
        """The highest index that a majority of each half holds."""
        self.own.match = self.node.durable_index
        if len(self._halves) == 1:
            half = self._halves[0]
            return quorum_index([progress.match for progress in half], len(half))
        return min(quorum_index([progress.match for progress in half], len(half)) for half in self._halves)

    def may_commit(self, index: int) -> bool:
        return self.node.log.term_at(index) == self.node.term

    def persisted(self, now_ns: int) -> None:
        self._advance_commit(now_ns)

    # -------------------------------------------------------------------------------------------- membership

    def change_refusal(self, change: ConfChange) -> str:
        """Why this change cannot be proposed now, as "code: reason"; "" if it can."""
        node = self.node
        if not self.has_committed_in_term():
            # The fix for the bug in the thesis' single-server changes, found in 2015: the leaders of two terms could
            # each have a change in progress that does not know of the other. Where changes take effect when they are
            # applied, the next rule would be enough; etcd has both.
            return "new-term: the leader has not committed an entry of its own term yet"
        if node.log.changes_between(node.change_index, node.log.last_index):
            return "pending: the change before has not been applied yet"
        try:
            conf_after(node.conf, change)
        except ConfError as error:
            return f"invalid: {error}"
        return ""

    def has_committed_in_term(self) -> bool:
        return self.node.log.term_at(self.node.commit) == self.node.term

    def conf_changed(self, now_ns: int) -> None:
        """A change was applied: track the new members, and count again, because quorums may be smaller now."""
        node = self.node
        if not node.conf.votes(node.member):
            # It was needed until its removal was committed (thesis 4.2.2).
            self._become_follower(node.term, "", now_ns)
            return
        self._follow_conf(active=True)
        self._lease_until_ns = 0  # other members granted it
        if self.transferee and not node.conf.votes(self.transferee):
            self.transferee = ""
        self._advance_commit(now_ns)
        for progress in self._followers:
            self._send.append(progress, now_ns)
        self._leave_joint(now_ns)

    def _leave_joint(self, now_ns: int) -> None:
        if self.node.conf.auto_leave and not self.change_refusal(ConfChange()):
            self.append(ConfChange(), None, now_ns)

    # -------------------------------------------------------------------------------------------- requests

    def propose(self, data: object, now_ns: int, cause: object, source: str) -> bool:
        if self.transferee:
            return False  # it would make the new leader fall behind again (3.10)
        if type(data) is ConfChange:
            if self.change_refusal(data):
                return False
        elif not self._has_room(data):
            return False
        self.append(data, cause, now_ns)
        return True

    def _has_room(self, data: object) -> bool:
        """Whether the uncommitted entries are below the limit; a single proposal is accepted whatever its size."""
        limit = self.node.limits.max_uncommitted_bytes
        if not limit:
            return True
        size_bytes = self.node.size_of(data)
        if self._uncommitted_bytes and self._uncommitted_bytes + size_bytes > limit:
            return False
        self._uncommitted_bytes += size_bytes
        return True

    def read(self, context: str, now_ns: int, source: str) -> bool:
        node = self.node
        if not self.has_committed_in_term():
            # Until an entry of this term is committed we may not know the newest commit (thesis 6.4, step 1).
            self._early_reads.append((context, source))
        elif not self._followers or self.holds_lease(now_ns) or reached(node.conf.halves, {node.member: True}):
            self._answer_read(context, source, node.commit)
        else:
            self.reads.add(context, source, node.commit, node.member, now_ns)
            self.send_heartbeats()
        return True

    def holds_lease(self, now_ns: int) -> bool:
        return self.node.lease_reads and now_ns < self._lease_until_ns and not self.transferee

    def _extend_lease(self, asked_ns: int) -> None:
        """A majority heard us after `asked_ns`. A tenth is subtracted for clocks that run at different speeds."""
        if not self.transferee:
            self._lease_until_ns = max(self._lease_until_ns, asked_ns + self.node.timing.election_ns * 9 // 10)

    def _answer_read(self, context: str, source: str, index: int) -> None:
        node = self.node
        if source == node.member:
            node.emit(ReadReady(context, index))
        else:
            node.emit(ReadIndexResponse(node.member, source, node.term, index, context))

    def transfer(self, target: str, now_ns: int) -> bool:
        """Hand leadership to `target` (thesis 3.10): bring its log up to date, then let it campaign. Impossible for a
        learner."""
        node, progress = self.node, self.progress.get(target)
        if progress is None or progress.learner:
            return False
        if target == self.transferee:
            return True
        self.transferee = target
        self._lease_until_ns = 0  # the election ignores our lease
        self._transfer_until_ns = now_ns + node.timing.election_ns
        if progress.match == node.log.last_index:
            node.emit(TimeoutNow(node.member, target, node.term))
        else:
            self._send.append(progress, now_ns)
        return True

    # -------------------------------------------------------------------------------------------- the driver's news

    def unreachable(self, member: str) -> None:
        """The network gave up on `member`: what was sent may not arrive."""
        progress = self.progress.get(member)
        if progress is not None and progress.state == REPLICATING:
            progress.probe()

    def snapshot_failed(self, member: str) -> None:
        """Start again by probing, at the next heartbeat that it answers."""
        progress = self.progress.get(member)
        if progress is not None and progress.snapshot is not None:
            progress.probe()
            progress.paused = True
