"""What a server does for a request: it asks another server, or runs a script."""

from __future__ import annotations

from orrery.node.containerd.inside import execute, run_script
from orrery.node.containerd.machine import Machine, Running
from orrery.userland.http import SCRIPT
from orrery.userland.system.memory import MAX_HELD, FirstOutput


async def run_errand(machine: Machine, server: Running, command: tuple[str, ...]) -> str | None:
    """The output of a command of the server's machine, run in its container; None if it fails."""
    printed = FirstOutput(MAX_HELD)
    if command[0] == SCRIPT:
        code = await run_script(machine, server, command[1], printed)
    else:
        code = await execute(machine, server, command[0], command[1:], printed, len)
    return None if code else printed.text
