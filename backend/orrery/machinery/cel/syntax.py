"""From the text of an expression to its syntax tree, by the grammar of the package ``cel-python``."""

from __future__ import annotations

import re
from functools import cache
from importlib.util import find_spec
from pathlib import Path
from typing import TYPE_CHECKING, Any

from orrery.machinery.cel.places import located
from orrery.machinery.cel.values import CelError

if TYPE_CHECKING:
    from lark import Lark, Token, Tree

# What that grammar lacks: optional values (``a.?b``, ``a[?b]``, ``[?a]``, ``{?a: b}``), and trailing commas.
_ADDITIONS = """
%extend member: optional_dot | optional_index
optional_dot: member "." "?" IDENT
optional_index: member "[" "?" expr "]"
%override list_lit: "[" _entries{item}? "]"
%override map_lit: "{" _entries{pair}? "}"
%override member_object: member "{" _entries{field}? "}"
_entries{entry}: entry ("," entry)* ","?
item: expr | "?" expr -> optional_entry
pair: expr ":" expr | "?" expr ":" expr -> optional_entry
field: IDENT ":" expr | "?" IDENT ":" expr -> optional_entry
"""
_KEYWORDS = {"true": "BOOL_LIT", "false": "BOOL_LIT"}
_ESCAPES = {"a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v"}
_ESCAPE = re.compile(r"\\(?:([0-3][0-7]{2})|[xX]([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([\s\S]))")
_OPERANDS = (
    "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}"
)
_MAX_LENGTH = 100_000


@cache
def _parser() -> Lark:
    from lark import Lark  # building the parser takes half a second, so not before an expression is used

    return Lark(
        _grammar() + _ADDITIONS, parser="lalr", start="expr", priority="invert",
        propagate_positions=True, maybe_placeholders=False, lexer_callbacks={"IDENT": _keyword},
    )


def _grammar() -> str:
    """Without importing the package, which needs libraries that a browser does not have."""
    package = find_spec("celpy")
    if package is None or package.origin is None:
        raise ImportError("the package cel-python is missing: install Orrery again")
    return Path(package.origin).with_name("cel.lark").read_text("utf-8")


def _keyword(token: Token) -> Token:
    return token.update(type=_KEYWORDS[token]) if token in _KEYWORDS else token


def parse(text: str) -> Tree[Any]:
    """The syntax tree. Raises CelError if the text is no expression."""
    from lark import UnexpectedInput

    if len(text) > _MAX_LENGTH:
        problem = f"expression code point size exceeds limit: size: {len(text)}, limit {_MAX_LENGTH}"
        raise CelError(f"ERROR: <input>:-1:0: {problem}")
    try:
        return _parser().parse(text)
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
