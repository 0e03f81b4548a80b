"""What a server does for a request: it asks another server, or runs a script."""

from __future__ import annotations

from orrery.kernel import Process
from orrery.node.containerd.inside import context, execute, run_script
from orrery.node.containerd.machine import Machine, Running
from orrery.userland.http import SCRIPT
from orrery.userland.program import Execution
from orrery.userland.shell.inputs import Io, LineInput
from orrery.userland.shell.interpreter import Shell
from orrery.userland.system.memory import MAX_HELD, FirstOutput
from orrery.userland.tools.network.table import NETWORK_TOOLS

MOST_NESTED = 20


async def run_errand(machine: Machine, server: Running, command: tuple[str, ...]) -> str | None:
    """The output of a network tool or a command of the server's machine, run in its container; None if it fails."""
    printed = FirstOutput(MAX_HELD)
    if command[0] == SCRIPT:
        code = await run_script(machine, server, command[1], printed)
    elif command[0] in NETWORK_TOOLS:
        shell = Shell(context(machine, server), {})
        code = await NETWORK_TOOLS[command[0]](shell, [*command], Io(printed, len, LineInput()))
    else:
        code = await execute(machine, server, command[0], command[1:], printed, len)
    return None if code else printed.text


async def run_calls(
    machine: Machine, server: Running, command: tuple[str, ...], client: Process, depths: dict[str, int]
) -> str | None:
    """Like `run_errand`, for an image's `calls`. `depths`: by process, how many such calls have led to it."""
    depth, printed = depths.get(client.id, 0) + 1, FirstOutput(MAX_HELD)
    if depth > MOST_NESTED:
        return f"this request was passed on {MOST_NESTED} times: the calls may go round in a circle\n"

    async def counted(execution: Execution) -> int:
        depths[execution.process.id] = depth
        try:
            return await machine.commands[command[0]](execution)
        finally:
            depths.pop(execution.process.id, None)

    code = await execute(machine, server, command[0], command[1:], printed, len, command=counted)
    return None if code else printed.text
