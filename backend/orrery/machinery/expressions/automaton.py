"""Regular expressions from users, matched in time proportional to the text.

Python's own engine backtracks, which can take practically forever for some patterns (``(a|aa)+$``). This one follows
all alternatives at once, character by character, and caches its states. It is slower on simple patterns, so it is used
only for patterns of unknown cost.

If a text matches in several ways, the longest match counts, as in grep. There are no groups.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from importlib import import_module
from typing import Any, NamedTuple

kinds: Any = import_module("re._constants")
_parser: Any = import_module("re._parser")

MAX_STATES = 1_000
MAX_REMEMBERED = 20_000
MAX_QUICK = 20_000_000  # steps of Python's engine in the worst case
NESTED = 1_000

_SPACES = " \t\n\r\f\v"


class PatternTooComplex(ValueError):
    """The pattern is too large, or needs a feature that cannot be matched in linear time."""


class Span(NamedTuple):
    """A match: ``found[0]`` is its text, as of Python's own."""

    text: str
    begin: int
    end: int

    def __getitem__(self, place: Any) -> str:  # type: ignore[override]
        return self.text

    def span(self) -> tuple[int, int]:
        return self.begin, self.end


class _Position(NamedTuple):
    """The characters before and after a position."""

    first: bool
    last: bool
    boundary: bool


class Automaton:
    """One compiled pattern; ``flags`` are those of ``re``."""

    def __init__(self, pattern: str, flags: int = 0) -> None:
        tree = _parser.parse(pattern, flags)
        self._ignore_case = bool(tree.state.flags & 2)
        self._nodes: list[tuple[Any, Any, tuple[int, ...]]] = []  # what is wanted, its value, where to go on
        self._final = self._add("end", None)
        self._start = frozenset({self._build(list(tree), self._final)})
        self._closed: dict[tuple[frozenset[int], _Position], tuple[frozenset[int], bool]] = {}
        self._steps: dict[tuple[frozenset[int], str], frozenset[int]] = {}

    def search(self, text: str) -> bool:
        """Whether it matches anywhere."""
        ahead = self._start
        for at in range(len(text) + 1):
            ready, done = self._close(ahead, _place(text, at))
            if done:
                return True
            if at < len(text):
                ahead = self._step(ready, text[at]) | self._start
        return False

    def finditer(self, text: str, effort: int = 200_000) -> Iterator[Span]:
        """The matches in order, the longest at each position; stops after a fixed number of steps."""
        at = 0
        while at <= len(text) and effort > 0:
            ahead, end, here = self._start, -1, at
            while ahead:
                effort -= 1
                ready, done = self._close(ahead, _place(text, here))
                end = here if done else end
                if here == len(text):
                    break
                ahead = self._step(ready, text[here])
                here += 1
            if end >= 0:
                yield Span(text[at:end], at, end)
            at = max(at + 1, end)

    # -- running

    def _close(self, states: frozenset[int], place: _Position) -> tuple[frozenset[int], bool]:
        """The states that wait for a character there, and whether the pattern is over."""
        found = self._closed.get((states, place))
        if found is None:
            seen = set(states)
            pending, ready, done = list(states), set(), False
            while pending:
                state = pending.pop()
                kind, value, after = self._nodes[state]
                if kind == "end":
                    done = True
                elif kind == "char":
                    ready.add(state)
                elif kind == "fork" or _holds(value, place):
                    pending += [each for each in after if each not in seen]
                    seen.update(after)
            found = frozenset(ready), done
            self._remember(self._closed, (states, place), found)
        return found

    def _step(self, states: frozenset[int], char: str) -> frozenset[int]:
        found = self._steps.get((states, char))
        if found is None:
            chars = (char.lower(), char.upper()) if self._ignore_case else (char,)
            found = frozenset(self._nodes[state][2][0] for state in states if _takes_one(self._nodes[state][1], chars))
            self._remember(self._steps, (states, char), found)
        return found

    @staticmethod
    def _remember(known: dict[Any, Any], key: Any, value: Any) -> None:
        if len(known) >= MAX_REMEMBERED:
            known.clear()
        known[key] = value

    # -- building, from the end to the beginning

    def _add(self, kind: str, value: Any, *after: int) -> int:
        if len(self._nodes) >= MAX_STATES:
            raise PatternTooComplex("the pattern is too large")
        self._nodes.append((kind, value, after))
        return len(self._nodes) - 1

    def _build(self, parts: Iterable[Any], after: int) -> int:
        for kind, value in reversed(list(parts)):
            if kind in (kinds.LITERAL, kinds.NOT_LITERAL, kinds.ANY, kinds.IN):
                after = self._add("char", (kind, value), after)
            elif kind is kinds.AT:
                after = self._add("at", value, after)
            elif kind is kinds.SUBPATTERN:
                after = self._build(value[3], after)
            elif kind is kinds.BRANCH:
                after = self._add("fork", None, *(self._build(branch, after) for branch in value[1]))
            elif kind in (kinds.MAX_REPEAT, kinds.MIN_REPEAT):
                least, most, inner = value
                after = self._repeat(least, most, inner, after)
            else:
                raise PatternTooComplex("no references and no looking ahead or back, please")
        return after

    def _repeat(self, least: int, most: int, parts: Any, after: int) -> int:
        if most is kinds.MAXREPEAT:
            loop = self._add("fork", None)
            self._nodes[loop] = ("fork", None, (self._build(parts, loop), after))
            after = loop
        else:
            end = after
            for _ in range(min(most - least, MAX_STATES)):
                after = self._add("fork", None, self._build(parts, after), end)
        for _ in range(min(least, MAX_STATES)):
            after = self._build(parts, after)
        return after


class Pattern:
    """A user's pattern with the methods of ``re.Pattern`` that are used. Python's engine matches it if that is certain
    to be fast: no nested repetitions, and a text short enough for consecutive ones."""

    def __init__(self, pattern: str, flags: int = 0) -> None:
        self._quick = re.compile(pattern, flags)
        self._loops = _loops(_parser.parse(pattern, flags))
        self._sure = Automaton(pattern, flags) if self._loops else None

    def search(self, text: str) -> re.Match[str] | Span | None:
        if self._sure is None or self._is_soon_done(text):
            return self._quick.search(text)
        return next(self._sure.finditer(text), Span("", 0, 0)) if self._sure.search(text) else None

    def finditer(self, text: str) -> Iterator[re.Match[str] | Span]:
        if self._sure is None or self._is_soon_done(text):
            return self._quick.finditer(text)
        return self._sure.finditer(text)

    def sub(self, new: str, text: str, count: int = 0) -> str:
        if self._sure is None or self._is_soon_done(text):
            return self._quick.sub(new, text, count=count)
        parts, at = [], 0
        for number, found in enumerate(self._sure.finditer(text), start=1):
            parts += [text[at : found.begin], new.replace(r"\g<0>", found.text)]
            at = found.end
            if number == count:
                break
        return "".join(parts) + text[at:]

    def _is_soon_done(self, text: str) -> bool:
        return bool(len(text) ** (self._loops + 1) <= MAX_QUICK)


def _loops(parts: Iterable[Any]) -> int:
    """The number of consecutive repetitions; NESTED if one contains another."""
    count = 0
    for kind, value in parts:
        if kind in (kinds.MAX_REPEAT, kinds.MIN_REPEAT):
            if _loops(value[2]) or "BRANCH" in repr(value[2]):
                return NESTED
            count += 1
        elif kind is kinds.SUBPATTERN:
            count += _loops(value[3])
        elif kind is kinds.BRANCH:
            count += sum(map(_loops, value[1]))
    return count


def _place(text: str, at: int) -> _Position:
    before = at > 0 and _is_word(text[at - 1])
    behind = at < len(text) and _is_word(text[at])
    return _Position(at == 0, at == len(text), before != behind)


def _holds(condition: Any, place: _Position) -> bool:
    if condition in (kinds.AT_BEGINNING, kinds.AT_BEGINNING_STRING):
        return place.first
    if condition in (kinds.AT_END, kinds.AT_END_STRING):
        return place.last
    return place.boundary is bool(condition is kinds.AT_BOUNDARY)


def _is_word(char: str) -> bool:
    return char.isalnum() or char == "_"


def _takes_one(wanted: tuple[Any, Any], chars: tuple[str, ...]) -> bool:
    """Whether the character is in one of the ranges, or, for an excluding class, in none."""
    kind, value = wanted
    excludes = kind is kinds.NOT_LITERAL or (kind is kinds.IN and value[0][0] is kinds.NEGATE)
    return (all if excludes else any)(_takes(wanted, char) for char in chars)


def _takes(wanted: tuple[Any, Any], char: str) -> bool:
    kind, value = wanted
    if kind is kinds.LITERAL:
        return bool(ord(char) == value)
    if kind is kinds.NOT_LITERAL:
        return bool(ord(char) != value)
    if kind is kinds.ANY:
        return char != "\n"
    if kind is kinds.RANGE:
        return bool(value[0] <= ord(char) <= value[1])
    if kind is kinds.CATEGORY:
        return _is_of(value, char)
    negated = value[0][0] is kinds.NEGATE
    return any(_takes(each, char) for each in value[negated:]) is not bool(negated)


def _is_of(category: Any, char: str) -> bool:
    name = str(category)
    found = char.isdigit() if "DIGIT" in name else char in _SPACES if "SPACE" in name else _is_word(char)
    return found is not ("_NOT_" in name)
