"""The network: datagrams that may be lost, and connections that are reliable while the link works. Both keep their
order.

A connection behaves like TCP where it is visible: opening takes a round trip, a lost frame is sent again after a
timeout that doubles and delays those behind it, an ended process closes or resets its connections, and a failed host
sends nothing. Sizes and bandwidth are not simulated here; image pulls, which transfer much data, calculate their
duration.
"""
from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import dataclass
from typing import TYPE_CHECKING, NamedTuple

from orrery.kernel.connection import Certificate, Connection, End
from orrery.kernel.events import LinkChanged, Message, MessageDropped, MessageReceived
from orrery.kernel.link import HOST_DOWN, LINK_CUT, LOOPBACK, OUTSIDE, Link, LinkProfile
from orrery.kernel.tasks import Event, TimeoutExpired, timeout
from orrery.kernel.trace import Cause
from orrery.kernel.units import SECOND

if TYPE_CHECKING:
    from orrery.kernel.host import Host
    from orrery.kernel.kernel import Kernel
    from orrery.kernel.process import Process

_SYN_RETRY_NS = 1 * SECOND

# Most events are messages: setting their fields one by one takes half the time of a constructor with keywords.
_new = object.__new__
_new_tuple = tuple.__new__


class RpcError(Exception):
    """A call that its peer did not answer."""


class ConnectionRefused(RpcError):
    """Nothing listens at that port."""


class ConnectionReset(RpcError):
    """The connection broke before the answer; the call may or may not have been carried out."""


class Unreachable(RpcError):
    """No connection could be opened in time."""


class DeadlineExceeded(RpcError):
    """There was no answer in time; the call may or may not have been carried out."""


class Address(NamedTuple):
    """A host's name, alias or IP address, and a port."""

    host: str
    port: int


@dataclass(frozen=True, slots=True)
class PortListener:
    """The process at a port, with its handler for datagrams or connections. `addresses`: those that it has bound, for
    listings; none: all."""

    process: Process
    handler: Callable[[Message], object] | None
    acceptor: Callable[[End], object] | None
    addresses: tuple[str, ...] = ()


class Network:
    """All hosts, links and messages."""

    def __init__(self, kernel: Kernel) -> None:
        self.kernel = kernel
        self._names: dict[str, Host] = {}
        self._links: dict[tuple[str, str], Link] = {}
        self._faulty: dict[str, dict[str, None]] = {}  # by host: the other ends of its links that have a fault
        self._profiles: dict[tuple[str, str], LinkProfile] = {}
        self.default_profile = LinkProfile()
        self._messages = 0
        self._calls = 0
        self._connections = 0
        self._random = kernel.stream("network")

    # -- names

    def register(self, host: Host) -> None:
        for name in (host.name, host.ip):
            if name in self._names:
                raise ValueError(f"{name} is taken by host {self._names[name].name}")
            self._names[name] = host

    def alias(self, name: str, host: str) -> None:
        """A further DNS name of a host."""
        self._names[name] = self._names[host]

    def names(self) -> dict[str, list[str]]:
        """The names of every host, its own name first."""
        found: dict[str, list[str]] = {name: [name] for name in self.kernel.hosts}
        for name, host in self._names.items():
            if name not in (host.name, *host.ips):
                found[host.name].append(name)
        return found

    def resolve(self, name: str) -> Host:
        host = self._names.get(name)
        if host is None:
            raise Unreachable(f"lookup {name}: no such host")
        return host

    # -- links

    def link(self, a: str, b: str) -> Link:
        """The link between two hosts, by their names."""
        key = (a, b) if a <= b else (b, a)
        link = self._links.get(key)
        if link is None:
            for name in key:
                if name not in self.kernel.hosts:
                    raise KeyError(f"there is no host {name!r}")
            link = self._links[key] = Link(*key, self._profiles.get(key) or self._usual(*key))
        return link

    def faulty_link(self, a: str, b: str) -> Link | None:
        """The link between two hosts, if it has a fault. For observers: `link` counts as a use."""
        link = self._links.get((a, b) if a <= b else (b, a))
        return None if link is None or link.healthy else link

    def faulty_peers(self, host: str) -> Collection[str]:
        """The hosts whose link to this one has a fault."""
        return self._faulty.get(host, ())

    def set_profile(self, a: str, b: str, profile: LinkProfile) -> None:
        self._profiles[(a, b) if a <= b else (b, a)] = profile
        self.link(a, b).profile = profile

    def links(self) -> list[Link]:
        """All links used or changed so far, in order of first use."""
        return list(self._links.values())

    def cut(self, a: str, b: str, *, one_way: bool = False, by: str = "") -> None:
        """Block all messages from a to b, and back unless it is one-way. `by` identifies the cut, which lasts until
        that one is removed."""
        link = self.link(a, b)
        for sender in (a,) if one_way else (a, b):
            link.cut[sender] = (*(other for other in link.cut.get(sender, ()) if other != by), by)
        self._changed(link)

    def join(self, a: str, b: str, *, by: str | None = None) -> None:
        """Remove the cut of that name, or all; the link stays slow or lossy."""
        link = self.link(a, b)
        left = {sender: tuple(o for o in others if by is not None and o != by) for sender, others in link.cut.items()}
        link.cut = {sender: others for sender, others in left.items() if others}
        self._changed(link)

    def heal(self, a: str, b: str) -> None:
        """Remove all faults of a link; messages no longer wait behind those sent while it was slow."""
        link = self.link(a, b)
        link.cut, link.slow_ns, link.drop = {}, 0, 0.0
        link.latest_ns.clear()
        self._changed(link)

    def slow(self, a: str, b: str, extra_ns: int) -> None:
        link = self.link(a, b)
        if extra_ns < link.slow_ns:
            link.latest_ns.clear()
        link.slow_ns = extra_ns
        self._changed(link)

    def drop(self, a: str, b: str, probability: float) -> None:
        link = self.link(a, b)
        link.drop = probability
        self._changed(link)

    def _usual(self, a: str, b: str) -> LinkProfile:
        if a == b:
            return LOOPBACK
        if "outside" in (self.kernel.hosts[a].role, self.kernel.hosts[b].role):
            return OUTSIDE
        return self.default_profile

    def _changed(self, link: Link) -> None:
        for end, other in ((link.a, link.b), (link.b, link.a)):
            if link.healthy:
                self._faulty.get(end, {}).pop(other, None)
            else:
                self._faulty.setdefault(end, {})[other] = None
        number = self.kernel.trace.emit(
            LinkChanged(
                source=f"{link.a}|{link.b}", a=link.a, b=link.b, cut_a_to_b=link.is_cut(link.a),
                cut_b_to_a=link.is_cut(link.b), slow_ns=link.slow_ns, drop=link.drop,
            )
        )
        self.kernel.fault_causes.note(f"{link.a}|{link.b}", 0 if link.healthy else number)

    # -- messages

    def listen(
        self, process: Process, port: int, *, handler: Callable[[Message], object] | None = None,
        acceptor: Callable[[End], object] | None = None,
    ) -> None:
        listeners = process.host.listeners
        taken = listeners.get(port)
        if taken is not None and taken.process is not process:
            raise OSError(f"bind: address already in use: {process.host.name}:{port} ({taken.process.name})")
        if taken is not None:  # datagrams and connections may share a port
            handler, acceptor = handler or taken.handler, acceptor or taken.acceptor
        listeners[port] = PortListener(process, handler, acceptor)

    def next_call(self) -> int:
        self._calls += 1
        return self._calls

    def make(
        self, source: str, target: str, protocol: str, kind: str, body: object, quiet: bool, part: str,
        call: int = 0,
    ) -> Message:
        """A message that leaves now, under the present cause; its sender sets `arrives_ns`. Both ends are processes or
        other senders and receivers of a host."""
        kernel = self.kernel
        message = _new(Message)
        message.id = 0
        message.time_ns = kernel.now_ns
        message.flow, message.parent = kernel.cause
        message.source = source
        message.message = self._messages = self._messages + 1
        message.target = target
        message.protocol = protocol
        message.kind = kind
        message.part = part
        message.call = call
        message.quiet = quiet
        message.body = body
        return message

    def latency_ns(self, link: Link) -> int:
        """A random latency for the next message."""
        profile = link.profile
        jitter_ns = profile.jitter_ns
        if not jitter_ns:
            return profile.latency_ns + link.slow_ns
        width, bits = jitter_ns.bit_length(), self._random.bits
        draw = bits(width)
        while draw >= jitter_ns:  # as in `RandomStream.below`
            draw = bits(width)
        return profile.latency_ns + link.slow_ns + draw

    def lets_pass(self, link: Link, sender: str) -> bool:
        if not link.cut and not link.drop:
            return True
        return not link.is_cut(sender) and not (link.drop and self._random.chance(link.drop))

    def send(self, process: Process, to: Address, protocol: str, kind: str, body: object, quiet: bool) -> None:
        """Send a single datagram. For many, keep a `Process.datagrams`."""
        process.datagrams(to).send(protocol, kind, body, quiet=quiet)

    def trace_sent(self, message: Message) -> None:
        """Trace a message that leaves its sender. The kernel's own senders do the same without this call."""
        if self.kernel.trace.enabled:
            self.kernel.trace.hand_on(message)

    def trace_received(self, message: Message) -> None:
        """Trace the arrival; it becomes the cause of what the receiver does next."""
        kernel = self.kernel
        trace = kernel.trace
        if not trace.enabled:
            kernel.cause = _new_tuple(Cause, (message.flow, message.id or message.parent))
            return
        event = _new(MessageReceived)
        event.time_ns = kernel.now_ns
        event.flow = message.flow
        event.parent = message.id or message.parent
        event.source = message.target
        event.message = message.message
        kernel.cause = _new_tuple(Cause, (message.flow, trace.hand_on(event)))

    def trace_dropped(self, message: Message, where: str, reason: str, event: int = 0) -> None:
        """`event` is the cause, if it is known."""
        trace = self.kernel.trace
        if trace.enabled:
            self.kernel.fault_causes.message_lost(message, event)
            trace.emit(MessageDropped(source=message.source, message=message.message, where=where, reason=reason))
            self.kernel.cause = message.cause

    def post(
        self, host: Host, target: Host, message: Message, deliver: Callable[[Message, Host], object]
    ) -> None:
        """Send a message between two hosts: it is delivered once, or dropped."""
        link = self.link(host.name, target.name)
        delay_ns = self.put_on_link(message, link, host.name)
        if self.lets_pass(link, host.name):
            self.kernel.push(delay_ns, self._arrive, (message, link, host.name, target, deliver))
        else:
            self.lose(message, link, host.name, delay_ns)

    def put_on_link(self, message: Message, link: Link, sender: str) -> int:
        """Trace a message that leaves its host; returns how long it takes. Messages stay in order: a delayed message
        also delays those behind it."""
        kernel, latest_ns = self.kernel, link.latest_ns
        arrives_ns = kernel.now_ns + self.latency_ns(link)
        if sender in latest_ns and arrives_ns < latest_ns[sender]:
            arrives_ns = latest_ns[sender]
        message.arrives_ns = latest_ns[sender] = arrives_ns
        if kernel.trace.enabled:
            kernel.trace.hand_on(message)
        return arrives_ns - kernel.now_ns

    def lose(self, message: Message, link: Link, sender: str, delay_ns: int) -> None:
        """The link does not let a message pass: it gets half way."""
        self.kernel.push(delay_ns // 2, self._vanish, (message, link.reason_of_loss(sender)))

    def _vanish(self, argument: tuple[Message, str]) -> None:
        self.trace_dropped(argument[0], "link", argument[1])

    def _arrive(self, argument: tuple[Message, Link, str, Host, Callable[[Message, Host], object]]) -> None:
        message, link, sender, target, deliver = argument
        if self.reaches(message, link, sender, target):
            deliver(message, target)

    def reaches(self, message: Message, link: Link, sender: str, target: Host) -> bool:
        """Whether a message arrives at a host; if not, its loss is traced."""
        if link.cut and link.is_cut(sender):
            self.trace_dropped(message, "link", LINK_CUT)
        elif not target.up:
            self.trace_dropped(message, "target", HOST_DOWN)
        else:
            return True
        return False

    # -- connections

    async def connect(
        self, process: Process, to: Address, timeout_ns: int, certificate: Certificate | None = None
    ) -> End:
        """Open a connection: a SYN is answered by a SYN-ACK or a reset, and is repeated after 1, 3, 7 … seconds."""
        target = self.resolve(to.host)
        attempt = _Attempt(self, process, to, target, certificate)
        cause = self.kernel.cause
        try:
            with timeout(self.kernel, timeout_ns):
                attempt.send_syn(_SYN_RETRY_NS)
                await attempt.settled.wait()
        except TimeoutExpired:
            process.shut_out = self.kernel.fault_causes.between(process.host, target)
            self.kernel.fault_causes.attribute_to(process.shut_out)
            raise Unreachable(f"dial tcp {target.ip}:{to.port}: i/o timeout") from None
        finally:
            attempt.over = True
        self.kernel.cause = cause
        if attempt.end is None:
            process.shut_out = attempt.refused_by
            self.kernel.fault_causes.attribute_to(process.shut_out)
            raise ConnectionRefused(f"dial tcp {target.ip}:{to.port}: connect: connection refused")
        process.shut_out = 0
        return attempt.end

    def next_connection(self) -> int:
        self._connections += 1
        return self._connections

    def forget(self, process: Process, *, silent: bool) -> None:
        """A process ended: close its ports and, unless its host is down, notify its peers."""
        listeners = process.host.listeners
        for port in [p for p, listener in listeners.items() if listener.process is process]:
            del listeners[port]
            process.host.closed[port] = self.kernel.cause.parent
        for end in list(process.ends.values()):
            end.abandon(silent=silent)


class _Attempt:
    """One attempt to open a connection."""

    __slots__ = ("_certificate", "_network", "_process", "_target", "_to", "end", "over", "refused_by", "settled")

    def __init__(
        self, network: Network, process: Process, to: Address, target: Host, certificate: Certificate | None
    ) -> None:
        self._network = network
        self._certificate = certificate
        self._process = process
        self._to = to
        self._target = target
        self.settled = Event(network.kernel)
        self.end: End | None = None
        self.refused_by = 0  # the event of the refusal's arrival
        self.over = False

    def send_syn(self, retry_ns: int) -> None:
        if self.over or not self._process.alive:
            return
        listener = self._target.listeners.get(self._to.port)
        destination = listener.process.id if listener else self._target.name
        syn = self._network.make(self._process.id, destination, "tcp", "SYN", None, True, "syn")
        self._network.post(self._process.host, self._target, syn, self._at_target)
        self._network.kernel.push(retry_ns, self.send_syn, 2 * retry_ns)

    def _at_target(self, syn: Message, target: Host) -> None:
        network = self._network
        network.trace_received(syn)
        listener = target.listeners.get(self._to.port)
        if self.over or self.settled.is_set():
            return
        if listener is None or listener.acceptor is None:
            network.kernel.fault_causes.attribute_to(target.closed.get(self._to.port, 0))
            reset = network.make(syn.target, self._process.id, "tcp", "RST", None, True, "reset")
            network.post(target, self._process.host, reset, self._refused)
            return
        answer = network.make(listener.process.id, self._process.id, "tcp", "SYN-ACK", None, True, "syn-ack")
        network.post(target, self._process.host, answer, self._established)

    def _refused(self, reset: Message, host: Host) -> None:
        self._network.trace_received(reset)
        self.refused_by = self._network.kernel.cause.parent
        self.settled.set()

    def _established(self, answer: Message, host: Host) -> None:
        network = self._network
        network.trace_received(answer)
        if self.over or self.settled.is_set() or not self._process.alive:
            return
        listener = self._target.listeners.get(self._to.port)
        if listener is None or listener.acceptor is None:
            self.settled.set()  # the listener is gone: refused
            return
        connection = Connection(network, self._process, listener.process, self._certificate)
        self.end = connection.client
        connection.accept(listener.acceptor)
        self.settled.set()

