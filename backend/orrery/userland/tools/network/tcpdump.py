"""tcpdump: its options, and its filters for the packets of a Pod or a machine."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace

from orrery.kernel import MessageSent
from orrery.userland.dns import NXDOMAIN, REFUSED, SERVFAIL, DnsAnswer, DnsQuery, DnsRecord, question_size
from orrery.userland.network import PORT_NAMES, CaptureRequest
from orrery.userland.options import UsageError
from orrery.userland.tools.network.client import NetCall, client, network_of


@dataclass(frozen=True, slots=True)
class Packet:
    """A message on an interface, with its ports, and hosts by name. ``addresses``: its source and destination, if
    these are not the hosts'. ``inner``: the Pod's packet in one of the overlay."""

    source: str
    target: str
    source_port: int
    target_port: int
    message: MessageSent
    addresses: tuple[str, ...] = ()
    inner: Packet | None = None

    @property
    def protocols(self) -> tuple[str, str]:
        """Its network and transport protocol. A refused query is answered with ICMP."""
        is_six = self.inner is None and ":" in "".join(self.addresses)
        is_dns = self.message.protocol == "dns"
        transport = "udp" if self.inner else "tcp" if not is_dns else "icmp" if self.message.body is None else "udp"
        return "ip6" if is_six else "ip", transport


Filter = Callable[[Packet], bool]
_SYNTAX_ERROR = "can't parse filter expression: syntax error"
_CODES = {NXDOMAIN: " NXDomain", SERVFAIL: " ServFail", REFUSED: " Refused"}
_MAX_WORDS = 200
_QUALIFIERS = ("host", "port", "src", "dst")
_NOT_SIMULATED = re.compile(r"net|portrange|ether|proto|vlan|sctp|less|greater|len|(in|out)bound|\w+cast|icmp6|.*\[.*")


def parse_filter(words: list[str], resolve: Callable[[str], str] = str) -> Filter:
    """Parses a filter such as `port 6443 and not host cp-1`. It knows and, or, not, host, port, src, dst, tcp, udp.
    `resolve` returns the host of a name or an address. Raises UsageError."""
    waiting = " ".join(words).replace("(", " ( ").replace(")", " ) ").split()
    if not waiting:
        return lambda packet: True
    if len(waiting) > _MAX_WORDS:
        raise UsageError(f"filters of more than {_MAX_WORDS} words are not simulated")
    if word := next(filter(_NOT_SIMULATED.fullmatch, waiting), ""):
        raise UsageError(f"'{word}' in a filter is not simulated; supported: host port src dst tcp udp ip ip6")
    found = _FilterParser(waiting, resolve).expression()
    if waiting:
        raise UsageError(_SYNTAX_ERROR)
    return found


class _FilterParser:
    def __init__(self, waiting: list[str], resolve: Callable[[str], str]) -> None:
        self._waiting = waiting
        self._resolve = resolve
        self._last = ("", "", "")  # protocol, side, and host or port: `port 53 or 80` repeats them

    def _take(self, *words: str) -> str:
        """The next word if it is one of these, else ""."""
        return self._waiting.pop(0) if self._waiting and self._waiting[0] in words else ""

    def expression(self, *, negated: bool = False) -> Filter:
        """`and` binds no more strongly than `or`."""
        found = self._one(negated=negated)
        while word := self._take("and", "&&", "or", "||"):
            found = _joined(all if word in ("and", "&&") else any, found, self._one(negated=negated))
        return found

    def _one(self, *, negated: bool) -> Filter:
        if self._take("not", "!"):
            inner = self._one(negated=not negated)
            return lambda packet: not inner(packet)
        if self._take("("):
            inside = self.expression(negated=negated)
            if not self._take(")"):
                raise UsageError(_SYNTAX_ERROR)
            return inside
        protocol = self._take("tcp", "udp", "ip", "ip6", "icmp", "arp")
        if protocol in ("icmp", "arp") and not negated:
            raise UsageError(f"{protocol} is not simulated; ping sends TCP packets to port 7 instead")
        side, what = self._take("src", "dst"), self._take("host", "port")
        if protocol and not side and not what:
            return lambda packet: protocol in packet.protocols
        if side or what:
            self._last = protocol, side, what or "host"
        protocol, side, what = self._last
        if not what or not self._waiting or self._waiting[0] in (*_QUALIFIERS, "and", "or", "(", ")"):
            raise UsageError(_SYNTAX_ERROR)
        return _joined(all, self._end(what, side, self._waiting.pop(0)), lambda one: protocol in ("", *one.protocols))

    def _end(self, what: str, side: str, value: str) -> Filter:
        if what == "host":
            name = self._resolve(value)
            return lambda packet: (side != "dst" and name in (packet.source, *packet.addresses[:1])) or (
                side != "src" and name in (packet.target, *packet.addresses[1:])
            )
        number = next((number for number, name in PORT_NAMES.items() if name == value), value)
        if not re.fullmatch("[0-9]{1,9}", number):
            raise UsageError(f"unknown port '{value}'")
        if (port := int(number)) > 65535:
            raise UsageError(f"illegal port number {port} > 65535")
        return lambda packet: "icmp" not in packet.protocols and (
            (side != "dst" and packet.source_port == port) or (side != "src" and packet.target_port == port)
        )


def _joined(how: Callable[[Iterable[bool]], bool], *parts: Filter) -> Filter:
    return lambda packet: how(part(packet) for part in parts)


def dns_lines(number: int, query: DnsQuery, answer: DnsAnswer | None = None) -> list[str]:
    """What tcpdump says about a query, or about its answer: one packet for each type, with ids from ``number`` on."""
    lines = []
    for place, kind in enumerate(query.types):
        own_id = (number + place) % (1 << 16)
        if answer is None:
            lines.append(f"{own_id}+ {kind}? {query.name} ({question_size(query.name)})")
            continue
        records = tuple(one for one in answer.records if one.type in (kind, "CNAME") or kind == "ANY")
        part = replace(answer, records=records, zone=None if records else answer.zone)
        flags = _CODES.get(answer.code, "") + "*" * answer.own + "-" * ("ra" not in answer.flags)
        counts = f"{len(records)}/{int(part.zone is not None)}/{len(answer.extra)}"
        words = (f"{own_id}{flags}", counts, ", ".join(map(_record_text, records)), f"({part.size(query.name)})")
        lines.append(" ".join(filter(None, words)))
    return lines


def _record_text(record: DnsRecord) -> str:
    if record.type == "SRV":
        priority, weight, port, target = record.data.split()
        return f"SRV {target}:{port} {priority} {weight}"
    return "SOA" if record.type == "SOA" else f"{record.type} {record.data}"


@client("-i|--interface= -c= -n -t", harmless="-l -p -s|--snapshot-length=", diagnostics="-v -e -A -x -X")
async def tcpdump(call: NetCall) -> int:
    given = call.given
    interface = given.last("interface", "eth0")
    if not call.shell.context.files.user.can("NET_RAW"):
        raise UsageError(f"{interface}: You don't have permission to perform this capture on that device")
    if interface not in ("any", *(each.name for each in network_of(call.shell).interfaces())):
        raise UsageError(f"{interface}: No such device exists\n(No such device exists)")
    if given.number("c", 1) < 1:
        raise UsageError(f"invalid packet count {given.last('c')}")
    if len(given.all("t")) > 1:
        raise UsageError("other time formats (-tt) are not simulated")
    asked = CaptureRequest(interface, "n" in given, given.rest, given.number("c", 0), "t" not in given)
    await call.sockets.capture(asked, call.io.out, call.io.err)
    return 0
