"""What a component counts, and its page ``/metrics`` in Prometheus' text format.

    metrics = Metrics()
    syncs = metrics.counter("workqueue_adds_total", "Total number of adds handled by workqueue", "name")
    syncs.add("deployment")
    metrics.gauge("workqueue_depth", "Current depth of workqueue", "name", read=lambda: {("deployment",): 3})

Counting costs one dictionary access. Gauges are read only when somebody asks for the page.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import accumulate

SECOND_NS = 1_000_000_000
DEFAULT_BOUNDS = (0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10)  # of Go's client, in seconds
TEXT_TYPE = "text/plain; version=0.0.4; charset=utf-8"

Labels = tuple[str, ...]
Read = Callable[[], Mapping[Labels, float]]


class Counter:
    """A number for each combination of label values, which only grows."""

    __slots__ = ("values",)

    def __init__(self) -> None:
        self.values: dict[Labels, int] = {}

    def add(self, *labels: str, count: int = 1) -> None:
        self.values[labels] = self.values.get(labels, 0) + count

    def read(self) -> Mapping[Labels, float]:
        return self.values


class Histogram:
    """Durations by label values, in buckets with these upper bounds in seconds."""

    __slots__ = ("_bounds_ns", "bounds", "series")

    def __init__(self, bounds: Sequence[float]) -> None:
        self.bounds = tuple(bounds)
        self._bounds_ns = [round(bound * SECOND_NS) for bound in bounds]
        self.series: dict[Labels, list[int]] = {}  # the count of each bucket, then the sum in nanoseconds

    def begin(self, *labels: str) -> list[int]:
        """Shows zeros until something is observed."""
        series = self.series[labels] = [0] * (len(self.bounds) + 2)
        return series

    def observe(self, duration_ns: int, *labels: str) -> None:
        series = self.series.get(labels) or self.begin(*labels)
        series[bisect_left(self._bounds_ns, duration_ns)] += 1
        series[-1] += duration_ns

    def observer(self, *labels: str) -> Callable[[int], None]:
        """`observe` for labels that are used very often: it does not look them up again."""
        series, bounds_ns = self.series.get(labels) or self.begin(*labels), self._bounds_ns

        def observe(duration_ns: int) -> None:
            series[bisect_left(bounds_ns, duration_ns)] += 1
            series[-1] += duration_ns

        return observe


class _Several:
    """Histograms of several owners."""

    __slots__ = ("_read",)

    def __init__(self, read: Callable[[], Mapping[str, Histogram]]) -> None:
        self._read = read

    def together(self) -> Histogram:
        found = self._read()
        result = Histogram(next(iter(found.values())).bounds if found else ())
        for value, histogram in found.items():
            result.series[value,] = histogram.series[()]
        return result


class Metrics:
    """The metrics of one process, in the order in which they were added."""

    def __init__(self) -> None:
        self._families: dict[str, tuple[str, str, Labels, Counter | Histogram | _Several | Read]] = {}

    def counter(self, name: str, help_text: str, *labels: str) -> Counter:
        counter = Counter()
        if not labels:  # such a family begins with zero
            counter.add(count=0)
        self._families[name] = ("counter", help_text, labels, counter)
        return counter

    def histogram(self, name: str, help_text: str, *labels: str, bounds: Sequence[float]) -> Histogram:
        histogram = Histogram(bounds)
        if not labels:
            histogram.begin()
        self._families[name] = ("histogram", help_text, labels, histogram)
        return histogram

    def show(self, name: str, help_text: str, histogram: Histogram, *labels: str) -> None:
        """Adds a histogram that belongs to somebody else."""
        self._families[name] = ("histogram", help_text, labels, histogram)

    def show_each(
        self, name: str, help_text: str, label: str, read: Callable[[], Mapping[str, Histogram]]
    ) -> None:
        """Adds the histograms without labels of several owners, which ``read`` gives by the value of a label."""
        self._families[name] = ("histogram", help_text, (label,), _Several(read))

    def gauge(self, name: str, help_text: str, *labels: str, read: Read, kind: str = "gauge") -> None:
        """``read`` gives the current values by label values. ``kind`` "counter": they only grow."""
        self._families[name] = (kind, help_text, labels, read)

    def text(self) -> str:
        """The whole page. A family without values is left out."""
        return "".join(line for name in sorted(self._families) for line in self._lines(name))

    def _lines(self, name: str) -> Iterator[str]:
        kind, help_text, labels, source = self._families[name]
        if isinstance(source, _Several):
            source = source.together()
        if isinstance(source, Histogram):
            lines = [*_buckets(name, labels, source)]
        else:
            found = source.read() if isinstance(source, Counter) else source()
            lines = [f"{name}{written(labels, values)} {number(found[values])}\n" for values in sorted(found)]
        if lines:
            yield f"# HELP {name} {help_text}\n# TYPE {name} {kind}\n"
            yield from lines


def _buckets(name: str, labels: Labels, histogram: Histogram) -> Iterator[str]:
    """The lines of each series. A page has thousands, so its labels are written once for all."""
    bounds = [*(f"{bound:g}" for bound in histogram.bounds), "+Inf"]
    for values in sorted(histogram.series):
        *counts, sum_ns = histogram.series[values]
        own = written(labels, values)
        head = f'{name}_bucket{own[:-1]},le="' if own else f'{name}_bucket{{le="'
        yield "".join([f'{head}{bound}"}} {below}\n' for bound, below in zip(bounds, accumulate(counts), strict=True)])
        yield f"{name}_sum{own} {number(sum_ns / SECOND_NS)}\n{name}_count{own} {sum(counts)}\n"


def written(names: Sequence[str], values: Sequence[str]) -> str:
    """``{name="value",...}``, sorted by name; "" without labels."""
    pairs = [f'{name}="{_escaped(value)}"' for name, value in sorted(zip(names, values, strict=True))]
    return f"{{{','.join(pairs)}}}" if pairs else ""


def number(value: float) -> str:
    """As Go's client writes a value: a whole number without a point."""
    return str(int(value)) if value == int(value) else repr(float(value))


def _escaped(text: str) -> str:
    return text.replace("\\", r"\\").replace('"', r"\"").replace("\n", r"\n")
