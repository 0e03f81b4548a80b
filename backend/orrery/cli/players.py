"""The worker processes of a command, which play scenes, lessons, attempts or seeds."""

import multiprocessing
import os
import signal
import threading
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor

from orrery.runner.process.collector import collect_rarely, ignore_ended_clusters
from orrery.runner.process.cores import usable_cores

AT_ONCE = 2


def play_all[Task, Result](play: Callable[[Task], Result], tasks: Sequence[Task]) -> Iterator[Result]:
    """The result of each task, in order; AT_ONCE are played at the same time, each in its own process."""
    workers = min(AT_ONCE, usable_cores(), len(tasks))
    ignore_ended_clusters()
    if workers <= 1:
        yield from map(play, tasks)
        return
    pool = worker_pool(workers)
    try:
        yield from pool.map(play, tasks)
    finally:
        pool.shutdown(cancel_futures=True)


def worker_pool(workers: int) -> ProcessPoolExecutor:
    """Returns processes that leave Ctrl-C to the command, and end with it even if it is killed."""
    return ProcessPoolExecutor(workers, initializer=_start_worker)


def _start_worker() -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    collect_rarely()  # a worker is not a fork of the command, so it inherits no settings
    ignore_ended_clusters()
    threading.Thread(target=_exit_after_command, daemon=True).start()


def _exit_after_command() -> None:
    command = multiprocessing.parent_process()
    assert command is not None
    command.join()
    os._exit(1)
