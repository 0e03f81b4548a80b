"""ps, kill and similar programs."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from orrery.userland.files.users import user_name
from orrery.userland.shell.builtins import date
from orrery.userland.shell.context import Context, Io, VisibleProcess
from orrery.userland.tools.tool import Tool, prints

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

_KIB, _PAGE = 1024, 4096
_SIGNALS = {"15": "TERM", "2": "INT", "3": "QUIT", "9": "KILL", "1": "HUP"}


def _ps(shell: Shell, words: list[str]) -> str:
    """All processes that the container can see, and itself, as busybox or (with more columns) procps prints them."""
    context, seen = shell.context, shell.context.processes()
    last = max((each.pid for each in seen), default=0)
    every = [*seen, VisibleProcess(last + 6, context.files.user.uid, 0, " ".join(words), started_ns=context.wall_ns())]
    if context.image.base == "busybox" or not context.image.described:
        return "PID   USER     TIME  COMMAND\n" + "".join(
            f"{each.pid:5} {owner(context, each)} {clock(each.cpu_s)} {each.command}\n" for each in every
        )
    flags = "".join(words[1:])
    if "u" in flags and "-u" not in flags:
        return "USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND\n" + "".join(
            _with_memory(context, each) for each in every
        )
    if "f" in flags and "l" in flags and "--" not in flags:
        return "F S UID          PID    PPID  C PRI  NI ADDR SZ WCHAN  STIME TTY          TIME CMD\n" + "".join(
            f"4 S {owner(context, each)} {each.pid:7} {0:7}  0  80   0 - {each.memory_bytes // _PAGE:5} -      "
            f"{date(each.started_ns, ['+%H:%M'])} ?        {_long_clock(each.cpu_s)} {each.command}\n" for each in every
        )
    if "f" in flags:
        return "UID          PID    PPID  C STIME TTY          TIME CMD\n" + "".join(
            f"{owner(context, each)} {each.pid:7} {0:7}  0 {date(each.started_ns, ['+%H:%M'])} ?        "
            f"{_long_clock(each.cpu_s)} {each.command}\n" for each in every
        )
    if "x" in flags:
        return "    PID TTY      STAT   TIME COMMAND\n" + "".join(
            f"{each.pid:7} ?        Ss   {clock(each.cpu_s):>6} {each.command}\n" for each in every
        )
    return "    PID TTY          TIME CMD\n" + "".join(
        f"{each.pid:7} ?        {_long_clock(each.cpu_s)} {_name(each)}\n" for each in every
    )


def _with_memory(context: Context, each: VisibleProcess) -> str:
    total, now_ns = context.hardware.memory_bytes, context.wall_ns()
    age_s = max(1, (now_ns - each.started_ns) // 1_000_000_000)
    cpu, memory = min(100, 100 * each.cpu_s / age_s), 100 * each.memory_bytes / max(1, total)
    size = each.memory_bytes // _KIB or 3840
    return (
        f"{owner(context, each)} {each.pid:7} {cpu:4.1f} {memory:4.1f} {size * 3:6} {size:5} ?        Ss   "
        f"{date(each.started_ns, ['+%H:%M'])} {clock(each.cpu_s):>6} {each.command}\n"
    )


def owner(context: Context, process: VisibleProcess) -> str:
    """The user's name, as a column."""
    return f"{user_name(context.files, process.uid):<8}"


def clock(seconds: int) -> str:
    """Minutes and seconds."""
    return f"{seconds // 60}:{seconds % 60:02}"


def _long_clock(seconds: int) -> str:
    return f"{seconds // 3600:02}:{seconds // 60 % 60:02}:{seconds % 60:02}"


def _name(process: VisibleProcess) -> str:
    """The program's name."""
    return process.command.partition(" ")[0].rpartition("/")[2].rstrip(":")


async def _kill(shell: Shell, words: list[str], io: Io) -> int:
    """kill, killall, pkill: signal processes by number or name."""
    context, status = shell.context, 0
    signal = next((word[1:].removeprefix("SIG") for word in words[1:] if word.startswith("-")), "TERM")
    for wanted in [word for word in words[1:] if not word.startswith("-")]:
        found = [each for each in context.processes() if wanted in (str(each.pid), _name(each))]
        if not found:
            io.err(f"{words[0]}: " + (f"can't kill pid {wanted}: No such process\n" if wanted.isdecimal()
                                      else f"{wanted}: no process found\n"))
            status = 1
        for process in found:
            if context.files.user.uid != process.uid and not context.files.user.can("KILL"):
                io.err(f"{words[0]}: can't kill pid {process.pid}: Operation not permitted\n")
                status = 1
            elif signal != "0":
                context.signal(_SIGNALS.get(signal, signal), process.pid)
    return status


async def _pidof(shell: Shell, words: list[str], io: Io) -> int:
    """pidof and pgrep."""
    found = [str(each.pid) for each in shell.context.processes() if _name(each) in words[1:]]
    found = found[:1] if "-o" in words else found[-1:] if "-n" in words else found  # the oldest, the newest
    separator = " " if words[0].endswith("pidof") else "\n"
    io.out(f"{separator.join(found)}\n" if found else "")
    return int(not found)


PROCESS_TOOLS: Mapping[str, Tool] = {
    "kill": _kill, "killall": _kill, "pgrep": _pidof, "pidof": _pidof, "pkill": _kill, "ps": prints(_ps),
}
