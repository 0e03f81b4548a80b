"""Courses, and the steps of a chapter as a student takes them."""

from typing import Literal

from pydantic import Field

from orrery.records.base import Model, Words
from orrery.records.exercises import PodDetail, TaskPicture

# preparing: the step's own actions have not had their effect yet. asking: for the prediction.
StepState = Literal["preparing", "asking", "working", "done"]


class PredictionView(Model):
    """`right`: None until the task is done, and if the run has not made exactly one option right."""
    ask: Words
    options: tuple[Words, ...]
    chosen: int | None
    right: int | None
    why: Words | None           # the chosen option is wrong


class ChapterDamage(Model):
    """Why the rest of a chapter no longer works, and the last step at whose start it did."""
    text: Words
    is_loss: bool               # something is gone, and not just different
    is_own_work: bool           # only things that the current task changes are different
    fails_at: int
    back_to: int
    back_ns: int


class ChapterStepRecord(Model):
    """A step that the student has reached."""
    type: Literal["chapter-step"] = "chapter-step"
    id: str                     # "chapter-step/<number>"
    number: int
    step: str                   # its id in the file
    state: StepState
    began_ns: int
    show: TaskPicture | None
    details: tuple[PodDetail, ...]
    hides_waits: bool           # a countdown in the picture would give a prediction away
    skip_s: int
    say: Words
    prediction: PredictionView | None
    task: Words | None
    commands: tuple[str, ...]
    found: Words | None
    hints: tuple[Words, ...]    # those that were given
    has_hint: bool
    next_hint_solves: bool
    solution: tuple[str, ...]   # once it was given
    remark: Words | None        # answers a mistake
    then: Words | None
    damage: ChapterDamage | None = None
    is_checking: bool = False   # something has gone, or changed since the damage was found; the result is pending
    may_skip: bool = False      # the task's condition is met, but it is not shown as done


class RelatedObject(Model):
    """An object that the Applications do not draw by themselves. `users`: the addresses of those that refer to it."""
    address: str
    kind: str
    name: str
    namespace: str
    lines: tuple[str, ...]
    users: tuple[str, ...]
    is_missing: bool = False    # its users name it, but it does not exist


class DetailsRecord(Model):
    """What the current step adds to its picture. `lines`: by the address of a thing."""
    type: Literal["details"] = "details"
    id: str = "details"
    lines: dict[str, tuple[str, ...]]
    related: tuple[RelatedObject, ...]
    namespaces: tuple[str, ...] = ()    # if the picture is divided into them


class StepRequest(Model):
    """POST /api/exercise/step, in the attempt's branch. It is ignored unless the student is at step `number`."""
    action: Literal["next", "predict", "hint"]
    number: int = Field(ge=0, le=1000)
    option: int = Field(0, ge=0, le=3)


class ReviewOption(Model):
    text: Words
    why: Words


class ReviewQuestion(Model):
    step: str
    ask: Words
    options: tuple[ReviewOption, ...]


class CourseChapter(Model):
    id: str
    title: Words
    text: Words
    minutes: int
    questions: tuple[ReviewQuestion, ...]


class TermView(Model):
    id: str
    name: Words
    text: Words
    sketch: Words


class CourseView(Model):
    """GET /api/courses gives a list of these, with the built-in one last."""
    id: str
    title: Words
    text: Words
    chapters: tuple[CourseChapter, ...]
    glossary: tuple[TermView, ...]
