"""File operations that behave the same on every system.

Windows translates line endings unless a file is opened as binary. It also refuses to replace or delete a file while any
process has it open, such as a server reading a run's recording, or a virus scanner. Those operations wait briefly.
"""

import errno
import os
import shutil
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

try:
    import fcntl
except ImportError:  # Windows and Pyodide
    fcntl = None  # type: ignore[assignment]

OPEN_FILES_ARE_PINNED = sys.platform == "win32"
PAUSES_S = (0.002, 0.01, 0.03, 0.06, 0.1, 0.2, 0.2, 0.4, 0.5, 0.5)
NOT_SUPPORTED = (errno.ENOTSUP, errno.EINVAL, errno.ENOTTY)


def open_private(path: Path, flags: int) -> int:
    """Opens a binary file and returns its descriptor. Only the owner can read a file that this creates."""
    return os.open(path, flags | getattr(os, "O_BINARY", 0), 0o600)


def overwrite_start(descriptor: int, data: bytes) -> None:
    """Writes a few bytes at the start of a file."""
    os.lseek(descriptor, 0, os.SEEK_SET)
    os.write(descriptor, data)


def move(source: Path, target: Path) -> None:
    """Renames a file or folder, replacing a file with the new name."""
    _when_closed(lambda: source.replace(target))


def remove_file(path: Path) -> None:
    """Deletes a file if it exists."""
    _when_closed(lambda: path.unlink(missing_ok=True))


def remove_folder(path: Path) -> None:
    """Deletes as much of a folder as it can."""
    try:
        _when_closed(lambda: shutil.rmtree(path))
    except OSError:
        shutil.rmtree(path, ignore_errors=True)


def _when_closed(change: Callable[[], object]) -> None:
    for pause_s in PAUSES_S if OPEN_FILES_ARE_PINNED else ():
        with suppress(PermissionError):
            change()
            return
        time.sleep(pause_s)
    change()


def sync(descriptor: int) -> None:
    """Makes everything written to a file survive a power cut."""
    if not _sync_drive(descriptor):
        getattr(os, "fdatasync", os.fsync)(descriptor)


def sync_folder(path: Path) -> None:
    """Makes the names in a folder survive a power cut."""
    with suppress(PermissionError):  # Windows cannot do this
        folder = os.open(path, os.O_RDONLY)
        try:
            if not _sync_drive(folder):
                os.fsync(folder)
        finally:
            os.close(folder)


def _sync_drive(descriptor: int) -> bool:
    """Flushes the drive's cache, which fsync does not do on macOS. Returns False if that is not available."""
    command = getattr(fcntl, "F_FULLFSYNC", None)
    if sys.platform == "win32" or command is None:
        return False
    try:
        fcntl.fcntl(descriptor, command)
    except OSError as error:
        if error.errno not in NOT_SUPPORTED:
            raise
        return False
    return True
