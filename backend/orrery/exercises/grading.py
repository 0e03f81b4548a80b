"""Grades an attempt by repeating the student's actions on the lecturer's own exercise."""

from collections.abc import Callable

from orrery.cluster import BootFailure
from orrery.exercises.exercise_run import TRIED, ExerciseRun
from orrery.exercises.hand_in import HandedAttempt, resume
from orrery.exercises.performing import ActionFailed
from orrery.exercises.trials import outcome_of
from orrery.kernel import SECOND
from orrery.lessons.client_requests import LOOKS_NS
from orrery.lessons.clusters import cluster_of
from orrery.lessons.format import Exercise
from orrery.records.base import Model

LONGEST_S = 300.0  # of CPU time for one attempt
GRACE_NS = 60 * SECOND  # if the run differs from the student's, a goal may be met a little later


class Grade(Model):
    """`goals`: the points of each one; None if it could not be checked. `problem`: why there is no grade."""

    goals: tuple[int | None, ...] = ()
    hints: int = 0
    has_broken_rule: bool = False
    problem: str = ""


def grade(exercise: Exercise, handed: HandedAttempt, cpu_s: Callable[[], float], runs_on_s: int = 0) -> Grade:
    """`cpu_s` tells the real CPU time used so far. `runs_on_s`: see `HandIn`."""
    end_s = cpu_s() + LONGEST_S
    try:
        run = ExerciseRun(handed.seed, cluster_of(exercise.start.cluster), epoch_s=handed.epoch_s)
        for _ in resume(run, exercise, handed):
            if cpu_s() > end_s:
                return Grade(problem=f"repeating it takes more than {LONGEST_S:g} seconds")
    except (BootFailure, ActionFailed) as error:
        return Grade(problem=f"the exercise cannot be prepared with its seed {handed.seed}: {error}")
    attempt, kernel = run.begun_attempt(), run.kernel
    _try_open_goals(run)
    end_ns = kernel.now_ns + max(GRACE_NS * (not kernel.inbox.exact), runs_on_s * SECOND)
    while attempt.is_open and kernel.now_ns < end_ns:
        kernel.run_for(LOOKS_NS)
        _try_open_goals(run)
    points = tuple(
        None if each.state == "unknown" else each.goal.points * (each.state == "met" and not attempt.has_broken_rule)
        for each in attempt.goals.values()
    )
    return Grade(goals=points, hints=attempt.hints_used, has_broken_rule=attempt.has_broken_rule)


def _try_open_goals(run: ExerciseRun) -> None:
    attempt = run.begun_attempt()
    for each in attempt.goals.values():
        if each.state == "trying" and attempt.is_open and not attempt.has_broken_rule:
            run.kernel.inbox.take(TRIED, outcome_of(run, each.goal).model_dump(mode="json"))
