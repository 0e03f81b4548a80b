"""The script of a lesson, and what the page asks for when it saves a run as one file."""

from typing import Annotated, Any, Literal

from pydantic import Field

from orrery.records.base import Model, Words
from orrery.records.lessons import DetourView, LessonView, QuestionView, TableView

DetailKind = Literal["stories", "flows", "objects", "lists", "pictures", "messages", "events", "heartbeats"]


class AnswersRequest(Model):
    """POST /api/answers: many GET requests to a run at once, such as "/event/7". The reply has [status, body] for as
    many of the first ones as the run had time for, perhaps none."""
    paths: tuple[Annotated[str, Field(max_length=2_000)], ...] = Field(max_length=400)


class DetailsRequest(Model):
    """POST /api/details: the next answers that the page may need about the recording between two instants, the most
    important first. `full`: the kinds for which the page has no more room."""
    holder: str = Field(max_length=40)
    action: Literal["begin", "continue", "cancel"]
    from_ns: int
    to_ns: int
    full: tuple[DetailKind, ...] = Field(max_length=20)


class DetailsReply(Model):
    """`answers`: [path, status, body]. `missing`: how many more were left out. `share`: of the work, from 0 to 1."""
    kind: DetailKind
    answers: tuple[tuple[str, int, Any], ...]
    missing: int
    share: float
    is_over: bool


class ScriptSection(Model):
    """What plays on one cluster. Captions before `first` are preparation."""
    title: Words
    first: int
    captions: int
    places: tuple[str, ...]     # of its steps, as keys of `PreparedStep.results`
    key: str                    # of its prepared steps
    notes: tuple[Words, ...] = ()   # of each caption, if it is one of the lesson's own detours
    explanations: tuple[Words, ...] = ()    # the same, for students


class ScriptStep(Model):
    """A caption of a lesson. `number`: its place among the captions of its section."""
    part: int
    section: int
    number: int
    caption: Words
    notes: Words
    explanation: Words | None = None
    exercise: str
    question: QuestionView | None       # "voting" or "answered", with every option's `why`
    table: TableView | None
    branches: tuple[int | None, ...]    # for each option of an answer, or each row of a table, its section


class ScriptLink(Model):
    """What a link to a step opens: the step `at`, or a `step` of a detour's `section`, which then leads to it."""
    at: int
    section: int | None
    step: int


class LessonScript(Model):
    """GET /api/lesson/script: all of a lesson that is known without playing it."""
    lesson: LessonView
    steps: tuple[ScriptStep, ...]
    sections: tuple[ScriptSection, ...]     # those of detours, options and rows come after the main line's
    detours: tuple[tuple[DetourView, ...], ...]     # of each part
    links: tuple[tuple[ScriptLink, ...], ...]       # of each part, by the step's number in a link
