"""Pages without a browser: websockets that read every batch, or none at all."""

import asyncio
import contextlib
import json
import time
import zlib
from collections.abc import AsyncIterator, Callable
from functools import lru_cache
from typing import Any

from websockets.asyncio.client import ClientConnection, connect

from orrery.bench.server import PATIENCE_S, Server

SETTLE_S = 2.0
SMALL_QUEUE = 1  # messages that a stalled page takes before the server has to wait

Frame = dict[str, Any]


class BenchViewer:
    """A page that reads everything, and what it knows about the clock."""

    def __init__(self, socket: ClientConnection) -> None:
        self._socket = socket
        self._paused = False
        self._changed_s = 0.0
        self._changed = asyncio.Event()

    async def read(self) -> None:
        async for message in self._socket:
            pace = decoded(message).get("pace")
            if pace is not None and pace["paused"] != self._paused:
                self._paused, self._changed_s = pace["paused"], time.perf_counter()
                self._changed.set()

    async def when(self, *, paused: bool) -> float:
        """Waits until the page has this news; returns when it came."""
        while self._paused != paused:
            self._changed.clear()
            await self._changed.wait()
        return self._changed_s


async def delays_ms(server: Server, count: int, stalled: int, clicks: int) -> list[float]:
    """How long after each click on Pause or Play each page has the news. `stalled`: how many pages read nothing."""
    delays: list[float] = []
    async with contextlib.AsyncExitStack() as stack:
        for _ in range(stalled):
            await stack.enter_async_context(page(server, queue=SMALL_QUEUE))
        viewers = [BenchViewer(await stack.enter_async_context(page(server))) for _ in range(count - stalled)]
        reading = [asyncio.create_task(viewer.read()) for viewer in viewers]
        await asyncio.sleep(SETTLE_S)
        for click in range(2 * clicks):
            paused = click % 2 == 0
            begun_s = time.perf_counter()
            await asyncio.to_thread(server.post, "control", {"action": "pause" if paused else "play"})
            delays += [(await viewer.when(paused=paused) - begun_s) * 1000 for viewer in viewers]
        for task in reading:
            task.cancel()
    return delays


async def shows_s(server: Server, branch: str, act: Callable[[], object], record: str, state: str) -> float:
    """Acts in a branch, and returns when its page shows this state of a record."""
    async with asyncio.timeout(PATIENCE_S), page(server, branch=branch) as socket:
        await socket.recv()
        await asyncio.to_thread(act)
        async for message in socket:
            for change in decoded(message).get("changes", ()):
                if change["id"] == record and change["record"]["state"] == state:
                    return time.perf_counter()
    raise OSError(f"the connection ended before {record} was {state}")


@contextlib.asynccontextmanager
async def page(server: Server, *, branch: str = "main", queue: int | None = None) -> AsyncIterator[ClientConnection]:
    """The websocket of a page that was just opened."""
    address = server.address.replace("http", "ws", 1)
    async with connect(
        f"{address}/ws", compression=None, max_size=None, max_queue=queue, ping_interval=None, close_timeout=0.1,
        proxy=None,
    ) as socket:
        await socket.send(json.dumps({"type": "hello", "branch": branch, "packs": True}))
        yield socket


@lru_cache(maxsize=64)
def decoded(message: str | bytes) -> Frame:
    """All pages get the same frames, so that each is decoded once."""
    frame: Frame = json.loads(message if isinstance(message, str) else zlib.decompress(message))
    return frame
