"""Serves gRPC and plain HTTP on one port, as etcd does.

The first bytes of a connection tell the protocol. gRPC connections are forwarded, unread, to the member's gRPC server
(see `private_ports`).

A port accepts MAX_CONNECTIONS connections. One more replaces the connection that has been idle for the longest time,
if that is at least IDLE_S; otherwise it is refused.
"""

import asyncio
import contextlib
import logging
import socket
from collections.abc import Callable, Coroutine, Sequence
from functools import partial
from typing import Any, cast

from orrery.server.web.etcd.http_endpoints import REQUEST_LINE

PREFACE = b"PRI * HTTP/2.0\r\n"
MAX_LINE = 4 << 10  # bytes of a plain request's first line
FIRST_BYTES_S = 10.0  # a client must have sent enough to tell the protocol by then
MAX_REQUEST = 16 << 10  # bytes of a plain request
MAX_CONNECTIONS = 512
IDLE_S = 60.0
HALF_CLOSED_S = 10.0  # for one end to finish after the other has

FAILED = b"HTTP/1.1 500 Internal Server Error\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"

log = logging.getLogger("orrery.etcd")

Answer = Callable[[bytes], Coroutine[Any, Any, bytes]]
"""From the head of an HTTP request to the whole response."""
Connect = Callable[[asyncio.Protocol], Coroutine[Any, Any, object]]
"""Connects a protocol to the member's gRPC server."""


class ProtocolMux:
    """One port: reserved with `reserve`, then opened, then closed."""

    def __init__(self, answer: Answer) -> None:
        self._connect: Connect
        self._answer = answer
        self._client_ends: dict[_ClientEnd, None] = {}
        self._servers: list[asyncio.Server] = []

    async def reserve(self, host: str, port: int, sockets: Sequence[socket.socket] = ()) -> None:
        """Binds the port, unless there are `sockets` that have it already. Raises OSError if it is in use."""
        create = partial(asyncio.get_running_loop().create_server, self._accept, start_serving=False)
        self._servers = [await create(sock=each) for each in sockets] or [await create(host, port)]

    async def open(self, connect: Connect) -> None:
        self._connect = connect
        for server in self._servers:
            await server.start_serving()

    def close(self) -> None:
        """Stops accepting connections; open ones finish."""
        for server in self._servers:
            server.close()

    def abort(self) -> None:
        for end in list(self._client_ends):
            end.abort()

    def _accept(self) -> _ClientEnd:
        return _ClientEnd(self._client_ends, self._connect, self._answer)


class _ConnectionEnd(asyncio.Protocol):
    """One end of a forwarded connection. It stops reading while the other end cannot write."""

    other: _ConnectionEnd | None = None
    transport: asyncio.Transport  # from when it is connected
    _has_ended = False  # it has sent everything
    _half_closed: asyncio.TimerHandle | None = None

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self.transport = cast(asyncio.Transport, transport)

    def data_received(self, data: bytes) -> None:
        if self.other is not None:
            self.other.transport.write(data)

    def eof_received(self) -> bool:
        """Keeps the connection open (True) until the other end has sent everything too."""
        self._has_ended = True
        other = self.other
        if other is None:
            return False
        if other._has_ended or not (self.transport.can_write_eof() and other.transport.can_write_eof()):  # TLS cannot
            other.transport.close()
            return False
        with contextlib.suppress(OSError):
            other.transport.write_eof()
        self._half_closed = asyncio.get_running_loop().call_later(HALF_CLOSED_S, self.abort)
        return True

    def pause_writing(self) -> None:
        if self.other is not None:
            self.other.transport.pause_reading()

    def resume_writing(self) -> None:
        if self.other is not None:
            self.other.transport.resume_reading()

    def connection_lost(self, error: Exception | None) -> None:
        if self._half_closed is not None:
            self._half_closed.cancel()
        if self.other is not None:
            self.other.transport.close()

    def abort(self) -> None:
        if hasattr(self, "transport"):
            self.transport.abort()


class _ClientEnd(_ConnectionEnd):
    """The client's end. `all_ends`: those of all clients, the longest idle first."""

    def __init__(self, all_ends: dict[_ClientEnd, None], connect: Connect, answer: Answer) -> None:
        self._all_ends = all_ends
        self._connect = connect
        self._answer = answer
        self._head = b""
        self._active_s = 0.0
        self._work: asyncio.Task[None] | None = None  # until it is forwarded, or answered
        self._timer: asyncio.TimerHandle

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        super().connection_made(transport)
        connection = transport.get_extra_info("socket")
        connection.setsockopt(
            socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1
        )  # to notice clients that are no longer reachable
        self._timer = asyncio.get_running_loop().call_later(FIRST_BYTES_S, self.abort)
        self._note_activity()
        if len(self._all_ends) > MAX_CONNECTIONS:
            idle = next(iter(self._all_ends))
            (idle if self._active_s - idle._active_s >= IDLE_S else self).abort()

    def _note_activity(self) -> None:
        self._active_s = asyncio.get_running_loop().time()
        self._all_ends.pop(self, None)
        self._all_ends[self] = None

    def data_received(self, data: bytes) -> None:
        self._note_activity()
        if self.other is not None:
            self.other.transport.write(data)
            return
        if self._work is not None:
            return  # it is being answered: one request a connection
        self._head += data
        if PREFACE.startswith(self._head):
            return  # too early to say
        if self._head.startswith(PREFACE):
            self.transport.pause_reading()
            self._work = asyncio.ensure_future(self._forward())
        elif b"\n" not in self._head and len(self._head) <= MAX_LINE:
            return
        elif not REQUEST_LINE.match(self._head) or len(self._head) > MAX_REQUEST:
            self.abort()  # neither gRPC nor HTTP
        elif b"\r\n\r\n" in self._head:
            self._work = asyncio.ensure_future(self._answer_http())

    def connection_lost(self, error: Exception | None) -> None:
        super().connection_lost(error)
        self._timer.cancel()
        self._all_ends.pop(self, None)
        if self._work is not None:
            self._work.cancel()

    async def _forward(self) -> None:
        self._timer.cancel()
        server_end = _ConnectionEnd()
        server_end.other = self  # with TLS, the server's first bytes can arrive together with the handshake
        try:
            await self._connect(server_end)
        except (OSError, asyncio.CancelledError):
            server_end.abort()
            self.abort()
            return
        self.other = server_end
        server_end.transport.write(self._head)
        self._head = b""
        self.transport.resume_reading()

    async def _answer_http(self) -> None:
        self._timer.cancel()
        try:
            self.transport.write(await self._answer(self._head))
        except Exception as error:
            log.error("A request to an etcd port could not be answered.", exc_info=error)
            self.transport.write(FAILED)
        finally:
            self.transport.close()
