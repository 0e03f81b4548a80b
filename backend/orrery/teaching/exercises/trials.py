"""Tries a goal about the future: its actions happen in copies of the student's cluster, one for each variant."""

from functools import partial
from typing import Any

from orrery.kernel import SECOND
from orrery.machinery.cel import CelError
from orrery.run.documents import InputDocument
from orrery.run.trials.forks import CopyLost
from orrery.teaching.exercises.copies import in_copy
from orrery.teaching.exercises.exercise_run import COPY, TRIED, ExerciseRun
from orrery.teaching.exercises.goals import NOTHING, FailedCopy, TrialOutcome, found_for
from orrery.teaching.exercises.performing import ActionFailed, Performer
from orrery.teaching.lessons.client_requests import LOOKS_NS
from orrery.teaching.lessons.format import Goal
from orrery.teaching.lessons.inserting import not_checked

MOST_VARIANTS = 10
RUNS_ON_NS = 10 * SECOND


def outcome_of(run: ExerciseRun, goal: Goal) -> TrialOutcome:
    """Tries a goal. The outcome is that of the first variant that fails, or else of the last one."""
    attempt = run.begun_attempt()
    outcome = TrialOutcome(goal=goal.id, actions=attempt.actions.count, state="unmet", found=NOTHING)
    try:
        variants = attempt.observer.value(goal.each) if goal.each is not None else [None]
        if not isinstance(variants, list) or len(variants) > MOST_VARIANTS:
            raise CelError(f"'each' must evaluate to a list of at most {MOST_VARIANTS} values")
        for each in variants:
            outcome = TrialOutcome.model_validate_json(in_copy(run, partial(_try, goal, each)))
            if outcome.state != "met":
                break
    except (CelError, CopyLost) as error:
        return outcome.model_copy(update={"state": "unknown", "found": not_checked(error), "failed_in": None})
    return outcome


def try_open_goals(run: ExerciseRun) -> None:
    """Tries the goals that wait for a trial, without waiting for a quiet cluster."""
    attempt = run.begun_attempt()
    for each in attempt.goals.values():
        if each.state == "trying" and attempt.is_open and not attempt.has_broken_rule:
            run.kernel.inbox.take(TRIED, outcome_of(run, each.goal).model_dump(mode="json"))


def _try(goal: Goal, each: Any, copy: ExerciseRun) -> str:
    kernel, attempt = copy.kernel, copy.begun_attempt()
    shared, named = len(kernel.inbox.inputs), {"goal": goal.id, "actions": attempt.actions.count}
    kernel.inbox.take(COPY, {"goal": goal.id})
    performer = Performer(copy.simulation, {**attempt.observer.saved, "each": each})
    try:
        is_met = _holds_afterwards(goal, performer)
    except CelError as error:
        return TrialOutcome.model_validate({**named, "state": "unknown", "found": not_checked(error)}).model_dump_json()
    found, failed_ns = found_for(performer.observer, goal), None if is_met else _first_failure_ns(goal, performer)
    inputs = tuple(
        InputDocument(steps=one.steps, time_ns=one.time_ns, kind=one.kind, payload=one.payload)
        for one in kernel.inbox.inputs[shared:]
    )
    failed_in = FailedCopy(
        shared=shared, inputs=inputs, until_ns=kernel.now_ns, until_steps=kernel.steps, failed_ns=failed_ns
    )
    return TrialOutcome.model_validate({
        **named, "state": "met" if is_met else "unmet", "found": found,
        "failed_in": None if is_met else failed_in,
    }).model_dump_json()


def _first_failure_ns(goal: Goal, performer: Performer) -> int | None:
    """A goal may fail before any request has, so the copy runs on for one."""
    end_ns = performer.kernel.now_ns + RUNS_ON_NS
    while (failed_ns := performer.observer.first_failure_ns(goal.check)) is None and performer.kernel.now_ns < end_ns:
        performer.kernel.run_for(LOOKS_NS)
    return failed_ns


def _holds_afterwards(goal: Goal, performer: Performer) -> bool:
    """Whether the goal holds after its actions. One that fails, such as an endless wait, fails it. Raises CelError."""
    try:
        for _ in performer.perform(goal.after, "after"):
            pass
    except ActionFailed as error:
        if isinstance(error.__cause__, CelError):
            raise error.__cause__ from None
        return False
    end_ns = performer.kernel.now_ns + goal.holds_ns
    while performer.observer.holds_yet(goal.check):
        if performer.kernel.now_ns >= end_ns:
            return True
        performer.kernel.run_for(LOOKS_NS)
    return False
