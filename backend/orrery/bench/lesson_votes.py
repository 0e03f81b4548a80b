"""A class that follows a lesson and votes: how long a new phase takes to reach the phones."""

import asyncio
import contextlib
import json
import re
import statistics
import time
import urllib.request
from collections.abc import Callable
from http.cookiejar import CookieJar
from typing import Any

from websockets.asyncio.client import ClientConnection, connect

from orrery.bench.measure import BenchRow
from orrery.bench.server import PATIENCE_S, Server, server

PHONES = 300
WITHIN_MS = 300.0
QUESTIONS = 3
LESSON, SETTLE_S = "raft", 1.5
RECONNECT_S = 0.2  # all phones share this process: one that connects would delay what the others have received


class Device:
    """It has opened the page, and keeps its cookies."""

    def __init__(self, address: str) -> None:
        self._address = address
        self._cookies = CookieJar()
        self._opener = urllib.request.build_opener(
            urllib.request.HTTPCookieProcessor(self._cookies), urllib.request.ProxyHandler({})
        )
        self._opener.open(address, timeout=PATIENCE_S).close()
        self.playing: Any = None
        self.seen_s: dict[tuple[object, ...], float] = {}

    def post(self, path: str, body: object) -> Any:
        request = urllib.request.Request(
            f"{self._address}/api/{path}", json.dumps(body).encode(), {"content-type": "application/json"}
        )
        with self._opener.open(request, timeout=PATIENCE_S) as response:
            return json.loads(response.read())

    def open_socket(self) -> connect:
        """The websocket of its page."""
        cookie = "; ".join(f"{each.name}={each.value}" for each in self._cookies)
        return connect(
            f"ws{self._address.removeprefix('http')}/ws", additional_headers={"cookie": cookie}, compression=None,
            max_size=None, ping_interval=None, close_timeout=0.1, open_timeout=PATIENCE_S, proxy=None,
        )

    async def follow(self) -> None:
        """Reads all frames, and changes to the lesson's branch as a page does."""
        branch = "main"
        while True:
            async with self.open_socket() as socket:
                await socket.send(json.dumps({"type": "hello", "branch": branch, "packs": True}))
                branch = await self._read(socket, branch)

    async def _read(self, socket: ClientConnection, branch: str) -> str:
        async for message in socket:
            if isinstance(message, str) and message.startswith('{"type":"lesson"'):
                self.playing = json.loads(message)["playing"]
                self.seen_s.setdefault(_phase(self.playing), time.perf_counter())
                if self.playing and self.playing["branch"] not in ("", branch):
                    await asyncio.sleep(RECONNECT_S)
                    return str(self.playing["branch"])
        raise OSError("the server closed a phone's connection")


def _phase(playing: Any) -> tuple[object, ...]:
    question = (playing or {}).get("question") or {}
    return (playing or {}).get("step"), question.get("phase"), question.get("round")


async def _until(found: Callable[[], object]) -> None:
    async with asyncio.timeout(PATIENCE_S):
        while not found():
            await asyncio.sleep(0.02)


async def _delays_ms(running: Server, say: Callable[[str], object]) -> list[float]:
    presenter, *phones = devices = [Device(running.address) for _ in range(PHONES + 1)]
    presenter.post("access/presenter", {"secret": re.findall(r"#present=([\w-]+)", running.output())[-1]})
    presenter.post("lesson", {"action": "start", "id": LESSON})
    following = [asyncio.create_task(device.follow()) for device in devices]
    delays: list[float] = []

    async def command(action: str) -> None:
        await _until(lambda: presenter.playing and presenter.playing["waits"] and not presenter.playing["is_preparing"])
        await asyncio.sleep(SETTLE_S)
        before, begun_s = _phase(presenter.playing), time.perf_counter()
        await asyncio.to_thread(presenter.post, "lesson", {"action": action})
        await _until(lambda: _phase(presenter.playing) != before)
        phase = next(each for each, seen_s in presenter.seen_s.items() if seen_s > begun_s)
        await _until(lambda: all(phase in phone.seen_s for phone in phones))
        delays.extend(1000 * (phone.seen_s[phase] - begun_s) for phone in phones)

    async def vote() -> None:
        question = presenter.playing["question"]
        await asyncio.gather(*(
            asyncio.to_thread(phone.post, "lesson/vote", {
                "question": question["id"], "round": question["round"], "option": at % 2,
            })
            for at, phone in enumerate(phones)
        ))
        await _until(lambda: presenter.playing["question"]["count"] == PHONES)

    try:
        for number in range(QUESTIONS):
            say(f"{PHONES} phones vote: question {number + 1} of {QUESTIONS} ...")
            await command("next")
            for action in ("again", "next"):
                await vote()
                await command(action)
            await command("next")
    finally:
        for task in following:
            task.cancel()
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.gather(*following)
    return delays


def measure(say: Callable[[str], object]) -> list[BenchRow]:
    with server(arguments=("--class", "--host", "127.0.0.1")) as running:
        slowest_ms = statistics.quantiles(asyncio.run(_delays_ms(running, say)), n=100)[-1]
    title = f"a new phase reaches {PHONES} voting phones: 99th percentile"
    return [BenchRow(title, "ms", WITHIN_MS, slowest_ms, 1.0)]
