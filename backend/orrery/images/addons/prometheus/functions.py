"""PromQL's functions that change labels, and those that look ahead. Pure (promql/functions.go)."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from orrery.images.addons.prometheus.patterns import MAX_LABEL, LabelPattern, LabelTooLong
from orrery.images.addons.prometheus.promql import QueryError
from orrery.machinery.portable import float_sum

Labels = Mapping[str, str]
_LABEL = re.compile(r"[a-zA-Z_]\w*")


def replaced(labels: Labels, target: str, text: str, source: str, pattern: LabelPattern) -> dict[str, str]:
    """``label_replace``: if the whole value of ``source`` matches, ``target`` gets the text with ``$1`` filled in."""
    _check(target, "label_replace")
    value = pattern.expanded(labels.get(source, ""), text)
    return dict(labels) if value is None else _with(labels, target, value)


def joined(labels: Labels, target: str, separator: str, sources: Sequence[str]) -> dict[str, str]:
    """PromQL's ``label_join``."""
    _check(target, "label_join")
    values = [labels.get(source, "") for source in sources]
    if sum(map(len, values)) + len(separator) * len(values) > MAX_LABEL:
        raise LabelTooLong
    return _with(labels, target, separator.join(values))


def _check(label: str, function: str) -> None:
    if not _LABEL.fullmatch(label):
        raise QueryError(f"invalid destination label name in {function}(): {label}")


def _with(labels: Labels, target: str, value: str) -> dict[str, str]:
    rest = {label: known for label, known in labels.items() if label != target}
    return {**rest, target: value} if value else rest


def line_through(points: Sequence[tuple[int, float]], now_ms: int) -> tuple[float, float] | None:
    """The slope, for each second, and the value now of the line that fits the points best; None for fewer than two."""
    if len(points) < 2:
        return None
    seconds = [(time_ms - now_ms) / 1000 for time_ms, _ in points]
    values, count = [value for _, value in points], len(points)
    mean_x, mean_y = float_sum(seconds) / count, float_sum(values) / count
    spread = float_sum((x - mean_x) ** 2 for x in seconds)
    covariance = float_sum((x - mean_x) * (y - mean_y) for x, y in zip(seconds, values, strict=True))
    slope = covariance / spread if spread else 0.0
    return slope, mean_y - slope * mean_x
