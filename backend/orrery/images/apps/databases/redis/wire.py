"""Redis' own protocol (RESP), for real clients behind ``kubectl port-forward``."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

from orrery.images.apps.databases.protocol import MAX_MESSAGE, Ask
from orrery.machinery.encoding.byte_text import bytes_of, text_of

_COUNT, _LENGTH = re.compile(rb"\*(\d{1,6})\r\n"), re.compile(rb"\$(\d{1,9})\r\n")
_OK = {"status": "OK"}


class RedisConnection:
    """One client. ``write`` sends to it."""

    def __init__(self, ask: Ask, write: Callable[[bytes], object]) -> None:
        self._ask = ask
        self._write = write
        self._unread = b""
        self._version = 2

    def take(self, data: bytes) -> bool:
        """Answers the commands that are complete; returns whether the connection stays open."""
        self._unread += data
        answers, stays = [], True
        try:
            while stays and (words := self._next()) is not None:
                name = "".join(words[:1]).lower()
                if name in ("post", "host:"):
                    return False  # Redis hangs up on HTTP
                answers.append(self._answer(name, words) if words else b"")
                stays = name != "quit"
        except ValueError as problem:
            answers.append(f"-ERR Protocol error: {problem}\r\n".encode())
            stays = False
        if any(answers):
            self._write(b"".join(answers))
        return stays

    def _next(self) -> list[str] | None:
        """Takes the words of one command, if it is complete. Raises ValueError."""
        data = self._unread
        if len(data) > MAX_MESSAGE:
            raise ValueError("too big request")
        if b"\n" not in data:
            return None
        if not data.startswith(b"*"):  # as typed into telnet
            line, _, self._unread = data.partition(b"\n")
            return text_of(line).split()
        if (count := _COUNT.match(data)) is None:
            raise ValueError("invalid multibulk length")
        words, at = [], count.end()
        for _word in range(int(count[1])):
            if data.find(b"\n", at) < 0:
                return None
            if (length := _LENGTH.match(data, at)) is None:
                raise ValueError("invalid bulk length")
            at = length.end() + int(length[1]) + 2
            if at > len(data):
                return None
            words.append(text_of(data[length.end() : at - 2]))
        self._unread = data[at:]
        return words

    def _answer(self, name: str, words: list[str]) -> bytes:
        """Commands about the connection are answered here, the others by the database."""
        if name == "hello":
            return self._hello(words[1:2])
        if name == "quit" or (name == "client" and "".join(words[1:2]).lower() in ("setinfo", "setname")):
            return self._encoded(_OK)
        reply = self._ask({"words": words})
        if "error" in reply:
            return bytes_of(f"-{' '.join(reply['error'].splitlines())}\r\n")
        return self._encoded(reply["value"])

    def _hello(self, version: list[str]) -> bytes:
        if version not in ([], ["2"], ["3"]):
            return b"-NOPROTO unsupported protocol version\r\n"
        self._version = int(version[0]) if version else self._version
        about = ["server", "redis", "proto", self._version, "mode", "standalone", "role", "master"]
        head = b"%%%d\r\n" % (len(about) // 2) if self._version == 3 else b"*%d\r\n" % len(about)
        return head + b"".join(map(self._encoded, about))

    def _encoded(self, value: Any) -> bytes:
        if value is None:
            return b"_\r\n" if self._version == 3 else b"$-1\r\n"
        if isinstance(value, dict):
            return f"+{value['status']}\r\n".encode()
        if isinstance(value, int):
            return b":%d\r\n" % value
        if isinstance(value, list):
            return b"*%d\r\n" % len(value) + b"".join(map(self._encoded, value))
        data = bytes_of(value)
        return b"$%d\r\n%b\r\n" % (len(data), data)
