"""The regular expressions of POSIX, translated for a matcher that takes linear time."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Literal

from orrery.machinery.expressions.automaton import Pattern
from orrery.userland.options import UsageError

MAX_LINE = 4096
MAX_PATTERN = 4096
CLASSES = {
    "alpha": "A-Za-z", "digit": "0-9", "alnum": "0-9A-Za-z", "upper": "A-Z", "lower": "a-z", "xdigit": "0-9A-Fa-f",
    "space": r"\t-\r ", "blank": r"\t ", "punct": r"!-/:-@\[-`{-~", "print": " -~", "graph": "!-~",
    "cntrl": r"\x00-\x1f\x7f",
}
CONTROLS = {"n": "\n", "t": "\t", "r": "\r", "a": "\a", "f": "\f", "v": "\v"}
BRACKETS = r"\[\^?+\]?+(?:\[:\w+:\]|[^\]])*+\]"
_ESCAPE = r"\\x[0-9a-fA-F]{2}|\\0[0-7]{2}|\\."
_TOKEN = re.compile(rf"{BRACKETS}|{_ESCAPE}|.", re.DOTALL)
_AWK_TOKEN = re.compile(rf"\[\^?+\]?+(?:\[:\w+:\]|\\.|[^\]])*+\]|{_ESCAPE}|.", re.DOTALL)
_SPECIAL = {r"\<": r"\b(?=\w)", r"\>": r"\b(?<=\w)", r"\`": r"\A", r"\'": r"\Z"}
Dialect = Literal["grep", "sed", "awk", "perl"]


@lru_cache(maxsize=256)
def compile_pattern(
    pattern: str, *, extended: bool = False, fixed: bool = False, ignore_case: bool = False, whole_word: bool = False,
    whole_line: bool = False, dialect: Dialect = "grep",
) -> Pattern:
    """For grep, each line is an alternative. Perl's ``\\K`` becomes the group K. Raises ValueError with a message for
    the user."""
    parts = pattern.split("\n") if dialect == "grep" else [pattern]
    if len(pattern) > MAX_PATTERN or (len(parts) > 1 and not fixed and re.search(r"\\[1-9]", pattern)):
        raise UsageError("a pattern this large is not simulated")
    text = "|".join(re.escape(part) if fixed else _translated(part, extended, dialect) for part in parts)
    text = rf"\A(?:{text})\Z" if whole_line else rf"(?<!\w)(?:{text})(?!\w)" if whole_word else text
    try:
        return Pattern(text, re.IGNORECASE * ignore_case | re.DOTALL * (dialect != "perl"), longest=dialect != "perl")
    except (re.error, RecursionError, OverflowError) as error:
        raise UsageError(f"Invalid regular expression, or not simulated: {error}") from None


def _translated(pattern: str, extended: bool, dialect: Dialect) -> str:
    tokens = (_AWK_TOKEN if dialect in ("awk", "perl") else _TOKEN).findall(pattern)
    if dialect == "perl":
        text = "".join(_brackets(each, dialect) if each[0] == "[" else each for each in tokens)
        return re.sub(r"\(\?<(?=\w)", "(?P<", text).replace(r"\K", "(?P<K>)")
    if not extended:  # there, these are ordinary characters unless they follow a backslash
        tokens = [(each[1:] or f"\\{each}") if re.fullmatch(r"\\?[+?|(){}]", each) else each for each in tokens]
    made = ["("]
    for token, after in zip(tokens, [*tokens[1:], ")"], strict=False):
        if token in "*+?" and made[-1] in ("(", "|", "^"):
            token = "" if extended else f"\\{token}"
        elif token in "*+?" and made[-1] in ("*", "+", "?"):
            token = token if made.pop() == token else "*"
        elif token == "^" and not extended and made[-1] not in ("(", "|"):
            token = r"\^"
        elif token == "$":
            token = r"\Z" if extended or after in (")", "|") else r"\$"
        elif token[0] == "[":
            token = _brackets(token, dialect)
        elif token[0] == "\\" and token[1:] and token[1] not in "wWsSbB123456789":
            token = _SPECIAL.get(token) or _escaped(token, dialect)
        made += [token] * bool(token)
    return "".join(made[1:])


def _escaped(token: str, dialect: Dialect) -> str:
    if dialect == "sed" and token[1] in "cdo":
        raise UsageError(f"{token} in a regular expression is not simulated")
    return token if dialect != "grep" and (token[1] in CONTROLS or len(token) > 2) else re.escape(token[1:])


def _brackets(token: str, dialect: Dialect) -> str:
    """In them, a backslash is itself for grep, and for sed unless it begins a control character."""

    def member(found: re.Match[str]) -> str:
        if found[0] in ("[.", "[=") or (found[1] and found[1] not in CLASSES):
            raise UsageError(f"the character class in {token} is invalid or not simulated")
        if found[1] or len(found[0]) == 1:
            return CLASSES[found[1]] if found[1] else f"\\{found[0]}"
        return found[0]

    if re.fullmatch(r"\[(:\w+:\])?", token):
        raise UsageError("character class syntax is [[:space:]], not [:space:]" if token[1:] else "Unmatched [")
    escape = {"grep": "", "sed": r"\\[ntr\\]|\\x[0-9a-fA-F]{2}|"}.get(dialect, r"\\.|")
    return "[" + re.sub(rf"\[:(\w+):\]|\[[.=](?=.+[.=]\])|{escape}[\\\[&~|]|(?<=-)-", member, token[1:])
