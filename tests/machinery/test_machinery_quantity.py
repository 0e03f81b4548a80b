"""Quantities: exact, canonical, and rounded as Kubernetes rounds them."""

from __future__ import annotations

from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from orrery.machinery import quantity

SUFFIXES = {
    "n": Fraction(1, 10**9),
    "u": Fraction(1, 10**6),
    "m": Fraction(1, 1000),
    "": Fraction(1),
    "k": Fraction(10**3),
    "M": Fraction(10**6),
    "G": Fraction(10**9),
    "Ki": Fraction(2**10),
    "Mi": Fraction(2**20),
    "Gi": Fraction(2**30),
    "e3": Fraction(1000),
    "E-2": Fraction(1, 100),
}


@pytest.mark.parametrize(
    ("text", "milli", "units", "canonical"),
    [
        ("100m", 100, 1, "100m"),
        ("0.5", 500, 1, "500m"),
        ("1000m", 1000, 1, "1"),
        ("1Gi", 1073741824000, 1073741824, "1Gi"),
        ("1024Mi", 1073741824000, 1073741824, "1Gi"),
        ("1.5Gi", 1610612736000, 1610612736, "1536Mi"),
        ("0.5Ki", 512000, 512, "512"),
        ("1.1Ki", 1126400, 1127, "1126400m"),
        ("1e3", 1000000, 1000, "1e3"),
        ("12E6", 12000000000, 12000000, "12e6"),
        ("1E", 10**21, 10**18, "1E"),
        ("5000", 5000000, 5000, "5k"),
        ("0.1n", 1, 1, "1n"),
        ("-1500m", -1500, -2, "-1500m"),
        ("0", 0, 0, "0"),
        (2, 2000, 2, "2"),
        (0.25, 250, 1, "250m"),
    ],
)
def test_a_quantity_is_parsed_exactly_and_has_one_canonical_form(
    text: str | float, milli: int, units: int, canonical: str
) -> None:
    assert (quantity.milli(text), quantity.units(text), quantity.canonical(text)) == (milli, units, canonical)


@pytest.mark.parametrize("text", ["", "abc", "1.2.3", "--1", "1 Gi", "1Xi", "1m5", "1e", " 1", "9" * 5000])
def test_an_invalid_quantity_is_rejected(text: str) -> None:
    assert not quantity.is_valid(text)
    with pytest.raises(ValueError, match=r"quantities must match|unable to parse quantity's suffix"):
        quantity.milli(text)


@pytest.mark.parametrize(("text", "why"), [
    ("1gb", "quantities must match"), ("5GB", "quantities must match"), ("1gi", "quantities must match"),
    ("5K", "suffix"), ("1KiKi", "suffix"),
])
def test_the_message_tells_foreign_letters_from_unknown_suffixes(text: str, why: str) -> None:
    with pytest.raises(ValueError, match=why):
        quantity.nano(text)


def test_a_boolean_is_not_a_quantity() -> None:
    assert not quantity.is_valid(True)
    assert not quantity.is_valid(None)


spelled = st.builds(
    lambda whole, part, suffix: (f"{whole}.{part:03d}{suffix}", (whole + Fraction(part, 1000)) * SUFFIXES[suffix]),
    st.integers(0, 10**6),
    st.integers(0, 999),
    st.sampled_from(sorted(SUFFIXES)),
)


@given(spelled)
def test_values_are_rounded_up_to_the_requested_unit(item: tuple[str, Fraction]) -> None:
    text, exact = item
    nano = -(-exact * 10**9 // 1)
    assert quantity.nano(text) == nano
    assert quantity.milli(text) == -(-nano // 10**6)
    assert quantity.units(text) == -(-nano // 10**9)


@given(spelled)
def test_the_canonical_form_is_stable(item: tuple[str, Fraction]) -> None:
    once = quantity.canonical(item[0])
    assert quantity.canonical(once) == once


@given(spelled, spelled)
def test_sums_and_comparisons_match_the_exact_numbers(one: tuple[str, Fraction], other: tuple[str, Fraction]) -> None:
    total = quantity.nano(one[0]) + quantity.nano(other[0])
    assert abs(quantity.nano(quantity.add(one[0], other[0])) - total) < 10**9
    difference = quantity.nano(one[0]) - quantity.nano(other[0])
    assert quantity.compare(one[0], other[0]) == (difference > 0) - (difference < 0)


def test_a_sum_keeps_the_format_of_its_first_operand() -> None:
    assert quantity.add("1Gi", "512Mi") == "1536Mi"
    assert quantity.add("1", "500m") == "1500m"
    assert quantity.add("0", "1Mi") == "1Mi"
    assert quantity.subtract("2Gi", "1Gi") == "1Gi"


def test_integers_can_be_formatted_as_quantities() -> None:
    assert quantity.format_milli(1500) == "1500m"
    assert quantity.format_milli(2000) == "2"
    assert quantity.format_units(110) == "110"
    assert quantity.format_bytes(16 * 2**30) == "16Gi"
    assert quantity.format_bytes(1000) == "1k"


def test_a_long_text_is_refused_before_it_is_matched() -> None:
    """Matching it would take hours."""
    assert not quantity.is_valid("1" * 60_000 + "x")


@pytest.mark.parametrize("text", ["1e100", "-1e100", "9" * 60 + "E", "0." + "9" * 60 + "e100"])
def test_every_result_can_be_read_again(text: str) -> None:
    results = quantity.stored(text), quantity.add(text, text), quantity.format_milli(1000 * quantity.milli(text))
    assert all(map(quantity.is_valid, results))


@pytest.mark.parametrize("text", ["21e100", "1e300", "0.001e999999999"])
def test_a_quantity_above_the_limit_is_refused(text: str) -> None:
    with pytest.raises(ValueError, match="above 1e100"):
        quantity.nano(text)


def test_a_tiny_quantity_is_rounded_up() -> None:
    assert [quantity.nano(text) for text in ("1e-101", "999e-999999999", "0e999")] == [1, 1, 0]
