"""The command jq: its options, input and output."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from orrery.machinery.portable import json_error
from orrery.userland.shell.context import Io
from orrery.userland.tools.text.jq.evaluation import JqEvaluation
from orrery.userland.tools.text.jq.grammar import JqSyntaxError, parse
from orrery.userland.tools.text.jq.values import JqError, JqTooMuch, is_true
from orrery.userland.tools.tool import text_at

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

_LONG = {
    "--raw-output": "r", "--join-output": "j", "--compact-output": "c", "--null-input": "n", "--exit-status": "e",
    "--slurp": "s", "--sort-keys": "S", "--raw-input": "R", "--monochrome-output": "M", "--color-output": "C",
}
_DECODER = json.JSONDecoder(parse_int=float)


async def jq(shell: Shell, words: list[str], io: Io) -> int:
    try:
        flags, scope, (program, *paths) = _options(words[1:])
    except (ValueError, RecursionError) as error:
        problem = json_error(error) if isinstance(error, json.JSONDecodeError) else error
        io.err(f"jq: {problem}\nUse jq --help for help with command-line options.\n")
        return 2
    texts: list[str] = []
    for path in [] if "n" in flags else paths or ["-"]:
        text = await text_at(shell, path, io)
        if text is None:
            io.err(f"jq: error: Could not open {path}: No such file or directory\n")
            return 2
        texts.append(text)
    try:
        return _run(program, _inputs("".join(texts), flags), flags, {"$ENV": shell.environment(), **scope}, io)
    except JqSyntaxError as error:
        io.err(f"jq: error: {error}\njq: 1 compile error\n")
        return 3
    except json.JSONDecodeError as error:
        found = json_error(error)
        io.err(f"jq: parse error: {found.msg} at line {found.lineno}, column {found.colno}\n")
    except (JqTooMuch, RecursionError):
        io.err("jq: error: this is too much work for the simulation\n")
    return 5


def _options(arguments: list[str]) -> tuple[str, dict[str, Any], list[str]]:
    """The letters of the flags, the variables, and the program with its files. Raises ValueError."""
    flags, scope, rest = "", dict[str, Any](), list[str]()
    words = iter(arguments)
    for word in words:
        if word in ("--arg", "--argjson"):
            name, value = next(words, ""), next(words, None)
            if value is None:
                raise ValueError(f"{word} takes two parameters (e.g. {word} varname value)")
            scope[f"${name}"] = value if word == "--arg" else _DECODER.decode(value)
        elif word.startswith("-") and word.lstrip("-")[:1].isalpha():
            letters = _LONG.get(word, word[1:])
            if any(letter not in _LONG.values() for letter in letters):
                raise ValueError(f"Unknown option {word}")
            flags += letters
        else:
            rest.append(word)
    return flags, scope, rest or ["."]


def _inputs(text: str, flags: str) -> Iterator[Any]:
    if "n" in flags:
        yield None
    elif "s" in flags:
        yield text if "R" in flags else [*_inputs(text, "")]
    elif "R" in flags:
        yield from text.splitlines()
    else:
        at = 0
        while at < len(text):
            if text[at].isspace():
                at += 1
            else:
                value, at = _DECODER.raw_decode(text, at)
                yield value


def _run(program: str, inputs: Iterator[Any], flags: str, scope: dict[str, Any], io: Io) -> int:
    tree, work = parse(program), JqEvaluation()
    code = 4 if "e" in flags else 0
    for value in inputs:
        try:
            for result in work.results(tree, value, scope):
                work.spend(result)
                raw = isinstance(result, str) and ("r" in flags or "j" in flags)
                text = result if raw else work.text(result, "" if "c" in flags else "  ", sort="S" in flags)
                io.out(text.encode(errors="replace").decode() + ("" if "j" in flags else "\n"))
                code = 1 if "e" in flags and not is_true(result) else 0
        except JqError as error:
            io.err(f"jq: error (at <stdin>): {error}\n")
            code = 5
    return code
