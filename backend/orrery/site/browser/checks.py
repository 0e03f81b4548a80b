"""A check of people's own files, in a worker of its own. In the place of a fork, the worker saves Python's memory, and
puts it back after each failure (`frontend/src/backends/site/checkWorker.ts`)."""

import logging
import pickle
import time
from collections.abc import Callable

from orrery.check.copiers import InTurnCopier
from orrery.check.page_requests import answer_check
from orrery.run.trials.forks import COPY_LOST, CopyLost
from orrery.runner.process.collector import collect_rarely, ignore_ended_clusters

log = logging.getLogger("orrery.run")


def answer(body: str, undoing: Callable[[Callable[[], str]], str], send: Callable[[str], object]) -> None:
    """`undoing` calls a function, keeps its result, and undoes all else that it has done."""
    def in_copy[T](work: Callable[[], T]) -> T:
        def pickled() -> str:
            try:
                return pickle.dumps(work()).hex()
            except Exception as error:
                log.error("A copy of the run failed.", exc_info=error)
                return ""

        if not (text := undoing(pickled)):
            raise CopyLost(COPY_LOST)
        result: T = pickle.loads(bytes.fromhex(text))
        return result

    collect_rarely()
    ignore_ended_clusters()
    answer_check(body, InTurnCopier(in_copy), int(time.time()), send)
