"""Gives the page's requests and websockets to the application, as a web server would (ASGI)."""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from typing import Any, NamedTuple
from urllib.parse import unquote

from starlette.types import ASGIApp, Message

HOST = "localhost"
NORMAL, ABNORMAL = 1000, 1006  # why a websocket was closed


class PageReply(NamedTuple):
    status: int
    headers: dict[str, str]
    body: bytes


def _scope(kind: str, address: str, headers: dict[str, str]) -> dict[str, Any]:
    path, _, query = address.partition("?")
    return {
        "type": kind, "asgi": {"version": "3.0"}, "http_version": "1.1", "root_path": "",
        "scheme": "http" if kind == "http" else "ws", "path": unquote(path), "query_string": query.encode(),
        "headers": [(name.encode(), value.encode()) for name, value in {"host": HOST, **headers}.items()],
        "client": ("127.0.0.1", 0), "server": (HOST, 80),
    }


async def answer(app: ASGIApp, method: str, address: str, body: bytes) -> PageReply:
    """Gives the application one request. `address` is a path with its query."""
    asked: asyncio.Queue[Message] = asyncio.Queue()
    asked.put_nowait({"type": "http.request", "body": body})
    sent: list[Message] = []

    async def send(message: Message) -> None:
        sent.append(message)

    headers = {"content-type": "application/json", "content-length": str(len(body))}
    try:
        await app(_scope("http", address, headers) | {"method": method}, asked.get, send)
    except Exception as error:  # the application answers first, and then leaves it to the server to log this
        asyncio.get_running_loop().call_exception_handler({"message": f"{method} {address}", "exception": error})
    start, *parts = sent
    answered = {name.decode(): value.decode("latin-1") for name, value in start["headers"]}
    return PageReply(start["status"], answered, b"".join(part.get("body", b"") for part in parts))


class PageSocket:
    """A websocket of the page. `on_end` gets the code and the reason, once."""

    def __init__(self, on_text: Callable[[str], object], on_end: Callable[[int, str], object]) -> None:
        self._on_text, self._on_end = on_text, on_end
        self._from_page: asyncio.Queue[Message] = asyncio.Queue()
        self._from_page.put_nowait({"type": "websocket.connect"})
        self._closed = (ABNORMAL, "")

    async def serve(self, app: ASGIApp, address: str) -> None:
        try:
            with suppress(asyncio.CancelledError):
                await app(_scope("websocket", address, {}), self._from_page.get, self._take)
        finally:
            self._on_end(*self._closed)

    def send(self, text: str) -> None:
        self._from_page.put_nowait({"type": "websocket.receive", "text": text})

    def close(self) -> None:
        self._from_page.put_nowait({"type": "websocket.disconnect", "code": NORMAL})

    async def _take(self, message: Message) -> None:
        if message["type"] == "websocket.send":
            self._on_text(message["text"])
        elif message["type"] == "websocket.close":
            self._closed = (message.get("code", NORMAL), message.get("reason") or "")
