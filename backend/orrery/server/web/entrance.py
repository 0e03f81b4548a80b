"""The server's ports from the first moment on. The page's port shows how far the start has come; all else waits.

It imports little, so that it can answer while the rest of the server is still being imported.
"""

import asyncio
import contextlib
import socket
from collections.abc import Iterator, Sequence

import uvicorn
from starlette.responses import PlainTextResponse
from starlette.types import ASGIApp, Receive, Scope, Send
from starlette.websockets import WebSocketClose

from orrery.server.web.access.hosts import listening_address
from orrery.server.web.idle_connections import IdleTimeoutProtocol
from orrery.server.web.starting_page import StartingPage

MAX_WEBSOCKET = 64 << 10  # bytes of one frame from a browser
PING_EVERY_S, PONG_WITHIN_S = 5.0, 10.0  # to notice pages that are gone
BACKLOG = 2048  # connections that wait to be accepted
_STOPPED = PlainTextResponse("The server stopped before it was ready. Its terminal says why.", 503)


class PlainServer(uvicorn.Server):
    """A uvicorn server that leaves signals to its program, which runs two of them."""

    @contextlib.contextmanager
    def capture_signals(self) -> Iterator[None]:
        yield


class WaitingApp:
    """Keeps requests until it gets the application that answers them. Meanwhile `starting` answers for the page."""

    def __init__(self, starting: StartingPage | None = None) -> None:
        self._starting = starting
        self._app: ASGIApp | None = None
        self._is_open = asyncio.Event()

    def open(self, app: ASGIApp) -> None:
        self._app = app
        self._is_open.set()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if self._app is None and self._starting is not None and self._starting.answers(scope):
            await self._starting(scope, receive, send)
            return
        try:
            await self._is_open.wait()
        except asyncio.CancelledError:  # the start has failed or was interrupted; uvicorn would log a traceback
            await (_STOPPED if scope["type"] == "http" else WebSocketClose())(scope, receive, send)
            return
        assert self._app is not None
        await self._app(scope, receive, send)


class Entrance:
    """Holds the ports, and runs the page's server. `etcd_sockets` lacks the ports that are in use."""

    def __init__(self, starting: StartingPage) -> None:
        self.starting = starting
        self.app = WaitingApp(starting)
        self.kube_sockets: list[socket.socket] = []
        self.etcd_sockets: dict[int, list[socket.socket]] = {}
        self.serving: asyncio.Future[None]
        self.server = PlainServer(uvicorn.Config(
            self.app, http=IdleTimeoutProtocol, interface="asgi3", log_level="warning", access_log=False,
            lifespan="off", ws="websockets-sansio", ws_max_size=MAX_WEBSOCKET, ws_per_message_deflate=False,
            ws_ping_interval=PING_EVERY_S, ws_ping_timeout=PONG_WITHIN_S, timeout_graceful_shutdown=1,
        ))

    async def open(self, host: str, port: int, kube_port: int, etcd_host: str, etcd_ports: Sequence[int]) -> None:
        """Raises OSError if the port of the page or of the Kubernetes API cannot be used."""
        page_sockets = await _listening(listening_address(host), port)
        self.kube_sockets = await _listening(listening_address(host), kube_port)
        for etcd_port in etcd_ports:
            with contextlib.suppress(OSError):  # `EtcdServers` reports it
                self.etcd_sockets[etcd_port] = await _listening(etcd_host, etcd_port)
        self.serving = asyncio.ensure_future(self.server.serve(page_sockets))
        await started(self.server, self.serving)


async def started(server: uvicorn.Server, serving: asyncio.Future[None]) -> None:
    """Waits until a server accepts connections. Raises OSError if it cannot."""
    while not server.started:
        if serving.done():
            serving.result()
            raise OSError("cannot listen on a port")
        await asyncio.sleep(0.005)


async def _listening(host: str, port: int) -> list[socket.socket]:
    """Returns a socket for each address of a host, in which connections wait until a server takes it over."""
    bound = await asyncio.get_running_loop().create_server(asyncio.Protocol, host, port, start_serving=False)
    with contextlib.closing(bound):
        sockets = [each.dup() for each in bound.sockets]
    for each in sockets:
        each.listen(BACKLOG)
    return sockets
