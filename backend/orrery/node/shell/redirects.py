"""``>``, ``>>``, ``<``, ``2>&1``, ``<<<`` and here-documents."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from orrery.node.shell import grammar
from orrery.node.shell.context import Io, Write
from orrery.node.shell.inputs import LineInput
from orrery.node.shell.tool import RANDOM_DEVICES, random_text

if TYPE_CHECKING:
    from orrery.node.shell.interpreter import Shell


def drop(text: str) -> None:
    """Discards output, like /dev/null."""


async def redirected(shell: Shell, redirect: grammar.Redirect, io: Io) -> tuple[Io, str]:
    """The channels after a redirection, or an error message."""
    target = await shell.expansion(io).text(redirect.target)
    if redirect.mode == "<<":
        return io._replace(stdin=LineInput(target)), ""
    if redirect.mode == "<<<":
        return io._replace(stdin=LineInput(f"{target}\n")), ""
    if redirect.mode in (">&", "<&"):
        where = {"1": io.out, "2": io.err, "-": drop}.get(target, io.out)
        return (io._replace(err=where) if redirect.channel == 2 else io._replace(out=where)), ""
    path = shell.path(target)
    if redirect.mode == "<":
        text = "" if path == "/dev/null" else random_text(shell) if path in RANDOM_DEVICES else \
            shell.context.files.read(path)  # fmt: skip
        problem = f"can't open {target}: no such file" if text is None else ""
        return io._replace(stdin=LineInput(text or "")), problem
    device = _device(path, io)
    if device is None:
        problem = shell.context.files.write(path, "", append=redirect.mode == ">>")
        if problem:
            return io, f"can't create {target}: {problem}"
    where = device or partial(shell.context.files.write, path, append=True)
    return (io._replace(err=where) if redirect.channel == 2 else io._replace(out=where)), ""


def _device(path: str, io: Io) -> Write | None:
    """The target for writing to a device."""
    if path in ("/dev/stdout", "/proc/1/fd/1", "/proc/self/fd/1", "/dev/fd/1"):
        return io.out
    if path in ("/dev/stderr", "/proc/1/fd/2", "/proc/self/fd/2", "/dev/fd/2"):
        return io.err
    return drop if path == "/dev/null" else None
