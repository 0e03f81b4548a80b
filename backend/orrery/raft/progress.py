"""What a leader knows about one follower (nextIndex and matchIndex of figure 2), and how fast it sends.

    probing       the matching part of the logs is unknown: send one AppendEntries at a time and wait for the response
    replicating   it is known: send continuously, up to a number of unanswered AppendEntries
    snapshotting  the next entries have been compacted: a snapshot is being sent

                  accepted         refused, unreachable
    probing      -> replicating    -> probing, further back
    replicating  -> replicating    -> probing, from the last known match
    snapshotting -> replicating    (never refused; a lost chunk is sent again)
"""

from __future__ import annotations

from collections import deque

from orrery.raft.entries import RaftSnapshot
from orrery.raft.messages import Heartbeat

PROBING = "probing"
REPLICATING = "replicating"
SNAPSHOTTING = "snapshotting"


class FollowerProgress:
    """`max_inflight`: how many AppendEntries may be unanswered while replicating."""

    __slots__ = ("active", "heartbeat", "inflight", "learner", "match", "max_inflight", "member", "next", "offset",
                 "paused", "snapshot", "snapshot_sent_ns", "state")

    def __init__(self, member: str, next_index: int, max_inflight: int = 512) -> None:
        self.member = member
        self.match = 0
        self.next = next_index
        self.state = PROBING
        self.paused = False  # probing: an AppendEntries is unanswered
        self.active = False  # heard from since the last quorum check
        self.learner = False  # receives the log, but does not count
        self.inflight: deque[int] = deque()  # replicating: the last index of each unanswered AppendEntries
        self.max_inflight = max_inflight
        self.snapshot: RaftSnapshot | None = None  # snapshotting: the snapshot
        self.offset = 0  # ... how many bytes of it the follower has
        self.snapshot_sent_ns = 0  # ... and when we last sent a chunk
        self.heartbeat: Heartbeat | None = None  # the last one, sent again while nothing in it changes

    @property
    def may_send(self) -> bool:
        if self.state == REPLICATING:
            return len(self.inflight) < self.max_inflight
        return not self.paused

    def sent(self, last_index: int) -> None:
        """An AppendEntries that ends in `last_index` was sent."""
        if self.state == REPLICATING:
            if last_index >= self.next:
                self.next = last_index + 1
                self.inflight.append(last_index)
        else:
            self.paused = True

    def accepted(self, index: int) -> bool:
        """The follower's log matches ours up to `index`; returns whether that is further than known before."""
        self.paused = False
        if index >= self.next:
            self.next = index + 1
        inflight = self.inflight
        while inflight and inflight[0] <= index:
            inflight.popleft()
        advanced = index > self.match
        if advanced:
            self.match = index
        if self.snapshot is not None and index < self.snapshot.index:
            return advanced  # a response from before the snapshot, which is still needed
        if self.state != REPLICATING and (advanced or index == self.match):
            self.state = REPLICATING
            self.snapshot = None
            self.next = self.match + 1
        return advanced

    def refused(self, index: int, match_hint: int) -> bool:
        """The entry at `index` did not match; the logs match at most up to `match_hint`. False: a stale response."""
        if self.state == REPLICATING:
            if index <= self.match:
                return False
            self.probe()
            return True
        if self.state == SNAPSHOTTING or self.next - 1 != index:
            return False
        self.next = max(min(index, match_hint + 1), self.match + 1)
        self.paused = False
        return True

    def probe(self) -> None:
        """Something was lost: find the matching part again, starting at the last known match."""
        self.state = PROBING
        self.paused = False
        self.snapshot = None
        self.inflight.clear()
        self.next = self.match + 1

    def begin_snapshot(self, snapshot: RaftSnapshot) -> None:
        self.state = SNAPSHOTTING
        self.paused = True
        self.snapshot = snapshot
        self.offset = 0
        self.inflight.clear()
