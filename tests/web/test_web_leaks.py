"""No connection leaks file descriptors, tasks or server objects, even if its client disappears without closing it:
by a reset, half closed, in the middle of a request or of a TLS handshake."""

from __future__ import annotations

import asyncio
import contextlib
import gc
import json
import os
import signal
import socket
import ssl
import struct
from collections import Counter
from collections.abc import Awaitable, Callable, Iterator
from pathlib import Path

import pytest
from waiting import HANG_S, let_pass, until_async

from orrery.bench.ports import free_port
from orrery.cluster import parse
from orrery.server.web import idle_connections
from orrery.server.web.pki import credentials
from orrery.server.web.server import ServerOptions, serve

pytestmark = pytest.mark.integration

CLUSTER = "apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n"
AT_ONCE = 20
CONNECTIONS = 1_000
OURS = ("orrery.server.web", "orrery.run.actions.user_actions",
        "orrery.etcd_api", "asyncio", "uvicorn", "websockets", "grpc")

RESET = struct.pack("ii", 1, 0)
SETTINGS = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + bytes([0, 0, 0, 4, 0, 0, 0, 0, 0])


class LeakServer:
    """A server and its clients on one event loop, which runs only during calls."""

    def __init__(self, folder: Path) -> None:
        self.port, self.kube_port, self.etcd_port = free_port(), free_port(), free_port()
        os.environ["ORRERY_STATE"] = str(folder)
        self.runner = asyncio.Runner()
        ready = asyncio.Event()
        options = ServerOptions("127.0.0.1", self.port, self.kube_port, (self.etcd_port,))

        async def start() -> None:
            self.serving = asyncio.ensure_future(serve(1, parse(CLUSTER), options, on_ready=ready.set))
            await ready.wait()
            await self.page(b"POST", b"/api/control", b'{"action": "mode", "mode": "real-time"}')
            await self.page(b"POST", b"/api/control", b'{"action": "factor", "factor": 10}')

        self.runner.run(start())
        self.token = credentials(folder, []).token.encode()
        self.tls = ssl.create_default_context()
        self.tls.check_hostname, self.tls.verify_mode = False, ssl.CERT_NONE

    def close(self) -> None:
        async def end() -> None:
            os.kill(os.getpid(), signal.SIGTERM)
            async with asyncio.timeout(HANG_S):
                await self.serving

        self.runner.run(end())
        self.runner.close()
        del os.environ["ORRERY_STATE"]

    # -- clients, each with one connection

    async def page(self, method: bytes = b"GET", path: bytes = b"/", body: bytes = b"") -> None:
        reader, writer = await asyncio.open_connection("127.0.0.1", self.port)
        writer.write(
            b"%b %b HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\ncontent-type: application/json\r\n"
            b"content-length: %d\r\n\r\n%b" % (method, path, len(body), body)
        )
        answer = await reader.read()
        assert answer.startswith(b"HTTP/1.1 200"), answer[:300]
        writer.close()

    async def websocket(self, path: bytes, hello: dict[str, object]) -> None:
        """Connects, receives the first frame, and resets the connection."""
        reader, writer = await asyncio.open_connection("127.0.0.1", self.port)
        writer.write(
            b"GET %b HTTP/1.1\r\nhost: localhost\r\nupgrade: websocket\r\nconnection: upgrade\r\n"
            b"sec-websocket-key: dGhlIHNhbXBsZSBub25jZQ==\r\nsec-websocket-version: 13\r\n\r\n" % path
        )
        assert b"101" in await reader.readline()
        await reader.readuntil(b"\r\n\r\n")
        text = json.dumps(hello).encode()
        writer.write(bytes([0x81, 0x80 | len(text), 0, 0, 0, 0]) + text)
        assert await reader.read(10)
        _reset(writer)

    async def viewer(self) -> None:
        await self.websocket(b"/ws", {"type": "hello"})

    async def terminal(self) -> None:
        await self.websocket(b"/ws/terminal", {"type": "line", "text": "cat"})

    async def kubectl(self, path: bytes = b"/api/v1/namespaces/default") -> None:
        reader, writer = await asyncio.open_connection("127.0.0.1", self.kube_port, ssl=self.tls)
        writer.write(b"GET %b HTTP/1.1\r\nhost: localhost\r\nauthorization: Bearer %b\r\n\r\n" % (path, self.token))
        answer = await reader.readline()
        assert b"200" in answer, answer
        _reset(writer)

    async def watch(self) -> None:
        await self.kubectl(b"/api/v1/pods?watch=true")

    async def grpc(self) -> None:
        """Connects and closes like a gRPC client: both sides send their settings, then the client closes its side."""
        reader, writer = await asyncio.open_connection("127.0.0.1", self.etcd_port)
        writer.write(SETTINGS)
        assert await reader.read(9)
        writer.write_eof()
        await reader.read()
        writer.close()

    async def silent(self) -> None:
        """Connects to every port, sends an incomplete request, and resets or half-closes the connection."""
        for port, word in (
            (self.port, b""), (self.port, b"GET / HT"), (self.port, b"POST /api/apply HTTP/1.1\r\nhost: localhost\r\n"
             b"content-length: 90\r\n\r\n{"), (self.kube_port, b""), (self.kube_port, b"\x16\x03\x01\x02\x00\x01\x00"),
            (self.etcd_port, b""), (self.etcd_port, SETTINGS[:20]), (self.etcd_port, SETTINGS),
            (self.etcd_port, b"GET /hea"), (self.etcd_port, b"GET /health HTTP/1.1\r\n\r\n"),
        ):
            for goodbye in (_reset, _half_closed):
                _, writer = await asyncio.open_connection("127.0.0.1", port)
                writer.write(word)
                await asyncio.sleep(0)
                goodbye(writer)


def _reset(writer: asyncio.StreamWriter) -> None:
    writer.get_extra_info("socket").setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, RESET)
    writer.transport.abort()


def _half_closed(writer: asyncio.StreamWriter) -> None:
    with contextlib.suppress(OSError):
        writer.write_eof()
    asyncio.get_running_loop().call_later(0.05, writer.close)


def held() -> Counter[str]:
    """File descriptors and tasks of this process."""
    return Counter(descriptors=len(os.listdir("/proc/self/fd")), tasks=len(asyncio.all_tasks()))


def objects() -> Counter[str]:
    """How many objects exist of the classes that serve connections."""
    gc.collect()
    return Counter(type(each).__qualname__ for each in gc.get_objects() if str(type(each).__module__).startswith(OURS))


@pytest.fixture(scope="module")
def tested(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LeakServer]:
    gc.collect()
    gc.freeze()  # counting the clusters that other tests keep would take most of the time
    tested = LeakServer(tmp_path_factory.mktemp("state"))
    yield tested
    tested.close()


KINDS: tuple[Callable[[LeakServer], Awaitable[None]], ...] = (
    LeakServer.page, LeakServer.viewer, LeakServer.terminal, LeakServer.kubectl, LeakServer.watch,
    LeakServer.grpc, LeakServer.silent,
)


def _more(now: Counter[str], before: Counter[str], most: int = AT_ONCE // 2) -> dict[str, int]:
    return {name: many - before[name] for name, many in now.items() if many - before[name] > most}


def _leaves_nothing(tested: LeakServer, kind: Callable[[LeakServer], Awaitable[None]]) -> None:
    async def come_and_go(many: int) -> None:
        for _ in range(0, many, AT_ONCE):
            async with asyncio.timeout(HANG_S):
                await asyncio.gather(*(kind(tested) for _ in range(AT_ONCE)))

    async def test() -> dict[str, int]:
        await come_and_go(AT_ONCE)  # creates everything that is created once and then kept
        await asyncio.to_thread(let_pass, 0.3)
        before, made = held(), objects()
        await come_and_go(CONNECTIONS)
        await until_async(lambda: not _more(held(), before), lambda: f"all is freed: {_more(held(), before)}")
        # asyncio's heap keeps cancelled timers, and the objects they refer to, until there are a hundred of them.
        return _more(held(), before) | _more(objects(), made, most=200)

    grown = tested.runner.run(test())
    assert not tested.serving.done(), tested.serving
    assert grown == {}


@pytest.mark.parametrize("kind", KINDS, ids=lambda kind: kind.__name__)
def test_a_thousand_connections_leak_nothing(
    tested: LeakServer, kind: Callable[[LeakServer], Awaitable[None]]
) -> None:
    _leaves_nothing(tested, kind)


def test_idle_connections_without_a_request_are_closed(tested: LeakServer, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(idle_connections, "FIRST_REQUEST_S", 0.2)

    async def wait(port: int, word: bytes) -> bytes:
        reader, writer = await asyncio.open_connection(
            "127.0.0.1", port, ssl=tested.tls if port != tested.port else None
        )
        writer.write(word)
        try:
            return await reader.read()
        except ConnectionError:
            return b""
        finally:
            writer.close()

    async def test() -> list[bytes]:
        async with asyncio.timeout(HANG_S):
            ports, words = (tested.port, tested.kube_port), (b"", b"GET / HT")
            return await asyncio.gather(*(wait(port, word) for port in ports for word in words))

    assert tested.runner.run(test()) == [b""] * 4
