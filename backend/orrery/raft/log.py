"""The log of one member in memory: the same as on its disk, plus what is being written.

Entries up to `base_index` have been compacted; the term of that index is kept, because the consistency check may need
it. Before the first entry there is index 0 with term 0.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable

from orrery.raft.entries import Entry, RaftSnapshot
from orrery.raft.membership import ConfChange


class RaftLog:
    __slots__ = ("_entries", "base_index", "base_term", "changes", "last_index", "last_term", "snapshot")

    def __init__(
        self,
        entries: Iterable[Entry] = (),
        *,
        base_index: int = 0,
        base_term: int = 0,
        snapshot: RaftSnapshot | None = None,
    ) -> None:
        self.base_index = base_index
        self.base_term = base_term
        self.snapshot = snapshot
        self.changes: list[int] = []  # the indexes of the entries that change the membership
        self._entries: list[Entry] = []
        self.last_index = base_index
        self.last_term = base_term
        self.append(tuple(entries))

    @property
    def first_index(self) -> int:
        """Index of the oldest entry that can still be read (one past the last one if there is none)."""
        return self.base_index + 1

    def term_at(self, index: int) -> int | None:
        """The term of the entry at `index`; None if the log does not have it, or no longer."""
        if index == self.last_index:
            return self.last_term  # most calls ask for the newest
        offset = index - self.base_index - 1
        if offset >= 0:
            return self._entries[offset].term if index < self.last_index else None
        return self.base_term if offset == -1 else None

    def matches(self, index: int, term: int) -> bool:
        """The consistency check of AppendEntries (5.3)."""
        return self.term_at(index) == term

    def is_up_to_date(self, last_index: int, last_term: int) -> bool:
        """Whether a log that ends in this entry is at least as up-to-date as ours (5.4.1)."""
        return last_term > self.last_term or (last_term == self.last_term and last_index >= self.last_index)

    def slice(self, first: int, last: int) -> tuple[Entry, ...]:
        """Entries first..last, both included."""
        start = first - self.base_index - 1
        if start < 0:
            raise IndexError(f"entry {first} has been compacted, the log starts at {self.first_index}")
        return tuple(self._entries[start : last - self.base_index])

    def batch(self, first: int, max_bytes: int, size_of: Callable[[object], int]) -> tuple[Entry, ...]:
        """The entries from `first` on, as many as `max_bytes` allow; at least one if there is one."""
        position = first - self.base_index - 1
        if position < 0:
            raise IndexError(f"entry {first} has been compacted, the log starts at {self.first_index}")
        entries = self._entries
        end, size_bytes = position + 1, 0
        if end >= len(entries):
            return tuple(entries[position:])
        size_bytes = size_of(entries[position].data)
        while end < len(entries) and max_bytes:
            size_bytes += size_of(entries[end].data)
            if size_bytes > max_bytes:
                break
            end += 1
        return tuple(entries[position:end])

    def changes_between(self, after: int, last: int) -> bool:
        """Whether an entry in (after, last] changes the membership."""
        return any(after < index <= last for index in self.changes)

    def append(self, entries: tuple[Entry, ...]) -> None:
        """Append entries; their indexes must be consecutive."""
        index = self.last_index
        for entry in entries:
            index += 1
            if entry.index != index:
                raise IndexError(f"entry {entry.index} cannot follow {index - 1}")
            if type(entry.data) is ConfChange:
                self.changes.append(index)
        if entries:
            self._entries += entries
            self.last_index, self.last_term = index, entries[-1].term

    def truncate(self, first: int) -> None:
        """Remove the entry at `first` and everything behind it."""
        if first <= self.base_index:
            raise IndexError(f"entry {first} has been compacted, the log starts at {self.first_index}")
        self.last_term = self.term_at(first - 1) or 0
        del self._entries[first - self.base_index - 1 :]
        self.last_index = first - 1
        while self.changes and self.changes[-1] >= first:
            self.changes.pop()

    def first_new(self, entries: tuple[Entry, ...]) -> int:
        """How many of `entries` (which follow a matching entry) are in the log already, with the same terms."""
        for position, entry in enumerate(entries):
            if self.term_at(entry.index) != entry.term:
                return position
        return len(entries)

    def find_conflict_by_term(self, index: int, term: int) -> tuple[int, int]:
        """The largest index up to `index` whose entry has a term of at most `term`, and that term.

        Leader and follower exchange this, so that finding the point where their logs match takes one step for each term
        instead of each entry (5.3, last paragraphs). A term of 0 means unknown.
        """
        index = min(index, self.last_index)
        while index > self.base_index:
            ours = self._entries[index - self.base_index - 1].term
            if ours <= term:
                return index, ours
            index -= 1
        return index, self.base_term if self.base_term <= term else 0

    def compact(self, snapshot: RaftSnapshot, keep_from: int) -> bool:
        """Keep `snapshot`, and drop the entries before `keep_from` (never one after the snapshot). False, without any
        effect, if there is a newer snapshot."""
        if self.snapshot is not None and snapshot.index <= self.snapshot.index:
            return False
        self.snapshot = snapshot
        self.drop_before(min(keep_from, snapshot.index + 1))
        return True

    def drop_before(self, first: int) -> None:
        """Drop the entries before `first`."""
        new_base = first - 1
        if new_base <= self.base_index:
            return
        base_term = self.term_at(new_base)
        if base_term is None:
            raise IndexError(f"cannot compact to {new_base}: the log ends at {self.last_index}")
        del self._entries[: new_base - self.base_index]
        self.base_index, self.base_term = new_base, base_term
        self.changes = [index for index in self.changes if index > new_base]

    def restore(self, snapshot: RaftSnapshot) -> None:
        """Replace the log by a snapshot from the leader."""
        self.snapshot = snapshot
        self._entries.clear()
        self.changes.clear()
        self.base_index = self.last_index = snapshot.index
        self.base_term = self.last_term = snapshot.term
