"""The parser, from the grammar of the package ``cel-python``.

Importing this module builds it, which takes half a second. So only one thread does that while the others wait.
"""

from importlib.util import find_spec
from pathlib import Path

from lark import Lark, Token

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


def _grammar() -> str:
    """Without importing the package, which needs libraries that a browser does not have."""
    package = find_spec("celpy")
    if package is None or package.origin is None:
        raise ImportError("the package cel-python is missing: reinstall Orrery")
    return Path(package.origin).with_name("cel.lark").read_text("utf-8")


def _keyword(token: Token) -> Token:
    return token.update(type=_KEYWORDS[token]) if token in _KEYWORDS else token


PARSER = Lark(
    _grammar() + _ADDITIONS, parser="lalr", start="expr", priority="invert",
    propagate_positions=True, maybe_placeholders=False, lexer_callbacks={"IDENT": _keyword},
)
