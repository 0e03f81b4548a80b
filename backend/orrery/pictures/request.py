"""A request on its way through the checks of an API server."""

from collections.abc import Iterator
from http import HTTPStatus

from orrery.apiserver.events import RequestAudited, RequestAuthorized, Verdict
from orrery.apiserver.identity import User
from orrery.kernel import localized
from orrery.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.pictures.things import shortened
from orrery.records.figures import Arrow, Box, Figure, Graph, Line, Panel
from orrery.records.texts import localize

MOST_ROWS = 3
CHECKS = {
    "authentication": localized("Authentication", "인증"),
    "authorization": localized("Authorization", "권한 부여"),
    "admission": localized("Admission", "어드미션"),
}


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "request:EVENT" for each row, and "step:NAME" for the check whose reason is shown."""
    wanted = asked.all("request")
    requests = [each for each in run.projections.recent.of(RequestAuthorized) if str(each.id) in wanted]
    requests = requests or _of_people(run, asked.since_ns)[-1:]
    if not requests:
        raise NothingToDraw(localized(
            "Nobody has sent a request lately. Run a Deployment, or type a kubectl command.",
            "최근에 받은 요청이 없습니다. Deployment를 실행하거나 kubectl 명령을 입력하세요.",
        ))
    answers = {answer.call: answer for answer in run.projections.recent.of(RequestAudited)}
    return figure(*(
        Panel(body=_row(request, answers.get(request.call), asked.one("step"))) for request in requests[-MOST_ROWS:]
    ))


def _of_people(run: PictureRun, since_ns: int = 0) -> list[RequestAuthorized]:
    return [each for each in run.projections.recent.of(RequestAuthorized, since_ns) if not User(each.user).is_component]


def _what(request: RequestAuthorized) -> str:
    return shortened(" ".join(filter(None, (request.verb, request.resource or request.path, request.name))), 40)


def _row(request: RequestAuthorized, answer: RequestAudited | None, step: str) -> Graph:
    boxes = [Box(id="user", title=shortened(request.user, 32), symbol="person", lines=(Line(text=_what(request)),))]
    refused = False
    for check, title in CHECKS.items():
        verdicts = [verdict for verdict in request.stages if verdict.stage.endswith(check)]
        box = _check(check, title, verdicts, is_subject=step.endswith(check))
        boxes.append(box)
        refused |= box.tone == "bad"
    if answer is not None:
        boxes.append(Box(
            id="answer", title=str(answer.code), state=HTTPStatus(answer.code).phrase, round=True,
            tone="ok" if answer.code < 400 else "bad",
        ))
    arrows = [
        Arrow(source=before.id, target=box.id, tone="bad" if box.tone == "bad" else "blue", refused=box.tone == "bad")
        for before, box in zip(boxes, boxes[1:], strict=False)
        if not refused or (box.id != "answer" and not box.faint)
    ]
    return Graph(columns=tuple((box,) for box in boxes), arrows=tuple(arrows))


def _check(name: str, title: str, verdicts: list[Verdict], *, is_subject: bool) -> Box:
    denial = next((verdict for verdict in verdicts if verdict.verdict == "deny"), None)
    if denial is not None:
        return Box(
            id=name, title=title, tone="bad", state=localized("refused", "거부"),
            lines=(Line(text=localize(denial.reason, 90)),),
        )
    if not verdicts:
        return Box(id=name, title=title, faint=True)
    reasons = tuple(Line(text=localize(verdict.reason, 90)) for verdict in verdicts if is_subject and verdict.reason)
    return Box(id=name, title=title, tone="ok", state=localized("passed", "통과"), lines=reasons[:2])


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for request in reversed(_of_people(run)):
        yield f"request:{request.id}", f"{request.user}: {_what(request)}"


PICTURE = Picture(
    localized("Request", "요청"),
    localized("The checks of the API server that a request passed, and the one that refused it.",
              "요청이 API 서버의 어느 검사를 통과했고 어디서 거부되었는지 보여 줍니다."),
    _draw, _subjects,
)
