"""What people have asked the API lately, with the answers."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from itertools import islice, takewhile
from typing import Any

import orjson

from orrery.kernel import MessageSent, localized
from orrery.machinery.wire import ApiRequest, ApiResponse
from orrery.records.figures import Tone
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import NothingToDraw, PictureRun

MOST_EVENTS = 12_000


@dataclass(slots=True)
class ApiCall:
    """`server`: the API server that got it; `events`: the messages of a watch."""

    sent: MessageSent
    request: ApiRequest
    server: str = ""
    answer: MessageSent | None = None
    events: list[MessageSent] = field(default_factory=list)

    @property
    def user(self) -> str:
        return self.request.user or "kubectl"

    @property
    def is_watch(self) -> bool:
        return self.request.query.get("watch") in ("true", "1")

    @property
    def code(self) -> int:
        """0: no answer yet, or a lost connection."""
        return self.answer.body.code if self.answer is not None and isinstance(self.answer.body, ApiResponse) else 0

    @property
    def tone(self) -> Tone:
        return "wait" if self.answer is None else "ok" if 0 < self.code < 400 else "bad"

    @property
    def status(self) -> str:
        """Such as "201 Created"."""
        return self.answer.kind if self.answer is not None and self.code else shared_words.NO_ANSWER

    @property
    def body(self) -> Mapping[str, Any]:
        return document_of(self.request.body)

    @property
    def result(self) -> Mapping[str, Any]:
        return document_of(getattr(self.answer.body, "body", None)) if self.answer is not None else {}


def document_of(body: object) -> Mapping[str, Any]:
    """{} if it is no JSON object."""
    if isinstance(body, bytes):
        try:
            body = orjson.loads(body)
        except orjson.JSONDecodeError:
            return {}
    return body if isinstance(body, Mapping) else {}


def api_calls(run: PictureRun, since_ns: int = 0) -> list[ApiCall]:
    """The calls from the client's machine, oldest first."""
    clients = tuple(f"{host.name}/" for host in run.kernel.hosts.values() if host.role == "client")
    recent = takewhile(lambda event: event.time_ns >= since_ns, run.history.backwards(run.history.last + 1, False))
    calls: dict[int, ApiCall] = {}
    for event in reversed(list(islice(recent, MOST_EVENTS))):
        if not isinstance(event, MessageSent):
            continue
        if isinstance(event.body, ApiRequest) and event.source.startswith(clients):
            calls[event.call] = ApiCall(event, event.body)
        if (call := calls.get(event.call)) is None:
            continue
        if event.target.endswith("/kube-apiserver"):
            call.server = event.target
        elif event.target == call.sent.source and event.protocol == "watch" and isinstance(event.body, Mapping):
            call.events.append(event)
        elif event.target == call.sent.source and call.answer is None and event.part in ("response", "error", "item"):
            call.answer = event
    return list(calls.values())


def no_calls() -> NothingToDraw:
    return NothingToDraw(localized(
        "No one has read or changed an object recently. Run a Deployment or type a kubectl command.",
    ))
