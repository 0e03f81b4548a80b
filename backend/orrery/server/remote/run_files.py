"""Copies what a run's process writes on another machine to the server's disk.

The process has a folder of its own there (`run_folder`). `Written` finds what is new in it, and `write`
does the same to the run's folder on the server. Earlier chapters of the recording stay on the server: on the other
machine they are empty files of the same size.
"""

import os
from collections.abc import Iterator
from pathlib import Path
from time import time_ns
from typing import NamedTuple

from orrery.runner.storage.placement_file import PLACEMENTS, text_of
from orrery.runner.storage.private_files import create_file, make_folder, replace_file, write_all
from orrery.runner.storage.recording_files import GROWING, PACKED, chapters_in
from orrery.runner.storage.run_folder import UNFINISHED, RunFolder
from orrery.system.files import sync

JOURNAL, POSITION, RECORDING = "inputs", "position", "recording"
CLOCK_NS = 50_000_000  # within which two changes of a folder may have the same time


class FileChange(NamedTuple):
    """A file in a run's folder, from `offset` on; `data`: None if it was deleted."""

    name: str
    offset: int
    data: bytes | None


class RunFiles(NamedTuple):
    """A run's folder for another machine. `sizes`: files that are only needed there by their size."""

    run: str
    files: dict[str, bytes]
    sizes: dict[str, int]


def pack(folder: RunFolder) -> RunFiles:
    """Everything that a process needs to continue a run. Raises OSError or ValueError."""
    sizes = {}
    names = [name for name in (POSITION, JOURNAL, "run.json") if (folder.path / name).exists()]
    if folder.has_recording():
        until_ns = folder.outline().until_ns  # the process removes what was recorded after it
        chapters = chapters_in(folder.recording)
        for chapter in chapters:
            name = f"{RECORDING}/{chapter.path.name}"
            if chapter not in chapters[-2:] and chapter.to_ns is not None and chapter.to_ns <= until_ns:
                sizes[name] = chapter.path.stat().st_size
            else:
                names.append(name)
    else:
        names.append(UNFINISHED)
    files = {name: (folder.path / name).read_bytes() for name in names}
    return RunFiles(folder.id, files | {PLACEMENTS: text_of(folder.placements())}, sizes)


def unpack(packed: RunFiles, parent: Path) -> Path:
    """Makes the run's folder on the other machine."""
    path = parent / packed.run
    make_folder(path / RECORDING)
    for name, data in packed.files.items():
        with create_file(path / name) as file:
            write_all(file.fileno(), data)
    for name, size in packed.sizes.items():
        with create_file(path / name) as file:
            file.truncate(size)
    return path


class Written:
    """Finds what a process has written to a run's folder since the last look."""

    def __init__(self, path: Path, packed: RunFiles) -> None:
        self._path = path
        self._empty = dict(packed.sizes)
        self._sizes = packed.sizes | {name: len(data) for name, data in packed.files.items()}
        self._rewritten = {POSITION: packed.files.get(POSITION, b"")}  # files that change as a whole
        self._changed_ns = 0  # when the recording's folder had changed at the last look; 0: look again

    def forget(self) -> None:
        """Everything is new again, except what only the server has."""
        self._sizes, self._rewritten, self._changed_ns = dict(self._empty), {}, 0

    def changes(self) -> list[FileChange]:
        """In such an order that a server which stops between two of them can continue the run."""
        has_mark = (self._path / UNFINISHED).exists()
        found = []
        if has_mark and UNFINISHED not in self._sizes:
            self._sizes[UNFINISHED] = 0
            found.append(FileChange(UNFINISHED, 0, b""))
        # These are read first, so that the journal has all their inputs.
        later = [*self._new_content(PLACEMENTS), *self._new_content(POSITION), *self._recorded()]
        found += [*self._grown(JOURNAL), *later]
        if not has_mark and self._sizes.pop(UNFINISHED, None) is not None:
            found.append(FileChange(UNFINISHED, 0, None))
        return found

    def _new_content(self, name: str) -> Iterator[FileChange]:
        content = (self._path / name).read_bytes() if (self._path / name).exists() else b""
        if content != self._rewritten.get(name, b""):
            self._rewritten[name] = content
            yield FileChange(name, 0, content)

    def _recorded(self) -> Iterator[FileChange]:
        folder = self._path / RECORDING
        changed_ns = folder.stat().st_mtime_ns if folder.exists() else 0
        names = {name for name in self._sizes if name.startswith(RECORDING)}
        if changed_ns == 0 or changed_ns != self._changed_ns:
            self._changed_ns = changed_ns if time_ns() - changed_ns > CLOCK_NS else 0
            there = os.listdir(folder) if changed_ns else []
            now = {f"{RECORDING}/{name}" for name in there if name.endswith((GROWING, PACKED))}
        else:
            now = names
        for name in sorted(now):
            if name not in names or name.endswith(GROWING):
                yield from self._grown(name)
        for name in sorted(names - now):
            del self._sizes[name]
            self._empty.pop(name, None)
            yield FileChange(name, 0, None)

    def _grown(self, name: str) -> Iterator[FileChange]:
        known = self._sizes.get(name)
        try:
            with (self._path / name).open("rb") as file:
                start = min(known or 0, file.seek(0, os.SEEK_END))
                file.seek(start)
                data = file.read()
        except FileNotFoundError:  # deleted meanwhile: the next look finds that
            return
        if data or start != known:
            self._sizes[name] = start + len(data)
            yield FileChange(name, start, data)


def write(folder: Path, change: FileChange) -> None:
    """Does the same to the server's file. Raises OSError."""
    path = folder / change.name
    if change.data is None:
        path.unlink(missing_ok=True)
        return
    make_folder(path.parent)
    if path.name.endswith(PACKED) or change.name == PLACEMENTS:
        replace_file(path, change.data)
        return
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT, 0o600)
    try:
        os.lseek(descriptor, change.offset, os.SEEK_SET)
        write_all(descriptor, change.data)
        os.ftruncate(descriptor, change.offset + len(change.data))
        if change.name == JOURNAL:
            sync(descriptor)
    finally:
        os.close(descriptor)
