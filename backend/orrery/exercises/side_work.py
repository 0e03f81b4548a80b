"""What an attempt needs from copies of its run. It takes seconds, so a live run leaves it to a fork and plays on:

    work = due_work(run)        # in the run
    result = work(run)          # in the run or in a fork; it changes nothing
    take_result(run, result)    # in the run

Work whose result never comes is due again.
"""

from functools import partial

import orjson

from orrery.exercises.copies import CopyLost, CopyWork
from orrery.exercises.decisive_action import decisive_action, suspects
from orrery.exercises.exercise_run import BLAMED, TRIED, TRY, ExerciseRun
from orrery.exercises.trials import outcome_of
from orrery.lessons.format import Goal
from orrery.records.exercises import Setback


def due_work(run: ExerciseRun) -> CopyWork | None:
    """Ask only while no other work of this run is under way."""
    attempt = run.attempt
    if attempt is None or not attempt.is_open:
        return None
    setback = next(iter(attempt.setbacks), None)
    if setback is not None and setback.t_ns > attempt.blamed_ns and len(suspects(run, setback)) > 1:
        return partial(_blame, setback)
    if (goal := attempt.due_goal()) is None:
        return None
    run.kernel.inbox.take(TRY, {"goal": goal.id})
    return partial(_try, goal)


def take_result(run: ExerciseRun, result: str) -> None:
    run.kernel.inbox.take(*orjson.loads(result))


def try_due_goals(run: ExerciseRun) -> None:
    """Without a page nobody needs the decisive action."""
    while (goal := run.begun_attempt().due_goal()) is not None:
        run.kernel.inbox.take(TRY, {"goal": goal.id})
        take_result(run, _try(goal, run))


def _try(goal: Goal, run: ExerciseRun) -> str:
    return orjson.dumps([TRIED, outcome_of(run, goal).model_dump(mode="json")]).decode()


def _blame(setback: Setback, run: ExerciseRun) -> str:
    try:
        action = decisive_action(run, setback)
    except CopyLost:
        action = setback.action
    return orjson.dumps([BLAMED, setback.model_copy(update={"action": action}).model_dump(mode="json")]).decode()
