"""Sentences for people, in English and Korean.

Write a sentence where it arises, in both languages: `localized("{count} Pods", "Pod {count}개", count=3)` is the string
"3 Pods", which knows its Korean. Output of Kubernetes, etcd or kubectl is not translated: it is a plain string.

In Korean, the page chooses between the particles of a pair such as "{pod}(을/를)". Titles in lists end in a noun
(시작됨, 연결 끊김); error messages are whole sentences. A test lists sentences without Korean.
"""

from collections.abc import Mapping, Sequence

Part = str | int | float | Sequence[str]


class LocalizedText(str):
    """An English sentence that knows its Korean."""

    __slots__ = ("form", "korean", "parts")
    form: str
    korean: str
    parts: dict[str, Part]

    @classmethod
    def of(cls, english: str, korean: str) -> LocalizedText:
        """A text that was derived from a sentence in each language."""
        text = cls(english)
        text.form, text.korean, text.parts = english, korean, {}
        return text

    def to_trace(self) -> str:
        """The English alone, as traces have it."""
        return str(self)

    def filled(self, parts: Mapping[str, Part]) -> LocalizedText:
        """The same sentence with other parts."""
        return localized(self.form, self.korean, **parts)


def localized(form: str, korean: str = "", /, **parts: Part) -> LocalizedText:
    """Fill in a sentence. Both texts must be literals, so that the test can find them. Without Korean, which only
    plugins and forms without words leave out, the English is shown in both languages."""
    sentence = LocalizedText(fill(form, parts))
    sentence.form = form
    sentence.korean = korean
    sentence.parts = parts
    return sentence


def fill(form: str, parts: Mapping[str, Part]) -> str:
    """A form with its parts filled in; lists are joined by commas."""
    if not parts:
        return form
    return form.format_map({
        name: part if isinstance(part, str | int | float) else ", ".join(part) for name, part in parts.items()
    })


def in_korean(text: str) -> str:
    """The Korean of a sentence and of its parts. Other text stays as it is."""
    if not isinstance(text, LocalizedText):
        return text
    parts = {
        name: part if isinstance(part, int | float) else in_korean(part) if isinstance(part, str)
        else [in_korean(one) for one in part]
        for name, part in text.parts.items()
    }
    return fill(text.korean or text.form, parts)


def error_message(error: Exception) -> str:
    """The message of an error, still `localized` if it was."""
    first = error.args[0] if error.args else ""
    return first if isinstance(first, LocalizedText) else str(error)
