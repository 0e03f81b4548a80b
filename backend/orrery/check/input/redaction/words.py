"""Numbered placeholders, and the replacement of all words in a text except those that are known to be harmless."""

import re
from collections.abc import Iterable
from functools import cache
from pathlib import Path

from orrery.check.input.secrets import NUMBERED, PLACEHOLDER

KNOWN_WORDS = Path(__file__).parent / "known_words.txt"
WORD = re.compile(r"\w+(?:-+\w+)*")
_PIECE = re.compile(
    r"\\[a-z]|(?<![^\s\"'=\[])--[a-z][-a-z._]{0,80}(?![-\w])"  # an escape sequence and a long option stay
    r"|(?:(?<=\$)|(?<=\$\{))(?P<variable>\w+)"
    rf"|(?P<dash>(?<![^\s\"'])-(?=[A-Za-z]))?(?P<word>{WORD.pattern})|(?P<symbols>[^\x00-\x7f\w\s]+)"
)
_SHORT_OPTIONS = re.compile(r"[A-Za-z]{1,5}|[A-Za-z]{1,3}\d{1,5}")
_SMALL = re.compile(r"[A-Za-z](?:-[A-Za-z\d])?|\d{1,5}(?:-\d{1,2}|(?i:[kmgt]i?b?|[mun]?s|[bdhw]|e\d))?")
_PLAIN = re.compile(r"[A-Z]?[-a-z_]+|[-A-Z_]+")
_BASE64 = re.compile(r"[A-Za-z0-9+/]{6,}={0,2}")
_ORDINAL = re.compile(r"-\d{1,3}$")
_SUBSTITUTE = re.compile(rf"{NUMBERED.pattern}|(?<!\d)10\d{{4,}}")


@cache
def known_words() -> frozenset[str]:
    """Returns the words in the code of the simulated programs and of the rules, in lower case."""
    return frozenset(KNOWN_WORDS.read_text(encoding="utf-8").split())


def has_placeholder(text: str) -> bool:
    """Tells whether a text contains a placeholder, or what may be the substitute for a long number."""
    return _SUBSTITUTE.search(text) is not None


def is_base64(value: str) -> bool:
    """Tells whether a value has the form of base64. A word in one case is more likely just a word."""
    value = value.strip()
    return len(value) % 4 == 0 and _BASE64.fullmatch(value) is not None and value not in (value.lower(), value.upper())


def _is_plain_number(digits: str) -> bool:
    """Tells whether a number is short or round, like a port, a duration or a size."""
    return len(digits) <= 5 or (len(digits) <= 13 and (len(digits.rstrip("0")) <= 2 or int(digits) % 65_536 == 0))


class WordFilter:
    """Hands out the placeholders of one input, and knows which words may stay in it."""

    def __init__(self) -> None:
        self.names: set[str] = set()  # the words in the input's names, and their parts between dashes
        self.read: set[str] = set()  # the words that a rule has looked for
        self.searched: set[str] = set()  # the words that a script looks for, also inside other words
        self._numbers: dict[str, int] = {}

    def add_names(self, texts: Iterable[str]) -> None:
        """Lets the words in some names stay."""
        words = {word for text in texts for word in WORD.findall(text)}
        self.names |= words | {part for word in words for part in word.split("-")}

    def placeholder(self, value: str) -> str:
        """Returns the placeholder for a value, which is the same for all equal values. That of base64 has a length
        which can be decoded too."""
        digits = 5 if is_base64(value) else 1
        return value if NUMBERED.fullmatch(value) else f"{PLACEHOLDER}{self._number_of(value):0{digits}d}"

    def number(self, digits: str) -> str:
        """Returns a plain number as it is, and for any other one a numbered substitute of the same length."""
        return digits if _is_plain_number(digits) else f"1{self._number_of(digits):0{len(digits) - 1}d}"

    def _number_of(self, value: str) -> int:
        return self._numbers.setdefault(value.strip(), len(self._numbers) + 1)

    def may_stay(self, word: str) -> bool:
        """Tells whether a word is known to be harmless."""
        return (
            word.lower() in known_words() or word in self.read or _SMALL.fullmatch(word) is not None
            or self.names.issuperset(_ORDINAL.sub("", word).split("-"))
        )

    def filtered(self, text: str) -> str:
        """Replaces each word that may not stay. Punctuation and layout stay, so a script or file can still be read."""
        return _PIECE.sub(self._piece, text)

    def _piece(self, found: re.Match[str]) -> str:
        """Returns what replaces one match of `_PIECE`. A short option may be joined to its value, as in -uroot."""
        word = found["variable"] or found["word"] or found["symbols"]
        if word is None or self.may_stay(word) or (found["dash"] and _SHORT_OPTIONS.fullmatch(word)):
            return found[0]
        if found["dash"]:
            return f"-{word[0]}{self.filtered(word[1:])}"
        return self.number(word) if word.isascii() and word.isdigit() else self._around_searched(word)

    def _around_searched(self, word: str) -> str:
        """Replaces a word, except for the part that a script searches for. Random text would contain one by chance, so
        this applies only to plain words, without digits or mixed case."""
        is_plain = _PLAIN.fullmatch(word) is not None
        parts = sorted((-len(each), each) for each in self.searched if is_plain and each.lower() in word.lower())
        if not parts:
            return self.placeholder(word)
        before, kept, after = re.split(f"(?i)({parts[0][1]})", word, maxsplit=1)
        return f"{before and self.placeholder(before)}{kept}{after and self.placeholder(after)}"
