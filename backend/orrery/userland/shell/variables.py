"""The built-in commands that set variables: declare and its kin, unset, read, mapfile and getopts."""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import nullcontext

from orrery.kernel import SECOND, TimeoutExpired, timeout
from orrery.userland.options import OptionSyntax, ParsedOptions, UsageError
from orrery.userland.shell.arithmetic import result_of
from orrery.userland.shell.context import Io, Tool
from orrery.userland.shell.expansion import quoted
from orrery.userland.shell.flow import ShellError
from orrery.userland.shell.inputs import LineInput, Pipe
from orrery.userland.shell.interpreter import Shell
from orrery.userland.system.memory import ITEM, MAX_HELD, check_size, size_of_words

_DECLARE = {"export": "-p -n -f", "readonly": "-p -a -A"}
_TIMED_OUT = 142


async def _declare(shell: Shell, words: list[str], io: Io) -> int:
    """declare, typeset, local, export and readonly."""
    command = words[0]
    options = OptionSyntax(_DECLARE.get(command, "-a -A -i -l -u -n -r -x -g -p -F"), mixed=False).read(words)
    letters = "".join(options.values) + {"export": "x", "readonly": "r"}.get(command, "")
    if command == "local" and not shell.calls:
        raise ShellError("can only be used in a function")
    if "f" in letters or "F" in letters:
        names = [name for name in options.rest or sorted(shell.functions) if name in shell.functions]
        shell.exported |= {f"{name}()": None for name in names if "f" in letters}
        io.out("".join(f"{'declare -f ' * (not options.rest)}{name}\n" for name in names if "F" in letters))
        return int(len(names) < len(options.rest))
    if "p" in letters or not options.rest:
        names = sorted((*shell.variables, *shell.arrays))
        every = [name for name in names if {*letters} <= {"p", *_letters(shell, name)}]
        io.out("".join(_declaration(shell, name) for name in options.rest or every))
        return 0
    for word in options.rest:
        reference, equals, value = word.partition("=")
        name = reference.removesuffix("+").partition("[")[0]
        shell.resolve(name)
        if shell.calls and command not in _DECLARE and "g" not in letters and name not in shell.calls[-1][1]:
            saved = shell.calls[-1][1][name] = shell.take_away(name)
            shell.other_size += size_of_words([saved.value or "", *(saved.array or {}).values()])
            shell.exported |= {name: None} if saved.is_exported else {}
        if command == "export" and "n" in letters:
            shell.exported.pop(name, None)
            continue
        if "A" in letters and not shell.is_a(name, "A"):
            shell.arrays[name] = {}
        _mark(shell, name, letters, "Ailu")
        if "a" in letters:
            shell.array(name)
        if equals and "n" in letters:
            shell.variables[name] = value
        elif equals:
            shell.assign(reference.removesuffix("+"), value, appends=reference.endswith("+"))
        _mark(shell, name, letters, "nr")
        shell.exported |= {name: None} if "x" in letters else {}
    return 0


def _mark(shell: Shell, name: str, letters: str, wanted: str) -> None:
    if new := "".join(letter for letter in wanted if letter in letters and not shell.is_a(name, letter)):
        shell.attributes[name] = shell.attributes.get(name, "") + new


def _letters(shell: Shell, name: str) -> str:
    is_list = name in shell.arrays and not shell.is_a(name, "A")
    return "a" * is_list + shell.attributes.get(name, "") + "x" * (name in shell.exported)


def _declaration(shell: Shell, name: str) -> str:
    if name not in shell.variables and name not in shell.arrays:
        raise ShellError(f"{name}: not found")
    if shell.dialect != "bash":
        return f"export {name}={quoted(shell.get(name) or '')}\n"
    values = {key: '"' + re.sub(r'["$`\\]', r"\\\g<0>", text) + '"' for key, text in shell.elements(name).items()}
    listed = " ".join(f"[{key}]={text}" for key, text in values.items()) + " " * shell.is_a(name, "A")
    return f"declare -{_letters(shell, name) or '-'} {name}={f'({listed})' if name in shell.arrays else values['0']}\n"


async def _unset(shell: Shell, words: list[str], io: Io) -> int:
    options = OptionSyntax("-v -f").read(words)
    for word in options.rest:
        if "f" in options or (word in shell.functions and word not in shell.variables and "v" not in options):
            shell.functions.pop(word, None)
            continue
        name, key = shell.resolve(word)
        if shell.is_a(name, "r"):
            raise ShellError(f"{name}: cannot unset: readonly variable")
        if key is None or key in ("@", "*"):
            shell.take_away(name)
        else:
            shell.arrays.get(name, {}).pop(key, None)
    return 0


def _input(shell: Shell, options: ParsedOptions, io: Io) -> tuple[LineInput, str]:
    """What ``-u`` names, and the character of ``-d`` that ends a line."""
    stdin = shell.channels.get(number) if (number := options.number("u", 0)) else io.stdin
    if not isinstance(stdin, LineInput):
        raise ShellError(f"{number}: invalid file descriptor")
    return stdin, options.last("d", "\n")[:1] or "\0"


async def _read(shell: Shell, words: list[str], io: Io) -> int:
    options = OptionSyntax("-r -a= -d= -n= -p= -t= -u= -s", harmless="-e", mixed=False).read(words)
    (stdin, end), most, is_raw = _input(shell, options, io), max(0, options.number("n", 0)), "r" in options
    if not re.fullmatch(r"\d{1,9}(\.\d*)?|\.\d+", options.last("t", "0")):
        raise UsageError(f"{options.last('t')}: invalid timeout specification")
    if stdin.terminal is not None or (stdin.is_live and io.columns):
        if "s" in options and (stdin.terminal is not None or not isinstance(stdin, Pipe)):
            raise UsageError("-s: hiding what you type is not simulated")
        io.err(options.last("p"))
    limit = timeout(shell.context.kernel, round(float(options.last("t", "1e9")) * SECOND))
    try:
        with limit if "t" in options else nullcontext():
            text = await stdin.until(end, most)
            while not is_raw and re.search(r"(?<!\\)(\\\\)*\\\n\Z", text[-99:]):
                text = text[:-2] + await stdin.until(end)
                check_size(len(text))
    except TimeoutExpired:
        if not limit.expired:
            raise
        return _TIMED_OUT
    (separator, white), line = shell.separators(), text.removesuffix(end)
    if not is_raw:
        separator = re.compile(rf"(?<!\\){separator.pattern}")
    if "a" in options:
        fields = separator.split(line.strip(white), MAX_HELD // ITEM)[::2]
        check_size(size_of_words(fields))
        fields = fields if fields[-1] else fields[:-1]
    else:
        count, line = len(options.rest), line.strip(white) if options.rest else line
        fields = separator.split(line, count - 1)[::2] if count > 1 else [line]
        if count and len(last := separator.split(fields[-1], 2)) == 3 and not last[2]:
            fields[-1] = last[0]
    fields = fields if is_raw else [re.sub(r"\\(.?)", r"\1", field, flags=re.DOTALL) for field in fields]
    if "a" in options:
        shell.fill(options.last("a"), ((None, field) for field in fields))
    for at, name in enumerate(() if "a" in options else options.rest or ["REPLY"]):
        shell[name] = "".join(fields[at:at + 1])
    return int(not text.endswith(end) and not 0 < most == len(text))


async def _mapfile(shell: Shell, words: list[str], io: Io) -> int:
    options = OptionSyntax("-t -d= -u=").read(words)
    stdin, end = _input(shell, options, io)
    text = await stdin.rest()
    check_size(text.count(end) * ITEM)
    *lines, last = text.split(end)
    lines = [*(line + end * ("t" not in options and end != "\0") for line in lines), *filter(None, [last])]
    shell.fill(options.rest[0] if options.rest else "MAPFILE", ((None, line) for line in lines))
    return 0


async def _getopts(shell: Shell, words: list[str], io: Io) -> int:
    if len(words) < 3:
        raise UsageError("usage: getopts optstring name [arg ...]")
    known, name, arguments = words[1], words[2], words[3:] or shell.arguments
    index = max(1, result_of("OPTIND", shell))
    place = shell.option_at[1] if shell.option_at[0] == index else 1
    word = "".join(arguments[index - 1:index])
    shell.take_away("OPTARG")
    if word[:1] != "-" or word == "--" or place >= len(word):
        shell[name], shell["OPTIND"] = "?", str(index + (word == "--"))
        return 1
    letter, rest, problem = word[place], word[place + 1:], ""
    if letter == ":" or letter not in known:
        problem = "illegal option"
    elif f"{letter}:" in known and (rest or index < len(arguments)):
        shell["OPTARG"], index, rest = rest or arguments[index], index + (not rest), ""
    elif f"{letter}:" in known:
        problem = "option requires an argument"
    if problem and known[:1] == ":":
        shell["OPTARG"], letter = letter, "?" if problem == "illegal option" else ":"
    elif problem:
        io.err(f"{shell.name}: {problem} -- {letter}\n")
        letter = "?"
    shell.option_at = (index, place + 1) if rest else (0, 1)
    shell[name], shell["OPTIND"] = letter, str(index + (not rest))
    return 0


VARIABLE_BUILTINS: Mapping[str, Tool] = {
    **dict.fromkeys(("declare", "typeset", "local", "export", "readonly"), _declare), "unset": _unset, "read": _read,
    "mapfile": _mapfile, "readarray": _mapfile, "getopts": _getopts,
}
