"""What a container's main program does, and what programs get that are simulated as processes of their host."""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable, Container, Iterable, Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from orrery.client import ApiClient
from orrery.kernel import Address, Process

if TYPE_CHECKING:
    from orrery.userland.dns import DnsAnswer, DnsQuery
    from orrery.userland.http import HttpPage, Request

Handler = Callable[["Request"], Awaitable["HttpPage | None"]]
"""Answers an HTTP request; None closes the connection without an answer."""

QueryHandler = Callable[["DnsQuery", str], Awaitable["DnsAnswer"]]
"""Answers a query to a name server, from this address and port."""

QueryForecast = Callable[[str, str], Awaitable["DnsAnswer"]]
"""What a name server would answer about a name and a type of record. It never waits, and changes nothing."""

PORT_OPTION = re.compile(r"(?<![\w-])--?(?:(?:http-|listen-)?port[= ]|listen[= ]:)(\d{1,5})\b")
"""Names a server's main port in its command line."""


@dataclass(frozen=True, slots=True)
class Behaviour:
    """``argv``: the command line. ``runs``: a shell runs it; otherwise it is an imitated server, or ``program``: the
    name and arguments of a simulated process. ``run_ns`` None: it runs until it is stopped. ``ports`` None: it answers
    on every port. ``healthy_ns`` None: its health check never fails. ``handles_sigterm`` False: process 1 has no
    handler for SIGTERM, so it is killed after the grace period."""

    argv: tuple[str, ...] = ()
    runs: bool = False
    program: tuple[str, ...] = ()
    run_ns: int | None = None
    exit_code: int = 0
    ready_ns: int = 0
    ports: tuple[int, ...] | None = ()
    paths: tuple[str, ...] = ()
    healthy_ns: int | None = None
    handles_sigterm: bool = True
    stop_ns: int = 50_000_000
    stop_code: int = 0
    log: tuple[str, ...] = ()
    errors: int = 0  # how many of the last lines of the log go to standard error
    tls_ports: Container[int] = ()  # of ``program``
    is_stand_in: bool = False  # it leaves a port to a real server
    user: str = ""  # whom it runs as, if the container begins as root

    def http_status(self, port: int, path: str, after_ns: int) -> int | None:
        """The status of an HTTP GET; None: the connection is refused."""
        if not self.accepts(port, after_ns):
            return None
        if self.healthy_ns is not None and after_ns > self.healthy_ns:
            return 500
        bare = path.partition("?")[0]
        return 200 if not self.paths or bare in self.paths else 404

    def accepts(self, port: int, after_ns: int) -> bool:
        """Whether a connection to the port is accepted at this time after the start."""
        return after_ns >= self.ready_ns and (self.ports is None or port in self.ports)


class Parts:
    """Parts of the cluster for programs, by their class: the machine, the Pod network, settings."""

    def __init__(self, *parts: object) -> None:
        self._parts = [*parts]

    def add(self, *parts: object) -> None:
        self._parts += parts

    def __getitem__[T](self, kind: type[T]) -> T:
        for part in self._parts:
            if isinstance(part, kind):
                return part
        raise LookupError(f"the cluster has given its machines no {kind.__name__}")


@dataclass(frozen=True, slots=True)
class Launch:
    """``arguments`` without the program's name; ``files``: the mounted files by path; ``account`` is the Pod's
    ServiceAccount; ``image`` is the reference in full. ``serve(port, handler)`` makes the program answer HTTP requests
    at the Pod's address, ``receive`` queries over UDP; ``forecast`` tells observers how; ``close`` ends ``serve``.
    ``read`` gives the text of a file as it is now, ``entries`` the names in a folder. ``ignore`` takes all settings,
    apart from flags, that have no effect; ``on_hangup`` what the program does on SIGHUP."""

    arguments: tuple[str, ...]
    namespace: str
    pod: str
    container: str
    account: str = "default"
    image: str = ""
    files: Mapping[str, str] = field(default_factory=dict)
    host_ports: Mapping[str, int] = field(default_factory=dict)  # of a sandbox: from the host to the Pod
    serve: Callable[[int, Handler], object] = lambda port, handler: None
    close: Callable[[int], object] = lambda port: None
    receive: Callable[[int, QueryHandler], object] = lambda port, handler: None
    forecast: Callable[[int, QueryForecast], object] = lambda port, forecast: None
    read: Callable[[str], str | None] = lambda path: None
    entries: Callable[[str], list[str]] = lambda path: []
    ignore: Callable[[Iterable[str]], object] = lambda names: None
    on_hangup: Callable[[Callable[[], object]], object] = lambda handler: None
    ip: str = ""  # of the Pod
    environment: Mapping[str, str] = field(default_factory=dict)
    parts: Parts = field(default_factory=Parts)
    tag: str = ""  # determines the program's version

    def client(self, process: Process, user_agent: str) -> ApiClient:
        """A client of the API with the permissions of the Pod's ServiceAccount."""
        account = f"system:serviceaccount:{self.namespace}:{self.account}"
        groups = ("system:serviceaccounts", f"system:serviceaccounts:{self.namespace}")
        return ApiClient(process, self.parts[Address], user=account, groups=groups, user_agent=user_agent)

    def flag(self, name: str) -> str | None:
        """The value of ``--name=value`` or ``--name value``, also with one dash; the last one counts."""
        found = None
        for place, argument in enumerate(self.arguments):
            if argument.startswith((f"--{name}=", f"-{name}=")):
                found = argument.partition("=")[2]
            elif argument in (f"--{name}", f"-{name}"):
                found = self.arguments[place + 1] if place + 1 < len(self.arguments) else ""
        return found


Program = Callable[[Process, Launch], Awaitable[int]]
"""Runs until it is done and gives its exit code. What the process logs is the container's log."""


@dataclass(frozen=True, slots=True)
class Execution:
    """A command that a user runs on a machine or in one of its containers. ``ip`` is its address; ``pod`` "": it runs
    on the machine itself. ``image`` is the container's, ``read`` gives the text of one of its files."""

    process: Process
    arguments: tuple[str, ...]  # without the command's own name
    stdout: Callable[[str], object]
    stderr: Callable[[str], object]
    ip: str
    pod: str = ""
    image: str = ""
    read: Callable[[str], str | None] = lambda path: None
    parts: Parts = field(default_factory=Parts)


Command = Callable[[Execution], Awaitable[int]]
"""Gives the exit code."""
