"""A request that an API server has judged, as the pictures of its checks read it."""

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property
from http import HTTPStatus
from itertools import islice, pairwise
from typing import Any

import orjson

from orrery.apiserver.access_config import AccessConfig
from orrery.apiserver.events import RequestAudited, RequestAuthorized, Verdict
from orrery.apiserver.identity import ACCOUNT_PREFIX, ANONYMOUS, AUTHENTICATED, NODE_PREFIX, User, account_groups
from orrery.kernel import MessageSent, TraceEvent, localized
from orrery.machinery.digits import is_decimal
from orrery.machinery.portable import http_phrase
from orrery.machinery.wire import ApiRequest, ApiResponse
from orrery.records.figures import Arrow, Border, Box, Graph, Line
from orrery.teaching.pictures.picture import Asked, NothingToDraw, PictureRun
from orrery.teaching.pictures.things import role_name, shortened

MOST_ROWS = 3
MOST_SUBJECTS = 30
MOST_SEARCHED = 3_000  # trace events between a verdict and the messages of its call
_IDENTITY = re.compile(r'(.*?): user "(.*?)", groups (.*?)(, acts as ".*")?', re.DOTALL)
_PHRASES = {status.value: http_phrase(status) for status in HTTPStatus} | {422: "Invalid", 500: "Error"}
Filter = Callable[[RequestAuthorized], object]


@dataclass
class JudgedRequest:
    """`code` is 0 until it is answered."""

    run: PictureRun
    event: RequestAuthorized
    code: int

    def verdict(self, stage: str) -> Verdict | None:
        return next((each for each in self.event.stages if each.stage == stage), None)

    @property
    def denial(self) -> Verdict | None:
        return next((each for each in self.event.stages if each.verdict == "deny"), None)

    @property
    def host(self) -> str:
        """That of the API server."""
        return self.event.source.partition("/")[0]

    @property
    def access(self) -> AccessConfig:
        config = self.run.cluster.config
        return config.access_of.get(self.host, config.access)

    @cached_property
    def proof(self) -> tuple[str, User]:
        """The method of authentication as its verdict names it, and the user that it found, before impersonation."""
        verdict = self.verdict("authentication")
        reason = verdict.reason if verdict else ""
        found = _IDENTITY.fullmatch(reason)
        if found is None:
            return reason.partition(": ")[0], User("")
        return found[1], User(found[2], tuple(found[3].split(", ")))

    @property
    def user(self) -> User:
        """The user that was authorized."""
        name, proved = self.event.user, self.proof[1]
        if name == proved.name:
            return proved
        if given := self.header("impersonate-group"):
            return User(name, (*(group.strip() for group in given.split(",")), AUTHENTICATED))
        return User(name, account_groups(name.split(":")[2]) if name.startswith(ACCOUNT_PREFIX) else (AUTHENTICATED,))

    @cached_property
    def sent(self) -> ApiRequest | None:
        """The request itself, while the history has it."""
        return self._body(self.run.history.backwards(self.event.id, False), ApiRequest)

    def header(self, name: str) -> str:
        headers = self.sent.headers if self.sent else {}
        return next((value for key, value in headers.items() if key.lower() == name), "")

    @cached_property
    def sent_object(self) -> dict[str, Any]:
        """As the client wrote it: it may have any form."""
        return _document(self.sent.body if self.sent else None)

    @cached_property
    def answered_object(self) -> dict[str, Any]:
        answer = self._body(self.run.history.forwards(self.event.id, False), ApiResponse)
        return _document(answer.body if answer and answer.ok else None)

    def _body[Body](self, events: Iterable[TraceEvent], kind: type[Body]) -> Body | None:
        for event in islice(events, MOST_SEARCHED):
            if isinstance(event, MessageSent) and event.call == self.event.call:
                body = event.body if isinstance(event.body, kind) else getattr(event.body, "body", None)
                if isinstance(body, kind):
                    return body
        return None


def _document(body: object) -> dict[str, Any]:
    """Empty for a body that is no JSON object, such as Protobuf."""
    if isinstance(body, bytes | str):
        try:
            body = orjson.loads(body)
        except orjson.JSONDecodeError:
            return {}
    return body if isinstance(body, dict) else {}


def judged_requests(run: PictureRun, asked: Asked, fits: Filter = bool) -> list[JudgedRequest]:
    """Those of the subjects "request:EVENT"; without any, the last one that fits, if possible of a person."""
    recent = {event.id: event for event in run.projections.recent.of(RequestAuthorized)}
    numbers = [int(name) for name in asked.all("request")[:MOST_ROWS] if is_decimal(name)]
    wanted = [recent.get(number) or run.history.event(number) for number in numbers]
    events = [event for event in wanted if isinstance(event, RequestAuthorized)]
    if asked.all("request") and not events:
        raise NothingToDraw(
            localized("This request is no longer available. Choose another one.")
        )
    events = events or _newest_first(run, fits, asked.since_ns)[:1]
    if not events:
        raise NothingToDraw(localized(
            "No matching request has been sent recently. Run a Deployment or type a kubectl command.",
        ))
    codes = {answer.call: answer.code for answer in run.projections.recent.of(RequestAudited)}
    return [JudgedRequest(run, event, codes.get(event.call, 0)) for event in events]


def _newest_first(run: PictureRun, fits: Filter, since_ns: int = 0) -> list[RequestAuthorized]:
    """Those of people come before those of components."""
    found = filter(fits, reversed(run.projections.recent.of(RequestAuthorized, since_ns)))
    return sorted(found, key=lambda event: User(event.user).is_component)


def request_subjects(fits: Filter = bool) -> Callable[[PictureRun], Iterator[tuple[str, str]]]:
    def subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
        for event in _newest_first(run, fits)[:MOST_SUBJECTS]:
            yield f"request:{event.id}", f"{shortened(event.user, 40) or '?'}: {action_of(event)}"

    return subjects


def action_of(event: RequestAuthorized) -> str:
    """Such as "get nodes worker-2"."""
    what = "/".join(filter(None, (event.resource, event.subresource))) or event.path
    return shortened(" ".join(filter(None, (event.verb, what, event.name))), 32)


def user_box(user: str, **fields: Any) -> Box:
    """A person, a ServiceAccount or a component, by the name that people use."""
    known: dict[str, Any] = {"title": shortened(user, 24) or "?", "symbol": "person"}
    if user == ANONYMOUS:
        known["title"] = localized("anonymous")
    elif user.startswith(NODE_PREFIX):
        known = {"title": "kubelet", "kind": shortened(user.removeprefix(NODE_PREFIX), 24), "symbol": "kubelet"}
    elif user.startswith(ACCOUNT_PREFIX):
        known = {"title": shortened(user.rpartition(":")[2], 24), "kind": "ServiceAccount", "symbol": "gear"}
    elif user in ("system:kube-scheduler", "system:kube-controller-manager"):
        name = user.removeprefix("system:")
        known = {"title": role_name(name), "symbol": name}
    return Box(**{"id": f"user:{user}", **known, **fields})


def sender_box(request: JudgedRequest) -> Box:
    """The user, with what they ask for."""
    selector = request.sent.query.get("fieldSelector", "") if request.sent else ""
    texts = filter(None, (action_of(request.event), shortened(selector, 24)))
    return user_box(request.event.user, lines=tuple(Line(text=text, mono=True) for text in texts))


def status_of(code: int) -> str:
    return f"{code} {_PHRASES.get(code, '')}".strip()


def answer_box(code: int) -> Box:
    if not code:
        return Box(id="answer", title="…", tone="wait", round=True)
    return Box(
        id="answer", title=str(code), state=_PHRASES.get(code, ""), round=True, tone="ok" if code < 400 else "bad"
    )


def in_a_row(*things: Box | Border) -> Graph:
    """A request passes these from left to right, up to the first that is red. It does not reach faint ones,
    which share a column."""
    reached = [thing for thing in things if not thing.faint]
    arrows = []
    for before, thing in pairwise(reached):
        refused = thing.tone == "bad"
        arrows.append(Arrow(source=before.id, target=thing.id, tone="bad" if refused else "blue", refused=refused))
        if refused:
            break
    columns: list[tuple[Box | Border, ...]] = []
    for thing in things:
        shares_column = bool(columns) and thing.faint and columns[-1][-1].faint
        columns.append((*columns.pop(), thing) if shares_column else (thing,))
    return Graph(columns=tuple(columns), arrows=tuple(arrows))
