"""Copies of a run's process at earlier instants, from which a branch begins within moments.

A checkpoint is a forked process that waits. To begin a branch, it forks again: the copy connects to the server and
plays on, and the checkpoint keeps waiting. All of them share memory that has not changed since.

Repeating a run takes about as long as computing it took, so the computing time since the last checkpoint decides when
the next one is due. Each checkpoint slows the run down, so a busy run or a replay takes fewer.

Checkpoints use their whole memory limit only if the last ten minutes need it, to keep each gap below NEAR_S. Otherwise
they use about SPARE_SHARE of it. The one that leaves the shortest gap is ended first. A run whose
memory is too little for one has none.
"""

import contextlib
import socket
from collections.abc import Callable, Iterator
from math import inf
from time import monotonic, process_time
from typing import NamedTuple

import psutil

from orrery.kernel.units import SECOND
from orrery.run.trials.forks import fork, resume_in_fork
from orrery.system.processes import kill, own_memory

EVERY_S = 1.0  # computing time between two checkpoints, at least: each costs about a tenth of a second
BUSY_S = 2.4  # and unless the run is calm or paused
LONGEST_S = 12.0  # and at most, if few fit into the memory
REPLAY_S = 18.0  # between two while a replay is still far from its end
NEAR_NS = 600 * SECOND  # from the present
NEAR_S = 5.0  # computing time between two checkpoints there, at most, if there is enough memory
SPARE_SHARE = 0.3  # of the memory, up to which more checkpoints are kept than NEAR_S requires
NEEDED_S = 4.5  # between two checkpoints once that share is used up
CALM_SHARE = 0.4  # of a calm run's computing time that a replay needs: the rest goes into waking up for each frame
FAR_WEIGHT = 0.02  # of a gap further back, compared with one near the present
MAX_KEPT = 40  # each is a process with a socket
SIZE = 64 << 20  # that a checkpoint soon takes, because the run's process changes the memory that they share
MEASURE_EVERY_S = 5.0  # also without a new checkpoint, because they grow
PIECE = 4096
ANSWER_S = 3.0  # for a checkpoint to fork; the run waits meanwhile


class ProcessSize(NamedTuple):
    """A process's bytes. `proportional`: with its part of the shared memory; `private`: without shared memory."""

    proportional: int
    private: int


class Checkpoint:
    def __init__(self, time_ns: int, computed_s: float, process: int, orders: socket.socket) -> None:
        self.time_ns = time_ns
        self.computed_s = computed_s  # the computing time of a replay until then
        self.process = process
        self.size = ProcessSize(SIZE, SIZE)
        self._orders = orders

    def resume(self, key: str) -> bool:
        """Lets a copy play on; False if the checkpoint has ended, or does not answer."""
        try:
            self._orders.settimeout(ANSWER_S)
            self._orders.sendall(key.encode().ljust(PIECE))
            return self._orders.recv(1) == b"+"
        except TimeoutError:
            kill(self.process)
            return False
        except OSError:
            return False

    def end(self) -> None:
        """Closes its socket, which ends its process."""
        self._orders.close()


class Checkpoints:
    """The checkpoints of one run, the earliest first. `release` closes the files and sockets of this process, which a
    copy must not use, and calls `end`."""

    def __init__(self, release: Callable[[], object]) -> None:
        self._most_bytes = 0
        self._present_ns = 0
        self._measured_s = 0.0
        self._has_time = False
        self._every_s = EVERY_S
        self._release = release
        self._kept: list[Checkpoint] = []
        self._counted_s, self._counted_ns = process_time(), 0
        self._computed_s = self._taken_s = 0.0  # what a replay would need until now, and until the last checkpoint

    def count(self, now_ns: int, *, is_calm: bool = False) -> None:
        """Counts the computing time since the last call, as far as a replay would need it."""
        spent_s = process_time() - self._counted_s
        self._has_time = is_calm or now_ns == self._counted_ns
        if now_ns != self._counted_ns:
            self._computed_s += CALM_SHARE * spent_s if is_calm else spent_s
        self._counted_s, self._counted_ns = self._counted_s + spent_s, now_ns

    def limit(self, most_bytes: int, present_ns: int) -> None:
        """Keeps the checkpoints within this memory. `present_ns`: the run's last instant."""
        is_less = most_bytes < self._most_bytes
        self._most_bytes, self._present_ns = most_bytes, present_ns
        if self._kept and (is_less or monotonic() - self._measured_s >= MEASURE_EVERY_S):
            self._keep_within_limit()

    def is_due(self, now_ns: int) -> bool:
        gap_s = self._every_s if now_ns >= self._present_ns - NEAR_NS else REPLAY_S
        return self._computed_s - self._taken_s >= (gap_s if self._has_time else max(gap_s, BUSY_S))

    def take(self, now_ns: int) -> None:
        """Takes a checkpoint, if there is memory for it. Raises Resumed in a copy."""
        if self._most_bytes < SIZE:
            self._taken_s = self._computed_s
            return

        def wait() -> None:
            ours.close()
            self._release()
            self._counted_s = self._computed_s = self._taken_s = 0.0  # a new process's CPU time starts at 0
            self._every_s = EVERY_S
            _serve_orders(theirs)

        ours, theirs = socket.socketpair()
        process = fork(wait)
        theirs.close()
        self._counted_s, self._taken_s = process_time(), self._computed_s
        self._kept.append(Checkpoint(now_ns, self._computed_s, process, ours))
        self._keep_within_limit()

    def resume(self, t_ns: int, key: str) -> bool:
        """Lets a copy of the last checkpoint before an instant play on; False if there is none."""
        return any(checkpoint.resume(key) for checkpoint in reversed(self._kept) if checkpoint.time_ns <= t_ns)

    def end(self) -> None:
        for checkpoint in self._kept:
            checkpoint.end()
        self._kept = []

    def _keep_within_limit(self) -> None:
        self._measured_s = monotonic()
        for checkpoint in self._kept:
            checkpoint.size = size_of(checkpoint.process)
        # The latest one will grow until it is as large as the others.
        each = max(checkpoint.size.private for checkpoint in self._kept[-3:])
        total = sum(checkpoint.size.proportional for checkpoint in self._kept) + each - self._kept[-1].size.private
        self._spread(spare=(self._most_bytes - total) // max(each, 1))
        if total + each > self._most_bytes * SPARE_SHARE:
            self._every_s = max(self._every_s, NEEDED_S)
        while total > self._most_bytes * SPARE_SHARE and (spare := min(self._gaps(NEAR_S), default=None)) is not None:
            total -= self._end_one(spare[1])
        while self._kept and (len(self._kept) > MAX_KEPT or total > self._most_bytes):
            total -= self._end_one(min(self._gaps(), default=(0, 0))[1])

    def _spread(self, spare: int) -> None:
        """Chooses the time until the next checkpoint, so that those that fit cover the last ten minutes. `spare`: how
        many more fit."""
        kept, fitting = self._kept, min(MAX_KEPT, len(self._kept) + spare)
        near_ns = self._present_ns - NEAR_NS
        first = next((each for each in reversed(kept) if each.time_ns <= near_ns), kept[0])
        covered_ns = max(NEAR_NS, kept[-1].time_ns - first.time_ns)
        near_s = (kept[-1].computed_s - first.computed_s) * NEAR_NS / covered_ns
        self._every_s = min(LONGEST_S, max(EVERY_S, near_s / max(1, fitting - 2)))

    def _end_one(self, index: int) -> int:
        """Ends a checkpoint, and returns the bytes that this frees."""
        checkpoint = self._kept.pop(index)
        checkpoint.end()
        return checkpoint.size.private

    def _gaps(self, longest_near_s: float = inf) -> Iterator[tuple[float, int]]:
        """For each checkpoint but the last: the gap that would be left without it, and its index. Leaves out those
        whose gap would be near the present and longer than `longest_near_s`."""
        times_s = [0.0, *(checkpoint.computed_s for checkpoint in self._kept)]
        for index, after in enumerate(self._kept[1:]):
            gap_s = after.computed_s - times_s[index]
            if after.time_ns <= self._present_ns - NEAR_NS:
                yield gap_s * FAR_WEIGHT, index
            elif gap_s <= longest_near_s:
                yield gap_s, index


def _serve_orders(orders: socket.socket) -> None:
    """Forks a checkpoint for each key that arrives, until the socket is closed. Raises Resumed in those forks."""
    with orders:
        while len(key := orders.recv(PIECE, socket.MSG_WAITALL)) == PIECE:
            resume_in_fork(key.decode().strip())
            with contextlib.suppress(OSError):
                orders.sendall(b"+")


def size_of(process: int) -> ProcessSize:
    """The memory that a process takes. Only Linux tells how much of it is shared; elsewhere half is assumed."""
    try:
        if (sizes := own_memory(process)) is not None:
            return ProcessSize(*sizes)
        half = max(SIZE, psutil.Process().memory_info().rss // 2)
        return ProcessSize(half, half)
    except psutil.Error:
        return ProcessSize(SIZE, SIZE)
