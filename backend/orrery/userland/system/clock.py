"""Times as tools read and print them. The machines' time zone is UTC."""

from __future__ import annotations

import re
from datetime import UTC, datetime

from orrery.kernel import SECOND
from orrery.machinery.portable import formatted_time, utc_time
from orrery.userland.options import UsageError

_SPANS_S = {"sec": 1, "min": 60, "hou": 3600, "day": 86400, "wee": 604800}
_SPAN = re.compile(r"\s*([-+]?) ?(\d{1,6}) ?(sec|second|min|minute|hour|day|week)s?( ago)?$")
_NAMED = {"": 0, "now": 0, "today": 0, "yesterday": -86400, "tomorrow": 86400}
_LAST_S = 250_000_000_000  # before the year 10000


def shown_time(wall_ns: int, form: str = "%a %b %e %H:%M:%S UTC %Y") -> str:
    """A time in a format of ``date``."""
    form = re.sub(r"%%|%([1-9]?)N", lambda found: "%%" if found[1] is None else
                  f"{wall_ns % SECOND:09d}"[:int(found[1] or 9)], form)
    return formatted_time(utc_time(wall_ns // SECOND), form)


def time_in(text: str, now_ns: int, *, relative: bool) -> int:
    """The time that ``date -d`` means: ``@SECONDS``, a date, and if ``relative`` also ``2 days ago`` and the like.
    Raises UsageError."""
    span = _SPAN.search(text[:200]) if relative else None
    base = (text[:span.start()] if span else text).strip()
    try:
        if relative and base in _NAMED:
            time_ns = now_ns + _NAMED[base] * SECOND
        elif base.startswith("@"):
            time_ns = int(base[1:]) * SECOND
        else:
            there = datetime.fromisoformat(base.removesuffix(" UTC"))
            time_ns = int((there if there.tzinfo else there.replace(tzinfo=UTC)).timestamp()) * SECOND
    except (ValueError, OverflowError):
        time_ns = -1
    if span and time_ns >= 0:
        time_ns += int(span[1] + span[2]) * _SPANS_S[span[3][:3]] * (-SECOND if span[4] else SECOND)
    if not 0 <= time_ns < _LAST_S * SECOND:
        raise UsageError(f"invalid date '{text}', or its form is not simulated; try 2026-01-31 12:00 or @SECONDS")
    return time_ns
