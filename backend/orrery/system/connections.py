"""A process's private connection to the server that started it.

The connection uses a Unix socket in a private folder, or loopback TCP on Windows, where every account can connect.
Either way, each end first sends a secret of its own, and decodes nothing until it has checked the other end's secret.
"""

import hmac
import json
import os
import socket
from contextlib import ExitStack, suppress
from typing import NamedTuple

HAS_UNIX_SOCKETS = os.name == "posix"
LOOPBACK = "127.0.0.1"
VARIABLE = "ORRERY_CONNECTION"  # unlike its command line, a process's environment is hidden from other accounts


class LocalAddress(NamedTuple):
    """Where a server listens, and the secrets of both ends. `place` is a socket's path or a loopback port."""

    place: str | int
    client_secret: str
    server_secret: str

    def as_environment(self) -> dict[str, str]:
        return {VARIABLE: json.dumps(self)}

    @classmethod
    def from_environment(cls) -> LocalAddress:
        return cls(*json.loads(os.environ.pop(VARIABLE)))


def connect(address: LocalAddress) -> socket.socket:
    """Connects and waits for the server's secret. Raises OSError if the server is gone or another program answers."""
    with ExitStack() as on_error:
        connection = on_error.enter_context(open_socket(address.place))
        connection.sendall(address.client_secret.encode())
        expected, received = address.server_secret.encode(), b""
        while len(received) < len(expected) and (piece := connection.recv(len(expected) - len(received))):
            received += piece
        if not hmac.compare_digest(received, expected):
            raise ConnectionRefusedError("the server did not send its secret")
        on_error.pop_all()
    return connection


def open_socket(place: str | int) -> socket.socket:
    """Returns a socket that is connected to a path or a loopback port. Raises OSError."""
    connection = socket.socket(socket.AF_INET if isinstance(place, int) else socket.AF_UNIX)
    try:
        connection.connect((LOOPBACK, place) if isinstance(place, int) else place)
    except OSError:
        connection.close()
        raise
    send_without_delay(connection)
    return connection


def send_without_delay(connection: socket.socket) -> None:
    """Keeps TCP from holding back small messages."""
    if connection.family == socket.AF_INET:
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)


def remove_if_abandoned(address: LocalAddress) -> None:
    """Removes the socket and the folder that a killed server has left behind."""
    if isinstance(address.place, str):
        with suppress(OSError):  # the server or another of its processes has removed them
            try:
                open_socket(address.place).close()
            except ConnectionRefusedError:
                os.unlink(address.place)
                os.rmdir(os.path.dirname(address.place))
