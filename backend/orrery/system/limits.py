"""Limits on the CPU time, memory and open files of this process."""

import faulthandler
import math
import os
import signal
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

LOOK_S = 1.0


def step_timer(most_cpu_s: float) -> Callable[[], object]:
    """Returns a function to call at the start of each step.

    If a step uses more CPU time than the limit, the process prints where it hangs, and exits.
    """
    if hasattr(signal, "setitimer"):
        faulthandler.register(signal.SIGPROF, chain=True)
        return lambda: signal.setitimer(signal.ITIMER_PROF, most_cpu_s)
    deadline_s = math.inf

    def begin_step() -> None:
        nonlocal deadline_s
        deadline_s = time.process_time() + most_cpu_s

    def watch() -> None:
        while time.process_time() < deadline_s:
            time.sleep(LOOK_S)
        try:
            faulthandler.dump_traceback()
        finally:
            os._exit(1)

    threading.Thread(target=watch, daemon=True).start()  # Windows does not fork, so a second thread does no harm
    return begin_step


class OutOfTime(BaseException):
    """Raised wherever the process is when a step has used up its CPU time."""


@contextmanager
def raising_limits(most_cpu_s: float, more_bytes: int) -> Iterator[Callable[[], object]]:
    """Limits the block's CPU time for each step, and its additional memory. Yields a function that begins a step.

    Unlike the other limits, these raise OutOfTime and MemoryError, and end with the block. Windows has neither.
    """
    if not hasattr(signal, "setitimer"):
        yield lambda: None
        return
    import resource

    import psutil

    def give_up(*_: object) -> None:
        raise OutOfTime(f"one step took more than {most_cpu_s:g} CPU seconds")

    handler, memory = signal.signal(signal.SIGPROF, give_up), resource.getrlimit(resource.RLIMIT_DATA)
    with suppress(ValueError, OSError):  # the system has a lower limit, or does not support this one
        resource.setrlimit(resource.RLIMIT_DATA, (psutil.Process().memory_info().vms + more_bytes, memory[1]))
    try:
        yield lambda: signal.setitimer(signal.ITIMER_PROF, most_cpu_s, most_cpu_s)
    finally:
        signal.setitimer(signal.ITIMER_PROF, 0)
        signal.signal(signal.SIGPROF, handler)
        resource.setrlimit(resource.RLIMIT_DATA, memory)


def limit_cpu(most_s: int) -> None:
    """Makes the system end this process, and each of its forks, after this much CPU time. Not for Windows."""
    import resource

    with suppress(ValueError):  # the system has a lower limit
        resource.setrlimit(resource.RLIMIT_CPU, (most_s, most_s))


def limit_memory(most_bytes: int) -> None:
    """Limits the memory of this process and of each of its forks. Not for Windows."""
    import resource

    with suppress(ValueError, OSError):  # the system has a lower limit, or does not support this one
        resource.setrlimit(resource.RLIMIT_DATA, (most_bytes, most_bytes))


def allow_open_files(count: int) -> None:
    """Raises the limit on open files and sockets, as far as the system permits."""
    with suppress(ImportError, OSError, ValueError):  # Windows has no such limit
        import resource

        now, most = resource.getrlimit(resource.RLIMIT_NOFILE)
        wanted = count if most == resource.RLIM_INFINITY else min(count, most)
        if now != resource.RLIM_INFINITY and now < wanted:
            resource.setrlimit(resource.RLIMIT_NOFILE, (wanted, most))
