"""Expands words into a command's arguments: variables, arithmetic, command substitutions, file names."""

from __future__ import annotations

import fnmatch
import re
from typing import TYPE_CHECKING

from orrery.userland.shell.arithmetic import result_of
from orrery.userland.shell.context import Io
from orrery.userland.shell.flow import ShellExit
from orrery.userland.shell.tokens import Part, ShellSyntaxError, Word, inside_quotes
from orrery.userland.system.memory import OutOfMemory, check_size, size_of_words

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

_VARIABLE = re.compile(
    r"(#?)([A-Za-z_]\w*|\d+|[?#@*$!-])(?:\[([^]]*)\])?(?:(:?[-=+?]|%%?|##?|//?|:)(.*))?", re.DOTALL
)
_RANGE = re.compile(r"(.*)\{(-?\d{1,18})\.\.(-?\d{1,18})\}(.*)", re.DOTALL)
_ESCAPED = re.compile(r"\[([*?\[])\]")
_MAGIC = "*?["
_BRACKETS = (Part("text", "[[", False),)
MAX_FIELDS = 10_000
_HUGE_RANGE = 10_000_000  # for so many words, a real shell needs gigabytes


def matches(text: str, pattern: str) -> bool:
    """Whether a text matches a shell pattern."""
    return fnmatch.fnmatchcase(text, pattern)


def _literal(text: str) -> str:
    return re.sub(r"([*?\[])", r"[\1]", text)


class Expansion:
    """``status`` is the exit code of the last command substitution, ``size`` the characters made so far. Expanding
    raises OutOfMemory."""

    def __init__(self, shell: Shell, io: Io) -> None:
        self._shell = shell
        self._io = io
        self.status = 0
        self.size = 0
        self._outputs = 0  # of <(...)

    async def text(self, word: Word, *, pattern: bool = False) -> str:
        """A word as one text. ``pattern``: quoted characters are escaped, so that they match themselves."""
        found = [(part, await self._part(part)) for part in self._at_home(word)]
        return "".join(_literal(text) if pattern and part.quoted else text for part, text in found)

    async def fields(self, words: tuple[Word, ...]) -> list[str]:
        """The arguments that result from words."""
        found: list[str] = []
        if words and words[0] == _BRACKETS:  # in [[ ]] words are not split, and patterns are not expanded to files
            for word in words:
                if found[-1:] == ["=~"]:
                    found.append("".join([
                        re.escape(text) if part.quoted else text for part in word for text in [await self._part(part)]
                    ]))
                else:
                    found.append(await self.text(word, pattern=found[-1:] in (["=="], ["="], ["!="])))
            return found
        for word in words:
            if word == (Part("variable", "@", True),):
                found += self._counted(self._shell.arguments)
            elif len(word) == 1 and word[0].quoted and word[0].kind == "variable" and word[0].text.endswith("[@]"):
                found += self._counted(self._shell.arrays.get(word[0].text[:-3], []))
            else:
                found += (await self._fields(word))[:MAX_FIELDS]
        return found

    def _count(self, size: int) -> None:
        self.size += size
        check_size(self.size)

    def _counted(self, words: list[str]) -> list[str]:
        self._count(size_of_words(words))
        return words

    async def _fields(self, word: Word) -> list[str]:
        fields: list[str] = []
        plain, pattern, begun = "", "", False
        for part in self._at_home(word):
            text = await self._part(part)
            if part.quoted or part.kind == "text":
                plain, pattern = plain + text, pattern + (_literal(text) if part.quoted else text)
                begun = True
                continue
            pieces = text.split(maxsplit=MAX_FIELDS)  # later ones are dropped
            if not pieces:
                continue
            if text[0].isspace() and begun:
                fields += self._named(plain, pattern)
                plain = pattern = ""
            for piece in pieces[:-1]:
                fields += self._named(plain + piece, pattern + piece)
                plain = pattern = ""
            plain, pattern, begun = plain + pieces[-1], pattern + pieces[-1], True
            if text[-1].isspace():
                fields += self._named(plain, pattern)
                plain, pattern, begun = "", "", False
        return [*fields, *(self._named(plain, pattern) if begun else ())]

    def _at_home(self, word: Word) -> Word:
        """A word whose first ``~`` is replaced by the home directory."""
        if not word or word[0].quoted or not re.match(r"~(/|$)", word[0].text) or word[0].kind != "text":
            return word
        if word[0].text == "~" and len(word) > 1:
            return word
        home = self._shell.variables.get("HOME", "/root")
        return (word[0]._replace(text=home + word[0].text[1:]), *word[1:])

    def _named(self, plain: str, pattern: str) -> list[str]:
        """The files that match a pattern, or the text itself."""
        spread = _RANGE.fullmatch(pattern)
        if spread is not None:
            first, last = int(spread[2]), int(spread[3])
            numbers = range(first, last + 1) if first <= last else range(first, last - 1, -1)
            if len(numbers) > _HUGE_RANGE:
                raise OutOfMemory
            self._count(len(numbers[:MAX_FIELDS]) * len(pattern))
            return [f"{spread[1]}{number}{spread[4]}" for number in numbers[:MAX_FIELDS]]
        return self._counted(self._matching(pattern) if _is_pattern(pattern) else []) or [plain]

    def _matching(self, pattern: str) -> list[str]:
        """The paths that match a pattern, in any of their parts."""
        files, path, found = self._shell.context.files, self._shell.path, [""]
        for at, part in enumerate(pattern.split("/")):
            folders = [f"{each}/" for each in found] if at else found
            if _is_pattern(part):
                found = [folder + entry for folder in folders for entry in files.entries(path(folder or "."))
                         if matches(entry, part) and entry[0] != "."][:MAX_FIELDS]
            else:
                found = [folder + _ESCAPED.sub(r"\1", part) for folder in folders]
            if not found:
                break
        if _is_pattern(part):
            return found
        return [each for each in found if (files.exists if part else files.is_folder)(path(each))]

    async def _part(self, part: Part) -> str:
        text = await self._text_of(part)
        self._count(len(text))
        return text

    async def _text_of(self, part: Part) -> str:
        if part.kind == "text":
            return part.text
        if part.kind == "command":
            text = await self._shell.output_of(part.text, self._io)
            self.status = self._shell.status
            return text.rstrip("\n")
        if part.kind == "process":
            self._outputs += 1
            path = f"/dev/fd/{64 - self._outputs}"
            self._shell.context.files.write(path, await self._shell.output_of(part.text, self._io))
            return path
        if part.kind == "sum":
            if "RANDOM" in part.text:
                self._shell.variables["RANDOM"] = self._value("RANDOM") or ""
            try:
                is_nested = "$(" in part.text or "`" in part.text or "${" in part.text
                text = await self.text(tuple(inside_quotes(part.text))) if is_nested else part.text
                return str(result_of(text, self._shell.variables))
            except (ValueError, ShellSyntaxError, RecursionError) as error:
                self._io.err(f"{self._shell.name}: {error}\n")
                raise ShellExit(2) from None
        return await self._variable(part.text)

    async def _variable(self, written: str) -> str:
        found = _VARIABLE.fullmatch(written)
        if found is None:
            self._io.err(f"{self._shell.name}: syntax error: bad substitution\n")
            raise ShellExit(2)
        counted, name, operator, argument = found[1], found[2], found[4] or "", found[5] or ""
        value = self._value(name) if found[3] is None else await self._element(name, found[3], counted=bool(counted))
        if counted:
            return str(len(value or ""))
        if operator.lstrip(":") in ("-", "=", "+", "?") and operator:
            return await self._instead(name, value, operator, argument)
        value = value or ""
        if operator == ":":
            begin, _, length = argument.partition(":")
            return value[int(begin or 0):][:int(length)] if length.isdigit() else value[int(begin or 0):]
        if operator in ("/", "//"):
            old, _, new = argument.partition("/")
            check_size(len(value) + (len(new) - len(old)) * (value.count(old) if operator == "//" else 1))
            return value.replace(old, new, -1 if operator == "//" else 1)
        return _cut(value, operator, await self._argument(argument)) if operator else value

    async def _element(self, name: str, index: str, *, counted: bool) -> str | None:
        """``${NAME[INDEX]}``; with @ all elements, or as many letters as there are if they are only ``counted``."""
        elements = self._shell.arrays.get(name, [])
        if index in ("@", "*"):
            return "x" * len(elements) if counted else " ".join(elements)
        try:
            place = result_of(await self._argument(index), self._shell.variables)
        except ValueError:
            place = len(elements)
        return elements[place] if -len(elements) <= place < len(elements) else None

    async def _argument(self, text: str) -> str:
        try:
            return await self.text(tuple(inside_quotes(text.strip("\"'"))))
        except ShellSyntaxError:
            return text

    async def _instead(self, name: str, value: str | None, operator: str, argument: str) -> str:
        """``${NAME:-other}`` and similar; with a colon, an empty value counts as unset."""
        there = value is not None and (bool(value) or operator[0] != ":")
        kind = operator[-1]
        if kind == "+":
            return await self._argument(argument) if there else ""
        if there:
            return value or ""
        other = await self._argument(argument)
        if kind == "?":
            self._io.err(f"{self._shell.name}: {name}: {other or 'parameter not set'}\n")
            raise ShellExit(2)
        if kind == "=":
            self._shell.variables[name] = other
        return other

    def _value(self, name: str) -> str | None:
        shell = self._shell
        if name.isdigit():
            number = int(name)
            return shell.name if number == 0 else next(iter(shell.arguments[number - 1:]), None)
        if name == "RANDOM":
            return str(shell.context.kernel.stream(f"shell/{shell.context.hostname}").below(1 << 15))
        special = {
            "?": str(shell.status), "#": str(len(shell.arguments)), "$": "1", "-": "", "@": " ".join(shell.arguments),
            "*": " ".join(shell.arguments),
        }
        return special.get(name, shell.variables.get(name, next(iter(shell.arrays.get(name, ())), None)))


def _cut(value: str, operator: str, pattern: str) -> str:
    """``%`` and ``#``: a value without the shortest matching end or beginning; ``%%`` and ``##``: the longest."""
    longest = len(value) if "*" in pattern else min(len(value), len(pattern))
    places = range(len(value) - longest, len(value) + 1) if operator[0] == "%" else range(longest + 1)
    for at in reversed(places) if operator in ("%", "##") else places:
        cut, rest = (value[at:], value[:at]) if operator[0] == "%" else (value[:at], value[at:])
        if matches(cut, pattern):
            return rest
    return value


def _is_pattern(text: str) -> bool:
    return any(letter in _ESCAPED.sub("", text) for letter in _MAGIC)
