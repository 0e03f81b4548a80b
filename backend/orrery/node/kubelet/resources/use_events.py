"""Trace events for people: what containers use, whenever it has changed noticeably."""

from __future__ import annotations

from orrery.kernel import SECOND, Process
from orrery.node.containerd.machine import Machine
from orrery.node.events import ContainersMeasured

_MIN_NS = 5 * SECOND  # between two measurements
_MIB = 1 << 20

Used = dict[str, tuple[int, int]]


class UseEvents:
    """``check`` is called every ten seconds. It costs nothing while nobody receives the trace."""

    def __init__(self, process: Process, machine: Machine) -> None:
        self._process = process
        self._machine = machine
        self._at_ns = 0
        self._cpu_ns: dict[str, int] = {}  # by container
        self._shown: dict[str, Used] = {}  # by Pod

    def check(self) -> None:
        passed_ns = self._process.now_ns - self._at_ns
        if not self._process.tracing or passed_ns < _MIN_NS:
            return
        self._at_ns += passed_ns
        before, self._cpu_ns = self._cpu_ns, {}
        names, found = dict[str, str](), dict[str, Used]()
        for running in self._machine.every():
            if not running.launch.container:
                continue
            cpu_ns = self._cpu_ns[running.id] = running.meter.cpu_ns(self._process.now_ns)
            milli = (cpu_ns - before.get(running.id, cpu_ns)) * 1000 // passed_ns
            used = _rounded(milli), running.meter.memory_bytes(self._process.now_ns) // _MIB
            found.setdefault(running.pod_uid, {})[running.launch.container] = used
            names[running.pod_uid] = f"{running.launch.namespace}/{running.launch.pod}"
        for uid, containers in found.items():
            if containers != self._shown.get(uid):
                event = ContainersMeasured(pod=names[uid], uid=uid, used=containers)
                self._process.emit(event, follow=False)
        self._shown = found


def _rounded(milli: int) -> int:
    """Two digits, so that small changes are no events."""
    step = int(10 ** max(0, len(str(milli)) - 2))
    return milli // step * step
