"""Does an attempt's side work (`orrery.teaching.exercises.side_work`) in a fork, while the run plays on.

The fork leads a process group and only watches: it ends the whole group when the run closes its socket or dies, and
when the work is over or exceeds a limit. The work itself runs in a further fork, which makes copies of its own.
"""

import contextlib
import os
import select
import signal
import socket
from collections.abc import Callable
from time import monotonic

import psutil

from orrery.run.trials.forks import fork
from orrery.runner.process.live_run import LiveRun
from orrery.teaching.exercises.side_work import DueWork

LONGEST_S = 180.0  # of wall time
MOST_BYTES = 1 << 30  # that each of its processes may grow by: a fork begins with the run's size
LOOK_S = 0.5
NICENESS = 5
PIECE = 256 << 10


class SideFork:
    """A fork that does side work. `release` closes the run's files."""

    def __init__(self, run: LiveRun, work: DueWork, release: Callable[[], object]) -> None:
        self._run, self._work = run, work
        self._received = bytearray()
        self._socket, theirs = socket.socketpair()
        with theirs, contextlib.suppress(OSError):  # without a fork no result comes
            fork(lambda: self._lead(theirs, release))
        self._socket.setblocking(False)

    def result(self) -> str | None:
        """Returns the work's result, or None while it is under way."""
        try:
            while piece := self._socket.recv(PIECE):
                self._received += piece
        except BlockingIOError:
            return None
        except OSError:
            pass
        self.close()
        return self._received.decode() if self._received.endswith(b"\n") else self._work.otherwise

    def close(self) -> None:
        """Closes the socket. When no process has it any more, the fork ends."""
        self._socket.close()

    def _lead(self, to_run: socket.socket, release: Callable[[], object]) -> None:
        try:
            os.setpgid(0, 0)
            self.close()
            release()
            os.nice(NICENESS)
            worker_has_ended, held_by_worker = os.pipe()
            fork(lambda: self._do_work(to_run))
            os.close(held_by_worker)
            end_s, most_bytes = monotonic() + LONGEST_S, psutil.Process().memory_info().rss + MOST_BYTES
            while not select.select([to_run.fileno(), worker_has_ended], [], [], LOOK_S)[0]:
                if monotonic() > end_s or _is_larger_than(most_bytes):
                    break
        finally:
            if os.getpgrp() == os.getpid():
                os.killpg(os.getpid(), signal.SIGKILL)

    def _do_work(self, to_run: socket.socket) -> None:
        self._run.leave_clients()
        self._run.pace.mode = "fastest"
        with contextlib.suppress(OSError):  # the run has ended
            to_run.sendall(f"{self._work(self._run.exercise)}\n".encode())


def _is_larger_than(most_bytes: int) -> bool:
    try:
        return any(each.memory_info().rss > most_bytes for each in psutil.Process().children(recursive=True))
    except psutil.Error:  # one has just ended
        return False
