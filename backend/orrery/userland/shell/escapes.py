"""Backslash escapes, as ``echo -e``, ``printf`` and ``$'...'`` read them."""

from __future__ import annotations

import re

_ESCAPE = re.compile(r"\\(0[0-7]{0,3}|x[0-9a-fA-F]{1,2}|.)", re.DOTALL)
_ESCAPED = {"n": "\n", "t": "\t", "r": "\r", "a": "\a", "b": "\b", "e": "\x1b", "\\": "\\", "c": ""}


def unescaped(text: str) -> str:
    """A text with its backslash escapes replaced."""

    def one(found: re.Match[str]) -> str:
        letter = found[1]
        if letter[0] == "0":
            return chr(int(letter, 8))
        return chr(int(letter[1:], 16)) if letter[0] == "x" and len(letter) > 1 else _ESCAPED.get(letter, f"\\{letter}")

    return _ESCAPE.sub(one, text)
