"""Stands in for the Korean of a sentence that still waits for its translator.

Many tests check that a sentence has Korean, to find text that was not written with `localized`. With this stand-in,
they pass for a contributor who knows no Korean. `make check` still lists what is missing.
"""

from functools import cache
from gettext import NullTranslations

from orrery.kernel.localized import COMPILED_CATALOGUE, _catalogue

MARK = "미번역"


class StandIn(NullTranslations):
    """The catalogue's fallback. It marks the sentences whose entry is empty or a draft."""

    def gettext(self, message):
        return f"{MARK} {message}" if message in awaited() else message

    def pgettext(self, context, message):
        return self.gettext(message)


@cache
def awaited():
    """Return the English of the entries that have no translation yet."""
    from babel.messages.pofile import read_po

    with COMPILED_CATALOGUE.with_suffix(".po").open("rb") as file:
        return {each.id for each in read_po(file) if each.id and (each.fuzzy or not each.string)}


def pytest_configure():
    _catalogue().add_fallback(StandIn())
