"""Does one piece of work in a new interpreter, on systems that cannot fork.

The pickled work arrives on standard input, and its result leaves on standard output.
"""

import logging
import math
import os
import pickle
import subprocess
import sys
import threading
from collections.abc import Callable
from contextlib import suppress
from time import monotonic, process_time

import psutil

from orrery.runner.process.collector import collect_rarely, ignore_ended_clusters
from orrery.system.processes import family_of, kill, lower_priority, start_child
from orrery.system.python import python_command

LOOK_S = 0.5
NICENESS = 5

log = logging.getLogger("orrery.run")


class HelperProcess:
    """Starts the work in the background, and kills its process if that exceeds a limit.

    Once `done` is set, `result` holds the work's result, or None if it failed, and `cpu_s` the CPU time that it used.
    """

    def __init__(
        self, work: Callable[[], str], *, longest_s: float = math.inf, most_cpu_s: float = math.inf,
        most_bytes: float = math.inf,
    ) -> None:
        self.done = threading.Event()
        self.result: str | None = None
        self.cpu_s = 0.0
        self._end_s, self._most_cpu_s, self._most_bytes = monotonic() + longest_s, most_cpu_s, most_bytes
        threading.Thread(target=self._supervise, args=(pickle.dumps(work),), daemon=True).start()

    def _supervise(self, work: bytes) -> None:
        try:
            with start_child(
                python_command(__name__), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                env=os.environ | {"OPENBLAS_NUM_THREADS": "1"},
            ) as process:
                threading.Thread(target=self._enforce_limits, args=(process.pid,), daemon=True).start()
                output, _ = process.communicate(work)
            if process.returncode == 0 and output:
                self.result, self.cpu_s = pickle.loads(output)
        except OSError as error:
            log.error("A process for a copy of the run could not be started: %s.", error.strerror)
        finally:
            self.done.set()

    def _enforce_limits(self, process: int) -> None:
        while not self.done.wait(LOOK_S):
            family = family_of(process)
            with suppress(psutil.Error):  # it has just exited
                self.cpu_s = max(self.cpu_s, sum(sum(each.cpu_times()[:2]) for each in family))
                size = sum(each.memory_info().rss for each in family)
                if monotonic() > self._end_s or self.cpu_s > self._most_cpu_s or size > self._most_bytes:
                    for each in family:
                        kill(each.pid)


def _do_work() -> None:
    results, sys.stdout = sys.stdout.buffer, sys.stderr
    lower_priority(NICENESS)
    collect_rarely()
    ignore_ended_clusters()
    try:
        result = pickle.loads(sys.stdin.buffer.read())()
        results.write(pickle.dumps((result, process_time())))
        results.flush()
    except Exception as error:
        log.error("A copy of the run has failed.", exc_info=error)
    os._exit(0)  # freeing the clusters would take seconds


if __name__ == "__main__":
    _do_work()
