"""PostgreSQL's own protocol, for real clients behind ``kubectl port-forward``: simple queries, with values as text."""

from __future__ import annotations

import struct
from collections.abc import Callable
from typing import Any

from orrery.images.apps.databases.protocol import MAX_MESSAGE, Ask

_ASKS_FOR_ENCRYPTION = (80877103, 80877104)  # the codes of SSLRequest and GSSENCRequest
_MAJOR, _TEXT_TYPE = 3, 25
_SETTINGS = {"client_encoding": "UTF8", "server_encoding": "UTF8", "standard_conforming_strings": "on",
             "DateStyle": "ISO, MDY", "integer_datetimes": "on"}
_ONLY_SIMPLE = "the simulated PostgreSQL supports only simple queries, as sent by psql, and not prepared statements"
_NO_CATALOG: dict[str, Any] = {
    "results": [], "error": "the simulated PostgreSQL has no pg_catalog: for \\d and \\l, run psql with kubectl exec",
}


class PostgresConnection:
    """One client. ``write`` sends to it. It comes from the Pod's own localhost, so it needs no password."""

    def __init__(self, ask: Ask, write: Callable[[bytes], object]) -> None:
        self._ask = ask
        self._write = write
        self._unread = b""
        self._login: dict[str, str] = {}

    def take(self, data: bytes) -> bool:
        """Answers the messages that are complete; returns whether the connection stays open."""
        self._unread += data
        while len(self._unread) >= (at := 1 if self._login else 0) + 4:  # the first message has no type
            length = int.from_bytes(self._unread[at : at + 4])
            if not 4 <= length <= MAX_MESSAGE:
                return False
            if len(self._unread) < at + length:
                break
            message, self._unread = self._unread[: at + length], self._unread[at + length :]
            if not (self._answer(message[:1], message[5:]) if self._login else self._start(message[4:])):
                return False
        return True

    def _start(self, body: bytes) -> bool:
        code = int.from_bytes(body[:4])
        if code in _ASKS_FOR_ENCRYPTION:
            self._write(b"N")
            return True
        if code >> 16 != _MAJOR:
            return False
        words = body[4:].decode(errors="replace").split("\0")
        given = dict(zip(words[::2], words[1::2], strict=False))
        self._login = {"client": "localhost", "user": given.get("user", ""), "database": given.get("database", "")}
        reply = self._ask({**self._login, "text": "SELECT version()"})
        if reply["error"]:
            self._write(_error(reply["error"], "28000"))
            return False
        settings = {**_SETTINGS, "server_version": reply["results"][0]["rows"][0][0].split()[1]}
        parameters = b"".join(_message(b"S", _string(name) + _string(value)) for name, value in settings.items())
        self._write(_message(b"R", bytes(4)) + parameters + _message(b"Z", b"I"))
        return True

    def _answer(self, kind: bytes, body: bytes) -> bool:
        if kind != b"Q":
            if kind != b"X":  # that is a client's goodbye
                self._write(_error(f"FATAL:  {_ONLY_SIMPLE}", "0A000"))
            return False
        text = body.rstrip(b"\0").decode(errors="replace")
        reply = _NO_CATALOG if "pg_catalog." in text else self._ask({**self._login, "text": text})
        answer = b"".join(map(_result, reply["results"])) + (_error(reply["error"], "42000") if reply["error"] else b"")
        self._write((answer or _message(b"I", b"")) + _message(b"Z", b"I"))
        return True


def _result(result: dict[str, Any]) -> bytes:
    columns, rows, verb = result["columns"], result["rows"], result["verb"]
    if columns is None:
        count = {"INSERT": f" 0 {result['count']}", "UPDATE": f" {result['count']}", "DELETE": f" {result['count']}"}
        return _message(b"C", _string(verb + count.get(verb, "")))
    as_text = struct.pack("!ihihih", 0, 0, _TEXT_TYPE, -1, -1, 0)
    head = _message(b"T", len(columns).to_bytes(2) + b"".join(_string(name) + as_text for name in columns))
    lines = b"".join(_message(b"D", len(row).to_bytes(2) + b"".join(map(_value, row))) for row in rows)
    return head + lines + _message(b"C", _string(f"SELECT {len(rows)}"))


def _value(value: object) -> bytes:
    if value is None:
        return (-1).to_bytes(4, signed=True)
    data = str(value).encode()
    return len(data).to_bytes(4) + data


def _error(text: str, code: str) -> bytes:
    """``text`` begins with its severity, as psql prints it."""
    severity = "FATAL" if text.startswith("FATAL") else "ERROR"
    fields = (f"S{severity}", f"C{code}", f"M{text.removeprefix(f'{severity}:').strip()}", "")
    return _message(b"E", b"".join(map(_string, fields)))


def _message(kind: bytes, body: bytes) -> bytes:
    return kind + (len(body) + 4).to_bytes(4) + body


def _string(text: str) -> bytes:
    return text.encode() + b"\0"
