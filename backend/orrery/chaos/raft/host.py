"""One host: a disk, a clock, and a member while it is up."""

from __future__ import annotations

from collections.abc import Callable

from orrery.chaos.raft.disk import RaftDisk
from orrery.raft.entries import Entry
from orrery.raft.node import Raft
from orrery.raft.outputs import Output, Persist

NEVER_NS = 1 << 62


class RaftHost:
    """One host: a disk, a clock, and a member while it is up."""

    __slots__ = (
        "answered_ns", "applied", "armed_ns", "backlog", "clock_at_ns", "clock_ns", "disk", "life", "name", "node",
        "offset_ns", "paused", "permille", "queue", "slow_ns", "state", "trap", "trap_for_ns", "trap_until_ns",
        "trap_torn", "writing",
    )

    def __init__(self, name: str) -> None:
        self.name = name
        self.disk = RaftDisk()
        self.node: Raft | None = None
        self.life = 0  # the number of the incarnation
        self.queue: list[Output] = []
        self.writing: Persist | None = None
        self.state: list[Entry] = []  # the state machine: the applied entries
        self.applied = 0
        self.answered_ns: dict[str, int] = {}  # when it last answered a heartbeat of each leader
        self.armed_ns = NEVER_NS
        self.paused = False
        self.backlog: list[Callable[[], object]] = []  # what becomes due while it is paused
        self.slow_ns = 0
        self.permille = 1000  # the speed of its clock
        self.offset_ns = 0  # how far its clock is ahead, while it has normal speed
        self.clock_at_ns = self.clock_ns = 0  # when its speed changed, and what the clock showed then
        self.trap = ""  # the point in the driver at which it will crash
        self.trap_until_ns = self.trap_for_ns = 0
        self.trap_torn = 0.0

    def local_ns(self, now_ns: int) -> int:
        if self.permille == 1000:
            return now_ns + self.offset_ns
        return self.clock_ns + (now_ns - self.clock_at_ns) * self.permille // 1000

    def run_clock(self, permille: int, now_ns: int) -> None:
        """Change the speed of the clock; it never goes back."""
        self.clock_ns, self.clock_at_ns = self.local_ns(now_ns), now_ns
        self.offset_ns = self.clock_ns - now_ns
        self.permille = permille
