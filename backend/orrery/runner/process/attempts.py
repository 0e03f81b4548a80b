"""What the server asks about exercises: a process prepares one, and its copies are opened as attempts."""

from collections.abc import Callable, Mapping
from time import process_time
from typing import Any

from orrery.records.chapters import StepRequest
from orrery.run.documents import document_of
from orrery.runner.process.calls import OpenCall
from orrery.runner.process.live_run import LiveRun
from orrery.teaching.exercises.doubts import ReplayDoubts
from orrery.teaching.exercises.hand_in import HandedAttempt, resume
from orrery.teaching.exercises.performing import ActionFailed
from orrery.teaching.exercises.progress import TakenHelp, progress_of
from orrery.teaching.exercises.trials import try_open_goals
from orrery.teaching.lessons.format import Exercise

LONGEST_PREPARATION_S = 120.0  # of computing time, with the actions of a hand-in


def prepare(run: LiveRun, asked: Mapping[str, Any], begin_step: Callable[[], object]) -> list[str]:
    """Prepares an `exercise`, and repeats what was `handed` in, if anything was. Returns the run's document and the
    attempt's progress. Raises ActionFailed."""
    run.pace.mode = "real-time"  # the cinematic pace would stop the kernel, and so change the preparation's times
    exercise, end_s = Exercise.model_validate_json(asked["exercise"]), process_time() + LONGEST_PREPARATION_S
    handed = HandedAttempt.model_validate_json(asked["handed"]) if asked["handed"] else None
    doubts = ReplayDoubts(run) if handed is not None else None
    for _ in run.exercise.prepare(exercise) if handed is None else resume(run.exercise, exercise, handed):
        begin_step()
        if process_time() > end_s:
            raise ActionFailed("", f"simulating it takes more than {LONGEST_PREPARATION_S:g} seconds")
    if asked.get("tries_goals"):
        try_open_goals(run.exercise)
    carry_over(run, asked["help"])
    run.pace.focus = None
    run.store.drain()
    progress = progress_of(run.exercise.begun_attempt())
    if doubts is not None and not run.references.has_same_names and (doubts.lost_word() or doubts.ambiguous_words()):
        unmet = tuple(goal.id for goal in exercise.graded if goal.id not in progress.met)
        progress = progress.model_copy(update={"unchecked": unmet})
    return [document_of(run.kernel, run.config).model_dump_json(), progress.model_dump_json()]


def carry_over(run: LiveRun, text: str) -> None:
    """Gives the attempt the `TakenHelp` of the one that it replaces."""
    attempt = run.exercise.attempt
    if attempt is None or not text:
        return
    taken = TakenHelp.model_validate_json(text)
    hints = [at for at in taken.hints if at not in attempt.hints and at < attempt.exercise.hint_count]
    aids = [aid for aid in taken.aids if aid not in attempt.allowed]
    if hints or aids or taken.earlier > attempt.earlier_hints:
        run.exercise.help(hints, aids, taken.earlier)


def give_help(run: LiveRun, call: OpenCall) -> None:
    """Gives an `aid`, or else the next hint. Ends with the attempt's progress; with None if no hint fits."""
    attempt, aid = run.exercise.begun_attempt(), call.arguments["aid"]
    hint = attempt.next_hint() if aid is None and attempt.is_open else None
    if hint is not None:
        run.exercise.help([hint])
    elif aid is not None and aid not in attempt.allowed:
        run.exercise.help(aids=[aid])
        run.batches.send_rest()  # the aid works as soon as the call has ended
    run.poke()
    call.end(None if aid is None and hint is None else progress_of(attempt).model_dump_json())


def take_step(run: LiveRun, call: OpenCall) -> None:
    """Takes what was `asked` in a chapter. Ends with a sentence if that has failed."""
    try:
        run.exercise.take_step(StepRequest.model_validate_json(call.arguments["asked"]))
        call.end()
    except ValueError as error:
        call.end(str(error))
    run.poke()


def tell_failed_copy(run: LiveRun, call: OpenCall) -> None:
    """Ends with the document of the copy in which a `goal` has failed, and when it was copied; or with None."""
    progress = run.exercise.begun_attempt().goals.get(call.arguments["goal"])
    failed = progress.outcome.failed_in if progress is not None and progress.outcome is not None else None
    if failed is None:
        call.end()
        return
    whole = document_of(run.kernel, run.config)
    document = whole.model_copy(update={
        "inputs": (*whole.inputs[: failed.shared], *failed.inputs), "until_ns": failed.until_ns,
        "until_steps": failed.until_steps, "digest": "",
    })
    call.end([document.model_dump_json(), failed.inputs[0].time_ns])
