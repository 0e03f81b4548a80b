"""Finds out whether a chapter can still be finished, by playing the remaining solutions in a copy of the run.

If they fail, they are played again from the start of earlier steps. The latest start from which they get furthest is
where the student can go back to, and the difference between the two copies is what is gone or broken. A step that fails
from every start, such as one that needs a click, is never reported.
"""

from collections.abc import Callable, Collection
from functools import partial

from orrery.kernel import SECOND, localized
from orrery.records.base import Model
from orrery.records.chapters import ChapterDamage, StepRequest
from orrery.records.texts import words
from orrery.teaching.chapters.inventory import (
    Inventory,
    ObjectKey,
    differences,
    inventory_of,
    is_work_on_the_task,
    losses,
)
from orrery.teaching.exercises.chapter_checking import begin_task, not_done_by
from orrery.teaching.exercises.copies import copy_at, in_copy
from orrery.teaching.exercises.exercise_run import ExerciseRun
from orrery.teaching.exercises.typist import Typist

SETTLES_NS = 15 * SECOND  # for the student's last change, before the copy types anything
MOST_STARTS = 4  # that are tried, besides the first step's


class Playthrough(Model):
    """`reached`: the number of the first step that failed, or else the count of steps. `inventories`: before and after
    the task of the step that the student is at."""

    reached: int
    inventories: list[Inventory]


def damage_of(run: ExerciseRun) -> ChapterDamage | None:
    """Returns None if going back would not help. Raises CopyLost."""
    attempt = run.begun_chapter()
    step, steps, improvised = attempt.current, attempt.exercise.steps, attempt.watch.improvised
    play = partial(_play, step.number, tuple(attempt.actions.written))
    best = now = _furthest(run, play, session=0)
    if now.reached == len(steps):
        return None
    back = step
    for number in dict.fromkeys((*sorted({step.number, *improvised}, reverse=True)[:MOST_STARTS], 0)):
        earlier = Playthrough.model_validate_json(play(0, 0, copy_at(run, attempt.steps[number].began_ns)))
        if earlier.reached > best.reached:
            best, back = earlier, attempt.steps[number]
        if best.reached == len(steps):
            break
    if best is now:
        return None
    if back is not step and _furthest(run, play, attempt.watch.session).reached >= best.reached:
        return None  # the solutions need what an earlier step left in the student's shell
    present, intact = now.inventories[0], best.inventories[step.state == "done" :]
    causes = differences(present, intact, " ".join(each.model_dump_json() for each in steps[step.number :]))
    causes = causes or [_unnamed_cause(improvised.get(back.number, ""))]
    return ChapterDamage(
        text=words(*causes, _effect(now.reached, step.number)), is_loss=bool(losses(present, intact)),
        is_own_work=back is step and now.reached == step.number and is_work_on_the_task(present, *best.inventories),
        fails_at=now.reached, back_to=back.number, back_ns=back.began_ns,
    )


def _furthest(run: ExerciseRun, play: Callable[[int, int, ExerciseRun], str], session: int) -> Playthrough:
    """Plays on from each command of the current step, since the student may be halfway through it."""
    attempt, plays = run.begun_chapter(), []
    for typed in range(1 + len(attempt.current.step.commands) * (attempt.current.state in ("asking", "working"))):
        plays.append(Playthrough.model_validate_json(in_copy(run, partial(play, session, typed))))
        if plays[-1].reached == len(attempt.exercise.steps):
            break
    return max(plays, key=lambda each: each.reached)


def _play(observed: int, written: Collection[ObjectKey], session: int, typed: int, copy: ExerciseRun) -> str:
    """Plays to the end of the chapter, without the first `typed` commands, in a new terminal if `session` is 0.
    Returns a Playthrough as JSON."""
    attempt, inventories = copy.begun_chapter(), list[Inventory]()

    def observe() -> None:
        if attempt.current.number == observed:
            inventories.append(inventory_of(copy.simulation, written))

    typist = Typist(copy.simulation)
    typist.take_over(session)
    copy.kernel.run_for(SETTLES_NS)
    while attempt.is_open:
        step, has_begun = attempt.current, begin_task(copy, typist)
        observe()
        if not has_begun or (step.state != "done" and not_done_by(step.step.commands[typed:], copy, typist)):
            break
        observe()
        typed = 0
        try:
            copy.take_step(StepRequest(action="next", number=step.number))
        except ValueError:
            break
    reached = attempt.current.number + (not attempt.is_open)
    return Playthrough(reached=reached, inventories=inventories).model_dump_json()


def _unnamed_cause(action: str) -> str:
    if not action:
        return localized("The cluster is no longer in the state that this chapter expects.")
    return localized(
        "Something that this chapter needs has changed, possibly because of `{action}`.",
        action=action.replace("`", "'"),
    )


def _effect(failed: int, current: int) -> str:
    if failed == current:
        return localized("This step will not work as written.")
    return localized("Step {number} will not work as written.", number=failed + 1)
