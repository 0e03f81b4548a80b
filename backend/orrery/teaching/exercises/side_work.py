"""What an attempt needs from copies of its run. It takes seconds, so a live run leaves it to a fork and plays on:

    work = due_work(run)        # in the run
    result = work(run)          # in the run or in a fork; it changes nothing
    take_result(run, result)    # in the run

Work whose result never comes is due again.
"""

from functools import partial
from typing import NamedTuple

import orjson

from orrery.kernel import localized
from orrery.records.base import Model
from orrery.records.exercises import Setback
from orrery.records.texts import words
from orrery.run.trials.forks import CopyLost, has_fork
from orrery.teaching.exercises.chapter_attempt import ChapterAttempt
from orrery.teaching.exercises.chapter_damage import damage_of
from orrery.teaching.exercises.copies import CopyWork
from orrery.teaching.exercises.damage_watch import DamageReport
from orrery.teaching.exercises.decisive_action import decisive_action, suspects
from orrery.teaching.exercises.exercise_run import BLAMED, DAMAGE, TRIED, TRY, ExerciseRun
from orrery.teaching.exercises.goals import TrialOutcome
from orrery.teaching.exercises.trials import outcome_of
from orrery.teaching.lessons.format import Goal

GIVEN_UP = localized(
    "This could not be checked: the copy of the cluster needed too much time or memory. It will be checked again "
    "after your next change.",
)


class DueWork(NamedTuple):
    """Work for a copy of the run. `otherwise`: the result to take if it is given up."""

    work: CopyWork
    otherwise: str

    def __call__(self, run: ExerciseRun) -> str:
        return self.work(run)


def has_due_work(run: ExerciseRun) -> bool:
    attempt = run.attempt
    if isinstance(attempt, ChapterAttempt):
        return attempt.is_open and attempt.watch.is_due(is_cheap=has_fork())
    return attempt is not None and attempt.is_open and (_unexplained(run) or attempt.due_goal()) is not None


def due_work(run: ExerciseRun) -> DueWork | None:
    """Begins the work that is due, if any. Call it only while no other work of this run is under way."""
    attempt = run.attempt
    if attempt is None or not has_due_work(run):
        return None
    if isinstance(attempt, ChapterAttempt):
        unchanged = DamageReport(reasons=attempt.watch.reasons, damage=attempt.watch.damage)
        return DueWork(partial(_find_damage, unchanged), _result(DAMAGE, unchanged))
    if (setback := _unexplained(run)) is not None:
        return DueWork(partial(_blame, setback), _result(BLAMED, setback))
    if (goal := attempt.due_goal()) is None:
        return None
    run.kernel.inbox.take(TRY, {"goal": goal.id})
    unknown = TrialOutcome(goal=goal.id, actions=attempt.actions.count, state="unknown", found=words(GIVEN_UP))
    return DueWork(partial(_try, goal), _result(TRIED, unknown))


def take_result(run: ExerciseRun, result: str) -> None:
    run.kernel.inbox.take(*orjson.loads(result))


def try_due_goals(run: ExerciseRun) -> None:
    """Tries the goals at once. It skips the decisive action, which only a page shows."""
    while (goal := run.begun_attempt().due_goal()) is not None:
        run.kernel.inbox.take(TRY, {"goal": goal.id})
        take_result(run, _try(goal, run))


def _try(goal: Goal, run: ExerciseRun) -> str:
    return _result(TRIED, outcome_of(run, goal))


def _find_damage(unchanged: DamageReport, run: ExerciseRun) -> str:
    damage = run.simulation.store.guard.call_always("an exercise", damage_of, run, otherwise=unchanged.damage)
    return _result(DAMAGE, DamageReport(reasons=unchanged.reasons, damage=damage))


def _blame(setback: Setback, run: ExerciseRun) -> str:
    try:
        action = decisive_action(run, setback)
    except CopyLost:
        action = setback.action
    return _result(BLAMED, setback.model_copy(update={"action": action}))


def _unexplained(run: ExerciseRun) -> Setback | None:
    attempt = run.begun_attempt()
    setback = next(iter(attempt.setbacks), None)
    is_open = setback is not None and setback.t_ns > attempt.blamed_ns and len(suspects(run, setback)) > 1
    return setback if is_open else None


def _result(kind: str, payload: Model) -> str:
    return orjson.dumps([kind, payload.model_dump(mode="json")]).decode()
