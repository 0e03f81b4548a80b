"""The end of a journal that the disk has not taken. A run's process sends it to the server, which keeps it in memory
and gives it to the run's next process."""

from pathlib import Path
from typing import NamedTuple

MOST_BYTES = 32 << 20  # for one run; further actions are only counted


class UnsavedActions(NamedTuple):
    """`data` belongs at `offset` in the journal. `total`: how many actions the run has, including these."""

    offset: int
    data: bytes
    total: int = 0

    def is_in(self, journal: Path) -> bool:
        """Whether they have been written meanwhile."""
        try:
            with journal.open("rb") as file:
                file.seek(self.offset)
                return file.read(len(self.data)) == self.data
        except OSError:
            return False

    def followed_by(self, later: UnsavedActions) -> UnsavedActions:
        """Adds what was reported later, which may overlap with these."""
        start, total = later.offset - self.offset, max(self.total, later.total)
        if start < 0:
            return later._replace(total=total)
        if start > len(self.data) or len(self.data) >= MOST_BYTES:
            return self._replace(total=total)
        return UnsavedActions(self.offset, self.data[:start] + later.data, total)
