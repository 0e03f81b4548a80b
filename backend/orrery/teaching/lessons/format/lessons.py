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
    lines: tuple[Name, ...] = Field((), max_length=10, description="Show only lines with one of these words.")
    last: int = Field(0, ge=0, le=12, description="Show only this many lines from the end.")
    width: int = Field(100, ge=20, le=100, description="Longer lines are truncated. Shorter lines use larger type.")


class Shown(Keys):
    show: Name | None = Field(None, description="overview, machines, applications, raft, file, keywords or a picture.")
    subjects: tuple[Name, ...] = Field((), max_length=40, description="What the picture is about.")
    only: bool = Field(False, description="Show only the subjects on the Overview, or only the ring for Raft.")
    whole: bool = Field(False, description="Also draw what happened in earlier steps on this cluster.")
    output: ShownOutput | None = None


class Alternative(Shown):
    """What would have made a wrong option right. Omitted keys keep the values of the original step."""

    say: Text
    cluster: ClusterSource | None = None
    before: Actions = Field((), description="Actions to run before the question's own.")
    do: Actions | None = None


class Option(Keys):
    text: Text
    right: Expression = Field(description="The condition under which this option is right.")
    why: Text | None = Field(None, description="Shown if the option is wrong.")
    instead: Alternative | None = None


class Prediction(Shown):
    """A question. It is asked after its own actions run. The step's actions then determine the answer."""

    ask: Text
    do: Actions = Field((), description="Actions that set the scene before the vote.")
    options: tuple[Option, ...] = Field(min_length=2, max_length=4)


class TableColumn(Shown):
    title: Text
    do: Actions = ()
    check: Expression = Field(description="The condition for a yes.")


class TableRow(Shown, ExtendedKeys):
    later = ("reasons",)

    title: Text
    do: Actions = ()
    reasons: tuple[Text, ...] = Field((), max_length=6, description="A few words per column that explain its result.")


class LessonTable(ExtendedKeys):
    """A table to discuss. Each row is tried in a branch: its actions, then those of each column."""

    later = ("settle",)

    title: Text = Field(description="The heading above the row titles.")
    columns: tuple[TableColumn, ...] = Field(min_length=1, max_length=6)
    rows: tuple[TableRow, ...] = Field(min_length=1, max_length=10)
    settle: bool = Field(
        False, description="Let the cluster settle after a row's actions, and measure how long each check holds."
    )

    @model_validator(mode="after")
    def _has_a_reason_per_column(self) -> Self:
        for number, row in enumerate(self.rows, 1):
            if len(row.reasons) not in (0, len(self.columns)):
                raise ValueError(localized(
                    "row {number} needs one entry in 'reasons' for each column ({count} in total)",
                    number=number, count=len(self.columns),
                ))
        return self


class LessonStep(Shown, ExtendedKeys):
    """A built-in scene, an exercise, or a caption with the actions that it describes."""

    model_config = ConfigDict(json_schema_extra=schema_of_one("scene", "say", "exercise"))
    later = ("detour", "explanation")

    scene: Name | None = None
    captions: tuple[int, ...] = Field((), max_length=20, description="The scene's captions to keep, counted from 1.")
    exercise: Exercise | None = Field(None, description="An inline exercise, a built-in exercise's id, or a file name.")
    say: Text | None = None
    start: Start | None = None
    do: Actions = ()
    question: Prediction | None = None
    table: LessonTable | None = None
    notes: CaptionTexts = Field(None, description="For the presenter. A list has one text for each caption.")
    explanation: CaptionTexts = Field(
        None, description="For self-study and the handout. If a lesson has no explanations, its notes are used."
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
            raise ValueError(localized("a step needs a caption in 'say', a 'scene' or an 'exercise'"))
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
    summary: tuple[Text, ...] = Field((), max_length=4, description="Short statements that conclude the part.")


class Lesson(ExtendedKeys):
    """A lesson for Orrery."""

    later = ("pass_mark", "course", "glossary")

    format: Literal["lesson/1"]
    title: Text
    text: Text | None = Field(None, description="One sentence for the list of lessons.")
    exam: bool = Field(False, description="Makes the exercises a timed practice exam without hints.")
    parts: tuple[LessonPart, ...] = Field(min_length=1, max_length=20)
    pass_mark: int = Field(0, ge=0, le=100, description="The percentage of points needed to pass the exam.")
    course: bool = Field(False, description="Makes the exercises the chapters of a self-study course.")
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
