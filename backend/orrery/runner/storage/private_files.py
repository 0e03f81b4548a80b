"""Files that only their owner may read, because requests of real clients contain Secrets."""

import errno
import os
from pathlib import Path
from typing import IO

from orrery.kernel.localized import localized
from orrery.system.files import move, open_private, sync, sync_folder

FULL = (errno.ENOSPC, errno.EDQUOT, errno.EFBIG)
NOT_WRITABLE = (*FULL, errno.EROFS, errno.EIO, errno.EACCES, errno.EPERM)


class NotSaved(OSError):
    """An error of the disk whose message is one sentence with a remedy."""

    def __init__(self, error: OSError) -> None:
        problem = error.strerror or str(error)
        super().__init__(localized(
            "this cannot be saved: {problem}; free some space on the server's disk, for example by deleting earlier "
            "runs, and try again",
            problem=problem,
        ) if error.errno in FULL else localized(
            "this cannot be saved: {problem}; check the server's disk and the permissions of its folders",
            problem=problem,
        ))
        self.errno, self.strerror = error.errno, problem


def make_folder(path: Path) -> None:
    """Creates a folder and those above it, if they are missing."""
    if not path.is_dir():
        make_folder(path.parent)
        path.mkdir(mode=0o700, exist_ok=True)


def create_file(path: Path) -> IO[bytes]:
    """An empty file, open for writing without a buffer."""
    return os.fdopen(open_private(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC), "wb", buffering=0)


def append_to(path: Path) -> IO[bytes]:
    return os.fdopen(open_private(path, os.O_WRONLY | os.O_CREAT | os.O_APPEND), "ab", buffering=0)


def replace_file(path: Path, data: bytes, *, is_synced: bool = True) -> None:
    """Writes a whole file: a reader sees the old one or the new one; if it `is_synced`, also after a power cut."""
    partial = path.with_name(f"{path.name}.partial")
    try:
        with create_file(partial) as file:
            write_all(file.fileno(), data)
            if is_synced:
                sync(file.fileno())
        move(partial, path)
        if is_synced:
            sync_folder(path.parent)
    except OSError:
        partial.unlink(missing_ok=True)
        raise


def write_all(descriptor: int, data: bytes) -> None:
    view = memoryview(data)
    while view:
        view = view[os.write(descriptor, view) :]
