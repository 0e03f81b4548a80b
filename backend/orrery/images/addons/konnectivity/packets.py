"""What the Konnectivity server and its agents send each other, and the flags that both read."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, NamedTuple

from orrery.kernel import Fatal
from orrery.machinery.digits import is_decimal
from orrery.userland.http import HttpPage, Request
from orrery.userland.program import Launch

DIAL_REQ, DIAL_RSP, DATA, CLOSE_REQ, CLOSE_RSP = "DIAL_REQ", "DIAL_RSP", "DATA", "CLOSE_REQ", "CLOSE_RSP"
AGENT_PORT = 8091


class TunnelPacket(NamedTuple):
    """Belongs to one of the connections in an agent's stream. The last one has the answer, or a failure's code and
    message."""

    type: str
    connection: int
    content: Any = None
    failure: tuple[str, str] | None = None


def number(launch: Launch, flag: str, default: int) -> int:
    """A flag that is a port or a count. Raises Fatal."""
    text = launch.flag(flag)
    if text is not None and not (is_decimal(text) and len(text) <= 5 and int(text) < 1 << 16):
        raise Fatal(f'Error: invalid argument "{text}" for "--{flag}" flag')
    return default if text is None else int(text)


def serve_health(launch: Launch, port: int, is_ready: Callable[[], bool]) -> None:
    """``/healthz`` always passes, ``/readyz`` while there is a tunnel."""

    async def answer(request: Request) -> HttpPage:
        path = request.path.partition("?")[0]
        if path not in ("/healthz", "/readyz"):
            return HttpPage(code=404, text="404 page not found\n")
        passes = path == "/healthz" or is_ready()
        return HttpPage(code=200, text="ok") if passes else HttpPage(code=500, text="not ready")

    launch.serve(port, answer)
