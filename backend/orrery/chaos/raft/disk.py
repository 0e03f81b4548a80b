"""The disk of one member. Its content is durable; a write in progress may be completed, cut off or lost."""

from __future__ import annotations

from orrery.raft.entries import Entry, HardState, RaftSnapshot
from orrery.raft.log import RaftLog
from orrery.raft.outputs import Persist


class RaftDisk:
    """Records are written in order: the hard state, then the entries. An interrupted write leaves the first ones."""

    __slots__ = ("base", "commit", "entries", "hard", "snapshot")

    def __init__(self) -> None:
        self.hard = HardState()
        self.entries: list[Entry] = []
        self.snapshot: RaftSnapshot | None = None
        self.commit = 0  # the last entry known to be committed
        self.base = (0, 0)  # index and term before the first entry

    @property
    def last_index(self) -> int:
        return self.entries[-1].index if self.entries else self.base[0]

    def holds(self, index: int, term: int) -> bool:
        """Whether the disk has the entry, by itself or in the snapshot."""
        offset = index - self.base[0] - 1
        if offset < 0:
            return True
        return offset < len(self.entries) and self.entries[offset].term == term

    def found(self, snapshot: RaftSnapshot) -> None:
        """The initial content for the first members of a group: the group's members."""
        self.hard = HardState(snapshot.term, "")
        self.snapshot, self.base = snapshot, (snapshot.index, snapshot.term)

    def write(self, persist: Persist) -> None:
        if persist.hard:
            self.hard = persist.hard
        if persist.snapshot:
            self.snapshot, self.entries = persist.snapshot, []
            self.base = (persist.snapshot.index, persist.snapshot.term)
        if persist.truncate_from:
            del self.entries[max(persist.truncate_from - self.base[0] - 1, 0) :]
        self.entries.extend(persist.entries)
        if persist.commit > self.commit:
            self.commit = persist.commit

    def write_torn(self, persist: Persist, part: float) -> None:
        """Power failed during this write, after `part` of its records (0 to 1).

        An entry at an existing index truncates the log; if it was not written, the old entries are still complete. A
        snapshot only takes effect once its record is written.
        """
        records = (persist.hard is not None) + (persist.snapshot is not None) + len(persist.entries)
        written = int(part * records + 0.5)
        hard = persist.hard if written else None
        written -= hard is not None
        snapshot = persist.snapshot if written else None
        written -= snapshot is not None
        entries = persist.entries[: max(written, 0)]
        commit = persist.commit if part == 1.0 else 0
        self.write(Persist(hard, entries, persist.truncate_from if entries else 0, snapshot, commit))

    def compact(self, snapshot: RaftSnapshot, keep_from: int) -> None:
        self.snapshot = snapshot
        count = max(keep_from - self.base[0] - 1, 0)
        if count:
            last = self.entries[count - 1]
            self.base = (last.index, last.term)
            del self.entries[:count]

    def log(self) -> RaftLog:
        return RaftLog(self.entries, base_index=self.base[0], base_term=self.base[1], snapshot=self.snapshot)
