"""What a server does for a request: it asks another server, or runs a script."""

from __future__ import annotations

from orrery.node.containerd.inside import execute, run_script
from orrery.node.containerd.machine import Machine, Running
from orrery.node.traffic.pages import SCRIPT


async def run_errand(machine: Machine, server: Running, command: tuple[str, ...]) -> str | None:
    """The output of a command of the server's machine, run in its container; None if it fails."""
    printed: list[str] = []
    if command[0] == SCRIPT:
        code = await run_script(machine, server, command[1], printed.append)
    else:
        code = await execute(machine, server, command[0], command[1:], printed.append, len)
    return None if code else "".join(printed)
