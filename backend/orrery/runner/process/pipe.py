"""The run's end of its connection: a socket that is read and written without blocking."""

import select
import socket
from collections import deque
from typing import Protocol

PIECE = 256 << 10
BUSY_BYTES = 64 << 20  # with so much waiting to be sent, the run pauses


class RunPipe(Protocol):
    """`is_closed`: the program at the other end has ended. `is_busy`: it does not take what the run sends."""

    is_closed: bool

    @property
    def is_busy(self) -> bool: ...
    def send(self, data: bytes) -> None: ...
    def flush(self) -> None: ...
    def close(self) -> None: ...


class ProcessPipe:
    """A `RunPipe` to another process."""

    def __init__(self, connection: socket.socket) -> None:
        self._socket = connection
        self._socket.setblocking(False)
        self._waiting: deque[memoryview] = deque()
        self._size = 0
        self.is_closed = False

    @property
    def is_busy(self) -> bool:
        return self._size > BUSY_BYTES

    def fileno(self) -> int:
        return self._socket.fileno()

    def send(self, data: bytes) -> None:
        """Data waits until `flush`."""
        self._waiting.append(memoryview(data))
        self._size += len(data)

    def flush(self) -> None:
        """Sends what the other end takes now."""
        try:
            while self._waiting:
                sent = self._socket.send(self._waiting[0][:PIECE])
                self._size -= sent
                if sent == len(self._waiting[0]):
                    self._waiting.popleft()
                else:
                    self._waiting[0] = self._waiting[0][sent:]
        except BlockingIOError:
            pass
        except OSError:
            self.is_closed = True

    def receive(self, timeout_s: float) -> bytes:
        """What has arrived; waits for it up to `timeout_s`, and meanwhile sends."""
        readable, writable, _ = select.select([self._socket], [self._socket] if self._waiting else [], [], timeout_s)
        if writable:
            self.flush()
        if not readable:
            return b""
        try:
            data = self._socket.recv(PIECE)
        except BlockingIOError:
            return b""
        except OSError:
            data = b""
        self.is_closed = not data
        return data

    def close(self) -> None:
        self._socket.close()
