"""Processes that play scenes and lessons for a command."""

import inspect
import os
import signal
import sys
import warnings
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from typing import TypeVar

AT_ONCE = 2

Task = TypeVar("Task")
Result = TypeVar("Result")


def play_all(play: Callable[[Task], Result], tasks: Sequence[Task]) -> Iterator[Result]:
    """The result of each task, in order; AT_ONCE are played at the same time, each in its own process."""
    workers = min(AT_ONCE, os.cpu_count() or 1, len(tasks))
    _ignore_ended_clusters()
    if workers <= 1:
        yield from map(play, tasks)
        return
    pool = ProcessPoolExecutor(workers, initializer=start_worker)
    try:
        yield from pool.map(play, tasks)
    finally:
        pool.shutdown(cancel_futures=True)


def start_worker() -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    _ignore_ended_clusters()


def _ignore_ended_clusters() -> None:
    """Python closes the coroutines of a cluster that is no longer used. Their clean-up then fails, without a kernel."""
    usual = sys.unraisablehook
    sys.unraisablehook = lambda failure: None if inspect.iscoroutine(failure.object) else usual(failure)
    warnings.filterwarnings("ignore", "coroutine .* was never awaited", RuntimeWarning)
