"""What the page asks for when it saves a run or a lesson as one file."""

from typing import Annotated

from pydantic import Field

from orrery.records.base import Model, Words
from orrery.records.lessons import LessonView, QuestionView, TableView


class AnswersRequest(Model):
    """POST /api/answers: many GET requests to a run at once, such as "/event/7". The reply has [status, body] for as
    many of the first ones as the run had time for, perhaps none."""
    paths: tuple[Annotated[str, Field(max_length=2_000)], ...] = Field(max_length=400)


class ScriptSection(Model):
    """What plays on one cluster. Captions before `first` are preparation."""
    title: Words
    first: int
    captions: int
    places: tuple[str, ...]     # of its steps, as keys of `Rehearsal.results`


class ScriptStep(Model):
    """A caption of a lesson. `number`: its place among the captions of its section."""
    part: int
    section: int
    number: int
    caption: Words
    notes: Words
    exercise: str
    question: QuestionView | None       # "voting" or "answered", with every option's `why`
    table: TableView | None
    branches: tuple[int | None, ...]    # for each option of an answer, or each row of a table, its section


class LessonScript(Model):
    """GET /api/lesson/script: all of a lesson that is known without playing it."""
    lesson: LessonView
    steps: tuple[ScriptStep, ...]
    sections: tuple[ScriptSection, ...]


class RehearsalRequest(Model):
    """POST /api/lesson/rehearsal: prepares a section of a script in a branch, which is the reply. POST
    /api/lesson/rehearsal/end?branch= deletes it."""
    id: str = Field(max_length=100)
    section: int = Field(ge=0)


class Rehearsal(Model):
    """POST /api/scene/rehearse: how far the section has been played."""
    is_over: bool
    problem: Words | None
    results: dict[str, tuple[bool, ...]]
