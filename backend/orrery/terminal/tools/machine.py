"""Information about a host: hostname, date, uptime, uname, ps, whoami."""

from __future__ import annotations

from datetime import UTC, datetime

from orrery.kernel import SECOND
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.userland.shell.builtins import date as shown_date


async def hostname(shell: ShellState, invocation: Invocation) -> int:
    flags = invocation.arguments
    invocation.stdout((" ".join(shell.host.ips) if flags[:1] in (("-i",), ("-I",)) else shell.host.name) + "\n")
    return 0


async def date(shell: ShellState, invocation: Invocation) -> int:
    invocation.stdout(f"{shown_date(shell.host.wall_ns(), [*invocation.arguments])}\n")
    return 0


async def uptime(shell: ShellState, invocation: Invocation) -> int:
    host = shell.host
    now = datetime.fromtimestamp(host.wall_ns() // SECOND, UTC)
    minutes = (shell.services.kernel.now_ns - host.booted_ns) // SECOND // 60
    hours, rest = divmod(minutes, 60)
    up = (
        f"{hours // 24} day{'s' if hours >= 48 else ''}, {hours % 24}:{rest:02}"
        if hours >= 24
        else f"{hours}:{rest:02}"
        if hours
        else f"{rest} min"
    )
    invocation.stdout(f" {now:%H:%M:%S} up {up},  1 user\n")
    return 0


async def uname(shell: ShellState, invocation: Invocation) -> int:
    everything = "-a" in invocation.arguments
    invocation.stdout(f"Linux {shell.host.name} 6.8.0-simulated x86_64 GNU/Linux\n" if everything else "Linux\n")
    return 0


async def whoami(shell: ShellState, invocation: Invocation) -> int:
    invocation.stdout("root\n")
    return 0


async def ps(shell: ShellState, invocation: Invocation) -> int:
    invocation.stdout("USER       PID STAT START    COMMAND\n")
    for process in shell.host.processes.values():
        if not process.alive:
            continue
        started = datetime.fromtimestamp(shell.host.wall_ns() // SECOND, UTC)
        state = "T" if process.state == "hung" else "Ssl"
        pid = shell.services.journal.pid(shell.host.name, process.name)
        invocation.stdout(f"root   {pid:>7} {state:<4} {started:%b%d}    {process.name}\n")
    return 0
