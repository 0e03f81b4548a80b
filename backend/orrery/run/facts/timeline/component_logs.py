"""The logs of all components since the boot, with the changes of their state in between.

A line has the time of its host's clock, as with journald and klog, so a clock skew is visible.
"""

from collections import Counter, deque
from collections.abc import Iterator

from orrery.client.events import LeadershipChanged
from orrery.cluster.events import BackendChanged
from orrery.etcd.events import EtcdRestored, RaftSnapshotInstalled, RaftStateChanged
from orrery.kernel import (
    ClockChanged,
    HostCrashed,
    HostStarted,
    Kernel,
    LogLine,
    ProcessExited,
    ProcessHung,
    ProcessResumed,
    ProcessStarted,
    TraceEvent,
)
from orrery.run.events.ring import EventRing
from orrery.run.facts.handlers import Handlers

KEPT = 40_000  # 350 bytes each, but 60 once they are compressed
UNPACKED = 1_024  # of these
OF_A_HOST = (HostCrashed, HostStarted, ClockChanged)
STATES: tuple[type[TraceEvent], ...] = (
    ProcessStarted, ProcessExited, ProcessHung, ProcessResumed, *OF_A_HOST, RaftStateChanged, RaftSnapshotInstalled,
    EtcdRestored, LeadershipChanged, BackendChanged,
)


class ComponentLogs:
    """The last lines and state changes, in order."""

    def __init__(self, kernel: Kernel) -> None:
        self._kernel = kernel
        self._skews_ns: dict[int, int] = {}  # of lines from hosts whose clock was off
        self.events = EventRing(KEPT, UNPACKED)
        self._writers: deque[str] = deque()  # for each of them, the component if it is a line of a log
        self.lines: Counter[str] = Counter()  # kept, by component

    def handlers(self) -> Handlers:
        return dict.fromkeys((LogLine, *STATES), self._add)

    def forwards(self, number: int, component: str = "") -> Iterator[TraceEvent]:
        return (event for event in self.events.forwards(number) if concerns(event, component))

    def backwards(self, number: int, component: str = "") -> Iterator[TraceEvent]:
        return (event for event in self.events.backwards(number) if concerns(event, component))

    def wall_ns(self, event: TraceEvent) -> int:
        """The time of an event by its host's clock, in Unix nanoseconds."""
        return self._kernel.epoch_s * 1_000_000_000 + event.time_ns + self._skews_ns.get(event.id, 0)

    def _add(self, event: TraceEvent) -> None:
        if isinstance(event, ProcessStarted | ProcessExited) and _is_command(event.source):
            return
        if isinstance(event, LogLine):
            self.lines[event.source] += 1
            host = self._kernel.hosts.get(event.source.partition("/")[0])
            if host is not None and host.clock_skew_ns:
                self._skews_ns[event.id] = host.clock_skew_ns
        self._writers.append(event.source if isinstance(event, LogLine) else "")
        if old := self.events.add(event):
            self._skews_ns.pop(old, None)
            if writer := self._writers.popleft():
                self.lines[writer] -= 1


def _is_command(process: str) -> bool:
    """Whether a process is a short task of a Pod, such as a probe or a request. These are named "pod:task"."""
    return ":" in process


def concerns(event: TraceEvent, component: str) -> bool:
    """Whether an event is about the component or its host; "" matches all."""
    if not component or event.source == component:
        return True
    return isinstance(event, OF_A_HOST) and component.startswith(f"{event.source}/")
