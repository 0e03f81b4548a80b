"""Datagrams from one process to one port: each arrives once or never, and they keep their order."""
from __future__ import annotations

from typing import TYPE_CHECKING

from orrery.kernel.events import Message
from orrery.kernel.localized import localized

if TYPE_CHECKING:
    from orrery.kernel.network import Address, Network
    from orrery.kernel.process import Process

_NOTHING_LISTENS = localized("nothing is listening")


class DatagramSender:
    """Sends a process's datagrams to an address.

    Most messages of an idle cluster are Raft's heartbeats, which pass through here: the common case comes first and
    calls little.
    """

    __slots__ = ("_link", "_network", "_port", "_process", "_target")

    def __init__(self, network: Network, process: Process, to: Address) -> None:
        self._network = network
        self._process = process
        self._target = network.resolve(to.host)
        self._port = to.port
        self._link = network.link(process.host.name, self._target.name)

    def send(self, protocol: str, kind: str, body: object, *, quiet: bool) -> None:
        process, target, link, network = self._process, self._target, self._link, self._network
        if not process.alive:
            return
        listener = target.listeners.get(self._port)
        destination = listener.process.id if listener is not None else target.name
        message = network.make(process.id, destination, protocol, kind, body, quiet, "datagram")
        delay_ns = network.put_on_link(message, link, process.host.name)
        if (not link.cut and not link.drop) or network.lets_pass(link, process.host.name):
            network.kernel.push(delay_ns, self._arrive, message)
        else:
            network.lose(message, link, process.host.name, delay_ns)

    def _arrive(self, message: Message) -> None:
        target, link = self._target, self._link
        if (target.up and not link.cut) or self._network.reaches(message, link, self._process.host.name, target):
            self._deliver(message)

    def _deliver(self, message: Message) -> None:
        target = self._target
        listener = target.listeners.get(self._port)
        handler = listener.handler if listener is not None else None
        if listener is None or handler is None:
            self._network.trace_dropped(message, "target", _NOTHING_LISTENS, target.closed.get(self._port, 0))
            return
        process = listener.process
        if process.frozen is not None:
            process.frozen.append((self._deliver, message))
            return
        self._network.trace_received(message)
        try:  # as Process.guard does
            handler(message)
        except Exception as error:
            process.crash_by_bug(error)
