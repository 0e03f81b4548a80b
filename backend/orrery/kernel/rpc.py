"""Remote calls over connections: many at a time on one connection, with streams, cancellation and keep-alive.

Behaves like HTTP/2 and gRPC: a call that its caller gives up is cancelled at the server; a silent connection is pinged,
and without an answer every call on it fails with ConnectionReset.
"""
from __future__ import annotations

from collections.abc import Awaitable, Callable
from contextlib import nullcontext
from typing import TYPE_CHECKING, Any, NamedTuple

from orrery.kernel.events import Message
from orrery.kernel.network import Address, ConnectionReset, DeadlineExceeded, RpcError
from orrery.kernel.tasks import Event, Queue, Task, TimeoutExpired, fail, timeout
from orrery.kernel.trace import Cause

if TYPE_CHECKING:
    from orrery.kernel.connection import Certificate, End
    from orrery.kernel.kernel import Kernel
    from orrery.kernel.process import Process


class RpcFailure(RpcError):
    """The peer answered with an error. A handler raises it to send one."""

    def __init__(self, code: str, message: str, details: object = None) -> None:
        super().__init__(message)
        self.code = code
        self.message = message
        self.details = details


class StreamEnded(RpcError):
    """The server has ended the stream."""


class Reply(NamedTuple):
    """A handler's response with its own name, such as "201 Created"."""

    kind: str
    body: object


class ErrorResponse(NamedTuple):
    """The body of an error response."""

    code: str
    message: str
    details: object


# -- the server's side


class Call:
    """One call, as its handler sees it. If the caller gives up or is gone, `closed` is set and the handler is
    cancelled."""

    __slots__ = ("_end", "_inbox", "_protocol", "_server", "closed", "kind", "body", "number", "peer", "quiet",
                 "streaming", "task")

    def __init__(self, server: _ServerConnection, message: Message) -> None:
        self._server = server
        self._end = server.end
        self._protocol = server.protocol
        self.kind = message.kind
        self.body = message.body
        self.peer = message.source
        self.quiet = message.quiet
        self.number = message.call
        self.streaming = message.part == "stream"
        self.closed = Event(server.end.process.kernel)
        self._inbox: Queue[Message] | None = None
        self.task: Task | None = None

    def push(self, kind: str, body: object, *, protocol: str | None = None, quiet: bool = False) -> None:
        """Send one message of the stream."""
        self._end.transmit(protocol or self._protocol, kind, body, part="item", call=self.number, quiet=quiet)

    async def receive(self) -> object:
        """The next message from the caller on the stream."""
        return (await self._items().get()).body

    @property
    def certificate(self) -> Certificate | None:
        """The caller's certificate."""
        return self._end.peer.certificate

    @property
    def backlog(self) -> int:
        """How many frames to the caller wait behind a lost one, or because the caller hangs."""
        return self._end.backlog

    def _items(self) -> Queue[Message]:
        if self._inbox is None:
            self._inbox = Queue(self._end.process.kernel)
        return self._inbox

    def fail(self, error: RpcFailure) -> None:
        """Cancel the handler and answer with an error, under the present cause."""
        if self.task is not None:
            self._hand_cause()
            self.task.interrupt(error)

    def _give_up(self) -> None:
        self.closed.set()
        if self.task is not None:
            self._hand_cause()
            self.task.cancel()

    def _hand_cause(self) -> None:
        assert self.task is not None
        self.task.cause = self.task.cause._replace(parent=self._end.process.kernel.cause.parent)


Handler = Callable[[Call], Awaitable[object]]


class _ServerConnection:
    """An accepted connection and its calls."""

    __slots__ = ("_calls", "_handler", "end", "protocol")

    def __init__(self, end: End, handler: Handler, protocol: str) -> None:
        self.end = end
        self.protocol = protocol
        self._handler = handler
        self._calls: dict[int, Call] = {}
        end.on_frame = self._on_frame
        end.on_close = self._on_close

    def _on_frame(self, message: Message) -> None:
        part = message.part
        if part == "request" or part == "stream":
            call = Call(self, message)
            self._calls[message.call] = call
            process = self.end.process
            call.task = process.kernel.start_task(self._answer(call), message.kind, process, fail).drop_result()
        elif part == "ping":
            self.end.transmit("tcp", "PING ACK", None, part="pong", quiet=True)
        else:
            known = self._calls.get(message.call)
            if known is not None:
                if part == "item":
                    known._items().put(message)
                elif part == "cancel":
                    known._give_up()

    async def _answer(self, call: Call) -> None:
        end = self.end
        try:
            answer = await self._handler(call)
        except RpcFailure as failure:
            body = ErrorResponse(failure.code, failure.message, failure.details)
            end.transmit(self.protocol, failure.code, body, part="error", call=call.number, quiet=call.quiet)
            return
        finally:
            self._calls.pop(call.number, None)
        if call.streaming:
            end.transmit(self.protocol, "end", None, part="end", call=call.number, quiet=True)
        elif type(answer) is Reply:
            end.transmit(
                self.protocol, answer.kind, answer.body, part="response", call=call.number, quiet=call.quiet
            )
        else:
            end.transmit(self.protocol, call.kind, answer, part="response", call=call.number, quiet=call.quiet)

    def _on_close(self, reason: str) -> None:
        for call in list(self._calls.values()):
            call._give_up()


def serve(
    process: Process, port: int, handler: Handler, protocol: str, admit: Callable[[End], str] | None = None
) -> None:
    """Answer calls at a port. The handler's result is the response; RpcFailure sends an error; any other exception is a
    bug and ends the process.

    `admit` checks each new connection and the peer's certificate. It returns why the connection is refused, or "". The
    caller receives the reason, and the connection is closed.
    """

    def accept(end: End) -> None:
        refusal = admit(end) if admit is not None else ""
        if refusal:
            end.transmit(protocol, "Alert", refusal, part="alert", quiet=True)
            end.close()
        else:
            _ServerConnection(end, handler, protocol)

    process.accept(port, accept)


# -- the caller's side


_WITHOUT_TIMEOUT = nullcontext()


class _Pending:
    """A call or stream that waits for its peer."""

    __slots__ = ("_kernel", "cause", "error", "items", "message", "settled")

    def __init__(self, kernel: Kernel, items: Queue[Message | None] | None) -> None:
        self._kernel = kernel
        self.settled = Event(kernel)
        self.items = items  # of a stream
        self.message: Message | None = None
        self.error: RpcError | None = None
        self.cause: Cause | None = None

    def fail(self, error: RpcError) -> None:
        self.error = error
        self.cause = self._kernel.cause
        self.settled.set()
        if self.items is not None:
            self.items.put(None)


class Stream:
    """The caller's side of a stream."""

    __slots__ = ("_channel", "_number", "_pending", "open")

    def __init__(self, channel: Channel, number: int, pending: _Pending) -> None:
        self._channel = channel
        self._number = number
        self._pending = pending
        self.open = True

    async def next(self) -> Any:
        """The next message's body; the task continues under its cause. Raises StreamEnded, RpcFailure or
        ConnectionReset."""
        pending = self._pending
        assert pending.items is not None
        if pending.error is not None and not len(pending.items):
            raise pending.error
        message = await pending.items.get()
        if message is None:
            self.open = False
            assert pending.error is not None
            raise pending.error
        return message.body

    def send(self, kind: str, body: object, *, quiet: bool = False) -> None:
        self._channel._transmit(kind, body, "item", self._number, quiet)

    def close(self) -> None:
        """End the stream at the server."""
        if self.open:
            self.open = False
            self._channel._give_up(self._number)


class Channel:
    """Calls to one address over one connection, which is opened when needed."""

    def __init__(
        self, process: Process, to: Address, protocol: str, keepalive_ns: int, keepalive_timeout_ns: int,
        certificate: Certificate | None = None,
    ) -> None:
        self._process = process
        self._certificate = certificate
        self._alert = ""  # why the peer refused the connection
        self._kernel = process.kernel
        self.to = to
        self._protocol = protocol
        self._keepalive_ns = keepalive_ns
        self._keepalive_timeout_ns = keepalive_timeout_ns
        self._end: End | None = None
        self._opening: Event | None = None
        self._pending: dict[int, _Pending] = {}
        self._heard_ns = 0
        self._pinged = False

    @property
    def peer(self) -> str | None:
        """The component at the other end; None while there is no connection."""
        return self._end.peer.process.id if self._end is not None else None

    async def call(self, kind: str, body: object, *, timeout_ns: int | None = None, quiet: bool = False) -> Any:
        """Send a call and wait for the response's body; the task continues under the response's cause.

        Raises ConnectionRefused, Unreachable, ConnectionReset, DeadlineExceeded, or RpcFailure with the peer's error.
        """
        kernel = self._kernel
        guard = None if timeout_ns is None else timeout(kernel, timeout_ns)
        try:
            with guard or _WITHOUT_TIMEOUT:
                while (end := self._end) is None:
                    await self._connected()
                number = kernel.network.next_call()
                pending = self._pending[number] = _Pending(kernel, None)
                end.transmit(self._protocol, kind, body, part="request", call=number, quiet=quiet)
                try:
                    await pending.settled.wait()
                except BaseException as error:
                    if isinstance(error, TimeoutExpired) and self._end is not None:
                        kernel.fault_causes.no_message_from(self._end)
                    self._give_up(number)
                    raise
        except TimeoutExpired:
            if guard is None or not guard.expired:
                raise
            limit_s = guard.duration_ns / 1e9
            raise DeadlineExceeded(f"no answer from {self.to.host}:{self.to.port} in {limit_s:g} s") from None
        assert pending.cause is not None
        if pending.error is not None:
            kernel.fault_causes.attribute_to(pending.cause.parent)
            raise pending.error
        assert pending.message is not None
        kernel.cause = pending.cause
        return pending.message.body

    async def stream(self, kind: str, body: object, *, timeout_ns: int | None = None, quiet: bool = False) -> Stream:
        """Open a stream. It is open as soon as the request is sent."""
        if timeout_ns is None:
            await self._connected()
        else:
            try:
                with timeout(self._kernel, timeout_ns):
                    await self._connected()
            except TimeoutExpired:
                raise DeadlineExceeded(f"no connection to {self.to.host}:{self.to.port} in time") from None
        number = self._kernel.network.next_call()
        pending = self._pending[number] = _Pending(self._kernel, Queue(self._kernel))
        self._transmit(kind, body, "stream", number, quiet)
        return Stream(self, number, pending)

    def close(self) -> None:
        """Close the connection; waiting calls fail."""
        end, self._end = self._end, None
        if end is not None:
            end.close()
            self._fail_all(ConnectionReset("the channel was closed"))

    # -- inside

    def _transmit(self, kind: str, body: object, part: str, number: int, quiet: bool) -> None:
        if self._end is not None:
            self._end.transmit(self._protocol, kind, body, part=part, call=number, quiet=quiet)

    def _give_up(self, number: int) -> None:
        if self._pending.pop(number, None) is not None:
            self._transmit("cancel", None, "cancel", number, True)

    async def _connected(self) -> None:
        while self._end is None:
            if self._opening is not None:
                await self._opening.wait()
                continue
            self._opening = Event(self._kernel)
            try:
                end = await self._process.connect(self.to, certificate=self._certificate)
                self._alert = ""
                end.on_frame = self._on_frame
                end.on_close = self._on_close
                end.awaits = self._awaits
                self._end = end
                self._heard_ns = self._kernel.now_ns
                self._pinged = False
                self._process.call_later(self._keepalive_ns, self._check, end)
            finally:
                opening, self._opening = self._opening, None
                opening.set()

    def _on_frame(self, message: Message) -> None:
        self._heard_ns = self._kernel.now_ns
        self._pinged = False
        part = message.part
        if part == "item":
            pending = self._pending.get(message.call)
            if pending is not None and pending.items is not None:
                pending.items.put(message)
            return
        if part == "alert":
            self._alert = str(message.body)
            return
        pending = self._pending.pop(message.call, None)
        if pending is None:
            return
        pending.cause = self._kernel.cause
        if part == "response":
            pending.message = message
            pending.settled.set()
        elif part == "error":
            failure = message.body
            assert isinstance(failure, ErrorResponse)
            pending.fail(RpcFailure(failure.code, failure.message, failure.details))
        elif part == "end":
            pending.fail(StreamEnded("the server ended the stream"))

    def _awaits(self) -> bool:
        """Whether a call is unanswered. Streams do not count: they may be silent."""
        return any(pending.items is None for pending in self._pending.values())

    def _on_close(self, reason: str) -> None:
        self._end = None
        self._fail_all(ConnectionReset(self._alert or reason))

    def _fail_all(self, error: RpcError) -> None:
        waiting, self._pending = self._pending, {}
        for pending in waiting.values():
            pending.fail(error)

    def _check(self, end: End) -> None:
        """Ping a silent connection, and close it if the ping is not answered."""
        if self._end is not end:
            return
        now_ns = self._kernel.now_ns
        if self._pinged:
            self._kernel.fault_causes.no_message_from(end)
            self._end = None
            end.close()
            self._fail_all(ConnectionReset("client connection lost"))
            return
        silent_ns = now_ns - self._heard_ns
        if silent_ns < self._keepalive_ns:
            self._process.call_later(self._keepalive_ns - silent_ns, self._check, end)
            return
        self._pinged = True
        end.transmit("tcp", "PING", None, part="ping", quiet=True)
        self._process.call_later(self._keepalive_timeout_ns, self._check_ping, end)

    def _check_ping(self, end: End) -> None:
        if self._end is end and not self._pinged:
            self._process.call_later(self._keepalive_ns, self._check, end)
        else:
            self._check(end)
