"""Programs that run another command: timeout, xargs, watch and similar ones."""

from __future__ import annotations

import re
import shlex
from collections.abc import Mapping
from dataclasses import replace

from orrery.kernel import SECOND, TimeoutExpired, timeout
from orrery.userland.options import ParsedOptions, UsageError
from orrery.userland.shell.builtins import sleep_ns
from orrery.userland.shell.context import Io
from orrery.userland.shell.escapes import unescaped
from orrery.userland.shell.flow import KILLED, NotFound, ShellExit
from orrery.userland.shell.inputs import LineInput, TerminalOutput
from orrery.userland.shell.interpreter import Shell
from orrery.userland.shell.signals import signal_named
from orrery.userland.system.clock import shown_time
from orrery.userland.system.hardware import list_text, parse_list
from orrery.userland.system.memory import check_size
from orrery.userland.tools.system.switching import gosu
from orrery.userland.tools.tool import Tool, tool

MAX_WATCHED = 32 << 10  # characters; a screen shows fewer
_QUOTED = re.compile(r"""'[^']*'|"[^"]*"|\\.""")
_CPU_LIST = r"\d{1,3}(-\d{1,3})?(,\d{1,3}(-\d{1,3})?){0,255}"


async def launch(
    shell: Shell, given: ParsedOptions, command: list[str], io: Io, *, last: bool = False,
    environment: Mapping[str, str] | None = None,
) -> int:
    """Runs a program for a tool, without the shell's functions and private variables. Raises UsageError."""
    if not command:
        raise UsageError("missing operand")
    other = shell.for_program(command)
    other.depth = shell.depth
    if environment is not None:
        other.variables, other.exported = dict(environment), dict.fromkeys(environment)
    try:
        return await shell.supervise(other, other.dispatch(command, io, last=last))
    except NotFound:
        is_sudo = given.command == "sudo"
        io.err(f"{given.command}: {command[0]}: {'command not found' if is_sudo else 'No such file or directory'}\n")
        return 1 if is_sudo else 127
    except ShellExit as end:
        return end.code
    finally:
        shell.spend_with(other)


async def _runner(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """``nohup``, ``nice`` and similar. Simulated programs have no priorities and no buffers."""
    return await launch(shell, given, given.rest, io, last=True)


@tool("-p|--pid -c|--cpu-list", mixed=False)
async def _taskset(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """A command sees only the chosen CPUs, but may use as much CPU time as before."""
    cpus, wanted = shell.context.cpuset() or range(shell.context.hardware.cpus), "".join(given.rest[:1])
    if "pid" not in given:
        if not re.fullmatch(_CPU_LIST if "cpu-list" in given else r"(0x)?[\da-fA-F]{1,256}", wanted, re.ASCII):
            raise UsageError(f"failed to parse CPU {'list' if 'cpu-list' in given else 'mask'}: {wanted}")
        mask = sum(1 << cpu for cpu in parse_list(wanted)) if "cpu-list" in given else int(wanted, 16)
        if not (chosen := [cpu for cpu in cpus if mask >> cpu & 1]):
            raise UsageError("failed to set affinity: Invalid argument")
        other = shell.within(replace(shell.context, cpuset=lambda: chosen, directory=shell.directory))
        other.status = await shell.supervise(other, launch(other, given, given.rest[1:], io, last=True))
        shell.spend_with(other)
        return other.status
    if len(given.rest) != 1:
        raise UsageError("changing the CPUs of a process is not simulated; taskset -p PID prints them")
    shown = f"list: {list_text(cpus)}" if "cpu-list" in given else f"mask: {sum(1 << cpu for cpu in cpus):x}"
    io.out(f"pid {given.rest[0]}'s current affinity {shown}\n")
    return 0


@tool("-i|--login -s|--shell -u|--user=", harmless="-n|--non-interactive -E|--preserve-env -H|--set-home", mixed=False)
async def _sudo(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """It gives no rights, because on the machines everybody is root. It keeps the environment."""
    rest, environment = given.rest, shell.environment()
    while rest and re.match(r"\w+=", rest[0]):
        name, _, environment[name] = rest.pop(0).partition("=")
    if "login" in given or "shell" in given:
        shell, rest = shell.copy(), rest or ["bash"]
        shell.directory = environment.get("HOME", "/") if "login" in given else shell.directory
    if given.last("user", "root") != "root":
        return await gosu(shell, ["sudo", given.last("user"), *rest], io)
    return await launch(shell, given, rest, io, environment=environment)


@tool("-p", mixed=False)
async def _time(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """Prints how long another command has taken. Its CPU time is not known."""
    began_ns = shell.context.kernel.now_ns
    status = await shell.dispatch(given.rest, io, last=False) if given.rest else 0
    await shell.settle()
    took_s = (shell.context.kernel.now_ns - began_ns) / SECOND
    io.err(f"real {took_s:.2f}\n" if "p" in given else f"real\t{took_s // 60:.0f}m {took_s % 60:.2f}s\n")
    return status


def _duration_ns(words: list[str]) -> int | None:
    try:
        return sleep_ns(words)
    except ValueError as error:
        raise UsageError(str(error)) from None


@tool("-s|--signal= --preserve-status", harmless="-k|--kill-after= --foreground", diagnostics="-v|--verbose",
      mixed=False, status=125)
async def _timeout(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """Ends another command when its time is up, without running its traps."""
    _duration_ns(given.all("kill-after"))
    code = 128 + signal_named(given.last("signal", "TERM"))[1]
    if not (duration_ns := _duration_ns(given.rest[:1])):
        return await launch(shell, given, given.rest[1:], io, last=True)
    limit = timeout(shell.context.kernel, duration_ns)
    try:
        with limit:
            return await launch(shell, given, given.rest[1:], io)
    except TimeoutExpired:
        if not limit.expired:
            raise
        return code if code == KILLED or "preserve-status" in given or shell.context.image.base == "busybox" else 124


@tool("-0|--null -d|--delimiter= -I= -i|--replace[=] -L= -n|--max-args= -r|--no-run-if-empty -t|--verbose "
      "-P|--max-procs=", mixed=False)
async def _xargs(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """Its commands run one after the other."""
    text, command, status = await io.stdin.rest(), given.rest or ["echo"], 0
    mark = given.last("I") or (given.last("replace") or "{}") * ("replace" in given)
    if end := "\0" if "null" in given else unescaped(given.last("delimiter")):
        lines = [[item] for item in text.removesuffix(end).split(end) if text]
    else:
        lines = [words for line in text.split("\n") if (words := _arguments(line, whole=bool(mark)))]
    if mark:
        marks = sum(word.count(mark) for word in command)
        check_size(sum(marks * len(line[0]) + sum(map(len, command)) for line in lines))
        calls = [[word.replace(mark, line[0]) for word in command] for line in lines]
    else:
        items = lines if "L" in given else [[word] for line in lines for word in line]
        size = max(1, given.number("L" if "L" in given else "max-args", len(items)))
        places = range(0, len(items) or "no-run-if-empty" not in given, size)
        check_size(len(places) * len(command))
        calls = [[*command, *(word for item in items[at:at + size] for word in item)] for at in places]
    if given.number("max-procs", 1) != 1 and calls[1:]:
        raise UsageError("running commands at the same time is not simulated; leave out -P, or use & in a loop")
    for call in calls:
        io.err(f"{shlex.join(call)}\n" * ("verbose" in given))
        await shell.tick()
        if (code := await launch(shell, given, call, io._replace(stdin=LineInput()))) == 255:
            io.err(f"xargs: {call[0]}: exited with status 255; aborting\n")
            return 124
        if code == 127 and not shell.has(call[0]):
            return code
        status = 123 if code else status
    return status


def _arguments(line: str, *, whole: bool) -> list[str]:
    """The words of a line of xargs' input. Raises UsageError."""
    if re.search("['\"]", _QUOTED.sub("", line)):
        raise UsageError("unmatched quote; by default quotes are special to xargs unless you use -0")
    words = [line.lstrip()] if whole else re.findall(rf"(?:{_QUOTED.pattern}|\S)++", line)
    return [_QUOTED.sub(lambda at: at[0][1:] if at[0][0] == "\\" else at[0][1:-1], word) for word in words if word]


@tool("-n|--interval= -t|--no-title -x|--exec", harmless="-c|--color", mixed=False)
async def _watch(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """Repeats a command. In the page's terminal each result replaces the one before; elsewhere it follows it."""
    every_ns, line = max(SECOND // 2, _duration_ns([given.last("interval", "2")]) or 0), " ".join(given.rest)
    screen, shown = io.out if isinstance(io.out, TerminalOutput) else None, list[str]()

    def keep(text: str) -> None:
        if sum(map(len, shown)) < MAX_WATCHED:
            shown.append(text)

    if screen is not None:
        io = io._replace(out=keep, err=keep if io.err is screen else io.err)
    while given.rest:
        if "no-title" not in given:
            io.out(f"Every {every_ns / SECOND:.1f}s: {line}\t{shown_time(shell.context.wall_ns())}\n\n")
        await launch(shell, given, given.rest if "exec" in given else ["sh", "-c", line], io)
        if screen is not None:
            screen.show("redraw", "".join(shown))
            shown.clear()
        await shell.pause(every_ns)
    raise UsageError("usage: watch [-n SECONDS] COMMAND")


_OPTIONS = {"nice": "-n|--adjustment=", "nohup": "", "ionice": "-c= -n=", "setsid": "-w", "stdbuf": "-i= -o= -e="}
RUNNERS: Mapping[str, Tool] = {
    **{name: tool(harmless=options, mixed=False, status=125)(_runner) for name, options in _OPTIONS.items()},
    "taskset": _taskset, "sudo": _sudo, "time": _time, "timeout": _timeout, "watch": _watch, "xargs": _xargs,
}
