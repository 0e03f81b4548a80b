"""Exercises: how far a student's attempt has come."""

from typing import Literal

from orrery.records.base import Model, Words
from orrery.records.stories import StoryLine

ExerciseTopic = Literal["workloads", "networking", "storage", "architecture", "troubleshooting"]
Aid = Literal["why", "pictures"]  # counts as a hint, unless the exercise allows it
Shortcut = Literal["faults", "repair", "images"]  # is refused, unless the exercise allows it
TaskPicture = Literal["applications", "nodes", "overview", "machines"]
PodDetail = Literal["labels", "node", "image", "address", "namespace", "config", "resources", "access", "disks"]
# waiting: for the goals that it needs. holding: true, but not yet for long enough. trying: on copies of the cluster.
GoalState = Literal["waiting", "unmet", "holding", "trying", "met", "unknown"]


class GoalView(Model):
    id: str
    text: Words
    points: int
    needs: tuple[str, ...]
    state: GoalState
    expected: Words
    found: Words                # for "unknown": why it could not be checked
    held_s: int
    holds_s: int
    is_future: bool
    has_copy: bool              # in which it failed
    failed_ns: int | None = None    # of the first failed request there


class RuleView(Model):
    text: Words
    is_broken: bool


class StudentAction(Model):
    """Something that has changed the cluster. A branch from `t_ns - 1` is without it."""
    t_ns: int
    text: str


class Setback(Model):
    """A rule was broken, or a goal that was met is not any more. `action`: what did it, if a student's action did."""
    kind: Literal["rule", "goal"]
    text: Words
    t_ns: int
    action: StudentAction | None


class RepairStep(Model):
    """An action of the student, or a goal that was met."""
    t_ns: int
    action: str = ""
    goal: Words | None = None


class WorkedPart(Model):
    """A part of the worked solution."""
    say: Words
    run: str


class Debrief(Model):
    text: Words
    fault: tuple[StoryLine, ...]
    repair: tuple[RepairStep, ...]


class ExerciseRecord(Model):
    """`state` "copy": this run is a copy in which the goal `tried` was tried."""
    type: Literal["exercise"] = "exercise"
    id: str = "exercise"
    exercise: str
    title: Words
    task: Words
    state: Literal["working", "passed", "copy"]
    tried: str
    begun_ns: int
    passed_ns: int | None
    goals: tuple[GoalView, ...]
    rules: tuple[RuleView, ...]
    hints: tuple[Words, ...]    # those that were given
    has_hint: bool              # another one fits the state now
    hints_used: int             # with the aids that count as one
    allowed: tuple[Aid | Shortcut, ...]  # by the exercise, or aids that the student has taken
    setback: Setback | None
    last_action: StudentAction | None
    debrief: Debrief | None
    show: TaskPicture | None = None
    worked: tuple[WorkedPart, ...] = ()     # once it was given as the last hint, or the exercise is solved
    next_hint_solves: bool = False
    has_variants: bool = False
    steps: int = 0              # of a chapter; each that was reached has a `ChapterStepRecord`
    step: int = 0
