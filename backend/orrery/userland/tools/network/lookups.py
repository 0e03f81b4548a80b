"""Programs that ask name servers: nslookup, host and getent.

nslookup differs by image. That of busybox 1.28 and older uses the C library; newer ones ask by themselves, and use the
search list only for names without a dot; all others are BIND's.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING

from orrery.machinery.ip_families import IPV4, IPV6, with_port
from orrery.userland.dns import DNS_PORT, NOERROR, NXDOMAIN, REFUSED, SERVFAIL, DnsAnswer
from orrery.userland.options import ParsedOptions, UsageError
from orrery.userland.resolver import ADDRESSES, CONNECTION_REFUSED, RECORD_TYPES, Resolver, Unresolved, is_address
from orrery.userland.shell.context import Io
from orrery.userland.tools.network.client import NetCall, client, is_applet, run_client
from orrery.userland.tools.network.dig import bind_resolver, first_existing, no_server, record_type, reverse_name
from orrery.userland.tools.tool import tool

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

_NO_SERVER = ";; connection timed out; no servers could be reached\n\n"
_WORDS = {
    "CNAME": "canonical name =", "NS": "nameserver =", "PTR": "name =", "SRV": "service =", "TXT": "text =",
}
_HOST_WORDS = {
    "A": "has address", "AAAA": "has IPv6 address", "CNAME": "is an alias for", "NS": "name server",
    "PTR": "domain name pointer", "TXT": "descriptive text",
}
_NUMBERS = {SERVFAIL: 2, NXDOMAIN: 3, REFUSED: 5}
_FAMILIES = {"hosts": "", "ahosts": "", "ahostsv4": IPV4, "ahostsv6": IPV6}


def _bare(name: str) -> str:
    return name.rstrip(".")


async def _name_of(resolver: Resolver, ip: str, server: str = "") -> str:
    """The name of an address; "" if it has none."""
    with suppress(Unresolved):
        answer, _ = await resolver.query(reverse_name(ip), ("PTR",), server=server)
        return _bare("".join(answer.of("PTR")[:1]))
    return ""


@client("-q|-query|-querytype|-ty|-type= -timeout=")
async def nslookup(call: NetCall) -> int:
    if len(call.given.rest) not in (1, 2):
        raise UsageError("usage: nslookup [-type=QUERY_TYPE] HOST [DNS_SERVER]; the interactive mode is not simulated")
    try:
        return await _NsLookup(call).run()
    except Unresolved as error:
        call.io.out(f"** server can't find {error}: NXDOMAIN\n\n" if error.answered else _NO_SERVER)
        return 1


class _NsLookup:
    def __init__(self, call: NetCall) -> None:
        (name, *server), kind = call.given.rest, record_type(call.given.last("type").lstrip("="))
        self._call, self._server = call, "".join(server)
        self._resolver = Resolver(call.sockets.ask_name_server, call.read)
        self._name = reverse_name(name) if is_address(name) else name
        self._types = (kind,) if kind else ("PTR",) if is_address(name) else ADDRESSES
        self._timeout_s = max(1, call.given.number("timeout", 5))

    async def run(self) -> int:
        shell = self._call.shell
        self._server = self._server and await self._call.sockets.resolve(self._server)
        if not shell.context.image.described or not is_applet(shell, "nslookup") or shell.has("dig"):
            return await self._bind()
        return await (self._old_busybox() if "nslookup" in shell.context.image.old_tools else self._busybox())

    async def _bind(self) -> int:
        out, resolver = self._call.io.out, bind_resolver(self._call, timeout_s=self._timeout_s)
        try:
            name, answer, server = await first_existing(resolver, self._name, self._types, self._server)
        except Unresolved:
            out(f"{no_server(self._call)}\n")
            return 1
        if answer.code == SERVFAIL:
            out(f";; Got SERVFAIL reply from {server}\n")
        out(f"Server:\t\t{server}\nAddress:\t{server}#{DNS_PORT}\n\n")
        if answer.code != NOERROR:
            out(f"** server can't find {_bare(name)}: {answer.code}\n\n")
            return 1
        if not answer.own:
            out("Non-authoritative answer:\n")
        out(_listed(answer, dots=True) or f"*** Can't find {_bare(name)}: No answer\n")
        out("\n")
        return 0

    async def _busybox(self) -> int:
        """Asks for all names at once, and prints each answer."""
        names, out, code = [f"{_bare(self._name)}."], self._call.io.out, 0
        if "." not in _bare(self._name) and self._resolver.config.search:
            names = [f"{self._name}.{domain.rstrip('.')}." for domain in self._resolver.config.search]
        self._resolver.config = replace(self._resolver.config, timeout_s=self._timeout_s, attempts=1)
        self._resolver.on_error = self._complain
        for place, (kind, name) in enumerate((kind, name) for kind in self._types for name in names):
            answer, server = await self._resolver.query(name, (kind,), server=self._server)
            if not place:
                out(f"Server:\t\t{server}\nAddress:\t{with_port(server, DNS_PORT)}\n\n")
            if answer.code != NOERROR:
                out(f"** server can't find {_bare(name)}: {answer.code}\n")
                code = 1
            elif not answer.own:
                out("Non-authoritative answer:\n")
            out(f"{_listed(answer, dots=False)}\n")
        return code

    def _complain(self, server: str, reason: str) -> None:
        if reason == CONNECTION_REFUSED:
            self._call.io.err(f"nslookup: write to '{server}': Connection refused\n")

    async def _old_busybox(self) -> int:
        out, server = self._call.io.out, self._server or next(iter(self._resolver.config.servers), "")
        typed = self._call.given.rest[0]
        out(f"Server:    {server}\nAddress 1: {await self._with_name(server)}\n\n")
        try:
            ip = await self._call.sockets.resolve(typed)
        except Unresolved:
            raise UsageError(f"can't resolve '{typed}'") from None
        out(f"Name:      {typed}\nAddress 1: {await self._with_name(ip)}\n")
        return 0

    async def _with_name(self, ip: str) -> str:
        return f"{ip} {await _name_of(self._resolver, ip, self._server)}".rstrip()


def _listed(answer: DnsAnswer, *, dots: bool) -> str:
    lines = []
    for record in answer.records:
        if record.type in ADDRESSES:
            lines.append(f"Name:\t{_bare(record.name)}\nAddress: {record.data}\n")
        else:
            data = record.data if dots else _bare(record.data)
            lines.append(f"{_bare(record.name)}\t{_WORDS.get(record.type, record.type)} {data}\n")
    return "".join(lines)


@client("-t=")
async def host(call: NetCall) -> int:
    kind, out = record_type(call.given.last("t")), call.io.out
    if len(call.given.rest) not in (1, 2):
        raise UsageError("usage: host [-t TYPE] NAME [SERVER]")
    name, server = (*call.given.rest, "")[:2]
    if is_address(name):
        name, kind = reverse_name(name), "PTR"
    try:
        ip = server and await call.sockets.resolve(server)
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
    for key in keys or [""]:
        found = [(ip, " ".join(names)) for ip, *names in resolver.hosts_file() if key == ip or not keys]
        if key and not found and is_address(key):
            found = [(key, name)] if (name := await _name_of(resolver, key) if database == "hosts" else key) else []
        elif ip := resolver.in_hosts_file(key, _FAMILIES[database]):
            found = [(ip, key)]
        elif key and not found:
            with suppress(Unresolved):
                full, answer = await resolver.search(key, RECORD_TYPES[_FAMILIES[database]])
                only_six = answer.of("AAAA") if database == "hosts" else []  # it asks for IPv4 only without them
                found = [(ip, _bare(full)) for ip in only_six or (*answer.of("A"), *answer.of("AAAA"))]
        for ip, name in found:
            call.io.out(f"{ip:<15} {name}\n" if database == "hosts" or not keys else
                        f"{ip:<15} STREAM {name}\n{ip:<15} DGRAM  \n{ip:<15} RAW    \n")
        code = code if found or not keys else 2
    return code
