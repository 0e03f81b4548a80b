"""``v5.channel.k8s.io`` and ``v4.channel.k8s.io``: the first byte of each message is its channel.

With version 5, the client ends a channel by the message 255 and the channel's number.
"""

from collections.abc import Iterator
from typing import Any

import orjson

from orrery.machinery.encoding.streams import CLOSE, RESIZE, STDIN

PROTOCOLS = ("v5.channel.k8s.io", "v4.channel.k8s.io")


class CommandChannels:
    """Converts the messages of one client of ``exec`` or ``attach``."""

    def received(self, message: bytes) -> Iterator[dict[str, Any]]:
        """Messages for the run. Raises ValueError."""
        channel, data = message[0] if message else STDIN, message[1:]
        if channel == STDIN and data:
            yield {"channel": STDIN, "data": data}
        elif channel == RESIZE:
            size = orjson.loads(data)
            if not isinstance(size, dict):
                raise ValueError("a terminal's size must be an object with Width and Height")
            yield {"channel": RESIZE, "data": {name: int(size.get(name) or 0) for name in ("Width", "Height")}}
        elif channel == CLOSE and data[:1] == bytes((STDIN,)):
            yield {"channel": CLOSE}

    def sent(self, item: dict[str, Any]) -> Iterator[bytes]:
        """Messages for the client."""
        data = item["data"]
        yield bytes((item["channel"],)) + (data if isinstance(data, bytes) else orjson.dumps(data))
