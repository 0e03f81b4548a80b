"""How a leader sends to one follower: the next entries, or a snapshot if they have been compacted."""

from __future__ import annotations

from orrery.raft.entries import Entry
from orrery.raft.messages import AppendEntries
from orrery.raft.progress import REPLICATING, FollowerProgress
from orrery.raft.snapshots import snapshot_message
from orrery.raft.state import RaftState


class Replicator:
    __slots__ = ("_node",)

    def __init__(self, node: RaftState) -> None:
        self._node = node

    def append(self, progress: FollowerProgress, now_ns: int) -> bool:
        """Send the next entries, if there are any and the follower may receive them; returns whether something was
        sent."""
        if progress.next > self._node.log.last_index or not progress.may_send:
            return False
        return self._send(progress, now_ns, False)

    def update(self, progress: FollowerProgress, now_ns: int) -> None:
        """Sends new entries to a follower. If there are none, or too many are unanswered, sends an empty AppendEntries:
        it carries the commit index, and its response shows what has arrived."""
        if progress.may_send:
            self._send(progress, now_ns, False)
        elif progress.state == REPLICATING:
            self._send(progress, now_ns, True)

    def _send(self, progress: FollowerProgress, now_ns: int, full: bool) -> bool:
        node, log = self._node, self._node.log
        prev_index = progress.next - 1
        prev_term = log.term_at(prev_index)
        if prev_term is None or progress.snapshot is not None:
            return self._snapshot(progress, now_ns)
        entries: tuple[Entry, ...] = ()
        if prev_index < log.last_index and not full:
            entries = log.batch(progress.next, node.limits.max_message_bytes, node.size_of)
        node.emit(AppendEntries(node.member, progress.member, node.term, prev_index, prev_term, entries, node.commit))
        if not full:
            progress.sent(prev_index + len(entries))
        return True

    def more_of_snapshot(self, progress: FollowerProgress, index: int, offset: int, now_ns: int) -> None:
        """The follower has `offset` bytes of the snapshot at `index`."""
        if progress.snapshot is None or progress.snapshot.index != index or offset == progress.offset != 0:
            return  # of an older snapshot, or the response to a duplicate
        progress.offset = offset
        self._send_portion(progress, now_ns)

    def _snapshot(self, progress: FollowerProgress, now_ns: int) -> bool:
        """Start sending a snapshot, or repeat a chunk that was not answered for an election timeout."""
        if progress.snapshot is not None:
            if now_ns < progress.snapshot_sent_ns + self._node.timing.election_ns:
                return False
        else:
            snapshot = self._node.newest_snapshot() if progress.active else None
            if snapshot is None:
                return False
            progress.begin_snapshot(snapshot)
        self._send_portion(progress, now_ns)
        return True

    def _send_portion(self, progress: FollowerProgress, now_ns: int) -> None:
        node, snapshot = self._node, progress.snapshot
        assert snapshot is not None
        progress.snapshot_sent_ns = now_ns
        progress.paused = True
        node.emit(
            snapshot_message(
                node.member, progress.member, node.term, snapshot, progress.offset, node.limits.chunk_bytes
            )
        )
