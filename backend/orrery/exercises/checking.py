"""Proves for a seed that an exercise's start fails, waiting alone fails, its solutions pass and its cheats fail."""

import re
from collections.abc import Iterator
from functools import partial

import orjson

from orrery.cluster import BootFailure
from orrery.exercises.copies import CopyLost, in_copy
from orrery.exercises.exercise_run import ExerciseRun
from orrery.exercises.performing import ActionFailed, Performer
from orrery.exercises.shortcuts import ShortcutRefused
from orrery.exercises.side_work import try_due_goals
from orrery.kernel import MINUTE, SECOND
from orrery.lessons.client_requests import LOOKS_NS
from orrery.lessons.clusters import cluster_of
from orrery.lessons.format import Actions, Exercise, Text, in_both
from orrery.lessons.observations import INSERTED
from orrery.machinery.cel import CelError

WAITING_NS = 7 * MINUTE  # longer than a lost node keeps its Pods

Mistake = tuple[str, str]  # a place in the exercise, and a sentence


def prepared(exercise: Exercise, seed: int) -> ExerciseRun:
    """Raises BootFailure and ActionFailed."""
    run = ExerciseRun(seed, cluster_of(exercise.start.cluster))
    for _ in run.prepare(exercise):
        pass
    return run


def ways_of(exercise: Exercise) -> dict[str, Actions]:
    """All that is tried, by its place."""
    return {
        "goals": (), **{f"solutions[{at}]": each for at, each in enumerate(exercise.solutions)},
        **{f"cheats[{at}]": each for at, each in enumerate(exercise.cheats)},
    }


def mistakes_in(exercise: Exercise, seed: int, only: str = "") -> list[Mistake]:
    """`only`: the beginning of the places in `ways_of` to try."""
    try:
        run = prepared(exercise, seed)
    except (BootFailure, ActionFailed) as error:
        return [(getattr(error, "place", "start"), str(error))]
    if not run.begun_attempt().is_open or run.begun_attempt().has_broken_rule:
        return [("goals", "the exercise is solved, or a rule is broken, when it starts")]
    found = [*unknown_values(exercise), *_not_evaluated(run)]
    for place, actions in ways_of(exercise).items():
        try:
            if place.startswith(only):
                found += map(tuple, orjson.loads(in_copy(run, partial(_mistakes_of, place, actions))))
        except CopyLost as error:
            found.append((place, str(error)))
    return list(dict.fromkeys(found))


def unknown_values(exercise: Exercise) -> Iterator[Mistake]:
    """Texts that insert a value which nothing saves. The student would read a dash."""
    texts: dict[str, Text | None] = {"task": exercise.task, "debrief": exercise.debrief}
    texts |= {f"never[{at}].text": rule.text for at, rule in enumerate(exercise.never)}
    texts |= {f"hints[{at}].text": hint.text for at, hint in enumerate(exercise.hints)}
    actions = [*exercise.start.do, *exercise.problem]
    for at, goal in enumerate(exercise.goals):
        texts |= {f"goals[{at}].{key}": getattr(goal, key) for key in ("text", "expected", "found")}
        actions += goal.after
    known = {"each", *exercise.vary, *(name for action in actions for name in action.save or ())}
    for place, text in texts.items():
        both = in_both(text)
        for name in dict.fromkeys(re.findall(r"\bsaved\.(\w+)", " ".join(INSERTED.findall(both.en + both.ko)))):
            if name not in known:
                yield place, f"neither 'vary' nor a 'save' gives the value saved.{name}"


def play(run: ExerciseRun, actions: Actions, place: str, within_ns: int) -> None:
    """Carries out a student's actions, and waits until the attempt is decided. Raises ActionFailed."""
    attempt = run.begun_attempt()
    performer = Performer(run, attempt.observer.saved)
    for _ in performer.perform(actions, place):
        try_due_goals(run)
    performer.close()
    end_ns = run.kernel.now_ns + within_ns
    while attempt.is_open and not attempt.has_broken_rule and run.kernel.now_ns < end_ns:
        run.kernel.run_for(LOOKS_NS)
        try_due_goals(run)


def _mistakes_of(place: str, actions: Actions, run: ExerciseRun) -> str:
    attempt, is_solution = run.begun_attempt(), place.startswith("solutions")
    within_ns = attempt.exercise.within_ns if actions else max(WAITING_NS, attempt.exercise.within_ns)
    found: list[Mistake] = []
    try:
        play(run, actions, place, within_ns)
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
