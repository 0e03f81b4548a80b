"""Copies a run with its attempt, and leaves the original as it is."""

from collections.abc import Callable
from itertools import takewhile

from orrery.run.placements import RunPlacements
from orrery.run.simulation import Simulation
from orrery.run.trials.forks import has_fork, in_fork
from orrery.teaching.exercises.exercise_run import ExerciseRun

CopyWork = Callable[[ExerciseRun], str]


def in_copy(run: ExerciseRun, work: CopyWork) -> str:
    """Does `work` in a copy of the run as it is now: a fork of this process, or else a replay. Raises CopyLost."""
    def forked() -> str:
        run.kernel.inbox.on_input = lambda item: None
        return work(run)

    return in_fork(forked) if has_fork() else work(copy_at(run, run.kernel.now_ns, run.kernel.steps))


def copy_at(
    run: ExerciseRun, time_ns: int, steps: int | None = None, *, earlier: ExerciseRun | None = None
) -> ExerciseRun:
    """Replays the run up to a moment: from its beginning, or by continuing an `earlier` copy."""
    copy = earlier or _at_start(run)
    inbox = copy.kernel.inbox
    inputs = takewhile(lambda item: item.time_ns <= time_ns, run.kernel.inbox.inputs.forwards(len(inbox.inputs)))
    inbox.replay(inputs, until_ns=time_ns, until_steps=steps)
    copy.kernel.now_ns = time_ns
    return copy


def _at_start(run: ExerciseRun) -> ExerciseRun:
    """Returns a copy of the run before its first input."""
    original, kernel = run.simulation, run.kernel
    copy = ExerciseRun(Simulation(
        original.seed, original.config, epoch_s=kernel.epoch_s, placements=RunPlacements.of(kernel), has_digest=False
    ))
    copy.on_replay = run.on_replay
    run.on_replay(copy.simulation)
    return copy
