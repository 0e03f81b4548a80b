"""Proves for a seed that an exercise's start fails, waiting alone fails, its solutions pass and its cheats fail."""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import NamedTuple

import orjson

from orrery.cluster import BootFailure
from orrery.kernel import MINUTE, SECOND
from orrery.machinery.cel import CelError
from orrery.run.simulation import Simulation
from orrery.run.trials.forks import CopyLost
from orrery.teaching.exercises.chapter_checking import mistakes_of_chapter
from orrery.teaching.exercises.copies import in_copy
from orrery.teaching.exercises.exercise_run import ExerciseRun
from orrery.teaching.exercises.performing import ActionFailed, Performer
from orrery.teaching.exercises.shortcuts import ShortcutRefused
from orrery.teaching.exercises.side_work import try_due_goals
from orrery.teaching.exercises.typist import Typist
from orrery.teaching.lessons.client_requests import LOOKS_NS
from orrery.teaching.lessons.clusters import cluster_of
from orrery.teaching.lessons.expressions.mistakes import Mistake, mistakes_of_exercise
from orrery.teaching.lessons.expressions.run_names import RunNames, merged, noting_names
from orrery.teaching.lessons.format import Actions, Exercise

WAITING_NS = 7 * MINUTE  # longer than a lost node keeps its Pods
LONGEST_COMMAND_NS = 10 * MINUTE


class PlayedWays(NamedTuple):
    """The result with one seed. `names`: None if the exercise has not begun. `is_solved`: a solution has passed."""

    mistakes: list[Mistake]
    names: RunNames | None = None
    is_solved: bool = False


def prepared(exercise: Exercise, seed: int) -> ExerciseRun:
    """A new run in which the attempt has begun. Raises BootFailure and ActionFailed."""
    run = ExerciseRun(Simulation(seed, cluster_of(exercise.start.cluster)))
    for _ in run.prepare(exercise):
        pass
    return run


def ways_of(exercise: Exercise) -> dict[str, Actions]:
    return {
        "goals": (), **{f"solutions[{at}]": each for at, each in enumerate(exercise.solutions)},
        **{f"cheats[{at}]": each for at, each in enumerate(exercise.cheats)},
        **({"worked": ()} if exercise.worked else {}),
    }


def wrong_expressions(exercise: Exercise, played: Sequence[PlayedWays]) -> list[Mistake]:
    """Finds wrong expressions. `played` has one item for each seed; a name needs to exist with only one of them."""
    names = [each.names for each in played if each.names is not None]
    is_solved = any(each.is_solved for each in played)
    return mistakes_of_exercise(exercise, merged(names) if names else None, is_solved=is_solved)


def play_ways(exercise: Exercise, seed: int, only: str = "") -> PlayedWays:
    """Tries all in `ways_of` whose place begins with `only`. Of a chapter, any `only` plays just the solutions."""
    names = RunNames()
    try:
        run = ExerciseRun(Simulation(seed, cluster_of(exercise.start.cluster), has_digest=False))
        with noting_names(run.simulation, names) as include:
            run.on_replay = include
            for _ in run.prepare(exercise):
                pass
            if exercise.steps:
                own = list(mistakes_of_chapter(run, only_solutions=bool(only)))
                return PlayedWays(own, None if run.begun_attempt().is_open else names, not own)
            if not run.begun_attempt().is_open or run.begun_attempt().has_broken_rule:
                return PlayedWays([("goals", "the exercise starts out solved or with a broken rule")])
            ways = {place: actions for place, actions in ways_of(exercise).items() if place.startswith(only)}
            found = {place: _mistakes_in_copy(run, place, actions) for place, actions in ways.items()}
    except (BootFailure, ActionFailed) as error:
        return PlayedWays([(getattr(error, "place", "start"), str(error))])
    is_solved = any(place.startswith("solutions") and not own for place, own in found.items())
    mistakes = dict.fromkeys([*_not_evaluated(run), *(each for own in found.values() for each in own)])
    return PlayedWays(list(mistakes), names, is_solved)


def _mistakes_in_copy(run: ExerciseRun, place: str, actions: Actions) -> list[Mistake]:
    try:
        return [(key, text) for key, text in orjson.loads(in_copy(run, partial(_mistakes_of, place, actions)))]
    except CopyLost as error:
        return [(place, str(error))]


def play(run: ExerciseRun, actions: Actions, place: str, within_ns: int) -> None:
    """Carries out a student's actions, and waits until the attempt is decided. Raises ActionFailed."""
    attempt = run.begun_attempt()
    performer = Performer(run.simulation, attempt.observer.saved)
    for _ in performer.perform(actions, place):
        try_due_goals(run)
    performer.close()
    _wait_for_result(run, within_ns)


def _wait_for_result(run: ExerciseRun, within_ns: int) -> None:
    attempt, end_ns = run.begun_attempt(), run.kernel.now_ns + within_ns
    while attempt.is_open and not attempt.has_broken_rule and run.kernel.now_ns < end_ns:
        run.kernel.run_for(LOOKS_NS)
        try_due_goals(run)


def _play_worked(run: ExerciseRun, within_ns: int) -> None:
    """Types the worked solution. Its commands may fail, because some show the problem. Raises ActionFailed."""
    typist = Typist(run.simulation, partial(try_due_goals, run))
    for line in filter(None, (each.run for each in run.begun_attempt().worked)):
        if typist.type(line, LONGEST_COMMAND_NS) in (None, 127):
            raise ActionFailed("worked", f"'{line[:80]}' never finishes or was not found: {typist.last_words}")
        run.kernel.run_for(SECOND)
    _wait_for_result(run, within_ns)


def _mistakes_of(place: str, actions: Actions, run: ExerciseRun) -> str:
    attempt, is_solution = run.begun_attempt(), place.startswith(("solutions", "worked"))
    within_ns = max(attempt.exercise.within_ns, WAITING_NS * (place == "goals"))
    found: list[Mistake] = []
    try:
        _play_worked(run, within_ns) if place == "worked" else play(run, actions, place, within_ns)
    except ActionFailed as error:
        if is_solution or not isinstance(error.__cause__, ShortcutRefused):
            found.append((error.place, str(error)))
    if is_solution and attempt.is_open and not found:
        found.append((place, f"this solution does not pass within {within_ns // SECOND} s: {_missing(run)}"))
    elif not is_solution and not attempt.is_open:
        found.append((place, "this cheat passes" if actions else "waiting alone solves the exercise"))
    elif not actions and attempt.has_broken_rule:
        found.append(("never", f"waiting alone breaks a rule: {_missing(run)}"))
    return orjson.dumps([*found, *_not_evaluated(run)]).decode()


def _missing(run: ExerciseRun) -> str:
    record = run.begun_attempt().record()
    rules = [f"the rule '{rule.text.en}' is broken" for rule in record.rules if rule.is_broken]
    goals = [f"{goal.id} is {goal.state} ({goal.found.en})" for goal in record.goals if goal.state != "met"]
    return "; ".join(rules or goals)


def _not_evaluated(run: ExerciseRun) -> Iterator[Mistake]:
    attempt = run.begun_attempt()
    for at, progress in enumerate(attempt.goals.values()):
        if progress.state == "unknown":
            yield f"goals[{at}].check", progress.found.en
    conditions = {
        **{f"never[{at}].check": rule.check for at, rule in enumerate(attempt.exercise.never)},
        **{f"hints[{at}].when": hint.when for at, hint in enumerate(attempt.exercise.hints)},
    }
    for place, condition in conditions.items():
        try:
            attempt.observer.holds_yet(condition)
        except CelError as error:
            yield place, f"an expression cannot be evaluated: {error}"
