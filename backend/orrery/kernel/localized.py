"""Sentences for people, in English and Korean.

Write a sentence in English where it arises: `localized("{count} Pods", count=3)` is the string "3 Pods". Its Korean
comes from the gettext catalogue `translations/ko.po`, and a sentence that is missing there is shown in English. Output
of Kubernetes, etcd or kubectl is not translated: it is a plain string.
"""

from collections.abc import Mapping, Sequence
from functools import cache
from gettext import GNUTranslations
from pathlib import Path

Part = str | int | float | Sequence[str]

COMPILED_CATALOGUE = Path(__file__).parents[1] / "translations" / "ko.mo"  # the build makes it from ko.po


class LocalizedText(str):
    """An English sentence that knows its Korean."""

    __slots__ = ("_context", "_own_korean", "form", "parts")
    form: str
    parts: dict[str, Part]
    _context: str
    _own_korean: str | None

    @classmethod
    def of(cls, english: str, korean: str) -> LocalizedText:
        """Make a text that is not in the catalogue, such as a lecturer's, or one that was derived from a sentence."""
        return _sentence(english, {}, own_korean=korean)

    @property
    def korean(self) -> str:
        """The Korean form, with its placeholders."""
        if self._own_korean is not None:
            return self._own_korean or self.form
        return _catalogue().pgettext(self._context, self.form) if self._context else _catalogue().gettext(self.form)

    def to_trace(self) -> str:
        """The English alone, as traces have it."""
        return str(self)

    def filled(self, parts: Mapping[str, Part]) -> LocalizedText:
        """The same sentence with other parts."""
        return _sentence(self.form, dict(parts), self._context, self._own_korean)


def localized(form: str, /, **parts: Part) -> LocalizedText:
    """Fill in a sentence. `form` must be a literal, so that `make translations` can find it."""
    return _sentence(form, parts)


def localized_as(context: str, form: str, /, **parts: Part) -> LocalizedText:
    """Fill in a sentence whose English is also used elsewhere with another translation. `context` names this use."""
    return _sentence(form, parts, context)


def _sentence(form: str, parts: dict[str, Part], context: str = "", own_korean: str | None = None) -> LocalizedText:
    sentence = LocalizedText(fill(form, parts))
    sentence.form = form
    sentence.parts = parts
    sentence._context = context
    sentence._own_korean = own_korean
    return sentence


@cache
def _catalogue() -> GNUTranslations:
    """Read the catalogue when the first sentence is translated. Most commands never need it."""
    with COMPILED_CATALOGUE.open("rb") as file:
        return GNUTranslations(file)


def fill(form: str, parts: Mapping[str, Part]) -> str:
    """A form with its parts filled in; lists are joined by commas."""
    if not parts:
        return form
    return form.format_map(
        {name: part if isinstance(part, str | int | float) else ", ".join(part) for name, part in parts.items()}
    )


def in_korean(text: str) -> str:
    """The Korean of a sentence and of its parts. Other text stays as it is."""
    if not isinstance(text, LocalizedText):
        return text
    parts = {
        name: part
        if isinstance(part, int | float)
        else in_korean(part)
        if isinstance(part, str)
        else [in_korean(one) for one in part]
        for name, part in text.parts.items()
    }
    return fill(text.korean, parts)


def error_message(error: Exception) -> str:
    """The message of an error, still `localized` if it was."""
    first = error.args[0] if error.args else ""
    return first if isinstance(first, LocalizedText) else str(error)
