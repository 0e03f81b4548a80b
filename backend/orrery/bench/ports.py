"""Ports for servers that a benchmark or a test starts.

A server binds its port a while after the port was chosen. So that nothing takes it in between, ports come from below
the range that the system hands out, and each is reserved against other callers by binding its number for UDP.
"""

import os
import socket
from collections import deque
from contextlib import suppress
from itertools import count

PORTS = range(20_000, 32_000)
MOST_RESERVED = 64  # by one process; a server has bound an older port by then, or has ended

_reserved: deque[socket.socket] = deque()
_numbers = count(os.getpid() * MOST_RESERVED)


def free_port() -> int:
    """A port of this machine that nothing uses now. Raises OSError if there is none."""
    for _ in PORTS:
        address = ("127.0.0.1", PORTS[next(_numbers) % len(PORTS)])
        reservation = socket.socket(type=socket.SOCK_DGRAM)
        with suppress(OSError), socket.socket() as probe:
            reservation.bind(address)
            probe.bind(address)
            _reserved.append(reservation)
            if len(_reserved) > MOST_RESERVED:
                _reserved.popleft().close()
            return address[1]
        reservation.close()
    raise OSError(f"no port from {PORTS[0]} to {PORTS[-1]} is free")
