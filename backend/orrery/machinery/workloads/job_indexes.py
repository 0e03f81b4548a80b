"""Indexes of Jobs as text: ``1,3-5,7``. Three or more consecutive numbers are written as a range."""

from __future__ import annotations

from collections.abc import Iterable

from orrery.machinery.digits import is_decimal

MAX_INDEXES = 200_000  # in one text


def parse_indexes(text: str, completions: int) -> list[int]:
    """The numbers, in order. Raises ValueError, with Kubernetes' words, for malformed text."""
    found: list[int] = []
    for interval in text.split(",") if text else ():
        limits = interval.split("-")
        if len(limits) > 2:
            raise ValueError(f'the fragment "{interval}" violates the requirement that an index interval can have at '
                             "most two parts separated by '-'")
        first, last = (_limit(limit, interval, completions) for limit in (limits[0], limits[-1]))
        if len(limits) == 2 and first >= last:
            raise ValueError(f"non-increasing order, previous: {first}, current: {last}")
        if found and found[-1] >= first:
            raise ValueError(f"non-increasing order, previous: {found[-1]}, current: {first}")
        if len(found) + last - first >= MAX_INDEXES:
            raise ValueError(f"the simulation allows at most {MAX_INDEXES} indexes in one list")
        found += range(first, last + 1)
    return found


def _limit(text: str, interval: str, completions: int) -> int:
    if not is_decimal(text):
        raise ValueError(f'cannot convert string to integer for index: "{text}"')
    if int(text) >= completions:
        raise ValueError(f'too large index: "{text}"')
    return int(text)


def indexes_text(indexes: Iterable[int]) -> str:
    """The numbers as text."""
    runs: list[list[int]] = []
    for index in sorted(indexes):
        if runs and runs[-1][-1] == index - 1:
            runs[-1].append(index)
        else:
            runs.append([index])
    return ",".join(f"{run[0]}-{run[-1]}" if len(run) > 2 else ",".join(map(str, run)) for run in runs)
