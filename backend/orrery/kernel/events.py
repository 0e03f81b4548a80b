"""Trace events of the kernel: messages, processes, hosts, links, disks and clocks."""

from orrery.kernel.trace import Cause, Plain, RepeatedBodies, TraceEvent, add_names, event, json_of, plain

_names: dict[str, bytes] = {}  # as JSON
_bodies = RepeatedBodies()
_REPEATED = ("datagram", "item")


@event("MessageSent")
class MessageSent(TraceEvent):
    """A message left its sender. `arrives_ns` is when it will arrive if nothing happens to it.

    `call` connects the messages of one remote call (0: none); `part` is the message's role in it: datagram, request,
    stream, response, error, item, end, cancel, ping, pong, syn, syn-ack, fin, reset.

    The event is the message itself: the receiver gets this object, and nobody changes it after it is sent.
    """

    message: int
    target: str
    protocol: str
    kind: str
    part: str
    call: int
    quiet: bool
    arrives_ns: int
    body: object

    @property
    def cause(self) -> Cause:
        """The cause of what happens to the message: its sending, or the cause of that if it was not traced."""
        return Cause(self.flow, self.id or self.parent)

    def line(self, plain: Plain = plain) -> bytes:
        """The same line as for any event, encoded three times as fast: most events are messages."""
        try:
            source, target, protocol = _names[self.source], _names[self.target], _names[self.protocol]
            kind, part = _names[self.kind], _names[self.part]
        except KeyError:
            add_names(_names, self.source, self.target, self.protocol, self.kind, self.part)
            return self.line(plain)
        return (
            b'{"type":"MessageSent","id":%d,"time_ns":%d,"flow":%d,"parent":%d,"source":%b,"message":%d,"target":%b,'
            b'"protocol":%b,"kind":%b,"part":%b,"call":%d,"quiet":%b,"arrives_ns":%d,"body":%b}\n'
        ) % (
            self.id, self.time_ns, self.flow, self.parent, source, self.message, target, protocol, kind, part,
            self.call, b"true" if self.quiet else b"false", self.arrives_ns,
            _bodies.json_of(self.body, plain) if self.part in _REPEATED else json_of(self.body, plain),
        )


Message = MessageSent


@event("MessageReceived")
class MessageReceived(TraceEvent):
    """A message reached its receiver (`source`)."""

    message: int

    def line(self, plain: Plain = plain) -> bytes:
        if self.source not in _names:
            add_names(_names, self.source)
        return (
            b'{"type":"MessageReceived","id":%d,"time_ns":%d,"flow":%d,"parent":%d,"source":%b,"message":%d}\n'
        ) % (self.id, self.time_ns, self.flow, self.parent, _names[self.source], self.message)


@event("MessageDelayed")
class MessageDelayed(TraceEvent):
    """A message of a connection was lost or held back, and is sent again. `arrives_ns` 0: unknown yet."""

    message: int
    reason: str
    arrives_ns: int


@event("MessageDropped")
class MessageDropped(TraceEvent):
    """A message will never arrive. `where` is "source", "link" or "target"."""

    message: int
    where: str
    reason: str


@event("ProcessStarted")
class ProcessStarted(TraceEvent):
    incarnation: int


@event("ProcessExited")
class ProcessExited(TraceEvent):
    """A process ended. `crashed`: it stays down until somebody starts it; else its supervisor restarts it."""

    reason: str
    crashed: bool
    restart_ns: int


@event("ProcessHung")
class ProcessHung(TraceEvent):
    """A process was stopped as by SIGSTOP: it keeps its connections and locks, but does nothing."""


@event("ProcessResumed")
class ProcessResumed(TraceEvent):
    pass


@event("HostCrashed")
class HostCrashed(TraceEvent):
    pass


@event("HostDeleted")
class HostDeleted(TraceEvent):
    """The host is off, and will never start again."""


@event("HostStarted")
class HostStarted(TraceEvent):
    pass


@event("LinkChanged")
class LinkChanged(TraceEvent):
    """The new state of the link between two hosts, in both directions."""

    a: str
    b: str
    cut_a_to_b: bool
    cut_b_to_a: bool
    slow_ns: int
    drop: float


@event("DiskChanged")
class DiskChanged(TraceEvent):
    """The disk of host `source` became slow, full or healthy. `slow_ns` is added to every sync; `lies`: syncs have no
    effect; `tears`: a power cut leaves part of the unsynced data; `damaged`: it contains a flipped bit."""

    slow_ns: int
    full: bool
    lies: bool
    tears: bool
    damaged: bool


@event("DiskDamaged")
class DiskDamaged(TraceEvent):
    """A bit of a file on host `source` flipped."""

    path: str
    offset: int


@event("ClockChanged")
class ClockChanged(TraceEvent):
    skew_ns: int


@event("InputTaken")
class InputTaken(TraceEvent):
    """Something that a person or a client did. These inputs, the seed and the configuration determine the run."""

    number: int
    kind: str
    payload: object
