"""Expands words into a command's arguments: variables, arithmetic, command substitutions, file names."""

from __future__ import annotations

import re
from collections.abc import Iterable

from orrery.userland.files.identity import ROOT
from orrery.userland.shell.arithmetic import result_of
from orrery.userland.shell.flow import ShellError
from orrery.userland.shell.grammar import Assignment, assignment
from orrery.userland.shell.inputs import Io
from orrery.userland.shell.patterns import literal, matches, replaced, spread, without
from orrery.userland.shell.scope import ShellScope
from orrery.userland.shell.tokens import Part, Word
from orrery.userland.system.memory import ITEM, MAX_HELD, check_size

_QUOTED, _PLAIN, _SPLIT, _BREAK = range(4)  # _SPLIT: IFS divides it into fields; _BREAK: a field ends here
_Piece = tuple[str, int]
_WILDCARD = re.compile(r"[*?]|\[[^[]+\]")
_CASES = {"^": str.upper, ",": str.lower, "U": str.upper, "L": str.lower}


class Unset(ShellError):
    """A variable that is required has no value."""


def quoted(text: str) -> str:
    """A text in single quotes."""
    return "'" + text.replace("'", "'\\''") + "'"


class Expansion:
    """``status`` is the exit code of the last command substitution, ``size`` the characters made so far. Expanding
    raises ShellError and OutOfMemory."""

    def __init__(self, scope: ShellScope, io: Io) -> None:
        self.scope, self.io = scope, io
        self.status = self.size = 0
        self._outputs = 0  # of <(...)

    async def text(self, word: Word) -> str:
        """A word as one text."""
        return "".join(text for text, _ in await self._pieces(word))

    async def pattern(self, word: Word, *, is_regular: bool = False) -> str:
        """A word as a pattern, or a regular expression, in which quoted characters match themselves."""
        escape = re.escape if is_regular else literal
        return "".join(escape(text) if kind == _QUOTED else text for text, kind in await self._pieces(word))

    async def fields(self, words: Iterable[Word]) -> list[str]:
        """The arguments that result from words."""
        found: list[str] = []
        for word in (each for one in words for each in (spread(one) if self.scope.dialect == "bash" else [one])):
            field: list[_Piece] = []
            for text, kind in (*await self._pieces(word), ("", _BREAK)):
                separator, white = self.scope.separators() if kind == _SPLIT else (None, "")
                for at, chunk in enumerate(separator.split(text, MAX_HELD // ITEM) if separator else [text]):
                    if kind == _BREAK or at % 2:
                        found += self._named(field) if field or (at and chunk.strip(white)) else ()
                        field = []
                    elif chunk or kind == _QUOTED:
                        field.append((chunk, kind))
        return found

    async def reference(self, name: str, subscript: Word) -> str:
        return f"{name}[{await self.text(subscript)}]" if subscript else name

    async def items(self, given: Assignment) -> list[tuple[str | None, str]] | None:
        """The keys and values of ``name=(...)``; None for other assignments."""
        if given.value[-1].kind != "array":
            return None
        found: list[tuple[str | None, str]] = []
        for word in given.value[-1].words:
            if (keyed := assignment(word)) is not None and not keyed.name:
                found.append((await self.text(keyed.subscript), await self.text(keyed.value)))
            else:
                found += [(None, field) for field in await self.fields([word])]
        return found

    def _count(self, size: int) -> None:
        self.size += size
        check_size(self.size)

    def _entries(self, folder: str) -> list[str]:
        """Returns the names in a folder. Those that will not match count too, which limits the work."""
        names = self.scope.files.entries(self.scope.path(folder))
        self._count(ITEM * len(names))
        return names

    def _named(self, field: list[_Piece]) -> list[str]:
        """The files that match a pattern, or the text itself."""
        self._count(ITEM)
        if len(field) == 1 and field[0][1] == _QUOTED:
            return [field[0][0]]
        plain, scope = "".join(text for text, _ in field), self.scope
        if "noglob" in scope.options or not _WILDCARD.search("".join("x" if k == _QUOTED else t for t, k in field)):
            return [plain]
        found = [""]
        for at, part in enumerate("".join(literal(t) if kind == _QUOTED else t for t, kind in field).split("/")):
            folders = [f"{each}/" for each in found] if at else found
            if _WILDCARD.search(part):
                shows_all = part[0] == "." or "dotglob" in scope.options
                found = [folder + entry for folder in folders for entry in self._entries(folder)
                         if (shows_all or entry[0] != ".") and matches(entry, part)]
                self._count(sum(map(len, found)))
            else:
                found = [folder + re.sub(r"\\(.)", r"\1", part) for folder in folders]
        if not _WILDCARD.search(part):
            is_there = scope.files.exists if part else scope.files.is_folder
            found = [each for each in found if is_there(scope.path(each))]
        return found if found or "nullglob" in scope.options else [plain]

    async def _pieces(self, word: Word, plain: int = _PLAIN) -> list[_Piece]:
        pieces: list[_Piece] = []
        for part in word:
            if part.kind == "variable":
                new = await self._variable(part)
            elif part.kind != "text":
                new = [(await self._result(part), _QUOTED if part.quoted else _SPLIT)]
            elif not pieces and not part.quoted and (part.text[:2] == "~/" or (part.text == "~" and len(word) == 1)):
                new = [(self.scope.get("HOME") or "/root", _QUOTED), (part.text[1:], plain)]
            else:
                new = [(part.text, _QUOTED if part.quoted else plain)]
            self._count(sum(len(text) for text, _ in new) + ITEM * (len(new) - 1))
            pieces += new
        return pieces

    async def _result(self, part: Part) -> str:
        scope = self.scope
        if part.kind == "sum":
            return str(result_of(";".join([await self.text(word) for word in part.words]), scope))
        text = await scope.output_of(part.text, self.io)
        if part.kind == "command":
            self.status = scope.status
            return text.rstrip("\n")
        self._outputs += 1
        path = f"/dev/fd/{64 - self._outputs}"
        if problem := scope.files.seen_by(ROOT).write(path, text):
            raise ShellError(f"cannot keep the output of <(...): {problem}")
        return path

    async def _variable(self, part: Part) -> list[_Piece]:
        scope, operator, arguments = self.scope, part.operator, part.words[1:]
        if not part.text or (operator == "*" and part.prefix != "!"):
            raise ShellError("bad substitution")
        name = await self.reference(part.text, part.words[0])
        if part.prefix == "!" and operator in ("*", "@") and not arguments[0]:
            names = sorted(each for each in (*scope.variables, *scope.arrays) if each.startswith(name))
            return self._joined(names, part, operator)
        wants_keys = part.prefix == "!" and name.endswith(("[@]", "[*]"))
        if part.prefix == "!" and not wants_keys and not (name := scope.get(name) or ""):
            raise ShellError(f"{part.text}: invalid indirect expansion")
        every = name if name in ("@", "*") else name[-2] if name.endswith(("[@]", "[*]")) else ""
        if every:
            array = scope.elements(scope.resolve(name)[0]) if name != every else {}
            values = scope.arguments if name == every else [*(array if wants_keys else array.values())]
        else:
            values = [] if (value := scope.get(name)) is None else [value]
        if operator[-1:] in ("-", "=", "+", "?"):
            is_there = bool(values) and (operator[0] != ":" or values != [""])
            if operator[-1] == ("+" if is_there else "-"):
                empty = [("", _QUOTED)] * (part.quoted and not (every and is_there))
                return [*empty, *await self._pieces(arguments[0], _SPLIT)]
            if not is_there and operator[-1] == "?":
                raise Unset(f"{name}: {await self.text(arguments[0]) or 'parameter null or not set'}")
            if not is_there and operator[-1] == "=":
                values = [await self.text(arguments[0])]
                scope[name] = values[0]
            return self._joined(values, part, every)
        if not values and not every and "nounset" in scope.options:
            raise Unset(f"{name}: {'unbound variable' if scope.dialect == 'bash' else 'parameter not set'}")
        if part.prefix == "#":
            return self._joined([str(len(values) if every else len("".join(values)))], part, "")
        if operator == ":":
            values = [scope.name, *values] if name == every else values
            cut = await self._slice(arguments, len(values) if every else len("".join(values)))
            values = values[cut] if every else ["".join(values)[cut]]
        elif operator:
            pattern, new = await self.pattern(arguments[0]), await self.text(arguments[1]) if arguments[1:] else ""
            check_size(len(new) * len(values))
            values = [_changed(value, operator, pattern, new) for value in values]
        return self._joined(values, part, every)

    async def _slice(self, arguments: tuple[Word, ...], size: int) -> slice:
        begin, *length = [result_of(await self.text(word), self.scope) for word in arguments]
        begin = begin if begin >= 0 else size + begin if -begin <= size else size
        return slice(begin, None if not length else length[0] if length[0] < 0 else begin + length[0])

    def _joined(self, values: list[str], part: Part, every: str) -> list[_Piece]:
        if part.quoted and every != "@":
            return [((self.scope.get("IFS") or "")[:1].join(values) if every else "".join(values), _QUOTED)]
        kind = _QUOTED if part.quoted else _SPLIT
        return [piece for value in values for piece in ((" ", _BREAK), (value, kind))][1:]


def _changed(value: str, operator: str, pattern: str, new: str) -> str:
    """A value after an operator with a pattern, such as ``%``, ``//`` or ``^^``."""
    if operator in ("/", "//"):
        return replaced(value, pattern, new, every=operator == "//")
    if operator[-1] in "#%":
        rest = without(value, pattern, at_end=operator[-1] == "%", longest=len(operator) == 2)
        return value if rest is None else rest + new if operator[-1] == "%" else new + rest
    if operator == "@" and pattern in ("Q", "U", "L"):
        return _CASES.get(pattern, quoted)(value)
    if operator == "@" or pattern:
        raise ShellError(f"the operator {operator}{pattern} of ${{...}} is not simulated")
    change = _CASES[operator[0]]
    return change(value) if len(operator) == 2 else change(value[:1]) + value[1:]
