"""A request on its way through the checks of an API server."""

from orrery.kernel import localized
from orrery.records.figures import Box, Figure, Graph, Line, Symbol
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, Picture, PictureRun, figure
from orrery.teaching.pictures.security.admission import refuser
from orrery.teaching.pictures.security.authentication import method_name
from orrery.teaching.pictures.security.authorizers import allowed_by
from orrery.teaching.pictures.security.judged import (
    JudgedRequest,
    answer_box,
    in_a_row,
    judged_requests,
    request_subjects,
    sender_box,
)
from orrery.teaching.pictures.things import shortened

_WRITING = ("decoding", "mutating admission", "validation", "validating admission")
_SYMBOLS: dict[str, Symbol] = {"authentication": "key", "authorization": "shield", "priority and fairness": "clock"}


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "request:EVENT" for each row."""
    return figure(*map(_row, judged_requests(run, asked)))


def _row(request: JudgedRequest) -> Graph:
    checks = (_authentication(request), _seats(request), _authorization(request), _admission(request))
    return in_a_row(sender_box(request), *filter(None, checks), answer_box(request.code))


def _check(request: JudgedRequest, stages: tuple[str, ...], title: str, state: str, *lines: str) -> Box:
    verdicts = [each.verdict for each in request.event.stages if each.stage in stages]
    symbol = _SYMBOLS.get(stages[0], "gear")
    if not verdicts:
        return Box(id=stages[0], title=title, symbol=symbol, faint=True)
    return Box(
        id=stages[0], title=title, symbol=symbol, state=state, tone="bad" if "deny" in verdicts else "ok",
        lines=tuple(Line(text=line) for line in lines if line),
    )


def _authentication(request: JudgedRequest) -> Box:
    return _check(request, ("authentication",), shared_words.AUTHENTICATION, method_name(request))


def _seats(request: JudgedRequest) -> Box | None:
    """Flow control is drawn only when it refuses."""
    if request.denial is None or request.denial.stage != "priority and fairness":
        return None
    return _check(request, (request.denial.stage,), localized("Fairness"), localized("no seat"))


def _authorization(request: JudgedRequest) -> Box:
    refusal = shared_words.ERROR if request.code == 500 else localized("not allowed")
    return _check(request, ("authorization",), localized("Authorization"), allowed_by(request) or refusal)


def _admission(request: JudgedRequest) -> Box | None:
    """Reads have no admission."""
    if request.event.verb in ("get", "list", "watch") and not request.verdict("mutating admission"):
        return None
    title, denial, mutation = shared_words.ADMISSION, request.denial, request.verdict("mutating admission")
    if denial is not None and denial.stage in _WRITING:
        found = refuser(denial)
        if not denial.stage.endswith("admission"):
            title = shared_words.VALIDATION
        return _check(request, _WRITING, title, found.name, found.why)
    if mutation is not None and mutation.verdict == "changed":
        plugins = [shortened(name, 26) for name in mutation.reason.split(", ")[:3]]
        return _check(request, _WRITING, title, shared_words.CHANGED, *plugins)
    return _check(request, _WRITING, title, shared_words.PASSED)


PICTURE = Picture(
    localized("Request"),
    localized("Follow a request through the API server's checks and see whether any of them rejected it."),
    _draw, request_subjects(),
)
