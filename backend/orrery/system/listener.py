"""The server's end of the private connections to its processes (see `connections`)."""

import asyncio
import hmac
import secrets
import shutil
import socket
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import cast

from orrery.system import connections
from orrery.system.connections import LOOPBACK, LocalAddress, send_without_delay

BACKLOG = 512
SECRET_WITHIN_S = 60.0
MOST_UNCHECKED = 256  # connections that have not sent their secret yet; the oldest one makes room


class LocalListener:
    """Listens from the moment it is created, so a process can connect before the server is ready to `serve`.

    `folder` is a private folder for the socket, which `close` deletes. By default, a new one is created.
    """

    def __init__(self, folder: Path | None = None) -> None:
        self._folder = folder
        self._server: asyncio.Server | None = None
        self._is_serving = False
        place: str | int
        if connections.HAS_UNIX_SOCKETS:
            self._folder = folder or Path(tempfile.mkdtemp(prefix="orrery-"))
            place = str(self._folder / "runs")
            self._socket = socket.socket(socket.AF_UNIX)
            self._socket.bind(place)
            self._socket.listen(BACKLOG)
        else:
            self._socket = socket.create_server((LOOPBACK, 0), backlog=BACKLOG)
            place = self._socket.getsockname()[1]
        self.address = LocalAddress(place, secrets.token_hex(16), secrets.token_hex(16))

    async def serve(self, new_protocol: Callable[[], asyncio.Protocol]) -> None:
        """Starts passing connections to new protocols, once they have sent the secret. Later calls do nothing."""
        if not self._is_serving:
            self._is_serving = True
            unchecked: list[asyncio.Transport] = []
            self._server = await asyncio.get_running_loop().create_server(
                lambda: _SecretCheck(self.address, new_protocol, unchecked), sock=self._socket, backlog=BACKLOG
            )

    def close(self) -> None:
        (self._server or self._socket).close()
        if self._folder is not None:
            shutil.rmtree(self._folder, ignore_errors=True)


class _SecretCheck(asyncio.Protocol):
    """Holds a new connection until it has sent exactly the client's secret."""

    def __init__(
        self, address: LocalAddress, new_protocol: Callable[[], asyncio.Protocol], unchecked: list[asyncio.Transport]
    ) -> None:
        self._address, self._new_protocol, self._unchecked = address, new_protocol, unchecked
        self._received = b""

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast(asyncio.Transport, transport)
        self._timer = asyncio.get_running_loop().call_later(SECRET_WITHIN_S, self._transport.abort)
        self._unchecked.append(self._transport)
        if len(self._unchecked) > MOST_UNCHECKED:
            self._unchecked.pop(0).abort()

    def data_received(self, data: bytes) -> None:
        self._received += data
        expected = self._address.client_secret.encode()
        if hmac.compare_digest(self._received, expected):
            self._stop_waiting()
            send_without_delay(self._transport.get_extra_info("socket"))
            self._transport.write(self._address.server_secret.encode())
            protocol = self._new_protocol()
            self._transport.set_protocol(protocol)
            protocol.connection_made(self._transport)
        elif len(self._received) >= len(expected):
            self._transport.abort()

    def connection_lost(self, error: Exception | None) -> None:
        self._stop_waiting()

    def _stop_waiting(self) -> None:
        self._timer.cancel()
        if self._transport in self._unchecked:
            self._unchecked.remove(self._transport)
