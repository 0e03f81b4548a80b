"""Limits on the CPU time, memory and open files of this process."""

import faulthandler
import math
import os
import signal
import threading
import time
from collections.abc import Callable
from contextlib import suppress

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
