"""Carries a person's changes over to the text that the editor has opened in a replay.

An editor saves the whole text. That of `kubectl edit` has a UID, a resourceVersion and defaults of its own run.
"""

import re
from difflib import SequenceMatcher

from orrery.machinery.storage.volumes import TOKEN_VOLUME

MOST_LINES = 3_000  # comparing takes quadratic time

_WRITTEN_BY_THE_SERVER = [
    re.compile(rf"(?m)^[ -]*\"?{key}\"?: \"?({value})")
    for key, value in (
        ("uid", r"[\w-]+"), ("resourceVersion", r"\d+"), ("clusterIP", r"[\da-f.:]+"), ("name", rf"{TOKEN_VOLUME}\w+"),
    )
]


def is_from_the_server(text: str) -> bool:
    return any(pattern.search(text) for pattern in _WRITTEN_BY_THE_SERVER)


def merged(opened_then: str, saved: str, opened_now: str) -> str:
    """`opened_now` with the changes from `opened_then` to `saved`. Where both have changed a line, the person's
    counts."""
    then, own, now = (text.splitlines(keepends=True) for text in (opened_then, saved, opened_now))
    if then == now or max(map(len, (then, own, now))) > MOST_LINES:
        return saved
    changes = _changes(then, own)
    others = [
        (begin, end, lines) for begin, end, lines in _changes(then, now)
        if not any(begin < to and start < end or start == begin == end == to for start, to, _ in changes)
    ]
    for begin, end, lines in sorted([*changes, *others], key=lambda change: change[:2], reverse=True):
        then[begin:end] = lines
    return "".join(then)


def with_present_values(saved: str, opened_now: str) -> str:
    """For a text whose original is not known: what only the server writes is taken from `opened_now`."""
    for pattern in _WRITTEN_BY_THE_SERVER:
        old, new = pattern.findall(saved), pattern.findall(opened_now)
        if old and len(old) == len(new):
            saved = _swapped(saved, dict(zip(old, new, strict=True)), pattern)
    return saved


def has_other_uids(saved: str, opened_now: str) -> bool:
    old, new = (_WRITTEN_BY_THE_SERVER[0].findall(text) for text in (saved, opened_now))
    return len(old) == len(new) and old != new


def _swapped(text: str, values: dict[str, str], pattern: re.Pattern[str]) -> str:
    """Also where a value is an item of a list, as in `clusterIPs`."""
    for place in (pattern, re.compile(r"(?m)^ *- ([\da-f]+[.:][\da-f.:]+)$")):
        text = place.sub(lambda found: found[0].removesuffix(found[1]) + values.get(found[1], found[1]), text)
    return text


def _changes(before: list[str], after: list[str]) -> list[tuple[int, int, list[str]]]:
    """The lines from and to in `before`, and what replaces them; single lines where as many replace them."""
    found: list[tuple[int, int, list[str]]] = []
    for tag, begin, end, start, to in SequenceMatcher(None, before, after).get_opcodes():
        if tag == "replace" and end - begin == to - start:
            found += [(at, at + 1, [line]) for at, line in enumerate(after[start:to], begin) if line != before[at]]
        elif tag != "equal":
            found.append((begin, end, after[start:to]))
    return found
