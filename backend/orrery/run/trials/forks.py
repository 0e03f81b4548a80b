"""Forks this process. No other module calls `os.fork`."""

import contextlib
import gc
import logging
import os
import pickle
import selectors
import signal
import sys
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from itertools import islice

from orrery.kernel import localized

log = logging.getLogger("orrery.run")
LOOK_S = 0.25  # between two looks for the parent
COPY_LOST = localized("the copy of the cluster has failed")


class CopyLost(RuntimeError):
    """A fork has ended without a result."""


class Resumed(BaseException):
    """Raised in a fork that continues as a run's process of its own. Its argument is the key for its connection."""


def has_fork() -> bool:
    """Returns whether this platform can fork a process."""
    return hasattr(os, "fork") and sys.platform != "emscripten"


def fork(work: Callable[[], object]) -> int:
    """Starts a fork that does `work` and ends, unless that raises Resumed. Returns the fork's process id."""
    child = os.fork()
    if child == 0:
        gc.freeze()  # the finalizer of inherited garbage may wait for a thread, and a fork has none of them
        try:
            work()
        except Exception as error:
            log.error("A copy of the run has failed.", exc_info=error)
        finally:
            if not isinstance(sys.exception(), Resumed):
                os._exit(0)
    return child


def resume_in_fork(key: str) -> None:
    """Returns in this process, and raises Resumed in a fork of it."""
    if os.fork() == 0:
        raise Resumed(key)


def end_with_parent(parent: int) -> None:
    """Makes this process exit when its parent has ended, even in the middle of its work. It needs no thread, so the
    process can still fork. Not for Windows."""
    def look(*_: object) -> None:
        if os.getppid() != parent:
            os._exit(1)

    signal.signal(signal.SIGALRM, look)
    signal.setitimer(signal.ITIMER_REAL, LOOK_S, LOOK_S)


def in_fork[T](work: Callable[[], T]) -> T:
    """Does `work` in a fork, and waits for its result. Raises CopyLost."""
    return next(in_forks([work], 1))[1]


def in_forks[T](works: Iterable[Callable[[], T]], at_once: int) -> Iterator[tuple[int, T]]:
    """Does each work in a fork of its own. Yields each result with the position of its work, as soon as it is there.
    Raises CopyLost."""
    waiting, running = enumerate(works), dict[int, tuple[int, int, list[bytes]]]()  # by pipe
    try:
        while True:
            for position, work in islice(waiting, at_once - len(running)):
                reading, writing = os.pipe()
                running[reading] = position, fork(partial(_answer, work, os.getpid(), reading, writing)), []
                os.close(writing)
            if not running:
                return
            with selectors.DefaultSelector() as pipes:
                for reading in running:
                    pipes.register(reading, selectors.EVENT_READ)
                reading = pipes.select()[0][0].fd
            if piece := os.read(reading, 1 << 20):
                running[reading][2].append(piece)
                continue
            position, child, pieces = running.pop(reading)
            _reap(child, reading)
            try:
                result = pickle.loads(b"".join(pieces))
            except (EOFError, pickle.UnpicklingError):
                raise CopyLost(COPY_LOST) from None
            yield position, result
    finally:
        for reading, (_, child, _) in running.items():
            with contextlib.suppress(ProcessLookupError):
                os.kill(child, signal.SIGKILL)
            _reap(child, reading)


def _answer(work: Callable[[], object], parent: int, reading: int, writing: int) -> None:
    """Does `work` in the fork, and sends its result to the parent through the pipe."""
    end_with_parent(parent)
    os.close(reading)
    with open(writing, "wb") as pipe:
        pipe.write(pickle.dumps(work()))


def _reap(child: int, reading: int) -> None:
    """Closes the pipe from a fork, and waits for the fork to end."""
    os.close(reading)
    with contextlib.suppress(ChildProcessError):  # a run's process does not wait for its children
        os.waitpid(child, 0)
