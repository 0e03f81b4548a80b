"""HTTP/1.1 as text, for clients that connect to a Pod through ``kubectl port-forward``."""

from __future__ import annotations

from typing import NamedTuple

from orrery.machinery.digits import is_decimal
from orrery.machinery.encoding.bodies import JSON, encode_body
from orrery.machinery.encoding.byte_text import bytes_of
from orrery.machinery.portable import utc_time
from orrery.machinery.wire import ApiResponse
from orrery.userland.http import MAX_HEAD, HttpPage, further_headers

MAX_BODY = 1 << 20  # bytes of a request; a larger one counts as empty


class ReceivedRequest(NamedTuple):
    """One whole request."""

    method: str
    path: str
    host: str
    keeps_open: bool
    body: str = ""
    agent: str = ""
    headers: tuple[tuple[str, str], ...] = ()


class RequestReader:
    """Reads requests from text that arrives in pieces. Raises ValueError if it is not HTTP."""

    def __init__(self) -> None:
        self._text = ""
        self._skips = 0  # bytes of a body that are still to come

    def feed(self, text: str) -> list[ReceivedRequest]:
        self._text += text
        found = []
        while (request := self._next()) is not None:
            found.append(request)
        return found

    def _next(self) -> ReceivedRequest | None:
        if self._skips:
            data = bytes_of(self._text)
            self._text = "" if len(data) <= self._skips else data[self._skips:].decode("utf-8", "replace")
            self._skips = max(0, self._skips - len(data))
        head, end, rest = self._text.partition("\r\n\r\n")
        if not end:
            if len(head) > MAX_HEAD or ("\n" in head and " HTTP/" not in head):
                raise ValueError("not HTTP")
            return None
        line, *fields = head.split("\r\n")
        words = line.split(" ")
        if len(words) != 3 or not words[2].startswith("HTTP/1"):
            raise ValueError("not HTTP")
        headers = {name.strip().lower(): value.strip() for name, _, value in (field.partition(":") for field in fields)}
        given = headers.get("content-length", "0")
        length, data = int(given) if is_decimal(given) else 0, bytes_of(rest)
        if length <= MAX_BODY and len(data) < length:
            return None
        if length > MAX_BODY:
            self._text, self._skips, body = rest, length, ""
        else:
            self._text, body = data[length:].decode("utf-8", "replace"), data[:length].decode("utf-8", "replace")
        keeps_open = headers.get("connection", "").lower() != "close" and words[2] != "HTTP/1.0"
        host, agent = headers.get("host", ""), headers.get("user-agent", "")
        return ReceivedRequest(words[0], words[1], host, keeps_open, body, agent, further_headers(headers))


def response_text(request: ReceivedRequest, page: HttpPage, wall_ns: int) -> str:
    """The whole response."""
    lines = [
        f"HTTP/1.1 {page.code} {page.reason}",
        *([f"Server: {page.server}"] if page.server else []),
        *([f"Location: {page.location}"] if page.location else []),
        *(f"{name.title()}: {value}" for name, value in page.headers),
        f"Date: {utc_time(wall_ns // 10**9):%a, %d %b %Y %H:%M:%S} GMT",
        f"Content-Type: {media_type(page.text)}",
        f"Content-Length: {len(bytes_of(page.text))}",
        f"Connection: {'keep-alive' if request.keeps_open else 'close'}",
    ]
    return "\r\n".join(lines) + "\r\n\r\n" + ("" if request.method == "HEAD" else page.text)


def text_of(response: ApiResponse) -> str:
    """The body of an answer of the API as people see it."""
    body = response.body
    if body is None or isinstance(body, str):
        return body or ""
    kind = response.headers.get("Content-Type", JSON)
    return encode_body(body, kind, pretty=True).decode(errors="replace") + ("\n" if kind == JSON else "")


def media_type(text: str) -> str:
    """What a browser should take a page for."""
    return {"<": "text/html", "{": "application/json", "[": "application/json"}.get(text.lstrip()[:1], "text/plain")
