"""Suggests what a wrong name may have meant."""

import difflib
from collections.abc import Iterable

from orrery.kernel import localized


def with_suggestion(sentence: str, name: str, known: Iterable[str]) -> str:
    near = difflib.get_close_matches(name, list(known), 1)
    if not near:
        return sentence
    return localized(
        "{sentence}; did you mean '{name}'?", "{sentence}. '{name}' 아닌가요?", sentence=sentence, name=near[0]
    )
