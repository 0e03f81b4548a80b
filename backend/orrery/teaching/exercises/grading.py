"""Grades an attempt by repeating the student's actions on the lecturer's own exercise.

What a file claims earns nothing. But where the replay may have left what the student saw, a goal is not given 0: it
could not be checked.
"""

from collections.abc import Callable
from itertools import zip_longest
from math import inf

from orrery.cluster import BootFailure
from orrery.kernel import SECOND
from orrery.records.base import Model
from orrery.run.simulation import Simulation
from orrery.teaching.exercises.doubts import AmbiguousWord, ReplayDoubts, seen_as_met
from orrery.teaching.exercises.exercise_run import ExerciseRun
from orrery.teaching.exercises.hand_in import HandedAttempt, resume
from orrery.teaching.exercises.performing import ActionFailed
from orrery.teaching.exercises.trials import try_open_goals
from orrery.teaching.lessons.client_requests import LOOKS_NS
from orrery.teaching.lessons.clusters import cluster_of
from orrery.teaching.lessons.format import Exercise

MOST_CHOICES = 12  # further replays, for names that may mean several objects
GRACE_NS = 60 * SECOND  # if the run differs from the student's, a goal may be met a little later


class Grade(Model):
    """The grade of an attempt. `goals`: the points of each one; None if it could not be checked, and `doubt` may say
    why. `problem`: why there is no grade."""

    goals: tuple[int | None, ...] = ()
    hints: int = 0
    has_broken_rule: bool = False
    problem: str = ""
    doubt: str = ""


def grade(
    exercise: Exercise, handed: HandedAttempt, cpu_s: Callable[[], float], runs_on_s: int = 0, longest_s: float = inf
) -> Grade:
    """Grades an attempt within `longest_s` of the CPU time that `cpu_s` tells. `runs_on_s`: see `HandIn`."""
    end_s, differs = cpu_s() + longest_s, False

    def replay(choices: dict[str, int]) -> tuple[Grade, list[AmbiguousWord]]:
        return _replayed(exercise, handed, runs_on_s, choices, differs, lambda: cpu_s() > end_s)

    found, ambiguous = replay({})
    if found.doubt and any(each.is_as_typed for each in ambiguous):
        differs = True
        found, ambiguous = replay({})
    others = [(each, choice) for each in ambiguous for choice in range(1, each.choices)]
    for at, (each, choice) in enumerate(others):
        other = replay({each.word: choice})[0] if at < MOST_CHOICES else Grade()
        agreed = tuple(own if own == same else None for own, same in zip_longest(found.goals, other.goals))
        if agreed != found.goals or other.has_broken_rule != found.has_broken_rule:
            meant = "a Service or nothing" if each.is_as_typed else f"any of {each.choices} objects"
            doubt = f"{each.word} in {each.line} may mean {meant}, and the result depends on which"
            found = Grade(goals=agreed, hints=found.hints, doubt=found.doubt or doubt)
        if all(points is None for points in found.goals):
            break
    return found


def _replayed(
    exercise: Exercise, handed: HandedAttempt, runs_on_s: int, choices: dict[str, int], differs: bool,
    is_late: Callable[[], bool],
) -> tuple[Grade, list[AmbiguousWord]]:
    try:
        simulation = Simulation(
            handed.seed, cluster_of(exercise.start.cluster), epoch_s=handed.epoch_s,
            placements=handed.placements.for_grading() if handed.placements else None, has_digest=False,
        )
        run, references = ExerciseRun(simulation), simulation.references
        references.choices, references.has_other_names, doubts = choices, differs, ReplayDoubts(simulation)
        for _ in resume(run, exercise, handed):
            if is_late():
                return Grade(problem="replaying it takes too long"), []
    except (BootFailure, ActionFailed) as error:
        return Grade(problem=f"the exercise cannot be prepared with seed {handed.seed}: {error}"), []
    attempt, goals = run.begun_attempt(), exercise.graded
    seen = seen_as_met(exercise, handed) & {goal.id for goal in goals}
    _run_on(run, runs_on_s, seen)
    unearned = attempt.goals.keys() - attempt.earned
    unchecked = {name for name in unearned if attempt.goals[name].state == "unknown"}
    doubt = ""
    if unearned & seen:
        unchecked |= unearned & seen
        source = "the file says" if handed.met is not None else "the file's last check shows"
        doubt = f"{source} that it was met, but it is not met in the replay; {doubts.where_it_left()}"
    if (handed.met is None or runs_on_s) and unearned and not references.has_same_names and doubts.lost_word():
        unchecked, doubt = unearned, doubt or doubts.lost_word()
    points = tuple(None if each.id in unchecked else each.points * (each.id not in unearned) for each in goals)
    found = Grade(goals=points, hints=attempt.hints_used, has_broken_rule=attempt.has_broken_rule, doubt=doubt)
    return found, doubts.ambiguous_words()


def _run_on(run: ExerciseRun, runs_on_s: int, seen: set[str]) -> None:
    attempt, kernel = run.begun_attempt(), run.kernel
    try_open_goals(run)
    end_ns, grace_ns = kernel.now_ns + runs_on_s * SECOND, kernel.now_ns + GRACE_NS
    while attempt.is_open and (
        kernel.now_ns < end_ns or (kernel.now_ns < grace_ns and not (kernel.inbox.exact and seen <= {*attempt.earned}))
    ):
        kernel.run_for(LOOKS_NS)
        try_open_goals(run)
