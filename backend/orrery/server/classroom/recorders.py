"""The processes that record sections. Most sections begin with the default cluster, so that boots only once."""

import asyncio
from contextlib import suppress

from orrery.cluster import ClusterConfig, default_config
from orrery.server.branches.connection import RunCallFailed, RunLost
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.run_process import ProcessLink

KEPT_S = 300.0  # without being used or expected


class Recorders:
    """Keeps a process with the booted default cluster, and gives copies of it."""

    def __init__(self, manager: RunManager) -> None:
        self._manager = manager
        self._booted: asyncio.Task[ProcessLink] | None = None
        self._seed = 0
        self._timer: asyncio.TimerHandle | None = None

    def expect(self, seed: int) -> None:
        """Boots the cluster, because a section may be needed soon."""
        processes = self._manager.processes
        if seed != self._seed:
            self.close()
        if self._booted is None and processes.prepares_ahead and processes.has_room(1):
            self._seed, self._booted = seed, asyncio.ensure_future(self._boot(seed))
            self._booted.add_done_callback(lambda task: task.cancelled() or task.exception())  # nobody may wait for it
        if self._timer is not None:
            self._timer.cancel()
        self._timer = asyncio.get_running_loop().call_later(KEPT_S, self.close)

    async def start(self, seed: int, config: ClusterConfig) -> ProcessLink:
        """A process for the call "record". Raises RunLost."""
        if config == default_config():
            self.expect(seed)
            if self._booted is not None and (copy := await self._copy_of(self._booted)) is not None:
                return copy
        return await self._manager.processes.start()

    def close(self) -> None:
        if self._booted is not None:
            self._booted.add_done_callback(_end)
        self._booted = None

    async def _copy_of(self, booting: asyncio.Task[ProcessLink]) -> ProcessLink | None:
        """Returns a copy of the booted process. If that has failed or become the copy, the next section boots again."""
        copy = None
        with suppress(RunLost, RunCallFailed):
            copy = await self._manager.processes.resume(await asyncio.shield(booting), 0)
        if booting is self._booted and (copy is None or booting.result().connection.is_lost):
            self.close()
        return copy

    async def _boot(self, seed: int) -> ProcessLink:
        process = await self._manager.processes.start()
        try:
            await process.connection.ask("boot-to-record", {"seed": seed})
        except BaseException:
            process.end()
            raise
        return process


def _end(booting: asyncio.Task[ProcessLink]) -> None:
    if not booting.cancelled() and booting.exception() is None:
        booting.result().end()
