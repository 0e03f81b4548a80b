"""A machine: an address, a clock, a disk, and the processes on it."""
from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING

from orrery.kernel.disk import Disk, DiskProfile
from orrery.kernel.events import ClockChanged, DiskChanged, DiskDamaged, HostCrashed, HostDeleted, HostStarted
from orrery.kernel.localized import localized
from orrery.kernel.process import Process
from orrery.kernel.units import SECOND

if TYPE_CHECKING:
    from orrery.kernel.kernel import Kernel
    from orrery.kernel.network import PortListener


Program = Callable[[Process, list[str], Callable[[str], object], Callable[[str], object]], Awaitable[int]]
"""A program that a container or a person can run: called with its process, arguments, stdout and stderr; returns the
exit code."""


class Host:
    """A simulated machine. `role` is only for display. `programs` can be run on it by name, besides its supervised
    processes."""

    def __init__(self, kernel: Kernel, name: str, *, ip: str, role: str, disk: DiskProfile | None) -> None:
        self.kernel = kernel
        self.name = name
        self.ip = ip
        self.ip6 = ""  # its IPv6 address, if it has one
        self.role = role
        self.up = True
        self.off_by = ""  # what turns it off, other than a crash of its own: a shutdown, or the loss of its zone
        self.deleted = False
        self.boots = 1  # connections of an earlier boot are unknown
        self.booted_ns = kernel.now_ns
        self.clock_skew_ns = 0
        self.disk = Disk(self, disk or DiskProfile())
        self.broken_devices: dict[str, None] = {}  # such as GPUs, by name
        self.processes: dict[str, Process] = {}
        self.programs: dict[str, Program] = {}
        self.listeners: dict[int, PortListener] = {}
        self.closed: dict[int, int] = {}  # ports that were closed, and the event that closed them
        self.on_crash: list[Callable[[str], object]] = []  # each is called once, with the host's name
        # Each is given the documents that a program makes and may never send. They are not part of the trace.
        self.on_built: list[Callable[[object], object]] = []
        # Delays a shutdown, as a kubelet may. It is given the grace period to use if it has none of its own.
        self.on_shutdown: Callable[[int], Awaitable[None]] | None = None
        kernel.network.register(self)

    def add_ipv6(self, ip6: str) -> None:
        self.ip6 = ip6
        self.kernel.network.alias(ip6, self.name)

    @property
    def ips(self) -> tuple[str, ...]:
        return (self.ip, self.ip6) if self.ip6 else (self.ip,)

    def ip_for(self, other: str) -> str:
        """Its address of the same family as another address; "" if it has none."""
        return self.ip6 if ":" in other else self.ip

    def add_process(
        self, name: str, main: Callable[[Process], Awaitable[object]], *, start: bool = True, supervised: bool = True
    ) -> Process:
        """Add a process with a supervisor; `main` runs again at each start, with nothing but the disk. Without a
        supervisor it runs once."""
        process = Process(self, name, main, supervised=supervised)
        self.processes[name] = process
        if start:
            process.start()
        return process

    def forget(self, process: Process) -> None:
        """An unsupervised process ended: remove it."""
        if self.processes.get(process.name) is process:
            del self.processes[process.name]

    def wall_ns(self) -> int:
        """This host's clock, in unix nanoseconds."""
        return self.kernel.epoch_s * SECOND + self.kernel.now_ns + self.clock_skew_ns

    def set_clock_skew(self, skew_ns: int) -> None:
        self.clock_skew_ns = skew_ns
        self.kernel.trace.emit(ClockChanged(source=self.name, skew_ns=skew_ns))

    def set_disk(
        self, *, slow_ns: int | None = None, full: bool | None = None, lies: bool | None = None,
        tears: bool | None = None,
    ) -> None:
        """Change the disk's faults; None leaves one as it is."""
        disk = self.disk
        disk.slow_ns = disk.slow_ns if slow_ns is None else slow_ns
        disk.full = disk.full if full is None else full
        disk.lies = disk.lies if lies is None else lies
        disk.tears = disk.tears if tears is None else tears
        number = self.kernel.trace.emit(
            DiskChanged(
                source=self.name, slow_ns=disk.slow_ns, full=disk.full, lies=disk.lies, tears=disk.tears,
                damaged=bool(disk.damaged),
            )
        )
        ill = disk.slow_ns or disk.full or disk.lies or disk.tears or disk.damaged
        self.kernel.fault_causes.note(f"disk {self.name}", number if ill else 0)

    def damage_disk(self, path: str, offset: int) -> None:
        """Flips a bit of a file."""
        self.kernel.trace.emit(DiskDamaged(source=self.name, path=path, offset=offset))
        self.disk.flip(path, offset)
        self.set_disk()

    def restore_disk(self) -> None:
        """Restore flipped bits. Processes that have mapped the files read them again, and processes that could not
        start because of them retry at once."""
        readers = self.disk.readers(self.disk.restore())
        self.set_disk()
        for process in readers:
            process.restart()
        for process in self.processes.values():
            if process.will_restart:
                process.start()

    def announce(self) -> None:
        """Trace a host that was added during the run."""
        self.kernel.trace.emit(HostStarted(source=self.name))

    def crash(self) -> None:
        """Power off: every process ends without notifying its peers, and the disk loses unsynced data."""
        if not self.up:
            return
        self.up = False
        cause = self.kernel.cause
        number = self.kernel.trace.emit(HostCrashed(source=self.name))
        self.kernel.fault_causes.note(self.name, number)
        self.kernel.fault_causes.attribute_to(number)
        while self.on_crash:
            self.on_crash.pop(0)(self.name)
        for process in list(self.processes.values()):
            process.end(localized("power lost"), silent=True)
        self.kernel.cause = cause
        self.listeners.clear()
        self.disk.lose_unsynced()

    def delete(self) -> None:
        """Power off for ever."""
        self.crash()
        self.deleted = True
        self.kernel.trace.emit(HostDeleted(source=self.name))

    def start(self) -> None:
        """Power on: every supervised process starts, except those that somebody crashed or disabled."""
        if self.up or self.deleted:
            return
        self.up, self.off_by = True, ""
        self.boots += 1
        self.booted_ns = self.kernel.now_ns
        number = self.kernel.trace.emit(HostStarted(source=self.name))
        self.kernel.fault_causes.note(self.name, 0)
        cause = self.kernel.cause
        for process in list(self.processes.values()):  # booting removes what the containers left behind
            if process.supervised and process.starts_at_boot():
                self.kernel.fault_causes.attribute_to(number)
                process.start()
                self.kernel.cause = cause
