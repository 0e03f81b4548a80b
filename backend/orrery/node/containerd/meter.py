"""Counts the CPU time and memory of one container, as its control group does. Times are virtual."""

from __future__ import annotations

from orrery.kernel import SECOND
from orrery.node.containerd.load_averages import LoadAverages
from orrery.node.usage import ProgramLoad

PERIOD_NS = SECOND // 10  # in which a container may use its limit (cpu.cfs_period_us)
_SLICE_NS = SECOND // 1000  # the least that a program uses in a period in which it runs
_NO_SHARE = 1 << 40
MAX_WAITING_NS = 10 * SECOND  # requests beyond this are dropped


class Meter:
    """``limit_milli``: the most CPU that the container gets at a time, in thousandths of a core. Requests beyond it
    wait."""

    __slots__ = (
        "_at_ns", "_averages", "_burst_ns", "_held_bytes", "_milli", "_share_milli", "_throttled", "_used_ns",
        "_waiting_ns", "growth", "limit_milli", "load", "started_ns",
    )

    def __init__(self, now_ns: int, load: ProgramLoad, limit_milli: int) -> None:
        self.load = load
        self.limit_milli = limit_milli
        self._share_milli = _NO_SHARE  # the most that it gets of a busy machine
        self.growth = 0  # bytes a second that a leak adds
        self._milli = 0  # of CPU that commands use, in addition to the load
        self._held_bytes = 0  # memory that commands use
        self.started_ns = self._at_ns = now_ns
        self._used_ns = 0
        self._averages = LoadAverages(now_ns)
        self._burst_ns = 0  # since when it has wanted more than its limit without a pause, ...
        self._throttled = 0  # ... and the periods in which it was stopped before that
        self._waiting_ns = 0  # CPU time that requests and commands still need

    @property
    def wanted_milli(self) -> int:
        """The CPU that it would use all the time on an idle machine."""
        return min(self.limit_milli, self.load.cpu_milli + self._milli)

    def cpu_ns(self, now_ns: int) -> int:
        """The CPU time used so far. Reading changes nothing."""
        return self._state(now_ns)[0]

    def memory_bytes(self, now_ns: int) -> int:
        """The memory in use (the working set)."""
        return self.load.memory_bytes + self._state(now_ns)[2]

    def load_averages(self, now_ns: int) -> tuple[float, float, float]:
        """Its part of the machine's."""
        return self._averages.at(now_ns, self._cores(now_ns))

    def _cores(self, now_ns: int) -> float:
        """How many cores it has used since the last change."""
        passed_ns = now_ns - self._at_ns
        return (self.cpu_ns(now_ns) - self._used_ns) / passed_ns if passed_ns > 0 else 0

    def periods(self, now_ns: int) -> tuple[int, int]:
        """The scheduler's periods in which it ran, and those in which it was stopped because of its limit
        (``nr_periods`` and ``nr_throttled`` of the control group)."""
        throttled = self._throttled + (self._burst_ns + self._slowed_ns(now_ns)) // PERIOD_NS
        ran = min((now_ns - self.started_ns) // PERIOD_NS, self.cpu_ns(now_ns) // _SLICE_NS)
        return max(ran, throttled), throttled

    def _slowed_ns(self, now_ns: int) -> int:
        """For how long it has wanted more than its limit since the last change."""
        passed_ns, wanted = max(0, now_ns - self._at_ns), self.load.cpu_milli + self._milli
        if wanted > self.limit_milli:
            return passed_ns
        return min(passed_ns, self._waiting_ns * 1000 // max(1, self.limit_milli - wanted))

    def replace(self, now_ns: int, load: ProgramLoad) -> None:
        """Another program has taken the place of the first."""
        self._advance(now_ns)
        self.load = load

    def limit(self, now_ns: int, cpu_milli: int) -> None:
        """The container gets another CPU limit."""
        self._advance(now_ns)
        self.limit_milli = cpu_milli

    def share(self, now_ns: int, cpu_milli: int | None) -> None:
        """Other containers leave it this much CPU; None: enough."""
        self._advance(now_ns)
        self._share_milli = cpu_milli or _NO_SHARE

    def hold(self, now_ns: int, cpu_milli: int, memory_bytes: int, growth: int = 0) -> None:
        """A command begins to use CPU and memory, or stops (negative amounts)."""
        self._advance(now_ns)
        self._milli += cpu_milli
        self._held_bytes = max(0, self._held_bytes + memory_bytes)
        self.growth += growth

    def work(self, now_ns: int, cpu_ns: int) -> int:
        """Adds a request or a command, and returns how long it takes with those that wait already."""
        self._advance(now_ns)
        self._waiting_ns = min(MAX_WAITING_NS, self._waiting_ns + cpu_ns)
        return self.wait_ns(now_ns)

    def wait_ns(self, now_ns: int) -> int:
        """How long the requests and commands take that wait."""
        return self._state(now_ns)[1] * 1000 // max(1, min(self._share_milli, self.limit_milli - self._milli))

    def _state(self, now_ns: int) -> tuple[int, int, int]:
        """The CPU time used, the CPU time that is waited for, and the memory that commands hold."""
        passed_ns = max(0, now_ns - self._at_ns)
        wanted = self.wanted_milli
        served_ns = min(self._waiting_ns, min(self._share_milli, self.limit_milli - wanted) * passed_ns // 1000)
        used_ns = self._used_ns + min(self._share_milli, wanted) * passed_ns // 1000 + served_ns
        return used_ns, self._waiting_ns - served_ns, self._held_bytes + self.growth * passed_ns // SECOND

    def _advance(self, now_ns: int) -> None:
        slowed_ns = self._slowed_ns(now_ns)
        self._burst_ns += slowed_ns
        if slowed_ns < now_ns - self._at_ns:  # it has caught up
            self._throttled += self._burst_ns // PERIOD_NS
            self._burst_ns = 0
        if now_ns > self._at_ns:
            self._averages.advance(now_ns, self._cores(now_ns))
        self._used_ns, self._waiting_ns, self._held_bytes = self._state(now_ns)
        self._at_ns = now_ns
