"""Locks that keep two servers out of one folder. The system releases a lock when its process ends, even by a kill."""

import os
import shutil
import threading
from contextlib import ExitStack
from pathlib import Path

from filelock import lock_descriptor

from orrery.system import files

LOCK_FILE = "lock"


class FolderLock:
    """A lock that this process holds. Use `lock_folder` to get one."""

    def __init__(self, path: Path, descriptor: int) -> None:
        self.path = path
        self._descriptor = descriptor

    def release(self) -> None:
        os.close(self._descriptor)

    def remove_folder(self) -> None:
        """Deletes the folder and releases the lock. Files that an exiting process still has open are deleted later."""
        shutil.rmtree(self.path, ignore_errors=True)
        self.release()
        shutil.rmtree(self.path, ignore_errors=True)  # the lock's file on Windows, and what was written meanwhile
        if self.path.exists():
            threading.Thread(target=files.remove_folder, args=(self.path,), daemon=True).start()

    def move_folder(self, target: Path) -> FolderLock | None:
        """Renames the folder. Returns its lock, or None if another server has taken that meanwhile. Raises OSError."""
        if files.OPEN_FILES_ARE_PINNED:
            self.release()  # if another server takes the lock now, its open file prevents the move
            files.move(self.path, target)
            return lock_folder(target)
        files.move(self.path, target)
        return FolderLock(target, self._descriptor)


def lock_folder(path: Path) -> FolderLock | None:
    """Locks a folder, or returns None if another server has locked it. Raises OSError."""
    descriptor = files.open_private(path / LOCK_FILE, os.O_RDWR | os.O_CREAT)
    with ExitStack() as unless_locked:
        unless_locked.callback(os.close, descriptor)
        if not lock_descriptor(descriptor, blocking=False):
            return None
        unless_locked.pop_all()
    return FolderLock(path, descriptor)
