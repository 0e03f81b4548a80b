"""A connection and its two ends: frames arrive in order and are sent again when lost, until one side gives up."""
from __future__ import annotations

from bisect import insort
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, NamedTuple

from orrery.kernel.events import Message, MessageDelayed
from orrery.kernel.link import HOST_DOWN, LINK_CUT
from orrery.kernel.localized import localized
from orrery.kernel.units import MILLISECOND, SECOND

if TYPE_CHECKING:
    from orrery.kernel.link import Link
    from orrery.kernel.network import Network
    from orrery.kernel.process import Process

RTO_FIRST_NS = 200 * MILLISECOND  # the minimum retransmission timeout of Linux
MAX_RTO_NS = 8 * SECOND
GIVE_UP_NS = 60 * SECOND  # TCP_USER_TIMEOUT: the connection ends if data is not acknowledged within this time

_WAITS = localized("queued behind a lost message")
_CLOSED = localized("connection closed")


class Certificate(NamedTuple):
    """The identity that a process shows when it connects: its name and other valid names, and the authority that signed
    them. Servers check ``pem``, the X.509 certificate itself. ``trusted``: the authorities, as PEM, with which the
    process checks the server; "" if it does not. Nothing is encrypted."""

    common_name: str
    authority: str
    organisations: tuple[str, ...] = ()
    names: tuple[str, ...] = ()  # hosts and addresses that it is valid for
    pem: str = ""
    trusted: str = ""


class Connection:
    """The two ends belong to two processes and to the current boot of their hosts: a rebooted host does not know it."""

    __slots__ = ("client", "server")

    def __init__(
        self, network: Network, client: Process, server: Process, certificate: Certificate | None = None
    ) -> None:
        number = network.next_connection()
        self.client = End(network, number, client)
        self.client.certificate = certificate or client.certificate
        self.server = End(network, number, server)
        self.client.peer, self.server.peer = self.server, self.client

    def accept(self, acceptor: Callable[[End], object]) -> None:
        process = self.server.process
        if process.frozen is not None:
            process.frozen.append((acceptor, self.server))
        else:
            process.guard(acceptor, self.server)


class End:
    """One side of a connection, and the direction away from it.

    `on_frame` is called with each message that arrives, in order, under its cause; `on_close` once, with an error's
    text, when the peer or the link ended the connection. `certificate` is what this side has shown.
    """

    __slots__ = ("_backlog", "_boots", "_busy_until_ns", "_link", "_network", "_rto_ns", "_stalled_since_ns",
                 "awaits", "certificate", "number", "on_close", "on_frame", "onward", "open", "peer", "process")

    def __init__(self, network: Network, number: int, process: Process) -> None:
        self._network = network
        self.number = number
        self.process = process
        self.certificate = process.certificate
        self.peer: End
        self.open = True
        self.on_frame: Callable[[Message], object] = _ignore
        self.on_close: Callable[[str], object] = _ignore
        self.awaits: Callable[[], bool] | None = None  # for remote calls: whether one is waiting for its answer
        self.onward: End | None = None  # at a proxy: its connection to the server for this client
        self._backlog: list[Message] = []
        self._busy_until_ns = 0
        self._stalled_since_ns: int | None = None
        self._rto_ns = RTO_FIRST_NS
        self._boots = process.host.boots
        self._link: Link | None = None  # to the peer's host, once it is used
        process.ends[number] = self

    def transmit(
        self, protocol: str, kind: str, body: object, *, part: str, call: int = 0, quiet: bool = False
    ) -> None:
        """Send a frame to the other side. Has no effect on a closed end.

        Every message passes through here and `_arrive`, so the common case comes first and calls nothing.
        """
        process = self.process
        if not self.open or not process.alive:
            return
        network = self._network
        kernel = network.kernel
        message = network.make(process.id, self.peer.process.id, protocol, kind, body, quiet, part, call)
        link = self._link or self.link
        arrives_ns = kernel.now_ns + network.latency_ns(link)  # in order, as in `_arrival_ns`
        if arrives_ns <= self._busy_until_ns:
            arrives_ns = self._busy_until_ns + 1
        message.arrives_ns = self._busy_until_ns = arrives_ns
        if kernel.trace.enabled:
            kernel.trace.hand_on(message)
        if self._stalled_since_ns is not None:
            self._backlog.append(message)
            self._delayed(message, _WAITS)
        elif (not link.cut and not link.drop) or network.lets_pass(link, process.host.name):
            kernel.push(arrives_ns - kernel.now_ns, self._arrive, message)
        else:
            self._stall(message, link.reason_of_loss(process.host.name))

    def forward(self, message: Message) -> None:
        """Forward a message from another connection, as a proxy does."""
        self.transmit(
            message.protocol, message.kind, message.body, part=message.part, call=message.call, quiet=message.quiet
        )

    def close(self) -> None:
        """Close the connection; the other side notices after all earlier frames."""
        if self.open:
            self.transmit("tcp", "FIN", None, part="fin", quiet=True)
            self._discard(localized("closed"))

    def abandon(self, *, silent: bool) -> None:
        """The process ended. Its operating system resets the connection, unless the host is down too (`silent`)."""
        if not self.open:
            return
        if not silent and self.process.host.up:
            network = self._network
            reset = network.make(self.process.id, self.peer.process.id, "tcp", "RST", None, True, "reset")
            network.post(self.process.host, self.peer.process.host, reset, self.peer._on_reset)
        self._discard(localized("process ended"))

    @property
    def link(self) -> Link:
        """The link to the peer's host."""
        link = self._link
        if link is None:
            link = self._link = self._network.link(self.process.host.name, self.peer.process.host.name)
        return link

    @property
    def backlog(self) -> int:
        """How many frames wait behind a lost one, or for a peer that hangs."""
        frozen = self.peer.process.frozen
        return len(self._backlog) + (len(frozen) if frozen is not None else 0)

    # -- arrival

    def _arrive(self, message: Message) -> None:
        network = self._network
        peer = self.peer
        host = self.process.host
        target = peer.process.host
        link = self._link or self.link
        if self._backlog and self._backlog[0].message < message.message:
            self._delayed(message, _WAITS)
            insort(self._backlog, message, key=_number)
        elif link.cut and link.is_cut(host.name):
            self._stall(message, LINK_CUT)
        elif not target.up:
            self._stall(message, HOST_DOWN)
        elif not peer.open:
            network.trace_dropped(message, "target", _CLOSED)
            if self.open and message.part != "fin":
                self._on_reset_later()
        elif peer.process.frozen is not None or message.part == "fin":
            peer._receive(message)
        else:  # as in `_receive`
            network.trace_received(message)
            try:
                peer.on_frame(message)
            except Exception as error:
                peer.process.crash_by_bug(error)

    def _receive(self, message: Message) -> None:
        process = self.process
        if process.frozen is not None:
            process.frozen.append((self._receive, message))
            return
        if not self.open:
            self._network.trace_dropped(message, "target", _CLOSED)
            return
        self._network.trace_received(message)
        if message.part == "fin":
            self._ended(localized("closed by the peer"), "EOF")
            return
        try:  # as Process.guard does
            self.on_frame(message)
        except Exception as error:
            process.crash_by_bug(error)

    def _on_reset_later(self) -> None:
        """The other host does not know this connection: it answers with a reset."""
        network = self._network
        peer = self.peer
        reset = network.make(peer.process.id, self.process.id, "tcp", "RST", None, True, "reset")
        network.post(peer.process.host, self.process.host, reset, self._on_reset)

    def _on_reset(self, reset: Message, host: Any) -> None:
        self._network.trace_received(reset)
        self._ended(localized("connection reset by peer"), "connection reset by peer")

    def _ended(self, reason: str, error: str) -> None:
        """`reason` is shown on the page; `error` is the operating system's error for the process."""
        if not self.open:
            return
        process = self.process
        if process.frozen is not None:
            process.frozen.append((lambda _: self._ended(reason, error), None))
            return
        on_close = self.on_close
        self._discard(reason)
        if process.alive:
            process.guard(on_close, error)

    def _discard(self, reason: str) -> None:
        """Nothing reaches this side any more. The peer may keep it for hours, so it must not keep its component."""
        self.open = False
        self.on_frame = self.on_close = _ignore
        self.awaits = None
        self.process.ends.pop(self.number, None)
        backlog, self._backlog = self._backlog, []
        for message in backlog:
            self._network.trace_dropped(message, "link", reason)

    # -- loss

    def _arrival_ns(self, latency_ns: int) -> int:
        """Always later than the previous frame."""
        at_ns = self._network.kernel.now_ns + latency_ns
        if at_ns <= self._busy_until_ns:
            at_ns = self._busy_until_ns + 1
        self._busy_until_ns = at_ns
        return at_ns

    def _stall(self, message: Message, reason: str) -> None:
        kernel = self._network.kernel
        insort(self._backlog, message, key=_number)
        self._delayed(message, reason)
        if self._stalled_since_ns is None:
            self._stalled_since_ns = kernel.now_ns
            self._rto_ns = RTO_FIRST_NS
            kernel.push(self._rto_ns, self._retry, None)

    def _delayed(self, message: Message, reason: str, arrives_ns: int = 0) -> None:
        kernel = self._network.kernel
        if kernel.trace.enabled:
            kernel.fault_causes.message_lost(message)
            kernel.trace.emit(
                MessageDelayed(source=message.source, message=message.message, reason=reason, arrives_ns=arrives_ns)
            )
            kernel.cause = message.cause

    def _retry(self, _: None) -> None:
        if not self.open and not self._backlog:
            return
        network = self._network
        kernel = network.kernel
        host, target = self.process.host, self.peer.process.host
        if not host.up or host.boots != self._boots or self._stalled_since_ns is None:
            return
        link = self.link
        if network.lets_pass(link, host.name) and target.up:
            self._stalled_since_ns = None
            backlog, self._backlog = self._backlog, []
            for message in backlog:
                arrives_ns = self._arrival_ns(network.latency_ns(link))
                self._delayed(message, localized("retransmitted"), arrives_ns)
                kernel.push(arrives_ns - kernel.now_ns, self._arrive, message)
        elif kernel.now_ns - self._stalled_since_ns >= GIVE_UP_NS:
            kernel.fault_causes.no_message_from(self)
            self._ended(localized("connection timed out"), "connection timed out")
        else:
            self._rto_ns = min(2 * self._rto_ns, MAX_RTO_NS)
            kernel.push(self._rto_ns, self._retry, None)


def _number(message: Message) -> int:
    return message.message


def _ignore(_: object) -> None:
    return None

