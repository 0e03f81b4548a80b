"""The journal of each host, as systemd-journald keeps it: log lines of processes, and what systemd did with them.

A journal is on the host's disk, so it survives crashes, and its size is limited.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from orrery.kernel import Event, HostStarted, Kernel, LogLine, Process, ProcessExited, ProcessStarted, TraceEvent
from orrery.kernel.packed_list import PackedList
from orrery.machinery.workloads.runtimes import unit_of
from orrery.node.containerd.component_pods import MANIFEST_REMOVED
from orrery.node.ignored import SettingsIgnored
from orrery.node.system.systemd import EXEC_FAILED, NO_ENVIRONMENT
from orrery.terminal.notices import is_notice

MAX_LINES = 4000
PID_FIRST = 612

PRIORITIES = {"fatal": 2, "error": 3, "warning": 4, "info": 6, "debug": 7}

DESCRIPTIONS = {
    "kubelet": "kubelet: The Kubernetes Node Agent",
    "containerd": "containerd container runtime",
    "crio": "Container Runtime Interface for OCI (CRI-O)",
    "dockerd": "Docker Application Container Engine",
    "kube-proxy": "Kubernetes Kube-Proxy Server",
    "kindnetd": "kindnet, the network plugin",
    "kube-apiserver": "Kubernetes API Server",
    "kube-scheduler": "Kubernetes Scheduler",
    "kube-controller-manager": "Kubernetes Controller Manager",
    "cloud-controller-manager": "Kubernetes Cloud Controller Manager",
    "etcd": "etcd - highly-available key value store",
    "load-balancer": "TCP load balancer",
    "registry": "OCI image registry",
}

_WRITTEN = dict.fromkeys((LogLine, ProcessStarted, ProcessExited, HostStarted, SettingsIgnored))
_KILLED = "killed"


def failure_of(reason: str) -> tuple[str, str] | None:
    """systemd's result and cause for a process that has ended for this reason; None for "", a clean stop."""
    if reason == _KILLED:
        return "signal", "code=killed, status=9/KILL"
    status = "203/EXEC" if reason.startswith(EXEC_FAILED) else "1/FAILURE"
    result = "resources" if reason.startswith(NO_ENVIRONMENT) else "exit-code"
    return (result, f"code=exited, status={status}") if reason else None


@dataclass(frozen=True, slots=True)
class JournalEntry:
    """One line. `unit`: the process that it is about; `identifier`: the program that wrote it."""

    number: int
    wall_ns: int
    host: str
    unit: str
    identifier: str
    pid: int
    priority: int
    text: str


class HostJournals:
    """The journals of all hosts, collected from the trace."""

    def __init__(self, kernel: Kernel) -> None:
        self._kernel = kernel
        self._lines: dict[str, PackedList[JournalEntry]] = {}
        self._count = 0
        self._news: list[Event] = []
        self._stopping = ""  # the process that systemd is stopping on request
        self._ends: dict[str, str] = {}  # by service: why it has last failed
        self._retries: dict[str, int] = {}  # by service: automatic restarts since it was started on request
        self.on_notice: Callable[[TraceEvent], object] = lambda event: None
        kernel.trace.subscribe(self._on_event)

    def entries(self, hosts: list[str]) -> list[JournalEntry]:
        """The entries of these hosts, in order."""
        found = [entry for host in hosts for entry in self._lines.get(host, ())]
        return sorted(found, key=lambda entry: entry.number) if len(hosts) > 1 else found

    def since(self, hosts: list[str], number: int) -> list[JournalEntry]:
        """The entries after an entry."""
        found = []
        for host in hosts:
            for entry in reversed(self._lines.get(host, ())):
                if entry.number <= number:
                    break
                found.append(entry)
        return sorted(found, key=lambda entry: entry.number)

    @property
    def last(self) -> int:
        """The number of the newest entry of all."""
        return self._count

    def follow(self) -> Event:
        """An event that is set when an entry is written. Pass it to `leave` at the end."""
        event = Event(self._kernel)
        self._news.append(event)
        return event

    def leave(self, event: Event) -> None:
        self._news.remove(event)

    def pid(self, host: str, process: str) -> int:
        """A made-up process id, which changes when the process restarts. The simulation itself has no process ids."""
        hosts = self._kernel.hosts
        processes = hosts[host].processes
        place = 137 * list(processes).index(process) + 23 * list(hosts).index(host)
        return PID_FIRST + place + (processes[process].incarnation - 1) * 1009

    @contextmanager
    def stopping(self, process: Process) -> Iterator[None]:
        """Meanwhile the end of this process is no failure."""
        self._stopping = process.id
        self._forget(process.id)
        try:
            yield
        finally:
            self._stopping = ""

    def last_end(self, process: Process) -> str:
        """Why a service has last failed; "" if it was stopped since."""
        return self._ends.get(process.id, "")

    def retries(self, process: Process) -> int:
        return self._retries.get(process.id, 0)

    def _forget(self, source: str) -> None:
        self._ends.pop(source, None)
        self._retries.pop(source, None)

    def _on_event(self, event: TraceEvent) -> None:
        kind = type(event)
        if kind not in _WRITTEN:
            return
        if is_notice(event):
            self.on_notice(event)
        if kind is LogLine:
            host, _, process = event.source.partition("/")
            self._write(host, process, process, PRIORITIES.get(event.level, 6), _flat(event.text))  # type: ignore[attr-defined]
        elif kind is ProcessStarted:
            if self._ends.pop(event.source, _KILLED) != _KILLED:
                count = self._retries[event.source] = self._retries.get(event.source, 0) + 1
                self._systemd(event.source, f"{{unit}}.service: Scheduled restart job, restart counter is at {count}.")
            self._systemd(event.source, "Started {unit}.service - {description}.")
        elif kind is ProcessExited:
            self._exited(event)  # type: ignore[arg-type]
        elif kind is HostStarted:
            for each in self._kernel.hosts[event.source].processes.values():
                self._forget(each.id)
            self._write(event.source, "", "kernel", 6, "Linux version 6.8.0 (simulated) booting")

    def _exited(self, event: ProcessExited) -> None:
        source = event.source
        if event.reason == "power lost" or source.partition("/")[2] not in DESCRIPTIONS:
            return  # journald was gone, too
        is_clean = source == self._stopping or event.reason in ("restarted", MANIFEST_REMOVED)
        reason = "" if is_clean else _KILLED if event.crashed else event.reason
        if (failure := failure_of(reason)) is None:
            self._systemd(source, "Stopping {unit}.service - {description}...")
            self._systemd(source, "{unit}.service: Deactivated successfully.")
            self._systemd(source, "Stopped {unit}.service - {description}.")
            return
        self._ends[source] = reason
        self._systemd(source, f"{{unit}}.service: Main process exited, {failure[1]}", 5)
        self._systemd(source, f"{{unit}}.service: Failed with result '{failure[0]}'.", 4)

    def _systemd(self, source: str, text: str, priority: int = 6) -> None:
        host, _, unit = source.partition("/")
        if unit in DESCRIPTIONS:
            line = text.format(unit=unit_of(unit), description=DESCRIPTIONS[unit])
            self._write(host, unit, "systemd", priority, line)

    def _write(self, host_name: str, unit: str, identifier: str, priority: int, text: str) -> None:
        host = self._kernel.hosts.get(host_name)
        if host is None:
            return
        self._count += 1
        pid = 1 if identifier == "systemd" else 0 if identifier == "kernel" else self.pid(host_name, unit)
        entry = JournalEntry(self._count, host.wall_ns(), host_name, unit, identifier, pid, priority, text)
        lines = self._lines.get(host_name)
        if lines is None:
            lines = self._lines[host_name] = PackedList(1)
        lines.append(entry)
        if len(lines) > MAX_LINES:
            lines.drop(1)
        for event in self._news:
            event.set()


def _flat(text: str) -> str:
    return text.replace("\n", "\\n")
