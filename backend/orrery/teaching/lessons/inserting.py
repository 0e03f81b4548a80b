"""The texts of exercises and chapters, with the values of their ${{ … }}."""

import re
from typing import Any

from orrery.kernel import localized
from orrery.machinery.cel import CelError
from orrery.records.base import Words
from orrery.records.texts import words
from orrery.teaching.lessons.format import Text, in_both
from orrery.teaching.lessons.observations import INSERTED, Observer

LONGEST_VALUE = 200


def filled(observer: Observer, text: Text | None) -> Words:
    """Inserts the values into a text. One that does not exist now is shown as a dash."""
    def value(found: re.Match[str]) -> str:
        try:
            return _shown(observer.value(found[1]))
        except CelError:
            return "–"

    both = in_both(text)
    return Words(en=INSERTED.sub(value, both.en), ko=INSERTED.sub(value, both.ko))


def not_checked(error: Exception) -> Words:
    return words(localized(
        "This could not be checked because of a mistake in the exercise: {error}", error=str(error)[:LONGEST_VALUE],
    ))


def _shown(value: Any) -> str:
    if isinstance(value, list | tuple):
        return ", ".join(map(_shown, value))[:LONGEST_VALUE] or "–"
    return str(value).lower() if isinstance(value, bool) else str(value).strip()[:LONGEST_VALUE] or "–"


def for_all(text: Text | None) -> Words:
    """A text with <app> for ${{ saved.app }}, which varies by student."""
    both = in_both(text)
    return Words(en=INSERTED.sub(_placeholder, both.en), ko=INSERTED.sub(_placeholder, both.ko))


def _placeholder(inserted: re.Match[str]) -> str:
    saved = re.fullmatch(r"\s*saved\.(\w+)\s*", inserted[1])
    return f"<{saved[1]}>" if saved else "…"
