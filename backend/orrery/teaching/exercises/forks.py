"""Forks this process. No other module calls `os.fork`."""

import contextlib
import logging
import os
import sys
from collections.abc import Callable

from orrery.kernel import localized

log = logging.getLogger("orrery.run")


class CopyLost(RuntimeError):
    """A fork has ended without a result."""


class Resumed(BaseException):
    """Raised in a fork that continues as a run's process of its own. Its argument is the key for its connection."""


def has_fork() -> bool:
    return hasattr(os, "fork") and sys.platform != "emscripten"


def fork(work: Callable[[], object]) -> int:
    """Starts a fork that does `work` and ends, unless that raises Resumed. Returns the fork's process id."""
    child = os.fork()
    if child == 0:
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


def in_fork(work: Callable[[], str]) -> str:
    """Does `work` in a fork, and waits for its result. Raises CopyLost."""
    def answer() -> None:
        os.close(reading)
        with open(writing, "w", encoding="utf-8") as pipe:
            pipe.write(f"{work()}\n")

    reading, writing = os.pipe()
    child = fork(answer)
    os.close(writing)
    with open(reading, encoding="utf-8") as pipe:
        text = pipe.read()
    with contextlib.suppress(ChildProcessError):  # a run's process does not wait for its children
        os.waitpid(child, 0)
    if not text.endswith("\n"):
        raise CopyLost(localized("the copy of the cluster has failed", "클러스터 복사본이 실패했습니다"))
    return text[:-1]
