"""The terminal's websocket: typing, interrupting, completion, a new run, access checks, and invalid messages."""

import asyncio
import json
from typing import Any

import pytest
import websockets
from live_server import LiveServer
from waiting import HANG_S
from websockets.exceptions import ConnectionClosed, InvalidStatus

pytestmark = pytest.mark.integration


def _url(server: LiveServer, query: str = "") -> str:
    return f"ws://127.0.0.1:{server.port}/ws/terminal{query}"


class Page:
    """One terminal in a page."""

    def __init__(self, socket: Any) -> None:
        self._socket = socket
        self.printed = ""

    async def send(self, **frame: object) -> None:
        await self._socket.send(json.dumps(frame))

    async def until(self, what: str, **fields: object) -> dict[str, Any]:
        """Reads until a frame of this kind arrives; keeps the output."""
        async with asyncio.timeout(HANG_S):
            while True:
                frame: dict[str, Any] = json.loads(await self._socket.recv())
                if frame["type"] == "output":
                    self.printed += frame["text"]
                if frame["type"] == what and all(frame[name] == value for name, value in fields.items()):
                    return frame

    async def run(self, line: str) -> str:
        self.printed = ""
        await self.send(type="line", text=line, columns=100, language="en")
        await self.until("prompt", kind="ready")
        return self.printed


def test_commands_can_be_run_completed_and_interrupted(server: LiveServer) -> None:
    async def visit() -> None:
        async with websockets.connect(_url(server), origin=server.address) as socket:  # type: ignore[arg-type]
            page = Page(socket)
            assert (await page.until("prompt"))["text"] == "root@cp-1:~# "
            assert await page.run("echo hello | grep -c hello") == "1\n"
            await page.send(type="complete", id=5, text="etcdctl endp")
            found = await page.until("completions")
            assert (found["id"], found["begin"], found["items"]) == (5, 8, ["endpoint"])
            await page.send(type="line", text="sleep 100000", columns=100, language="en")
            await page.until("prompt", kind="busy")
            await page.send(type="interrupt")
            await page.until("prompt", kind="ready")
            assert await page.run("echo $?") == "130\n"

    asyncio.run(visit())


def test_invalid_messages_are_answered_in_the_terminal_and_many_terminals_can_be_open(server: LiveServer) -> None:
    async def visit() -> None:
        sockets = [await websockets.connect(_url(server, "?lang=ko&host=worker-1")) for _ in range(5)]
        pages = [Page(socket) for socket in sockets]
        for page in pages:
            assert (await page.until("prompt"))["text"] == "root@worker-1:~# "
        line = '{"type": "line", "text": "x", "columns": '
        for nonsense in ("", "7", "[" * 3000, '{"type": "fly"}', '{"type": "line"}', line + '"y"}', line + "null}"):
            await sockets[0].send(nonsense)
            await pages[0].until("output")
        assert "cp-2" in await pages[0].run("ssh cp-2 hostname")
        for socket in sockets:
            await socket.close()

    asyncio.run(visit())


def test_a_binary_frame_closes_the_terminal_with_a_reason(server: LiveServer) -> None:
    async def visit() -> None:
        async with websockets.connect(_url(server)) as socket:
            await socket.send(b"ls")
            await socket.wait_closed()
            assert (socket.close_code, socket.close_reason) == (1008, "a terminal accepts only text frames")

    asyncio.run(visit())


def test_a_new_run_starts_a_new_session(server: LiveServer) -> None:
    async def visit() -> None:
        async with websockets.connect(_url(server)) as socket:
            page = Page(socket)
            await page.until("prompt", kind="ready")
            status, _ = await asyncio.to_thread(server.post, "/api/run", {"seed": 11})
            assert status == 200
            await page.until("moved")
            await page.until("prompt", kind="ready")
            assert await page.run("hostname") == "cp-1\n"

    asyncio.run(visit())


def test_only_pages_of_this_server_can_connect(server: LiveServer) -> None:
    async def visit() -> None:
        with pytest.raises(InvalidStatus):
            async with websockets.connect(_url(server), origin="http://evil.example"):  # type: ignore[arg-type]
                pass
        async with websockets.connect(_url(server, "?branch=none")) as socket:
            with pytest.raises(ConnectionClosed) as closed:
                await socket.recv()
            assert closed.value.rcvd is not None and "branch 'none' no longer exists" in closed.value.rcvd.reason

    asyncio.run(visit())
