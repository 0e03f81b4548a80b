"""dig, and how BIND's tools ask name servers."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from functools import partial
from ipaddress import ip_address

from orrery.kernel import MILLISECOND, SECOND
from orrery.node.traffic.datagram import ask_name_server
from orrery.node.traffic.names import address_of
from orrery.node.traffic.network import PodNetwork
from orrery.userland.dns import DNS_PORT, NOERROR, DnsAnswer, DnsRecord
from orrery.userland.program import Command, Execution
from orrery.userland.resolver import Resolver, Unresolved, is_address

TYPES = ("A", "AAAA", "CNAME", "MX", "NS", "PTR", "SOA", "SRV", "TXT", "ANY")
_SETTING = re.compile(r"\+(time|timeout|tries)=([0-9]{1,2})")
_MULTICAST = (
    ";; WARNING: .local is reserved for Multicast DNS\n"
    ";; You are currently testing what happens when an mDNS query is leaked to DNS\n"
)


def reverse_name(ip: str) -> str:
    """``10.96.0.1`` is ``1.0.96.10.in-addr.arpa.``"""
    if is_address(ip) and ":" in ip:
        return f"{'.'.join(reversed(ip_address(ip).packed.hex()))}.ip6.arpa."
    return f"{'.'.join(reversed(ip.split('.')))}.in-addr.arpa."


def _is_old(execution: Execution) -> bool:
    """The image of the page "Debugging DNS Resolution" has BIND 9.9, which says less."""
    return "jessie-dnsutils" in execution.image


def bind_resolver(
    network: PodNetwork, execution: Execution, *, tries: int = 3, timeout_s: int = 5, client_port: int = 0
) -> Resolver:
    """A resolver that reports each failed try."""
    resolver = Resolver(partial(ask_name_server, network, execution.process, execution.ip, client_port=client_port),
                        execution.read)
    resolver.config = replace(resolver.config, attempts=tries, timeout_s=timeout_s)
    if not _is_old(execution):
        resolver.on_error = lambda ip, why: execution.stdout(f";; communications error to {ip}#{DNS_PORT}: {why}\n")
    return resolver


def no_server(execution: Execution) -> str:
    """The last line when no try was answered."""
    return f";; {'connection timed out; ' * _is_old(execution)}no servers could be reached\n"


async def first_existing(
    resolver: Resolver, name: str, types: tuple[str, ...], server: str
) -> tuple[str, DnsAnswer, str]:
    """Tries the search list until a name exists: the last full name, its answer, and the server. Raises Unresolved."""
    for full in resolver.config.candidates(name):
        answer, by = await resolver.query(full, types, server=server)
        if answer.code == NOERROR:
            break
    return full, answer, by


@dataclass(slots=True)
class _Options:
    name: str = "."
    kind: str = "A"
    server: str = ""
    client_port: int = 0
    tries: int = 3
    timeout_s: int = 5
    flags: set[str] = field(default_factory=set)


def dig(network: PodNetwork) -> Command:
    """The command with ``@SERVER``, ``-x``, ``-t``, ``-b ADDRESS#PORT``, ``+short``, ``+search``, ``+time``, ``+tries``
    and ``+noall +answer``."""

    async def run(execution: Execution) -> int:
        words, options = list(execution.arguments), _Options()
        while words:
            word = words.pop(0)
            if word.startswith("@"):
                options.server = word[1:]
            elif setting := _SETTING.fullmatch(word):
                setattr(options, "tries" if setting[1] == "tries" else "timeout_s", max(1, int(setting[2])))
            elif word.startswith("+"):
                options.flags.add(word[1:])
            elif word == "-x" and words and is_address(words[0]):
                options.name, options.kind = reverse_name(words.pop(0)), "PTR"
            elif word == "-b" and words:
                port = words.pop(0).partition("#")[2] or "0"
                if not port.isdecimal() or len(port) > 5 or int(port) > 65535:
                    execution.stderr(f"dig: invalid port number '{port}'\n")
                    return 1
                options.client_port = int(port)
            elif word == "-t" and words:
                options.kind = words.pop(0).upper()
            elif word.upper() in TYPES:
                options.kind = word.upper()
            elif not word.startswith("-") and word != "IN":
                options.name = word
        return await _dig(network, execution, options)

    return run


async def _dig(network: PodNetwork, execution: Execution, options: _Options) -> int:
    flags, out, begin_ns = options.flags, execution.stdout, execution.process.now_ns
    resolver = bind_resolver(
        network, execution, tries=options.tries, timeout_s=options.timeout_s, client_port=options.client_port
    )
    version, found = "9.9.5" if _is_old(execution) else "9.18.41", "; (1 server found)\n" if options.server else ""
    head = f"\n; <<>> DiG {version} <<>> {' '.join(execution.arguments)}\n{found};; global options: +cmd\n"
    try:
        server = options.server and await address_of(network, execution, options.server)
    except Unresolved:
        execution.stderr(f"dig: couldn't get address for '{options.server}': not found\n")
        return 10
    name = options.name if "search" in flags else f"{options.name.rstrip('.')}."
    try:
        name, answer, by = await first_existing(resolver, name, (options.kind,), server)
    except Unresolved:
        out(("" if flags & {"short", "noall"} else head) + no_server(execution))
        return 9
    if "short" in flags:
        out("".join(f"{record.data}\n" for record in answer.records))
    elif "noall" in flags:
        out(_section(answer.records) if "answer" in flags else "")
    else:
        took_ms = (execution.process.now_ns - begin_ns) // MILLISECOND
        out(head + _report(execution, name, options.kind, answer, by, took_ms))
    return 0


def _in_columns(first: str, fields: Iterable[tuple[int, str]]) -> str:
    """Each field begins at its column, after tabs; if the line is too long for that, after a space."""
    line = first
    for column, text in fields:
        at = len(line.expandtabs())
        line += ("\t" * (max(column, at + 1) // 8 - at // 8) or " ") + text
    return f"{line}\n"


def _section(records: tuple[DnsRecord, ...]) -> str:
    return "".join(
        _in_columns(one.name, ((24, str(one.ttl)), (32, "IN"), (40, one.type), (48, one.data))) for one in records
    )


def _report(execution: Execution, name: str, kind: str, answer: DnsAnswer, server: str, took_ms: int) -> str:
    authority = (answer.zone,) if answer.zone is not None else ()
    number = execution.process.random.below(1 << 16)
    when = datetime.fromtimestamp(execution.process.wall_ns() // SECOND, UTC)
    counts = f"ANSWER: {len(answer.records)}, AUTHORITY: {len(authority)}, ADDITIONAL: {len(answer.extra) + 1}"
    multicast = _MULTICAST if name.endswith(".local.") and not _is_old(execution) else ""
    recursion = "" if "ra" in answer.flags else ";; WARNING: recursion requested but not available\n"
    parts = [
        f";; Got answer:\n{multicast};; ->>HEADER<<- opcode: QUERY, status: {answer.code}, id: {number}\n"
        f";; flags: {' '.join(answer.flags)}; QUERY: 1, {counts}\n{recursion}",
        ";; OPT PSEUDOSECTION:\n; EDNS: version: 0, flags:; udp: 1232\n"
        f";; QUESTION SECTION:\n;{_in_columns(name, ((32, 'IN'), (40, kind)))}",
    ]
    titles = (("ANSWER", answer.records), ("AUTHORITY", authority), ("ADDITIONAL", answer.extra))
    parts += [f";; {title} SECTION:\n{_section(records)}" for title, records in titles if records]
    size = 40 + len(name) + sum(len(one.name) + 10 + len(one.data) for one in (*answer.records, *authority))
    parts.append(
        f";; Query time: {took_ms} msec\n;; SERVER: {server}#{DNS_PORT}({server}) (UDP)\n"
        f";; WHEN: {when:%a %b %d %H:%M:%S} UTC {when.year}\n;; MSG SIZE  rcvd: {size}\n"
    )
    return "\n".join(parts) + "\n"
