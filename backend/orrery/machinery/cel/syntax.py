"""From the text of an expression to its syntax tree, by the grammar of the package ``cel-python``.

That package has no optional values. So ``a.?b`` and ``a[?b]`` are rewritten into forms that it knows: fields and
functions whose names begin with ``OPTIONAL``.
"""

from __future__ import annotations

import re
from functools import cache
from typing import TYPE_CHECKING, Any

from orrery.machinery.cel.values import CelError

if TYPE_CHECKING:
    from lark import Tree

OPTIONAL = "__optional__"

_TOKEN = re.compile(
    r"""(?P<text>[rRbB]{0,2}(?:\"{3}[\s\S]*?\"{3}|'{3}[\s\S]*?'{3}|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'))"""
    r"|(?P<comment>//.*)|(?P<field>\.\?\s*)|(?P<index>\[\?)|(?P<open>\[)|(?P<close>\])|(?P<other>[\s\S])"
)
_ESCAPES = {"a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v"}
_ESCAPE = re.compile(r"\\(?:([0-3][0-7]{2})|x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([\s\S]))")


_OPERANDS = (
    "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}"
)


@cache
def _parser() -> Any:
    from celpy.celparser import CELParser  # takes half a second, so not before an expression is used

    return CELParser()


def parse(text: str) -> Tree[Any]:
    """The syntax tree. Raises CelError if the text is no expression."""
    from celpy.celparser import CELParseError

    try:
        tree: Tree[Any] = _parser().parse(rewritten(text))
    except CELParseError as error:
        line, column = error.line or 1, error.column or 1
        source = text.splitlines()[line - 1] if 0 < line <= len(text.splitlines()) else ""
        marked = f"\n | {source}\n | {'.' * (column - 1)}^"
        raise CelError(f"ERROR: <input>:{line}:{column}: Syntax error: {_unexpected(error)}{marked}") from None
    except Exception as error:  # the parser's own errors at the end of a text
        raise CelError(f"ERROR: <input>:1:{len(text) + 1}: Syntax error: {type(error).__name__}") from None
    return tree


def _unexpected(error: Exception) -> str:
    """The sign at which the parser stopped."""
    cause = error.__context__
    token: Any = getattr(cause, "token", None)
    expected: Any = getattr(cause, "accepts", None) or getattr(cause, "expected", ())
    if token is None:
        return f"token recognition error at: '{getattr(cause, 'char', '')}'"
    if token.type == "$END":
        return f"mismatched input '<EOF>' expecting {_OPERANDS}"
    return f"mismatched input '{token}' expecting {'<EOF>' if '$END' in expected else _OPERANDS}"


def rewritten(text: str) -> str:
    """The text without optional fields and indices."""
    return "".join(written for _, written in _rewritten(text)) if _has_optionals(text) else text


def original_place(text: str, place: int) -> int:
    """The place in the text of a place in the rewritten one."""
    if not _has_optionals(text):
        return place
    end = 0
    for start, written in _rewritten(text):
        if place < end + len(written):
            return start + min(place - end, 1 if len(written) > 1 and OPTIONAL in written else place - end)
        end += len(written)
    return len(text)


def _has_optionals(text: str) -> bool:
    return ".?" in text or "[?" in text


def _rewritten(text: str) -> list[tuple[int, str]]:
    """Each token with its place in the original text."""
    written: list[tuple[int, str]] = []
    closing: list[str] = []
    for match in _TOKEN.finditer(text):
        kind, token = match.lastgroup, match.group()
        if kind == "field":
            token = f".{OPTIONAL}"
        elif kind == "index":
            token = f"[{OPTIONAL}("
            closing.append(")]")
        elif kind == "open":
            closing.append("]")
        elif kind == "close" and closing:
            token = closing.pop()
        written.append((match.start(), token))
    return written


def text_value(token: str) -> str:
    """The text that a literal stands for."""
    raw = token[0] in "rR"
    token = token[1:] if raw else token
    quotes = 3 if token[:3] in ('"""', "'''") else 1
    inner = token[quotes:-quotes]
    return inner if raw else _ESCAPE.sub(_unescaped, inner)


def _unescaped(match: re.Match[str]) -> str:
    octal, *codes, letter = match.groups()
    if octal:
        return chr(int(octal, 8))
    for code in codes:
        if code:
            return chr(int(code, 16))
    return _ESCAPES.get(letter, letter)
