"""Finds the action that has caused a setback. A node is NotReady long after its kubelet was stopped, so it need not be
the last one: the run is repeated up to each action, and then left alone."""

from functools import partial

from orrery.kernel import MINUTE, SECOND
from orrery.records.exercises import Setback, StudentAction
from orrery.teaching.exercises.copies import copy_at, in_copy
from orrery.teaching.exercises.exercise_run import ExerciseRun

LONGEST_DELAY_NS = 7 * MINUTE  # between an action and its effect; a lost node keeps its Pods for six
LATER_NS = 3 * SECOND  # than in the student's run
MOST_SUSPECTS = 5


def suspects(run: ExerciseRun, setback: Setback) -> list[StudentAction]:
    kept = run.begun_attempt().actions.kept
    return [each for each in kept if 0 <= setback.t_ns - each.t_ns <= LONGEST_DELAY_NS][-MOST_SUSPECTS:]


def decisive_action(run: ExerciseRun, setback: Setback) -> StudentAction | None:
    """The first action after which the setback comes by itself. Raises CopyLost."""
    actions = suspects(run, setback)
    repeated = None
    for action, following in zip(actions, actions[1:], strict=False):
        repeated = copy_at(run, following.t_ns - 1, earlier=repeated)
        if in_copy(repeated, partial(_comes_by_itself, setback)):
            return action
    return actions[-1] if actions else None


def _comes_by_itself(setback: Setback, copy: ExerciseRun) -> str:
    copy.kernel.run_until(setback.t_ns + LATER_NS)
    return "yes" if any(each.text == setback.text for each in copy.begun_attempt().setbacks) else ""
