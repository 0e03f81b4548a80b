"""Lets the runs of exercises take turns at their side work (`orrery.host.side_fork`)."""

import asyncio
import contextlib
import os

from orrery.branches.connection import RunCallFailed, RunConnection, RunLost

AT_ONCE = max(2, (os.cpu_count() or 1) // 2)


class SideTurns:
    """First come, first served."""

    def __init__(self) -> None:
        self._turns = asyncio.Semaphore(AT_ONCE)
        self._tasks: set[asyncio.Task[None]] = set()

    def wanted_by(self, connection: RunConnection) -> None:
        """A run asks again only after it has had its turn."""
        task = asyncio.ensure_future(self._give_turn(connection))
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def _give_turn(self, connection: RunConnection) -> None:
        async with self._turns:
            with contextlib.suppress(RunLost, RunCallFailed):
                await connection.ask("side-work")
