"""Replaces values in a text, however they are quoted, escaped, wrapped or encoded.

Values and texts are compared in a plain form, without quotes, escapes and white space. A *common* value is short, or is
a word that the run also needs, such as `default` or `postgres`. Replacing it everywhere would break the run and show
what the value is, so it is replaced only where the text around it makes it a Secret's value or a password.
"""

import base64
import re
from bisect import bisect_right
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from orrery.machinery.encoding.byte_text import bytes_of
from orrery.run.facts.objects.secret_values import decoded

SEAM = "\u205f"  # where one input ends in a text made of several. It counts as white space, and is never removed
SHORTEST_DISTINCT = 6  # characters
SHORTEST_WRAPPED = 40  # a shorter value is not looked for across white space that it does not have itself
MOST_NESTED = 3  # base64 inside base64
_NEAR, _FAR = 200, 5_000  # characters before a common value that are searched for its key, and for the key's parent

_IGNORED = "\"'\\"
_ESCAPE = re.compile(r"""\\++u([0-9a-fA-F]{4})|(?:\\++x|%)([0-9a-fA-F]{2})|\\++(?:[nrt]|([^\s"'])|)|[\s"']""")
_BASE64 = re.compile(r"(?<!\\)[A-Za-z0-9+/]{8,}={0,2}")
_PASSWORD = re.compile(r"(?i)pass(?:words?|wd|phrase)?$|pwd?$")
_KEY_BEFORE = re.compile(r"""([-\w.]+)[\\"']*(=|:\s*(?:[|>]-?\s+)?|\s+)[\\"']*$""")
_NAMED_BEFORE = re.compile(r"""(?:name|path)[\\"']*:[\s\\"']*([-\w./]+)[\s,\\"']+value[\\"']*:[\s\\"']*$""")
_GIVEN_BEFORE = re.compile(r"""(?:\b(?:echo(?: -\w+)*|printf(?: ["']?%s(?:\\n)?["']?)?) +|<<< *)["']?$""")
_KEYLESS_BEFORE = re.compile(r"""--from-literal[= ]["']?=?$""")
_GIVEN_AFTER = re.compile(r"""(?:\\n)?["']?\s*(?:[|>)]|$)|["']""")
_IN_DATA = re.compile(
    r"""(?i:\bdata|stringData|value)[\\"']*:\s*\{[^{}]*\Z|"""
    r"""^([ \t]*)(?i:data|stringData):[^\S\n]*(?:\n\1[ \t].*|\n[^\S\n]*$)++\Z""", re.MULTILINE,
)
_LINE_END = re.compile(r"[^\S\n]*(?:\n|\Z)")
_WORD_GOES_ON = re.compile(r"[\w-]|[./:]\w")


class Replacement(NamedTuple):
    """A value, the text that takes its place, and the keys that it has in Secrets."""

    value: str
    placeholder: str
    keys: frozenset[str]


class _Spelling(NamedTuple):
    """A value as it is or in base64. `plain` is the form of `old` that is searched for."""

    of: Replacement
    old: str
    new: str
    plain: str
    is_common: bool


class _Match(NamedTuple):
    start: int
    end: int
    new: str
    values: Iterable[str]


class _PlainText:
    """A text without quotes, escapes and white space."""

    def __init__(self, original: str) -> None:
        self._original = original
        self.text = _ESCAPE.sub(_unescaped, original)
        self._plain_ends: list[int] = []
        self._ends: list[int] = []

    def spans(self, wanted: str) -> Iterator[tuple[int, int]]:
        """Yields where the original has a plain text."""
        at = self.text.find(wanted)
        while at >= 0:
            yield self._span(at)[0], self._span(at + len(wanted) - 1)[1]
            at = self.text.find(wanted, at + 1)

    def _span(self, at: int) -> tuple[int, int]:
        """The part of the original that a plain character came from."""
        if not self._ends:
            self._find_escapes()
        last = bisect_right(self._plain_ends, at) - 1
        start = self._ends[last] + at - self._plain_ends[last]
        escape = _ESCAPE.match(self._original, start)
        return start, escape.end() if escape else start + 1

    def _find_escapes(self) -> None:
        self._plain_ends, self._ends, removed = [0], [0], 0
        for found in _ESCAPE.finditer(self._original):
            removed += len(found[0]) - len(_unescaped(found))
            self._plain_ends.append(found.end() - removed)
            self._ends.append(found.end())


class Replacer:
    """Replaces values with their placeholders. `names` has the words that the run needs.

    `found` has each value that was replaced, with the lowest `place` at which it was. Each seam of a text adds one to
    the place."""

    def __init__(self, replacements: Iterable[Replacement], names: str) -> None:
        self._spellings = [
            _Spelling(each, old, new, plain, is_common(plain, names))
            for each in replacements for old, new in _spelled(each).items() if (plain := _PlainText(old).text)
        ]
        self._exact = {each.old: each for each in self._spellings}
        self._known: dict[str, tuple[str, dict[str, int]]] = {}
        self.place = 0
        self.found: dict[str, int] = {}

    def text(self, text: str, *, is_typed: bool = False) -> str:
        """Returns a text without the values. In one that `is_typed`, a whole line may be a file or a password."""
        if is_typed or text not in self._known:
            result, found = self._replaced(text, is_typed, 0)
            if not is_typed:
                self._known[text] = result, found
        else:
            result, found = self._known[text]
        for value, seams in found.items():
            self._note(value, seams)
        return result

    def field(self, key: str, value: str, *, is_data: bool) -> str:
        """Returns a document's field without the values. `is_data`: it is among the data of a Secret."""
        exact = self._exact.get(value.strip())
        if exact is None or not (is_data or is_password(key)):
            return self.text(value)
        self._note(exact.of.value, 0)
        return value.replace(exact.old, exact.new)

    def _note(self, value: str, seams: int) -> None:
        self.found[value] = min(self.found.get(value, self.place + seams), self.place + seams)

    def _replaced(self, text: str, is_typed: bool, depth: int) -> tuple[str, dict[str, int]]:
        matches = [*self._matches(text, is_typed), *self._encoded(text, depth)]
        taken, chosen = bytearray(len(text) if matches else 0), []
        for each in sorted(matches, key=lambda each: each.start - each.end):
            if taken.find(1, each.start, each.end) < 0:
                taken[each.start : each.end] = b"\1" * (each.end - each.start)
                chosen.append(each)
        parts, found, at, seams = list[str](), dict[str, int](), 0, 0
        for start, end, new, values in sorted(chosen, key=lambda each: each.start):
            seams += text.count(SEAM, at, start)
            found = dict.fromkeys(values, seams) | found
            inside = text.count(SEAM, start, end)
            parts += (text[at:start], new, SEAM * inside)
            at, seams = end, seams + inside
        return "".join((*parts, text[at:])), found

    def _matches(self, text: str, is_typed: bool) -> Iterator[_Match]:
        plain = _PlainText(text)
        for each in self._spellings:
            if each.plain not in plain.text:
                continue
            may_wrap = len(each.plain) >= SHORTEST_WRAPPED or len(each.old.split()) > 1
            before, after = each.old.removesuffix(each.old.lstrip("\"'")), each.old[len(each.old.rstrip(_IGNORED)) :]
            for start, end in plain.spans(each.plain):
                if not may_wrap and len(text[start:end].replace(SEAM, "").split()) > 1:
                    continue
                start -= len(before) * text.endswith(before, 0, start)
                end += len(after) * text.startswith(after, end)
                if not each.is_common or _is_given(text, start, end, each.of.keys, is_typed):
                    is_escaped = '\\"' in text[start:end]
                    yield _Match(start, end, each.new.replace('"', '\\"') if is_escaped else each.new, [each.of.value])

    def _encoded(self, text: str, depth: int) -> Iterator[_Match]:
        """Matches base64 that has a value among other text, such as a user's name and password."""
        for token in _BASE64.finditer(text) if depth < MOST_NESTED else ():
            if (inside := decoded(token[0])) != token[0]:
                result, found = self._replaced(inside, False, depth + 1)
                if found:
                    yield _Match(*token.span(), encoded(result), found)


def is_common(value: str, names: str) -> bool:
    return len(value) < SHORTEST_DISTINCT or value in names


def is_password(key: str) -> bool:
    return _PASSWORD.search(key) is not None


def text_in_base64(value: str) -> str:
    """Returns the readable text that a value is the base64 of, or "" if there is none."""
    inside = decoded(value)
    return inside if inside != value and "".join(inside.split()).isprintable() else ""


def encoded(text: str) -> str:
    return base64.b64encode(bytes_of(text.encode(errors="replace").decode())).decode()


def _spelled(each: Replacement) -> dict[str, str]:
    """The spellings of a value, and what replaces them. White space around the value stays."""
    value, placeholder = each.value.strip(), each.placeholder
    endings = {value: placeholder, f"{value}\n": f"{placeholder}\n", each.value: each.value.replace(value, placeholder)}
    return {encoded(old): encoded(new) for old, new in endings.items()} | {value: placeholder}


def _unescaped(found: re.Match[str]) -> str:
    character = chr(int(found[1] or found[2], 16)) if found[1] or found[2] else found[3] or ""
    return "" if character.isspace() or character in _IGNORED else character


def _is_given(text: str, start: int, end: int, keys: frozenset[str], is_typed: bool) -> bool:
    """Whether a common value stands where it is a Secret's value or a password."""
    before = text[max(0, start - _NEAR) : start].replace(SEAM, "")
    if _WORD_GOES_ON.match(text, end) or before[-1:].isalnum():
        return False
    if re.search(r"://[^\s/]*:$", before) and text.startswith("@", end):
        return True
    if is_typed and not before.rpartition("\n")[2] and _LINE_END.match(text, end):
        return True
    if _GIVEN_BEFORE.search(before) and _GIVEN_AFTER.match(text, end):
        return True
    if _KEYLESS_BEFORE.search(before) and not text.startswith("=", end):
        return True
    if named := _NAMED_BEFORE.search(before):
        return is_password(named[1]) or named[1].lower().startswith(("/data/", "/stringdata/"))
    if not (found := _KEY_BEFORE.search(before)):
        return False
    key, separator = found[1], found[2][0]
    if separator == "=":
        return key.removeprefix("--docker-") in keys or is_password(key) or (key.isupper() and key[0] != "-")
    if separator == ":":
        return is_password(key) or (key in keys and bool(_IN_DATA.search(text[max(0, start - _FAR) : end])))
    return key.startswith("--") and (is_password(key) or key.removeprefix("--docker-") in keys)
