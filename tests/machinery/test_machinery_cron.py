"""Schedules of CronJobs. Expected times follow from the calendar, messages are those of robfig/cron."""

import re
from datetime import datetime

import pytest

from orrery.machinery.expressions.cron import parse_schedule, time_zone


def times(schedule: str, start: str, zone: str | None = None, count: int = 3) -> list[str]:
    """The next times, in the local time of the zone."""
    where = time_zone(zone)
    at, found = int(datetime.fromisoformat(start).replace(tzinfo=where).timestamp()), []
    for _ in range(count):
        following = parse_schedule(schedule).after(at, where)
        if following is None:
            break
        at = following
        found.append(datetime.fromtimestamp(at, where).strftime("%m-%d %H:%M"))
    return found


@pytest.mark.parametrize(
    ("schedule", "expected"),
    [
        ("*/20 * * * *", ["07-03 17:20", "07-03 17:40", "07-03 18:00"]),
        ("5/20 17 * * ?", ["07-03 17:05", "07-03 17:25", "07-03 17:45"]),
        ("0 9-10 * * mon-fri", ["07-06 09:00", "07-06 10:00", "07-07 09:00"]),  # 3 July 2026 is a Friday
        ("0 0 13 * 1", ["07-06 00:00", "07-13 00:00", "07-20 00:00"]),  # the 13th, or a Monday
        ("0 0 1 jan,mar *", ["01-01 00:00", "03-01 00:00", "01-01 00:00"]),
        ("*/2147483647 * * * *", ["07-03 18:00", "07-03 19:00", "07-03 20:00"]),
        ("@weekly", ["07-05 00:00", "07-12 00:00", "07-19 00:00"]),
        ("@every 90m", ["07-03 18:30", "07-03 20:00", "07-03 21:30"]),
        ("0 0 31 2 *", []),
    ],
)
def test_next_times(schedule: str, expected: list[str]) -> None:
    assert times(schedule, "2026-07-03T17:00:00") == expected


@pytest.mark.parametrize("start", ["0001-01-01T00:00:00+23:59", "9999-12-31T23:59:59-23:59"])
def test_a_schedule_goes_on_beyond_the_first_and_last_dates(start: str) -> None:
    unix_s = int(datetime.fromisoformat(start).timestamp())
    assert parse_schedule("@daily").after(unix_s) == (unix_s // 86_400 + 1) * 86_400


def test_local_times_that_do_not_exist_are_skipped_and_double_ones_match_twice() -> None:
    """New York's clocks went forward at 2:00 on 8 March 2026, and go back at 2:00 on 1 November."""
    zone = "America/New_York"
    assert times("30 2 * * *", "2026-03-07T00:00:00", zone) == ["03-07 02:30", "03-09 02:30", "03-10 02:30"]
    assert times("30 1 * * *", "2026-10-31T12:00:00", zone) == ["11-01 01:30", "11-01 01:30", "11-02 01:30"]


@pytest.mark.parametrize(
    ("schedule", "message"),
    [
        ("* * * *", "expected exactly 5 fields, found 4: [* * * *]"),
        ("60 * * * *", "end of range (60) above maximum (59): 60"),
        ("* * * * 7", "end of range (7) above maximum (6): 7"),
        ("* * 0 * *", "beginning of range (0) below minimum (1): 0"),
        ("9-5 * * * *", "beginning of range (9) beyond end of range (5): 9-5"),
        ("*/0 * * * *", "step of range should be a positive number: */0"),
        ("x * * * *", 'failed to parse int from x: strconv.Atoi: parsing "x": invalid syntax'),
        ("@often", "unrecognized descriptor: @often"),
    ],
)
def test_malformed_schedules_are_explained(schedule: str, message: str) -> None:
    with pytest.raises(ValueError, match=re.escape(message)):
        parse_schedule(schedule)


@pytest.mark.parametrize("name", ["Mars/Base", "../passwd", "Local", "zone.tab"])
def test_unknown_time_zones_are_refused(name: str) -> None:
    with pytest.raises(ValueError, match="unknown time zone"):
        time_zone(name)
