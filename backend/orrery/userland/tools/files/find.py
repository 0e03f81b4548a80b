"""``find``. It visits the entries of a folder in the order of their names."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Awaitable, Callable
from fnmatch import fnmatchcase
from typing import NamedTuple

from orrery.kernel import SECOND
from orrery.userland.files.identity import READ, changed_mode
from orrery.userland.files.interface import DENIED, MISSING, FileStatus
from orrery.userland.options import UsageError
from orrery.userland.shell.flow import NotFound
from orrery.userland.system.memory import check_size
from orrery.userland.tools.call import ToolCall, operand_tool
from orrery.userland.tools.files.listing import file_facts, filled

_MAX_NESTED = 20
_SIZES = {"": 512, "b": 512, "c": 1, "k": 1 << 10, "M": 1 << 20, "G": 1 << 30}
_SIMULATED = (
    "-name -iname -path -type -empty -size -mmin -mtime -newer -perm -user -group -mindepth -maxdepth -depth -xdev "
    "-prune -quit -print -print0 -printf -delete -exec ! -a -o ( )"
)


class _Found(NamedTuple):
    name: str
    path: str
    status: FileStatus


_Test = Callable[[_Found], Awaitable[bool]]


class _Search:
    def __init__(self, call: ToolCall, words: list[str], *, follows: bool) -> None:
        self.call, self.words, self.follows = call, deque(words), follows
        self.depths = {"-mindepth": 0, "-maxdepth": 1 << 20}
        self.acts = self.is_bottom_up = self.is_pruned = self.is_over = False
        self.batches: list[tuple[list[str], list[str]]] = []  # of -exec … +: the command and its names
        self.borders: list[str] = []  # folders that -xdev does not enter
        self.test = self._either(0)
        if self.words:
            raise UsageError(f"unexpected '{self.words[0]}'")

    # -- the expression

    def _takes(self, *words: str) -> bool:
        return bool(self.words and self.words[0] in words and self.words.popleft())

    def _either(self, depth: int) -> _Test:
        choices: list[list[_Test]] = [[]]
        while self.words and self.words[0] != ")":
            if self._takes("-o", "-or"):
                choices.append([])
            elif not self._takes("-a", "-and"):
                choices[-1].append(self._one(depth))

        async def any_choice(found: _Found) -> bool:
            for tests in choices:
                for test in tests:
                    if not await test(found):
                        break
                else:
                    return True
            return False

        return any_choice

    def _one(self, depth: int) -> _Test:
        if depth > _MAX_NESTED or not self.words:
            raise UsageError("invalid expression")
        word = self.words.popleft()
        if word == "(":
            inner = self._either(depth + 1)
            if not self._takes(")"):
                raise UsageError("unpaired '('")
            return inner
        if word == "-exec":
            return self._command()
        negated = self._one(depth + 1) if word in ("!", "-not") else None
        plain = None if negated else self._action(word) or self._question(word)

        async def test(found: _Found) -> bool:
            return not await negated(found) if negated else bool(plain and plain(found))

        return test

    def _value(self, word: str, form: str = ".*") -> re.Match[str]:
        if not self.words or (found := re.fullmatch(form, self.words[0], re.DOTALL)) is None:
            raise UsageError(f"missing or invalid argument to '{word}'")
        self.words.popleft()
        return found

    def _action(self, word: str) -> Callable[[_Found], object] | None:
        call = self.call
        self.acts |= word in ("-print", "-print0", "-printf", "-delete")
        self.is_bottom_up |= word in ("-depth", "-delete")
        if word in self.depths:
            self.depths[word] = int(self._value(word, r"\d{1,9}")[0])
        if word in ("-xdev", "-mount"):
            self.borders = [*call.files.mounted, "/proc", "/sys", "/dev"]
        form = self._value(word)[0].replace("\\n", "\n").replace("\\t", "\t") if word == "-printf" else ""

        def act(found: _Found) -> bool:
            self.is_pruned, self.is_over = self.is_pruned or word == "-prune", self.is_over or word == "-quit"
            if word == "-printf":
                facts, (folder, _, name) = file_facts(call, found.path, found.status), found.name.rpartition("/")
                known = {"p": found.name, "f": name, "h": folder or ".", "y": found.status.kind.replace("-", "f")}
                call.out(filled(form, {**known, **{ours: facts[its] for ours, its in ("ss", "ma", "MA", "uU", "gG")}}))
            elif word.startswith("-print"):
                call.out(found.name + ("\n" if word == "-print" else "\0"))
            deletes = word == "-delete" and found.name != "."
            return not deletes or call.check(call.files.remove(found.path), f"cannot delete '{found.name}'")

        others = ("-print", "-print0", "-printf", "-delete", "-prune", "-quit", "-depth", "-xdev", "-mount", "-true")
        return act if word in others or word in self.depths else None

    def _question(self, word: str) -> Callable[[_Found], object]:
        call, files = self.call, self.call.files
        if word == "-empty":
            return lambda each: not (files.entries(each.path) if each.status.kind == "d" else each.status.size)
        if word in ("-name", "-iname", "-path", "-wholename"):
            case = str.lower if word == "-iname" else str
            pattern, is_whole = case(self._value(word)[0]).replace("[^", "[!"), word in ("-path", "-wholename")
            return lambda each: fnmatchcase(
                case(each.name if is_whole else each.name.rstrip("/").rpartition("/")[2]), pattern
            )
        if word == "-type":
            kinds = self._value(word, r"[fdlbcps](,[fdlbcps])*")[0].replace("f", "-")
            return lambda each: each.status.kind in kinds
        if word in ("-user", "-group"):
            wanted = self._value(word)[0]
            return lambda each: any(
                str(file_facts(call, each.path, each.status)[key]) == wanted for key in word[1] + word[1].upper()
            )
        if word == "-newer":
            if not files.exists(other := call.path(name := self._value(word)[0])):
                raise UsageError(f"'{name}': {MISSING}")
            return lambda each: call.changed_ns(each.path) > call.changed_ns(other)
        if word == "-perm":
            how, text = self._value(word, r"([-/]?)(.+)").groups()
            bits = changed_mode(0, text, is_folder=False)
            return lambda each: {
                "": each.status.access.mode == bits, "-": each.status.access.mode & bits == bits,
                "/": each.status.access.mode & bits,
            }[how]
        if word not in ("-size", "-mmin", "-mtime"):
            raise UsageError(f"{word} is unknown or not simulated; supported: {_SIMULATED}")
        sign, number, unit = self._value(word, r"([-+]?)(\d{1,15})([bckMG]?)").groups()

        def compare(each: _Found) -> bool:
            age_ns = call.context.wall_ns() - call.changed_ns(each.path)
            rounds_up = word == "-mmin" and sign != "-"
            value = -(-each.status.size // _SIZES[unit]) if word == "-size" else (
                age_ns // ((60 if word == "-mmin" else 86400) * SECOND) + rounds_up
            )
            return {"+": value > int(number), "-": value < int(number), "": value == int(number)}[sign]

        return compare

    def _command(self) -> _Test:
        command, names, self.acts = list[str](), list[str](), True
        while (word := self._value("-exec")[0]) != ";" and (word != "+" or command[-1:] != ["{}"]):
            command.append(word)
        if not command:
            raise UsageError("missing argument to '-exec'")
        self.batches += [(command[:-1], names)] * (word == "+")

        async def test(found: _Found) -> bool:
            if word == "+":
                names.append(found.name)
                return True
            check_size(len(found.name) * sum(each.count("{}") for each in command))
            return await self.run([each.replace("{}", found.name) for each in command]) == 0

        return test

    # -- the files

    async def run(self, command: list[str]) -> int:
        await self.call.shell.tick()
        try:
            return await self.call.shell.dispatch(command, self.call.io, last=False)
        except NotFound:
            self.call.io.err(f"find: '{command[0]}': {MISSING}\n")
            return 127

    async def visit(self, name: str, above: tuple[str, ...] = ()) -> None:
        call, files, path = self.call, self.call.files, self.call.path(name)
        await call.inspect(path)
        status = files.stat(path, follow=self.follows or name.endswith("/")) or files.stat(path, follow=False)
        if status is None or self.is_over:
            call.check("" if self.is_over else MISSING, f"'{name}'", name)
            return
        found, real, self.is_pruned = _Found(name, path, status), files.real(path), False
        is_tested = len(above) >= self.depths["-mindepth"]
        if is_tested and not self.is_bottom_up:
            await self._try(found)
        enters = status.kind == "d" and not self.is_pruned and len(above) < self.depths["-maxdepth"]
        if enters and not (above and real in self.borders):
            problem = "File system loop detected" if real in above else "" if files.can(path, READ) else DENIED
            plain = {*files.entries(path)}  # the others lead to a volume's files again
            for each in files.entries(path, hidden=True) if call.check(problem, f"'{name}'", name) else ():
                if files.stat(f"{path}/{each}", follow=False):
                    await self.visit(f"{name.rstrip('/')}/{each}", (*above, real if each in plain else ""))
        if is_tested and self.is_bottom_up:
            await self._try(found)

    async def _try(self, found: _Found) -> None:
        if await self.test(found) and not self.acts:
            self.call.out(f"{found.name}\n")


@operand_tool(before=lambda words: [words[0], "--", *words[1:]])
async def find(call: ToolCall) -> None:
    words = call.rest[1:] if call.rest[:1] in (["-L"], ["-P"]) else call.rest
    first = next((at for at, word in enumerate(words) if word[:1] == "-" or word in ("!", "(")), len(words))
    search = _Search(call, words[first:], follows=call.rest[:1] == ["-L"])
    for name in words[:first] or ["."]:
        await search.visit(name)
    for command, names in search.batches:
        if names and await search.run([*command, *names]):
            call.status = 1
