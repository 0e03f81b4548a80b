"""Timestamps as the API writes them, and durations as Go reads and writes them and as kubectl prints them.

Instants are integers: nanoseconds since 1970 (``unix_ns``). One outside the years 1 to 9999 is written as the nearest
instant inside them. No clock is read here.
"""

from __future__ import annotations

import re
from datetime import UTC, datetime, timedelta
from functools import lru_cache

_SECOND_NS = 1_000_000_000
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_FIRST_S, _LAST_S = -62_135_596_800, 253_402_300_799  # of the years 1 and 9999
_RFC3339 = re.compile(r"(\d{4})-(\d\d)-(\d\d)[Tt](\d\d):(\d\d):(\d\d)(?:\.(\d{1,9})\d*)?([Zz]|[+-]\d\d:\d\d)", re.A)


def format_time(unix_ns: int) -> str:
    """``metav1.Time``: ``2026-01-01T00:00:00Z``, cut to the second."""
    return f"{_second(unix_ns // _SECOND_NS)}Z"


def format_micro_time(unix_ns: int) -> str:
    """``metav1.MicroTime``: ``2026-01-01T00:00:00.000000Z``, cut to the microsecond."""
    seconds, rest_ns = divmod(unix_ns, _SECOND_NS)
    return f"{_second(seconds)}.{rest_ns // 1000:06d}Z"


def format_nano_time(unix_ns: int) -> str:
    """``2026-01-01T00:00:00.000000000Z``."""
    seconds, rest_ns = divmod(unix_ns, _SECOND_NS)
    return f"{_second(seconds)}.{rest_ns:09d}Z"


def format_date(unix_ns: int) -> str:
    """RFC 1123, as ``kubectl describe`` prints it: ``Tue, 24 Nov 2026 11:47:13 +0000``."""
    return _moment(unix_ns // _SECOND_NS).strftime("%a, %d %b %Y %H:%M:%S +0000")


@lru_cache(maxsize=64)  # many calls are within the same second
def _second(unix_s: int) -> str:
    return _moment(unix_s).isoformat()[:-6]


def _moment(unix_s: int) -> datetime:
    return _EPOCH + timedelta(seconds=max(_FIRST_S, min(unix_s, _LAST_S)))


@lru_cache(maxsize=1024)  # an object keeps most of its timestamps when it changes
def parse_time(text: str) -> int:
    """Unix nanoseconds of an RFC 3339 timestamp; ValueError for anything else."""
    match = _RFC3339.fullmatch(text)
    if match is None:
        raise ValueError(f'cannot parse "{text}" as an RFC 3339 timestamp')
    year, month, day, hour, minute, second = (int(part) for part in match.groups()[:6])
    moment = datetime(year, month, day, hour, minute, second, tzinfo=UTC)
    seconds = int((moment - _EPOCH).total_seconds())
    zone = match[8]
    if zone not in "Zz":
        offset_s = int(zone[1:3]) * 3600 + int(zone[4:6]) * 60
        seconds += offset_s if zone[0] == "-" else -offset_s
    fraction = (match[7] or "").ljust(9, "0")
    return seconds * _SECOND_NS + int(fraction or 0)


def is_time(text: str) -> bool:
    """Whether the text is an RFC 3339 timestamp."""
    try:
        parse_time(text)
    except ValueError:
        return False
    return True


def human_duration(duration_ns: int) -> str:
    """The AGE of ``kubectl get``: ``5s``, ``3m12s``, ``47m``, ``5h20m``, ``2d3h``, ``400d``, ``2y30d``."""
    seconds = int(duration_ns / _SECOND_NS) if duration_ns < 0 else duration_ns // _SECOND_NS
    if seconds < -1:
        return "<invalid>"
    if seconds < 0:
        return "0s"
    if seconds < 120:
        return f"{seconds}s"
    minutes = seconds // 60
    if minutes < 10:
        return _pair(minutes, "m", seconds % 60, "s")
    if minutes < 180:
        return f"{minutes}m"
    hours = minutes // 60
    if hours < 8:
        return _pair(hours, "h", minutes % 60, "m")
    if hours < 48:
        return f"{hours}h"
    days = hours // 24
    if hours < 192:
        return _pair(days, "d", hours % 24, "h")
    if hours < 24 * 365 * 2:
        return f"{days}d"
    years = days // 365
    if hours < 24 * 365 * 8:
        return _pair(years, "y", days % 365, "d")
    return f"{years}y"


def age(timestamp: str | None, now_ns: int) -> str:
    """The age of a timestamp as kubectl prints it; ``<unknown>`` if it has none."""
    if not timestamp:
        return "<unknown>"
    return human_duration(now_ns - parse_time(timestamp))


def go_duration(duration_ns: int) -> str:
    """A duration as Go prints it: ``1m30s``, ``1.5s``, ``250ms``, ``0s``."""
    if duration_ns == 0:
        return "0s"
    sign, rest = ("-", -duration_ns) if duration_ns < 0 else ("", duration_ns)
    if rest < _SECOND_NS:
        for unit, size in (("ms", 1_000_000), ("µs", 1000), ("ns", 1)):
            if rest >= size:
                return f"{sign}{_decimal(rest, size)}{unit}"
    hours, rest = divmod(rest, 3600 * _SECOND_NS)
    minutes, rest = divmod(rest, 60 * _SECOND_NS)
    text = f"{_decimal(rest, _SECOND_NS)}s"
    if hours or minutes:
        text = f"{minutes}m{text}"
    if hours:
        text = f"{hours}h{text}"
    return sign + text


_DURATION_PART = re.compile(r"([0-9]*)(?:\.([0-9]*))?([^0-9.]*)")
_UNITS_NS = {
    "ns": 1, "us": 1000, "µs": 1000, "μs": 1000, "ms": 1_000_000, "s": _SECOND_NS, "m": 60 * _SECOND_NS,
    "h": 3600 * _SECOND_NS,
}
_LONGEST_NS = 2**63 - 1


class DurationTooLong(ValueError):
    """A duration of more than 64 bits, which are 292 years."""


def parse_go_duration(text: str) -> int:
    """The nanoseconds of a duration as Go writes it: ``1h30m``. Raises ValueError with Go's message for anything else,
    DurationTooLong for more than 64 bits."""
    size = text.removeprefix("-") if text.startswith("-") else text.removeprefix("+")
    if size == "0":
        return 0
    found_ns, end = 0, 0
    while end < len(size) or not size:
        part = _DURATION_PART.match(size, end)
        whole, fraction, unit = part.groups("") if part is not None else ("", "", "")
        if part is None or not whole + fraction:
            raise ValueError(f'time: invalid duration "{text}"')
        if unit not in _UNITS_NS:
            problem = f'unknown unit "{unit}"' if unit else "missing unit"
            raise ValueError(f'time: {problem} in duration "{text}"')
        if len(whole.lstrip("0")) > 19:
            raise DurationTooLong(f'time: invalid duration "{text}"')
        found_ns += int(whole.lstrip("0") or 0) * _UNITS_NS[unit]
        fraction = fraction[:18]
        found_ns += int(fraction or 0) * _UNITS_NS[unit] // 10 ** len(fraction)
        end = part.end()
    if found_ns > _LONGEST_NS:
        raise DurationTooLong(f'time: invalid duration "{text}"')
    return -found_ns if text.startswith("-") else found_ns


def duration_setting(value: object) -> int | None:
    """The nanoseconds of a duration in a setting, at most 292 years; None if it is negative or not a duration."""
    if not isinstance(value, str) or value.startswith("-"):
        return None
    try:
        return parse_go_duration(value)
    except DurationTooLong:
        return _LONGEST_NS
    except ValueError:
        return None


def _pair(large: int, large_unit: str, small: int, small_unit: str) -> str:
    return f"{large}{large_unit}{small}{small_unit}" if small else f"{large}{large_unit}"


def _decimal(value: int, unit: int) -> str:
    whole, part = divmod(value, unit)
    if not part:
        return str(whole)
    digits = str(part).rjust(len(str(unit)) - 1, "0").rstrip("0")
    return f"{whole}.{digits}"
