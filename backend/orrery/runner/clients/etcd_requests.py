"""Requests of real etcd clients to a simulated member.

The call "etcd" carries one gRPC call: its items are protobuf messages as bytes, in both directions, and it ends with a
gRPC code and a text. The call "etcd-http" is a plain HTTP request to a member's client port, as etcd answers it:
/metrics, /health and /version.
"""

from http import HTTPStatus
from typing import Any
from urllib.parse import parse_qs, urlsplit

from orrery.etcd.member import EtcdMember
from orrery.etcd.server.http import JSON, TEXT, health_text, unhealthy, version_text
from orrery.etcd_api.calls import OK, CallListener, CallMetadata
from orrery.machinery.serving.metrics import TEXT_TYPE
from orrery.runner.process.calls import OpenCall
from orrery.runner.process.live_run import LiveRun
from orrery.runner.process.promises import Promise, Work

MAX_WAITING = 256 << 20  # bytes of answers that may wait for a slow client
KEEPS_ALIVE = "LeaseKeepAlive"
HEALTH_KEY = b"\n\x06health"  # a RangeRequest for the key "health"


def etcd_call(run: LiveRun, call: OpenCall) -> None:
    """One gRPC call: `request` is None for a stream, whose messages arrive as items."""
    run.audience.note_client()
    _EtcdCall(run, call).begin()


class _EtcdCall:
    """Keeps the order of a client's messages while the clock is paused."""

    def __init__(self, run: LiveRun, call: OpenCall) -> None:
        self._run = run
        self._call = call
        self._patience = run.pace.patience
        self._waiting = self._patience.wait()
        self._waiting_bytes = 0
        self._sent: list[bytes | None] = []  # messages that wait for the clock; None: no more come
        self._sending: Work[None] | None = None
        self._number: int | None = None
        self._keeps_alive = call.arguments["method"].endswith(KEEPS_ALIVE)

    def begin(self) -> None:
        call = self._call
        call.on_item = lambda message: self._take(message)
        call.on_finish = lambda: self._take(None)
        call.on_cancel = self._close
        self._patience.keeping_alive += self._keeps_alive
        self._take(call.arguments["request"])

    def _take(self, message: bytes | None) -> None:
        self._sent.append(message)
        if self._sending is None or self._sending.done:
            self._sending = Work(self._send())

    async def _send(self) -> None:
        """Sends what the client has sent, when the clock runs."""
        run, asked = self._run, self._call.arguments
        if not run.pace.running:
            self._waiting.end()
            await run.is_running_within(None)
        calls = run.etcd_calls
        while self._sent and self._call.is_open:
            message = self._sent.pop(0)
            if self._number is None:
                sender = CallMetadata(asked["token"], asked["require_leader"])
                listener = CallListener(self._answer, self._end)
                if message is None:
                    self._number = calls.open(asked["member"], asked["method"], sender, listener)
                    continue
                self._number = calls.call(asked["member"], asked["method"], message, sender, listener)
            elif message is None:
                calls.end(self._number)
            else:
                calls.send(self._number, message)
            self._waiting.end()
            self._waiting = self._patience.wait()
        run.poke()

    def _answer(self, message: Any) -> None:
        self._waiting.end()
        data: bytes = message.SerializeToString()
        self._call.put(data)
        self._waiting_bytes = self._waiting_bytes + len(data) if self._call.waiting else 0
        if self._waiting_bytes > MAX_WAITING:
            self._end("ResourceExhausted", "the client is reading the response too slowly")
            self._close()

    def _end(self, code: str, text: str) -> None:
        self._waiting.end()
        self._stop_keeping()
        self._call.end([code, text])

    def _close(self) -> None:
        """The client has disconnected."""
        self._waiting.end()
        self._stop_keeping()
        if self._sending is not None:
            self._sending.cancel()
        if self._number is not None:
            self._run.etcd_calls.hang_up(self._number)

    def _stop_keeping(self) -> None:
        self._patience.keeping_alive -= self._keeps_alive
        self._keeps_alive = False


def etcd_http(run: LiveRun, call: OpenCall) -> None:
    """Ends with status, content type and body."""
    work = Work(_answer_http(run, **call.arguments))
    work.then(lambda answer: call.end(list(answer)))
    call.on_cancel = work.cancel


async def _answer_http(run: LiveRun, member: str, method: str, target: str) -> tuple[int, str, str]:
    url = urlsplit(target)
    part = run.cluster.parts.get(f"{member}/etcd")
    if not isinstance(part, EtcdMember) or not part.is_up:
        return HTTPStatus.SERVICE_UNAVAILABLE, TEXT, "the member is starting\n"
    if url.path == "/metrics":
        return HTTPStatus.OK, TEXT_TYPE, part.metrics.text()
    if url.path not in ("/health", "/version"):
        return HTTPStatus.NOT_FOUND, TEXT, "404 page not found\n"
    if method != "GET":
        return HTTPStatus.METHOD_NOT_ALLOWED, TEXT, "Method Not Allowed\n"
    if url.path == "/version":
        return HTTPStatus.OK, JSON, version_text(part)
    return await _health(run, member, part, parse_qs(url.query))


async def _health(run: LiveRun, host: str, member: EtcdMember, asked: dict[str, list[str]]) -> tuple[int, str, str]:
    """Checks alarms, the leader, and a read."""
    reason = unhealthy(member, ignored=tuple(asked.get("exclude", ())))
    if not reason:
        error = await _read(run, host)
        reason = f"RANGE ERROR:{error}" if error else ""
    body = health_text(reason)
    return (HTTPStatus.SERVICE_UNAVAILABLE, TEXT, body + "\n") if reason else (HTTPStatus.OK, TEXT, body)


async def _read(run: LiveRun, host: str) -> str:
    """Reads a key as a client would (an input of the run); returns the error, if any."""
    ended: Promise[str] = Promise()
    listener = CallListener(
        lambda item: None, lambda code, text: ended.resolve("" if code in (OK, "PermissionDenied") else text)
    )
    number = run.etcd_calls.call(host, "/etcdserverpb.KV/Range", HEALTH_KEY, CallMetadata(), listener)
    run.poke()
    try:
        return await ended
    finally:
        run.etcd_calls.hang_up(number)
