"""The keys of a lesson and of its steps."""

from typing import Annotated, Literal, Self

from pydantic import ConfigDict, Field, model_validator

from orrery.kernel import localized
from orrery.teaching.lessons.format.basics import (
    MOST_STEPS,
    Actions,
    ClusterSource,
    Expression,
    ExtendedKeys,
    Keys,
    LessonAction,
    Name,
    Start,
    Text,
    one_of,
    schema_of_one,
)
from orrery.teaching.lessons.format.chapters import GlossaryTerm
from orrery.teaching.lessons.format.exercises import Exercise

CaptionTexts = Text | Annotated[tuple[Text, ...], Field(min_length=1, max_length=20)] | None


class ShownOutput(Keys):
    """The last command, with its output."""

    mark: tuple[Name, ...] = Field((), max_length=10, description="Words to highlight.")
    lines: tuple[Name, ...] = Field((), max_length=10, description="Only lines with one of these words.")
    last: int = Field(0, ge=0, le=12, description="Only so many lines, from the end.")
    width: int = Field(100, ge=20, le=100, description="Longer lines are cut. Short ones are set in larger type.")


class Shown(Keys):
    show: Name | None = Field(None, description="overview, machines, applications, raft, file, keywords or a picture.")
    subjects: tuple[Name, ...] = Field((), max_length=40, description="What the picture is about.")
    only: bool = Field(False, description="The Overview leaves out all but the subjects, and Raft all but the ring.")
    whole: bool = Field(False, description="Draw all that has happened on this cluster, not only in this step.")
    output: ShownOutput | None = None


class Alternative(Shown):
    """What would have made a wrong option right. Keys that are left out stay as in the lesson."""

    say: Text
    cluster: ClusterSource | None = None
    before: Actions = Field((), description="Done before the question's actions.")
    do: Actions | None = None


class Option(Keys):
    text: Text
    right: Expression = Field(description="The condition under which this option is right.")
    why: Text | None = Field(None, description="Shown if the option is wrong.")
    instead: Alternative | None = None


class Prediction(Shown):
    """A question. It is asked between its own actions and the step's, and answered by the run after them."""

    ask: Text
    do: Actions = Field((), description="Done before the vote, so that the picture shows what is asked about.")
    options: tuple[Option, ...] = Field(min_length=2, max_length=4)


class TableColumn(Shown):
    title: Text
    do: Actions = ()
    check: Expression = Field(description="The condition for a yes.")


class TableRow(Shown):
    title: Text
    do: Actions = ()


class LessonTable(ExtendedKeys):
    """A table to discuss. Each row is tried in a branch: its actions, then those of each column."""

    later = ("settle",)

    title: Text = Field(description="Stands above the rows' titles.")
    columns: tuple[TableColumn, ...] = Field(min_length=1, max_length=6)
    rows: tuple[TableRow, ...] = Field(min_length=1, max_length=10)
    settle: bool = Field(
        False, description="Wait after a row's actions until nothing more will change, and time the columns that stop."
    )


class LessonStep(Shown, ExtendedKeys):
    """A built-in scene, an exercise, or a caption that stands after the actions that make it true."""

    model_config = ConfigDict(json_schema_extra=schema_of_one("scene", "say", "exercise"))
    later = ("detour", "explanation")

    scene: Name | None = None
    captions: tuple[int, ...] = Field((), max_length=20, description="The scene's captions to keep, counted from 1.")
    exercise: Exercise | None = Field(None, description="Its keys, a built-in one's id, or a file beside the lesson.")
    say: Text | None = None
    start: Start | None = None
    do: Actions = ()
    question: Prediction | None = None
    table: LessonTable | None = None
    notes: CaptionTexts = Field(None, description="For the presenter. A list has one text for each caption.")
    explanation: CaptionTexts = Field(
        None, description="For students who are alone, and for the handout. A lesson without any gives them its notes."
    )
    detour: Text | None = Field(
        None, description="With scene or start: the steps on this cluster are a detour with this title."
    )

    @property
    def actions(self) -> tuple[LessonAction, ...]:
        return (*(self.question.do if self.question is not None else ()), *self.do)

    @model_validator(mode="after")
    def _is_one_kind(self) -> Self:
        if self.scene is None and self.say is None and self.exercise is None:
            raise ValueError(localized(
                "a step needs a caption in 'say', a 'scene' or an 'exercise'",
                "단계에는 자막인 'say'나 'scene', 'exercise' 중 하나가 필요합니다",
            ))
        one_of(self, "scene", "say", "exercise")
        if self.question is not None and self.table is not None:
            one_of(self, "question", "table")
        return self


class PartOpening(ExtendedKeys):
    """The part's title and number, below the Overview."""

    later = ("explanation",)

    subjects: tuple[Name, ...] = Field((), max_length=40, description="What the part is about. The rest is dimmed.")
    start: Start | None = None
    notes: Text | None = None
    explanation: Text | None = None


class LessonPart(ExtendedKeys):
    later = ("opening", "summary")

    title: Text
    minutes: float = Field(gt=0, le=600, description="The planned duration.")
    detours: tuple[Name, ...] = Field((), max_length=40, description="Scenes to offer if there is time.")
    steps: tuple[LessonStep, ...] = Field(min_length=1, max_length=MOST_STEPS)
    opening: PartOpening | None = None
    summary: tuple[Text, ...] = Field((), max_length=4, description="Short statements with which the part ends.")


class Lesson(ExtendedKeys):
    """A lesson for Orrery."""

    later = ("pass_mark", "course", "glossary")

    format: Literal["lesson/1"]
    title: Text
    text: Text | None = Field(None, description="One sentence for the list of lessons.")
    exam: bool = Field(False, description="Its exercises are a practice exam: no hints, and only its parts' minutes.")
    parts: tuple[LessonPart, ...] = Field(min_length=1, max_length=20)
    pass_mark: int = Field(0, ge=0, le=100, description="The share of an exam's points that passes, in per cent.")
    course: bool = Field(False, description="Its exercises are the chapters of a course, which students take alone.")
    glossary: tuple[GlossaryTerm, ...] = Field((), max_length=200)

    @property
    def is_taught(self) -> bool:
        return not self.exam and not self.course

    @property
    def has_explanations(self) -> bool:
        return any(each.explanation for part in self.parts for each in (part.opening, *part.steps) if each is not None)

    @property
    def exercises(self) -> dict[str, Exercise]:
        return {
            f"parts[{at}].steps[{index}].exercise": step.exercise
            for at, part in enumerate(self.parts) for index, step in enumerate(part.steps) if step.exercise is not None
        }
