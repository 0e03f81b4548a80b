"""tcpdump: its options, and its filters for the packets of a Pod or a machine."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from orrery.kernel import MessageSent
from orrery.userland.network import CaptureRequest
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


Filter = Callable[[Packet], bool]


def parse_filter(words: list[str], resolve: Callable[[str], str] = str) -> Filter:
    """Parses a filter such as `port 6443 and not host cp-1`. It knows and, or, not, host, port, src, dst, tcp, udp.
    `resolve` returns the host of a name or an address. Raises UsageError."""
    waiting = " ".join(words).replace("(", " ( ").replace(")", " ) ").split()
    if not waiting:
        return lambda packet: True
    found = _FilterParser(waiting, resolve).either()
    if waiting:
        raise UsageError("can't parse filter expression: syntax error")
    return found


class _FilterParser:
    def __init__(self, waiting: list[str], resolve: Callable[[str], str]) -> None:
        self._waiting = waiting
        self._resolve = resolve

    def either(self) -> Filter:
        first = self._both()
        while self._waiting and self._waiting[0] in ("or", "||"):
            self._waiting.pop(0)
            first = _joined(any, first, self._both())
        return first

    def _both(self) -> Filter:
        first = self._one()
        while self._waiting and self._waiting[0] not in ("or", "||", ")"):
            if self._waiting[0] in ("and", "&&"):
                self._waiting.pop(0)
            first = _joined(all, first, self._one())
        return first

    def _one(self) -> Filter:
        waiting = self._waiting
        if not waiting:
            raise UsageError("can't parse filter expression: syntax error")
        word = waiting.pop(0)
        if word in ("not", "!"):
            inner = self._one()
            return lambda packet: not inner(packet)
        if word == "(":
            inside = self.either()
            if waiting[:1] != [")"]:
                raise UsageError("can't parse filter expression: syntax error")
            waiting.pop(0)
            return inside
        if word in ("tcp", "udp", "ip"):
            return lambda packet: word in ("ip", "udp" if packet.inner or packet.message.protocol == "dns" else "tcp")
        if word in ("icmp", "arp", "ip6"):
            return lambda packet: False  # the simulation has no such packets
        side = word if word in ("src", "dst") else ""
        if side:
            word = waiting.pop(0) if waiting and waiting[0] in ("host", "port") else "host"
        if word not in ("host", "port") or not waiting:
            raise UsageError(f"can't parse filter expression: syntax error near {word!r}")
        return self._end(word, side, waiting.pop(0))

    def _end(self, what: str, side: str, value: str) -> Filter:
        if what == "host":
            name = self._resolve(value)
            return lambda packet: (side != "dst" and name in (packet.source, *packet.addresses[:1])) or (
                side != "src" and name in (packet.target, *packet.addresses[1:])
            )
        if not value.isdigit():
            raise UsageError(f"unknown port '{value}'")
        port = int(value)
        return lambda packet: (
            (side != "dst" and packet.source_port == port) or (side != "src" and packet.target_port == port)
        )


def _joined(how: Callable[[Iterable[bool]], bool], *parts: Filter) -> Filter:
    return lambda packet: how(part(packet) for part in parts)


@client("-i|--interface= -c= -n -t", harmless="-l -p -s|--snapshot-length=")
async def tcpdump(call: NetCall) -> int:
    given = call.given
    interface = given.last("interface", "eth0")
    if not call.shell.context.files.user.can("NET_RAW"):
        raise UsageError(f"{interface}: You don't have permission to perform this capture on that device")
    if interface not in ("any", *(each.name for each in network_of(call.shell).interfaces())):
        raise UsageError(f"{interface}: No such device exists")
    if given.number("c", 1) < 1:
        raise UsageError(f"invalid packet count {given.last('c')}")
    if len(given.all("t")) > 1:
        raise UsageError("other formats of the time (-tt) are not simulated")
    asked = CaptureRequest(interface, "n" in given, given.rest, given.number("c", 0), "t" not in given)
    await call.sockets.capture(asked, call.io.out, call.io.err)
    return 0
