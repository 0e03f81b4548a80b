"""Reads the scripts of sed, awk and jq piece by piece."""

from __future__ import annotations

import re

from orrery.userland.options import UsageError


class TextScriptError(UsageError):
    """A script is wrong, or uses something that is not simulated."""


class ScriptScanner:
    """``space``: the pattern of what may stand before each piece."""

    def __init__(self, text: str, space: str) -> None:
        self.text, self.at, self._space = text, 0, re.compile(space)

    def take(self, pattern: str, *, skip: bool = True) -> str | None:
        """The next piece, if it matches."""
        space = self._space.match(self.text, self.at) if skip else None
        found = re.compile(pattern).match(self.text, space.end() if space else self.at)
        if found is None:
            return None
        self.at = found.end()
        return found[0]

    def expect(self, pattern: str, *, skip: bool = True) -> str:
        found = self.take(pattern, skip=skip)
        if found is None:
            place = self.text[self.at:].strip()[:20]
            raise TextScriptError(f"syntax error, or not simulated, at {repr(place) if place else 'the end'}")
        return found
