"""Faults of hosts: their power, clocks and disks."""
from __future__ import annotations

from typing import TYPE_CHECKING

from orrery.kernel.faults.arguments import Share, Text, Time
from orrery.kernel.faults.definition import Fault, Repair
from orrery.kernel.localized import localized
from orrery.kernel.units import HOUR, MILLISECOND, SECOND

if TYPE_CHECKING:
    from orrery.kernel.host import Host

SHUTDOWN = "shutdown"  # as a host's `off_by`
GRACE_NS = 30 * SECOND


def _restart(host: Host) -> None:
    host.crash()
    host.start()


def _cannot_shut_down(host: Host) -> str:
    if host.up and not host.off_by:
        return ""
    return localized("{host} is already off or shutting down", host=host.name)


def _shut_down(host: Host) -> None:
    async def work() -> None:
        if host.on_shutdown is not None:
            await host.on_shutdown(GRACE_NS)
        host.disk.flush()
        host.crash()

    host.off_by = SHUTDOWN
    task = host.kernel.spawn(work(), name=f"shutdown of {host.name}")
    host.on_crash.append(lambda name: task.kill())


def _break_device(host: Host, device: str) -> None:
    host.broken_devices[device] = None
    host.kernel.fault_causes.note(f"devices {host.name}", host.kernel.cause.parent)


def _repair_devices(host: Host) -> None:
    host.broken_devices.clear()
    host.kernel.fault_causes.note(f"devices {host.name}", 0)


HOST_FAULTS = (
    Fault(
        name="crash-host",
        target="host",
        run=lambda host: host.crash(),
        present=lambda host: [] if host.up or host.off_by else [{}],
        repaired_by="restart-host",
        ends=("hang-process",),
        in_chaos=True,
        stops=True,
    ),
    Fault(
        name="shutdown-host",
        target="host",
        run=_shut_down,
        refusal=_cannot_shut_down,
        present=lambda host: [{}] if host.off_by == SHUTDOWN else [],
        repaired_by="restart-host",
        ends=("hang-process",),
    ),
    Fault(
        name="break-gpu",  # the programs that offer the host's devices notice it
        target="host",
        arguments=(Text(name="device", default="gpu0"),),
        run=_break_device,
        present=lambda host: [{}] if host.broken_devices else [],
        repair=_repair_devices,
    ),
)
HOST_REPAIRS = (
    Repair(name="restart-host", target="host", run=_restart, undoes=("crash-host", "shutdown-host", "hang-process")),
)


CLOCK_FAULTS = (
    Fault(
        name="skew-clock",
        target="clock",
        arguments=(
            Time(
                name="skew_ns", least=-366 * 24 * HOUR, most=366 * 24 * HOUR,  # enough for certificates to expire
                steps=(
                    -3_600_000, -300_000, -60_000, -30_000, -10_000, -2_000, 0, 2_000, 10_000, 30_000, 60_000, 300_000,
                    3_600_000,
                ),
                random=lambda random, wild: (
                    random.between(1, 600 if wild else 60) * SECOND * (1 if random.chance(0.5) else -1)
                ),
            ),
        ),
        run=lambda host, skew_ns: host.set_clock_skew(int(skew_ns)),
        present=lambda host: [{"skew_ns": host.clock_skew_ns}] if host.clock_skew_ns else [],
        repair=lambda host: host.set_clock_skew(0),
        in_chaos=True,
    ),
)


def _files(host: Host, path: str) -> list[str]:
    return [file for file in host.disk.list(path) if host.disk.size_bytes(file)]


def _nothing_to_corrupt(host: Host, path: str = "", at: float = 0) -> str:
    if _files(host, path):
        return ""
    return localized("there is nothing to corrupt: no file on {host} matches {path}*", path=path, host=host.name)


def _corrupt(host: Host, path: str, at: float) -> None:
    """Flips a bit of the newest file whose path begins with `path`, so far into it."""
    file = _files(host, path)[-1]
    size_bytes = host.disk.size_bytes(file)
    host.damage_disk(file, min(int(at * size_bytes), size_bytes - 1))


DISK_FAULTS = (
    Fault(
        name="slow-disk",  # each sync takes longer
        target="disk",
        arguments=(
            Time(
                name="extra_ns", most=60 * SECOND, steps=(0, 5, 20, 50, 100, 250, 500, 1000, 3000, 10_000),
                random=lambda random, wild: random.between(20, 900 if wild else 200) * MILLISECOND,
            ),
        ),
        run=lambda host, extra_ns: host.set_disk(slow_ns=int(extra_ns)),
        present=lambda host: [{"extra_ns": host.disk.slow_ns}] if host.disk.slow_ns else [],
        repair=lambda host: host.set_disk(slow_ns=0),
        in_chaos=True,
    ),
    Fault(
        name="fill-disk",
        target="disk",
        run=lambda host: host.set_disk(full=True),
        present=lambda host: [{}] if host.disk.full else [],
        repair=lambda host: host.set_disk(full=False),
    ),
    Fault(
        name="lose-writes-disk",  # syncs report success while nothing becomes durable: a power cut takes it
        target="disk",
        run=lambda host: host.set_disk(lies=True),
        present=lambda host: [{}] if host.disk.lies else [],
        repair=lambda host: host.set_disk(lies=False),
    ),
    Fault(
        name="tear-disk",  # a power cut leaves a part of what was being written
        target="disk",
        run=lambda host: host.set_disk(tears=True),
        present=lambda host: [{}] if host.disk.tears else [],
        repair=lambda host: host.set_disk(tears=False),
    ),
    Fault(
        name="corrupt-disk",
        target="disk",
        arguments=(
            Text(name="path", default="/var/lib/etcd/member/wal/"),
            Share(name="at", default=0.5),
        ),
        run=_corrupt,
        refusal=_nothing_to_corrupt,
        present=lambda host: [{}] if host.disk.damaged else [],
        repair=lambda host: host.restore_disk(),
    ),
)
