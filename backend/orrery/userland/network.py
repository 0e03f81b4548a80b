"""The simulated network as the tools of a container or a machine use it. `node.traffic.access` implements it."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from ipaddress import IPv4Network
from typing import NamedTuple, Protocol

from orrery.kernel import ConnectionRefused, Process
from orrery.userland.dns import DnsAnswer, DnsQuery
from orrery.userland.http import HttpPage, Request
from orrery.userland.http_client import HttpAnswer, HttpTarget
from orrery.userland.program import Command

NO_NETWORK = "network is unreachable"  # the text of Unreachable if the client has no address of that family
REFUSED, TIMED_OUT = "Connection refused", "Connection timed out"

PORT_NAMES = {"53": "domain", "80": "http", "443": "https", "3306": "mysql", "5432": "postgresql", "6379": "redis",
              "8080": "http-alt"}  # of /etc/services

_Notify = Callable[[str], object]
StartCommand = Callable[[Sequence[str], _Notify, Command], Awaitable[int]]
"""Runs a command in a process of the machine, given its words and its output for errors."""


def connect_error(error: BaseException) -> str:
    """Why a connection was not opened, in the words of the C library."""
    if isinstance(error, ConnectionRefused):
        return REFUSED
    if str(error) == NO_NETWORK:
        return "Network is unreachable"
    return "No route to host" if "no route" in str(error) else TIMED_OUT


class Interface(NamedTuple):
    """``addresses`` have the length of their prefix. ``peer``: the other end of a pair of virtual devices."""

    name: str
    addresses: tuple[str, ...]
    mtu: int
    state: str = "UP"
    queue: str = "noqueue"
    flags: str = "BROADCAST,MULTICAST,UP,LOWER_UP"
    peer: str = ""


class IpRoute(NamedTuple):
    """``destination`` is a block of addresses or "default"; ``details`` are in the words of `ip route`."""

    destination: str
    gateway: str = ""
    device: str = "eth0"
    details: str = ""


class TcpSocket(NamedTuple):
    """Both ends as ADDRESS:PORT; a listening socket has no ``peer``. ``pid`` 0: its process cannot be seen."""

    local: str
    program: str
    pid: int = 1
    peer: str = ""


class CaptureRequest(NamedTuple):
    """``words``: the filter. ``most``: how many packets; 0 for no limit."""

    interface: str
    numeric: bool
    words: list[str]
    most: int
    has_times: bool = True


class ClientSockets(Protocol):
    """What one running program can send and receive."""

    @property
    def process(self) -> Process: ...

    async def resolve(self, name: str, family: str = "") -> str:
        """The address of a name, as the C library finds it. Raises Unresolved."""

    async def ask_name_server(self, server: str, query: DnsQuery, limit_ns: int, port: int = 0) -> DnsAnswer | None:
        """None: there is no answer in time. ``port``: the client's; 0 for a new one. Raises ConnectionRefused."""

    async def fetch(self, wanted: HttpTarget, trying: _Notify = len, connected: _Notify = len) -> HttpAnswer:
        """Sends a request, and reports its end for the page's charts. ``trying`` gets the address when the name is
        resolved, ``connected`` when the server has accepted. Raises RpcError."""

    async def connect(self, ip: str, port: int, request: Request | None = None) -> HttpPage | None:
        """Opens a TCP connection and closes it; a server in a container may answer a request. Raises RpcError."""

    async def echo(self, ip: str, limit_ns: int) -> bool:
        """Whether one packet to the address is answered in time."""

    async def capture(self, asked: CaptureRequest, out: _Notify, err: _Notify) -> None:
        """Prints packets as tcpdump does, until there are enough. Raises UsageError."""


class NetworkStack(Protocol):
    """The network of one Pod or machine."""

    async def run(self, words: Sequence[str], err: _Notify, work: Callable[[ClientSockets], Awaitable[int]]) -> int:
        """Does the work of the command ``words`` in a process of the machine, which makes its packets visible."""

    def interfaces(self) -> list[Interface]: ...

    def routes(self, *, ipv6: bool = False) -> list[IpRoute]: ...

    def added_routes(self) -> dict[IPv4Network, str] | None:
        """The gateways of `ip route add`, which the caller may change; None if routes cannot be added here."""

    def sockets(self) -> list[TcpSocket]: ...


MakeStack = Callable[[str, StartCommand, Callable[[], list[TcpSocket]]], NetworkStack | None]
"""The network of a container, from its address, how it starts commands, and its listening sockets."""
