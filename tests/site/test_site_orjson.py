"""The `orjson` of a static site gives the same results as the real one."""

from collections.abc import Callable
from dataclasses import dataclass
from enum import Enum, IntEnum, StrEnum
from typing import Any, NamedTuple

import orjson
import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from orrery.kernel.trace import TraceEvent, event
from orrery.site.browser.replacements import orjson as ours

OPTIONS = ("OPT_APPEND_NEWLINE", "OPT_INDENT_2", "OPT_NON_STR_KEYS", "OPT_PASSTHROUGH_SUBCLASS", "OPT_SORT_KEYS")


class Pair(NamedTuple):
    first: int
    second: str


class Text(str):
    pass


class Colour(Enum):
    RED = "red"


class Level(IntEnum):
    HIGH = 3


class Word(StrEnum):
    YES = "yes"


@dataclass(frozen=True)
class Point:
    x: float
    label: str
    _hidden: int = 0


@event("Sample")
class Sample(TraceEvent):
    what: object


SIMPLE = st.none() | st.booleans() | st.integers() | st.floats() | st.text()
SPECIAL = st.sampled_from([
    Pair(1, "b"), Text("t"), Colour.RED, Level.HIGH, Word.YES, Point(0.5, "p"), Sample(id=1, what=b"\xff"), b"bytes",
    {1, 2}, "\ud800",
])
KEYS = SIMPLE | st.sampled_from([Level.HIGH, Word.YES, b"k"])
VALUES = st.recursive(
    SIMPLE | SPECIAL,
    lambda inner: (
        st.lists(inner) | st.lists(inner).map(tuple) | st.dictionaries(st.text(), inner) | st.dictionaries(KEYS, inner)
    ),
    max_leaves=12,
)


def outcome(work: Callable[[], object], *refusals: type[Exception]) -> object:
    """The result, or "refused"."""
    try:
        return work()
    except refusals:
        return "refused"


@pytest.mark.integration
@given(VALUES, st.sets(st.sampled_from(OPTIONS)), st.booleans())
def test_values_are_written_as_the_same_bytes(value: object, options: set[str], converts: bool) -> None:
    def written(module: Any) -> object:
        def plain(value: object) -> object:
            if isinstance(value, bytes):
                return module.Fragment(module.dumps(value.decode("utf-8", "backslashreplace")))
            if isinstance(value, Pair):
                return value._asdict()
            raise TypeError

        option = sum(getattr(module, name) for name in options)
        default = plain if converts else None
        return outcome(lambda: module.dumps(value, default=default, option=option), TypeError)

    assert written(ours) == written(orjson)


@given(st.floats(min_value=1e-9, max_value=1e-3) | st.floats(min_value=1e14, max_value=1e18) | st.floats())
@example(-1.5e-5)
def test_numbers_are_written_as_the_same_bytes(number: float) -> None:
    assert ours.dumps(number) == orjson.dumps(number)


@given(VALUES.map(lambda value: outcome(lambda: orjson.dumps(value), TypeError)))
@example(b'{"a": [18446744073709551616, 18446744073709551615, -9223372036854775809]}')
@example(b"[NaN]")
@example(b"")
@example(b"\xff")
@example(b'{"a": 1,}')
@example(b"[" * 100_000)
def test_the_same_is_read(text: Any) -> None:
    assert repr(outcome(lambda: ours.loads(text), ours.JSONDecodeError)) == repr(
        outcome(lambda: orjson.loads(text), orjson.JSONDecodeError)
    )


@pytest.mark.integration
def test_fragments_are_taken_as_they_are() -> None:
    for module in (ours, orjson):
        assert module.dumps({"a": module.Fragment(b'"\xc3\xa9"')}) == b'{"a":"\xc3\xa9"}'

