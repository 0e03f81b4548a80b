"""Parses flags like the real tools: `-n 5`, `-n5`, `-abc`, `--name value`, `--name=value`; `--` ends them."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field

from orrery.machinery.digits import is_decimal
from orrery.machinery.expressions.automaton import Pattern, PatternTooComplex
from orrery.machinery.expressions.numbers import parse_int


class UsageError(ValueError):
    """A tool was called in a way that is wrong, or not simulated."""


def missing_output(command: str, spelling: str) -> str:
    """The line for an option that only adds diagnostics."""
    return f"{command}: the extra output of {spelling} is not simulated\n"


@dataclass(slots=True)
class ParsedOptions:
    """The values of the given flags by long name ("" for a flag without a value), and the other arguments."""

    values: dict[str, list[str]] = field(default_factory=dict)
    rest: list[str] = field(default_factory=list)
    command: str = ""
    words: Sequence[str] = ()  # the whole command
    order: list[tuple[str, str]] = field(default_factory=list)  # names and values, as they were given
    spellings: list[str] = field(default_factory=list)  # of the options, such as -n and --lines
    dashes_at: int = -1  # the number of arguments before `--`; -1 without one
    diagnostics: dict[str, str] = field(default_factory=dict)  # the spellings of those that are on, by name

    def report_diagnostics(self, err: Callable[[str], object], command: str = "") -> None:
        """`err`: the standard error. `command`: the tool's name, if the words began with a subcommand."""
        for spelling in self.diagnostics.values():
            err(missing_output(command or self.command, spelling))

    def add(self, name: str, value: str) -> None:
        self.values.setdefault(name, []).append(value)
        self.order.append((name, value))

    def __contains__(self, name: str) -> bool:
        return name in self.values

    def last(self, name: str, otherwise: str = "") -> str:
        return self.values[name][-1] if name in self.values else otherwise

    def all(self, name: str) -> list[str]:
        return self.values.get(name, [])

    def at_most(self, count: int) -> None:
        """Raises UsageError if there are more arguments."""
        if len(self.rest) > count:
            raise UsageError(f"argument '{self.rest[count]}' is unexpected or not simulated")

    def number(self, name: str, otherwise: int) -> int:
        """Raises UsageError unless the value is an integer of 64 bits."""
        value = self.last(name)
        if not value:
            return otherwise
        try:
            return parse_int(value.strip())
        except ValueError:
            raise UsageError(f"invalid value {value!r} of --{name}") from None


class OptionSyntax:
    """All options that a tool simulates. It refuses any other, so none is accepted and ignored.

    `options` are separated by spaces, and the names of one by `|`; the last name is the one to ask for. `=` ends an
    option with a value, `[=]` one whose value can only follow `=`: "-i|--ignore-case -A|--after-context= --color[=]".
    `harmless` options are accepted because the real tool would do the same without them here. `diagnostics` only add
    output that is not simulated: the tool runs, after `report_diagnostics`. `mixed`: options may follow other
    arguments. `number`: the option that `-5` gives a value to.
    """

    def __init__(
        self, options: str = "", *, harmless: str = "", diagnostics: str = "", mixed: bool = True, number: str = ""
    ) -> None:
        self._mixed, self._number = mixed, number
        self._diagnostics = re.findall(r"-[\w#-]+", diagnostics)
        self._listed = " ".join(option.partition("|")[0].rstrip("[=]") for option in options.split()) or "none"
        self.known: dict[str, tuple[str, str]] = {}  # by spelling: the name, and "=", "[=]" or ""
        self.names = [option.rpartition("|")[2].rstrip("[=]").lstrip("-") for option in options.split()]
        for option in (*harmless.split(), *diagnostics.split(), *options.split()):
            bare = option.removesuffix("[=]").removesuffix("=")
            self.known |= dict.fromkeys(bare.split("|"), (bare.rpartition("|")[2].lstrip("-"), option[len(bare):]))
        lengths = [len(spelling) for spelling in self.known if not spelling.startswith("--")]
        self._has_letters = min(lengths, default=2) == 2  # openssl has only words, such as -out

    def read(self, words: Sequence[str]) -> ParsedOptions:
        """`words`: the command's name and its arguments. Raises UsageError."""
        given = ParsedOptions(words=words, command=words[0].rpartition("/")[2])
        waiting = deque(words[1:])
        while waiting:
            word = waiting.popleft()
            if word == "--":
                given.dashes_at = len(given.rest)
                break
            spelling, equals, value = word.partition("=")
            if word.startswith("--") or (len(spelling) > 2 and spelling in self.known):
                self._take(given, spelling, value if equals else None, waiting)
            elif self._number and word[:1] == "-" and is_decimal(word[1:]):
                given.add(self._number, word[1:])
            elif word[:1] == "-" and len(word) > 1:
                self._take_letters(given, word, waiting)
            else:
                given.rest.append(word)
                if not self._mixed:
                    break
        given.rest += waiting
        return given

    def completions(self, begun: str) -> list[str]:
        """The long options that start so."""
        spelled = [name + "=" * (takes == "=") for name, (_, takes) in self.known.items() if name.startswith("--")]
        return [option for option in spelled if option.startswith(begun)]

    def _take_letters(self, given: ParsedOptions, word: str, waiting: deque[str]) -> None:
        for place, letter in enumerate(word[1:] if self._has_letters else [word[1:]], 2):
            has_value = self.known.get(f"-{letter}", ("", ""))[1] == "="
            self._take(given, f"-{letter}", (word[place:] or None) if has_value else None, waiting)
            if has_value:
                break

    def _take(self, given: ParsedOptions, spelling: str, value: str | None, waiting: deque[str]) -> None:
        if spelling not in self.known:
            raise UsageError(f"option {spelling} is unknown or not simulated; supported: {self._listed}")
        name, takes = self.known[spelling]
        if value is not None and not takes:
            raise UsageError(f"option {spelling} with a value is not simulated")
        if takes == "=" and value is None:
            if not waiting:
                raise UsageError(f"option {spelling} requires an argument")
            value = waiting.popleft()
        given.add(name, value or "")
        given.spellings.append(spelling)
        if spelling in self._diagnostics and value not in ("0", "none"):
            given.diagnostics[name] = spelling


def pattern_of(text: str, flags: int = 0) -> Pattern:
    """The regular expression that an option gives. Raises UsageError."""
    try:
        return Pattern(text, flags)
    except (re.error, PatternTooComplex) as error:
        raise UsageError(f'the pattern "{text}" is invalid or not simulated: {error}') from None
