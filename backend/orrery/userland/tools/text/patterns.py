"""Compiles grep's patterns. Matching takes linear time for every pattern (`orrery.machinery.expressions.automaton`);
patterns for
which that is impossible are refused."""

from __future__ import annotations

import re

from orrery.machinery.expressions.automaton import Pattern

MAX_LINE = 4096
MAX_PATTERN = 200
_CLASSES = {
    "[:alpha:]": "A-Za-z",
    "[:digit:]": "0-9",
    "[:alnum:]": "A-Za-z0-9",
    "[:space:]": r"\s",
    "[:upper:]": "A-Z",
    "[:lower:]": "a-z",
}


def compile_pattern(
    pattern: str, *, extended: bool, fixed: bool, ignore_case: bool, whole_word: bool
) -> Pattern:
    """Raises ValueError with a message for the user."""
    if len(pattern) > MAX_PATTERN:
        raise ValueError("the pattern is too long")
    if fixed:
        translated = re.escape(pattern)
    else:
        for name, members in _CLASSES.items():
            pattern = pattern.replace(name, members)
        translated = pattern if extended else _from_basic(pattern)
    if whole_word:
        translated = rf"\b(?:{translated})\b"
    try:
        return Pattern(translated, re.IGNORECASE if ignore_case else 0)
    except re.error as error:
        raise ValueError(f"Invalid regular expression: {error}") from None


def _from_basic(pattern: str) -> str:
    """Converts a basic expression: there, + ? | ( ) { } are ordinary characters unless they follow a backslash.
    So are ^ and $ in the middle of it, and * at its beginning."""
    result, i = "", 0
    while i < len(pattern):
        letter = pattern[i]
        if letter == "\\" and i + 1 < len(pattern):
            after = pattern[i + 1]
            result += after if after in "+?|(){}" else letter + after
            i += 2
            continue
        if letter == "[":
            end = pattern.find("]", i + 2)
            if end > 0:
                result += pattern[i : end + 1]
                i = end + 1
                continue
        is_first = i == 0 or pattern.endswith(("\\(", "\\|"), 0, i)
        is_last = i + 1 == len(pattern) or pattern.startswith(("\\)", "\\|"), i + 1)
        special = {"^": is_first, "$": is_last, "*": not is_first and result != "^"}
        result += "\\" + letter if letter in "+?|(){}" or not special.get(letter, True) else letter
        i += 1
    return result
