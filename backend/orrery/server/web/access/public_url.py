"""The address at which people open a server that stands behind a proxy (`orrery serve --public-url`).

The page uses relative addresses, so it works below any path. Some proxies remove that path from requests and others do
not; `BehindProxy` removes it if it is there, so that nothing else in the server sees it.
"""

import re
from dataclasses import dataclass
from urllib.parse import quote, unquote, urlsplit

from starlette.requests import HTTPConnection
from starlette.responses import RedirectResponse
from starlette.types import ASGIApp, Receive, Scope, Send

from orrery.server.web.routes import ROUTES

DEFAULT_PORTS = {"http": 80, "https": 443}
EXAMPLE = "https://class.example.org/orrery/"
_KEY = "orrery.public_url"  # in the scope of a request


@dataclass(frozen=True, slots=True)
class PublicUrl:
    """`port`: None for that of the scheme. `prefix`: the path, without a slash at its end."""

    scheme: str
    name: str
    port: int | None = None
    prefix: str = ""

    @classmethod
    def parse(cls, text: str) -> PublicUrl:
        """Raises ValueError, with a sentence that lacks its subject and its full stop."""
        try:
            parts = urlsplit(text)
            name, port = (parts.hostname or "").encode("idna").decode(), parts.port
        except ValueError:
            raise ValueError(f"is not an address: write it as {EXAMPLE}") from None
        if parts.scheme not in DEFAULT_PORTS or not re.fullmatch(r"[\w.:-]+", name) or port == 0:
            raise ValueError(f"is not an address: write it as {EXAMPLE}")
        prefix = quote(parts.path.rstrip("/"), safe="/%@:+=")
        if parts.query or parts.fragment or "@" in parts.netloc or {"", ".", ".."} & {*prefix.split("/")[1:]}:
            raise ValueError(f"may only contain a host name, a port and a plain path: write it as {EXAMPLE}")
        if prefix and (first := unquote(prefix).split("/")[1]) in {key.split("/")[1] for key in ROUTES if "/" in key}:
            raise ValueError(f"has a path that begins with /{first}, which the server uses itself: choose another one")
        return cls(parts.scheme, name, None if port == DEFAULT_PORTS[parts.scheme] else port, prefix)

    @property
    def netloc(self) -> str:
        return (f"[{self.name}]" if ":" in self.name else self.name) + (f":{self.port}" if self.port else "")

    @property
    def origin(self) -> str:
        """As browsers write it in the Origin header."""
        return f"{self.scheme}://{self.netloc}"

    def __str__(self) -> str:
        return f"{self.origin}{self.prefix}/"


class BehindProxy:
    """The outermost middleware of a server with a public address."""

    def __init__(self, app: ASGIApp, url: PublicUrl) -> None:
        self._app = app
        self._url = url

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        scope, prefix = {**scope, _KEY: self._url}, unquote(self._url.prefix)
        path = scope.get("path", "")
        if prefix and path == prefix and scope["type"] == "http":  # relative addresses need the slash
            query = scope["query_string"].decode("latin-1")
            await RedirectResponse(f"{self._url.prefix}/{query and '?'}{query}")(scope, receive, send)
            return
        if prefix and path.startswith(f"{prefix}/"):
            scope["path"] = path.removeprefix(prefix)
            scope["raw_path"] = quote(scope["path"]).encode()
        await self._app(scope, receive, send)


def public_url_of(connection: HTTPConnection) -> PublicUrl | None:
    """The public address of the server that has got this request."""
    url: PublicUrl | None = connection.scope.get(_KEY)
    return url


def proxy_of(connection: HTTPConnection) -> PublicUrl | None:
    """The public address, if the request's headers show that the client has used it."""
    url, headers = public_url_of(connection), connection.headers
    is_forwarded = any(name in headers for name in ("forwarded", "x-forwarded-for", "x-forwarded-host"))
    return url if url is not None and (is_forwarded or headers.get("host", "").lower() == url.netloc) else None


def is_https(connection: HTTPConnection) -> bool:
    """Whether browsers reach this server with TLS."""
    url = public_url_of(connection)
    return (url or connection.url).scheme in ("https", "wss")
