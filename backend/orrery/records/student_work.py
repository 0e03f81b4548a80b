"""The exercises of a server: their list, what a student asks of them, and the class's progress."""

from typing import Literal

from pydantic import Field

from orrery.records.base import Model, Words
from orrery.records.exercises import Aid, ExerciseTopic

# Of the goals that a browser has reported as met: their replay is waiting, has not met them, or could not be finished.
ReplayCheck = Literal["", "waiting", "differs", "unchecked"]


class ExerciseCard(Model):
    """An exercise, and how far the person who asks has come in their best attempt."""
    id: str
    title: Words
    topic: ExerciseTopic
    level: int
    minutes: int
    points: int
    state: Literal["new", "working", "passed"]
    earned: int
    hints_used: int


class ExamView(Model):
    """A timed set of exercises. `left_s`: when this was sent; None before it has begun, 0 when it is over."""
    id: str
    title: Words
    minutes: int
    exercises: tuple[ExerciseCard, ...]
    left_s: float | None
    has_one_sitting: bool       # for the person who asks
    is_open: bool               # that person can begin it
    is_time_up: bool            # it is over, and neither the student nor the lecturer has ended it
    runs_on: bool               # it has just ended, so goals may still be met
    branches: tuple[str, ...]   # in which its tasks play
    pass_mark: int = 0          # per cent; 0: it has none
    is_closed: bool = False     # the lecturer has ended this person's sitting
    task_count: int = 0         # `exercises` is empty while the exam is closed to the person who asks


class ExerciseList(Model):
    """GET /api/exercises"""
    exercises: tuple[ExerciseCard, ...]
    exams: tuple[ExamView, ...]
    student: int                # the number under which the roster lists this person; 0 if it does not
    chapters: tuple[ExerciseCard, ...] = ()     # of all courses


class ExerciseRequest(Model):
    """POST /api/exercise, which answers with an `ExerciseReply` when the branch can be shown.

    prepare  this exercise will probably be opened soon
    open     continues the attempt, or begins one
    restart  begins it again; hints stay counted, and so does the best attempt
    vary     like restart, with other names and another fault
    undo     continues from just before the instant `t_ns`
    copy     opens the copy in which `goal` has failed
    begin-exam, end-exam  of `exam`
    """
    action: Literal["prepare", "open", "restart", "vary", "undo", "copy", "begin-exam", "end-exam"]
    exercise: str = Field("", max_length=100)
    exam: str = Field("", max_length=100)
    goal: str = Field("", max_length=100)
    t_ns: int = Field(0, ge=0)


class ExerciseReply(Model):
    branch: str


class HelpRequest(Model):
    """POST /api/exercise/help, in the attempt's branch: the next hint, or an aid."""
    aid: Aid | None = None


class HandInRequest(Model):
    """POST /api/exercises/hand-in: all attempts of this person, or those of an exam."""
    name: str = Field(min_length=1, max_length=100)
    exam: str = Field("", max_length=100)


class HandInReply(Model):
    """`code`: for the link #/hand-in/CODE; "" if that would be too long."""
    text: str
    code: str


class ResumeRequest(Model):
    """POST /api/exercises/resume: continues the attempts of a hand-in's file or code. Answers with `ExerciseList`."""
    text: str


class RosterRow(Model):
    """`student`: a number, never a name. `branch`: "" while its run has no process on the server."""
    student: int
    name: str                   # from the class list, or the one given last; only the presenter window shows it
    student_id: str             # in the class list
    branch: str
    met: tuple[str, ...]        # in the best attempt, as the server has seen it
    claimed: tuple[str, ...]    # further goals that a browser has reported, and that are not checked
    is_passed: bool
    has_broken_rule: bool
    hints_used: int
    is_in_browser: bool
    check: ReplayCheck


class RosterGoal(Model):
    id: str
    text: Words
    met: int
    stuck: int                  # students, at work for two minutes, for whom it is the first goal that is not met


class ExerciseRoster(Model):
    """`id`: the exercise's, or EXAM/EXERCISE for the task of an exam, whose title is `exam`."""
    id: str
    exam: Words | None
    title: Words
    goals: tuple[RosterGoal, ...]
    rows: tuple[RosterRow, ...]


class Roster(Model):
    """GET /api/roster: the exercises that students have begun, the one with the most at work first."""
    exercises: tuple[ExerciseRoster, ...]
