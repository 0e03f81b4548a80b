"""Runs as tasks of the server's own event loop. They speak the same protocol as processes do, but cannot fork: a new
branch is always replayed from the beginning."""

import asyncio
import contextlib
import gc
import logging
from collections.abc import Callable

from orrery.runner.main import RunProcess
from orrery.server.branches.run_process import ProcessLink, RunProcesses
from orrery.site.browser.ahead import BootedAhead

MOST_RUNS = 8
BETWEEN_TURNS_S = 0.001  # in which the server answers, and other runs have their turn

log = logging.getLogger("orrery.server.branches")


class MemoryPipe(asyncio.Transport):
    """Both ends of a run's connection: a `RunPipe` for the run, and a transport for its `link`."""

    is_busy = False

    def __init__(self) -> None:
        super().__init__()
        self.is_closed = False
        self.link = ProcessLink(lambda link, key: None)
        self.link.connection_made(self)
        self._to_run: list[bytes] = []
        self._from_run: list[bytes] = []
        self._written = asyncio.Event()

    def write(self, data: bytes | bytearray | memoryview) -> None:
        self._to_run.append(bytes(data))
        self._written.set()

    def is_closing(self) -> bool:
        return self.is_closed

    def close(self) -> None:
        if not self.is_closed:
            self.is_closed = True
            self._written.set()
            asyncio.get_running_loop().call_soon(self.link.connection_lost, None)

    def send(self, data: bytes) -> None:
        self._from_run.append(data)

    def flush(self) -> None:
        data, self._from_run = b"".join(self._from_run), []
        if data and not self.is_closed:
            self.link.data_received(data)

    async def received(self, timeout_s: float) -> bytes:
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(max(timeout_s, BETWEEN_TURNS_S)):
                await self._written.wait()
        self._written.clear()
        data, self._to_run = b"".join(self._to_run), []
        return data


class RunTask:
    def __init__(self, ahead: BootedAhead, on_end: Callable[[RunTask], object]) -> None:
        self.process = RunProcess(is_alone=False, new_run=ahead.take)
        self.pipe = MemoryPipe()
        self.process.connect(self.pipe)
        self._task = asyncio.ensure_future(self._serve())
        self._task.add_done_callback(lambda task: on_end(self))

    def hand_over(self) -> ProcessLink:
        """Continues the run at a new link; for the old one it has ended."""
        earlier, self.pipe = self.pipe, MemoryPipe()
        self.process.connect(self.pipe)
        earlier.close()
        return self.pipe.link

    async def _serve(self) -> None:
        try:
            while not self.pipe.is_closed:
                pipe = self.pipe
                received = await pipe.received(self.process.wait_s())
                if not pipe.is_closed:
                    self.process.take_turn(received)
        except SystemExit:
            pass  # it has told why
        except Exception as error:
            log.error("A run stopped with an error.", exc_info=error)
        finally:
            self.pipe.close()
            self.process.end()


class RunTasks(RunProcesses):
    has_real_clients = prepares_ahead = False

    def __init__(self, ahead: BootedAhead) -> None:
        self._ahead = ahead
        self._tasks: list[RunTask] = []

    def has_room(self, starting: int) -> bool:
        return sum(not task.pipe.is_closed for task in self._tasks) + starting < MOST_RUNS

    async def start(self) -> ProcessLink:
        self._tasks.append(RunTask(self._ahead, self._forget))
        return self._tasks[-1].pipe.link

    async def resume(self, run: ProcessLink, t_ns: int) -> ProcessLink | None:
        """Hands over a run with a prepared exercise, which becomes the attempt itself."""
        task = next((task for task in self._tasks if task.pipe.link is run and not task.pipe.is_closed), None)
        return task.hand_over() if task is not None and task.process.is_prepared else None

    def close(self) -> None:
        for task in self._tasks:
            task.pipe.close()

    def _forget(self, task: RunTask) -> None:
        self._tasks.remove(task)
        del task.process
        gc.collect()  # a cluster is one large cycle
