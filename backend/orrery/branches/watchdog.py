"""Notices a process that does not answer, and ends it if it does not compute either.

One that computes may only be slow; it has a limit of its own (`orrery.host.step_limit`). Looks are counted instead of
time, so that nothing is ended because the whole machine has slept.
"""

import asyncio
import os
import signal
import subprocess
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

LOOK_S = 1.0
SILENT = 4  # looks without a message, after which people are told
IDLE = 8  # further looks in a row at which the process does not compute, after which it is ended
BUSY_STATES = ("R", "D", "U")  # it computes, or waits for a processor or the disk


class Watchdog:
    """Watches one process. `ask` sends it something that it must answer; `on_change` is called when `is_silent` has
    changed."""

    def __init__(self, ask: Callable[[], object], on_change: Callable[[], object]) -> None:
        self.is_silent = False
        self.has_ended_it = False
        self._ask = ask
        self._on_change = on_change
        self._process = 0
        self._looks = self._idle_looks = 0
        self._watching: asyncio.Task[None] | None = None

    def begin(self, process: int) -> None:
        self._process = process
        self._watching = asyncio.ensure_future(self._watch())

    def hear(self) -> None:
        """The process has sent something."""
        self._looks = self._idle_looks = 0
        self._set_silent(False)

    def stop(self) -> None:
        if self._watching is not None:
            self._watching.cancel()
        self._set_silent(False)

    def end_if_silent(self) -> None:
        """A silent process would not notice that its connection is closed."""
        if self.is_silent:
            self.has_ended_it = True
            with suppress(ProcessLookupError):
                os.kill(self._process, signal.SIGKILL)

    async def _watch(self) -> None:
        while not self.has_ended_it:
            await asyncio.sleep(LOOK_S)
            self._looks += 1
            if self._looks == 2:  # nothing has come since the last look
                self._ask()
            elif self._looks > SILENT:
                self._set_silent(True)
                is_busy = await asyncio.to_thread(_is_busy, self._process)
                self._idle_looks = 0 if is_busy else self._idle_looks + 1
                if self._idle_looks >= IDLE:
                    self.end_if_silent()

    def _set_silent(self, is_silent: bool) -> None:
        if is_silent != self.is_silent:
            self.is_silent = is_silent
            self._on_change()


def _is_busy(process: int) -> bool:
    """True also if the system does not tell."""
    try:
        if Path("/proc/self/stat").exists():
            state = Path(f"/proc/{process}/stat").read_text().rpartition(")")[2]
        else:
            state = subprocess.check_output(["ps", "-o", "state=", "-p", str(process)], text=True)
    except (OSError, subprocess.CalledProcessError):
        return True
    return state.strip().startswith(BUSY_STATES)
