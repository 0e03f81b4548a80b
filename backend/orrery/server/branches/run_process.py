"""Starts processes for runs, and connects with them.

One process is started with a new interpreter; it imports everything and then only forks: a new process for each run,
within milliseconds. If it cannot fork, it takes the next run itself, and another interpreter starts in its place.
"""

import asyncio
import secrets
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from orrery.runner.process.protocol import Kind, pack
from orrery.runner.storage.run_folder import RunFolder
from orrery.server.branches.connection import RunConnection, RunLost
from orrery.server.branches.first_process import FirstProcess, begin
from orrery.server.branches.memory import is_enough_for_a_branch
from orrery.server.branches.watchdog import Watchdog
from orrery.system.processes import reap_orphans

CHECK_S = 0.2
START_S = 60.0  # for a process to connect; a busy machine needs a while
PING = pack(Kind.CALL, 0, "ping", {}, "")  # no call has this number: nobody waits for the answer

News = Callable[[str, Any], object]


class ProcessLink(asyncio.Protocol):
    """A connected process. `on_news` gets what its run tells; `on_end` is called when the process ends by itself,
    and `on_silence` when it stops answering, or answers again."""

    def __init__(self, greet: Callable[[ProcessLink, str], object]) -> None:
        self.connection = RunConnection(self._write, self._take)
        self.on_news: News = lambda name, data: None
        self.on_end: Callable[[], object] = lambda: None
        self.on_silence: Callable[[], object] = lambda: None
        self.watchdog = Watchdog(lambda: self._write(PING), lambda: self.on_silence())
        self.number = 0  # of the process in the operating system
        self.came_from_checkpoint = False
        self._greet = greet
        self._transport: asyncio.Transport
        self._is_ended = False

    def end(self) -> None:
        self._is_ended = True
        self.watchdog.end_if_silent()
        self._transport.close()

    async def open_folder(self, folder: RunFolder) -> str:
        """Gives the process the folder of its run; returns the path that it has there. Raises RunLost."""
        return str(folder.path)

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        assert isinstance(transport, asyncio.Transport)
        self._transport = transport

    def data_received(self, data: bytes) -> None:
        self.watchdog.hear()
        self.connection.receive(data)

    def connection_lost(self, error: Exception | None) -> None:
        self.watchdog.stop()
        self.connection.lose()
        if not self._is_ended:
            self.on_end()

    def _write(self, data: bytes) -> None:
        if not self._transport.is_closing():
            self._transport.write(data)

    def _take(self, name: str, data: Any) -> None:
        if name == "hello":
            self.number = data["process"]
            self._greet(self, data["key"])
        elif name == "leaving":
            self.end()
        else:
            self.on_news(name, data)


class RunProcesses:
    """Starts processes on this machine; `early` was started before."""

    machines = 1
    has_real_clients = True  # they can connect at any time, so that their branch must play
    prepares_ahead = True  # a run that boots does not hold up the others

    def __init__(self, early: FirstProcess | None = None) -> None:
        reap_orphans()
        self._early = early
        self._listener = early.listener if early is not None else None
        self._expected: dict[str, asyncio.Future[ProcessLink]] = {}
        self._first: asyncio.Future[ProcessLink] | None = None

    def has_room(self, starting: int) -> bool:
        """Whether another run fits. `starting`: how many are being made, and do not have their memory yet."""
        return is_enough_for_a_branch(starting)

    def fork_server(self) -> asyncio.Future[ProcessLink]:
        """Returns the process that new ones are copied from, and starts it if there is none."""
        if self._first is None or (self._first.done() and self._has_ended(self._first)):
            self._first = asyncio.ensure_future(self._execute())
            self._first.add_done_callback(self._has_ended)  # retrieves an error that nobody waits for
        return self._first

    async def start(self) -> ProcessLink:
        """A new process without a run. Raises RunLost."""
        first = await asyncio.shield(self.fork_server())
        with suppress(RunLost):
            if (process := await self._fork(first, 0)) is not None:
                self.fork_server()
                return process
        return await self._execute()

    async def resume(self, run: ProcessLink, t_ns: int) -> ProcessLink | None:
        """A copy of a run at the last instant up to `t_ns` that its process has kept; None if there is none. Raises
        RunLost."""
        if (resumed := await self._fork(run, t_ns)) is not None:
            resumed.came_from_checkpoint = True
        return resumed

    def close(self) -> None:
        if self._first is not None and self._first.done() and not self._has_ended(self._first):
            self._first.result().end()
        if self._listener is not None:
            self._listener.close()

    async def _fork(self, process: ProcessLink, t_ns: int) -> ProcessLink | None:
        key = secrets.token_urlsafe(16)
        connected = self._expect(key)
        try:
            if not await process.connection.ask("resume", {"t_ns": t_ns, "key": key}):
                return None
            async with asyncio.timeout(START_S):
                return await connected
        except TimeoutError:
            raise RunLost("the run's process did not start in time") from None
        finally:
            self._expected.pop(key, None)

    async def _execute(self) -> ProcessLink:
        process, self._early = self._early or begin(self._listener), None
        self._listener, connected = process.listener, self._expect(process.key)
        await self._listener.serve(lambda: ProcessLink(self._watch))
        while not connected.done() and process.process.poll() is None:
            await asyncio.wait((connected,), timeout=CHECK_S)
        if not connected.done():
            raise RunLost("the run's process did not start")
        return await connected

    def _expect(self, key: str) -> asyncio.Future[ProcessLink]:
        connected = self._expected[key] = asyncio.get_running_loop().create_future()
        return connected

    @staticmethod
    def _has_ended(started: asyncio.Future[ProcessLink]) -> bool:
        return started.cancelled() or started.exception() is not None or started.result().connection.is_lost

    def _watch(self, process: ProcessLink, key: str) -> None:
        process.watchdog.begin(process.number)
        self._welcome(process, key)

    def _welcome(self, process: ProcessLink, key: str) -> None:
        expected = self._expected.pop(key, None)
        if expected is None or expected.done():
            process.end()
        else:
            expected.set_result(process)
