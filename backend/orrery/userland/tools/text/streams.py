"""Input and output of the text tools. They print what they have before they wait for more, so they stream."""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable, Iterator, Sequence
from typing import TYPE_CHECKING

from orrery.kernel import MILLISECOND, SECOND
from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.machinery.expressions.automaton import PatternTooComplex
from orrery.userland.files.folders import PartialText
from orrery.userland.options import ParsedOptions, UsageError
from orrery.userland.shell.inputs import Io, LineInput, Write
from orrery.userland.system.memory import ITEM, check_size
from orrery.userland.tools.tool import RANDOM_DEVICES, Tool, random_text, tool

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

CHUNK = 32 << 10  # characters that are written at once
_ZEROS = 128 << 10  # that are read at once
_ROUNDS = 2000  # of a loop in sed or awk, between two rests
_CANNOT_OPEN = {
    "head": "cannot open '{}' for reading: {}", "tail": "cannot open '{}' for reading: {}", "sed": "can't read {}: {}",
    "sort": "cannot read: {}: {}", "awk": "cannot open {}: {}", "jq": "error: Could not open {}: {}",
    "busybox cat": "can't open '{}': {}", "busybox tail": "can't open '{}': {}",
}


class WorkPace:
    """Work without an end takes longer and longer, up to a second for each part, so that it cannot stall the run."""

    def __init__(self, shell: Shell) -> None:
        self._shell, self._parts = shell, 0

    async def rest(self) -> None:
        duration_ns = min(SECOND, MILLISECOND << min(10, self._parts // 16))
        self._parts += 1
        self._shell.context.spend(duration_ns)
        await self._shell.pause(duration_ns)


class DeviceInput(LineInput):
    """Random bytes, or zeros: without an end, or ``size`` of them."""

    is_live = True

    def __init__(self, shell: Shell, *, is_random: bool, size: int = 1 << 62) -> None:
        super().__init__()
        self._shell, self._is_random, self._pace, self._left = shell, is_random, WorkPace(shell), size

    async def _more(self) -> str | None:
        await self._pace.rest()
        text = random_text(self._shell) if self._is_random else "\0" * min(_ZEROS, self._left)
        self._left -= len(text)
        return text


def device_input(shell: Shell, path: str) -> LineInput | None:
    """What a program reads at an absolute path, if that is a device."""
    if path in ("/dev/zero", *RANDOM_DEVICES):
        return DeviceInput(shell, is_random=path != "/dev/zero")
    return LineInput() if path == "/dev/null" else None


class TextSource:
    """A file or the input. Iteration gives its lines, each with its newline, which the last may lack."""

    def __init__(self, job: TextJob, name: str, source: LineInput) -> None:
        self.name, self.is_live = name, source.is_live
        self._job, self._text, self._at = job, "", 0
        self._source: LineInput | None = source
        self.stop = ""  # it reads no further than this character at once, which leaves the rest to the next command

    async def has_more(self) -> bool:
        return self._at < len(self._text) or await self._fill()

    async def _fill(self) -> bool:
        if self._source is None:
            return False
        await self._job.flush()
        piece, begun = await self._source.piece(self.stop), self._text[self._at:]
        if piece is None:
            self._source = None
            return False
        check_size(len(begun) and len(begun) + len(piece))
        self._text, self._at = begun + piece, 0
        return True

    async def piece(self) -> str:
        """What there is now; "" at the end."""
        await self.has_more()
        text, self._text, self._at = self._text[self._at:], "", 0
        return text

    async def line(self, end: str = "\n") -> str:
        """"" at the end."""
        if self._job.waiting >= CHUNK:
            await self._job.flush()
        while (found := self._text.find(end, self._at)) < 0:
            if not await self._fill():
                return await self.piece()
        begin, self._at = self._at, found + len(end)
        return self._text[begin:self._at]

    def __aiter__(self) -> TextSource:
        return self

    async def __anext__(self) -> str:
        if line := await self.line():
            return line
        raise StopAsyncIteration

    async def data(self, most: int = 1 << 62) -> bytes:
        """All bytes, or the first."""
        data = bytearray()
        while len(data) < most and (piece := await self.piece()):
            check_size(len(data))
            data += bytes_of(piece)
        return bytes(data[:most])

    async def lines(self) -> list[str]:
        """All lines, without their newlines."""
        text = text_of(await self.data())
        check_size(text.count("\n") * ITEM // 4)
        return text.removesuffix("\n").split("\n") if text else []


class TextJob:
    """One call of a text tool. ``status``: its exit code so far; ``failure``: that for a file that cannot be read."""

    def __init__(self, shell: Shell, given: ParsedOptions, io: Io, failure: int) -> None:
        self.shell, self.given, self.io, self.files = shell, given, io, shell.context.files
        self.is_busybox = shell.context.image.base == "busybox"
        self.status, self.failure = 0, 1 if self.is_busybox and "grep" not in given.command else failure
        self.out, self.pace = io.out, WorkPace(shell)
        self.waiting = self._rounds = 0  # characters that are printed, but not written yet
        self._printed: list[str] = []
        self._stdin = TextSource(self, "-", io.stdin)

    def print(self, text: str) -> None:
        check_size(self.waiting)
        self._printed.append(text)
        self.waiting += len(text)

    def taken(self) -> str:
        text, self._printed, self.waiting = "".join(self._printed), [], 0
        return text

    async def flush(self) -> None:
        """Writes what is printed, and gives its reader time after each large part."""
        text = self.taken()
        for at in range(0, len(text), CHUNK):
            self.out(text[at:at + CHUNK])
            if len(text) >= CHUNK:
                await self.shell.pause(MILLISECOND)

    async def work(self, rounds: int = 1) -> None:
        """Counts rounds of a loop that may have no end."""
        self._rounds += rounds
        if self._rounds >= _ROUNDS or self.waiting >= CHUNK:
            self._rounds = 0
            await self.flush()
            await self.pace.rest()

    def warn(self, text: str) -> None:
        """Writes to the error output, after what has been printed."""
        if self.waiting:
            self.out(self.taken())
        self.io.err(text)

    def complain(self, message: str) -> None:
        if "no-messages" not in self.given:
            self.warn(f"{self.given.command}: {message}\n")
        self.status = self.failure

    def open(self, path: str, *, only_end: bool = False) -> TextSource | None:
        """None, after a complaint, if it cannot be read. ``only_end``: the beginning of a long file is not needed."""
        where = self.shell.path(path)
        if path == "-" or where in ("/dev/stdin", "/dev/fd/0"):
            return self._stdin
        if (device := device_input(self.shell, where)) is not None:
            return TextSource(self, path, device)
        text = self.files.kept(where)
        if isinstance(text, PartialText) and not text:
            return TextSource(self, path, DeviceInput(self.shell, is_random=False, size=text.size))
        if text is None or (isinstance(text, PartialText) and not only_end):
            form = _CANNOT_OPEN.get("busybox " * self.is_busybox + self.given.command, "{}: {}")
            self.complain(form.format(path, self.files.why_not(where)))
            return None
        return TextSource(self, path, LineInput(text))

    def sources(self, paths: Sequence[str] | None = None) -> Iterator[TextSource]:
        """Those that can be read of these files, or of the arguments; the input if there are none."""
        return filter(None, map(self.open, (self.given.rest if paths is None else paths) or ["-"]))

    def operands(self, least: int, most: int) -> list[str]:
        rest = self.given.rest
        if not least <= len(rest) <= most:
            raise UsageError("missing operand" if len(rest) < least else f"extra operand '{rest[most]}'")
        return rest

    def writer(self, path: str, *, append: bool = False) -> Write:
        """Opens a file or a device for writing. It complains about the first write that fails."""
        where, first, problem = self.shell.path(path), self.shell.context.first_io() or self.io, ""
        devices: dict[str, Write] = {
            "/dev/null": len, "/dev/stdout": self.print, "/dev/stderr": self.warn, "/dev/fd/2": self.warn,
            "/proc/1/fd/1": first.out, "/proc/1/fd/2": first.err,
        }

        def write(text: str, *, append: bool = True) -> None:
            nonlocal problem
            if not problem and (problem := self.files.write(where, text, append=append)):
                self.complain(f"{path}: {problem}")

        if where not in devices:
            write("", append=append)
        return devices.get(where, write)

    def count(self, name: str, otherwise: int, least: int = 0) -> int:
        """The value of an option, without its sign; it may have a unit such as K or MB."""
        found = re.fullmatch(r"[-+]?([0-9]{1,18})(?:([kKmMG])(B?)(?:iB)?)?", self.given.last(name, str(otherwise)))
        if found is None or int(found[1]) < least:
            raise UsageError(f"invalid number '{self.given.last(name)}'")
        return int(int(found[1]) * (1000 if found[3] else 1024) ** " KMG".index((found[2] or " ").upper()))


def text_tool(
    options: str = "", *, harmless: str = "", diagnostics: str = "", mixed: bool = True, number: str = "",
    status: int = 1, respell: Callable[[list[str]], list[str]] = list,
) -> Callable[[Callable[[TextJob], Awaitable[None]]], Tool]:
    """As ``tool``. ``respell`` rewrites arguments that do not follow the usual syntax."""

    def make(work: Callable[[TextJob], Awaitable[None]]) -> Tool:
        @tool(options, harmless=harmless, diagnostics=diagnostics, mixed=mixed, number=number, status=status)
        async def run(shell: Shell, given: ParsedOptions, io: Io) -> int:
            job = TextJob(shell, given, io, status)
            try:
                await work(job)
            except (UsageError, PatternTooComplex) as error:
                await job.flush()
                raise UsageError(str(error)) from None
            await job.flush()
            return job.status

        return lambda shell, words, io: run(shell, [words[0], *respell(words[1:])], io)

    return make


def bare(line: str) -> str:
    return line.removesuffix("\n")
