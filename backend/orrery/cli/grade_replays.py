"""Grades the attempts of hand-ins, each in a process of its own. Files take turns, within a budget of CPU time."""

import math
import os
from collections import deque
from collections.abc import Callable, Sequence
from concurrent.futures import FIRST_COMPLETED, Executor, Future, ThreadPoolExecutor, wait
from concurrent.futures.process import BrokenProcessPool
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from typing import NamedTuple

from orrery.cli.grades import GradedFile
from orrery.cli.players import worker_pool
from orrery.cli.progress import Progress
from orrery.run.trials.forks import CopyLost, has_fork, in_fork
from orrery.runner.process.collector import collect_rarely
from orrery.runner.process.helper_process import HelperProcess
from orrery.system.limits import limit_cpu
from orrery.teaching.exercises.grading import Grade, grade
from orrery.teaching.exercises.hand_in import HandedAttempt
from orrery.teaching.lessons.format import Exercise

SHARES = 3  # of a file's budget; an attempt gets at most one
REPLAYS = 2  # of one attempt: a process may end without the fault of its inputs
_REMEDY = "grade this file again with more --cpu-minutes"


class _Replay(NamedTuple):
    exercise: Exercise
    handed: HandedAttempt
    runs_on_s: int


class _Timed(NamedTuple):
    grade: Grade
    cpu_s: float


@dataclass(slots=True)
class _FileWork:
    """`left_s`: of its budget, without what its running replays may take."""

    file: GradedFile
    waiting: deque[_Replay]
    left_s: float
    running: int = 0
    grades: dict[str, list[Grade]] = field(default_factory=dict)


def grade_all(
    files: Sequence[GradedFile], executor: Executor | None, jobs: int, budget_s: float, progress: Progress
) -> None:
    """`executor`: a Ray cluster; None: processes on this machine. `jobs`: how many attempts are graded at once."""
    pool, share_s = executor or _local_pool(jobs), budget_s / SHARES
    works = [_FileWork(file, _replays(file), budget_s) for file in files]
    running: dict[Future[_Timed], tuple[_FileWork, _Replay, float]] = {}
    count = sum(len(each.waiting) for each in works)
    try:
        while True:
            ready = [each for each in works if each.waiting and (each.left_s >= share_s or not each.running)]
            if ready and len(running) < jobs:
                work = max(ready, key=lambda each: each.left_s)
                if (replay := _next_of(work)) is not None:
                    longest_s = min(share_s, work.left_s)
                    work.left_s, work.running = work.left_s - longest_s, work.running + 1
                    running[_submit(pool, replay, longest_s)] = work, replay, longest_s
                continue
            if not running:
                break
            for future in wait(running, return_when=FIRST_COMPLETED).done:
                work, replay, longest_s = running.pop(future)
                try:
                    found, cpu_s = future.result()
                except BrokenProcessPool:  # the system has ended a process for want of memory
                    found, cpu_s = _grade(*replay, longest_s)
                work.left_s, work.running = work.left_s + longest_s - cpu_s, work.running - 1
                work.grades[replay.exercise.id].append(found)
            if progress.is_due():
                left = sum(len(each.waiting) + each.running for each in works)
                progress.say(f"graded {count - left} of {count} attempts")
    finally:
        pool.shutdown(cancel_futures=True)
    for work in works:
        for name, grades in work.grades.items():
            work.file.take_best(name, grades)


def _local_pool(jobs: int) -> Executor:
    """Returns processes that fork for each attempt, or else threads that start a new interpreter for each."""
    return worker_pool(jobs) if has_fork() else ThreadPoolExecutor(jobs)


def _replays(file: GradedFile) -> deque[_Replay]:
    """The last attempt at each exercise comes first. Only that one was running when an exam ended."""
    attempts = file.attempts
    if file.trust != "verified":  # the student could have edited the placements
        attempts = [each.model_copy(update={"placements": None}) for each in attempts]
    last = {each.exercise: each for each in attempts}
    earlier = (each for each in attempts if each is not last[each.exercise])
    return deque((
        *(_Replay(file.exercises[name], each, file.runs_on_s) for name, each in last.items()),
        *(_Replay(file.exercises[each.exercise], each, 0) for each in earlier),
    ))


def _next_of(work: _FileWork) -> _Replay | None:
    """None if the next one cannot earn more, or the budget is used up."""
    replay = work.waiting.popleft()
    known = work.grades.setdefault(replay.exercise.id, [])
    if any(each.goals == tuple(goal.points for goal in replay.exercise.graded) for each in known):
        return None
    if work.left_s <= 0:
        known.append(Grade(problem=f"the file has used up its CPU time; {_REMEDY}"))
        return None
    return replay


def _submit(pool: Executor, replay: _Replay, longest_s: float) -> Future[_Timed]:
    try:
        return pool.submit(_grade, *replay, longest_s)
    except BrokenProcessPool as error:
        failed: Future[_Timed] = Future()
        failed.set_exception(error)
        return failed


def _grade(exercise: Exercise, handed: HandedAttempt, runs_on_s: int, longest_s: float) -> _Timed:
    """Grades an attempt in its own process, so that a run that crashes or leaks does not affect the next."""
    collect_rarely()
    work, used_s = partial(_grade_as_json, exercise, handed, runs_on_s, longest_s), 0.0
    found = Grade(problem="the process replaying its actions failed; grade this file again")
    for _ in range(REPLAYS):
        result, cpu_s = _in_own_process(work, math.ceil(longest_s) + 1)
        used_s += cpu_s
        if result is not None:
            found = Grade.model_validate_json(result)
        if result is not None or used_s >= longest_s:
            break
    if found.problem and used_s >= longest_s:
        found = Grade(problem=f"replaying it takes more than {longest_s:.0f} s of CPU time; {_REMEDY}")
    return _Timed(found, used_s)


def _grade_as_json(exercise: Exercise, handed: HandedAttempt, runs_on_s: int, longest_s: float) -> str:
    return grade(exercise, handed, _cpu_s, runs_on_s, longest_s).model_dump_json()


def _in_own_process(work: Callable[[], str], most_cpu_s: int) -> tuple[str | None, float]:
    """Returns the result, or None if the process crashed or exceeded the limit, and the CPU time that it used."""
    def limited() -> str:
        limit_cpu(most_cpu_s)
        return work()

    if not has_fork():
        helper = HelperProcess(work, most_cpu_s=most_cpu_s)
        helper.done.wait()
        return helper.result, helper.cpu_s
    result, begun_s = None, _cpu_s()
    with suppress(CopyLost):
        result = in_fork(limited)
    return result, _cpu_s() - begun_s


def _cpu_s() -> float:
    """With the copies that have ended."""
    return sum(os.times()[:4])
