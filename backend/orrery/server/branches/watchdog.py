"""Notices a process that does not answer, and ends it if it does not compute either, or takes too much memory.

One that computes may only be slow; it has a limit of its own (`orrery.runner.main`). Looks are counted instead of
time, so that nothing is ended because the whole machine has slept.

The memory is watched from outside, because a limit of the operating system would raise MemoryError in whichever
simulated component happens to run, and the run would continue differently than on another machine.
"""

import asyncio
from collections.abc import Callable
from contextlib import suppress

import psutil

from orrery.system.processes import activity_of, kill

LOOK_S = 1.0
SILENT = 4  # looks without a message, after which people are told
IDLE = 8  # further looks in a row at which the process does not compute, after which it is ended
MEMORY_LOOK_S = 0.2  # a process can take about 300 MB in this time
MOST_SILENT_CPU_S = 300.0  # for a hang inside C code, which the limit of a step cannot interrupt on Windows


class Watchdog:
    """Watches one process. `ask` sends it something that it must answer; `on_change` is called when `is_silent` has
    changed."""

    def __init__(self, ask: Callable[[], object], on_change: Callable[[], object]) -> None:
        self.is_silent = False
        self.has_ended_it = False
        self.exceeded_bytes = 0  # the limit, if the process was ended because of it
        self._ask = ask
        self._on_change = on_change
        self._process = 0
        self._looks = self._idle_looks = 0
        self._cpu_s = self._silent_from_cpu_s = 0.0
        self._watching: list[asyncio.Task[None]] = []

    def begin(self, process: int) -> None:
        self._process = process
        self._watching.append(asyncio.ensure_future(self._watch()))

    def limit_memory(self, most_bytes: int) -> None:
        """Ends the process when it takes more. Has no effect on a process of another machine."""
        if self._watching:
            self._watching.append(asyncio.ensure_future(self._watch_memory(most_bytes)))

    def hear(self) -> None:
        self._looks = self._idle_looks = 0
        self._set_silent(False)

    def stop(self) -> None:
        while self._watching:
            self._watching.pop().cancel()
        self._set_silent(False)

    def end_if_silent(self) -> None:
        """Kills a silent process, which would not notice that its connection is closed."""
        if self.is_silent:
            self.end_now()

    def end_now(self) -> None:
        """Kills the process, unless it is on another machine or has ended."""
        if self._watching:
            self.has_ended_it = True
            kill(self._process)

    async def _watch(self) -> None:
        while not self.has_ended_it:
            await asyncio.sleep(LOOK_S)
            self._looks += 1
            if self._looks == 2:  # nothing has come since the last look
                self._ask()
            elif self._looks > SILENT:
                activity = await asyncio.to_thread(activity_of, self._process)
                if self._looks > SILENT:  # it has not answered meanwhile
                    self._judge_silence(*(activity or (self._cpu_s, True)))

    def _judge_silence(self, cpu_s: float, is_runnable: bool) -> None:
        if not self.is_silent:
            self._silent_from_cpu_s = self._cpu_s = cpu_s
            self._set_silent(True)
        self._idle_looks = 0 if is_runnable or cpu_s > self._cpu_s else self._idle_looks + 1
        self._cpu_s = cpu_s
        if self._idle_looks >= IDLE or cpu_s - self._silent_from_cpu_s > MOST_SILENT_CPU_S:
            self.end_now()

    async def _watch_memory(self, most_bytes: int) -> None:
        with suppress(psutil.Error):  # it has ended
            process = psutil.Process(self._process)
            while process.memory_info().rss <= most_bytes:
                await asyncio.sleep(MEMORY_LOOK_S)
            self.exceeded_bytes = most_bytes
            process.kill()

    def _set_silent(self, is_silent: bool) -> None:
        if is_silent != self.is_silent:
            self.is_silent = is_silent
            self._on_change()
