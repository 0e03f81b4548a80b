"""Output of etcdctl: tables like tablewriter's, sizes like go-humanize's, identifiers as in etcd."""

from __future__ import annotations

import math
from collections.abc import Sequence

import orjson

_UNITS = ("B", "kB", "MB", "GB", "TB")


def table(header: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    """Centred headings in capitals, cells aligned to the right."""
    header = [title.upper() for title in header]
    widths = [
        max(len(header[i]), *(len(row[i]) for row in rows)) if rows else len(header[i]) for i in range(len(header))
    ]
    rule = "+" + "+".join("-" * (width + 2) for width in widths) + "+"
    heading = "| " + " | ".join(_centred(title, width) for title, width in zip(header, widths, strict=True)) + " |"
    lines = [
        "| " + " | ".join(cell.rjust(width) for cell, width in zip(row, widths, strict=True)) + " |" for row in rows
    ]
    return "\n".join([rule, heading, rule, *lines, rule])


def _centred(text: str, width: int) -> str:
    """An odd space goes to the right."""
    return (" " * ((width - len(text)) // 2) + text).ljust(width)


def size(count: int) -> str:
    """12 B, 1.2 kB, 25 kB, 1.4 MB. Like go-humanize it rounds twice: to tenths, then half to even."""
    value, unit = float(count), 0
    while value >= 1000 and unit < len(_UNITS) - 1:
        value, unit = value / 1000, unit + 1
    value = math.floor(value * 10 + 0.5) / 10
    return f"{value:.1f} {_UNITS[unit]}" if unit and value < 10 else f"{value:.0f} {_UNITS[unit]}"


def duration(span_ns: int) -> str:
    """As Go prints a time.Duration."""
    if span_ns >= 1_000_000_000:
        return f"{_trimmed(span_ns / 1e9)}s"
    if span_ns >= 1_000_000:
        return f"{_trimmed(span_ns / 1e6)}ms"
    if span_ns >= 1000:
        return f"{_trimmed(span_ns / 1e3, 3)}µs"
    return f"{span_ns}ns"


def as_json(document: object) -> str:
    return orjson.dumps(document).decode()


def _trimmed(value: float, digits: int = 6) -> str:
    return f"{value:.{digits}f}".rstrip("0").rstrip(".")
