"""Faults of the network."""

from __future__ import annotations

from dataclasses import replace

from orrery.kernel import RandomStream
from orrery.raft.messages import AppendEntries

TWIN_NS = 20_000_000  # the most that a duplicate arrives later


class NetworkFaults:
    """The active faults: cut links (and how often each was cut), and probabilities for each message."""

    __slots__ = ("_injected", "_random", "_short_appends", "cut", "duplicate", "late", "loss", "on")

    def __init__(self, seed: int, injected: dict[str, int], short_appends: float = 0.0) -> None:
        self._short_appends = short_appends
        self.cut: dict[tuple[str, str], int] = {}
        self.loss: list[tuple[float, tuple[str, ...]]] = []  # for messages from these members, or from all
        self.duplicate: list[float] = []
        self.late: list[tuple[float, int]] = []  # delayed by up to so many ns
        self.on = False
        self._random = RandomStream(seed, "noise")
        self._injected = injected

    def arrivals(self, source: str, time_ns: int) -> list[int]:
        """When a message that should arrive at `time_ns` does: never, once or several times."""
        random = self._random
        for probability, sources in self.loss:
            if (not sources or source in sources) and random.unit() < probability:
                self._count("lost message")
                return []
        times_ns = [time_ns]
        for probability in self.duplicate:
            if random.unit() < probability:
                self._count("doubled message")
                times_ns.append(time_ns + random.below(TWIN_NS))
        for probability, most_ns in self.late:
            for position, copy_ns in enumerate(times_ns):
                if random.unit() < probability:
                    self._count("late message")
                    times_ns[position] = copy_ns + random.below(most_ns)
        return times_ns

    def shortened(self, message: AppendEntries) -> AppendEntries:
        """Sometimes only the first entries, or none. Raft allows a leader to send that, but ours always includes the
        first conflicting entry, so a follower would never get a commit index while it still has a wrong suffix."""
        if not (self._short_appends and message.entries and self._random.chance(self._short_appends)):
            return message
        return replace(message, entries=message.entries[: self._random.below(len(message.entries))])

    def changed(self) -> None:
        self.on = bool(self.loss or self.duplicate or self.late)

    def heal(self) -> None:
        self.cut.clear()
        self._short_appends = 0.0
        for rules in (self.loss, self.duplicate, self.late):
            rules.clear()
        self.changed()

    def _count(self, kind: str) -> None:
        self._injected[kind] = self._injected.get(kind, 0) + 1
