"""The keys of a lesson's file. The descriptions are those that an editor shows from the JSON Schema."""

import json
from collections.abc import Callable
from typing import Annotated, Any, ClassVar, Literal, Self

from pydantic import BaseModel, BeforeValidator, ConfigDict, Field, model_serializer, model_validator
from pydantic.alias_generators import to_camel

from orrery.kernel import LocalizedText, localized
from orrery.machinery.time import duration_setting
from orrery.records.base import Words
from orrery.records.exercises import Aid, ExerciseTopic, Shortcut

MOST_STEPS, MOST_ACTIONS = 100, 50  # of a part; of a step
VERBS = ("run", "apply", "scale", "delete", "fault", "wait", "expect", "save")


class _Keys(BaseModel):
    model_config = ConfigDict(extra="forbid", frozen=True, alias_generator=to_camel, populate_by_name=True)


class _ExtendedKeys(_Keys):
    """A lesson's id is a hash of its keys, and must not change for a file without those that were added `later`."""

    later: ClassVar[tuple[str, ...]]

    @model_serializer(mode="wrap")
    def _without_default(self, dump: Callable[[Self], dict[str, Any]]) -> dict[str, Any]:
        return {key: value for key, value in dump(self).items() if key not in self.later or value}


def _one_of(model: BaseModel, *keys: str) -> None:
    if sum(getattr(model, key) is not None for key in keys) != 1:
        raise ValueError(localized(
            "write exactly one of these keys: {keys}", "다음 키 중 하나만 쓰세요: {keys}", keys=keys
        ))


def _schema_of_one(*keys: str) -> dict[str, Any]:
    return {"oneOf": [{"required": [key]} for key in keys]}


Sentences = Annotated[str, Field(min_length=1, max_length=4000)]


class Translations(_Keys):
    """A text in English, in Korean, or in both."""

    en: Sentences | None = None
    ko: Sentences | None = None

    @model_validator(mode="after")
    def _has_one(self) -> Self:
        if not self.en and not self.ko:
            raise ValueError(localized("a text needs en or ko", "글에는 en이나 ko가 있어야 합니다"))
        return self


Text = Sentences | Translations
Expression = Annotated[str, Field(min_length=1, max_length=1000)]
Name = Annotated[str, Field(min_length=1, max_length=253)]
Id = Annotated[str, Field(pattern=r"^[a-z0-9][a-z0-9-]{0,39}$")]
ClusterSource = Annotated[str | dict[str, Any], Field(
    description="default, small, lecture, the name of a file beside the lesson, or the keys of a Cluster.",
)]


def in_both(text: Text | None) -> Words:
    """A text in both languages. One that has only one language is shown in both."""
    if isinstance(text, Translations):
        return Words(en=text.en or text.ko or "", ko=text.ko or text.en or "")
    return Words(en=text or "", ko=text or "")


def as_localized(text: Text) -> LocalizedText:
    """A localized text without parts, so that braces stay as they are."""
    words = in_both(text)
    found = LocalizedText(words.en)
    found.form, found.korean, found.parts = words.en, words.ko, {}
    return found


class Scaling(_Keys):
    name: Name
    replicas: int = Field(ge=0, le=200)
    namespace: Name = "default"


class Deletion(_Keys):
    resource: Name
    name: Name
    namespace: Name = "default"


class LessonAction(_Keys):
    """One thing to do or to wait for. A fault has its arguments beside it. ${{ … }} inserts the value of an
    expression."""

    model_config = ConfigDict(extra="allow", json_schema_extra=_schema_of_one(*VERBS))

    run: Sentences | None = Field(None, description="A line for the terminal.")
    apply: str | dict[str, Any] | list[dict[str, Any]] | None = Field(
        None, description="Objects, or the name of a file beside the lesson."
    )
    scale: Scaling | None = None
    delete: Deletion | None = None
    fault: Name | None = Field(None, description="A fault or repair; `orrery run --faults` lists them.")
    wait: Expression | None = Field(None, description="A time such as 30s, or a condition.")
    expect: Expression | None = Field(None, description="A condition that must be true now.")
    save: dict[Name, Expression] | None = Field(None, description="Values to keep, as saved.NAME.")
    host: Name | None = Field(None, description="Where the line is typed, or what the fault hits.")
    background: bool = Field(False, description="Do not wait until the command ends.")
    may_fail: bool = Field(False, description="The lesson goes on if the command or request fails.")
    within: Name = Field("8m", description="The longest wait, in the cluster's time.")

    @model_validator(mode="after")
    def _has_one_verb(self) -> Self:
        _one_of(self, *VERBS)
        return self

    @property
    def fault_arguments(self) -> dict[str, Any]:
        return {**({"host": self.host} if self.host else {}), **(self.model_extra or {})}


Actions = Annotated[tuple[LessonAction, ...], Field(max_length=MOST_ACTIONS)]


class Start(_Keys):
    """A new cluster, and what is done in it before the class sees it."""

    cluster: ClusterSource = "default"
    do: Actions = ()


class ShownOutput(_Keys):
    """The last command, with its output."""

    mark: tuple[Name, ...] = Field((), max_length=10, description="Words to highlight.")
    lines: tuple[Name, ...] = Field((), max_length=10, description="Only lines with one of these words.")
    last: int = Field(0, ge=0, le=12, description="Only so many lines, from the end.")
    width: int = Field(100, ge=20, le=100, description="Longer lines are cut. Short ones are set in larger type.")


class Shown(_Keys):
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


class Option(_Keys):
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


class LessonTable(_ExtendedKeys):
    """A table to discuss. Each row is tried in a branch: its actions, then those of each column."""

    later = ("settle",)

    title: Text = Field(description="Stands above the rows' titles.")
    columns: tuple[TableColumn, ...] = Field(min_length=1, max_length=6)
    rows: tuple[TableRow, ...] = Field(min_length=1, max_length=10)
    settle: bool = Field(
        False, description="Wait after a row's actions until nothing more will change, and time the columns that stop."
    )


def _as_expression(value: Any) -> Any:
    return json.dumps(value, ensure_ascii=False, default=str) if isinstance(value, list) else value


ListExpression = Annotated[Expression, BeforeValidator(_as_expression, json_schema_input_type=Expression | list[Any])]


class Goal(_Keys):
    """What the student must achieve. With `after` it is about the future, and is tried on copies of the cluster."""

    id: Id
    text: Text
    check: Expression = Field(description="The condition.")
    holds: Name = Field("0s", description="For how long it must be true without a break.")
    expected: Text | None = Field(None, description="The condition in words.")
    found: Text | None = Field(None, description="What is the case now, with ${{ … }} for values.")
    needs: tuple[Id, ...] = Field((), max_length=10, description="Earlier goals that must be met.")
    points: int = Field(1, ge=0, le=100)
    after: Actions = Field((), description="What happens in the copy before the condition is checked.")
    each: ListExpression | None = Field(None, description="A list: there is one copy for each value, as saved.each.")

    @property
    def holds_ns(self) -> int:
        return duration_setting(self.holds) or 0


class ExerciseRule(_Keys):
    """What must never be true."""

    check: Expression
    text: Text = Field(description="The rule, as the student reads it from the start.")


class ExerciseHint(_Keys):
    when: Expression = Field("true", description="It is given only while this is true.")
    text: Text


class Exercise(_Keys):
    """A cluster with a problem, and goals."""

    id: Id
    title: Text
    task: Text
    topic: ExerciseTopic = "troubleshooting"
    level: int = Field(2, ge=1, le=3)
    minutes: int = Field(10, ge=1, le=120)
    vary: dict[Name, Annotated[tuple[Name | int, ...], Field(min_length=1, max_length=50)]] = Field(
        {}, max_length=20, description="Each student gets one of the values, as saved.NAME."
    )
    start: Start = Field(Start(), description="The cluster, and what it runs while all is well.")
    problem: Actions = Field((), description="What goes wrong then.")
    allow: tuple[Aid | Shortcut, ...] = Field((), description="Otherwise why and pictures count as hints.")
    goals: tuple[Goal, ...] = Field(min_length=1, max_length=10)
    never: tuple[ExerciseRule, ...] = Field((), max_length=10)
    hints: tuple[ExerciseHint, ...] = Field((), max_length=20)
    solutions: tuple[Actions, ...] = Field((), max_length=20)
    cheats: tuple[Actions, ...] = Field((), max_length=20)
    within: Name = Field("2m", description="How long a check waits after a solution or a cheat.")
    debrief: Text | None = None

    @property
    def within_ns(self) -> int:
        return duration_setting(self.within) or 0


class LessonStep(Shown, _ExtendedKeys):
    """A built-in scene, an exercise, or a caption that stands after the actions that make it true."""

    model_config = ConfigDict(json_schema_extra=_schema_of_one("scene", "say", "exercise"))
    later = ("detour",)

    scene: Name | None = None
    captions: tuple[int, ...] = Field((), max_length=20, description="The scene's captions to keep, counted from 1.")
    exercise: Exercise | None = Field(None, description="Its keys, a built-in one's id, or a file beside the lesson.")
    say: Text | None = None
    start: Start | None = None
    do: Actions = ()
    question: Prediction | None = None
    table: LessonTable | None = None
    notes: Text | Annotated[tuple[Text, ...], Field(min_length=1, max_length=20)] | None = Field(
        None, description="For the presenter, and for students who are alone. A list has one text for each caption."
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
        _one_of(self, "scene", "say", "exercise")
        if self.question is not None and self.table is not None:
            _one_of(self, "question", "table")
        return self


class PartOpening(_Keys):
    """The part's title and number, below the Overview."""

    subjects: tuple[Name, ...] = Field((), max_length=40, description="What the part is about. The rest is dimmed.")
    start: Start | None = None
    notes: Text | None = None


class LessonPart(_ExtendedKeys):
    later = ("opening", "summary")

    title: Text
    minutes: float = Field(gt=0, le=600, description="The planned duration.")
    detours: tuple[Name, ...] = Field((), max_length=40, description="Scenes to offer if there is time.")
    steps: tuple[LessonStep, ...] = Field(min_length=1, max_length=MOST_STEPS)
    opening: PartOpening | None = None
    summary: tuple[Text, ...] = Field((), max_length=4, description="Short statements with which the part ends.")


class Lesson(_Keys):
    """A lesson for Orrery."""

    format: Literal["lesson/1"]
    title: Text
    text: Text | None = Field(None, description="One sentence for the list of lessons.")
    exam: bool = Field(False, description="Its exercises are a practice exam: no hints, and only its parts' minutes.")
    parts: tuple[LessonPart, ...] = Field(min_length=1, max_length=20)

    @property
    def exercises(self) -> dict[str, Exercise]:
        return {
            f"parts[{at}].steps[{index}].exercise": step.exercise
            for at, part in enumerate(self.parts) for index, step in enumerate(part.steps) if step.exercise is not None
        }
