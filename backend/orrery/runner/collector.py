"""Memory of a run's process: Python's garbage collector runs less often, and freed memory goes back to the system.

A cluster consists of millions of long-lived objects with few reference cycles. With Python's defaults, the collector
takes a third of the time and frees next to nothing. But the state of a crashed component is one big cycle, up to ten
megabytes, so a run with many crashes needs a full collection from time to time.
"""

import ctypes
import gc
import inspect
import sys
import warnings
from collections.abc import Callable
from functools import cache

from orrery.kernel import Kernel

MAX_ENDED = 20  # crashed components that wait for a full collection, which takes a third of a second
YOUNG = 20_000  # threshold of generation 0; Python's default is 700
MIDDLE, OLD = 20, 2  # thresholds of generations 1 and 2


def collect_rarely() -> None:
    """Sets the thresholds for this process."""
    gc.set_threshold(YOUNG, MIDDLE, OLD)


def ignore_ended_clusters() -> None:
    """Python closes the coroutines of a cluster that is no longer used. Their clean-up then fails, without a kernel."""
    usual = sys.unraisablehook
    sys.unraisablehook = lambda failure: None if inspect.iscoroutine(failure.object) else usual(failure)
    warnings.filterwarnings("ignore", "coroutine .* was never awaited", RuntimeWarning)


class RunMemory:
    """Frees the memory that a run no longer needs."""

    def __init__(self, kernel: Kernel) -> None:
        self._kernel = kernel
        self._restarts = 0  # of all components, until the last full collection

    def free(self) -> None:
        """Takes about a millisecond, unless many components have ended."""
        restarts = sum(process.restarts for host in self._kernel.hosts.values() for process in host.processes.values())
        if restarts - self._restarts >= MAX_ENDED:
            self._restarts = restarts
            gc.collect()
        return_memory()


def return_memory() -> None:
    """Gives the system what the C library keeps of freed memory: up to a fifth of a long run's memory. Takes about a
    millisecond."""
    _trimmer()(0)


@cache
def _trimmer() -> Callable[[int], object]:
    """glibc's `malloc_trim`; other systems do without."""
    try:
        trim: Callable[[int], object] = ctypes.CDLL(None).malloc_trim
    except (OSError, AttributeError, TypeError):
        return lambda kept: None
    return trim
