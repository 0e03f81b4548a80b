"""Expands the words of a command to its arguments: variables, then file patterns."""

from __future__ import annotations

import re

from orrery.terminal.context import ShellState
from orrery.terminal.files import HOME
from orrery.terminal.grammar import Word, substitute
from orrery.userland.system.memory import check_size

_ASSIGNMENT = re.compile(r"([A-Za-z_]\w*)=(.*)", re.S)
_PATTERN = "*?["


def words(given: list[Word], shell: ShellState) -> list[str]:
    """Raises OutOfMemory."""
    found: list[str] = []
    check_size(sum(len(_value(piece.text, piece.quote, shell)) for word in given for piece in word))
    for word in given:
        if not any(piece.quote for piece in word):
            found += _expand_unquoted("".join(piece.text for piece in word), shell)
        else:
            found.append("".join(_value(piece.text, piece.quote, shell) for piece in word))
    return found


def assignment(word: str) -> tuple[str, str] | None:
    """The name and value of NAME=value; None if it is no assignment."""
    match = _ASSIGNMENT.fullmatch(word)
    return (match[1], match[2]) if match else None


def _expand_unquoted(text: str, shell: ShellState) -> list[str]:
    """An unquoted word: a variable may expand to several words or none, and file patterns are expanded."""
    if text == "~" or text.startswith("~/"):
        text = HOME + text[1:]
    if "$" in text:
        value = substitute(text, shell.variables)
        parts = value.split() if assignment(text) is None else [value]
    else:
        parts = [text]
    found: list[str] = []
    for part in parts:
        matching = shell.files.matching(part) if any(letter in part for letter in _PATTERN) else []
        found += matching or [part]
    return found


def _value(text: str, quote: str, shell: ShellState) -> str:
    return text if quote == "'" else substitute(text, shell.variables)
