"""Writes a run's actions and position to its folder (`run_folder`)."""

import os
from contextlib import ExitStack, suppress
from time import monotonic

from orrery.kernel import Input
from orrery.runner.storage.journal_lines import incomplete_end, line_of
from orrery.runner.storage.private_files import write_all
from orrery.runner.storage.run_folder import Position, RunFolder, position_text
from orrery.runner.storage.unsaved_actions import UnsavedActions
from orrery.system.files import open_private, overwrite_start, sync

RETRY_S = 10.0
SYNC_EVERY_S = 5.0


class Journal:
    """Writes a run's actions and position to its folder, beginning after those that are there. Raises OSError if the
    folder cannot be read.

    If writing fails, for example because the disk is full, `problem` says why. The actions wait, and it tries again
    after RETRY_S. The position is overwritten in place, which needs no space. It counts the waiting actions too, so
    that it says how many are missing if they never reach the disk.
    """

    def __init__(self, folder: RunFolder) -> None:
        self.problem = ""
        self._folder = folder
        self._files: tuple[int, int] | None = None  # of the actions and of the position
        self._retry_s = self._synced_s = 0.0
        self._taken = 0  # bytes of `_waiting` that `take_unsaved` has returned
        journal, self._written = folder.journal(), folder.position()
        if journal.lost and self._written is not None and self._written.digest:  # `repair` has not seen it
            folder.report(journal.loss())
        self._count = journal.intact + journal.lost
        self._size, rest = self._find_end(has_lost=bool(journal.lost))
        self._waiting = bytearray(rest)
        self.flush()

    def add(self, item: Input) -> None:
        self._waiting += line_of(item)
        self._count += 1

    def flush(self) -> None:
        """Writes all actions to the disk. Replies are sent only after this."""
        if (self._waiting or self.problem or self._files is None) and monotonic() >= self._retry_s:
            try:
                self._write()
            except OSError as error:
                self._fail(error)
            else:
                self.problem, self._retry_s = "", 0.0
        known = self._written or Position(0, 0)
        if self._waiting and known.inputs != self._count:
            self._write_position(known._replace(inputs=self._count, digest=""))

    def take_unsaved(self) -> UnsavedActions | None:
        """Returns the actions that `flush` could not write, without those that were returned before."""
        taken, self._taken = self._taken, len(self._waiting)
        data = bytes(self._waiting[taken:])
        return UnsavedActions(self._size + taken, data, self._count) if data else None

    def reach(self, position: Position) -> None:
        """The run has reached another instant."""
        self.flush()
        position = position._replace(inputs=self._count)
        if position != self._written:
            self._write_position(position)

    def release(self) -> None:
        """Leaves the files to another process."""
        for descriptor in self._files or ():
            os.close(descriptor)
        self._files = None

    def close(self) -> None:
        self._retry_s = 0.0
        self.flush()
        self.release()

    def _fail(self, error: OSError) -> None:
        self.problem = error.strerror or str(error)
        self._retry_s = monotonic() + RETRY_S

    def _find_end(self, *, has_lost: bool) -> tuple[int, bytes]:
        """Returns where writing continues, and what comes first. Only an incomplete last line whose action was never
        acknowledged is dropped."""
        path, unsaved = self._folder.path / "inputs", self._folder.unsaved
        if unsaved is not None and not unsaved.is_in(path):
            return unsaved.offset, unsaved.data
        if not path.exists():
            return 0, b""
        size, (incomplete, has_action) = path.stat().st_size, incomplete_end(path)
        return (size, b"\n") if incomplete and (has_action or has_lost) else (size - incomplete, b"")

    def _open(self) -> tuple[int, int]:
        with ExitStack() as opened:
            actions = open_private(self._folder.path / "inputs", os.O_WRONLY | os.O_CREAT)
            opened.callback(os.close, actions)
            os.ftruncate(actions, self._size)
            position = open_private(self._folder.path / "position", os.O_WRONLY | os.O_CREAT)
            opened.pop_all()
        return actions, position

    def _write(self) -> None:
        if self._files is None:
            self._files = self._open()
        if self._waiting:
            os.lseek(self._files[0], self._size, os.SEEK_SET)  # an earlier try may have written a part
            write_all(self._files[0], bytes(self._waiting))
            sync(self._files[0])
            self._size, self._taken = self._size + len(self._waiting), 0
            self._waiting.clear()
        if self.problem and self._written is not None:
            overwrite_start(self._files[1], position_text(self._written))
            sync(self._files[1])

    def _write_position(self, position: Position) -> None:
        if self._files is None:
            return
        self._written = position
        try:
            overwrite_start(self._files[1], position_text(position))
            if monotonic() - self._synced_s >= SYNC_EVERY_S:
                self._synced_s = monotonic()
                sync(self._files[1])
        except OSError as error:
            if not self.problem:
                self._fail(error)


def save_unsaved(folder: RunFolder) -> bool:
    """Tries to write a run's unsaved actions while no process plays it. Returns whether none are left."""
    if folder.unsaved is not None:
        with suppress(OSError):
            Journal(folder).close()
        folder.forget_saved()
    return folder.unsaved is None
