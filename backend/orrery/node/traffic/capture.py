"""What tcpdump prints: every simulated message that leaves or reaches a host or a Pod, as it happens.

The simulation does not split messages into packets: each message is one line, with the length of its body as JSON. The
content is hidden where a real connection uses TLS.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from ipaddress import ip_address

from orrery.kernel import SECOND, Event, Host, MessageDropped, MessageReceived, MessageSent, RpcError, TraceEvent, sleep
from orrery.kernel.bounded import BoundedDict
from orrery.kernel.trace import json_of
from orrery.machinery.ip_families import without_port
from orrery.machinery.portable import address_text, utc_time
from orrery.node.traffic.network import PodNetwork
from orrery.node.traffic.wire import ephemeral, ports
from orrery.userland.dns import DNS_PORT, DnsAnswer, DnsQuery, question_size
from orrery.userland.http import Segment
from orrery.userland.network import PORT_NAMES, CaptureRequest
from orrery.userland.options import UsageError
from orrery.userland.tools.network.tcpdump import Packet, dns_lines, parse_filter

BRIDGE, TUNNEL = "cni0", "flannel.1"
_TCP = {"syn": "S", "syn-ack": "S.", "fin": "F.", "reset": "R"}
_BATCH_NS = SECOND // 4
_MAX_KEPT = 5_000
_ICMP_BYTES = 36  # its own header, and those of the refused packet
_VXLAN_PORT = 8472
_VXLAN = "OTV, flags [I] (0x08), overlay 0, instance 1"  # tcpdump knows this port by an older protocol


class PacketCapture:
    """``pod_ip``: only this Pod's packets; "" for all of the host. Raises UsageError."""

    def __init__(self, host: Host, pods: PodNetwork, asked: CaptureRequest, pod_ip: str) -> None:
        self._kernel = host.kernel
        self._host = host.name
        self._pods, self._pod_ip = pods, pod_ip
        self._interface, self._numeric, words, self._most, self._has_times = asked
        self._keeps = parse_filter(words, self._resolve)
        self._coming: dict[int, Packet] = {}  # messages in flight to this host
        self._sent: dict[tuple[str, str, int, str, int], int] = {}  # bytes so far, by direction
        self._queries = BoundedDict[int, DnsQuery](_MAX_KEPT)  # the latest, by call
        self._count, self._lines, self._has_lines = 0, list[str](), Event(host.kernel)

    @property
    def _has_enough(self) -> bool:
        return 0 < self._most <= self._count

    async def run(self, out: Callable[[str], object], err: Callable[[str], object], *, in_batches: bool) -> None:
        """``in_batches``: the output is traffic, too, so that each single line would cause more."""
        is_any = self._interface == "any"
        kind = "LINUX_SLL2 (Linux cooked v2)" if is_any else "EN10MB (Ethernet)"
        err("tcpdump: data link type LINUX_SLL2\n" * is_any + (
            "tcpdump: verbose output suppressed, use -v[v]... for full protocol decode\n"
            f"listening on {self._interface}, link-type {kind}, snapshot length 262144 bytes\n"
        ))
        stop = self._kernel.trace.subscribe(self._on_event)
        try:
            while not self._has_enough or self._lines:
                await (sleep(_BATCH_NS) if in_batches else self._has_lines.wait())
                self._has_lines.clear()
                text, self._lines = "".join(self._lines), []
                if text:
                    out(text)
        finally:
            stop()
            packets = f"{self._count} {'packet' if self._count == 1 else 'packets'}"
            err(f"{packets} captured\n{packets} received by filter\n0 packets dropped by kernel\n")

    def _resolve(self, name: str) -> str:
        """The name of a machine, or another address."""
        try:
            return self._kernel.network.resolve(name).name
        except RpcError:
            try:
                return address_text(ip_address(name))
            except ValueError:
                hint = "; cluster DNS names are not simulated in filters" * bool(self._pod_ip)
                raise UsageError(f"unknown host '{name}'{hint}") from None

    def _on_event(self, event: TraceEvent) -> None:
        kind = type(event)
        if kind is MessageSent:
            self._on_sent(event)  # type: ignore[arg-type]
        elif kind is MessageReceived:
            packet = self._coming.pop(event.message, None)  # type: ignore[attr-defined]
            if packet is not None:
                self._pass(packet, "In")
        elif kind is MessageDropped:
            self._coming.pop(event.message, None)  # type: ignore[attr-defined]

    def _on_sent(self, message: MessageSent) -> None:
        source, target = message.source.partition("/")[0], message.target.partition("/")[0]
        if self._host not in (source, target):
            return
        if isinstance(message.body, DnsQuery):
            self._queries[message.call] = message.body
        elif message.protocol == "dns" and message.call not in self._queries:
            return  # it was asked before the capture began
        ends = [self._kernel.find_process(component) for component in (message.source, message.target)]
        packet = Packet(source, target, *ports(message, *ends), message, self._addresses(message))
        if self._pod_ip and self._pod_ip not in packet.addresses:
            return
        if source == target and not self._pod_ip:
            self._show(packet, "In", BRIDGE if self._pod_owners(packet) else "lo")
        elif source == self._host:
            self._pass(packet, "Out")
        elif len(self._coming) < _MAX_KEPT:
            self._coming[message.message] = packet

    def _addresses(self, message: MessageSent) -> tuple[str, ...]:
        """Source and destination in the network of Pods; none for a message between components."""
        if isinstance(message.body, Segment):
            return without_port(message.body.source), without_port(message.body.destination)
        if message.protocol != "dns":
            return ()
        way = 1 if message.part == "request" else -1
        client, server = (self._address(message.source), self._address(message.target))[::way]
        if client == self._pod_ip:  # a Pod sees the address that it has asked, not the endpoint behind it
            server = self._queries[message.call].server
        return (client, server)[::way]

    def _address(self, component: str) -> str:
        host, _, name = component.partition("/")
        node = self._pods.nodes.get(host)
        there = node.machine.every() if node is not None else ()
        return next((each.ip for each in there if each.launch.pod == name.partition(":")[0]), self._name(host))

    def _pod_owners(self, packet: Packet) -> list[str]:
        """The nodes of the Pods at the packet's ends."""
        is_tcp = isinstance(packet.message.body, Segment)
        owners = (self._pods.owner_of(address) for address in packet.addresses if address and is_tcp)
        return [owner.name for owner in owners if owner is not None]

    def _pass(self, packet: Packet, direction: str) -> None:
        """Shows a packet to or from another host on each interface that it passes."""
        if self._pod_ip:
            source, target = packet.addresses
            self._show(packet, "In" if target == self._pod_ip else "Out", "lo" if source == target else "eth0")
            return
        owners, seen = self._pod_owners(packet), [(packet, "eth0")]
        if owners and self._pods.overlay and packet.source in self._pods.nodes and packet.target in self._pods.nodes:
            port = ephemeral(f"{packet.source}:{packet.source_port}", f"{packet.target}:{packet.target_port}")
            outer = replace(packet, source_port=port, target_port=_VXLAN_PORT, inner=packet)
            seen = [(outer, "eth0"), (packet, TUNNEL)]
        if self._host in owners and self._interface == BRIDGE:
            seen = [(packet, BRIDGE)]
        for each, interface in seen if direction == "In" else reversed(seen):
            self._show(each, direction, interface)

    def _show(self, packet: Packet, direction: str, interface: str) -> None:
        if self._has_enough or self._interface not in ("any", interface) or not self._keeps(packet):
            return
        wall_ns = self._kernel.hosts[self._host].wall_ns()
        when = utc_time(wall_ns // SECOND)
        where = f"{interface:<5} {direction:<3} " if self._interface == "any" else ""
        stamp = f"{when:%H:%M:%S}.{wall_ns % SECOND // 1000:06d} " * self._has_times
        for text in self._described(packet, interface)[: self._most - self._count if self._most else None]:
            self._count += 1
            self._lines.append(f"{stamp}{where}{self._ends(packet)}: {text}\n")
        self._has_lines.set()

    def _described(self, packet: Packet, interface: str) -> list[str]:
        """One text for each real packet that the message stands for."""
        message, inner = packet.message, packet.inner
        if inner is not None:
            return [f"{_VXLAN}\n{self._ends(inner)}: {text}" for text in self._described(inner, interface)]
        if message.protocol != "dns":
            return [self._segment(packet, interface)]
        if (query := self._queries.get(message.call)) is None:
            return []
        if message.body is None:
            length = _ICMP_BYTES + question_size(query.name)
            return [f"ICMP {packet.addresses[0]} udp port {self._port(DNS_PORT)} unreachable, length {length}"]
        return dns_lines(message.call * 64021, query, message.body if isinstance(message.body, DnsAnswer) else None)

    def _segment(self, packet: Packet, interface: str) -> str:
        message = packet.message
        length = 0 if message.body is None else len(json_of(message.body))
        if message.part in _TCP:
            length = 0
        there = (interface, packet.source, packet.source_port, packet.target, packet.target_port)
        back = (interface, packet.target, packet.target_port, packet.source, packet.source_port)
        begin = self._sent.get(there, 1)
        if message.part == "syn":
            self._sent[there] = self._sent[back] = 1
            return f"Flags [S], seq {message.message * 64021 % (1 << 32)}, win 64240, length 0"
        if message.part == "syn-ack":
            return f"Flags [S.], seq {message.message * 64021 % (1 << 32)}, ack 1, win 65160, length 0"
        self._sent[there] = begin + length
        flags = _TCP.get(message.part, "P." if length else ".")
        sequence = f"seq {begin}:{begin + length}, " if length else f"seq {begin}, " if flags != "." else ""
        return f"Flags [{flags}], {sequence}ack {self._sent.get(back, 1)}, win 502, length {length}"

    def _ends(self, packet: Packet) -> str:
        own = packet.addresses if packet.inner is None else ()
        source, target = own or (self._name(packet.source), self._name(packet.target))
        family, transport = packet.protocols
        if transport != "icmp":
            source, target = f"{source}.{self._port(packet.source_port)}", f"{target}.{self._port(packet.target_port)}"
        return f"{family.upper()} {source} > {target}"

    def _port(self, port: int) -> str:
        return str(port) if self._numeric else PORT_NAMES.get(str(port), str(port))

    def _name(self, host: str) -> str:
        return self._kernel.hosts[host].ip if self._numeric and host in self._kernel.hosts else host
