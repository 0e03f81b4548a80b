"""What stands in a line of the trace."""

import pytest

from orrery.kernel import localized
from orrery.kernel.trace import Cause, TraceEvent, WithoutSentences, event, json_of, plain


@event("Asked")
class Asked(TraceEvent):
    amounts: object


def test_an_integer_beyond_64_bits_changes_nothing_else_in_a_line() -> None:
    def line(amount, plain):
        others = (Cause(1, 2), b"text", localized("a sentence"), 0.5, True, None, {3: Asked(amounts=())})
        return Asked(amounts={"memory": [amount], "others": others}).line(plain)

    for each in (plain, WithoutSentences()):
        assert line(-(10**40), each) == line(777, each).replace(b"777", b"%d" % -(10**40))


def test_a_lone_surrogate_is_escaped() -> None:
    assert json_of({"\ud800": [localized("a {b}", b="\udfff한")]}) == r'{"\\ud800":["a \\udfff한"]}'.encode()


def test_sets_have_no_order_and_are_refused() -> None:
    with pytest.raises(TypeError, match="set"):
        json_of({"names": {"a", "b"}})
