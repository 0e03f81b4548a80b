"""Regular expressions from users, matched in time proportional to the text.

Python's own engine backtracks, which can take practically forever for some patterns (``(a|aa)+$``). This one never
tries a part of the pattern twice at one place of the text. It is slower on simple patterns, so it is used only where
Python's could be slow, or could miss the longest match, which is the one that counts in POSIX.
"""

from __future__ import annotations

import re
from bisect import bisect
from collections.abc import Iterable, Iterator
from importlib import import_module
from itertools import groupby
from typing import Any

kinds: Any = import_module("re._constants")
_parser: Any = import_module("re._parser")
_compiler: Any = import_module("re._compiler")

MAX_STATES = 5_000
MAX_STEPS = 600_000  # in one text
MAX_QUICK = 20_000_000  # steps of Python's engine in the worst case
_LONG = 1 << 26  # longer than any text
_SINGLE = (kinds.LITERAL, kinds.NOT_LITERAL, kinds.ANY, kinds.IN, kinds.AT)
_AROUND = (kinds.ASSERT, kinds.ASSERT_NOT)
_REPEATS = (kinds.MAX_REPEAT, kinds.MIN_REPEAT)


class PatternTooComplex(ValueError):
    """The pattern or the text is too large, or a feature cannot be matched in linear time."""


class Span:
    """A match, with the methods of ``re.Match`` that are used. ``marks``: where each group begins and ends."""

    def __init__(self, text: str, marks: tuple[int, ...]) -> None:
        self._text, self._marks = text, marks

    def span(self, group: int = 0) -> tuple[int, int]:
        return self._marks[2 * group], self._marks[2 * group + 1]

    def __getitem__(self, group: int) -> str:
        return self._text[slice(*self.span(group))]

    def groups(self) -> tuple[str, ...]:
        return tuple(self[group] for group in range(1, len(self._marks) // 2))


class Automaton:
    """One compiled pattern; ``flags`` are those of ``re``. Without ``longest``, the first alternative wins."""

    def __init__(self, pattern: str, flags: int = 0, *, longest: bool = True) -> None:
        tree = _parser.parse(pattern, flags)
        self._state, self._longest = tree.state, longest
        self._nodes: list[tuple[str, Any, tuple[int, ...]]] = []  # what is done, with which value, where to go on
        self._start = self._build(tree, self._add("end", None))

    def finditer(self, text: str, at: int = 0) -> Iterator[Span]:
        """The matches in order. Raises PatternTooComplex."""
        seen, left, (kind, first, _) = set[int](), MAX_STEPS, self._nodes[self._start]
        while at <= len(text):
            if kind == "test":
                if (possible := first.search(text, at)) is None:
                    return
                at = possible.start()
            marks = self._match(text, at, seen, left)
            if marks:
                yield Span(text, marks)
                seen, left = set(), left - len(seen)
            at = max(at + 1, marks[1] if marks else 0)

    def _match(self, text: str, begin: int, seen: set[int], most: int) -> tuple[int, ...]:
        """The marks of the match that begins there, if there is one. ``seen``: the steps that have been tried."""
        nodes, best = self._nodes, tuple[int, ...]()
        ways = [(self._start, begin, (-1,) * (2 * self._state.groups - 2))]
        while ways and (self._longest or not best):
            node, at, marks = ways.pop()
            while (step := at * MAX_STATES + node) not in seen:
                seen.add(step)
                if len(seen) > most:
                    raise PatternTooComplex("matching this pattern against such a long line is not simulated")
                kind, value, after = nodes[node]
                if kind == "test":
                    if (found := value.match(text, at)) is None:
                        break
                    at = found.end()
                elif kind == "fork":
                    ways += [(other, at, marks) for other in after[:0:-1]]
                elif kind == "mark":
                    marks = (*marks[:value], at, *marks[value + 1:])
                else:
                    best = best if best and best[1] >= at else (begin, at, *marks)
                    break
                node = after[0]
        return best

    # -- building, from the end to the beginning

    def _add(self, kind: str, value: Any, *after: int) -> int:
        if len(self._nodes) >= MAX_STATES:
            raise PatternTooComplex("a pattern this large is not simulated")
        self._nodes.append((kind, value, after))
        return len(self._nodes) - 1

    def _build(self, parts: Iterable[Any], after: int) -> int:
        for is_plain, run in reversed([(is_plain, [*run]) for is_plain, run in groupby(parts, _is_plain)]):
            if is_plain:
                after = self._add("test", _compiler.compile(_parser.SubPattern(self._state, run)), after)
            for kind, value in () if is_plain else reversed(run):
                if kind is kinds.SUBPATTERN and value[0] and not value[1] | value[2]:
                    inner = self._build(value[3], self._add("mark", 2 * value[0] - 1, after))
                    after = self._add("mark", 2 * value[0] - 2, inner)
                elif kind is kinds.BRANCH:
                    after = self._add("fork", None, *(self._build(branch, after) for branch in value[1]))
                elif kind in _REPEATS:
                    after = self._repeat(value, after, 1 if kind is kinds.MAX_REPEAT else -1)
                else:
                    raise PatternTooComplex(
                        "backreferences and long lookaheads are not simulated in this kind of pattern"
                    )
        return after

    def _repeat(self, repeat: tuple[int, int, Any], end: int, order: int) -> int:
        (least, most, parts), after = repeat, end
        if most is kinds.MAXREPEAT:
            after = self._add("fork", None)
            self._nodes[after] = ("fork", None, (self._build(parts, after), end)[::order])
        for _ in range(0 if most is kinds.MAXREPEAT else most - least):
            after = self._add("fork", None, *(self._build(parts, after), end)[::order])
        for _ in range(least):
            after = self._add("fork", None, self._build(parts, after))
        return after


class Pattern:
    """A user's pattern. Python's engine matches it where that is certain to be fast and right. Making it and matching
    raise PatternTooComplex."""

    def __init__(self, pattern: str, flags: int = 0, *, longest: bool = True) -> None:
        self._quick, tree = re.compile(pattern, flags), _parser.parse(pattern, flags)
        self.groups, self.groupindex = self._quick.groups, self._quick.groupindex
        self._sure = Automaton(pattern, flags, longest=longest) if _ways(tree, _LONG) > 1 else None
        self._quick_below = bisect(range(_LONG), MAX_QUICK, key=lambda length: length * _ways(tree, length))
        self._may_miss = longest and "BRANCH" in repr(tree)

    def matches(self, text: str) -> bool:
        return (self._quick.search(text) if len(text) < self._quick_below else self.search(text)) is not None

    def search(self, text: str) -> re.Match[str] | Span | None:
        return next(self.finditer(text), None)

    def finditer(self, text: str) -> Iterator[re.Match[str] | Span]:
        """The matches in order, but no empty one directly after another."""
        every: Iterable[re.Match[str] | Span] = self._quick.finditer(text)
        if self._sure is not None and len(text) >= self._quick_below:
            every = self._sure.finditer(text)
        elif self._sure is not None and self._may_miss and (first := self._quick.search(text)):
            every = self._sure.finditer(text, first.start())
        end = -1
        for found in every:
            if found.span()[1] != end:
                yield found
            end = found.span()[1]


def _is_plain(part: tuple[Any, Any]) -> bool:
    return part[0] in _SINGLE or (part[0] in _AROUND and _ways([part], _LONG) <= 64)


def _ways(parts: Iterable[Any], length: int) -> int:
    """In how many ways Python's engine may try them at one place of a text of this length."""
    count = 1
    for kind, value in parts:
        if kind in _REPEATS:
            least, most, inner = value
            choices = most - least + least // 64 if len(inner) == 1 and inner[0][0] in _SINGLE else most
            count *= (min(choices, length) + 1) * _ways(inner, length) ** min(most, 32)
        elif kind is kinds.BRANCH:
            count *= sum(_ways(branch, length) for branch in value[1])
        elif kind is kinds.SUBPATTERN or kind in _AROUND:
            count *= _ways(value[-1], length)
        elif kind not in (*_SINGLE, kinds.GROUPREF):
            count *= _LONG
    return min(count, _LONG)
