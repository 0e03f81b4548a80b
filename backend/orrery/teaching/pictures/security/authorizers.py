"""The authorizers of an API server in their order, and what each said about a request."""

import re

from orrery.apiserver.authorization.authorizer import ABAC, ALWAYS_ALLOW, ALWAYS_DENY, NODE, WEBHOOK
from orrery.apiserver.authorization.rbac import RBAC
from orrery.apiserver.events import RequestAuthorized
from orrery.apiserver.identity import MASTERS
from orrery.kernel import localized
from orrery.records.figures import Box, Figure, Line, Panel, Symbol
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, Picture, PictureRun, figure
from orrery.teaching.pictures.security.judged import (
    JudgedRequest,
    answer_box,
    in_a_row,
    judged_requests,
    request_subjects,
    sender_box,
)
from orrery.teaching.pictures.things import shortened

MOST_ACROSS = 2  # more authorizers stand one below the other
_ALLOWED = re.compile(r"allowed by (\w+)(?:: (.*?))?(?: \(no opinion: [^)]*\))?", re.DOTALL)
_POLICY_FIELD = re.compile(r'"(?:user|group|resource|nonResourcePath)": "([^"]+)"|"(readonly)": true')
_SYMBOLS: dict[str, Symbol] = {NODE: "node", RBAC: "shield", ABAC: "file", WEBHOOK: "globe"}
_NOTHING_FOUND = {RBAC: localized("no rule"), ABAC: localized("no match")}


def was_authorized(event: RequestAuthorized) -> bool:
    """Whether the request got as far as authorization."""
    return any(each.stage == "authorization" for each in event.stages)


def allowed_by(request: JudgedRequest) -> str:
    """The authorizer that has allowed a request, or the group that needs none; "" if it was not allowed."""
    verdict = request.verdict("authorization")
    if verdict is None or verdict.verdict != "allow":
        return ""
    found = _ALLOWED.fullmatch(verdict.reason)
    return found[1] if found else RBAC if verdict.reason.startswith(RBAC) else MASTERS


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "request:EVENT" for each row."""
    requests = judged_requests(run, asked, was_authorized)
    return figure(*(_row(request, alone=len(requests) == 1) for request in requests))


def _row(request: JudgedRequest, *, alone: bool) -> Panel:
    verdict, decider = request.verdict("authorization"), allowed_by(request)
    modes = (MASTERS,) if decider == MASTERS else request.access.modes
    boxes: list[Box] = []
    for mode in modes:
        box = Box(id=mode, title=mode, symbol=_SYMBOLS.get(mode, ""), faint=True)
        if verdict is not None and not any(each.tone == "ok" for each in boxes):
            box = _allowing(box, verdict.reason) if mode == decider else _passing(box, request, verdict.reason)
        boxes.append(box)
    server = localized("API server on {host}", host=request.host)
    graph = in_a_row(sender_box(request), *boxes, answer_box(request.code))
    if alone and len(boxes) > MOST_ACROSS:
        graph = graph.model_copy(update={"columns": (graph.columns[0], tuple(boxes), graph.columns[-1])})
    return Panel(body=graph, title=server if request.run.cluster.config.access_of else "")


def _allowing(box: Box, reason: str) -> Box:
    found = _ALLOWED.fullmatch(reason)
    why = (found[2] or "") if found else ""
    if box.id == ABAC:
        why = " ".join("".join(each) for each in _POLICY_FIELD.findall(why))
    state = localized("allows everything") if box.id == ALWAYS_ALLOW else localized("allows")
    return Box(
        id=box.id, title=box.id, symbol=box.symbol, tone="ok", state=state,
        lines=(Line(text=shortened(why, 24), mono=True),) if why else (),
    )


def _passing(box: Box, request: JudgedRequest, reason: str) -> Box:
    """An authorizer that did not allow the request. The refusal has the reasons of those that gave one."""
    state, tone = _NOTHING_FOUND.get(box.id, localized("no opinion")), "unknown"
    if box.id == WEBHOOK and "the webhook has failed" in reason:
        state, tone = shared_words.NO_ANSWER, "bad"
    elif box.id == ALWAYS_DENY:
        state, tone = localized("allows nothing"), "unknown" if allowed_by(request) else "bad"
    elif box.id == NODE and "spec.nodeName field selector" in reason:
        state = localized("only its own Pods")
    return Box.model_validate({"id": box.id, "title": box.id, "symbol": box.symbol, "state": state, "tone": tone})


PICTURE = Picture(
    localized("Authorizers"),
    localized("See how each of the API server's authorizers responds to a request in turn."),
    _draw, request_subjects(was_authorized),
)
