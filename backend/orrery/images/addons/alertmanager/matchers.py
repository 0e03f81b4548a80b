"""Conditions on labels: ``severity="critical"``, ``instance=~"worker-.*"``."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from orrery.images.addons.prometheus.patterns import LabelPattern

_MATCHER = re.compile(r"""\s*([A-Za-z_:][\w:]*)\s*(=~|!~|!=|=)\s*(?:"((?:[^"\\]|\\.)*)"|([^",{}]*?))\s*""")

Labels = Mapping[str, str]


class Matcher(NamedTuple):
    """``sign``: = != =~ !~."""

    label: str
    sign: str
    value: str

    def matches(self, labels: Labels) -> bool:
        value = labels.get(self.label, "")
        same = LabelPattern(self.value).matches(value) if "~" in self.sign else value == self.value
        return same == (self.sign in ("=", "=~"))

    def __str__(self) -> str:
        return f'{self.label}{self.sign}"{self.value}"'


def matcher(text: str) -> Matcher:
    """Parses one matcher, such as ``severity="critical"``. Raises ValueError."""
    found = _MATCHER.fullmatch(text)
    if found is None:
        raise ValueError(f"bad matcher format: {text}")
    value = found[4] if found[3] is None else re.sub(r"\\(.)", r"\1", found[3])
    return checked(Matcher(found[1], found[2], value))


def checked(one: Matcher) -> Matcher:
    """The matcher, if its regular expression is valid. Raises ValueError."""
    if "~" in one.sign:
        LabelPattern(one.value)
    return one


def matchers(text: str) -> tuple[Matcher, ...]:
    """A list of them with commas, also in braces. Raises ValueError."""
    inside = text.strip().removeprefix("{").removesuffix("}").strip().removesuffix(",")
    found, place = [], 0
    while place < len(inside):
        match = _MATCHER.match(inside, place)
        # An unquoted value ends at the next comma.
        end = inside.find(",", match.end()) if match is not None else -1
        if match is None:
            raise ValueError(f"bad matcher format: {text}")
        part = inside[place:] if end < 0 else inside[place:end]
        found.append(matcher(part))
        place += len(part) + 1
    return tuple(found)


def match_all(conditions: Iterable[Matcher], labels: Labels) -> bool:
    return all(one.matches(labels) for one in conditions)


def shown(labels: Labels) -> str:
    """Formats like ``{alertname="NodeDown", severity="critical"}``."""
    return "{" + ", ".join(f'{name}="{value}"' for name, value in sorted(labels.items())) + "}"
