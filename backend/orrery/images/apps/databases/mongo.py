"""MongoDB's own protocol, for real clients behind ``kubectl port-forward``. They can connect and ping; the server keeps
no data."""

from __future__ import annotations

import re
import struct
from collections.abc import Callable
from typing import Any

from orrery.images.apps.databases.protocol import (
    FIRST_SCRIPTS,
    MAX_MESSAGE,
    UNRESOLVED,
    Ask,
    DatabaseReply,
    database,
    send,
    switches_to,
)
from orrery.images.building import entry_point, server_image
from orrery.kernel import MILLISECOND
from orrery.userland.container_image import NeededFolder, ServerContainer, ServerUsage, StartConditions
from orrery.userland.options import ParsedOptions
from orrery.userland.shell.context import Io
from orrery.userland.shell.interpreter import Shell
from orrery.userland.tools.tool import tool

_HEADER = struct.Struct("<iiii")  # the length, the message's number, that of the one it answers, and its kind
_REPLY, _QUERY, _MESSAGE = 1, 2004, 2013  # clients begin with the old kind, a query
_WANTS_NO_ANSWER = 2  # a flag of a message
_HELLO = {
    "helloOk": True, "ismaster": True, "isWritablePrimary": True, "maxBsonObjectSize": MAX_MESSAGE,
    "maxMessageSizeBytes": MAX_MESSAGE, "minWireVersion": 0, "maxWireVersion": 21, "readOnly": False,
}
_ANSWERS: dict[str, dict[str, Any]] = {"hello": _HELLO, "ismaster": _HELLO, "ping": {}}


class MongoConnection:
    """One client. ``write`` sends to it."""

    def __init__(self, ask: Ask, write: Callable[[bytes], object]) -> None:
        self._ask = ask
        self._write = write
        self._unread = b""

    def take(self, data: bytes) -> bool:
        """Answers the commands that are complete; returns whether the connection stays open."""
        self._unread += data
        while len(self._unread) >= _HEADER.size:
            length, number, _, kind = _HEADER.unpack_from(self._unread)
            if not _HEADER.size < length <= MAX_MESSAGE or kind not in (_QUERY, _MESSAGE):
                return False
            if len(self._unread) < length:
                break
            body, self._unread = self._unread[_HEADER.size:length], self._unread[length:]
            if kind == _QUERY:  # flags, a collection's name, two numbers, the command
                command = body[4:].partition(b"\0")[2][8:]
                kind, answer = _REPLY, struct.pack("<iqii", 0, 0, 0, 1) + _answer(command, self._ask)
            elif body[0] & _WANTS_NO_ANSWER:
                continue
            else:  # flags, the kind of a section, the command
                answer = bytes(5) + _answer(body[5:], self._ask)
            self._write(_HEADER.pack(_HEADER.size + len(answer), number, number, kind) + answer)
        return True


def _answer(command: bytes, ask: Ask) -> bytes:
    """The first key of a command's document is its name."""
    name = command[5:].partition(b"\0")[0].decode(errors="replace")
    if name.lower() == "buildinfo":
        return _document(ask({"mongo": name}))
    if name.lower() in _ANSWERS:
        return _document({**_ANSWERS[name.lower()], "ok": 1})
    text = f"no such command: '{name}': only ping is simulated for MongoDB"
    return _document({"ok": 0, "errmsg": text, "code": 59, "codeName": "CommandNotFound"})


def _document(values: dict[str, Any]) -> bytes:
    """BSON, of texts, truth values and small numbers."""
    fields = b""
    for name, value in values.items():
        if isinstance(value, str):
            kind, data = b"\x02", struct.pack("<i", len(value.encode()) + 1) + value.encode() + b"\0"
        else:
            kind, data = (b"\x08", bytes([value])) if isinstance(value, bool) else (b"\x10", struct.pack("<i", value))
        fields += kind + name.encode() + b"\0" + data
    return struct.pack("<i", len(fields) + 5) + fields + b"\0"


def _query(container: ServerContainer, body: str) -> DatabaseReply | None:
    """It only reports that it is running, and its version."""
    version = container.image.version_of("mongo")
    return DatabaseReply(f'{{"version": "{version}", "ok": 1}}') if '"mongo"' in body else None


async def _load(container: ServerContainer, shell: Shell) -> list[str]:
    """Only the image's entry point makes it listen at every address."""
    behaviour = container.behaviour
    says_where = any(word.startswith(("--bind_ip", "--config", "-f")) for word in behaviour.argv)
    has_entry_point = behaviour.user or not container.image.described
    return [] if says_where or has_entry_point else ["listening only on 127.0.0.1"]


@tool("--host= --port= --eval=", harmless="--quiet --norc -u|--username= -p|--password= --authenticationDatabase=")
async def _mongo(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """``mongosh [URL] [--host HOST] [--port PORT] --eval SCRIPT``. Simulates ``ping`` and ``db.version()``."""
    line, where = given.last("eval"), given.last("host", next((each for each in given.rest if "://" in each), ""))
    place = re.match(r"(?:mongodb://(?:\S*@)?)?([\w.-]+)(?::(\d{1,5}))?", where)
    host, port = place[1] if place else "127.0.0.1", given.last("port", (place and place[2]) or "27017")
    code, answer = await send(shell, host, port, "ping", {"mongo": "ping"})
    if answer is None:
        why = f"getaddrinfo ENOTFOUND {host}" if code == UNRESOLVED else f"connect ECONNREFUSED {host}:{port}"
        io.err(f"MongoNetworkError: {why}\n")
        return 1
    if line.strip("; ") == "db.version()":
        io.out(f"{answer['version']}\n")
        return 0
    if not re.search(r"\bping\b", line):
        io.err(f"{given.command}: the server is responding, but only the ping command is simulated\n")
        return int(shell.context.is_typed)
    io.out("1\n" if ".ok" in line else "{ ok: 1 }\n")
    return 0


IMAGES = (
    server_image(
        "mongo", 290, "mongod", (27017,), 3000, stop_ns=700 * MILLISECOND, tools=("mongo", "mongosh", "gosu"),
        log=('{"t":{"$date":"{time}"},"s":"I","c":"NETWORK","ctx":"listener","msg":"Waiting for connections"}',),
        account="mongodb 999 999 /data/db /bin/sh", leaves_root=True,
        own_tools={"mongo": _mongo, "mongosh": _mongo},
        own_files=entry_point("mongod", option="--bind_ip_all"),
        tags="2.2-6.0-12 3.0-7.0-23 4.0-4.0-30 5-7.0-3.0-40 8+.0-3+.0-30",
        imitation=database(
            _query, MongoConnection, usage=ServerUsage(150, 80, 9, 2000),
            unread_files=(FIRST_SCRIPTS,), unread_variables=r"MONGO_INITDB_\w+", load=_load,
            options=("--port", "--bind_ip_all"),
        ),
        conditions=StartConditions(
            (NeededFolder(("/tmp",), True, 'Failed to unlink socket file "/tmp/mongodb-27017.sock": {problem}'),),
            switches_to("mongodb"),
        ),
    ),
)
