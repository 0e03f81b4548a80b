"""The shell's built-in commands. They raise UsageError (status 2) and ShellError (status 1)."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Mapping
from dataclasses import replace

from orrery.kernel import SECOND
from orrery.userland.options import OptionSyntax, UsageError, missing_output
from orrery.userland.shell.arithmetic import result_of
from orrery.userland.shell.conditions import holds
from orrery.userland.shell.context import Io, Tool
from orrery.userland.shell.expansion import quoted
from orrery.userland.shell.flow import Abort, Break, NotFound, Return, ShellError, ShellExit
from orrery.userland.shell.interpreter import Shell
from orrery.userland.shell.printing import echo, printf
from orrery.userland.shell.scope import SET_OPTIONS
from orrery.userland.shell.signals import SIGNAL_BUILTINS
from orrery.userland.shell.variables import VARIABLE_BUILTINS

_UNITS_S = {"": 1, "s": 1, "m": 60, "h": 3600, "d": 86400}
_SPAN = re.compile(r"(\d{0,12})(?:\.(\d*))?([smhd]?)")
_LIMITS = {
    "c": ("core file size", "unlimited"), "f": ("file size", "unlimited"), "l": ("max locked memory", "8192"),
    "n": ("open files", "1048576"), "s": ("stack size", "8192"), "t": ("cpu time", "unlimited"),
    "u": ("max user processes", "unlimited"), "v": ("virtual memory", "unlimited"),
}
_SHOPT = ("nullglob", "dotglob", "expand_aliases", "inherit_errexit")
_KEYWORDS = ("if", "for", "while", "until", "case", "function", "[[")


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


async def _sleep(shell: Shell, words: list[str], io: Io) -> int:
    try:
        if not words[1:]:
            raise ValueError("missing operand")
        duration_ns = sleep_ns(words[1:])
    except ValueError as error:
        io.err(f"sleep: {error}\n")
        return 1
    await shell.pause(duration_ns)
    return 0


async def _test(shell: Shell, words: list[str], io: Io) -> int:
    if words[0].endswith("[") and words[-1] != "]":
        raise UsageError("missing ]")
    try:
        return int(not holds(words[1:-1] if words[0].endswith("[") else words[1:], shell, io))
    except ShellError as error:
        raise UsageError(str(error)) from None


async def _let(shell: Shell, words: list[str], io: Io) -> int:
    return int(not [0, *(result_of(word, shell) for word in words[1:])][-1])


async def _true(shell: Shell, words: list[str], io: Io) -> int:
    return int(words[0].endswith("false"))


async def _jump(shell: Shell, words: list[str], io: Io) -> int:
    """exit, return, break, continue and shift."""
    name = words[0]
    text = words[1] if words[1:] else "1" if name in ("break", "continue", "shift") else str(shell.status)
    if not re.fullmatch(r"-?\d{1,18}", text):
        io.err(f"{shell.name}: {name}: {text}: numeric argument required\n")
        raise Abort(2)
    if name in ("exit", "logout", "return"):
        raise (Return if name == "return" else ShellExit)(int(text))
    if name != "shift" and shell.loops:
        raise Break(min(int(text), shell.loops), again=name == "continue")
    if name != "shift" or not 0 <= int(text) <= len(shell.arguments):
        return int(name == "shift")
    shell.arguments = shell.arguments[int(text):]
    return 0


async def _cd(shell: Shell, words: list[str], io: Io) -> int:
    options = OptionSyntax("-L -P").read(words)
    given = options.rest[0] if options.rest else shell.get("HOME") or "/"
    wanted = posixpath.normpath(shell.path(shell.get("OLDPWD") or "." if given == "-" else given)).replace("//", "/")
    if not shell.files.is_folder(wanted):
        problem = "Not a directory" if shell.files.exists(wanted) else "No such file or directory"
        if shell.dialect == "bash":
            raise ShellError(f"{given}: {problem}")
        raise UsageError(f"can't cd to {given}: {problem}")
    shell["OLDPWD"], shell.directory = shell.directory, shell.files.real(wanted) if "P" in options else wanted
    shell["PWD"] = shell.directory
    io.out(f"{wanted}\n" * (given == "-"))
    return 0


async def _pwd(shell: Shell, words: list[str], io: Io) -> int:
    io.out(f"{shell.files.real(shell.directory) if 'P' in OptionSyntax('-L -P').read(words) else shell.directory}\n")
    return 0


def set_options(shell: Shell, words: list[str], io: Io, others: str = "") -> str:
    """Takes options such as ``-e`` and ``+o pipefail`` from the words; returns the letters of ``others`` among them."""
    found = ""
    while words and re.fullmatch(r"[-+]\w+", words[0]):
        sign, letters = words[0][0], words.pop(0)[1:]
        for letter in letters:
            name = words.pop(0) if letter == "o" and words else SET_OPTIONS.get(letter, sign + letter)
            if letter in others:
                found += letter
            elif name in SET_OPTIONS.values():
                shell.options = shell.options | {name} if sign == "-" else shell.options - {name}
            elif sign == "-" and name in ("-v", "verbose"):
                io.err(missing_output("sh", "-v"))
            elif sign == "-":  # what is not simulated is off already
                raise UsageError(f"option {name} is unknown or not simulated")
    return found


async def _set(shell: Shell, words: list[str], io: Io) -> int:
    rest = words[1:]
    if not rest:
        io.out("".join(f"{name}={quoted(value)}\n" for name, value in sorted(shell.variables.items())))
    set_options(shell, rest, io)
    if rest:
        shell.arguments = rest[rest[0] in ("--", "-"):]
    return 0


async def _shopt(shell: Shell, words: list[str], io: Io) -> int:
    options = OptionSyntax("-s -u -q").read(words)
    if unknown := [name for name in options.rest if name not in _SHOPT and "u" not in options]:
        raise ShellError(f"{unknown[0]} is unknown or not simulated; supported: {' '.join(_SHOPT)}")
    if "s" in options or "u" in options:
        shell.options = shell.options | {*options.rest} if "s" in options else shell.options - {*options.rest}
        return 0
    for name in () if "q" in options else options.rest or _SHOPT:
        io.out(f"{name:<15}\t{'on' if name in shell.options else 'off'}\n")
    return int(not shell.options >= {*options.rest})


async def _ulimit(shell: Shell, words: list[str], io: Io) -> int:
    """A limit can be set and read, but programs do not reach it."""
    options = OptionSyntax("-a -S -H " + " ".join(f"-{letter}" for letter in _LIMITS)).read(words)
    kinds = [kind for kind in "SH" if kind in options] or ["S", "H"]
    for letter in [letter for letter in _LIMITS if letter in options or "a" in options] or ["f"]:
        title, value = _LIMITS[letter][0], shell.context.limits.get(kinds[0] + letter, _LIMITS[letter][1])
        if options.rest:
            changed = {kind + letter: options.rest[0][:20] for kind in kinds}
            shell.context = replace(shell.context, limits={**shell.context.limits, **changed})
        else:
            io.out(f"{title:<32} (-{letter}) " * ("a" in options) + f"{value}\n")
    return 0


async def _umask(shell: Shell, words: list[str], io: Io) -> int:
    if not words[1:]:
        io.out(f"{shell.files.user.umask:04o}\n")
    elif re.fullmatch(r"0?[0-7]{1,3}", words[1]):
        user = shell.files.user._replace(umask=int(words[1], 8))
        shell.context = replace(shell.context, files=shell.files.seen_by(user))
    else:
        raise ShellError("only an octal mask is simulated")
    return 0


async def _eval(shell: Shell, words: list[str], io: Io) -> int:
    return await shell.include(" ".join(words[1:]), io) if "".join(words[1:]).strip() else 0


async def _source(shell: Shell, words: list[str], io: Io) -> int:
    if not words[1:]:
        raise UsageError("filename argument required")
    if (text := shell.files.read(shell.path(words[1]))) is None:
        io.err(f"{shell.name}: {words[0]}: can't open '{words[1]}': {shell.files.why_not(shell.path(words[1]))}\n")
        return 0 if shell.context.assumes else 1 if shell.dialect == "bash" else 2
    arguments, shell.arguments, shell.status = shell.arguments, words[2:] or shell.arguments, 0
    try:
        return await shell.include(text, io)
    except Return as end:
        return end.code
    finally:
        shell.arguments = arguments if words[2:] else shell.arguments


async def _exec(shell: Shell, words: list[str], io: Io) -> int:
    if not (command := OptionSyntax(mixed=False).read(words).rest):
        return 0
    shell.replace_with(command)
    shell.traps.pop("EXIT", None)
    try:
        raise ShellExit(await _without_function(shell, command, io, last=True))
    except NotFound:
        io.err(f"{shell.name}: exec: {command[0]}: not found\n")
        raise Abort(127) from None


async def _without_function(shell: Shell, command: list[str], io: Io, *, last: bool) -> int:
    hidden = {name: shell.functions.pop(name) for name in command[:1] if name in shell.functions}
    try:
        return await shell.dispatch(command, io, last=last) if command else 0
    finally:
        shell.functions |= hidden


def _meaning(shell: Shell, name: str) -> tuple[str, str, str]:
    """What ``type -t``, ``command -v`` and ``type`` say of a name."""
    if name in shell.aliases:
        return "alias", f"alias {name}={quoted(shell.aliases[name])}", f"aliased to `{shell.aliases[name]}'"
    if name in _KEYWORDS or name in shell.functions or (name in BUILTINS and name != "sleep"):
        kind = "keyword" if name in _KEYWORDS else "function" if name in shell.functions else "builtin"
        return kind, name, "a function" if kind == "function" else f"a shell {kind}"
    folder = "/bin" if shell.context.image.base == "busybox" else "/usr/bin"
    path = name if "/" in name else script_of(shell, name) or f"{folder}/{name}"
    return ("file", path, path) if name and shell.has(name) else ("", "", "")


def script_of(shell: Shell, name: str) -> str:
    """The path of a script in a folder of PATH, or ""."""
    folders = (*filter(None, shell.variables.get("PATH", "").split(":")[:50]), *USUAL_PATH)
    return next((path for each in folders if shell.files.read(path := shell.path(f"{each}/{name}"))), "")


async def _type(shell: Shell, words: list[str], io: Io) -> int:
    """type, command, builtin and hash."""
    options = OptionSyntax({"type": "-t -P|-p", "hash": "-r"}.get(words[0], "-v -V"), mixed=False).read(words)
    if words[0] in ("command", "builtin") and not options.values:
        return await _without_function(shell, options.rest, io, last=False)
    status, is_brief = 0, bool(options.values) and "V" not in options
    for name in options.rest:
        kind, short, long = _meaning(shell, name)
        if not kind:
            io.err(f"{shell.name}: {words[0]}: {name}: not found\n" * (not is_brief))
            status = 1 if shell.dialect == "bash" else 127
        elif words[0] != "hash":
            io.out(f"{kind if 't' in options else short if is_brief else f'{name} is {long}'}\n")
    return status


async def _alias(shell: Shell, words: list[str], io: Io) -> int:
    options = OptionSyntax("-p" if words[0] == "alias" else "-a").read(words)
    for name, equals, text in (word.partition("=") for word in options.rest or sorted(shell.aliases)):
        if equals:
            shell.aliases[name] = text
        elif name not in shell.aliases:
            raise ShellError(f"{name}: not found")
        elif words[0] == "alias":
            io.out(f"{'alias ' * (shell.dialect == 'bash')}{name}={quoted(shell.aliases[name])}\n")
        elif options.rest or "a" in options:
            del shell.aliases[name]
    return 0


async def _not_simulated(shell: Shell, words: list[str], io: Io) -> int:
    raise UsageError("this built-in command is not simulated")


BUILTINS: Mapping[str, Tool] = {
    **VARIABLE_BUILTINS, **SIGNAL_BUILTINS, "echo": echo, "printf": printf, "sleep": _sleep, "test": _test, "[": _test,
    "let": _let, "cd": _cd, "pwd": _pwd, "set": _set, "shopt": _shopt, "ulimit": _ulimit, "umask": _umask,
    "eval": _eval, ".": _source, "source": _source, "exec": _exec, "alias": _alias, "unalias": _alias,
    **dict.fromkeys((":", "true", "false", "complete"), _true),
    **dict.fromkeys(("exit", "logout", "return", "break", "continue", "shift"), _jump),
    **dict.fromkeys(("type", "command", "builtin", "hash"), _type),
    **dict.fromkeys(("fg", "bg", "pushd", "popd", "dirs", "times", "caller", "compgen", "bind"), _not_simulated),
}

PROGRAMS = ("echo", "printf", "sleep", "test", "[", "true", "false", "pwd")
"""Those that are programs of their own as well."""
USUAL_PATH = ("/usr/local/bin", "/usr/bin", "/bin")
