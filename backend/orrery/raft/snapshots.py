"""Sending snapshots in chunks (section 7; the offset and data of figure 13).

The leader sends one chunk, the follower answers how many bytes it has, and the leader continues there. A lost chunk is
sent again. A follower that restarted has lost the chunks, answers 0, and gets everything again. Chunks belong together
only if they come from one leader and have the same index, term and size.
"""

from __future__ import annotations

from dataclasses import replace

from orrery.raft.entries import RaftSnapshot
from orrery.raft.messages import InstallSnapshot


def snapshot_message(
    source: str, target: str, term: int, snapshot: RaftSnapshot, offset: int, chunk_bytes: int
) -> InstallSnapshot:
    """The message for `offset`: a chunk if the data are bytes and too long for one message, else everything."""
    data = snapshot.data
    if not isinstance(data, bytes) or len(data) <= chunk_bytes:
        return InstallSnapshot(source, target, term, snapshot)
    head = replace(snapshot, data=None)
    return InstallSnapshot(source, target, term, head, offset, data[offset : offset + chunk_bytes], len(data))


class SnapshotAssembler:
    """Collects the chunks of one snapshot."""

    __slots__ = ("_parts", "_size_bytes", "head", "offset", "source")

    def __init__(self, message: InstallSnapshot) -> None:
        self.source = message.source
        self.head = message.snapshot
        self._size_bytes = message.size_bytes
        self._parts: list[bytes] = []
        self.offset = 0

    def takes(self, message: InstallSnapshot) -> bool:
        """Whether the message belongs to the same snapshot."""
        mine, other = self.head, message.snapshot
        return (self.source, mine.index, mine.term, self._size_bytes) == (
            message.source, other.index, other.term, message.size_bytes,
        )

    def add(self, message: InstallSnapshot) -> RaftSnapshot | None:
        """Add a chunk if it is the next one (others are ignored); returns the snapshot once it is complete."""
        if message.offset == self.offset:
            self._parts.append(message.chunk)
            self.offset += len(message.chunk)
        if self.offset < self._size_bytes:
            return None
        return replace(self.head, data=b"".join(self._parts))
