"""Computes the result of a query at one time, as Prometheus does (promql/engine.go, functions.go)."""

from __future__ import annotations

import math
import operator
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import cache, lru_cache
from typing import NamedTuple

from orrery.images.addons.prometheus.functions import joined, line_through, replaced
from orrery.images.addons.prometheus.patterns import PATTERN_ERRORS, LabelPattern
from orrery.images.addons.prometheus.promql import (
    SETS,
    Aggregation,
    Binary,
    FunctionCall,
    Node,
    Number,
    QueryError,
    Selector,
    SeriesMatcher,
    StringLiteral,
    read,
)
from orrery.images.addons.prometheus.series import Labels, SeriesStore, labels_key
from orrery.machinery.expressions import numbers
from orrery.machinery.expressions.limits import WorkLimit
from orrery.machinery.portable import float_sum

NAME = "__name__"
MAX_STEPS = 500_000  # of a query: each series counts once for each matcher, function and operator that it passes
Points = Sequence[tuple[int, float]]


class Sample(NamedTuple):
    labels: Labels
    value: float


class Window(NamedTuple):
    """The values of a series over a range of time."""

    labels: Labels
    points: Points
    begin_ms: int
    end_ms: int


Vector = list[Sample]
Value = float | str | Vector | list[Window]


def evaluate(store: SeriesStore, query: str, time_ms: int) -> float | str | Vector:
    """Evaluates a PromQL instant query at ``time_ms``. Raises QueryError."""
    try:
        found = _Evaluation(store, time_ms).value(_read(query))
    except PATTERN_ERRORS as error:
        raise QueryError(str(error)) from None
    if isinstance(found, list) and found and isinstance(found[0], Window):
        raise QueryError("invalid expression type \"range vector\" for an instant query")
    return found  # type: ignore[return-value]


_read = lru_cache(maxsize=200)(read)


class _Evaluation:
    def __init__(self, store: SeriesStore, time_ms: int) -> None:
        self._store = store
        self._time_ms = time_ms
        self._work = WorkLimit(MAX_STEPS, QueryError(
            "query processing would load too many samples into memory in query execution"
        ))

    def value(self, node: Node) -> Value:
        """Takes a chain of operators in a loop, because it may be longer than Python's stack is deep."""
        chain = list[Binary]()
        while isinstance(node, Binary):
            chain.append(node)
            node = node.left
        found = self._counted(self._operand(node))
        for each in reversed(chain):
            found = self._counted(_binary(each, found, self.value(each.right)))
        return found

    def _counted(self, found: Value) -> Value:
        self._work.spend(1 + len(found) if isinstance(found, list) else 1)
        return found

    def _operand(self, node: Number | StringLiteral | Selector | FunctionCall | Aggregation) -> Value:
        match node:
            case Number() | StringLiteral():
                return node.value
            case Selector():
                return self._selected(node)
            case FunctionCall():
                return self._call(node)
            case Aggregation():
                return self._aggregated(node)

    def _vector(self, node: Node, where: str) -> Vector:
        return _as_vector(node, self.value(node), where)

    def _number(self, node: Node, where: str) -> float:
        found = self.value(node)
        if not isinstance(found, float | int):
            raise QueryError(f"parse error: expected type scalar in {where}")
        return found

    def _selected(self, node: Selector) -> Vector | list[Window]:
        now_ms = self._time_ms - node.offset_ms
        series = [*self._store.named(node.name)]
        self._work.spend(len(series))
        for matcher in node.matchers:
            self._work.spend(len(series))
            fits = cache(_test_of(matcher))
            series = [each for each in series if fits(each.labels.get(matcher.label, ""))]
        if node.range_ms:
            begin_ms = now_ms - node.range_ms
            windows = [Window(each.labels, each.between(begin_ms, now_ms), begin_ms, now_ms) for each in series]
            return [each for each in windows if each.points]
        return [Sample(each.labels, value) for each in series if (value := each.at(now_ms)) is not None]

    # -- functions

    def _call(self, node: FunctionCall) -> Value:
        name, arguments = node.function, node.arguments
        where = f'call to function "{name}"'
        if name == "time" and not arguments:
            return self._time_ms / 1000
        if name not in _FUNCTIONS and name not in _OVER_TIME and name not in _OTHERS:
            raise QueryError(f'parse error: unknown function with name "{name}"')
        if not arguments:
            raise QueryError(f"parse error: expected 1 argument(s) in {where}, got 0")
        last = arguments[-1]
        match name:
            case "vector":
                return [Sample({}, self._number(last, where))]
            case "scalar":
                found = self._vector(last, where)
                return found[0].value if len(found) == 1 else math.nan
            case "absent":
                return [] if self._vector(last, where) else [Sample(_equal_labels(last), 1.0)]
            case "histogram_quantile":
                return _quantiles(self._number(arguments[0], where), self._vector(last, where))
            case "label_replace" | "label_join" if len(arguments) >= 3:
                return self._relabelled(node, where)
            case "clamp_min" | "clamp_max" if len(arguments) == 2:
                limit, choose = self._number(last, where), max if name == "clamp_min" else min
                return [Sample(_unnamed(each.labels), choose(limit, each.value))
                        for each in self._vector(arguments[0], where)]
            case "predict_linear" | "deriv":
                ahead_s = self._number(last, where) if name == "predict_linear" else None
                return self._lines(arguments[0], where, ahead_s)
        if name in _OTHERS:
            raise QueryError(f"parse error: wrong number of arguments in {where}")
        if name in _FUNCTIONS:
            return [Sample(_unnamed(each.labels), float(_FUNCTIONS[name](each.value)))
                    for each in self._vector(last, where)]
        windows = self.value(last)
        if not isinstance(last, Selector) or not last.range_ms or not isinstance(windows, list):
            raise QueryError(f"parse error: expected type range vector in {where}, got instant vector")
        results = ((each.labels, _OVER_TIME[name](each)) for each in windows if isinstance(each, Window))
        return [Sample(_unnamed(labels), value) for labels, value in results if value is not None]

    def _relabelled(self, node: FunctionCall, where: str) -> Vector:
        target, text, *rest = (self._text(each, where) for each in node.arguments[1:])
        if node.function == "label_replace" and len(rest) != 2:
            raise QueryError(f"parse error: expected 5 argument(s) in {where}, got {len(node.arguments)}")
        pattern, found = LabelPattern(rest[1]) if node.function == "label_replace" else None, Vector()
        for labels, value in self._vector(node.arguments[0], where):
            new = replaced(labels, target, text, rest[0], pattern) if pattern else joined(labels, target, text, rest)
            self._work.spend(len(rest) + (len(text) + len(new.get(target, ""))) // 16)
            found.append(Sample(new, value))
        return found

    def _lines(self, node: Node, where: str, ahead_s: float | None) -> Vector:
        """The slopes of series, or with ``ahead_s`` their values in the future."""
        found = self.value(node)
        if not isinstance(node, Selector) or not node.range_ms or not isinstance(found, list):
            raise QueryError(f"parse error: expected type range vector in {where}, got instant vector")
        lines = [(each.labels, line_through(each.points, self._time_ms)) for each in found if isinstance(each, Window)]
        return [Sample(_unnamed(labels), line[0] if ahead_s is None else line[1] + line[0] * ahead_s)
                for labels, line in lines if line is not None]

    def _text(self, node: Node, where: str) -> str:
        found = self.value(node)
        if not isinstance(found, str):
            raise QueryError(f"parse error: expected type string in {where}")
        return found

    def _aggregated(self, node: Aggregation) -> Vector:
        groups: dict[tuple[tuple[str, str], ...], Vector] = {}
        for sample in self._vector(node.inner, f"aggregation expression {node.operation}"):
            labels = _reduced(sample.labels, node.labels, keep=not node.without)
            groups.setdefault(labels_key(labels), []).append(sample)
        parameter = self._number(node.parameter, node.operation) if node.parameter is not None else 0
        if node.operation in ("topk", "bottomk"):
            if not -numbers.LARGEST <= parameter <= numbers.LARGEST:
                raise QueryError(f"Scalar value {parameter} overflows int64")
            first = node.operation == "topk"
            return [each for group in groups.values()
                    for each in sorted(group, key=lambda one: one.value, reverse=first)[:max(0, int(parameter))]]
        combine = _AGGREGATIONS[node.operation]
        return [Sample(dict(key), combine([each.value for each in group], parameter)) for key, group in groups.items()]


# -- operators


def _as_vector(node: Node, found: Value, where: str) -> Vector:
    if not isinstance(found, list) or isinstance(node, Selector) and node.range_ms:
        raise QueryError(f"parse error: expected type instant vector in {where}")
    return found  # type: ignore[return-value]


def _binary(node: Binary, left: Value, right: Value) -> Value:
    if isinstance(left, str) or isinstance(right, str):
        raise QueryError("parse error: binary expression must contain only scalar and instant vector types")
    if node.sign in SETS or (isinstance(left, list) and isinstance(right, list)):
        vectors = _as_vector(node.left, left, node.sign), _as_vector(node.right, right, node.sign)
        return _set(node, *vectors) if node.sign in SETS else _matched(node, *vectors)
    combine = _OPERATORS[node.sign]
    if not isinstance(left, list) and not isinstance(right, list):
        return float(combine(left, right))
    swapped = not isinstance(left, list)
    vector = _as_vector(node.right, right, node.sign) if swapped else _as_vector(node.left, left, node.sign)
    number = left if swapped else right
    assert isinstance(number, float | int)
    pairs = ((each, (number, each.value) if swapped else (each.value, number)) for each in vector)
    results = (_result(node, each.labels, combine(*pair), each.value) for each, pair in pairs)
    return [each for each in results if each is not None]


def _result(node: Binary, labels: Labels, found: float | bool, value: float) -> Sample | None:
    """A comparison keeps the sample or not; other operators give a new value, without the name."""
    if node.sign in _COMPARISONS and not node.as_number:
        return Sample(labels, value) if found else None
    return Sample(_unnamed(labels), float(found))


def _matched(node: Binary, left: Vector, right: Vector) -> Vector:
    """Combines each pair of series with the same labels."""
    many, one = (right, left) if node.many == "right" else (left, right)
    partners: dict[object, Sample] = {}
    for sample in one:
        key = labels_key(_reduced(sample.labels, node.labels, keep=node.on))
        if key in partners:
            raise QueryError("found duplicate series for the match group on the "
                             f"{'left' if node.many == 'right' else 'right'} hand-side of the operation")
        partners[key] = sample
    found, seen = Vector(), set[object]()
    for sample in many:
        key = labels_key(_reduced(sample.labels, node.labels, keep=node.on))
        partner = partners.get(key)
        if partner is None:
            continue
        if key in seen and not node.many:
            raise QueryError("multiple matches for labels: many-to-one matching must be explicit "
                             "(group_left/group_right)")
        seen.add(key)
        first, second = (partner, sample) if node.many == "right" else (sample, partner)
        taken = _reduced(partner.labels, node.taken, keep=True)
        kept = sample.labels if node.many or node.sign in _COMPARISONS else dict(key)
        result = _result(node, {**kept, **taken}, _OPERATORS[node.sign](first.value, second.value), first.value)
        if result is not None:
            found.append(result)
    return found


def _set(node: Binary, left: Vector, right: Vector) -> Vector:
    def key(sample: Sample) -> object:
        return labels_key(_reduced(sample.labels, node.labels, keep=node.on))

    known = {*map(key, left if node.sign == "or" else right)}
    if node.sign == "or":
        return left + [sample for sample in right if key(sample) not in known]
    return [sample for sample in left if (key(sample) in known) == (node.sign == "and")]


# -- labels


def _unnamed(labels: Labels) -> Labels:
    return {label: value for label, value in labels.items() if label != NAME}


def _reduced(labels: Labels, chosen: Collection[str], *, keep: bool) -> Labels:
    """Only the chosen labels, or all others but the name."""
    if keep:
        return {label: value for label, value in labels.items() if label in chosen}
    return {label: value for label, value in labels.items() if label != NAME and label not in chosen}


def _test_of(matcher: SeriesMatcher) -> Callable[[str], bool]:
    if "~" in matcher.sign:
        pattern = LabelPattern(matcher.value)
        return lambda value: pattern.matches(value) == (matcher.sign == "=~")
    return lambda value: (value == matcher.value) == (matcher.sign == "=")


def _equal_labels(node: Node) -> Labels:
    """The labels that a missing series would have."""
    matchers = node.matchers if isinstance(node, Selector) else ()
    return {each.label: each.value for each in matchers if each.sign == "="}


# -- numbers


def _increase(window: Window, *, counter: bool = True) -> float | None:
    """The change over the whole range, estimated from the values inside it; a counter may begin again at 0."""
    points = window.points
    if len(points) < 2:
        return None
    (first_ms, first), (last_ms, last) = points[0], points[-1]
    change = last - first
    if counter:
        pairs = zip(points, points[1:], strict=False)
        change += float_sum(before for (_, before), (_, after) in pairs if after < before)
    measured_ms = last_ms - first_ms
    between_ms = measured_ms / (len(points) - 1)
    before_ms, after_ms = first_ms - window.begin_ms, window.end_ms - last_ms
    before = before_ms if before_ms < between_ms * 1.1 else between_ms / 2
    if counter and change > 0 and first >= 0:
        before = min(before, measured_ms * first / change)
    after = after_ms if after_ms < between_ms * 1.1 else between_ms / 2
    return numbers.divided(change * (measured_ms + before + after), measured_ms)


def _rate(window: Window) -> float | None:
    found = _increase(window)
    return None if found is None else found / (window.end_ms - window.begin_ms) * 1000


def _instant_rate(window: Window) -> float | None:
    if len(window.points) < 2:
        return None
    (first_ms, first), (last_ms, last) = window.points[-2:]
    return numbers.divided(last - first if last >= first else last, last_ms - first_ms) * 1000


def _changes(window: Window) -> float:
    values = [value for _, value in window.points]
    return float(float_sum(1 for before, after in zip(values, values[1:], strict=False) if before != after))


def _over(combine: Callable[[list[float]], float]) -> Callable[[Window], float | None]:
    return lambda window: float(combine([value for _, value in window.points]))


def _quantile(values: list[float], share: float) -> float:
    if not 0 <= share <= 1:
        return share * math.inf
    values, rank = sorted(values), share * (len(values) - 1)
    low = math.floor(rank)
    return values[low] + (values[min(low + 1, len(values) - 1)] - values[low]) * (rank - low)


def _quantiles(share: float, buckets: Vector) -> Vector:
    """Quantiles of histograms, from their buckets."""
    histograms: dict[tuple[tuple[str, str], ...], list[tuple[float, float]]] = {}
    for sample in buckets:
        try:
            bound = float(sample.labels.get("le", ""))
        except ValueError:
            continue  # Prometheus leaves out a series that is not a bucket
        key = labels_key(_reduced(sample.labels, ["le"], keep=False))
        histograms.setdefault(key, []).append((bound, sample.value))
    return [Sample(dict(key), _in_buckets(share, sorted(found))) for key, found in histograms.items()]


def _in_buckets(share: float, buckets: list[tuple[float, float]]) -> float:
    if not 0 <= share <= 1:
        return share * math.inf
    total = buckets[-1][1]
    if buckets[-1][0] != math.inf or len(buckets) < 2 or not total:
        return math.nan
    rank = share * total
    place = next((place for place, (_, count) in enumerate(buckets) if count >= rank), len(buckets) - 1)
    if place == len(buckets) - 1:
        return buckets[-2][0]
    (low, below), (high, until) = buckets[place - 1] if place else (0.0, 0.0), buckets[place]
    return low + (high - low) * ((rank - below) / (until - below) if until > below else 0)


def _deviation(values: list[float], _: float) -> float:
    mean = float_sum(values) / len(values)
    return math.sqrt(float_sum(numbers.power(value - mean, 2) for value in values) / len(values))


_COMPARISONS: Mapping[str, Callable[[float, float], bool]] = {
    "==": operator.eq, "!=": operator.ne, "<": operator.lt, ">": operator.gt, "<=": operator.le, ">=": operator.ge,
}
_OPERATORS: Mapping[str, Callable[[float, float], float]] = {
    "+": operator.add, "-": operator.sub, "*": operator.mul, "/": numbers.divided, "^": numbers.power,
    "%": numbers.remainder, **_COMPARISONS,
}
_AGGREGATIONS: Mapping[str, Callable[[list[float], float], float]] = {
    "sum": lambda values, _: float_sum(values),
    "min": lambda values, _: min(values), "max": lambda values, _: max(values),
    "avg": lambda values, _: float_sum(values) / len(values), "count": lambda values, _: float(len(values)),
    "group": lambda values, _: 1.0, "quantile": _quantile, "stddev": _deviation,
}
_FUNCTIONS: Mapping[str, Callable[[float], float]] = {
    "abs": abs, "ceil": numbers.ceil, "floor": numbers.floor, "round": lambda value: numbers.floor(value + 0.5),
    "sqrt": numbers.sqrt, "ln": numbers.log,
}
_OVER_TIME: Mapping[str, Callable[[Window], float | None]] = {
    "rate": _rate, "irate": _instant_rate, "increase": _increase, "changes": _changes,
    "delta": lambda window: _increase(window, counter=False),
    "avg_over_time": _over(lambda values: float_sum(values) / len(values)), "sum_over_time": _over(float_sum),
    "min_over_time": _over(min), "max_over_time": _over(max), "count_over_time": _over(len),
    "last_over_time": _over(lambda values: values[-1]),
}
_OTHERS = (
    "vector", "scalar", "absent", "histogram_quantile", "label_replace", "label_join", "clamp_min", "clamp_max",
    "predict_linear", "deriv",
)


def shown(labels: Labels) -> str:
    """A series as Prometheus writes it: ``up{job="nodes"}``."""
    rest = ", ".join(f'{label}="{value}"' for label, value in _pairs(labels))
    return f"{labels.get(NAME, '')}{{{rest}}}"


def _pairs(labels: Labels) -> Iterator[tuple[str, str]]:
    return ((label, value) for label, value in sorted(labels.items()) if label != NAME)
