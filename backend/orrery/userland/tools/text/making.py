"""Programs that make text of their arguments: seq, yes, expr."""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Mapping
from decimal import Decimal
from typing import Any

from orrery.userland.options import UsageError
from orrery.userland.regular import compile_pattern
from orrery.userland.system.memory import KeptOutput, OutOfMemory
from orrery.userland.tools.text.streams import CHUNK, TextJob, text_tool
from orrery.userland.tools.tool import Tool

_INTEGER = re.compile(r"-?[0-9]{1,300}")
_LEVELS = (("|",), ("&",), ("<", "<=", "=", "==", "!=", ">=", ">"), ("+", "-"), ("*", "/", "%"), (":",))
_OPERATORS: Mapping[str, Callable[[Any, Any], int]] = {
    "<": operator.lt, "<=": operator.le, "=": operator.eq, "==": operator.eq, "!=": operator.ne, ">=": operator.ge,
    ">": operator.gt, "+": operator.add, "-": operator.sub, "*": operator.mul,
    "/": lambda a, b: abs(a) // abs(b) * (-1 if a * b < 0 else 1),
    "%": lambda a, b: abs(a) % abs(b) * (-1 if a < 0 else 1),
}


def _negative_first(words: list[str]) -> list[str]:
    """A negative number ends the options."""
    at = next((at for at, word in enumerate(words) if re.match(r"-?\.?\d", word) and words[at - 1:at] != ["-s"]), None)
    return words if at is None or words[at][0] != "-" or "--" in words else [*words[:at], "--", *words[at:]]


@text_tool("-s|--separator= -w|--equal-width -f|--format=", mixed=False, respell=_negative_first)
async def _seq(job: TextJob) -> None:
    words, form = job.operands(1, 3), job.given.last("format")
    for word in words:
        if not re.fullmatch(r"[-+]?(?=\.?[0-9])[0-9]{0,18}(\.[0-9]{0,9})?", word):
            raise UsageError(f"the number '{word}' is invalid or not simulated")
    if form and not re.fullmatch(r"[^%]*%[-+ 0]*[0-9]{0,2}(\.[0-9]{1,2})?[efg][^%]*", form):
        raise UsageError(f"the format '{form}' is invalid or not simulated")
    first, step, last = words[0] if words[1:] else "1", words[1] if words[2:] else "1", words[-1]
    digits = max(len(word.partition(".")[2]) for word in (first, step))
    number, by, end, before = Decimal(first), Decimal(step), Decimal(last), ""
    if not by:
        raise UsageError(f"invalid Zero increment value: '{step}'")
    width = max(len(first), len(last.partition(".")[0]), *(len(f"{each:.{digits}f}") for each in (number, end)))
    shape, mark = f"0{width}" * ("equal-width" in job.given) + f".{digits}f", job.given.last("separator", "\n")
    while number <= end if by > 0 else number >= end:
        job.print(before + (form % number if form else format(number, shape)))
        number, before = number + by, mark
        if job.waiting >= CHUNK:
            await job.work()
    job.print("\n" * (number != Decimal(first)))


@text_tool()
async def _yes(job: TextJob) -> None:
    if isinstance(job.out, KeptOutput):
        raise OutOfMemory
    line = f"{' '.join(job.given.rest) if job.given.rest else 'y'}\n"
    while True:
        job.print(line * (1 + 2048 // len(line)))
        await job.flush()
        await job.pace.rest()


def _is_null(value: str) -> bool:
    return re.fullmatch(r"(-?0+)?", value) is not None


def _combined(sign: str, a: str, b: str) -> str:
    if sign == "|":
        return next((each for each in (a, b) if not _is_null(each)), "0")
    if sign == "&":
        return "0" if _is_null(a) or _is_null(b) else a
    if sign == ":":
        pattern = compile_pattern(b)
        found = found if (found := pattern.search(a)) and found.span()[0] == 0 else None
        return (found and found[1]) or "" if pattern.groups else str(len(found[0]) if found else 0)
    if _INTEGER.fullmatch(a) and _INTEGER.fullmatch(b):
        if sign in "/%" and not int(b):
            raise UsageError("division by zero")
        return str(int(_OPERATORS[sign](int(a), int(b))))
    if sign not in _LEVELS[2]:
        raise UsageError("non-integer argument")
    return str(int(_OPERATORS[sign](a, b)))


def _evaluated(words: list[str], level: int = 0) -> str:
    """Takes an expression from the end of the reversed words. Raises IndexError."""
    if level < len(_LEVELS):
        value = _evaluated(words, level + 1)
        while words and words[-1] in _LEVELS[level]:
            value = _combined(words.pop(), value, _evaluated(words, level + 1))
        return value
    word = words.pop()
    if word == "(":
        return {")": _evaluated(words)}[words.pop()]
    given = [_evaluated(words, level) for _ in range({"length": 1, "match": 2, "index": 2, "substr": 3}.get(word, 0))]
    if word == "substr":
        begin, length = (int(each) if _INTEGER.fullmatch(each) else 0 for each in given[1:])
        return given[0][begin - 1:begin - 1 + length] if min(begin, length) > 0 else ""
    if word == "index":
        return str(next((at for at, letter in enumerate(given[0], 1) if letter in given[1]), 0))
    return _combined(":", *given) if word == "match" else str(len(given[0])) if given else word


@text_tool(status=2, respell=lambda words: words if words[:1] == ["--"] else ["--", *words])
async def _expr(job: TextJob) -> None:
    words = job.given.rest[::-1]
    try:
        value = _evaluated(words)
    except (LookupError, RecursionError):
        raise UsageError("syntax error") from None
    if words:
        raise UsageError(f"syntax error: unexpected argument '{words[-1]}'")
    job.print(f"{value}\n")
    job.status = int(_is_null(value))


MAKING_TOOLS: Mapping[str, Tool] = {"seq": _seq, "yes": _yes, "expr": _expr}
