"""Writes the system calls that a seccomp profile logs to the node's syslog: those of a program's start, and those
with which a server answers a request."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from typing import TYPE_CHECKING

from orrery.kernel import MILLISECOND, SECOND, DiskFull
from orrery.machinery.portable import utc_time

if TYPE_CHECKING:
    from orrery.node.containerd.running import Running

SYSLOG = "/var/log/syslog"
_LARGEST = 64 * 1024  # a larger log begins anew


def log_calls(running: Running, calls: Mapping[str, int]) -> None:
    """Logs those of the calls that the container's profile asks for."""
    host, user = running.host, running.interior.files.user
    numbers = [number for name, number in calls.items() if name in running.interior.logged_calls]
    program, wall_ns = next(iter(running.behaviour.argv), ""), host.wall_ns()
    now, up_ns = utc_time(wall_ns // SECOND), host.kernel.now_ns - host.booted_ns
    with suppress(DiskFull):
        if host.disk.exists(SYSLOG) and host.disk.size_bytes(SYSLOG) > _LARGEST:
            host.disk.write(SYSLOG, b"")
        for serial, number in enumerate(numbers, start=(host.disk.read(SYSLOG) or b"").count(b"\n") + 1):
            host.disk.append(SYSLOG, (
                f"{now:%b} {now.day:2} {now:%H:%M:%S} {host.name} kernel: [{up_ns / SECOND:.6f}] audit: type=1326 "
                f"audit({wall_ns // SECOND}.{wall_ns % SECOND // MILLISECOND:03}:{serial}): auid=4294967295 "
                f'uid={user.uid} gid={user.gid} ses=4294967295 comm="{program.rpartition("/")[2][:15]}" '
                f'exe="{program}" sig=0 arch=c000003e syscall={number} compat=0 code=0x7ffc0000\n'
            ).encode(errors="replace"))
