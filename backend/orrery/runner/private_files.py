"""Files that only their owner may read, because requests of real clients contain Secrets."""

import errno
import os
from contextlib import suppress
from pathlib import Path
from typing import IO

from orrery.kernel.localized import localized

try:
    import fcntl
except ImportError:  # Windows and Pyodide
    fcntl = None  # type: ignore[assignment]

FULL = (errno.ENOSPC, errno.EDQUOT, errno.EFBIG)
NOT_WRITABLE = (*FULL, errno.EROFS, errno.EIO, errno.EACCES, errno.EPERM)
NOT_SUPPORTED = (errno.ENOTSUP, errno.EINVAL, errno.ENOTTY)


class NotSaved(OSError):
    """An error of the disk whose message is one sentence with a remedy."""

    def __init__(self, error: OSError) -> None:
        problem = error.strerror or str(error)
        super().__init__(localized(
            "this cannot be saved: {problem}; free some space on the server's disk, for example by deleting earlier "
            "runs, and try again",
            "저장할 수 없습니다: {problem}. 이전 실행을 삭제하는 등 서버의 디스크 공간을 확보한 뒤 다시 시도하세요.",
            problem=problem,
        ) if error.errno in FULL else localized(
            "this cannot be saved: {problem}; check the server's disk and the permissions of its folders",
            "저장할 수 없습니다: {problem}. 서버의 디스크와 디렉터리 권한을 확인하세요.",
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
    return os.fdopen(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb", buffering=0)


def append_to(path: Path) -> IO[bytes]:
    return os.fdopen(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600), "ab", buffering=0)


def replace_file(path: Path, data: bytes, *, is_synced: bool = True) -> None:
    """Writes a whole file: a reader sees the old one or the new one; if it `is_synced`, also after a power cut."""
    partial = path.with_name(f"{path.name}.partial")
    try:
        with create_file(partial) as file:
            write_all(file.fileno(), data)
            if is_synced:
                sync(file.fileno())
        partial.replace(path)
        if is_synced:
            _sync_folder(path.parent)
    except OSError:
        partial.unlink(missing_ok=True)
        raise


def write_all(descriptor: int, data: bytes) -> None:
    view = memoryview(data)
    while view:
        view = view[os.write(descriptor, view) :]


def sync(descriptor: int) -> None:
    """What was written survives a power cut after this."""
    if not _sync_drive(descriptor):
        getattr(os, "fdatasync", os.fsync)(descriptor)


def _sync_folder(path: Path) -> None:
    with suppress(PermissionError):  # Windows cannot do this
        folder = os.open(path, os.O_RDONLY)
        try:
            if not _sync_drive(folder):
                os.fsync(folder)
        finally:
            os.close(folder)


def _sync_drive(descriptor: int) -> bool:
    """On macOS, fsync leaves data in the drive's cache. False on other systems, and on file systems without this."""
    command = getattr(fcntl, "F_FULLFSYNC", None)
    if command is None:
        return False
    try:
        fcntl.fcntl(descriptor, command)
    except OSError as error:
        if error.errno not in NOT_SUPPORTED:
            raise
        return False
    return True
