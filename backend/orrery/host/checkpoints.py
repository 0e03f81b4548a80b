"""Copies of a run's process at earlier instants, from which a branch begins within moments.

A checkpoint is a forked process that waits. To begin a branch, it forks again: the copy connects to the server and
plays on, and the checkpoint keeps waiting. All of them share memory that has not changed since.

Repeating a run takes about as long as computing it took, so the computing time since the last checkpoint decides when
the next one is due. Further back than ten minutes, gaps may be longer. When there are too many checkpoints, or they
need more memory than allowed, the one is ended that is missed least: whose gap would be short compared with its
distance from the present.
"""

import contextlib
import os
import signal
import socket
import sys
from collections.abc import Callable, Iterator
from time import process_time

from orrery.kernel.units import SECOND

EVERY_S = 0.6  # computing time between two checkpoints: they slow the run down by about a tenth
NEAR_NS = 600 * SECOND  # from the present: here a branch begins within a second
FAR_S = 6.0  # computing time between two checkpoints further back, where it may take ten seconds
MAX_KEPT = 40  # each is a process with a socket
SIZE = 100 << 20  # of a checkpoint, where the system does not tell
PIECE = 4096
ANSWER_S = 3.0  # for a checkpoint to fork; the run waits meanwhile


class Resumed(BaseException):
    """Raised in a copy of a checkpoint: it connects with this key and plays on as another branch."""

    def __init__(self, key: str) -> None:
        super().__init__(key)
        self.key = key


class Checkpoint:
    """A process that waits, and the socket for orders to it."""

    def __init__(self, time_ns: int, computed_s: float, process: int, orders: socket.socket) -> None:
        self.time_ns = time_ns
        self.computed_s = computed_s  # the computing time of the run's process until then
        self.process = process
        self.size = 0
        self._orders = orders

    def resume(self, key: str) -> bool:
        """Lets a copy play on; False if the checkpoint has ended, or does not answer."""
        try:
            self._orders.settimeout(ANSWER_S)
            self._orders.sendall(key.encode().ljust(PIECE))
            return self._orders.recv(1) == b"+"
        except TimeoutError:
            with contextlib.suppress(ProcessLookupError):
                os.kill(self.process, signal.SIGKILL)
            return False
        except OSError:
            return False

    def end(self) -> None:
        """Without an open connection its process ends."""
        self._orders.close()


class Checkpoints:
    """The checkpoints of one run, the earliest first. `release` closes the files and sockets of this process, which a
    copy must not use."""

    def __init__(self, release: Callable[[], object]) -> None:
        self.memory_most = 0  # bytes of all checkpoints; the first and the latest are always kept
        self._release = release
        self._kept: list[Checkpoint] = []
        self._computed_s = process_time()

    @property
    def is_due(self) -> bool:
        """Whether the run has computed for long enough since the last checkpoint."""
        return process_time() - self._computed_s >= EVERY_S

    def take(self, now_ns: int) -> None:
        """Takes a checkpoint. Raises Resumed in a copy."""
        ours, theirs = socket.socketpair()
        process = os.fork()
        if process == 0:
            ours.close()
            self.end()
            self._release()
            key = _wait_for_order(theirs)
            self._computed_s = process_time()  # begins anew in each process
            raise Resumed(key)
        theirs.close()
        self._computed_s = process_time()
        self._kept.append(Checkpoint(now_ns, self._computed_s, process, ours))
        self._keep_within_limit(now_ns)

    def resume(self, t_ns: int, key: str) -> bool:
        """Lets a copy of the last checkpoint before an instant play on; False if there is none."""
        return any(checkpoint.resume(key) for checkpoint in reversed(self._kept) if checkpoint.time_ns <= t_ns)

    def end(self) -> None:
        """Ends all checkpoints."""
        for checkpoint in self._kept:
            checkpoint.end()
        self._kept = []

    def _keep_within_limit(self, now_ns: int) -> None:
        for checkpoint in self._kept[-2:]:
            checkpoint.size = size_of(checkpoint.process)
        far = next(self._not_needed(now_ns), None)
        if far is not None:  # one at a time: there is never more than one new gap
            self._end_one(far)
        while len(self._kept) > MAX_KEPT or (
            len(self._kept) > 2 and sum(checkpoint.size for checkpoint in self._kept) > self.memory_most
        ):
            self._end_one(min(self._gaps(now_ns))[1])

    def _end_one(self, index: int) -> None:
        self._kept.pop(index).end()
        for checkpoint in self._kept[max(0, index - 1) : index + 1]:  # they no longer share memory with it
            checkpoint.size = size_of(checkpoint.process)

    def _not_needed(self, now_ns: int) -> Iterator[int]:
        """The checkpoints far from the present without which the gap would still be short enough."""
        for index, (before, after) in enumerate(zip(self._kept, self._kept[2:], strict=False), 1):
            if after.time_ns < now_ns - NEAR_NS and after.computed_s - before.computed_s <= FAR_S:
                yield index

    def _gaps(self, now_ns: int) -> Iterator[tuple[float, int]]:
        """For each checkpoint but the first and the last: the gap that would be left without it, relative to its
        distance from the present, and its index."""
        for index, (before, this, after) in enumerate(zip(self._kept, self._kept[1:], self._kept[2:], strict=False), 1):
            yield (after.time_ns - before.time_ns) / max(1, now_ns - this.time_ns), index


def _wait_for_order(orders: socket.socket) -> str:
    """Waits in a checkpoint; returns in a copy of it, with the key for its connection."""
    while True:
        key = orders.recv(PIECE, socket.MSG_WAITALL)
        if len(key) < PIECE:
            os._exit(0)
        if os.fork() == 0:
            orders.close()
            return key.decode().strip()
        with contextlib.suppress(OSError):
            orders.sendall(b"+")


def size_of(process: int) -> int:
    """The bytes of memory that a process takes, shared memory divided among those that share it."""
    if not sys.platform.startswith("linux"):
        return SIZE
    try:
        with open(f"/proc/{process}/smaps_rollup") as file:
            return next((int(line.split()[1]) << 10 for line in file if line.startswith("Pss:")), SIZE)
    except OSError:
        return SIZE
