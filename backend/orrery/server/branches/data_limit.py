"""Measures the runs in a data folder, and decides which recordings can make room: only those that can be rebuilt."""

import os
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from orrery.run.release import release
from orrery.runner.storage.recording_files import chapters_in
from orrery.runner.storage.run_folder import RunFolder

FileSizes = dict[tuple[int, int], int]  # bytes by device and inode


def can_be_rebuilt(folder: RunFolder) -> bool:
    """Whether the run has a recording that opening the run would produce again."""
    try:
        header = folder.header()
        if header.run.version != release() or header.earlier_ns or not chapters_in(folder.recording):
            return False
        header.run.cluster()  # raises without the run's scheduler plugins
        return not folder.find_damage()
    except (OSError, ValueError):
        return False


def removal_order(folder: RunFolder) -> tuple[bool, float]:
    """Puts the runs that were used longest ago first, and those that a person has named last."""
    with suppress(OSError, ValueError):
        return folder.header().named, last_use_s(folder)
    return True, last_use_s(folder)


def last_use_s(folder: RunFolder) -> float:
    for name in ("position", "run.json"):
        with suppress(OSError):
            return (folder.path / name).stat().st_mtime
    return 0.0


def total_bytes(sizes: Mapping[str, FileSizes]) -> int:
    """The bytes of all runs. Branches share parts of their recordings, which count once."""
    files: FileSizes = {}
    for found in sizes.values():
        files |= found
    return sum(files.values())


def file_sizes(path: Path) -> FileSizes:
    found = {}
    for folder, _, names in os.walk(path):
        for name in names:
            with suppress(OSError):
                state = os.stat(os.path.join(folder, name))
                found[state.st_dev, state.st_ino] = state.st_size
    return found
