"""Programs that ask name servers: nslookup, host and getent.

nslookup differs by image. That of busybox 1.28 and older uses the C library; newer ones ask by themselves, and use the
search list only for names without a dot; all others are BIND's.
"""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING

from orrery.machinery.ip_families import IPV4, IPV6, family_of, with_port
from orrery.userland.dns import DNS_PORT, NOERROR, NXDOMAIN, REFUSED, SERVFAIL, DnsAnswer, DnsRecord
from orrery.userland.options import ParsedOptions, UsageError
from orrery.userland.resolver import ADDRESSES, CONNECTION_REFUSED, RECORD_TYPES, Resolver, Unresolved, is_address
from orrery.userland.shell.context import Io
from orrery.userland.tools.network.client import NetCall, client, is_applet, run_client
from orrery.userland.tools.network.dig import (
    bind_resolver,
    first_existing,
    is_old_bind,
    no_server,
    record_type,
    reverse_name,
    server_address,
)
from orrery.userland.tools.tool import tool

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

_NO_SERVER = ";; connection timed out; no servers could be reached\n\n"
_WORDS = {
    "CNAME": "canonical name =", "NS": "nameserver =", "PTR": "name =", "SRV": "service =", "TXT": "text =",
}
_SOA_FIELDS = ("origin", "mail addr", "serial", "refresh", "retry", "expire", "minimum")
_HOST_WORDS = {
    "A": "has address", "AAAA": "has IPv6 address", "CNAME": "is an alias for", "NS": "name server",
    "PTR": "domain name pointer", "TXT": "descriptive text",
}
_NUMBERS = {SERVFAIL: 2, NXDOMAIN: 3, REFUSED: 5}
_FAMILIES = {"hosts": "", "ahosts": "", "ahostsv4": IPV4, "ahostsv6": IPV6}


def _bare(name: str) -> str:
    return name.rstrip(".")


async def _names_of(resolver: Resolver, ip: str) -> list[str]:
    """The names that the C library finds for an address."""
    for address, *names in resolver.hosts_file():
        if address == ip:
            return names
    with suppress(Unresolved):
        answer, _ = await resolver.query(reverse_name(ip), ("PTR",))
        return [_bare(name) for name in answer.of("PTR")[:1]]
    return []


async def _entries(resolver: Resolver, name: str, family: str) -> list[tuple[str, list[str]]]:
    """The addresses that the C library finds for a name, each with the canonical name and then the aliases."""
    found = [(ip, names) for ip, *names in resolver.hosts_file() if name in names and family in ("", family_of(ip))]
    if not found:
        with suppress(Unresolved):
            full, answer = await resolver.search(name, RECORD_TYPES[family])
            *aliases, canonical = map(_bare, (full, *answer.of("CNAME")))
            found = [(ip, [canonical, *aliases]) for ip in (*answer.of("A"), *answer.of("AAAA"))]
    return found


@client("-q|-query|-querytype|-ty|-type= -timeout=", diagnostics="-debug")
async def nslookup(call: NetCall) -> int:
    if len(call.given.rest) not in (1, 2):
        raise UsageError("usage: nslookup [-type=QUERY_TYPE] HOST [DNS_SERVER]; the interactive mode is not simulated")
    try:
        return await _NsLookup(call).run()
    except Unresolved:
        call.io.out(_NO_SERVER)
        return 1


class _NsLookup:
    def __init__(self, call: NetCall) -> None:
        (name, *server), kind = call.given.rest, record_type(call.given.last("type").lstrip("="))
        self._call, self._server_name, self._server = call, "".join(server), ""
        self._resolver = Resolver(call.sockets.ask_name_server, call.read)
        self._name = reverse_name(name) if is_address(name) else name
        self._types = (kind,) if kind else ("PTR",) if is_address(name) else ADDRESSES
        self._timeout_s = max(1, call.given.number("timeout", 5))

    async def run(self) -> int:
        shell = self._call.shell
        is_bind = not shell.context.image.described or not is_applet(shell, "nslookup") or shell.has("dig")
        try:
            self._server = await server_address(self._call, self._server_name)
        except UsageError:
            if is_bind:
                raise
            raise UsageError(f"bad address '{self._server_name}'") from None
        if not is_bind:
            return await (self._old_busybox() if "nslookup" in shell.context.image.old_tools else self._busybox())
        try:
            code = await self._bind()
        except Unresolved:
            self._call.io.out(no_server(self._call))
            code = 1
        self._call.io.out("\n")
        return code

    async def _bind(self) -> int:
        """Without a type, it asks for AAAA records only when a name is found; BIND 9.9 never does."""
        call, kind = self._call, self._types[0]
        out, resolver = call.io.out, bind_resolver(call, timeout_s=self._timeout_s)
        name, answer, server = await first_existing(resolver, self._name, (kind,), self._server, self._remark)
        has_heading = kind != "PTR" or "type" in call.given or is_old_bind(call)
        out(f"Server:\t\t{self._server_name or server}\nAddress:\t{server}#{DNS_PORT}\n\n" * has_heading)
        if answer.code != NOERROR:
            out(f"** server can't find {_bare(name)}: {answer.code}\n")
            return 1
        out("Non-authoritative answer:\n" * (has_heading and not answer.own) + _listed(answer.records, dots=True))
        is_empty, asked = not answer.records, self._name
        if self._types == ADDRESSES and not is_old_bind(call):
            name = (name, *answer.of("CNAME"))[-1]
            _, six, _ = await first_existing(resolver, name, ("AAAA",), self._server, self._remark)
            if six.code != NOERROR:
                out(f"** server can't find {_bare(name)}: {six.code}\n")
                return 1
            out(_listed(six.records, dots=True))
            is_empty, asked = is_empty and not six.records, _bare(name)
        out(f"*** Can't find {asked}: No answer\n" * is_empty)
        if not answer.own and kind not in ADDRESSES:
            out(f"\nAuthoritative answers can be found from:\n{_listed(filter(None, [answer.zone]), dots=True)}")
        return 0

    def _remark(self, answer: DnsAnswer, server: str) -> None:
        """CoreDNS offers no recursion in answers for the cluster's own names."""
        if "ra" not in answer.flags and not is_old_bind(self._call):
            what = "SERVFAIL reply" if answer.code == SERVFAIL else "recursion not available"
            self._call.io.out(f";; Got {what} from {server}\n")

    async def _busybox(self) -> int:
        """Asks for all names at once, and prints each answer."""
        names, out, code = [self._call.given.rest[0]], self._call.io.out, 0
        if is_address(names[0]):
            names = [_bare(self._name)]
        elif "." not in self._name and self._resolver.config.search:
            names = [f"{self._name}.{domain}" for domain in self._resolver.config.search]
        self._resolver.config = replace(self._resolver.config, timeout_s=self._timeout_s, attempts=1)
        self._resolver.on_error = self._complain
        for place, (kind, name) in enumerate((kind, name) for kind in self._types for name in names):
            answer, server = await self._resolver.query(f"{_bare(name)}.", (kind,), server=self._server)
            if not place:
                out(f"Server:\t\t{self._server_name or server}\nAddress:\t{with_port(server, DNS_PORT)}\n\n")
            if answer.code != NOERROR:
                out(f"** server can't find {name}: {answer.code}\n")
                code = 1
            elif not answer.own:
                out("Non-authoritative answer:\n")
            out(f"{_listed(answer.records, dots=False)}\n")
        return code

    def _complain(self, server: str, reason: str) -> None:
        if reason == CONNECTION_REFUSED:
            self._call.io.err(f"nslookup: write to '{server}': Connection refused\n")

    async def _old_busybox(self) -> int:
        out, resolver, typed = self._call.io.out, self._resolver, self._call.given.rest[0]
        if self._call.given.values:
            raise UsageError("usage: nslookup HOST [DNS_SERVER]; this version of busybox has no options")
        if self._server:
            resolver.config = replace(resolver.config, servers=(self._server,))
        server = next(iter(resolver.config.servers), "")
        out(f"Server:    {server}\nAddress 1: {await self._with_name(server)}\n\n")
        ips = [typed] if is_address(typed) else [ip for ip, _ in await _entries(resolver, typed, "")]
        if not ips:
            raise UsageError(f"can't resolve '{typed}'")
        out(f"Name:      {typed}\n")
        for number, ip in enumerate(ips, 1):
            out(f"Address {number}: {await self._with_name(ip)}\n")
        return 0

    async def _with_name(self, ip: str) -> str:
        return f"{ip} {''.join((await _names_of(self._resolver, ip))[:1])}".rstrip()


def _listed(records: Iterable[DnsRecord], *, dots: bool) -> str:
    lines = []
    for record in records:
        if record.type in ADDRESSES:
            lines.append(f"Name:\t{_bare(record.name)}\nAddress: {record.data}\n")
        elif record.type == "SOA":
            fields = zip(_SOA_FIELDS, record.data.split(), strict=True)
            lines += [f"{_bare(record.name)}\n", *(f"\t{field} = {_bare(value)}\n" for field, value in fields)]
        else:
            data = record.data if dots else _bare(record.data)
            lines.append(f"{_bare(record.name)}\t{_WORDS.get(record.type, record.type)} {data}\n")
    return "".join(lines)


@client("-t=", diagnostics="-d|-v")
async def host(call: NetCall) -> int:
    kind, out = record_type(call.given.last("t")), call.io.out
    if len(call.given.rest) not in (1, 2):
        raise UsageError("usage: host [-t TYPE] NAME [SERVER]")
    name, server = (*call.given.rest, "")[:2]
    if is_address(name):
        name, kind = reverse_name(name), "PTR"
    ip = await server_address(call, server)
    try:
        full, answer, _ = await first_existing(bind_resolver(call, tries=2), name, (kind,) if kind else ADDRESSES, ip)
    except Unresolved:
        out(no_server(call))
        return 1
    if server:
        out(f"Using domain server:\nName: {server}\nAddress: {ip}#{DNS_PORT}\nAliases: \n\n")
    if answer.code != NOERROR:
        name = name if answer.code == NXDOMAIN else _bare(full)
        out(f"Host {name} not found: {_NUMBERS[answer.code]}({answer.code})\n")
        return 1
    for record in answer.records:
        out(f"{_bare(record.name)} {_HOST_WORDS.get(record.type, f'has {record.type} record')} {record.data}\n")
    if kind and not answer.records:
        out(f"{_bare(full)} has no {kind} record\n")
    return 0


@tool()
async def getent(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """What every program of the C library gets."""
    database, *keys = given.rest or [""]
    if database in _FAMILIES:
        return await run_client(shell, given, io, _hosts)
    if database not in ("passwd", "group"):
        raise UsageError(f"only these databases are simulated: passwd group {' '.join(_FAMILIES)}")
    lines = (shell.context.files.read(f"/etc/{database}") or "").splitlines(keepends=True)
    found = [next((line for line in lines if key in line.split(":")[:3:2]), "") for key in keys]
    io.out("".join(found or lines))
    return 0 if all(found) else 2


async def _hosts(call: NetCall) -> int:
    (database, *keys), resolver, code = call.given.rest, Resolver(call.sockets.ask_name_server, call.read), 0
    if not keys:
        call.io.out("".join(f"{ip:<15} {' '.join(names)}\n" for ip, *names in resolver.hosts_file()))
    for key in keys:
        if not is_address(key):
            found = await _entries(resolver, key, _FAMILIES[database])
        else:
            names = await _names_of(resolver, key) if database == "hosts" else [key]
            found = [(key, names)] if names else []
        if database == "hosts":
            call.io.out(_host_lines(key, found, is_musl=call.shell.context.image.distribution == "alpine"))
        else:
            call.io.out("".join(f"{ip:<15} STREAM {names[0] * (not place)}\n{ip:<15} DGRAM  \n{ip:<15} RAW    \n"
                                for place, (ip, names) in enumerate(found)))
        code = code if found else 2
    return code


def _host_lines(key: str, found: list[tuple[str, list[str]]], *, is_musl: bool) -> str:
    """IPv4 addresses count only if there is no IPv6 address. Alpine's getent prints only the first."""
    found = [(ip, names) for ip, names in found if family_of(ip) == IPV6] or found
    if not is_musl:
        return "".join(f"{ip:<15} {' '.join(names)}\n" for ip, names in found)
    asked = [] if is_address(key) else [key]
    return "".join(f"{ip:<16}  {name}  {' '.join(dict.fromkeys((name, *asked)))}\n" for ip, (name, *_) in found[:1])
