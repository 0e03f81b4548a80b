"""JSON values as jq compares, combines and prints them."""

from __future__ import annotations

import json
import math
import re
from typing import Any

from orrery.userland.tools.text.scanner import TextScriptError

MOST_STEPS = 300_000
LONGEST = 1_000_000
_KINDS = ("null", "boolean", "number", "string", "array", "object")
_KIND_OF_TYPE: dict[type, str] = {str: "string", list: "array", dict: "object"}
_ESCAPE = re.compile(r"\\(?:u[dD][89abAB]\w\w\\u[dD][c-fC-F]\w\w|(u[dD][89a-fA-F][0-9a-fA-F]{2})|.)")


class JqError(Exception):
    """An error that a program can catch."""


class JqTooMuch(Exception):
    """The program needs more work than the simulation gives it."""


class JqBudget:
    """Counts the work of one command, which takes no virtual time."""

    def __init__(self) -> None:
        self.left: float = MOST_STEPS

    def spend(self, value: Any = None) -> None:
        self.left -= 1 + (len(value) // 64 if isinstance(value, str | list | dict) else 0)
        if self.left < 0:
            raise JqTooMuch

    def order(self, value: Any) -> tuple[int, Any]:
        """A key that sorts all values."""
        self.spend(value)
        if isinstance(value, dict):
            return 5, (sorted(value), [self.order(value[key]) for key in sorted(value)])
        if isinstance(value, list):
            return 4, [self.order(each) for each in value]
        return _KINDS.index(kind_of(value)), 0 if value is None else value

    def text(self, value: Any, indent: str = "", *, sort: bool = False, margin: str = "\n") -> str:
        """JSON; on one line without ``indent``."""
        self.spend(value)
        self.left -= len(margin) // 64
        if kind_of(value) == "number":
            return "null" if math.isnan(value) else _number_text(value)
        if not value or not isinstance(value, list | dict):
            return json.dumps(value, ensure_ascii=False)
        inner, outer, colon = (margin + indent, margin, ": ") if indent else ("", "", ":")
        if isinstance(value, list):
            parts, ends = [self.text(each, indent, sort=sort, margin=inner) for each in value], "[]"
        else:
            parts, ends = [self.text(key) + colon + self.text(value[key], indent, sort=sort, margin=inner)
                           for key in (sorted(value) if sort else value)], "{}"
        return ends[0] + inner + f",{inner}".join(parts) + outer + ends[1]

    def plain(self, value: Any) -> str:
        return value if isinstance(value, str) else self.text(value)

    def named(self, value: Any) -> str:
        """A value in an error message."""
        text = self.text(value)
        return f"{kind_of(value)} ({text if len(text) < 15 else text[:11] + '...'})"

    def combine(self, operator: str, a: Any, b: Any) -> Any:
        """Comparisons and arithmetic."""
        if operator in ("==", "!=", "<", ">", "<=", ">="):
            x, y = self.order(a), self.order(b)
            return {"==": x == y, "!=": x != y, "<": x < y, ">": x > y, "<=": x <= y, ">=": x >= y}[operator]
        kind = kind_of(a) if kind_of(a) == kind_of(b) else ""
        self.spend(a)
        self.spend(b)
        if operator == "+" and (a is None or b is None):
            return b if a is None else a
        if operator == "+" and kind in ("number", "string", "array", "object"):
            return a | b if kind == "object" else a + b
        if kind == "number":
            if operator in "/%" and (b if operator == "/" else int(b)) == 0:
                raise JqError(f"{self.named(a)} and {self.named(b)} cannot be divided because the divisor is zero")
            if operator == "%":
                return math.fmod(int(a), int(b))
            return a - b if operator == "-" else float(a) * b if operator == "*" else a / b
        if (operator, kind) == ("-", "array"):
            gone = [self.order(each) for each in b]
            return [each for each in a if not self.is_among(each, gone)]
        if (operator, kind) == ("*", "object"):
            both = [key for key in b if isinstance(a.get(key), dict) and isinstance(b[key], dict)]
            return a | b | {key: self.combine("*", a[key], b[key]) for key in both}
        if (operator, kind) == ("/", "string"):
            return a.split(b) if a and b else [*a]
        if operator == "*" and {kind_of(a), kind_of(b)} == {"string", "number"}:
            raise TextScriptError("repeating a string is not simulated")
        verb = {"+": "added", "-": "subtracted", "*": "multiplied"}.get(operator, "divided")
        raise JqError(f"{self.named(a)} and {self.named(b)} cannot be {verb}")

    def is_among(self, value: Any, orders: list[tuple[int, Any]]) -> bool:
        self.spend(orders)
        return self.order(value) in orders

    def items(self, value: Any) -> list[tuple[Any, Any]]:
        if not isinstance(value, list | dict):
            raise JqError(f"Cannot iterate over {self.named(value)}")
        self.spend(value)
        return [*value.items()] if isinstance(value, dict) else [*enumerate(value)]


def whole_characters(text: str) -> str:
    """Replaces each escape for half of a surrogate pair in a JSON text with that of U+FFFD, as jq reads it."""
    return _ESCAPE.sub(lambda found: r"\ufffd" if found[1] else found[0], text)


def _number_text(value: float) -> str:
    if math.isinf(value):
        return f"{'-' if value < 0 else ''}1.7976931348623157e+308"
    return str(int(value)) if value == int(value) and abs(value) < 1e17 else repr(value)


def kind_of(value: Any) -> str:
    if value is None or isinstance(value, bool):
        return "null" if value is None else "boolean"
    return _KIND_OF_TYPE.get(type(value), "number")


def is_true(value: Any) -> bool:
    return value is not None and value is not False


def child(value: Any, key: Any) -> Any:
    """``.[key]``."""
    if isinstance(key, str) and (value is None or isinstance(value, dict)):
        return None if value is None else value.get(key)
    if kind_of(key) == "number" and (value is None or isinstance(value, list)):
        return value[int(key)] if value and -len(value) <= key < len(value) else None
    raise JqError(f"Cannot index {kind_of(value)} with {json.dumps(key) if isinstance(key, str) else kind_of(key)}")


def with_child(work: JqBudget, value: Any, path: tuple[Any, ...], new: Any) -> Any:
    """A copy with another value at the path."""
    if not path:
        return new
    inner = with_child(work, child(value, path[0]), path[1:], new)
    if isinstance(path[0], str):
        return {**(value or {}), path[0]: inner}
    at = int(path[0])
    if at > LONGEST:
        raise JqTooMuch
    copy = [*(value or ()), *[None] * (at + 1 - len(value or ()))]
    work.spend(copy)
    copy[at] = inner
    return copy


def without(value: Any, paths: list[tuple[Any, ...]]) -> Any:
    """A copy without the values at the paths."""
    if () in paths or not paths or value is None:
        return None if () in paths else value
    below: dict[Any, list[tuple[Any, ...]]] = {}
    for key, *rest in paths:
        below.setdefault(key + len(value) if isinstance(value, list) and key < 0 else key, []).append(tuple(rest))
    pairs = value.items() if isinstance(value, dict) else enumerate(value)
    kept = {key: without(each, below.get(key, [])) for key, each in pairs if () not in below.get(key, [])}
    return kept if isinstance(value, dict) else [*kept.values()]
