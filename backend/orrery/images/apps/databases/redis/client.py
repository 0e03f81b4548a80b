"""redis-cli."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

from orrery.images.apps.databases.protocol import UNRESOLVED, send
from orrery.kernel import MILLISECOND
from orrery.userland.options import ParsedOptions, UsageError
from orrery.userland.shell.context import Io, read_line
from orrery.userland.shell.interpreter import Shell
from orrery.userland.tools.tool import tool

_URL = re.compile(r"redis://(?:.*@)?([\w.-]+)(?::(\d{1,5}))?(?:/0?)?")


@tool("-h= -p= -u= -n= --raw", harmless="-a|--pass= --user= --no-auth-warning -c", mixed=False)
async def redis_cli(shell: Shell, given: ParsedOptions, io: Io) -> int:
    url = _URL.fullmatch(given.last("u", "redis://127.0.0.1"))
    if url is None or given.number("n", 0):
        raise UsageError("only database 0 is simulated; connect with -h HOST or -u redis://HOST:PORT")
    host, port = given.last("h", url[1]), given.last("p", url[2] or "6379")
    shown = _bare if io.stdin.terminal is None or "raw" in given else _typed
    if given.rest:
        return await _redis_command(shell, host, port, given.rest, io, shown)
    while (line := await read_line(io, f"{host}:{port}> ")) is not None:
        asked = [one or two or plain for one, two, plain in re.findall(r'"([^"]*)"|\'([^\']*)\'|(\S+)', line)]
        if asked[:1] in (["exit"], ["quit"]):
            break
        if asked:
            await _redis_command(shell, host, port, asked, io, shown)
    return 0


async def _redis_command(
    shell: Shell, host: str, port: str, words: list[str], io: Io, shown: Callable[[Any], str]
) -> int:
    await shell.pause(MILLISECOND)
    code, answer = await send(shell, host, port, " ".join(words), {"words": words})
    if answer is None:
        why = "Name or service not known" if code == UNRESOLVED else "Connection refused"
        io.err(f"Could not connect to Redis at {host}:{port}: {why}\n")
        return 1
    if "error" in answer:
        io.out(f"(error) {answer['error']}\n" if shown is _typed else f"{answer['error']}\n")
        return 0
    io.out(f"{shown(answer['value'])}\n")
    return 0


def _typed(value: Any) -> str:
    """Formats a reply for a terminal."""
    if isinstance(value, list):
        return "\n".join(f"{at}) {_typed(each)}" for at, each in enumerate(value, start=1)) or "(empty array)"
    if isinstance(value, dict):
        return str(value["status"])
    return "(nil)" if value is None else f"(integer) {value}" if isinstance(value, int) else f'"{value}"'


def _bare(value: Any) -> str:
    """Formats a reply for a pipe or file."""
    if isinstance(value, list):
        return "\n".join(map(_bare, value))
    return str(value["status"]) if isinstance(value, dict) else "" if value is None else str(value)
