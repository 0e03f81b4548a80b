"""Name resolution as in the C library: /etc/hosts, then the name servers in /etc/resolv.conf with its search list."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from ipaddress import ip_address

from orrery.kernel import SECOND, ConnectionRefused, RpcError
from orrery.machinery.digits import is_decimal
from orrery.machinery.ip_families import IPV4, IPV6, canonical, family_of
from orrery.machinery.kept_results import kept_for_short_texts
from orrery.userland.dns import NOERROR, NXDOMAIN, SERVFAIL, DnsAnswer, DnsQuery

HOSTS = "/etc/hosts"
MAX_SERVERS = 3
MAX_NDOTS, MAX_TIMEOUT_S, MAX_ATTEMPTS = 15, 30, 5
CONNECTION_REFUSED = "connection refused"
ADDRESSES = ("A", "AAAA")
RECORD_TYPES = {"": ADDRESSES, IPV4: ("A",), IPV6: ("AAAA",)}  # by the IP family that a program asks for

AskNameServer = Callable[[str, DnsQuery, int], Awaitable[DnsAnswer | None]]
"""Sends a query to an address, and waits that many nanoseconds; None: no answer. Raises ConnectionRefused."""


class Unresolved(RpcError):
    """The name does not resolve. ``answered`` False: no name server answered, or one has failed."""

    def __init__(self, name: str, *, answered: bool = True) -> None:
        super().__init__(name)
        self.answered = answered


@dataclass(frozen=True, slots=True)
class ResolverConfig:
    """The contents of /etc/resolv.conf."""

    servers: tuple[str, ...] = ()
    search: tuple[str, ...] = ()
    ndots: int = 1
    timeout_s: int = 5
    attempts: int = 2

    def candidates(self, name: str) -> Iterator[str]:
        """The full names that are tried for a name. One with fewer than ``ndots`` dots is tried last as it is."""
        if name.endswith("."):
            yield name
            return
        whole = f"{name}."
        if name.count(".") >= self.ndots:
            yield whole
        yield from (f"{name}.{domain.rstrip('.')}." for domain in self.search)
        if name.count(".") < self.ndots:
            yield whole


@kept_for_short_texts
def is_address(text: str) -> bool:
    try:
        ip_address(text)
    except ValueError:
        return False
    return "%" not in text


@kept_for_short_texts
def read_config(text: str) -> ResolverConfig:
    """Reads resolv.conf; like the C library, it ignores what it does not know, and limits numbers."""
    servers, search, options = list[str](), tuple[str, ...](), dict[str, int]()
    for line in text.splitlines():
        match line.split():
            case ["nameserver", address, *_] if is_address(address):
                servers.append(address)
            case ["search" | "domain", *domains]:
                search = tuple(domains)
            case ["options", *words]:
                for word in words:
                    name, _, value = word.partition(":")
                    if is_decimal(value):
                        options[name] = int(value)
    return ResolverConfig(
        tuple(servers[:MAX_SERVERS]), search, min(options.get("ndots", 1), MAX_NDOTS),
        min(options.get("timeout", 5), MAX_TIMEOUT_S) or 1, min(options.get("attempts", 2), MAX_ATTEMPTS) or 1,
    )


class Resolver:
    """The resolver of one container, or of a machine. ``on_error`` gets the server and the reason of each try that has
    no answer."""

    def __init__(self, ask: AskNameServer, read: Callable[[str], str | None]) -> None:
        self._ask = ask
        self._read = read
        self.on_error: Callable[[str, str], object] = lambda server, reason: None
        self.config = read_config(read("/etc/resolv.conf") or "")

    async def query(self, name: str, types: tuple[str, ...], *, server: str = "") -> tuple[DnsAnswer, str]:
        """Asks for one full name, each server in turn; gives the answer and its server. Raises Unresolved."""
        query, failed = DnsQuery(name, types), list[tuple[DnsAnswer, str]]()
        for _ in range(self.config.attempts):
            for address in (server,) if server else self.config.servers:
                try:
                    answer = await self._ask(address, query, self.config.timeout_s * SECOND)
                except ConnectionRefused:
                    self.on_error(address, CONNECTION_REFUSED)
                    continue
                if answer is None:
                    self.on_error(address, "timed out")
                if answer is not None and answer.code in (NOERROR, NXDOMAIN):
                    return answer, address
                if answer is not None:
                    failed.append((answer, address))
            if failed:
                return failed[0]
        raise Unresolved(name, answered=False)

    async def search(self, name: str, types: tuple[str, ...] = ADDRESSES) -> tuple[str, DnsAnswer]:
        """The first full name that has records of these types, with its answer. Raises Unresolved."""
        has_failed, is_musl = False, "\nID=alpine\n" in (self._read("/etc/os-release") or "")
        if is_musl:  # all its tries share one timeout
            self.config = replace(self.config, attempts=1)
        for place, candidate in enumerate(self.config.candidates(name)):
            try:
                answer, _ = await self.query(candidate, types)
            except Unresolved:  # glibc gives up the search list, but still tries the name as it is
                if is_musl or f"{name.rstrip('.')}." in [*self.config.candidates(name)][: place + 1]:
                    raise
                return await self.search(f"{name}.", types)
            if any(record.type in types for record in answer.records):
                return candidate, answer
            has_failed |= answer.code == SERVFAIL
        raise Unresolved(name, answered=not has_failed)

    def hosts_file(self) -> list[list[str]]:
        return hosts_entries(self._read(HOSTS) or "")

    def in_hosts_file(self, name: str, family: str = "") -> str:
        return address_in_hosts(self._read(HOSTS) or "", name, family)


def hosts_entries(text: str) -> list[list[str]]:
    """The entries of /etc/hosts: an address and its names."""
    lines = (line.partition("#")[0].split() for line in text.splitlines())
    return [words for words in lines if words[1:] and is_address(words[0])]


@kept_for_short_texts
def address_in_hosts(text: str, name: str, family: str = "") -> str:
    """The address of a name in /etc/hosts; "" if it is not there."""
    return preferred_address([ip for ip, *names in hosts_entries(text) if name in names], family)


def is_loopback(name: str) -> bool:
    return name in ("localhost", "::1") or name.startswith("127.")


def preferred_address(ips: Sequence[str], family: str) -> str:
    """The first address of a family, or else ""; without a family, IPv4 comes before IPv6."""
    fitting = (ip for wanted in ([family] if family else [IPV4, IPV6]) for ip in ips if family_of(ip) == wanted)
    return canonical(next(fitting, ""))
