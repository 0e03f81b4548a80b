"""Numbers and times from people's text stay within what Python and Go can handle."""

import pytest

from orrery.machinery.digits import is_decimal
from orrery.machinery.expressions.numbers import parse_hex
from orrery.machinery.time import format_date, format_time, parse_time


def test_only_short_ascii_digits_are_a_number():
    assert all(map(is_decimal, ("0", "007", "9" * 40)))
    assert not any(map(is_decimal, ("", "-1", "1.5", " 1", "３", "²", "9" * 41)))


def test_a_hexadecimal_id_has_64_bits():
    assert [parse_hex("-8000000000000000"), parse_hex("f" * 16, is_signed=False)] == [-(2**63), 2**64 - 1]
    for text, problem in (("8" + "0" * 15, "value out of range"), ("0x1", "invalid syntax"), ("1_0", "invalid syntax")):
        with pytest.raises(ValueError, match=problem):
            parse_hex(text)


def test_a_time_outside_the_calendar_is_written_as_its_nearest_end():
    assert format_time(2**63 * 10**9) == format_time(parse_time("9999-12-31T23:59:59-01:00")) == "9999-12-31T23:59:59Z"
    assert format_time(-(2**63) * 10**9) == "0001-01-01T00:00:00Z"
    assert format_date(10**40) == "Fri, 31 Dec 9999 23:59:59 +0000"
