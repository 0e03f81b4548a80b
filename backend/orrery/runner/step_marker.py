"""Finds the exact step at which a run's process ends.

After a process has ended by itself, the server creates the file `step` in the run's folder. The next process writes the
number of each trace event into it, and blanks it between two frames. A run repeats exactly, so a step that ends the
process leaves the same number each time. A kill from outside leaves another number, or none.
"""

import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from orrery.kernel import Kernel
from orrery.runner.private_files import replace_file
from orrery.runner.run_folder import SAME_STEP_NS
from orrery.system.files import open_private, overwrite_start, remove_file

NAME = "step"
BLANK = b" " * 20


def take_step(folder: Path) -> int | None:
    """The step at which the last process has ended, if it is known. The next process marks its steps too."""
    step = None
    with suppress(OSError, ValueError):
        step = int((folder / NAME).read_bytes())
    try:
        replace_file(folder / NAME, BLANK, is_synced=False)
    except OSError:
        remove_file(folder / NAME)  # the same number must not count twice
    return step


class StepMarker:
    """Marks steps if the server has asked for it, until the run is well past the instant at which it was continued."""

    def __init__(self, kernel: Kernel, folder: Path) -> None:
        self._kernel = kernel
        self._path = folder / NAME
        self._until_ns = kernel.now_ns + SAME_STEP_NS
        self._descriptor: int | None = None
        with suppress(OSError):
            self._descriptor = open_private(self._path, os.O_WRONLY)

    @contextmanager
    def frame(self) -> Iterator[None]:
        if self._descriptor is None:
            yield
            return
        trace = self._kernel.trace
        self._write(b"%20d" % trace.count)
        unsubscribe = trace.subscribe(lambda event: self._write(b"%20d" % trace.count))
        try:
            yield
        finally:
            unsubscribe()
            self._write(BLANK)
        if self._kernel.now_ns > self._until_ns:
            self.release()
            with suppress(OSError):
                remove_file(self._path)

    def release(self) -> None:
        """Leaves the file to another process."""
        if self._descriptor is not None:
            os.close(self._descriptor)
            self._descriptor = None

    def _write(self, data: bytes) -> None:
        if self._descriptor is not None:
            with suppress(OSError):  # then the step stays unknown, and no action is left out
                overwrite_start(self._descriptor, data)
