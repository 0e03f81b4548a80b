"""Metrics in Prometheus' text format.

A family has a name, a help text, a type, and samples; see https://prometheus.io/docs/instrumenting/exposition_formats.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

_LABEL = re.compile(r'\s*([A-Za-z_]\w*)="((?:[^"\\]|\\.)*)"\s*,?')
_ESCAPES = {r"\\": "\\", r"\"": '"', r"\n": "\n"}


class MetricSample(NamedTuple):
    """One line: a value with its labels, and its time in milliseconds if the line has one."""

    name: str
    labels: Mapping[str, str]
    value: float
    time_ms: int | None = None


def lines(text: str) -> Iterator[tuple[str, float, int | None]]:
    """The series, value and time of each line; lines without are left out. ``series_of`` reads the first of them."""
    for line in text.splitlines():
        end = line.rfind("}") + 1 or line.find(" ")
        if end <= 0 or line[0] == "#":
            continue
        value, _, time_ms = line[end:].strip().partition(" ")
        try:
            yield line[:end], float(value), int(time_ms) if time_ms else None
        except ValueError:
            continue


def series_of(text: str) -> tuple[str, dict[str, str]]:
    """Name and labels of ``name{label="value"}``."""
    name, _, labels = text.partition("{")
    return name, {label: re.sub(r"\\.", lambda one: _ESCAPES.get(one[0], one[0]), value) if "\\" in value else value
                  for label, value in _LABEL.findall(labels)}


def parse(text: str) -> Iterator[MetricSample]:
    """The samples of a page."""
    for series, value, time_ms in lines(text):
        yield MetricSample(*series_of(series), value, time_ms)


def joined(pages: Iterable[tuple[str, str]]) -> str:
    """One page of several, which has each family once. Each comes with labels for its samples: ``{job="etcd"}``."""
    comments: dict[str, dict[str, str]] = {}
    samples: dict[str, list[str]] = {}
    for labels, text in pages:
        family = ""
        for line in text.splitlines():
            if line.startswith("#"):
                _, kind, family, *_ = line.split(" ", 3)
                comments.setdefault(family, {}).setdefault(kind, line)
            elif line:
                name, brace, rest = line.partition("{")
                added = f"{name}{labels[:-1]},{rest}" if brace else line.replace(" ", f"{labels} ", 1)
                samples.setdefault(family, []).append(added)
    return "".join(
        f"{line}\n" for family in sorted(samples) for line in (*comments.get(family, {}).values(), *samples[family])
    )
