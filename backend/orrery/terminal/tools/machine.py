"""Information about a host: hostname, date, uptime, uname, ss, ps, whoami."""

from __future__ import annotations

from datetime import UTC, datetime

from orrery.kernel import SECOND, Process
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


async def ss(shell: ShellState, invocation: Invocation) -> int:
    """Listening sockets; without -l the connections of this host's processes."""
    flags = "".join(word.lstrip("-") for word in invocation.arguments if word.startswith("-"))
    listening = "l" in flags
    rows = _listeners(shell) if listening else _connections(shell)
    header = f"{'State':<7} {'Recv-Q':<6} {'Send-Q':<6} {'Local Address:Port':>22} {'Peer Address:Port':>22}"
    invocation.stdout(header + (" Process" if "p" in flags else "") + "\n")
    for state, local, peer, process in rows:
        send = 4096 if listening else 0
        owner = (
            f' users:(("{process.name}",pid={shell.services.journal.pid(shell.host.name, process.name)}))'
            if "p" in flags
            else ""
        )
        invocation.stdout(f"{state:<7} {0:<6} {send:<6} {local:>22} {peer:>22}{owner}\n")
    return 0


def _listeners(shell: ShellState) -> list[tuple[str, str, str, Process]]:
    listeners = sorted(shell.host.listeners.items())
    return [("LISTEN", f"*:{port}", "*:*", listener.process) for port, listener in listeners]


def _connections(shell: ShellState) -> list[tuple[str, str, str, Process]]:
    from orrery.node.traffic.wire import port_of

    rows = []
    for process in shell.host.processes.values():
        for end in process.ends.values():
            peer = end.peer.process
            ours, theirs = port_of(process, peer), port_of(peer, process)
            rows.append(("ESTAB", f"{shell.host.ip}:{ours}", f"{peer.host.ip}:{theirs}", process))
    return rows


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
