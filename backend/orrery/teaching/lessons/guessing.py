"""Finds the ways in which a class could guess a lesson's answers without knowing them."""

from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from orrery.teaching.lessons.format import Prediction, in_both

FEWEST_QUESTIONS = 4
USUALLY = 2 / 3  # of the questions


class AnsweredQuestion(NamedTuple):
    question: Prediction
    right: int  # the option that the run has made right


def _is_longest(answered: AnsweredQuestion, language: str) -> bool:
    lengths = [len(getattr(in_both(each.text), language)) for each in answered.question.options]
    return lengths.pop(answered.right) > max(lengths)


def _is_at(position: int) -> Callable[[AnsweredQuestion], bool]:
    return lambda answered: position in (answered.right, answered.right - len(answered.question.options))


def guessing_warnings(answers: Sequence[AnsweredQuestion]) -> Iterator[str]:
    """One warning if a position is usually right, and one if the longest option is, in either language."""
    positions = {"first": _is_at(0), "last": _is_at(-1), "second": _is_at(1), "third": _is_at(2)}
    by_position = {name: sum(map(is_so, answers)) for name, is_so in positions.items()}
    position = max(by_position, key=by_position.__getitem__)
    longest = max(sum(_is_longest(each, language) for each in answers) for language in ("en", "ko"))
    for name, count, remedy in (
        (position, by_position[position], "reorder some options"), ("longest", longest, "make the others just as long"),
    ):
        if len(answers) >= FEWEST_QUESTIONS and count > USUALLY * len(answers):
            yield f"the {name} option is right in {count} of {len(answers)} questions: {remedy}"
