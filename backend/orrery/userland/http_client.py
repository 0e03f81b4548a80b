"""What an HTTP client asks for, what it gets, and how a request can fail."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from urllib.parse import SplitResult, urljoin, urlsplit

from orrery.kernel import RpcError
from orrery.machinery.encoding.byte_text import bytes_of
from orrery.machinery.pki.tls import ClientHello
from orrery.machinery.portable import http_phrase

FORM = "application/x-www-form-urlencoded"


class NoReply(RpcError):
    """The server closed the connection without an answer."""


class NotHttp(RpcError):
    """The answer is not HTTP."""


class UnknownAuthority(RpcError):
    """The client does not trust the authority of the server's certificate."""


class SelfSigned(UnknownAuthority):
    """The server has a certificate that it has signed itself."""


class NotTls(RpcError):
    """The server answers a TLS handshake in plain text."""


@dataclass(frozen=True, slots=True)
class HttpTarget:
    """A request from a user. ``address`` replaces that of the URL; ``headers`` by name in lower case."""

    url: SplitResult
    method: str = "GET"
    agent: str = ""
    trusting: bool = False  # the client trusts the cluster's authority, or does not check
    address: str = ""
    headers: Mapping[str, str] = field(default_factory=dict)
    body: str = ""
    hello: ClientHello | None = None  # set if the client has TLS settings of its own, or checks the server's name
    checks_name: bool = False
    trusted: str = ""  # the only authorities that the client trusts, as PEM
    certificate: str = ""  # the client's, as PEM
    family: str = ""  # the only IP family that the client uses

    @property
    def host(self) -> str:
        return self.url.hostname or ""

    @property
    def port(self) -> int:
        return self.url.port or (443 if self.url.scheme == "https" else 80)

    @property
    def path(self) -> str:
        return self.url.path or "/"

    @property
    def path_and_query(self) -> str:
        return f"{self.path}?{self.url.query}" if self.url.query else self.path

    @property
    def host_header(self) -> str:
        return self.headers.get("host") or self.url.netloc.rpartition("@")[2]

    @property
    def shown(self) -> str:
        return f"{self.url.scheme}://{self.url.netloc}{self.path_and_query}"

    @property
    def head(self) -> list[str]:
        """The lines before its body."""
        headers = {"host": self.host_header, "user-agent": self.agent, **self.headers}
        lines = (f"{name.title()}: {value}" for name, value in headers.items())
        return [f"{self.method} {self.path_and_query} HTTP/1.1", *lines]


@dataclass(frozen=True, slots=True)
class HttpAnswer:
    """An HTTP answer; ``version`` is that of the protocol."""

    code: int
    text: str
    version: str = "1.1"
    server: str = ""
    location: str = ""
    certificate: str = ""
    headers: Mapping[str, str] = field(default_factory=dict)  # further ones
    note: str = ""  # of `HttpPage`

    @property
    def reason(self) -> str:
        return http_phrase(self.code)

    @property
    def is_redirect(self) -> bool:
        return bool(self.location) and 300 <= self.code < 400

    def moved_from(self, url: str) -> str:
        """The whole URL of a redirect; "" if it is malformed."""
        try:
            return urljoin(url, self.location)
        except ValueError:
            return ""

    @property
    def head(self) -> list[str]:
        """The lines before its body."""
        length = str(len(bytes_of(self.text))) if self.text else self.headers.get("content-length", "0")  # for HEAD
        headers = {"server": self.server, **self.headers, "content-length": length, "location": self.location}
        reason, written = ("", str.lower) if self.version == "2" else (self.reason, str.title)
        lines = (f"{written(name)}: {value}" for name, value in headers.items() if value)
        return [f"HTTP/{self.version} {self.code} {reason}", *lines]


def parse(url: str) -> SplitResult:
    """A URL as people type it. Raises ValueError."""
    found = urlsplit(url if "://" in url else f"http://{url}")
    if not found.hostname or found.port == 0 or found.scheme not in ("http", "https"):
        raise ValueError(url)
    return found


def header_of(text: str) -> tuple[str, str]:
    """A header's name in lower case, and its value."""
    name, _, value = text.partition(":")
    return name.strip().lower(), value.strip()
