"""What the modules of tools share: the type of a tool, and helpers for simple ones."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from orrery.machinery.encoding.byte_text import text_of
from orrery.userland.options import OptionSyntax, ParsedOptions, UsageError
from orrery.userland.shell.context import Io
from orrery.userland.shell.context import Tool as Tool
from orrery.userland.shell.interpreter import Shell
from orrery.userland.tools.busybox import check_long_options

RANDOM_DEVICES = ("/dev/random", "/dev/urandom")
_RANDOM = 4096  # bytes that they give to a program


def tool(
    options: str = "", *, harmless: str = "", diagnostics: str = "", mixed: bool = True, number: str = "",
    status: int = 1,
) -> Callable[[Callable[[Shell, ParsedOptions, Io], Awaitable[int]]], Tool]:
    """Makes a tool of a coroutine that gets its options as `OptionSyntax` has read them. A UsageError, also one of the
    coroutine, is printed and ends the tool with `status`."""
    syntax = OptionSyntax(options, harmless=harmless, diagnostics=diagnostics, mixed=mixed, number=number)

    def make(work: Callable[[Shell, ParsedOptions, Io], Awaitable[int]]) -> Tool:
        async def run(shell: Shell, words: list[str], io: Io) -> int:
            try:
                check_long_options(shell.context, given := syntax.read(words))
                given.report_diagnostics(io.err)
                return await work(shell, given, io)
            except UsageError as error:
                io.err(f"{words[0].rpartition('/')[2]}: {error}\n")
                return status

        return run

    return make


def random_text(shell: Shell) -> str:
    """What a program reads from one of them."""
    stream = shell.context.kernel.stream(f"shell/{shell.context.hostname}")
    return text_of(stream.bits(8 * _RANDOM).to_bytes(_RANDOM))
