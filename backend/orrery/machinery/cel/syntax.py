"""From the text of an expression to its syntax tree."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from orrery.machinery.cel.places import located
from orrery.machinery.cel.values import CelError

if TYPE_CHECKING:
    from lark import Tree

_ESCAPES = {"a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v"}
_ESCAPE = re.compile(r"\\(?:([0-3][0-7]{2})|[xX]([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([\s\S]))")
_OPERANDS = (
    "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}"
)
_MAX_LENGTH = 100_000


def parse(text: str) -> Tree[Any]:
    """The syntax tree. Raises CelError if the text is no expression."""
    from lark import UnexpectedInput

    from orrery.machinery.cel.grammar import PARSER  # slow, so not before an expression is used

    if len(text) > _MAX_LENGTH:
        problem = f"expression code point size exceeds limit: size: {len(text)}, limit {_MAX_LENGTH}"
        raise CelError(f"ERROR: <input>:-1:0: {problem}")
    try:
        return PARSER.parse(text)
    except UnexpectedInput as error:
        raise CelError(_syntax_error(text, error)) from None


def _syntax_error(text: str, error: Any) -> str:
    token: Any = getattr(error, "token", None)
    place = error.pos_in_stream or 0
    if token is None:
        problem = f"token recognition error at: '{getattr(error, 'char', '')}'"
    elif token.type == "$END":
        place, problem = len(text), f"mismatched input '<EOF>' expecting {_OPERANDS}"
    else:
        expected: Any = getattr(error, "accepts", None) or getattr(error, "expected", ())
        problem = f"mismatched input '{token}' expecting {'<EOF>' if '$END' in expected else _OPERANDS}"
    return located(text, place, f"Syntax error: {problem}")


def is_optional(entry: Tree[Any]) -> bool:
    """Whether an entry of a list, map or object has a ``?``: it is left out if its value is absent."""
    return bool(entry.data == "optional_entry")


def text_value(token: str) -> str:
    """The text that a literal stands for. Raises ValueError for an escape that is not a character."""
    inner, raw = _unquoted(token)
    text = inner if raw else _ESCAPE.sub(_unescaped, inner)
    text.encode()  # fails for surrogates
    return text


def bytes_value(token: str) -> bytes:
    """The bytes that a literal stands for: an escape is one byte, other characters are UTF-8."""
    inner, raw = _unquoted(token[1:])
    return inner.encode() if raw else _ESCAPE.sub(_unescaped, inner.encode().decode("latin-1")).encode("latin-1")


def _unquoted(token: str) -> tuple[str, bool]:
    raw = token[0] in "rR"
    token = token[1:] if raw else token
    quotes = 3 if token[:3] in ('"""', "'" * 3) else 1
    return token[quotes:-quotes], raw


def _unescaped(match: re.Match[str]) -> str:
    octal, *codes, letter = match.groups()
    if octal:
        return chr(int(octal, 8))
    for code in codes:
        if code:
            return chr(min(int(code, 16), 0x110000))
    if letter not in _ESCAPES and letter not in "\\?\"'`":
        raise ValueError(match.group())
    return _ESCAPES.get(letter, letter)
