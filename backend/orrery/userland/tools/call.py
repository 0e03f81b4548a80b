"""One call of a tool that works through its operands, reports each failure, and goes on."""

from __future__ import annotations

import math
from collections.abc import Awaitable, Callable, Sequence

from orrery.userland.options import ParsedOptions, UsageError
from orrery.userland.shell.inputs import Io
from orrery.userland.shell.interpreter import Shell
from orrery.userland.tools.tool import Tool, tool


class ToolCall:
    """``status`` becomes the exit code; a failure sets it to ``failure``, in busybox to ``busybox``."""

    def __init__(self, shell: Shell, given: ParsedOptions, io: Io, failure: int, busybox: int) -> None:
        self.shell, self.context, self.files, self.io, self.out = shell, shell.context, shell.context.files, io, io.out
        self.given, self.name, self.rest = given, given.command, given.rest
        self.is_busybox = shell.context.image.base == "busybox"
        self.status, self._failure = 0, busybox if self.is_busybox else failure

    def __contains__(self, option: str) -> bool:
        return option in self.given

    def path(self, name: str) -> str:
        """The absolute path; for an empty name, one that does not exist."""
        return self.shell.path(name or "/\0/\0")

    def fail(self, message: str, busybox: str = "") -> None:
        """``busybox``: its own words, if they differ in more than "can't"."""
        shown = busybox or message.replace("cannot", "can't", 1) if self.is_busybox else message
        self.io.err(f"{self.name}: {shown}\n")
        self.status = self._failure

    def check(self, problem: str, what: str, busybox: str = "") -> bool:
        """Reports the error of a change, if there is one; returns whether it has succeeded."""
        if problem:
            self.fail(f"{what}: {problem}", busybox and f"{busybox}: {problem}")
        return not problem

    async def read(self, name: str) -> str | None:
        """The text of a file, or of the input for "-". None, after a message, if it cannot be read."""
        text = await self.io.stdin.rest() if name in ("-", "/dev/stdin") else self.files.read(self.path(name))
        if text is None:
            self.check(self.files.why_not(self.path(name)), name)
        await self.shell.handle(len(text or ""))
        return text

    def write(self, name: str, text: str) -> bool:
        """Writes a file, or the output for "-"; returns whether it has succeeded."""
        if name in ("-", "/dev/stdout"):
            self.out(text)
            return True
        return self.check(self.files.write(self.path(name), text), name)

    async def inspect(self, path: str) -> None:
        """Takes the time to get a file's facts. Those of a folder depend on all that is in it."""
        await self.shell.visit_files(1 + len(self.files.entries(path)) if self.files.is_tree(path) else 1)

    def changed_ns(self, path: str) -> int:
        """When a file was written; for one of the image, the start of the simulation."""
        return self.files.changed_ns(path) or self.context.kernel.epoch_s * 10**9

    def human(self, size: int) -> str:
        """A size as ``-h`` prints it: coreutils rounds up, busybox always has a decimal."""
        power = min(4, max(0, size.bit_length() - 1) // 10)
        value, unit = size / 1024**power, " KMGT"[power]
        if not power or self.is_busybox:
            return f"{value:.1f}{unit}" if power else str(size)
        return f"{math.ceil(value * 10) / 10:.1f}{unit}" if value <= 9.9 else f"{math.ceil(value)}{unit}"


def operand_tool(
    options: str = "", *, harmless: str = "", diagnostics: str = "", least: int = 0, most: int | None = None,
    failure: int = 1, busybox: int = 1, mixed: bool = True, before: Callable[[list[str]], list[str]] = list,
) -> Callable[[Callable[[ToolCall], Awaitable[object]]], Tool]:
    """Like `tool`. ``least`` and ``most`` count the operands; ``before`` rewrites words that are no usual options."""

    def make(work: Callable[[ToolCall], Awaitable[object]]) -> Tool:
        @tool(options, harmless=harmless, diagnostics=diagnostics, mixed=mixed, status=failure)
        async def run(shell: Shell, given: ParsedOptions, io: Io) -> int:
            if len(given.rest) < least:
                raise UsageError("missing operand")
            if most is not None and len(given.rest) > most:
                raise UsageError(f"operand '{given.rest[most]}' is unknown or not simulated")
            call = ToolCall(shell, given, io, failure, busybox)
            await work(call)
            return call.status

        return lambda shell, words, io: run(shell, before(words), io)

    return make


def aligned(rows: Sequence[Sequence[str]], sides: str, least: Sequence[int] = ()) -> str:
    """Rows in columns. ``sides`` has < or > for each but the last; ``least``: their smallest widths."""
    widths = [max([*least[at:at + 1], *(len(row[at]) for row in rows)], default=0) for at in range(len(sides))]
    return "".join(
        "".join(f"{cell:{side}{width}} " for cell, side, width in zip(row, sides, widths, strict=False))
        + f"{row[-1]}\n" for row in rows
    )
