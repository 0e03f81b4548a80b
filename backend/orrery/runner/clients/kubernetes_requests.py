"""Requests of real Kubernetes clients, such as kubectl: each becomes a request of the process "kubectl" in the
simulation.

Method, path, query, headers and body become an input of the run, and the simulated API server's answer is sent back.
Times are converted between both clocks (`client_times`). While the clock is paused, requests wait, and the page shows
how many; after MAX_PAUSED_S seconds they are answered with 504.

The first item of a call is the status and the headers of the response; the others are pieces of its body. A client that
is too slow for a watch is disconnected, and will watch again.
"""

import time
from collections.abc import Callable, Mapping
from urllib.parse import parse_qsl

from orrery.apiserver.requests import is_true
from orrery.machinery.encoding.bodies import JSON, encode_body, encode_watched, is_pretty
from orrery.machinery.encoding.byte_text import bytes_of
from orrery.machinery.wire import ApiResponse, status_failure
from orrery.run.actions.user_actions import ResponseHandler
from orrery.runner.clients import outside_clock
from orrery.runner.clients.client_times import Translator
from orrery.runner.clients.credentials import identity_of, kept_headers
from orrery.runner.process.calls import OpenCall
from orrery.runner.process.live_run import TIME_IS_UP, LiveRun
from orrery.runner.process.promises import Work
from orrery.runner.refusals import PAUSED_FOR_VOTE

MAX_ITEMS = 1_000  # watch events that may wait for a slow client
MAX_PAUSED_S = 30.0


class KubernetesRequests:
    """The requests to one run. `wall` gives the time of the clients' clock in unix seconds."""

    def __init__(self, run: LiveRun, wall: Callable[[], float] = time.time) -> None:
        self._run = run
        self._wall = wall
        self._translator = Translator(run, wall)

    def serve(self, call: OpenCall) -> None:
        work = Work(self._forward(call))
        work.then(lambda _: None)  # raises what went wrong
        call.on_cancel = work.cancel

    async def _forward(self, call: OpenCall) -> None:
        run, asked = self._run, call.arguments
        run.audience.note_client()
        is_running = run.settings.is_time_up() or await run.is_running_within(MAX_PAUSED_S)
        if run.settings.is_time_up():
            _answer(call, failure(403, "Forbidden", str(TIME_IS_UP)))
            return
        if not is_running:
            _answer(call, paused_failure(run))
            return
        query = dict(parse_qsl(asked["query"], keep_blank_values=True))
        kept = kept_headers(asked["headers"])
        question = self._translator.question(asked["method"], asked["path"], query, kept, asked["body"])
        outside_clock.note_content(run, asked["body"], self._wall)
        outside_clock.note_client_certificate(run, asked.get("certificate", ""), self._wall)
        _Exchange(run, call, self._translator, query).begin(question.query, question.headers, question.body)


class _Exchange:
    """One request, from its input to the end of its response."""

    def __init__(self, run: LiveRun, call: OpenCall, translator: Translator, query: Mapping[str, str]) -> None:
        self._run = run
        self._call = call
        self._translator = translator
        self._is_pretty = is_pretty(query, kept_headers(call.arguments["headers"]).get("user-agent", ""))
        self._media_type = JSON
        self._stamped = call.arguments["path"].endswith("/log") and is_true(query.get("timestamps", ""))
        self._has_begun = False
        self._waiting = run.pace.patience.wait()
        self._number = 0

    def begin(self, query: Mapping[str, str], headers: Mapping[str, str], body: bytes) -> None:
        asked = self._call.arguments
        self._call.on_cancel = self._cancel
        self._number = self._run.actions.request(
            asked["method"], asked["path"], query, headers, body,
            ResponseHandler(self._respond, self._send, self._end),
            identity=identity_of(asked),
            certificate=asked.get("certificate", ""),
        )
        self._run.poke()

    def _respond(self, response: ApiResponse) -> None:
        self._waiting.end()
        translated = self._translator.answer(response, stamped=self._stamped)
        assert isinstance(translated, ApiResponse)
        if translated.ok and translated.body is None:  # a watch
            self._has_begun = True
            self._media_type = _lowered(translated).get("content-type", JSON)
            self._call.put([translated.code, [["content-type", self._media_type], *_extra(translated)]])
        elif self._call.is_open:
            _answer(self._call, translated, pretty=self._is_pretty)

    def _send(self, item: object) -> None:
        translated = self._translator.answer(item, stamped=self._stamped)
        self._call.put(
            bytes_of(translated) if isinstance(translated, str) else encode_watched(translated, self._media_type)
        )
        if self._call.waiting > MAX_ITEMS:
            self._call.end()
            self._cancel()

    def _end(self) -> None:
        self._waiting.end()
        if not self._has_begun:
            _answer(self._call, failure(
                503, "ServiceUnavailable", "the cluster ended the request without a response"
            ))
        self._call.end()

    def _cancel(self) -> None:
        self._waiting.end()
        self._run.actions.cancel_request(self._number)


def failure(code: int, reason: str, message: str) -> ApiResponse:
    return ApiResponse(code, status_failure(code, reason, message))


def paused_failure(run: LiveRun) -> ApiResponse:
    message = "the simulated cluster's clock is paused; press play and try again"
    return failure(504, "Timeout", str(PAUSED_FOR_VOTE) if run.settings.is_frozen else message)


def encoded(response: ApiResponse, *, pretty: bool = False) -> tuple[int, list[list[str]], bytes]:
    """Status, headers and body of a response."""
    if response.code == 304:  # other headers would replace those of the answer that the client has kept
        return response.code, _extra(response), b""
    chosen = _lowered(response).get("content-type")
    if isinstance(response.body, bytes):
        body, kind = response.body, chosen or JSON
    elif isinstance(response.body, str):
        body, kind = bytes_of(response.body), chosen or "text/plain; charset=utf-8"
    else:
        kind = chosen or JSON
        body = encode_body(response.body, kind, pretty=pretty)
    return response.code, [["content-type", kind], ["content-length", str(len(body))], *_extra(response)], body


def _answer(call: OpenCall, response: ApiResponse, *, pretty: bool = False) -> None:
    """Sends a whole response. Only the first one counts."""
    status, headers, body = encoded(response, pretty=pretty)
    call.put([status, headers])
    call.put(body)
    call.end()


def _lowered(response: ApiResponse) -> dict[str, str]:
    return {key.lower(): value for key, value in response.headers.items()}


def _extra(response: ApiResponse) -> list[list[str]]:
    skipped = ("content-type", "content-length")
    return [[key, value] for key, value in _lowered(response).items() if key not in skipped]
