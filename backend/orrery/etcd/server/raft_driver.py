"""Carries out what Raft asks for, strictly in order: disk writes, messages, applying entries.

Everything behind a Persist waits until the disk has synced; all Persists that have queued up meanwhile share the next
sync. Each command keeps the cause under which Raft gave it, so that a reply, an apply and a watch event stay in the
flow of their write.
"""

from __future__ import annotations

from collections import deque

from orrery.etcd.events import RaftStateChanged, VoteCast, VotesCounted
from orrery.etcd.requests.log import InternalRaftRequest
from orrery.etcd.server.applier import Applier
from orrery.etcd.server.local_member import LocalMember
from orrery.etcd.server.service import EtcdServer
from orrery.kernel import MILLISECOND, Cause, DatagramSender, Unreachable, sleep
from orrery.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    Heartbeat,
    HeartbeatResponse,
    InstallSnapshot,
    InstallSnapshotResponse,
    Proposal,
    ReadIndexRequest,
    ReadIndexResponse,
    TimeoutNow,
    TransferRequest,
    VoteRequest,
    VoteResponse,
)
from orrery.raft.outputs import Apply, Output, Persist, ReadReady, Restore, RoleChanged, VoteCount, VoteDecision

IDLE_LOOK_NS = 5 * MILLISECOND

# The names of messages in the trace.
KINDS: dict[type, str] = {
    Heartbeat: "Heartbeat",
    HeartbeatResponse: "HeartbeatReply",
    AppendEntries: "AppendEntries",
    AppendEntriesResponse: "AppendReply",
    VoteRequest: "RequestVote",
    VoteResponse: "VoteReply",
    InstallSnapshot: "InstallSnapshot",
    InstallSnapshotResponse: "SnapshotReply",
    TimeoutNow: "TimeoutNow",
    TransferRequest: "TransferLeader",
    Proposal: "Propose",
    ReadIndexRequest: "ReadIndex",
    ReadIndexResponse: "ReadIndexReply",
}


class RaftDriver:
    def __init__(self, member: LocalMember, applier: Applier, server: EtcdServer) -> None:
        self._applier = applier
        self._server = server
        self._member = member
        self._process = member.process
        self._kernel = member.process.kernel
        self._storage = member.storage
        # command, its cause, and whether it is background traffic
        self._queue: deque[tuple[Output, Cause, bool]] = deque()
        self._synced = 0  # how many Persists at the head of the queue are durable
        self._syncing = False
        self._peers = member.senders

    def drive(self, *, quiet: bool) -> None:
        """Carry out what Raft has asked for, as far as finished syncs allow."""
        queue, cause = self._queue, self._kernel.cause
        for output in self._member.raft.take():
            if not queue and (type(output) is Heartbeat or type(output) is HeartbeatResponse):
                self._send_heartbeat(output)
            else:
                queue.append((output, cause, quiet))
        if queue and not self._syncing:
            self._work_off()
            self._kernel.cause = cause

    async def replace_log(self) -> None:
        """Waits until the disk is idle, and leaves only a snapshot and the entries after it there."""
        while self._syncing or self._queue:
            await sleep(IDLE_LOOK_NS)
        self._syncing = True
        self._storage.begin_at(await self._applier.save_snapshot(catch_up=0))
        self._syncing = False
        self._work_off()

    def _work_off(self) -> None:
        queue, raft = self._queue, self._member.raft
        while queue:
            output, cause, quiet = queue[0]
            self._kernel.cause = cause
            if type(output) is not Persist:
                queue.popleft()
                self._carry_out(output, quiet)
            elif not self._synced:
                self._begin_sync()
                return
            else:
                queue.popleft()
                self._synced -= 1
                if output.entries:
                    self._applier.traced_last = output.entries[-1].index
                    self._applier.trace_log(output.entries, output.truncate_from, quiet)
                    raft.persisted(output.entries[-1], self._kernel.now_ns)
            if raft.outputs:
                queue.extend([(more, cause, quiet) for more in raft.take()])

    def _begin_sync(self) -> None:
        """Write the waiting Persists, up to the next one with a snapshot, and sync once for all of them."""
        self._syncing = True
        head = self._queue[0][0]
        count = 0
        if isinstance(head, Persist) and head.snapshot is None:
            for output, _, _ in self._queue:
                if type(output) is Persist:
                    if output.snapshot is not None:
                        break
                    self._storage.write(output)
                    count += 1
        self._process.spawn(self._sync(count), name="wal sync").drop_result()

    async def _sync(self, count: int) -> None:
        head = self._queue[0][0]
        if count:
            begun_ns = self._kernel.now_ns
            await self._storage.sync()
            self._member.metrics.fsync.observe(self._kernel.now_ns - begun_ns)
            await self._applier.maybe_snapshot()
        elif isinstance(head, Persist) and head.snapshot is not None:
            count = 1
            if head.hard is not None:
                self._storage.write(Persist(head.hard))
            snapshot = head.snapshot
            await self._storage.save_snapshot(snapshot, from_leader=True)
        self._syncing = False
        self._synced = count
        self._work_off()

    def _carry_out(self, output: Output, quiet: bool) -> None:
        if type(output) in KINDS:
            self._send(output, quiet)
        elif type(output) is Apply:
            self._applier.apply(output, quiet)
        elif isinstance(output, RoleChanged):
            self._role_changed(output)
        elif isinstance(output, ReadReady):
            self._server.reads.ready(output.context, output.index)
        elif isinstance(output, Restore):
            self._applier.install(output)
        elif isinstance(output, VoteDecision):
            self._process.emit(
                VoteCast(
                    member=self._member.name,
                    candidate=output.candidate,
                    term=output.term,
                    pre=output.pre,
                    granted=output.granted,
                    reason=output.reason,
                )
            )
        elif isinstance(output, VoteCount):
            self._process.emit(
                VotesCounted(
                    member=self._member.name,
                    term=output.term,
                    pre=output.pre,
                    granted=list(output.granted),
                    refused=list(output.refused),
                    needed=output.needed,
                    outcome=output.outcome,
                )
            )

    def _send_heartbeat(self, message: Heartbeat | HeartbeatResponse) -> None:
        context = message.context
        peer = self._peers.get(message.target) or self._peer(message.target)
        if peer is not None:
            quiet = not context or context.startswith(("quiet", "lease"))
            peer.send("raft", KINDS[type(message)], message, quiet=quiet)

    def _send(self, message: Output, quiet: bool) -> None:
        kind = KINDS[type(message)]
        if type(message) is AppendEntries:
            for entry in message.entries:
                quiet = type(entry.data) is InternalRaftRequest and entry.data.quiet
                if not quiet:
                    break
        elif type(message) is Heartbeat or type(message) is HeartbeatResponse:
            self._send_heartbeat(message)
            return
        elif type(message) is VoteRequest and message.pre:
            kind = "RequestPreVote"
        elif type(message) is VoteResponse and message.pre:
            kind = "PreVoteReply"
        target: str = message.target  # type: ignore[union-attr]
        peer = self._peers.get(target) or self._peer(target)
        if peer is not None:
            peer.send("raft", kind, message, quiet=quiet)

    def _peer(self, member: str) -> DatagramSender | None:
        """Finds a peer's address in the configuration or else by its name. None if no such host exists."""
        try:
            peer = self._peers[member] = self._process.datagrams(self._member.state.cluster.peer_address(member))
        except Unreachable:
            return None
        return peer

    def _role_changed(self, change: RoleChanged) -> None:
        waits = change.role != "leader"
        self._process.emit(
            RaftStateChanged(
                member=self._member.name,
                role=change.role,
                term=change.term,
                leader=change.leader,
                vote=change.vote,
                election_deadline_ns=change.deadline_ns if waits else 0,
                election_timeout_ns=change.deadline_ns - self._kernel.now_ns if waits else 0,
            )
        )
        if change.leader:
            self._member.leader_since_ns = self._kernel.now_ns
        self._server.leader_changed(change.leader)
