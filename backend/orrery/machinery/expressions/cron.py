"""Schedules of CronJobs: ``*/5 9-17 * * mon-fri``, ``@hourly``, ``@every 90s``.

The syntax and the error messages are those of github.com/robfig/cron, which Kubernetes uses. If both the day of the
month and the day of the week are restricted, one match is enough. When the clock changes, a local time that does not
exist is skipped, and one that exists twice matches twice.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta, tzinfo
from functools import lru_cache
from zoneinfo import ZoneInfo

from orrery.machinery.portable import utc_time
from orrery.machinery.time import parse_go_duration

_MONTHS = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"]
_DAYS = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"]
_NAMED = {
    "@yearly": "0 0 1 1 *", "@annually": "0 0 1 1 *", "@monthly": "0 0 1 * *", "@weekly": "0 0 * * 0",
    "@daily": "0 0 * * *", "@midnight": "0 0 * * *", "@hourly": "0 * * * *",
}
_MAX_YEARS = 5  # a schedule without a match in so many years has none, such as 31 February
_CYCLE_S = 146_097 * 86_400  # dates and weekdays repeat after 400 years


@dataclass(frozen=True, slots=True)
class _Field:
    least: int
    most: int
    names: Mapping[str, int]


_FIELDS = (
    _Field(0, 59, {}), _Field(0, 23, {}), _Field(1, 31, {}),
    _Field(1, 12, {name: number for number, name in enumerate(_MONTHS, 1)}),
    _Field(0, 6, {name: number for number, name in enumerate(_DAYS)}),
)


@dataclass(frozen=True, slots=True)
class Schedule:
    """The allowed minutes, hours, days, months and weekdays; ``both_days``: whether both kinds of days must match. With
    ``every_s`` set, it is a fixed interval instead."""

    minutes: frozenset[int] = frozenset()
    hours: frozenset[int] = frozenset()
    days: frozenset[int] = frozenset()
    months: frozenset[int] = frozenset()
    weekdays: frozenset[int] = frozenset()
    both_days: bool = False
    every_s: int = 0

    def after(self, unix_s: int, zone: tzinfo = UTC) -> int | None:
        """The first time after this one, in unix seconds; None if there is none."""
        if self.every_s:
            return unix_s + self.every_s
        cycles = unix_s // _CYCLE_S
        if shift_s := (cycles - max(-2, min(cycles, 2))) * _CYCLE_S:  # Python's dates reach only from year 1 to 9999
            found = self.after(unix_s - shift_s, zone)
            return None if found is None else found + shift_s
        at = unix_s - unix_s % 60 + 60
        last = utc_time(at).astimezone(zone).year + _MAX_YEARS
        while (local := utc_time(at).astimezone(zone)).year <= last:
            midnight = local.replace(hour=0, minute=0, fold=0)
            if local.month not in self.months:
                at = int((midnight.replace(day=1) + timedelta(days=32)).replace(day=1).timestamp())
            elif not self._has_day(local):
                at = int((midnight + timedelta(days=1)).timestamp())
            elif local.hour not in self.hours:
                at += 3600 - 60 * local.minute
            elif local.minute not in self.minutes:
                at += 60
            else:
                return at
        return None

    def _has_day(self, at: datetime) -> bool:
        matches = at.day in self.days, at.isoweekday() % 7 in self.weekdays
        return all(matches) if self.both_days else any(matches)


@lru_cache(maxsize=256)
def parse_schedule(text: str) -> Schedule:
    """ValueError with robfig's message if the text is malformed."""
    if not text:
        raise ValueError("empty spec string")
    if text.startswith("@"):
        return _descriptor(text)
    fields = text.split()
    if len(fields) != len(_FIELDS):
        listed = " ".join(fields)
        raise ValueError(f"expected exactly 5 fields, found {len(fields)}: [{listed}]")
    minutes, hours, days, months, weekdays = (
        _numbers(part, field) for part, field in zip(fields, _FIELDS, strict=True)
    )
    starred = [any(each[:1] in "*?" for each in fields[index].split(",")) for index in (2, 4)]
    return Schedule(minutes, hours, days, months, weekdays, both_days=any(starred))


def _descriptor(text: str) -> Schedule:
    if text in _NAMED:
        return parse_schedule(_NAMED[text])
    if text.startswith("@every "):
        try:
            every_ns = parse_go_duration(text[7:])
        except ValueError as error:
            raise ValueError(f"failed to parse duration {text}: {error}") from None
        return Schedule(every_s=max(1, every_ns // 10**9))
    raise ValueError(f"unrecognized descriptor: {text}")


def _numbers(text: str, field: _Field) -> frozenset[int]:
    found: set[int] = set()
    for part in filter(None, text.split(",")):
        found |= _range(part, field)
    return frozenset(found)


def _range(text: str, field: _Field) -> set[int]:
    limits, *steps = text.split("/")
    ends = limits.split("-")
    if len(steps) > 1:
        raise ValueError(f"too many slashes: {text}")
    if ends[0] in ("*", "?"):
        first, last = field.least, field.most
    else:
        if len(ends) > 2:
            raise ValueError(f"too many hyphens: {text}")
        first = _number(ends[0], field)
        last = _number(ends[1], field) if len(ends) == 2 else field.most if steps else first
    step = _integer(steps[0]) if steps else 1
    if first < field.least:
        raise ValueError(f"beginning of range ({first}) below minimum ({field.least}): {text}")
    if last > field.most:
        raise ValueError(f"end of range ({last}) above maximum ({field.most}): {text}")
    if first > last:
        raise ValueError(f"beginning of range ({first}) beyond end of range ({last}): {text}")
    if not step:
        raise ValueError(f"step of range should be a positive number: {text}")
    return {*range(first, last + 1, step)}


def _number(text: str, field: _Field) -> int:
    named = field.names.get(text.lower())
    return _integer(text) if named is None else named


def _integer(text: str) -> int:
    if re.fullmatch(r"-[0-9]+", text):
        raise ValueError(f"negative number ({text}) not allowed: {text}")
    if not re.fullmatch(r"\+?[0-9]{1,18}", text):
        raise ValueError(f'failed to parse int from {text}: strconv.Atoi: parsing "{text}": invalid syntax')
    return int(text)


@lru_cache(maxsize=256)
def time_zone(name: str | None) -> tzinfo:
    """A time zone by its IANA name; UTC for None. Raises ValueError for an unknown one.

    The rules are always those of the package tzdata, not of the machine, so that a run is the same everywhere.
    """
    if name is None or name == "UTC":
        return UTC
    from importlib.resources import files

    tzdata = files("tzdata")
    if name not in tzdata.joinpath("zones").read_text(encoding="ascii").split():  # some file systems ignore case
        raise ValueError(f"unknown time zone {name}")
    with tzdata.joinpath("zoneinfo", *name.split("/")).open("rb") as data:
        return ZoneInfo.from_file(data, key=name)
