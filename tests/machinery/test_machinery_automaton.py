"""Patterns matched in linear time give the same results as Python's `re`."""

from __future__ import annotations

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from orrery.machinery.expressions.automaton import Automaton, Pattern, PatternTooComplex

ATOMS = st.sampled_from(["a", "b", ".", "[ab]", "[^a]", r"\w", r"\b", "^", "$", r"\d", "[a-b1]"])
PATTERNS = st.recursive(ATOMS, lambda inner: st.one_of(
    st.tuples(inner, inner).map("".join),
    st.tuples(inner, inner).map(lambda two: f"({two[0]}|{two[1]})"),
    st.tuples(inner, st.sampled_from(["*", "+", "?", "{1,2}", "{2}"])).map(lambda two: f"(?:{two[0]}){two[1]}"),
), max_leaves=8)


@given(PATTERNS, st.text("ab1 A", max_size=8), st.sampled_from([0, re.IGNORECASE]))
def test_matches_are_the_same_as_pythons(pattern: str, text: str, flags: int) -> None:
    ours, pythons = next(Automaton(pattern, flags).finditer(text), None), re.search(pattern, text, flags)
    assert (ours and ours.span()[0]) == (pythons and pythons.start())
    assert ours is None or pythons is None or ours.span()[1] >= pythons.end()


def test_the_longest_match_is_found_with_its_groups() -> None:
    found = [each.span() for each in Automaton("(a|ab)+").finditer("xabab a")]
    assert found == [(1, 5), (6, 7)]
    long = "ab" * 3000
    match = Pattern("x((a|ab)+)c(.*)").search(f"x{long}cdc")
    assert match is not None and match.groups() == (long, "ab", "dc")


def test_too_much_work_is_refused_and_gives_no_wrong_answer() -> None:
    with pytest.raises(PatternTooComplex):
        [*Pattern("a|a*b").finditer("a" * 2000)]
