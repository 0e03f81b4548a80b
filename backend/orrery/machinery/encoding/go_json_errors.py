"""What is wrong with a JSON text, in the words of Go's ``encoding/json``."""

from __future__ import annotations

import re

_SPACE = re.compile(r"[ \t\r\n]*")
_NUMBER = re.compile(r"-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?")
_WORDS = {"t": "true", "f": "false", "n": "null"}


class _Bad(Exception):
    """A syntax error, with Go's message."""


def problem_of(text: str) -> str:
    """The first error; "" if the text is valid, or nested too deeply to tell."""
    try:
        at = _value(text, 0)
        if at < len(text):
            return f"invalid character {_shown(text[at])} after top-level value"
    except _Bad as error:
        return str(error)
    except RecursionError:
        return ""
    return ""


def object_problem(text: str) -> str:
    """Go's error message if the text is not a JSON object or null, else ""."""
    problem, start = problem_of(text), text.lstrip()[:1]
    if problem or start in "{n":
        return problem
    kind = {"[": "array", '"': "string", "t": "bool", "f": "bool"}.get(start, "number")
    return f"json: cannot unmarshal {kind} into Go value of type map[string]interface {{}}"


def _shown(sign: str) -> str:
    return {"'": r"'\''", '"': "'\"'", "\n": r"'\n'", "\t": r"'\t'"}.get(sign, f"'{sign}'")


def _next(text: str, at: int) -> int:
    found = _SPACE.match(text, at)
    return found.end() if found is not None else at


def _sign(text: str, at: int, allowed: str, where: str) -> str:
    """The sign at a place, which must be one of these."""
    if at >= len(text):
        raise _Bad("unexpected end of JSON input")
    if text[at] not in allowed:
        raise _Bad(f"invalid character {_shown(text[at])} {where}")
    return text[at]


def _value(text: str, at: int) -> int:
    """The place behind a value and the space after it."""
    at = _next(text, at)
    first = _sign(text, at, '{["-0123456789tfn', "looking for beginning of value")
    if first == "{":
        at = _members(text, at + 1)
    elif first == "[":
        at = _items(text, at + 1)
    elif first == '"':
        at = _text(text, at + 1)
    elif first in _WORDS:
        for index, letter in enumerate(_WORDS[first]):
            _sign(text, at + index, letter, f"in literal {_WORDS[first]} (expecting {_shown(letter)})")
        at += len(_WORDS[first])
    else:
        found = _NUMBER.match(text, at)
        if found is None:
            _sign(text, at + 1, "0123456789", "in numeric literal")
        at = found.end() if found is not None else at + 1
    return _next(text, at)


def _members(text: str, at: int) -> int:
    at = _next(text, at)
    if text[at : at + 1] == "}":
        return at + 1
    while True:
        _sign(text, at, '"', "looking for beginning of object key string")
        at = _next(text, _text(text, at + 1))
        _sign(text, at, ":", "after object key")
        at = _value(text, at + 1)
        if _sign(text, at, ",}", "after object key:value pair") == "}":
            return at + 1
        at = _next(text, at + 1)


def _items(text: str, at: int) -> int:
    at = _next(text, at)
    if text[at : at + 1] == "]":
        return at + 1
    while True:
        at = _value(text, at)
        if _sign(text, at, ",]", "after array element") == "]":
            return at + 1
        at += 1


def _text(text: str, at: int) -> int:
    while at < len(text) and text[at] != '"':
        if text[at] < " ":
            raise _Bad(f"invalid character {_shown(text[at])} in string literal")
        if text[at] == "\\":
            at += 1
            if _sign(text, at, 'bfnrt\\/"u', "in string escape code") == "u":
                for place in range(at + 1, at + 5):
                    _sign(text, place, "0123456789abcdefABCDEF", "in \\u hexadecimal character escape")
                at += 4
        at += 1
    _sign(text, at, '"', "")
    return at + 1
