"""Does something in a copy of a run, and leaves the run as it is."""

import contextlib
import logging
import os
import sys
from collections.abc import Callable
from itertools import takewhile

from orrery.exercises.exercise_run import ExerciseRun
from orrery.kernel import localized

log = logging.getLogger("orrery.run")

CopyWork = Callable[[ExerciseRun], str]


class CopyLost(RuntimeError):
    """The copy has ended without a result."""


def in_copy(run: ExerciseRun, work: CopyWork) -> str:
    """The copy is a fork of this process, or else a replay. Raises CopyLost."""
    def forked() -> str:
        run.kernel.inbox.on_input = lambda item: None
        return work(run)

    if hasattr(os, "fork") and sys.platform != "emscripten":
        return in_fork(forked)
    copy = ExerciseRun(run.seed, run.config, epoch_s=run.kernel.epoch_s)
    replay_until(copy, run, run.kernel.now_ns, run.kernel.steps)
    return work(copy)


def replay_until(copy: ExerciseRun, run: ExerciseRun, time_ns: int, steps: int | None = None) -> None:
    """Continues a replay of the run."""
    inbox = copy.kernel.inbox
    inputs = takewhile(lambda item: item.time_ns <= time_ns, run.kernel.inbox.inputs.forwards(len(inbox.inputs)))
    inbox.replay(inputs, until_ns=time_ns, until_steps=steps)
    copy.kernel.now_ns = time_ns


def in_fork(work: Callable[[], str]) -> str:
    """Raises CopyLost."""
    reading, writing = os.pipe()
    child = os.fork()
    if child == 0:
        try:
            os.close(reading)
            with open(writing, "w", encoding="utf-8") as pipe:
                pipe.write(f"{work()}\n")
        except Exception as error:
            log.error("A copy of the run has failed.", exc_info=error)
        finally:
            os._exit(0)
    os.close(writing)
    with open(reading, encoding="utf-8") as pipe:
        answer = pipe.read()
    with contextlib.suppress(ChildProcessError):  # a run's process does not wait for its children
        os.waitpid(child, 0)
    if not answer.endswith("\n"):
        raise CopyLost(localized("the copy of the cluster has failed", "클러스터 복사본이 실패했습니다"))
    return answer[:-1]
