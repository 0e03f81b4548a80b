"""HTTP requests and answers, as simulated clients and servers exchange them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from orrery.machinery.pki.tls import ClientHello
from orrery.machinery.portable import http_phrase

MAX_HEAD = 64 << 10  # characters of a request's headers
NOT_HTTP = 0  # stands for an answer that is not HTTP
NO_TLS_VERSION = 999  # stands for a failed handshake: client and server have no TLS version in common
QUERY = "QUERY"  # the method of requests to databases; their body, and that of the answer, are JSON
SCRIPT = "script"  # instead of a command of the machine: a script that runs in the container
CALLS = "call services"  # a command of the machine: it asks other servers, and prints only a failure


@dataclass(frozen=True, slots=True)
class Segment:
    """The source and destination of a connection's packets on one part of their way."""

    source: str = ""
    destination: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Request(Segment):
    """An HTTP request; ``host`` is the Host header; ``secure``: it comes over TLS."""

    method: str
    path: str
    host: str
    body: str = ""
    secure: bool = False
    agent: str = ""
    headers: tuple[tuple[str, str], ...] = ()  # from ``further_headers``
    tls_versions: tuple[str, ...] = ClientHello().versions  # that the client offers

    @property
    def all_headers(self) -> dict[str, str]:
        """By name in lower case."""
        return {"host": self.host, **({"user-agent": self.agent} if self.agent else {}), **dict(self.headers)}

    @property
    def has_large_head(self) -> bool:
        """Whether servers refuse it with 431."""
        size = len(self.host) + len(self.agent)
        return size + sum(len(name) + len(value) for name, value in self.headers) > MAX_HEAD


def further_headers(headers: Mapping[str, str]) -> tuple[tuple[str, str], ...]:
    """Those that a request has no field of its own for. The names are in lower case."""
    return tuple(each for each in headers.items() if each[0] not in ("", "host", "user-agent"))


@dataclass(frozen=True, slots=True, kw_only=True)
class HttpPage(Segment):
    """An answer. ``certificate``: the name in the server's certificate; "" if it does not speak TLS. ``asks``: the
    server first passes the request on, with this command of its machine, and answers with the output. ``tells``:
    further commands, which run after the answer. ``delay_ns``: how long the server waits with it.
    ``note``: what the server should have done, but is not simulated."""

    code: int
    text: str
    server: str = ""
    location: str = ""
    certificate: str = ""
    asks: tuple[str, ...] = ()
    tells: tuple[tuple[str, ...], ...] = ()
    delay_ns: int = 0
    headers: tuple[tuple[str, str], ...] = ()  # further ones
    note: str = ""
    checks_tls: bool = False  # the server has compared its TLS versions with the client's

    @property
    def reason(self) -> str:
        if self.code == NO_TLS_VERSION:
            return "TLS handshake failed"
        return "not HTTP" if self.code == NOT_HTTP else http_phrase(self.code)
