"""The keys of an exercise."""

import json
from typing import Annotated, Any, Self

from pydantic import BeforeValidator, ConfigDict, Field, model_validator

from orrery.kernel import localized
from orrery.machinery.time import duration_setting
from orrery.records.exercises import Aid, ExerciseTopic, Shortcut, TaskPicture
from orrery.teaching.lessons.format.basics import (
    Actions,
    Expression,
    ExtendedKeys,
    Id,
    Keys,
    Name,
    Sentences,
    Start,
    Text,
    schema_of_one,
)
from orrery.teaching.lessons.format.chapters import MOST_CHAPTER_STEPS, ChapterStep


def _as_expression(value: Any) -> Any:
    return json.dumps(value, ensure_ascii=False, default=str) if isinstance(value, list) else value


ListExpression = Annotated[Expression, BeforeValidator(_as_expression, json_schema_input_type=Expression | list[Any])]
Choices = Annotated[
    dict[Name, Annotated[tuple[Name | int, ...], Field(min_length=1, max_length=50)]], Field(max_length=20)
]
_NOT_WITH_STEPS = ("goals", "problem", "never", "hints", "solutions", "cheats", "worked")


class Goal(Keys):
    """What the student must achieve. With `after`, the goal is tested by running actions on copies of the cluster."""

    id: Id
    text: Text
    check: Expression = Field(description="The condition.")
    holds: Name = Field("0s", description="How long the condition must stay true.")
    expected: Text | None = Field(None, description="The condition in words.")
    found: Text | None = Field(None, description="The current state in words, with ${{ … }} for values.")
    needs: tuple[Id, ...] = Field((), max_length=10, description="Earlier goals that must be met.")
    points: int = Field(1, ge=0, le=100)
    after: Actions = Field((), description="What happens in the copy before the condition is checked.")
    each: ListExpression | None = Field(None, description="A list: there is one copy for each value, as saved.each.")

    @property
    def holds_ns(self) -> int:
        return duration_setting(self.holds) or 0


class ExerciseRule(Keys):
    """What must never be true."""

    check: Expression
    text: Text = Field(description="The rule, as the student reads it from the start.")


class ExerciseHint(Keys):
    when: Expression = Field("true", description="The hint is offered only while this is true.")
    text: Text


class WorkedStep(Keys):
    """A part of the worked solution."""

    when: Expression = Field("true", description="Include this step only if this is true when the attempt begins.")
    say: Text
    run: Sentences | None = Field(None, description="Typed into the student's terminal, after the earlier ones.")


class Exercise(ExtendedKeys):
    """A cluster with a problem, and goals. With `steps` in their place, it is a chapter of a course."""

    model_config = ConfigDict(json_schema_extra=schema_of_one("goals", "steps"))
    later = ("variants", "show", "worked", "steps")

    id: Id
    title: Text
    task: Text
    topic: ExerciseTopic = "troubleshooting"
    level: int = Field(2, ge=1, le=3)
    minutes: int = Field(10, ge=1, le=120)
    vary: Choices = Field({}, description="Each student gets one of the values, as saved.NAME.")
    variants: Choices = Field({}, description="Like vary, but a first attempt gets the first value.")
    show: TaskPicture | None = Field(None, description="The picture beside the terminal. Defaults to Applications.")
    start: Start = Field(Start(), description="The cluster, and what it runs while all is well.")
    problem: Actions = Field((), description="The actions that cause the problem.")
    allow: tuple[Aid | Shortcut, ...] = Field((), description="Unless listed, why and pictures count as hints.")
    goals: tuple[Goal, ...] = Field((), max_length=10)
    never: tuple[ExerciseRule, ...] = Field((), max_length=10)
    hints: tuple[ExerciseHint, ...] = Field((), max_length=20)
    solutions: tuple[Actions, ...] = Field((), max_length=20)
    cheats: tuple[Actions, ...] = Field((), max_length=20)
    within: Name = Field("2m", description="How long a check waits after a solution or a cheat.")
    debrief: Text | None = None
    worked: tuple[WorkedStep, ...] = Field((), max_length=30, description="The last hint, and part of the debrief.")
    steps: tuple[ChapterStep, ...] = Field((), max_length=MOST_CHAPTER_STEPS)

    @model_validator(mode="after")
    def _has_goals_or_steps(self) -> Self:
        if not self.graded:
            raise ValueError(localized("an exercise needs 'goals'; a chapter needs 'steps' with at least one 'task'"))
        if self.steps and self.steps[0].do:
            raise ValueError(localized("the first step cannot have 'do': write these actions in 'start'"))
        if self.steps and (keys := [key for key in _NOT_WITH_STEPS if getattr(self, key)]):
            raise ValueError(localized(
                "a chapter cannot have '{key}': put the task, hints and solution in each step", key=keys[0],
            ))
        return self

    @property
    def graded(self) -> tuple[Goal, ...]:
        """What gives points: the goals, or one for each task of a chapter."""
        return self.goals or tuple(
            Goal(id=step.id, text=step.task, check=step.until) for step in self.steps if step.task and step.until
        )

    @property
    def hint_count(self) -> int:
        """With the worked solution, which is the last hint."""
        return len(self.hints) + bool(self.worked)

    @property
    def within_ns(self) -> int:
        return duration_setting(self.within) or 0
