"""Taking turns, medians, memory, and the printed table."""

import gc
import json
import os
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import median
from typing import Any


@dataclass(frozen=True, slots=True)
class BenchRow:
    """One line of the table: two figures of one unit, their ratio, and the minimum ratio."""

    title: str
    unit: str
    ours: float
    theirs: float
    target: float | None = None

    @property
    def ratio(self) -> float:
        return self.ours / self.theirs


def seconds(work: Callable[[], object]) -> float:
    """How long the work keeps a core busy, with garbage collected before it.

    On an idle machine that is the time on the wall; on a busy one it leaves out what others took.
    """
    gc.collect()
    begin = time.thread_time()
    work()
    return time.thread_time() - begin


def in_turns(
    sides: Sequence[Callable[[], float]], rounds: int, done: Callable[[], object],
    figure: Callable[[Sequence[float]], float] = median,
) -> list[float]:
    """Measures each side once a round, for several rounds; the median of each, or another `figure`. `done` is called
    after each round."""
    figures: list[list[float]] = [[] for _ in sides]
    for _ in range(rounds):
        for side, measured in zip(sides, figures, strict=True):
            measured.append(side())
        done()
    return [figure(measured) for measured in figures]


def resident_bytes() -> int:
    """The memory of this process."""
    with open("/proc/self/statm") as file:
        return int(file.read().split()[1]) * os.sysconf("SC_PAGE_SIZE")


def read_baseline(file: str) -> dict[str, Any]:
    """The figures of an earlier version, from a file in this folder."""
    loaded: dict[str, Any] = json.loads(Path(__file__).with_name(file).read_text())
    return loaded


def beside_baseline(
    titles: Mapping[str, tuple[str, str]], figures: Mapping[str, float], before: Mapping[str, Any]
) -> list[BenchRow]:
    """Each figure with the estimated one of the earlier version on this machine."""
    machine = figures["yardstick"] / before["figures"]["yardstick"]
    return [
        BenchRow(title, unit, figures[name], before["figures"][name] * machine)
        for name, (title, unit) in titles.items()
    ]


def table(title: str, ours: str, theirs: str, rows: Sequence[BenchRow]) -> str:
    """Rows as text: what, both figures, the ratio, and the ratio wanted."""
    cells = [("", ours, theirs, "ratio", "at least")]
    for row in rows:
        wanted = f"{row.target:.2f}" if row.target is not None else ""
        figures = (_figure(row.ours, row.unit), _figure(row.theirs, row.unit))
        cells.append((row.title, *figures, f"{row.ratio:.2f}", wanted))
    widths = [max(len(line[column]) for line in cells) for column in range(5)]
    lines = [
        "  ".join(cell.ljust(width) if column == 0 else cell.rjust(width)
                  for column, (cell, width) in enumerate(zip(line, widths, strict=True))).rstrip()
        for line in cells
    ]
    return "\n".join([title, *(f"  {line}" for line in lines)])


def _figure(value: float, unit: str) -> str:
    return f"{value:,.{0 if value >= 20 else 1}f} {unit}"
