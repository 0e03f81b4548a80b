"""The values of the last minutes. A series has a name and labels, and a value for each time at which it was read."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping

KEPT_MS = 15 * 60_000
LOOKBACK_MS = 5 * 60_000  # how old a current value may be

Labels = Mapping[str, str]
Key = tuple[tuple[str, str], ...]


class Series:
    """``points``: time in milliseconds, and value; None: the series ended here."""

    __slots__ = ("labels", "points")

    def __init__(self, labels: Labels) -> None:
        self.labels = labels
        self.points: deque[tuple[int, float | None]] = deque()

    def add(self, time_ms: int, value: float | None) -> None:
        self.points.append((time_ms, value))
        while self.points[0][0] < time_ms - KEPT_MS:
            self.points.popleft()

    def at(self, time_ms: int) -> float | None:
        """The value that is current at this time."""
        for when_ms, value in reversed(self.points):
            if when_ms <= time_ms:
                return value if when_ms > time_ms - LOOKBACK_MS else None
        return None

    def between(self, after_ms: int, until_ms: int) -> list[tuple[int, float]]:
        return [(when_ms, value) for when_ms, value in self.points if after_ms < when_ms <= until_ms
                and value is not None]


class SeriesStore:
    """All series by name."""

    def __init__(self) -> None:
        self._by_name: dict[str, dict[Key, Series]] = {}
        self._origins: dict[object, dict[Series, None]] = {}

    def series(self, labels: Labels) -> Series:
        """The series with these labels, which include its name."""
        return self._by_name.setdefault(labels.get("__name__", ""), {}).setdefault(labels_key(labels), Series(labels))

    def put(self, origin: object, time_ms: int, values: Iterable[tuple[Series, float]]) -> None:
        """Adds what a target or rule gives now. Series that it gave before, but not now, end."""
        found: dict[Series, None] = {}
        for series, value in values:
            if not series.points:  # it is new, or was forgotten
                self._by_name.setdefault(series.labels.get("__name__", ""), {})[labels_key(series.labels)] = series
            series.add(time_ms, value)
            found[series] = None
        for series in self._origins.get(origin, {}):
            if series not in found:
                series.add(time_ms, None)
        self._origins[origin] = found

    def end_others(self, origins: Iterable[object], group: Callable[[object], bool], time_ms: int) -> None:
        """Ends what targets of a group gave that no longer exist, and forgets what is too old."""
        kept = {*origins}
        for origin in [one for one in self._origins if group(one) and one not in kept]:
            self.put(origin, time_ms, ())
            del self._origins[origin]
        for named in self._by_name.values():
            for key in [key for key, series in named.items()
                        if series.points and series.points[-1][0] < time_ms - KEPT_MS]:
                named.pop(key).points.clear()

    def named(self, name: str) -> Iterator[Series]:
        """The series with this name; all with ""."""
        for each in [self._by_name.get(name, {})] if name else [*self._by_name.values()]:
            yield from each.values()


def labels_key(labels: Labels) -> Key:
    return tuple(sorted(labels.items()))
