"""What clients and databases exchange."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple, Protocol

import orjson

from orrery.userland.container_image import Imitation, ServerContainer
from orrery.userland.http import HttpPage
from orrery.userland.shell.flow import AssumedToWork
from orrery.userland.shell.interpreter import Shell

COMMAND = "query database"  # the name of the machines' command that sends a query
FIRST_SCRIPTS = "/docker-entrypoint-initdb.d"  # the real images run these in a new database
LOCAL = ("localhost", "127.0.0.1", "")
UNRESOLVED, _OTHER_PROTOCOL = 6, 52
_UNREADABLE = "The server cannot read a query or its data file; real dumps are not simulated"
MAX_MESSAGE = 1 << 20  # bytes of one message of a real client

Ask = Callable[[dict[str, Any]], dict[str, Any]]
"""Gives a query to a database, and returns its answer."""


class DatabaseReply(NamedTuple):
    """``text``: the answer. ``tells``: queries that the database sends to others then: host, port and body. ``note``:
    a line for the person at the client."""

    text: str
    tells: tuple[tuple[str, str, str], ...] = ()
    note: str = ""


Database = Callable[[ServerContainer, str], DatabaseReply | None]
"""Answers the body of a query; None: it is not for this kind of database."""


class WireConnection(Protocol):
    def take(self, data: bytes) -> bool: ...


def database(
    answer: Database, connect: Callable[[Ask, Callable[[bytes], object]], WireConnection] | None = None, **more: Any
) -> Imitation:
    """The server of a database. ``connect`` opens a connection in its own protocol."""

    def answered(container: ServerContainer, body: str) -> DatabaseReply | None:
        """None also for a data file that somebody has overwritten, and for a query of another database."""
        try:
            return answer(container, body)
        except (ValueError, LookupError, TypeError, AttributeError):
            container.log.write_error(f"[orrery] {_UNREADABLE}\n")
            return None

    def query(container: ServerContainer, body: str) -> HttpPage | None:
        reply = answered(container, body)
        if reply is None:
            return None
        tells = tuple((COMMAND, host, port, "replicate", body) for host, port, body in reply.tells)
        return HttpPage(code=200, text=reply.text, tells=tells, note=reply.note)

    def wire(container: ServerContainer, send: Callable[[bytes], object]) -> Callable[[bytes], bool]:
        def ask(query: dict[str, Any]) -> dict[str, Any]:
            reply = answered(container, orjson.dumps(query).decode())
            return dict(orjson.loads(reply.text)) if reply is not None else {"error": _UNREADABLE, "fatal": True}

        assert connect is not None
        return connect(ask, send).take

    return Imitation(query=query, wire=wire if connect else None, **{"options": ("--port",), **more})


def switches_to(user: str) -> tuple[str, str]:
    """The capability with which an entry point leaves root, and what it says without it."""
    return "SETUID", f"error: failed switching to '{user}': operation not permitted"


async def send(shell: Shell, host: str, port: str, summary: str, body: Mapping[str, Any]) -> tuple[int, Any]:
    """The exit code of the request, and the answer. Raises AssumedToWork."""
    answers: list[str] = []
    await shell.settle()
    shown = " ".join(summary.split())[:80]
    code = await shell.context.ask(
        COMMAND, (host, port, shown, orjson.dumps(body).decode()), answers.append, shell.context.tell
    )
    if not shell.context.image.described and (code == _OTHER_PROTOCOL or (code and host in LOCAL)):
        raise AssumedToWork
    return code, orjson.loads("".join(answers)) if code == 0 else None
