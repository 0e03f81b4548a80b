"""Small programs around a command: env, printenv, usleep, sync, clear."""

from __future__ import annotations

import re
from collections.abc import Mapping

from orrery.kernel import MILLISECOND
from orrery.userland.options import ParsedOptions, UsageError
from orrery.userland.shell.inputs import Io
from orrery.userland.shell.interpreter import Shell
from orrery.userland.tools.runners import launch
from orrery.userland.tools.tool import Tool, tool


@tool("-i|--ignore-environment -u|--unset= -0|--null", diagnostics="-v|--debug", mixed=False, status=125)
async def _env(shell: Shell, given: ParsedOptions, io: Io) -> int:
    rest, values = given.rest[given.rest[:1] == ["-"]:], shell.environment()
    is_empty = "ignore-environment" in given or given.rest[:1] == ["-"]
    values = {name: value for name, value in values.items() if not is_empty and name not in given.all("unset")}
    while rest and "=" in rest[0]:
        name, _, values[name] = rest.pop(0).partition("=")
    if not rest:
        io.out("".join(f"{name}={value}" + ("\0" if "null" in given else "\n") for name, value in values.items()))
        return 0
    return await launch(shell, given, rest, io, last=True, environment=values)


@tool(status=2)
async def _printenv(shell: Shell, given: ParsedOptions, io: Io) -> int:
    if not given.rest:
        return await _env(shell, ["env"], io)
    around = shell.environment()
    io.out("".join(f"{around[name]}\n" for name in given.rest if name in around))
    return int(any(name not in around for name in given.rest))


@tool()
async def _usleep(shell: Shell, given: ParsedOptions, io: Io) -> int:
    if not re.fullmatch(r"[0-9]{1,15}", " ".join(given.rest)):
        raise UsageError("usage: usleep MICROSECONDS")
    await shell.pause(int(given.rest[0]) * 1000)
    return 0


@tool(harmless="-d|--data -f|--file-system")
async def _sync(shell: Shell, given: ParsedOptions, io: Io) -> int:
    await shell.pause(2 * MILLISECOND)
    return 0


@tool()
async def _clear(shell: Shell, given: ParsedOptions, io: Io) -> int:
    io.out("\x1b[H\x1b[J")
    return 0


ENVIRONMENT_TOOLS: Mapping[str, Tool] = {
    "env": _env, "printenv": _printenv, "usleep": _usleep, "sync": _sync, "clear": _clear,
}
