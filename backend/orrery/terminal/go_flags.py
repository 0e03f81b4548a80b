"""Flags as kubectl and etcdctl read them, with the error texts of their libraries (cobra and pflag)."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Sequence

from orrery.machinery.time import parse_go_duration
from orrery.userland.options import OptionSyntax, ParsedOptions, UsageError

_TRUE, _FALSE = ("1", "t", "T", "TRUE", "true", "True"), ("0", "f", "F", "FALSE", "false", "False")
_CSV_FIELD = re.compile(r'"((?:[^"]|"")*+)("?)|[^",\n]*')


def parse_bool(text: str) -> bool:
    """Raises ValueError."""
    if text not in (*_TRUE, *_FALSE):
        raise ValueError(f'strconv.ParseBool: parsing "{text}": invalid syntax')
    return text in _TRUE


def parse_csv(text: str) -> list[str]:
    """Reads the value of a flag that is a list: the first record of a CSV text. Raises ValueError with Go's message."""
    text, fields = text.replace("\r\n", "\n"), list[str]()
    start = at = len(text) - len(text.lstrip("\n"))
    if start == len(text):
        if text:
            raise ValueError("EOF")
        return []
    while found := _CSV_FIELD.match(text, at):
        is_quoted, after = found[1] is not None, text[found.end():found.end() + 1]
        if is_quoted and not (found[2] and after in ",\n"):
            raise _csv_error(text[:found.end(1)], start, 'extraneous or missing " in quoted-field')
        if after == '"':
            raise _csv_error(text[:found.end()], start, 'bare " in non-quoted-field')
        fields.append(found[1].replace('""', '"') if is_quoted else found[0])
        if after != ",":
            break
        at = found.end() + 1
    return fields


def _csv_error(before: str, start: int, problem: str) -> ValueError:
    """`before`: the text up to the error. `start`: the number of empty lines before the record."""
    lines = before.split("\n")
    record = f"record on line {start + 1}; " if len(lines) > start + 1 else ""
    return ValueError(f"{record}parse error on line {len(lines)}, column {len(lines[-1].encode()) + 1}: {problem}")


def duration_ns(options: ParsedOptions, name: str, otherwise: str) -> int:
    """The value of a flag that is a Go duration."""
    try:
        return max(1, parse_go_duration(options.last(name, otherwise)))
    except ValueError as error:
        raise UsageError(f'invalid argument "{options.last(name)}" for "--{name}" flag: {error}') from None


class GoSyntax(OptionSyntax):
    """`absent`: the real tool's flags that are not simulated. Any other flag is unknown to the real tool too."""

    def __init__(self, options: str, *, harmless: str = "", diagnostics: str = "", absent: str = "") -> None:
        super().__init__(f"-h|--help {options}", harmless=harmless, diagnostics=diagnostics)
        self._absent = absent.replace("|", " ").split()

    def command(self, words: Sequence[str], switches: Sequence[str] = ()) -> tuple[str, list[str]]:
        """The first word that is no flag ("" without one), and all others. An unknown flag may have a value,
        unless it is among the `switches`."""
        at = 0
        while at < len(words) and (word := words[at]).startswith("-"):
            is_whole = "=" not in word and word not in switches and (word.startswith("--") or len(word) == 2)
            at += 2 if is_whole and self.known.get(word, ("", "="))[1] == "=" else 1
        return "".join(words[at:at + 1]), [*words[:at], *words[at + 1:]]

    def _take_letters(self, given: ParsedOptions, word: str, waiting: deque[str]) -> None:
        for place, letter in enumerate(word[1:], 1):
            spelling, after = f"-{letter}", word[place + 1:]
            if spelling not in self.known and spelling not in self._absent:
                raise UsageError(f"unknown shorthand flag: '{letter}' in -{word[place:]}")
            has_value = after.startswith("=") or self.known.get(spelling, ("", ""))[1] == "="
            self._take(given, spelling, after.removeprefix("=") if has_value and after else None, waiting)
            if has_value:
                break

    def _take(self, given: ParsedOptions, spelling: str, value: str | None, waiting: deque[str]) -> None:
        if spelling not in self.known:
            is_real = spelling in self._absent
            raise UsageError(f"flag {spelling} is not simulated" if is_real else f"unknown flag: {spelling}")
        name, takes = self.known[spelling]
        if takes == "=" and value is None and not waiting:
            shown = spelling if spelling.startswith("--") else f"'{spelling[1]}' in {spelling}"
            raise UsageError(f"flag needs an argument: {shown}")
        try:
            is_given = bool(takes) or value is None or parse_bool(value)
        except ValueError as error:
            raise UsageError(f'invalid argument "{value}" for "--{name}" flag: {error}') from None
        if is_given:
            super()._take(given, spelling, value if takes else None, waiting)
        else:
            given.values.pop(name, None)
