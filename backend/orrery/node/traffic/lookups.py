"""Programs that ask name servers: nslookup, host, getent, and the list of all.

nslookup differs by image. That of busybox 1.28 and older uses the C library; newer ones ask by themselves, and use the
search list only for names without a dot; all others are BIND's.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import replace
from functools import partial

from orrery.machinery.ip_families import IPV4, IPV6, with_port
from orrery.node.traffic.datagram import ask_name_server
from orrery.node.traffic.dig import TYPES, bind_resolver, dig, first_existing, no_server, reverse_name
from orrery.node.traffic.names import address_of
from orrery.node.traffic.network import PodNetwork
from orrery.userland.dns import DNS_PORT, NOERROR, NXDOMAIN, REFUSED, SERVFAIL, DnsAnswer
from orrery.userland.image import parse_reference
from orrery.userland.program import Command, Execution
from orrery.userland.resolver import ADDRESSES, CONNECTION_REFUSED, RECORD_TYPES, Resolver, Unresolved, is_address

_NO_SERVER = ";; connection timed out; no servers could be reached\n\n"
_WORDS = {
    "CNAME": "canonical name =", "NS": "nameserver =", "PTR": "name =", "SRV": "service =", "TXT": "text =",
}
_HOST_WORDS = {
    "A": "has address", "AAAA": "has IPv6 address", "CNAME": "is an alias for", "NS": "name server",
    "PTR": "domain name pointer", "TXT": "descriptive text",
}
_NUMBERS = {SERVFAIL: 2, NXDOMAIN: 3, REFUSED: 5}
_TYPE_OPTION = re.compile(r"-(?:type|ty|querytype|query|q)=(\w+)")
_OLD_BUSYBOX = re.compile(r"1\.(?:\d|1\d|2[0-8])(?:\D.*)?")
_OLD_IMAGES = (  # each of their tags has an old busybox
    "registry.k8s.io/busybox", "k8s.gcr.io/busybox", "gcr.io/google-containers/busybox",
    "gcr.io/google_containers/busybox", "docker.io/radial/busyboxplus",
)


def _bare(name: str) -> str:
    return name.rstrip(".")


# -- nslookup


def nslookup(network: PodNetwork) -> Command:
    """Builds the ``nslookup`` command for this network."""

    async def run(execution: Execution) -> int:
        types = [found[1].upper() for word in execution.arguments for found in [_TYPE_OPTION.fullmatch(word)] if found]
        names = [word for word in execution.arguments if not word.startswith("-")]
        if not names or len(names) > 2 or any(kind not in TYPES for kind in types):
            execution.stderr("Usage: nslookup [-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]\n")
            return 1
        lookup = _NsLookup(network, execution, names[0], types[0] if types else "", names[1] if len(names) > 1 else "")
        try:
            return await lookup.run()
        except Unresolved as error:
            execution.stdout(_NO_SERVER if not error.answered else f"** server can't find {names[0]}: NXDOMAIN\n\n")
            return 1

    return run


class _NsLookup:
    def __init__(self, network: PodNetwork, execution: Execution, name: str, kind: str, server: str) -> None:
        self._network = network
        self._execution = execution
        self._resolver = Resolver(partial(ask_name_server, network, execution.process, execution.ip), execution.read)
        self._name = reverse_name(name) if is_address(name) else name
        self._types = (kind,) if kind else ("PTR",) if is_address(name) else ADDRESSES
        self._server = server

    async def run(self) -> int:
        image = parse_reference(self._execution.image) if self._execution.image else None
        name = image.repository.rpartition("/")[2] if image is not None else ""
        is_busybox = name in ("busybox", "busyboxplus", "alpine", "curl")
        if self._server and not is_address(self._server):
            self._server = await address_of(self._network, self._execution, self._server)
        if image and (image.name in _OLD_IMAGES or (name == "busybox" and _OLD_BUSYBOX.fullmatch(image.tag))):
            return await self._old_busybox()
        return await (self._busybox() if is_busybox else self._bind())

    async def _bind(self) -> int:
        out, resolver = self._execution.stdout, bind_resolver(self._network, self._execution)
        try:
            name, answer, server = await first_existing(resolver, self._name, self._types, self._server)
        except Unresolved:
            out(f"{no_server(self._execution)}\n")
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
        names, out, code = [f"{_bare(self._name)}."], self._execution.stdout, 0
        if "." not in _bare(self._name) and self._resolver.config.search:
            names = [f"{self._name}.{domain.rstrip('.')}." for domain in self._resolver.config.search]
        self._resolver.config = replace(self._resolver.config, timeout_s=5, attempts=1)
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
            self._execution.stderr(f"nslookup: write to '{server}': Connection refused\n")

    async def _old_busybox(self) -> int:
        out, server = self._execution.stdout, self._server or next(iter(self._resolver.config.servers), "")
        out(f"Server:    {server}\nAddress 1: {server}{await self._known_as(server)}\n\n")
        typed = self._execution.arguments[-1]
        try:
            ip = await address_of(self._network, self._execution, typed)
        except Unresolved:
            self._execution.stderr(f"nslookup: can't resolve '{typed}'\n")
            return 1
        out(f"Name:      {typed}\nAddress 1: {ip}{await self._known_as(ip)}\n")
        return 0

    async def _known_as(self, ip: str) -> str:
        """The name of an address, after a space."""
        try:
            answer, _ = await self._resolver.query(reverse_name(ip), ("PTR",), server=self._server)
        except Unresolved:
            return ""
        names = answer.of("PTR")
        return f" {_bare(names[0])}" if names else ""


def _listed(answer: DnsAnswer, *, dots: bool) -> str:
    lines = []
    for record in answer.records:
        if record.type in ADDRESSES:
            lines.append(f"Name:\t{_bare(record.name)}\nAddress: {record.data}\n")
        else:
            data = record.data if dots else _bare(record.data)
            lines.append(f"{_bare(record.name)}\t{_WORDS.get(record.type, record.type)} {data}\n")
    return "".join(lines)


# -- host, getent


def host(network: PodNetwork) -> Command:
    """BIND's ``host [-t TYPE] NAME [SERVER]``."""

    async def run(execution: Execution) -> int:
        words, kind, out = list(execution.arguments), "", execution.stdout
        if "-t" in words[:-1]:
            kind = words.pop(words.index("-t") + 1).upper()
        names = [word for word in words if not word.startswith("-")]
        if not names or kind not in ("", *TYPES):
            execution.stderr("Usage: host [-t type] name [server]\n")
            return 1
        name, server = (*names, "")[:2]
        if is_address(name):
            name, kind = reverse_name(name), "PTR"
        resolver = bind_resolver(network, execution, tries=2)
        try:
            ip = server and await address_of(network, execution, server)
            full, answer, _ = await first_existing(resolver, name, (kind,) if kind else ADDRESSES, ip)
        except Unresolved:
            out(no_server(execution))
            return 1
        if server:
            out(f"Using domain server:\nName: {server}\nAddress: {ip}#{DNS_PORT}\nAliases: \n\n")
        if answer.code != NOERROR:
            out(f"Host {name} not found: {_NUMBERS[answer.code]}({answer.code})\n")
            return 1
        for record in answer.records:
            out(f"{_bare(record.name)} {_HOST_WORDS.get(record.type, f'has {record.type} record')} {record.data}\n")
        if kind and not answer.records:
            out(f"{_bare(full)} has no {kind} record\n")
        return 0

    return run


def getent(network: PodNetwork) -> Command:
    """``getent hosts NAME`` and ``getent ahosts NAME``: what every program of the C library gets."""

    async def run(execution: Execution) -> int:
        if execution.arguments[:1] in (("passwd",), ("group",)):
            return _entries(execution)
        if len(execution.arguments) != 2 or execution.arguments[0] not in _DATABASES:
            execution.stderr("Usage: getent hosts|ahosts|ahostsv4|ahostsv6|passwd|group NAME\n")
            return 1
        database, name = execution.arguments
        resolver = Resolver(partial(ask_name_server, network, execution.process, execution.ip), execution.read)
        family = {"ahostsv4": IPV4, "ahostsv6": IPV6}.get(database, "")
        known = name if is_address(name) else resolver.in_hosts_file(name, family)
        full, ips = name, [known]
        if not known:
            try:
                found, answer = await resolver.search(name, RECORD_TYPES[family])
            except Unresolved:
                return 2
            full, ips = _bare(found), [*answer.of("A"), *answer.of("AAAA")]
            if database == "hosts":  # it asks for IPv4 only if there is no IPv6 address
                ips = answer.of("AAAA") or ips
        execution.stdout("".join(_DATABASES[database](ip, full) for ip in ips))
        return 0

    return run


def _entries(execution: Execution) -> int:
    """The lines about users or groups, by name or number; without one, all."""
    database, *wanted = execution.arguments
    lines = (execution.read(f"/etc/{database}") or "").splitlines(keepends=True)
    found = [line for line in lines if not wanted or {*wanted} & {line.split(":")[0], *line.split(":")[2:3]}]
    execution.stdout("".join(found))
    return 0 if found else 2


def _addresses(ip: str, name: str) -> str:
    return f"{ip:<15} STREAM {name}\n{ip:<15} DGRAM  \n{ip:<15} RAW    \n"


_DATABASES: dict[str, Callable[[str, str], str]] = {
    "hosts": lambda ip, name: f"{ip:<15} {name}\n", "ahosts": _addresses, "ahostsv4": _addresses,
    "ahostsv6": _addresses,
}

LOOKUPS: dict[str, Callable[[PodNetwork], Command]] = {"dig": dig, "getent": getent, "host": host, "nslookup": nslookup}
"""The commands by name."""
