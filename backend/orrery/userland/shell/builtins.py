"""The shell's built-in commands."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Awaitable, Callable, Mapping
from shlex import quote
from typing import TYPE_CHECKING

from orrery.kernel import SECOND
from orrery.userland.shell.arithmetic import result_of
from orrery.userland.shell.conditions import Comparison, holds
from orrery.userland.shell.context import Io
from orrery.userland.shell.escapes import unescaped
from orrery.userland.shell.expansion import matches
from orrery.userland.shell.flow import Break, NotFound, Return, ShellExit
from orrery.userland.system.memory import check_size
from orrery.userland.tools.text.patterns import MAX_LINE, compile_pattern

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

Builtin = Callable[["Shell", list[str], Io], Awaitable[int]]

_UNITS_S = {"": 1, "s": 1, "m": 60, "h": 3600, "d": 86400}
_SPAN = re.compile(r"(\d{0,12})(?:\.(\d*))?([smhd]?)")
_LIMITS = {
    "c": ("core file size", "unlimited"), "f": ("file size", "unlimited"), "l": ("max locked memory", "8192"),
    "n": ("open files", "1048576"), "s": ("stack size", "8192"), "t": ("cpu time", "unlimited"),
    "u": ("max user processes", "unlimited"), "v": ("virtual memory", "unlimited"),
}
_FORMAT = re.compile(r"%([-0 +]*\d{0,3}(?:\.\d{1,3})?)([sdifuxcbq%])")
WIDEST = 10_000


def sleep_ns(arguments: list[str]) -> int | None:
    """How long ``sleep`` takes; None: for ever. Raises ValueError for invalid arguments."""
    total_ns = 0
    for argument in arguments:
        if argument.lower() in ("inf", "infinity"):
            return None
        match = _SPAN.fullmatch(argument)
        if match is None or not (match[1] or match[2]):
            raise ValueError(f"invalid time interval '{argument}'")
        amount_ns = int(match[1] or 0) * SECOND + int(((match[2] or "") + "0" * 9)[:9])
        total_ns += amount_ns * _UNITS_S[match[3]]
    return total_ns


async def _echo(shell: Shell, arguments: list[str], io: Io) -> int:
    """dash knows only ``-n``, and always replaces escapes."""
    newline, escapes = True, shell.is_dash
    while arguments and re.fullmatch(r"-n" if shell.is_dash else r"-[neE]+", arguments[0]):
        newline, escapes = newline and "n" not in arguments[0], escapes or "e" in arguments[0]
        arguments = arguments[1:]
    text = " ".join(arguments)
    io.out((unescaped(text) if escapes else text) + "\n" * newline)
    return 0


async def _printf(shell: Shell, arguments: list[str], io: Io) -> int:
    if not arguments:
        io.err("printf: usage: printf format [arguments]\n")
        return 2
    form, left = unescaped(arguments[0]), arguments[1:]
    padding = 0

    def one(found: re.Match[str]) -> str:
        nonlocal padding
        width, kind = found[1], found[2]
        padding += sum(map(int, re.findall(r"\d+", width)))
        check_size(padding)
        if kind == "%":
            return "%"
        value = left.pop(0) if left else ""
        if kind in "difux":
            number = float(value) if re.fullmatch(r"-?\d{1,18}(\.\d*)?", value) else 0.0
            return f"%{width}{kind}" % (number if kind == "f" else int(number))
        value = unescaped(value) if kind == "b" else value[:1] if kind == "c" else value
        return f"%{width}s" % value

    text = _FORMAT.sub(one, form)
    while left and _FORMAT.search(form) and len(text) < WIDEST:
        text += _FORMAT.sub(one, form)
    io.out(text)
    return 0


async def _sleep(shell: Shell, arguments: list[str], io: Io) -> int:
    try:
        if not arguments:
            raise ValueError("missing operand")
        duration_ns = sleep_ns(arguments)
    except ValueError as error:
        io.err(f"sleep: {error}\n")
        return 1
    await shell.pause(duration_ns)
    return 0


async def _test(shell: Shell, arguments: list[str], io: Io) -> int:
    return _condition(shell, arguments, io, None)


async def _bracket(shell: Shell, arguments: list[str], io: Io) -> int:
    if arguments[-1:] != ["]"]:
        io.err(f"{shell.name}: [: missing ]\n")
        return 2
    return _condition(shell, arguments[:-1], io, None)


class _InBrackets:
    """How ``[[`` compares."""

    def __init__(self, shell: Shell) -> None:
        self._shell = shell

    def fits(self, text: str, pattern: str) -> bool:
        return matches(text, pattern)

    def finds(self, text: str, pattern: str) -> bool:
        compiled = compile_pattern(pattern, extended=True, fixed=False, ignore_case=False, whole_word=False)
        found = compiled.search(text[:MAX_LINE])
        groups = found.groups() if found else ()
        self._shell.arrays["BASH_REMATCH"] = [] if found is None else [found[0], *(each or "" for each in groups)]
        return found is not None

    def number(self, text: str) -> int:
        return result_of(text, self._shell.variables)


async def _brackets(shell: Shell, arguments: list[str], io: Io) -> int:
    return _condition(shell, arguments[:-1], io, _InBrackets(shell))


def _condition(shell: Shell, words: list[str], io: Io, inside: Comparison | None) -> int:
    try:
        return int(not holds(words[:100], shell.context.files, shell.path, inside))
    except ValueError as error:
        io.err(f"{shell.name}: {error}\n")
        return 2


async def _true(shell: Shell, arguments: list[str], io: Io) -> int:
    return 0


async def _false(shell: Shell, arguments: list[str], io: Io) -> int:
    return 1


def _number(arguments: list[str], otherwise: int) -> int:
    return int(arguments[0]) if arguments and arguments[0].lstrip("-").isdecimal() else otherwise


async def _exit(shell: Shell, arguments: list[str], io: Io) -> int:
    raise ShellExit(_number(arguments, shell.status))


async def _return(shell: Shell, arguments: list[str], io: Io) -> int:
    raise Return(_number(arguments, shell.status))


async def _break(shell: Shell, arguments: list[str], io: Io) -> int:
    raise Break(_number(arguments, 1))


async def _continue(shell: Shell, arguments: list[str], io: Io) -> int:
    raise Break(_number(arguments, 1), again=True)


async def _cd(shell: Shell, arguments: list[str], io: Io) -> int:
    if arguments == ["-"]:
        arguments = [shell.variables.get("OLDPWD", shell.directory)]
        io.out(f"{arguments[0]}\n")
    wanted = shell.path(arguments[0] if arguments else shell.variables.get("HOME", "/"))
    if not shell.context.files.is_folder(wanted):
        io.err(f"{shell.name}: cd: can't cd to {arguments[0]}: No such file or directory\n")
        return 2
    shell.variables["OLDPWD"], shell.directory = shell.directory, posixpath.normpath(wanted)
    shell.variables["PWD"] = shell.directory
    return 0


async def _pwd(shell: Shell, arguments: list[str], io: Io) -> int:
    io.out(f"{shell.directory}\n")
    return 0


async def _export(shell: Shell, arguments: list[str], io: Io) -> int:
    """Without arguments or with ``-p``: prints what is exported, as bash or other shells do."""
    if not [each for each in arguments if each != "-p"]:
        begin, quote = ("declare -x", '"') if shell.name == "bash" else ("export", "'")
        lines = (f"{begin} {name}={quote}{value}{quote}\n" for name, value in sorted(shell.environment().items()))
        io.out("".join(lines))
        return 0
    for each in arguments:
        name, equals, value = each.partition("=")
        if equals:
            shell.variables[name] = value
        shell.exported[name] = None
    return 0


async def _alias(shell: Shell, arguments: list[str], io: Io) -> int:
    shell.aliases |= dict(each.partition("=")[::2] for each in arguments)
    io.out("".join(f"alias {name}='{text}'\n" for name, text in shell.aliases.items() if not arguments))
    return 0


async def _local(shell: Shell, arguments: list[str], io: Io) -> int:
    for each in arguments:
        name, equals, value = each.partition("=")
        if equals or name not in shell.variables:
            shell.variables[name] = value
    return 0


async def _unset(shell: Shell, arguments: list[str], io: Io) -> int:
    for name in arguments:
        shell.variables.pop(name, None)
        shell.arrays.pop(name, None)
    return 0


async def _set(shell: Shell, arguments: list[str], io: Io) -> int:
    if not arguments:
        io.out("".join(f"{name}={quote(value)}\n" for name, value in sorted(shell.variables.items())))
    while arguments and arguments[0][:1] in ("-", "+") and arguments[0] != "--":
        if "e" in arguments[0]:
            shell.stops_on_error = arguments[0][0] == "-"
        arguments = arguments[2:] if arguments[0].endswith("o") else arguments[1:]
    if arguments:
        shell.arguments = arguments[1:] if arguments[0] == "--" else arguments
    return 0


async def _ulimit(shell: Shell, arguments: list[str], io: Io) -> int:
    """``ulimit [-n|-u|...]`` tells a limit; nothing changes one."""
    asked = next(iter(arguments), "-f")
    if asked == "-a":
        io.out("".join(f"{title:<32} (-{letter}) {value}\n" for letter, (title, value) in _LIMITS.items()))
    elif len(arguments) < 2:
        io.out(f"{_LIMITS.get(asked[-1:], ('', 'unlimited'))[1]}\n")
    return 0


async def _shift(shell: Shell, arguments: list[str], io: Io) -> int:
    count = _number(arguments, 1)
    if count > len(shell.arguments):
        return 1
    shell.arguments = shell.arguments[count:]
    return 0


async def _read(shell: Shell, arguments: list[str], io: Io) -> int:
    names = [each for each in arguments if not each.startswith("-")] or ["REPLY"]
    line = await io.stdin.line()
    pieces = (line or "").split(None, len(names) - 1)
    for place, name in enumerate(names):
        shell.variables[name] = pieces[place] if place < len(pieces) else ""
    return int(line is None)


async def _trap(shell: Shell, arguments: list[str], io: Io) -> int:
    names = {"0": "EXIT", "1": "HUP", "2": "INT", "3": "QUIT", "10": "USR1", "12": "USR2", "15": "TERM"}
    for signal in arguments[1:]:
        name = names.get(signal, signal.removeprefix("SIG"))
        if arguments[0] == "-":
            shell.traps.pop(name, None)
        else:
            shell.traps[name] = arguments[0]
    return 0


async def _wait(shell: Shell, arguments: list[str], io: Io) -> int:
    """Waits until all background jobs are done, or a signal arrives."""
    while any(not job.done for job in shell.context.tasks) and not shell.is_signalled:
        await shell.settle()
        shell.woken.clear()
        await shell.woken.wait()
    return 0


async def _eval(shell: Shell, arguments: list[str], io: Io) -> int:
    return await shell.include(" ".join(arguments), io)


async def _source(shell: Shell, arguments: list[str], io: Io) -> int:
    text = shell.context.files.read(shell.path(arguments[0])) if arguments else None
    if text is None:
        io.err(f"{shell.name}: .: can't open '{' '.join(arguments[:1])}': No such file or directory\n")
        return 0 if shell.context.assumes else 2
    return await shell.include(text, io)


async def _exec(shell: Shell, arguments: list[str], io: Io) -> int:
    if not arguments:
        return 0
    shell.replace_with(arguments)
    try:
        raise ShellExit(await shell.dispatch(arguments, io, last=True))
    except NotFound:
        io.err(f"{shell.name}: exec: {arguments[0]}: not found\n")
        raise ShellExit(127) from None


async def _command(shell: Shell, arguments: list[str], io: Io) -> int:
    if arguments[:1] in (["-v"], ["-V"]):
        found = arguments[1:2] and shell.has(arguments[1])
        if found:
            io.out(f"{arguments[1]}\n")
        return 0 if found else 127
    return await shell.dispatch(arguments, io, last=False) if arguments else 0


async def _type(shell: Shell, arguments: list[str], io: Io) -> int:
    for name in arguments:
        what = " is a shell builtin" if name in BUILTINS else "" if shell.has(name) else ": not found"
        io.out(f"{name}{what}\n")
    return int(not all(map(shell.has, arguments))) * 127


BUILTINS: Mapping[str, Builtin] = {
    "echo": _echo, "printf": _printf, "sleep": _sleep, "test": _test, "[": _bracket, "[[": _brackets, ":": _true,
    "true": _true, "false": _false, "exit": _exit, "return": _return, "break": _break, "continue": _continue, "cd": _cd,
    "pwd": _pwd, "export": _export, "readonly": _export, "local": _local, "declare": _local, "unset": _unset,
    "set": _set, "shift": _shift, "read": _read, "trap": _trap, "wait": _wait, "eval": _eval, ".": _source,
    "source": _source, "exec": _exec, "command": _command, "type": _type, "umask": _true, "ulimit": _ulimit,
    "shopt": _true, "alias": _alias, "complete": _true,
}

PROGRAMS = ("echo", "printf", "sleep", "test", "[", "true", "false", "pwd")
"""Those that are programs of their own as well."""
