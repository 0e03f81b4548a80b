"""Streams of real Kubernetes clients: ``exec``, ``attach`` and ``port-forward`` (see
`orrery.machinery.encoding.streams`).

The first item of a call is the status, headers and body of the answer. After status 200, each item is a message, in
both directions, whose ``data`` are bytes. While the clock is paused, the client's messages wait.
"""

from typing import Any
from urllib.parse import parse_qsl

from orrery.machinery.encoding.byte_text import ByteReader, bytes_of
from orrery.machinery.encoding.streams import ERROR
from orrery.machinery.wire import ApiResponse
from orrery.run.actions.client_streams import StreamListener
from orrery.runner.clients import outside_clock
from orrery.runner.clients.credentials import identity_of, kept_headers
from orrery.runner.clients.kubernetes_requests import MAX_PAUSED_S, encoded, failure, paused_failure
from orrery.runner.process.calls import OpenCall
from orrery.runner.process.live_run import LiveRun
from orrery.runner.process.promises import Work

MAX_INPUT = 16 << 20  # bytes that one client may send on one stream: a run keeps its inputs
MAX_OUTPUT = 64 << 20  # bytes that may wait for a slow client

Item = dict[str, Any]


def kubernetes_stream(run: LiveRun, call: OpenCall) -> None:
    """Serves one stream."""
    run.audience.note_client()
    _StreamCall(run, call).begin()


class _StreamCall:
    """One client's stream. Its messages reach the run in their order, when the clock runs."""

    def __init__(self, run: LiveRun, call: OpenCall) -> None:
        self._run = run
        self._call = call
        self._waiting = run.pace.patience.wait()
        self._query = dict(parse_qsl(call.arguments["query"], keep_blank_values=True))
        self._readers: dict[int, ByteReader] = {}  # by connection
        self._sent: list[Item] = []
        self._received = 0
        self._waiting_bytes = 0
        self._number: int | None = None
        self._sending: Work[None] | None = None

    def begin(self) -> None:
        self._call.on_item = self._take
        self._call.on_cancel = self._close
        self._sending = Work(self._open())

    async def _open(self) -> None:
        run, asked = self._run, self._call.arguments
        if not await run.is_running_within(MAX_PAUSED_S):
            self._answer(paused_failure(run))
            return
        words = [value for key, value in parse_qsl(asked["query"], keep_blank_values=True) if key == "command"]
        listener = StreamListener(self._answer, self._pass_on, self._end)
        outside_clock.note_client_certificate(run, asked.get("certificate", ""))
        self._number = run.client_streams.open(
            asked["method"], asked["path"], {key: text for key, text in self._query.items() if key != "command"}, words,
            kept_headers(asked["headers"]), identity_of(asked), listener, asked.get("certificate", ""),
        )
        run.poke()

    def _take(self, item: Item) -> None:
        """A message from the client."""
        data = item.get("data")
        if isinstance(data, bytes):
            self._received += len(data)
            reader = self._readers.setdefault(item.get("connection", -1), ByteReader())
            item = {**item, "data": reader.read(data)}
        if self._received > MAX_INPUT:
            self._fail(f"the input is larger than the limit of {MAX_INPUT >> 20} MiB")
            return
        self._sent.append(item)
        if self._sending is None or self._sending.done:
            self._sending = Work(self._send())

    async def _send(self) -> None:
        run = self._run
        if not run.pace.running:
            self._waiting.end()
            await run.is_running_within(None)
        while self._sent and self._call.is_open and self._number is not None:
            outside_clock.note_content(run, self._sent[0].get("data") or "")
            run.client_streams.send(self._number, self._sent.pop(0))
        self._waiting.end()
        self._waiting = run.pace.patience.wait()
        run.poke()

    def _answer(self, response: ApiResponse) -> None:
        if response.ok:
            self._call.put([200, [], b""])
            return
        self._waiting.end()
        self._call.put(list(encoded(response)))
        self._call.end()

    def _pass_on(self, item: Item) -> None:
        """A message from the container. A client without input waits for the end of its command."""
        if self._query.get("stdin") == "true" or "connection" in item:
            self._waiting.end()
        data = item["data"]
        if isinstance(data, str):
            item = {**item, "data": bytes_of(data)}
            self._waiting_bytes = self._waiting_bytes + len(data) if self._call.waiting else 0
        self._call.put(item)
        if self._waiting_bytes > MAX_OUTPUT:
            self._fail("the client is reading the output too slowly")

    def _fail(self, message: str) -> None:
        self._call.put({"channel": ERROR, "data": failure(500, "InternalError", message).body})
        self._call.end()
        self._close()

    def _end(self) -> None:
        self._waiting.end()
        self._call.end()

    def _close(self) -> None:
        """The client has disconnected."""
        self._waiting.end()
        if self._sending is not None:
            self._sending.cancel()
        if self._number is not None:
            self._run.client_streams.close(self._number)
            self._run.poke()
