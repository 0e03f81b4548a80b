"""Suggests what a wrong name may have meant."""

import difflib
from collections.abc import Iterable
from os.path import commonprefix

from orrery.kernel import localized


def with_suggestion(sentence: str, name: str, known: Iterable[str]) -> str:
    near = difflib.get_close_matches(name, list(known), 1)
    if not near:
        return sentence
    return localized("{sentence}; did you mean '{name}'?", sentence=sentence, name=near[0])


def is_mistyped(name: str, known: str) -> bool:
    """Whether two of its letters are swapped, or one is wrong or missing."""
    same = len(commonprefix([name, known]))
    own, other = name[same:], known[same:]
    is_swapped = len(own) > 1 and own[1] + own[0] + own[2:] == other
    return other[:1].isalpha() and (is_swapped or own == other[1:] or (own[:1].isalpha() and own[1:] == other[1:]))
