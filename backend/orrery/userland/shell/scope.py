"""What a shell remembers: variables, arrays, functions, aliases and options."""

from __future__ import annotations

import re
from abc import ABC, abstractmethod
from collections.abc import Collection, Iterable, Mapping
from typing import NamedTuple

from orrery.machinery.digits import is_decimal
from orrery.userland.files.interface import FileSystem
from orrery.userland.shell.arithmetic import result_of
from orrery.userland.shell.flow import ShellError
from orrery.userland.shell.grammar import Redirected
from orrery.userland.shell.inputs import Io, LineInput, Write
from orrery.userland.system.memory import size_of_words

SET_OPTIONS = {
    "a": "allexport", "e": "errexit", "f": "noglob", "u": "nounset", "x": "xtrace", "C": "noclobber", "E": "errtrace",
    "": "pipefail",
}
_REFERENCE = re.compile(r"([A-Za-z_]\w*)(?:\[(.+)\])?", re.ASCII | re.DOTALL)
_FUNCTION_SIZE = 1024
MACHINE_TYPE = "x86_64-pc-linux-gnu"


class SavedVariable(NamedTuple):
    value: str | None
    array: dict[str, str] | None
    attributes: str
    is_exported: bool


class ShellScope(ABC):
    """``environment`` are the exported variables. ``name`` is the prefix of error messages. A *reference* is a
    variable's name, with or without a subscript. Methods raise ShellError."""

    def __init__(self, environment: Mapping[str, str], name: str, directory: str) -> None:
        self.name, self.directory = name, directory
        self.dialect = "bash" if name.endswith("bash") else "ash"  # or "dash"
        self.variables = dict(environment)
        self.exported = dict.fromkeys(environment)
        self.arrays: dict[str, dict[str, str]] = {}
        self.attributes: dict[str, str] = {}  # the letters of ``declare``
        self.arguments: list[str] = []
        self.functions: dict[str, Redirected] = {}
        self.aliases: dict[str, str] = {}
        self.running_aliases: dict[str, str] = {}  # not expanded again, except in $(...)
        self.options: frozenset[str] = frozenset()  # of ``set -o`` and ``shopt``
        self.channels: dict[int, Write | LineInput] = {}  # those above 2
        self.calls: list[tuple[str, dict[str, SavedVariable]]] = []  # running functions, and what their locals hide
        self.traps: dict[str, str] = {}
        self.option_at = (0, 1)  # the argument, and the place in it, at which ``getopts`` goes on
        self.status = self.seconds = 0
        self.other_size = 0  # what it holds besides its variables: arguments of outer calls, or a program's values

    @property
    @abstractmethod
    def files(self) -> FileSystem: ...

    @abstractmethod
    def assume(self, words: list[str], io: Io) -> list[str]:
        """Creates the files that a command expects in an image of unknown contents; returns its words."""

    @abstractmethod
    def special(self, name: str) -> str | None:
        """A variable that the shell has without an assignment, such as RANDOM."""

    @abstractmethod
    async def output_of(self, script: str, io: Io) -> str:
        """The output of a script, for ``$(...)``."""

    @abstractmethod
    async def device(self, path: str) -> LineInput | Write | None:
        """What a redirection reads from a device, or how it writes to it; None for a file. Raises OSError."""

    def inherit(self, other: ShellScope) -> None:
        """Takes what a subshell gets."""
        self.name, self.dialect, self.options, self.status = other.name, other.dialect, other.options, other.status
        self.variables, self.exported = dict(other.variables), dict(other.exported)
        self.arrays, self.attributes = {name: dict(each) for name, each in other.arrays.items()}, dict(other.attributes)
        self.arguments, self.functions, self.aliases = list(other.arguments), dict(other.functions), dict(other.aliases)
        self.running_aliases = dict(other.running_aliases)
        self.channels, self.calls, self.seconds = other.channels, [(name, {}) for name, _ in other.calls], other.seconds

    @property
    def size(self) -> int:
        """The characters that it holds."""
        tables = (self.variables, self.traps, self.aliases, self.attributes, *self.arrays.values())
        lists: list[Collection[str]] = [self.exported, self.arrays, self.arguments, *tables]
        lists += [table.values() for table in tables]
        return sum(map(size_of_words, lists)) + _FUNCTION_SIZE * len(self.functions) + self.other_size

    def path(self, path: str) -> str:
        """An absolute path."""
        return path if path.startswith("/") else f"{self.directory}/{path}"

    def environment(self) -> dict[str, str]:
        """The environment variables of a started command."""
        return {name: self.variables[name] for name in self.exported if name in self.variables}

    def is_a(self, name: str, letter: str) -> bool:
        return letter in self.attributes.get(name, "")

    def resolve(self, reference: str) -> tuple[str, str | None]:
        """The name, and the key in its array."""
        if (found := _REFERENCE.fullmatch(reference)) is None:
            raise ShellError(f"`{reference[:80]}': not a valid identifier")
        name, key = self.variables.get(found[1], found[1]) if self.is_a(found[1], "n") else found[1], found[2]
        if key is None or key in ("@", "*") or self.is_a(name, "A"):
            return name, key
        place = result_of(key, self)
        return name, str(place if place >= 0 else place + self._next_place(name))

    def _next_place(self, name: str) -> int:
        return max(map(int, self.elements(name)), default=-1) + 1

    def elements(self, name: str) -> dict[str, str]:
        """Those of an array in order, by their keys. Any other variable is an array of one."""
        if name == "BASH_VERSINFO" and self.dialect == "bash":
            parts = (*re.findall(r"\w+", self._plain("BASH_VERSION") or ""), MACHINE_TYPE)
            return {str(at): part for at, part in enumerate(parts)}
        if name not in self.arrays:
            return {"0": value} if (value := self._plain(name)) is not None else {}
        array = self.arrays[name]
        return array if self.is_a(name, "A") else {key: array[key] for key in sorted(array, key=int)}

    def _plain(self, name: str) -> str | None:
        return self.variables[name] if name in self.variables else self.special(name)

    def get(self, reference: str) -> str | None:
        if is_decimal(reference) and len(reference) < 10:
            return next(iter([self.name, *self.arguments][int(reference):]), None)
        if reference in ("?", "#", "$", "!", "-", "PWD", "RANDOM"):
            return self.special(reference)
        name, key = self.resolve(reference)
        return (self.arrays[name] if name in self.arrays else self.elements(name)).get(key or "0")

    def __setitem__(self, reference: str, value: str) -> None:
        self.assign(reference, value)

    def assign(self, reference: str, value: str, *, appends: bool = False) -> None:
        name, key = self.resolve(reference)
        if self.is_a(name, "r") or key in ("@", "*"):
            raise ShellError(f"{name}: {'bad array subscript' if key in ('@', '*') else 'readonly variable'}")
        if name == "SECONDS" and self.dialect == "bash":  # it goes on counting from this value
            self.seconds += result_of(f"({value or 0}) - SECONDS", self)
            return
        before = (self.get(reference) or "") if appends else ""
        value = str(result_of(f"{before or 0}+({value or 0})", self)) if self.is_a(name, "i") else before + value
        value = value.lower() if self.is_a(name, "l") else value.upper() if self.is_a(name, "u") else value
        if key is not None or name in self.arrays:
            self.array(name)[key or "0"] = value
        else:
            self.variables[name] = value
        if "allexport" in self.options:
            self.exported[name] = None

    def array(self, name: str) -> dict[str, str]:
        """Turns a variable into an array."""
        return self.arrays.setdefault(name, {"0": self.variables.pop(name)} if name in self.variables else {})

    def fill(self, reference: str, items: Iterable[tuple[str | None, str]], *, appends: bool = False) -> None:
        """Assigns the elements of an array. One without a key follows the one before it."""
        name, _ = self.resolve(reference)
        array, is_keyed = self.array(name), self.is_a(name, "A")
        if not appends:
            array.clear()
        place = 0 if is_keyed else self._next_place(name)
        for key, value in items:
            if key is None and is_keyed:
                raise ShellError(f"{name}: must use subscript when assigning associative array")
            place = place if key is None or is_keyed else result_of(key, self)
            array[key if key is not None and is_keyed else str(place)], place = value, place + 1

    def take_away(self, name: str) -> SavedVariable:
        """Removes a variable, so that ``restore`` can bring it back."""
        saved = SavedVariable(
            self.variables.pop(name, None), self.arrays.pop(name, None), self.attributes.pop(name, ""),
            name in self.exported,
        )
        self.exported.pop(name, None)
        return saved

    def restore(self, hidden: Mapping[str, SavedVariable]) -> None:
        for name, saved in hidden.items():
            self.take_away(name)
            self.variables |= {} if saved.value is None else {name: saved.value}
            self.arrays |= {} if saved.array is None else {name: saved.array}
            self.attributes |= {name: saved.attributes} if saved.attributes else {}
            self.exported |= {name: None} if saved.is_exported else {}

    def separators(self) -> tuple[re.Pattern[str], str]:
        """What divides fields according to IFS, as a group, and the white space among it."""
        letters = self.get("IFS") or ""
        white = "".join(each for each in " \t\n" if each in letters)
        space, other = (f"[{re.escape(each)}]" if each else "(?!)" for each in (white, re.sub(r"\s", "", letters)))
        return re.compile(f"((?:{space})*{other}(?:{space})*|(?:{space})+)"), white
