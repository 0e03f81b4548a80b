"""The inputs: a call to a member, a stream with its messages, and a client that disconnects.

Requests are sent by the "kubectl" process of the client host, which shares its connections to the members among all
real clients. Calls have no deadline of their own: clients cancel them.
"""

from __future__ import annotations

import base64
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, NamedTuple

from orrery.cluster import pki
from orrery.etcd import errors
from orrery.etcd.requests import METHODS
from orrery.etcd.requests.header import Envelope, Secret
from orrery.etcd.requests.kv import Range, Txn
from orrery.etcd.requests.watch import WatchRequest
from orrery.etcd_api import decoding
from orrery.etcd_api.wire import MalformedRequest
from orrery.kernel import (
    Address,
    Channel,
    ConnectionRefused,
    Kernel,
    Process,
    Queue,
    RpcError,
    RpcFailure,
    StreamEnded,
    Task,
)
from orrery.machinery.etcd_ports import CLIENT_PORT

if TYPE_CHECKING:
    from orrery.etcd_api.methods import Method

OK = "OK"


class CallMetadata(NamedTuple):
    """gRPC's metadata of a call: the caller's token, and whether the member must know a leader."""

    token: str = ""
    require_leader: bool = False


@dataclass(frozen=True, slots=True)
class CallListener:
    """Receives the protobuf messages of a call, then its end: a gRPC code such as "NotFound", and a text. In a replay
    there is none."""

    on_item: Callable[[Any], object]
    on_end: Callable[[str, str], object]


class EtcdCalls:
    """Handles the calls of one run."""

    def __init__(self, kernel: Kernel, client: Process) -> None:
        self._kernel = kernel
        self._client = client
        self._count = 0
        self._listeners: dict[int, CallListener] = {}
        self._tasks: dict[int, Task] = {}
        self._inboxes: dict[int, Queue[Any]] = {}  # the messages of each stream; None is its end
        self._channels: dict[str, Channel] = {}
        self._incarnation = 0
        for kind, handler in {
            "etcd-call": self._call, "etcd-stream": self._stream, "etcd-item": self._item,
            "etcd-end": self._end, "etcd-hang-up": self._hang_up,
        }.items():
            kernel.inbox.handle(kind, handler)

    # -- from outside

    def call(self, member: str, method: str, request: bytes, sender: CallMetadata, listener: CallListener) -> int:
        """Send a request to the member on a host; returns the number by which it can be cancelled."""
        number = self._begin(listener)
        payload = _payload(number, member, method, sender) | {"request": base64.b64encode(request).decode()}
        self._kernel.inbox.take("etcd-call", payload)
        return number

    def open(self, member: str, method: str, sender: CallMetadata, listener: CallListener) -> int:
        """Open a stream to a member."""
        number = self._begin(listener)
        self._kernel.inbox.take("etcd-stream", _payload(number, member, method, sender))
        return number

    def send(self, number: int, request: bytes) -> None:
        if number in self._listeners:
            payload = {"number": number, "request": base64.b64encode(request).decode()}
            self._kernel.inbox.take("etcd-item", payload)

    def end(self, number: int) -> None:
        """The client sends nothing more on the stream."""
        if number in self._listeners:
            self._kernel.inbox.take("etcd-end", {"number": number})

    def hang_up(self, number: int) -> None:
        """The client disconnected. Has no effect on a finished call."""
        if self._listeners.pop(number, None) is not None:
            self._kernel.inbox.take("etcd-hang-up", {"number": number})

    def forget_clients(self) -> None:
        """Nobody outside waits for answers any more; in the simulation the calls go on."""
        self._listeners.clear()

    def _begin(self, listener: CallListener) -> int:
        self._count += 1
        self._listeners[self._count] = listener
        return self._count

    # -- in the simulation

    def _call(self, payload: Mapping[str, Any]) -> None:
        method, message = _parse_request(payload, payload["method"])
        try:
            body = method.ask(message) if method.ask is not None else message
        except errors.EtcdError as error:
            self._over(payload["number"], error.code, error.message)
            return
        self._start_flow(method, message, body)
        sealed = self._sealed(payload, body)
        if method.recipe is not None:
            self._spawn(payload, lambda: self._follow(payload, method, message), method.title(message))
        elif method.shape == "answers":
            self._spawn(payload, lambda: self._answers(payload, method, sealed), method.title(message))
        else:
            self._spawn(payload, lambda: self._answer(payload, method, sealed), method.title(message))

    def _stream(self, payload: Mapping[str, Any]) -> None:
        number = payload["number"]
        method = _method_of(payload["method"])
        self._inboxes[number] = Queue(self._kernel)
        work = self._watch if method.message.DESCRIPTOR.name == "WatchRequest" else self._one_by_one
        self._spawn(payload, lambda: work(payload, method), method.name)

    def _item(self, payload: Mapping[str, Any]) -> None:
        inbox = self._inboxes.get(payload["number"])
        if inbox is not None:
            inbox.put(base64.b64decode(payload["request"]))

    def _end(self, payload: Mapping[str, Any]) -> None:
        inbox = self._inboxes.get(payload["number"])
        if inbox is not None:
            inbox.put(None)

    def _hang_up(self, payload: Mapping[str, Any]) -> None:
        self._inboxes.pop(payload["number"], None)
        task = self._tasks.pop(payload["number"], None)
        if task is not None:
            task.cancel()

    def _spawn(self, payload: Mapping[str, Any], work: Callable[[], Awaitable[None]], name: str) -> None:
        number = payload["number"]
        self._count = max(self._count, number)
        if not self._client.alive:
            self._over(number, errors.UNAVAILABLE, f"{self._client.id} is {self._client.state}")
            return
        self._tasks[number] = self._client.spawn(self._guarded(number, work), name=name)

    async def _guarded(self, number: int, work: Callable[[], Awaitable[None]]) -> None:
        """Carry out a call and report its end, also if it is killed (for example by a power failure of the client
        host)."""
        code, text = errors.UNAVAILABLE, "the client's own process ended"
        try:
            await work()
            code, text = OK, ""
        except RpcError as error:
            code, text = _end_of(error)
        except MalformedRequest as error:  # in a run file that was edited
            code, text = errors.INVALID_ARGUMENT, str(error)
        finally:
            self._over(number, code, text)

    async def _answer(self, payload: Mapping[str, Any], method: Method, body: object) -> None:
        answer = await self._channel(payload).call(_kind(body), body, quiet=method.quiet)
        self._hand(payload, method.answer(answer))

    async def _answers(self, payload: Mapping[str, Any], method: Method, body: object) -> None:
        stream = await self._channel(payload).stream(_kind(body), body)
        try:
            while True:
                self._hand(payload, method.answer(await stream.next()))
        except StreamEnded:
            pass
        finally:
            stream.close()

    async def _follow(self, payload: Mapping[str, Any], method: Method, message: Any) -> None:
        """Carry out a method that takes several steps."""
        from orrery.etcd_api.concurrency import UNKNOWN, MemberClient

        member = MemberClient(
            self._client, self._channel(payload), lambda body: self._sealed(payload, body),
            lambda item: self._hand(payload, item),
        )
        try:
            answer = await method.recipe(member, message)
        except RpcFailure as failure:
            raise RpcFailure(UNKNOWN, failure.message) from None  # errors of these methods have no code of their own
        if answer is not None:
            self._hand(payload, answer)

    async def _one_by_one(self, payload: Mapping[str, Any], method: Method) -> None:
        """A stream whose messages are answered one after the other, each by a call (LeaseKeepAlive)."""
        inbox = self._inboxes[payload["number"]]
        while (data := await inbox.get()) is not None:
            body = self._sealed(payload, method.ask(method.parse(data)))
            await self._answer(payload, method, body)

    async def _watch(self, payload: Mapping[str, Any], method: Method) -> None:
        """A stream of watches. It is opened at the member with its first watch."""
        inbox, first = self._inboxes[payload["number"]], None
        while not isinstance(first, WatchRequest):
            data = await inbox.get()
            if data is None:
                return
            message = method.parse(data)
            first = decoding.watch(message, require_leader=payload["require_leader"])
        self._client.start_flow(kind="other", title=method.title(message), subject=text_of(first))
        stream = await self._channel(payload).stream("Watch", self._sealed(payload, first))
        listening = self._client.spawn(self._listen(payload, stream), name="watch responses")
        try:
            while (data := await inbox.get()) is not None:
                if isinstance(data, Exception):
                    raise data
                more = decoding.watch(method.parse(data), require_leader=payload["require_leader"])
                stream.send(_kind(more), more, quiet=not isinstance(more, WatchRequest))
        finally:
            listening.cancel()
            stream.close()

    async def _listen(self, payload: Mapping[str, Any], stream: Any) -> None:
        from orrery.etcd_api import encoding

        inbox = self._inboxes[payload["number"]]
        try:
            while True:
                self._hand(payload, encoding.watch(await stream.next()))
        except StreamEnded:
            inbox.put(None)
        except RpcError as error:
            inbox.put(error)

    # -- inside

    def _start_flow(self, method: Method, message: Any, body: object) -> None:
        """Start a flow for the request; the page follows writes, but not reads."""
        writes = method.writes and not _only_reads(body)
        title = method.title(message)
        subject = text_of(body) or title.removeprefix("etcdctl ")
        self._client.start_flow(kind="request" if writes else "other", title=title, subject=subject)

    def _sealed(self, payload: Mapping[str, Any], body: object) -> object:
        """The request with its metadata, if there is any."""
        if payload["token"] or payload["require_leader"]:
            return Envelope(body, Secret(payload["token"]), "", payload["require_leader"])
        return body

    def _channel(self, payload: Mapping[str, Any]) -> Channel:
        if self._incarnation != self._client.incarnation:
            self._incarnation = self._client.incarnation
            self._channels.clear()
        host = payload["member"]
        channel = self._channels.get(host)
        if channel is None:
            channel = self._channels[host] = self._client.dial(
                Address(host, CLIENT_PORT), protocol="etcd", certificate=pki.terminal_certificate(self._client.kernel)
            )
        return channel

    def _hand(self, payload: Mapping[str, Any], message: Any) -> None:
        listener = self._listeners.get(payload["number"])
        if listener is not None:
            listener.on_item(message)

    def _over(self, number: int, code: str, text: str) -> None:
        self._tasks.pop(number, None)
        self._inboxes.pop(number, None)
        listener = self._listeners.pop(number, None)
        if listener is not None:
            listener.on_end(code, text)


def text_of(body: object) -> str:
    """The key of a request; empty if it has none."""
    key = getattr(body, "key", None)
    return key.decode("utf-8", "backslashreplace") if isinstance(key, bytes) else ""


def _payload(number: int, member: str, method: str, sender: CallMetadata) -> dict[str, Any]:
    return {
        "number": number, "member": member, "method": method, "token": sender.token,
        "require_leader": sender.require_leader,
    }


def _method_of(name: str) -> Method:
    """Loads etcd's protobuf messages with the first request of a real client."""
    from orrery.etcd_api.methods import method_of

    return method_of(name)


def _parse_request(payload: Mapping[str, Any], name: str) -> tuple[Method, Any]:
    method = _method_of(name)
    return method, method.parse(base64.b64decode(payload["request"]))


def _kind(body: object) -> str:
    if isinstance(body, Envelope):
        body = body.body
    return METHODS.get(type(body), type(body).__name__)


def _only_reads(body: object) -> bool:
    return isinstance(body, Txn) and all(
        isinstance(op, Range) or _only_reads(op) for op in (*body.success, *body.failure)
    )


def _end_of(error: RpcError) -> tuple[str, str]:
    """How grpc-go reports a failed connection."""
    if isinstance(error, RpcFailure):
        return error.code, error.message
    if isinstance(error, ConnectionRefused):
        return errors.UNAVAILABLE, f'connection error: desc = "transport: Error while dialing {error}"'
    return errors.UNAVAILABLE, f"error reading from server: {error}"
