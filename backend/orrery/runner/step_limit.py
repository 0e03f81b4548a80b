"""Ends a run's process that hangs in one step, such as a scheduler plugin in an endless loop.

The operating system measures the computing time and ends the process at the limit. The server then replays the run from
its journal. Computing time, because on a busy machine an ordinary step may take a minute.
"""

import faulthandler
import signal

MAX_STEP_S = 60.0  # the longest steps, on large clusters, take seconds

_HAS_TIMER = hasattr(signal, "setitimer")


def end_on_limit() -> None:
    """Sets what happens at the limit: the process writes where it hangs, and ends."""
    if _HAS_TIMER:
        faulthandler.register(signal.SIGPROF, chain=True)


def begin_step() -> None:
    """A step begins, which may compute for as long as the limit."""
    if _HAS_TIMER:
        signal.setitimer(signal.ITIMER_PROF, MAX_STEP_S)
