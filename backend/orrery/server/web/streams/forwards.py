"""The two protocols of port forwarding.

kubectl tunnels SPDY through the websocket: each connection has a stream for data and one for an error, with the same
request id in their headers. Client libraries use ``v4.channel.k8s.io``, or name no protocol: two channels for each
port of the query.
"""

from collections.abc import Iterator
from typing import Any
from urllib.parse import parse_qsl

from orrery.machinery.encoding.streams import CLOSE, ERROR, STDIN
from orrery.server.web.streams.spdy import GOAWAY, PING, RST_STREAM, SYN_STREAM, SpdyConnection, SpdyFrame

SPDY = "SPDY/3.1+portforward.k8s.io"
CHANNELS = "v4.channel.k8s.io"
MAX_CONNECTIONS = 1000  # that one client may have open

Item = dict[str, Any]


class SpdyForwards:
    """Converts the messages of kubectl. `replies` are frames for the client that the run does not know about."""

    def __init__(self) -> None:
        self._spdy = SpdyConnection()
        self._errors: dict[str, int] = {}  # the error streams, by request id, until the data stream is opened
        self._error_of: dict[int, int] = {}  # the error stream of each data stream
        self.replies: list[bytes] = []

    def received(self, message: bytes) -> Iterator[Item]:
        """Messages for the run. Raises ValueError."""
        for frame in self._spdy.feed(message):
            if frame.kind == SYN_STREAM:
                yield from self._opened(frame)
            elif frame.kind == PING:
                self.replies.append(self._spdy.pong(frame))
            elif frame.kind == GOAWAY:
                for stream in list(self._error_of):
                    yield from self._closed(stream)
            elif frame.kind == RST_STREAM:
                yield from self._closed(frame.stream)
            elif frame.kind == 0 and frame.stream in self._error_of:
                if frame.data:
                    yield {"connection": frame.stream, "channel": STDIN, "data": frame.data}
                if frame.is_last:
                    yield {"connection": frame.stream, "channel": CLOSE, "half": True}

    def sent(self, item: Item) -> Iterator[bytes]:
        """Messages for the client."""
        stream, data = item["connection"], item["data"]
        error = self._error_of.get(stream)
        if error is None:
            return
        if item["channel"] == ERROR:
            yield self._spdy.data(error, data)
        elif item["channel"] == CLOSE:
            del self._error_of[stream]
            yield self._spdy.data(error, b"", is_last=True)
            yield self._spdy.data(stream, b"", is_last=True)
        else:
            yield self._spdy.data(stream, data)

    def _opened(self, frame: SpdyFrame) -> Iterator[Item]:
        headers, request = frame.headers, frame.headers.get("requestid", "")
        self.replies.append(self._spdy.opened(frame.stream))
        if headers.get("streamtype") == "error":
            if len(self._errors) >= MAX_CONNECTIONS:
                raise ValueError("too many connections")
            self._errors[request] = frame.stream
        elif len(self._error_of) >= MAX_CONNECTIONS:
            raise ValueError("too many connections")
        else:
            self._error_of[frame.stream] = self._errors.pop(request, 0)
            yield {"connection": frame.stream, "port": int(headers.get("port", "0"))}

    def _closed(self, stream: int) -> Iterator[Item]:
        if self._error_of.pop(stream, None) is not None:
            yield {"connection": stream, "channel": CLOSE}


class ChannelForwards:
    """Converts the messages of client libraries, with the ports in the query: ``?ports=80&ports=443``."""

    def __init__(self, query: str) -> None:
        listed = [value for name, value in parse_qsl(query) if name == "ports"]
        self.ports = [int(port) for value in listed for port in value.split(",")]
        self.open = len(self.ports)  # connections; the websocket is closed with the last one
        self.replies = [
            bytes((2 * place + error,)) + port.to_bytes(2, "little")
            for place, port in enumerate(self.ports) for error in (0, 1)
        ]

    def begin(self) -> Iterator[Item]:
        """Opens one connection for each port."""
        for place, port in enumerate(self.ports):
            yield {"connection": place, "port": port}

    def received(self, message: bytes) -> Iterator[Item]:
        """Messages for the run."""
        if len(message) > 1 and message[0] % 2 == 0:
            yield {"connection": message[0] // 2, "channel": STDIN, "data": message[1:]}

    def sent(self, item: Item) -> Iterator[bytes]:
        """Messages for the client. It has no way to learn that one of several connections has ended."""
        if item["channel"] == CLOSE:
            self.open -= 1
        else:
            yield bytes((2 * item["connection"] + (item["channel"] == ERROR),)) + item["data"]
