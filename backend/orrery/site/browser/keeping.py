"""Finds the changes in the data folder, so that the worker can keep them in the browser's storage."""

import os
from collections.abc import Iterator
from pathlib import Path

NOT_KEPT = ("recording", "lock")  # a replay makes the recording again


class KeptFiles:
    """Remembers the versions of a folder's files. Those that are there now count as kept."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._kept = dict(self._versions(str(folder)))

    def changes(self) -> dict[str, bytes | None]:
        """The changes since the last call: the contents of files by their paths, and None for deleted ones."""
        earlier, self._kept = self._kept, dict(self._versions(str(self._folder)))
        changed = {path: Path(path).read_bytes() for path, now in self._kept.items() if earlier.get(path) != now}
        return {path: None for path in earlier if path not in self._kept} | changed

    def _versions(self, folder: str) -> Iterator[tuple[str, tuple[int, int]]]:
        with os.scandir(folder) as entries:
            for entry in entries:
                if entry.name in NOT_KEPT:
                    continue
                if entry.is_dir():
                    yield from self._versions(entry.path)
                else:
                    yield entry.path, (entry.stat().st_mtime_ns, entry.stat().st_size)
