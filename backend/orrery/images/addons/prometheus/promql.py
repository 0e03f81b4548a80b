"""Reads queries in PromQL: https://prometheus.io/docs/prometheus/latest/querying/basics."""

from __future__ import annotations

import math
import re
from typing import NamedTuple

from orrery.machinery.expressions.limits import MAX_NESTING
from orrery.machinery.expressions.numbers import LARGEST

_UNITS_MS = {"ms": 1, "s": 1000, "m": 60_000, "h": 3_600_000, "d": 86_400_000, "w": 604_800_000, "y": 31_536_000_000}
_TOKEN = re.compile(r"""(?:\s|\#[^\n]*)*+(?:
    (?P<duration>(?:\d+(?:ms|[smhdwy]))+(?!\w)) | (?P<number>(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?) |
    (?P<text>"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`) | (?P<word>[A-Za-z_:][\w:]*) |
    (?P<sign>=~|!~|==|!=|<=|>=|[-+*/%^<>(){}\[\],=]) | (?P<end>$) )""", re.VERBOSE | re.ASCII)
_BINDING = ({"or"}, {"and", "unless"}, {"==", "!=", "<", ">", "<=", ">="}, {"+", "-"}, {"*", "/", "%"})
"""Operators, from the weakest."""
AGGREGATIONS = ("sum", "min", "max", "avg", "count", "group", "topk", "bottomk", "quantile", "stddev")
_WITH_PARAMETER = ("topk", "bottomk", "quantile")
SETS = ("and", "or", "unless")


class QueryError(ValueError):
    """The query cannot be read, or has no result."""


class Number(NamedTuple):
    value: float


class StringLiteral(NamedTuple):
    value: str


class SeriesMatcher(NamedTuple):
    """``sign``: = != =~ !~."""

    label: str
    sign: str
    value: str


class Selector(NamedTuple):
    """Series by name and labels; with ``range_ms`` their values over that time."""

    name: str
    matchers: tuple[SeriesMatcher, ...] = ()
    range_ms: int = 0
    offset_ms: int = 0


class FunctionCall(NamedTuple):
    function: str
    arguments: tuple[Node, ...]


class Aggregation(NamedTuple):
    """``without``: over all labels but these."""

    operation: str
    inner: Node
    labels: frozenset[str] = frozenset()
    without: bool = False
    parameter: Node | None = None


class Binary(NamedTuple):
    """``on``: matches series by exactly these labels; otherwise by all others. ``many``: the side ("left", "right")
    that may have several series for one of the other side, from which it takes the labels ``taken``."""

    sign: str
    left: Node
    right: Node
    as_number: bool = False
    labels: frozenset[str] = frozenset()
    on: bool = False
    many: str = ""
    taken: frozenset[str] = frozenset()


Node = Number | StringLiteral | Selector | FunctionCall | Aggregation | Binary


def duration_ms(text: str) -> int:
    """A duration such as 1h30m. Raises QueryError."""
    if not re.fullmatch(r"(?:[0-9]{1,19}(?:ms|[smhdwy]))+|0", text):
        raise QueryError(f'not a valid duration string: "{text}"')
    total_ms = sum(int(number) * _UNITS_MS[unit] for number, unit in re.findall(r"(\d+)(ms|[smhdwy])", text))
    if total_ms * 10**6 > LARGEST:
        raise QueryError("duration out of range")
    return total_ms


def read(query: str) -> Node:
    """Parses a query into its syntax tree. Raises QueryError."""
    parser = _Parser(query)
    found = parser.expression()
    if parser.kind != "end":
        raise parser.error()
    return found


class _Parser:
    """``kind`` and ``word``: the next token."""

    def __init__(self, query: str) -> None:
        self._query = query
        self._place = self._begin = self._depth = 0
        self.kind = self.word = ""
        self._next()

    def error(self, wanted: str = "") -> QueryError:
        before = self._query[:self._begin].split("\n")
        found = "end of input" if self.kind == "end" else f'"{self.word}"'
        more = f", expected {wanted}" if wanted else ""
        return QueryError(f"{len(before)}:{len(before[-1]) + 1}: parse error: unexpected {found}{more}")

    def _next(self) -> str:
        """Goes on to the next token, and returns the one before."""
        last, match = self.word, _TOKEN.match(self._query, self._place)
        if match is None:
            rest = self._query[self._place:].lstrip()
            self._begin, self.kind, self.word = len(self._query) - len(rest), "unknown", rest[:1]
            raise self.error()
        self.kind = match.lastgroup or ""
        self.word, self._begin, self._place = match[self.kind], match.start(self.kind), match.end()
        return last

    def _take(self, word: str) -> bool:
        if self.word != word or self.kind == "text":
            return False
        self._next()
        return True

    def _need(self, word: str) -> None:
        if not self._take(word):
            raise self.error(f'"{word}"')

    def expression(self, strength: int = 0) -> Node:
        if strength == len(_BINDING):
            return self._signed()
        left = self.expression(strength + 1)
        while self.kind in ("sign", "word") and self.word in _BINDING[strength]:
            sign, as_number = self._next(), self._take("bool")
            labels, on, many, taken = frozenset[str](), False, "", frozenset[str]()
            if self.word in ("on", "ignoring"):
                on = self._next() == "on"
                labels = self._labels()
            if self.word in ("group_left", "group_right"):
                many = self._next().removeprefix("group_")
                taken = self._labels() if self.word == "(" else taken
            left = Binary(sign, left, self.expression(strength + 1), as_number, labels, on, many, taken)
        return left

    def _signed(self) -> Node:
        """Reads an operand. Every kind of nesting passes through here."""
        if self._depth > MAX_NESTING:
            raise QueryError(f"a query with more than {MAX_NESTING} levels of nesting is not simulated")
        self._depth += 1
        if self.word in ("-", "+") and self.kind == "sign":
            found: Node = Binary("*", Number(-1.0 if self._next() == "-" else 1.0), self._signed())
        else:
            base = self._atom()
            found = Binary("^", base, self._signed()) if self._take("^") else base
        self._depth -= 1
        return found

    def _atom(self) -> Node:
        match self.kind:
            case "number":
                return Number(float(self._next()))
            case "text":
                return StringLiteral(_unquoted(self._next()))
            case "sign" if self.word == "(":
                self._next()
                inner = self.expression()
                self._need(")")
                return inner
            case "sign" if self.word == "{":
                return self._selector("")
            case "word":
                return self._named()
        raise self.error()

    def _named(self) -> Node:
        name = self._next()
        if name.lower() in ("inf", "nan"):
            return Number(math.inf if name.lower() == "inf" else math.nan)
        if name in AGGREGATIONS and self.word in ("(", "by", "without"):
            return self._aggregation(name)
        if self.word != "(":
            return self._selector(name)
        return FunctionCall(name, self._arguments())

    def _arguments(self) -> tuple[Node, ...]:
        found = list[Node]()
        self._need("(")
        while not self._take(")"):
            found.append(self.expression())
            if self.word != ")":
                self._need(",")
        return tuple(found)

    def _aggregation(self, operation: str) -> Node:
        labels, without = self._grouping()
        arguments = self._arguments()
        if self.word in ("by", "without"):
            labels, without = self._grouping()
        if len(arguments) != 1 + (operation in _WITH_PARAMETER):
            raise QueryError(f"parse error: wrong number of arguments for aggregate expression {operation}")
        parameter = arguments[0] if len(arguments) > 1 else None
        return Aggregation(operation, arguments[-1], labels, without, parameter)

    def _grouping(self) -> tuple[frozenset[str], bool]:
        if self.word not in ("by", "without"):
            return frozenset(), False
        without = self._next() == "without"
        return self._labels(), without

    def _labels(self) -> frozenset[str]:
        found = list[str]()
        self._need("(")
        while not self._take(")"):
            found.append(self._label())
            if self.word != ")":
                self._need(",")
        return frozenset(found)

    def _label(self) -> str:
        if self.kind != "word":
            raise self.error("label")
        return self._next()

    def _selector(self, name: str) -> Selector:
        matchers = list[SeriesMatcher]()
        if self._take("{"):
            while not self._take("}"):
                label = self._label()
                if self.word not in ("=", "!=", "=~", "!~"):
                    raise self.error("label matching operator")
                sign = self._next()
                if self.kind != "text":
                    raise self.error("string")
                matchers.append(SeriesMatcher(label, sign, _unquoted(self._next())))
                if self.word != "}":
                    self._need(",")
        range_ms = self._duration("]") if self._take("[") else 0
        return Selector(name, tuple(matchers), range_ms, self._duration() if self._take("offset") else 0)

    def _duration(self, end: str = "") -> int:
        if self.kind != "duration":
            raise self.error("duration")
        found = duration_ms(self._next())
        if end:
            self._need(end)
        return found


def _unquoted(text: str) -> str:
    if text[0] == "`":
        return text[1:-1]
    return re.sub(r"\\(.)", lambda match: {"n": "\n", "t": "\t"}.get(match[1], match[1]), text[1:-1])
