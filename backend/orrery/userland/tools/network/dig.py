"""dig, and how BIND's tools ask name servers."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from dataclasses import replace
from functools import partial
from ipaddress import ip_address

from orrery.kernel import MILLISECOND, SECOND
from orrery.machinery.portable import utc_time
from orrery.userland.dns import DNS_PORT, NOERROR, DnsAnswer, DnsRecord
from orrery.userland.options import UsageError
from orrery.userland.resolver import Resolver, Unresolved, is_address
from orrery.userland.tools.network.client import NetCall, client

TYPES = ("A", "AAAA", "CNAME", "MX", "NS", "PTR", "SOA", "SRV", "TXT", "ANY")
_PARTS = ("cmd", "comments", "question", "answer", "authority", "additional", "stats")
_EDNS_BYTES, _COOKIE_BYTES = 11, 12
_SETTING = re.compile(r"\+(time|timeout|tries|retry)=([0-9]{1,2})")
_MULTICAST = (
    ";; WARNING: .local is reserved for Multicast DNS\n"
    ";; You are currently testing what happens when an mDNS query is leaked to DNS\n"
)


def reverse_name(ip: str) -> str:
    """``10.96.0.1`` is ``1.0.96.10.in-addr.arpa.``"""
    if is_address(ip) and ":" in ip:
        return f"{'.'.join(reversed(ip_address(ip).packed.hex()))}.ip6.arpa."
    return f"{'.'.join(reversed(ip.split('.')))}.in-addr.arpa."


def record_type(text: str) -> str:
    """Raises UsageError."""
    if text.upper() not in ("", *TYPES):
        raise UsageError(f"type {text} is unknown or not simulated; supported: {' '.join(TYPES)}")
    return text.upper()


def is_old_bind(call: NetCall) -> bool:
    """BIND 9.9 says less."""
    return "dig" in call.shell.context.image.old_tools


def bind_resolver(call: NetCall, *, tries: int = 3, timeout_s: int = 5, client_port: int = 0) -> Resolver:
    """A resolver that reports each failed try."""
    resolver = Resolver(partial(call.sockets.ask_name_server, port=client_port), call.read)
    resolver.config = replace(resolver.config, attempts=tries, timeout_s=timeout_s)
    if not is_old_bind(call):
        resolver.on_error = lambda ip, why: call.io.out(f";; communications error to {ip}#{DNS_PORT}: {why}\n")
    return resolver


def no_server(call: NetCall) -> str:
    """The last line when no try was answered."""
    return f";; {'connection timed out; ' * is_old_bind(call)}no servers could be reached\n"


async def server_address(call: NetCall, server: str) -> str:
    """The address of the name server that a command names; "" for none. Raises UsageError."""
    try:
        return server and await call.sockets.resolve(server)
    except Unresolved:
        raise UsageError(f"couldn't get address for '{server}': not found") from None


async def first_existing(
    resolver: Resolver, name: str, types: tuple[str, ...], server: str,
    on_answer: Callable[[DnsAnswer, str], object] = lambda answer, server: None,
) -> tuple[str, DnsAnswer, str]:
    """Tries the search list until a name exists: the last full name, its answer, and the server. Raises Unresolved."""
    for full in resolver.config.candidates(name):
        answer, by = await resolver.query(full, types, server=server)
        on_answer(answer, by)
        if answer.code == NOERROR:
            break
    return full, answer, by


@client("-x= -t= -b=", harmless="-4")
async def dig(call: NetCall) -> int:
    given, out, begin_ns = call.given, call.io.out, call.now_ns
    names = [reverse_name(ip) for ip in given.all("x")]
    kind, server = record_type(given.last("t", "PTR" if names else "")), ""
    flags, tries, timeout_s, port = [*_PARTS], 3, 5, given.last("b").partition("#")[2] or "0"
    for word in given.rest:
        flag = word[1:].removeprefix("no")
        if word.startswith("@"):
            server = word[1:]
        elif (setting := _SETTING.fullmatch(word)) and "time" in word:
            timeout_s = max(1, int(setting[2]))
        elif setting:
            tries = max(1, int(setting[2]) + (setting[1] == "retry"))
        elif word.startswith("+") and flag in (*_PARTS, "all", "short", "search"):
            meant = _PARTS if flag == "all" else (flag,)
            flags = [each for each in flags if each not in meant] + [*meant] * (word == f"+{flag}")
        elif word.startswith("+"):
            known = " +".join(("", "short", "search", "time=", "tries=", "retry=", "noall", *_PARTS))
            raise UsageError(f"option {word} is unknown or not simulated; supported:{known}")
        elif word.upper() in TYPES:
            kind = word.upper()
        elif word.upper() != "IN":
            names.append(word)
    if len(names) > 1:
        raise UsageError(f"several queries at once are not simulated; ask for one name, and one of {' '.join(TYPES)}")
    if not re.fullmatch("[0-9]{1,5}", port) or int(port) > 65535:
        raise UsageError(f"invalid port number '{port}'")
    version, found = "9.9.5" if is_old_bind(call) else "9.18.41", "; (1 server found)\n" * bool(server)
    head = f"\n; <<>> DiG {version} <<>> {' '.join(given.words[1:])}\n{found};; global options: +cmd\n"
    head *= "cmd" in flags and "short" not in flags
    ip, kind = await server_address(call, server), kind or ("A" if names else "NS")
    resolver, name = bind_resolver(call, tries=tries, timeout_s=timeout_s, client_port=int(port)), "".join(names) or "."
    try:
        name = name if "search" in flags else f"{name.rstrip('.')}."
        name, answer, by = await first_existing(resolver, name, (kind,), ip)
    except Unresolved:
        out(head + no_server(call))
        return 9
    out("".join(f"{record.data}\n" for record in answer.records) if "short" in flags else
        head + _report(call, flags, name, kind, answer, f"{by}#{DNS_PORT}({server or by})", call.now_ns - begin_ns))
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


def _report(
    call: NetCall, flags: list[str], name: str, kind: str, answer: DnsAnswer, server: str, took_ns: int
) -> str:
    authority, process, is_old = (answer.zone,) if answer.zone else (), call.sockets.process, is_old_bind(call)
    number, when = process.random.below(1 << 16), utc_time(process.wall_ns() // SECOND)
    counts = f"ANSWER: {len(answer.records)}, AUTHORITY: {len(authority)}, ADDITIONAL: {len(answer.extra) + 1}"
    multicast = _MULTICAST if name.endswith(".local.") and not is_old else ""
    cookie = f"; COOKIE: {process.random.bits(64):016x} (echoed)\n" if answer.own and not is_old else ""
    recursion = "" if "ra" in answer.flags else ";; WARNING: recursion requested but not available\n"
    text = ("comments" in flags) * (
        f";; Got answer:\n{multicast};; ->>HEADER<<- opcode: QUERY, status: {answer.code}, id: {number}\n"
        f";; flags: {' '.join(answer.flags)}; QUERY: 1, {counts}\n{recursion}\n"
        f";; OPT PSEUDOSECTION:\n; EDNS: version: 0, flags:; udp: {4096 if is_old else 1232}\n{cookie}"
    )
    sections = {"question": f";{_in_columns(name, ((32, 'IN'), (40, kind)))}", "answer": _section(answer.records),
                "authority": _section(authority), "additional": _section(answer.extra)}
    for title, lines in sections.items():
        if lines and title in flags:
            text += f";; {title.upper()} SECTION:\n{lines}\n" if "comments" in flags else lines
    size = answer.size(name) + _EDNS_BYTES + _COOKIE_BYTES * bool(cookie)
    return text + ("stats" in flags) * (
        f";; Query time: {took_ns // MILLISECOND} msec\n;; SERVER: {server}{' (UDP)' * (not is_old)}\n"
        f";; WHEN: {when:%a %b %d %H:%M:%S} UTC {when.year}\n;; MSG SIZE  rcvd: {size}\n\n"
    )
