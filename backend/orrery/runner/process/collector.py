"""Memory of a run's process: Python's garbage collector runs less often, and freed memory goes back to the system.

A cluster consists of millions of long-lived objects with few reference cycles. With Python's defaults, the collector
takes a third of the time and frees next to nothing. A full collection also stops a large run for seconds, and copies
the memory that it shares with its checkpoints. But the state of a crashed component is one big cycle, up to ten
megabytes, so there is a full collection whenever the memory has grown enough.
"""

import ctypes
import gc
import inspect
import sys
import warnings
from collections.abc import Callable
from functools import cache

YOUNG = 20_000  # threshold of generation 0; Python's default is 700
MIDDLE = 20  # of generation 1
DUE, NEVER = 0, 1 << 30  # of generation 2
GROWTH = 1.4  # of the number of objects since the last full collection


def collect_rarely() -> None:
    """Sets the collector's thresholds for this process."""
    gc.set_threshold(YOUNG, MIDDLE, NEVER)
    if not any(isinstance(each, FullCollections) for each in gc.callbacks):
        gc.callbacks.append(FullCollections())


class FullCollections:
    """Allows a full collection only after growth. Python's own rule also counts the objects that have replaced others,
    as events do all the time. A Python that cannot count its objects reports 0, and so follows its own rule."""

    def __init__(self) -> None:
        self._most = sys.getallocatedblocks() * GROWTH

    def __call__(self, phase: str, info: dict[str, int]) -> None:
        if phase != "stop" or info["generation"] == 0:
            return
        blocks = sys.getallocatedblocks()
        if info["generation"] == 2:
            self._most = blocks * GROWTH
        gc.set_threshold(YOUNG, MIDDLE, DUE if blocks >= self._most else NEVER)


def ignore_ended_clusters() -> None:
    """Python closes the coroutines of a cluster that is no longer used. Their clean-up then fails, without a kernel."""
    usual = sys.unraisablehook
    sys.unraisablehook = lambda failure: None if inspect.iscoroutine(failure.object) else usual(failure)
    warnings.filterwarnings("ignore", "coroutine .* was never awaited", RuntimeWarning)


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
