"""sed, with all commands of POSIX but those that read or write other files, and `l`."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass

from orrery.machinery.digits import is_decimal
from orrery.machinery.expressions.automaton import Pattern
from orrery.userland.options import UsageError
from orrery.userland.regular import BRACKETS, CONTROLS, compile_pattern
from orrery.userland.system.memory import KeptOutput, check_size
from orrery.userland.tools.text.scanner import ScriptScanner
from orrery.userland.tools.text.streams import TextJob, TextSource, bare, text_tool

_Address = Pattern | str | None  # a text is a number, $, FIRST~STEP or +COUNT


@dataclass(slots=True)
class _Command:
    first: _Address
    last: _Address
    is_negated: bool
    name: str
    text: str = ""  # to print or to insert, or a label
    pattern: Pattern | None = None
    flags: str = ""  # of s; the characters that y replaces
    target: int = 0  # the place after a block, or of a label
    begun: int = 0  # the line at which its range has begun, while it lasts


class _Script(ScriptScanner):
    def __init__(self, text: str, *, extended: bool) -> None:
        super().__init__(text, r"[ \t]*")
        self._extended, self._latest = extended, ""
        self.commands: list[_Command] = []
        blocks: list[_Command] = []
        while self.take(r"(?:[\s;]|#.*)*+(?!\Z)") is not None:
            first = self._address()
            last = self._address() if first is not None and self.take(",") else None
            command = _Command(first, last, bool(self.take("!")), self.expect(r"[{}sydDpPnNqQaic=hHgGxbtT:z]"))
            self.commands.append(command)
            self._arguments(command)
            if command.name == "{":
                blocks.append(command)
                continue
            if command.name == "}":
                if not blocks:
                    raise UsageError("unexpected `}'")
                blocks.pop().target = len(self.commands)
            self.expect(r"(?=[;\n}#]|\Z)")
        if blocks:
            raise UsageError("unmatched `{'")
        labels = {"": len(self.commands)} | {each.text: at for at, each in enumerate(self.commands) if each.name == ":"}
        for command in self.commands:
            if command.name in "btT":
                if command.text not in labels:
                    raise UsageError(f"can't find label for jump to `{command.text}'")
                command.target = labels[command.text]

    def _address(self) -> _Address:
        if mark := self.take(r"/|\\."):
            return self._pattern(self._until(mark[-1], BRACKETS), bool(self.take("I")))
        return self.take(r"[0-9]{1,9}(?:~[0-9]{1,9})?|\$|\+[0-9]{1,9}")

    def _until(self, mark: str, whole: str = r"\\\n") -> str:
        """The text up to a delimiter, which does not count in what matches ``whole``."""
        end = re.escape(mark)
        text = self.expect(rf"(?:{whole}|\\.|[^\\\n{end}])*+{end}", skip=False)[:-1]
        return re.sub(r"\\.", lambda found: mark if found[0][1] == mark != "&" else found[0], text)

    def _pattern(self, text: str, ignore_case: bool) -> Pattern:
        self._latest = text or self._latest
        if not self._latest:
            raise UsageError("no previous regular expression")
        return compile_pattern(self._latest, extended=self._extended, ignore_case=ignore_case, dialect="sed")

    def _arguments(self, command: _Command) -> None:
        if command.name == "s":
            mark = self.expect(r"[^\n\\]", skip=False)
            old, command.text = self._until(mark, BRACKETS), self._until(mark)
            command.flags = self.expect(r"[gpiI]*(?:[1-9][0-9]{0,8})?[gpiI]*")
            command.pattern = self._pattern(old, "i" in command.flags.lower())
            for group in re.findall(r"\\(?:([1-9])|.)", command.text):
                if group and int(group) > command.pattern.groups:
                    raise UsageError(f"invalid reference \\{group} on `s' command's RHS")
        elif command.name == "y":
            mark = self.expect(r"[^\n\\]", skip=False)
            command.flags, command.text = _unescaped(self._until(mark)), _unescaped(self._until(mark))
            if len(command.flags) != len(command.text):
                raise UsageError("strings for `y' command are different lengths")
        elif command.name in "aic":
            self.take(r"(?:\\\n?)?")
            command.text = _unescaped(self.expect(r"(?:\\[\s\S]|.)+", skip=False))
        elif command.name in "btT:qQ":
            command.text = self.expect(r"[0-9]{0,3}" if command.name in "qQ" else r"[^\s;}]*")


def _unescaped(text: str) -> str:
    return re.sub(r"\\(x[0-9a-fA-F]{2}|[\s\S])", lambda found: (
        chr(int(found[1][1:], 16)) if found[1][1:] else CONTROLS.get(found[1], found[1])
    ), text)


def _substituted(command: _Command, pattern: Pattern, text: str) -> str | None:
    """None if nothing was replaced."""
    made, at, first, has_replaced = KeptOutput(), 0, int(command.flags.strip("gpiI") or 1), False
    parts = re.findall(r"\\x[0-9a-fA-F]{2}|\\[\s\S]|&|[^\\&]+", command.text)
    for number, found in enumerate(pattern.finditer(text), 1):
        if number < first:
            continue
        made(text[at:found.span()[0]])
        at, has_replaced, case, once = found.span()[1], True, "E", ""
        for part in parts:
            code = "0" if part == "&" else part[1] if part[0] == "\\" else " "
            if code in "ULEul":
                case, once = (code, once) if code.isupper() else (case, code)
                continue
            new = (found[int(code)] or "") if code in "0123456789" else part if part[0] != "\\" else _unescaped(part)
            new = new.upper() if case == "U" else new.lower() if case == "L" else new
            made((new[:1].upper() if once == "u" else new[:1].lower()) + new[1:] if once else new)
            once = ""
        if "g" not in command.flags:
            break
    return made.text + text[at:] if has_replaced else None


class _Editing:
    """Runs the commands on files that count as one."""

    def __init__(self, job: TextJob, commands: list[_Command], sources: Iterator[TextSource]) -> None:
        self._job, self._commands, self._sources = job, commands, sources
        self._source = next(sources, None)
        self._text = self._held = self._owed = ""  # owed: the newline that the last line of a file lacked
        self._number, self._has_newline, self._appended = 0, True, list[str]()
        self.has_quit = False
        for command in commands:
            command.begun = -1 if command.first == "0" else 0

    async def _has_more(self) -> bool:
        while self._source is not None and not await self._source.has_more():
            self._source = next(self._sources, None)
        return self._source is not None

    async def _next(self) -> bool:
        for text in self._appended:
            self._print(text)
        self._appended.clear()
        if self.has_quit or not await self._has_more() or self._source is None:
            return False
        line = await self._source.line()
        self._text, self._has_newline, self._number = bare(line), line[-1] == "\n", self._number + 1
        return True

    def _print(self, text: str | None = None) -> None:
        owed, self._owed = self._owed, "\n" * (text is None and not self._has_newline)
        self._job.print(owed + (self._text if text is None else text) + "\n" * (not self._owed))

    async def _is_at(self, address: _Address) -> bool:
        if not isinstance(address, str):
            return address is None or address.matches(self._text)
        if address == "$":
            return not await self._has_more()
        first, step, *_ = map(int, f"{address}~0".split("~"))
        return self._number in range(first, self._number + 1, step) if step else self._number == first

    async def _is_meant(self, command: _Command) -> bool:
        last, was_open = command.last, bool(command.begun)
        if last is None or not (was_open or await self._is_at(command.first)):
            return last is None and await self._is_at(command.first)
        command.begun = command.begun or self._number
        if isinstance(last, str) and is_decimal(last.lstrip("+")):
            end = int(last) + command.begun * (last[0] == "+")
            command.begun *= self._number < end
            return self._number <= end or not was_open
        command.begun *= not ((was_open or last == "$") and await self._is_at(last))
        return True

    async def run(self) -> None:
        while await self._next():
            if await self._cycle() and "quiet" not in self._job.given:
                self._print()

    async def _cycle(self) -> bool:
        """Whether the line is printed at the end."""
        at, has_replaced = 0, False
        while at < len(self._commands):
            command, at = self._commands[at], at + 1
            name, text = command.name, self._text
            if await self._is_meant(command) == command.is_negated:
                at = command.target if name == "{" else at
            elif command.pattern is not None:
                if (new := _substituted(command, command.pattern, text)) is not None:
                    self._text, has_replaced = new, True
                    if "p" in command.flags:
                        self._print()
            elif name in "btT":
                if name == "b" or has_replaced == (name == "t"):
                    await self._job.work((command.target < at) * (1 + len(text) // 256))
                    at = command.target
                has_replaced &= name == "b"
            elif name == "D" and "\n" in text:
                self._text, at = text.partition("\n")[2], 0
                await self._job.work(1 + len(text) // 256)
            elif name in "dDc":
                if name == "c" and (not command.begun or command.is_negated):
                    self._print(command.text)
                return False
            elif name in "qQ":
                self.has_quit, self._job.status = True, int(command.text or self._job.status)
                return name == "q"
            elif name in "nN":
                if not await self._has_more():
                    return True
                if name == "n" and "quiet" not in self._job.given:
                    self._print()
                await self._next()
                self._text = f"{text}\n" * (name == "N") + self._text
            else:
                self._simple(command, text, self._held)
            check_size(len(self._text) + len(self._held) + len(self._appended))
        return True

    def _simple(self, command: _Command, text: str, held: str) -> None:
        name = command.name
        if name in "pPi=":
            self._print({"P": text.partition("\n")[0], "i": command.text, "=": str(self._number)}.get(name))
        elif name == "a":
            self._appended.append(command.text)
        elif name == "y":
            self._text = text.translate(str.maketrans(command.flags, command.text))
        elif name in "gGhHxz":
            self._text = held if name in "gx" else f"{text}\n{held}" if name == "G" else "" if name == "z" else text
            self._held = text if name in "hx" else f"{held}\n{text}" if name == "H" else held


def _with_suffix(words: list[str]) -> list[str]:
    """What follows -i in the same word is the suffix of a backup."""
    matches = ((word, re.fullmatch(r"(-[nErs]*i)(.+)", word)) for word in words)
    return [each for word, found in matches for each in ([found[1], f"--in-place={found[2]}"] if found else [word])]


@text_tool(
    "-n|--silent|--quiet -e|--expression= -f|--file= -E|-r|--regexp-extended -i|--in-place[=] -s|--separate",
    harmless="-u|--unbuffered", diagnostics="--debug", respell=_with_suffix,
)
async def sed(job: TextJob) -> None:
    given, paths, parts = job.given, job.given.rest, list[str]()
    for option, value in given.order:
        parts += [value] * (option == "expression")
        for source in job.sources([value]) if option == "file" else ():
            parts += await source.lines()
    if "expression" not in given and "file" not in given:
        parts, paths = job.operands(1, len(paths))[:1], paths[1:]
    if job.status:
        return
    commands = _Script("\n".join(parts), extended="regexp-extended" in given).commands
    job.failure, in_place = 1 if job.is_busybox else 2, "in-place" in given
    if in_place and not paths:
        raise UsageError("no input files")
    if not in_place and "separate" not in given:
        return await _Editing(job, commands, job.sources(paths)).run()
    for source in job.sources(paths):
        editing, edited, where = _Editing(job, commands, iter([source])), KeptOutput(), job.shell.path(source.name)
        job.out = edited if in_place else job.out
        await editing.run()
        await job.flush()
        if suffix := given.last("in-place"):
            job.writer(source.name + suffix)(job.files.read(where) or "")
        if in_place and (problem := job.files.write(where, edited.text)):
            job.complain(f"couldn't edit {source.name}: {problem}")
        if editing.has_quit:
            break
