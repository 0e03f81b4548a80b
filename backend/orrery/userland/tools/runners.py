"""Programs that run another command: timeout, xargs, watch and similar ones."""

from __future__ import annotations

import re
from collections.abc import Mapping
from itertools import dropwhile
from typing import TYPE_CHECKING

from orrery.kernel import SECOND, TimeoutExpired, timeout
from orrery.userland.shell.builtins import sleep_ns
from orrery.userland.shell.context import Io
from orrery.userland.shell.flow import NotFound
from orrery.userland.system.clock import shown_time
from orrery.userland.system.hardware import list_text
from orrery.userland.system.memory import check_size
from orrery.userland.tools.tool import Tool

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell


async def _runner(shell: Shell, words: list[str], io: Io) -> int:
    """``nohup``, ``nice`` and similar: runs another command."""
    rest = words[1:]
    while rest and (rest[0].startswith("-") or rest[0].isdecimal()):
        rest = rest[1:]
    return await shell.dispatch(rest, io, last=True) if rest else 125


async def _taskset(shell: Shell, words: list[str], io: Io) -> int:
    """``taskset -p PID`` prints the CPUs that the container may use, with ``-c`` as a list. They cannot be changed."""
    flags = "".join(word[1:] for word in words[1:-1] if word.startswith("-") and not word.startswith("--"))
    if "p" not in flags or not words[-1].isdecimal() or not all(word.startswith("-") for word in words[1:-1]):
        return await _runner(shell, words, io)
    cpus = shell.context.cpuset() or range(shell.context.hardware.cpus)
    shown = f"list: {list_text(cpus)}" if "c" in flags else f"mask: {sum(1 << cpu for cpu in cpus):x}"
    io.out(f"pid {words[-1]}'s current affinity {shown}\n")
    return 0


async def _sudo(shell: Shell, words: list[str], io: Io) -> int:
    """Runs another command as the same user: on the machines, that is root."""
    rest = [*dropwhile(lambda word: word.startswith("-"), words[1:])]
    try:
        return await shell.dispatch(rest, io, last=False) if rest else await shell.dispatch(["bash"], io, last=False)
    except NotFound:
        io.err(f"sudo: {rest[0]}: command not found\n")
        return 1


async def _time(shell: Shell, words: list[str], io: Io) -> int:
    """Prints how long another command has taken. Its CPU time is not known."""
    began_ns = shell.context.kernel.now_ns
    status = await shell.dispatch(words[1:], io, last=False) if len(words) > 1 else 0
    await shell.settle()
    minutes, rest_ns = divmod(shell.context.kernel.now_ns - began_ns, 60 * SECOND)
    io.err(f"real\t{minutes}m {rest_ns / SECOND:.2f}s\n")
    return status


async def _timeout(shell: Shell, words: list[str], io: Io) -> int:
    """Ends another command when its time is up."""
    rest = words[1:]
    while rest and rest[0].startswith("-"):
        rest = rest[2:] if rest[0] in ("-s", "-k") else rest[1:]
    try:
        duration_ns = sleep_ns(rest[:1])
    except ValueError as error:
        io.err(f"timeout: {error}\n")
        return 125
    if len(rest) < 2:
        io.err("timeout: missing operand\n")
        return 125
    if not duration_ns:
        return await shell.dispatch(rest[1:], io, last=True)
    limit = timeout(shell.context.kernel, duration_ns)
    try:
        with limit:
            return await shell.dispatch(rest[1:], io, last=False)
    except TimeoutExpired:
        if not limit.expired:
            raise
        return 124


async def _xargs(shell: Shell, words: list[str], io: Io) -> int:
    """``-n 2``: so many arguments each time; ``-I {}``: replaces {} by each line."""
    rest, size, mark = words[1:], 1000, ""
    while rest and rest[0].startswith("-"):
        flag, rest = rest[0], rest[1:]
        if flag[1:2] in ("n", "I", "P", "L", "d"):
            value, rest = (flag[2:], rest) if flag[2:] else (rest[0] if rest else "", rest[1:])
            size = max(1, int(value)) if flag[1] == "n" and value.isdecimal() else size
            mark = value if flag[1] == "I" else mark
        elif flag[1:2] == "i":
            mark = flag[2:] or "{}"
    text, status, command = await io.stdin.rest(), 0, rest or ["echo"]
    if mark:
        lines = [line.strip() for line in text.splitlines() if line.strip()][:1000]
        marks = sum(word.count(mark) for word in command)
        check_size(sum(marks * len(line) + sum(map(len, command)) for line in lines))
        calls = [[word.replace(mark, line) for word in command] for line in lines]
    else:
        given = text.replace("\0", " ").split()[:1000]
        calls = [[*command, *given[begin:begin + size]] for begin in range(0, len(given), size)]
    for call in calls:
        status = await shell.dispatch(call, io, last=False)
    return status


async def _watch(shell: Shell, words: list[str], io: Io) -> int:
    """Repeats a command, every two seconds unless ``-n`` says otherwise."""
    rest, every_s = words[1:], 2
    while rest and rest[0].startswith("-"):
        flag = rest.pop(0)
        if flag == "-n" and rest:
            every_s = int(rest[0]) if re.fullmatch(r"\d{1,6}", rest[0]) else 2
            rest = rest[1:]
    while rest:
        io.out(f"Every {every_s}.0s: {' '.join(rest)}\t{shown_time(shell.context.wall_ns())}\n\n")
        await shell.dispatch(["sh", "-c", " ".join(rest)], io, last=False)
        await shell.pause(max(1, every_s) * SECOND)
    io.err("Usage: watch [-n SEC] PROG ARGS\n")
    return 1


RUNNERS: Mapping[str, Tool] = {
    **dict.fromkeys(("nice", "nohup", "ionice", "setsid", "stdbuf"), _runner), "taskset": _taskset, "sudo": _sudo,
    "time": _time, "timeout": _timeout, "watch": _watch, "xargs": _xargs,
}
