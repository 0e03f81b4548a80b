"""``>``, ``>>``, ``<``, ``2>&1``, ``<<<``, here-documents and ``/dev/tcp``."""

from __future__ import annotations

from typing import TYPE_CHECKING

from orrery.userland.files.file_servers import IO_ERROR
from orrery.userland.shell import grammar
from orrery.userland.shell.context import Io, Write
from orrery.userland.shell.inputs import LineInput
from orrery.userland.system.memory import MAX_WRITES, TOO_MANY_WRITES, OutOfMemory

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell


def drop(text: str) -> None:
    """Discards output, like /dev/null."""


async def redirected(shell: Shell, redirect: grammar.Redirect, io: Io, failed: list[str]) -> tuple[Io, str]:
    """The channels after a redirection, or an error message. ``failed`` gets the error of the first write to a file
    that fails."""
    target = await shell.expansion(io).text(redirect.target)
    if redirect.mode == "<<":
        return io._replace(stdin=LineInput(target)), ""
    if redirect.mode == "<<<":
        return io._replace(stdin=LineInput(f"{target}\n")), ""
    if redirect.mode in (">&", "<&"):
        return _writing(io, redirect, {"1": io.out, "2": io.err, "-": drop}.get(target, io.out)), ""
    path = shell.path(target)
    try:
        if (given := await shell.context.tools.open_device(shell, path)) is not None:
            return (_reading(io, redirect, given) if redirect.mode[0] == "<" else _writing(io, redirect, drop)), ""
    except OSError as error:
        return io, f"{path}: {error}"
    if shell.context.reach is not None and not await shell.context.reach(path):
        return io, f"can't open {target}: {IO_ERROR}"
    if redirect.mode in ("<", "<>"):
        text = shell.context.files.read(path)
        problem = f"can't open {target}: no such file" if text is None else ""
        return _reading(io, redirect, LineInput(text or "")), problem
    device = _device(path, io, shell.context.first_io() or io)
    if device is None:
        problem = shell.context.files.write(path, "", append=redirect.mode == ">>")
        if problem:
            return io, f"can't create {target}: {problem}"

    at_ns, writes = -1, 0

    def write(text: str) -> None:
        nonlocal at_ns, writes
        now_ns = shell.context.kernel.now_ns
        at_ns, writes = now_ns, writes + 1 if now_ns == at_ns else 1
        if writes > MAX_WRITES:
            raise OutOfMemory(TOO_MANY_WRITES)
        if (problem := shell.context.files.write(path, text, append=True)) and not failed:
            failed.append(problem)
            io.err(f"{shell.name}: write error: {problem}\n")

    return _writing(io, redirect, device or write), ""


def _reading(io: Io, redirect: grammar.Redirect, source: LineInput) -> Io:
    """Channels above 2 are opened, but not kept."""
    return io if redirect.channel > 2 else io._replace(stdin=source)


def _writing(io: Io, redirect: grammar.Redirect, where: Write) -> Io:
    return io if redirect.channel > 2 else io._replace(err=where) if redirect.channel == 2 else io._replace(out=where)


def _device(path: str, io: Io, first: Io) -> Write | None:
    """The target for writing to a device. ``first``: the outputs of process 1."""
    if path in ("/proc/1/fd/1", "/proc/1/fd/2"):
        return first.out if path.endswith("1") else first.err
    if path in ("/dev/stdout", "/proc/self/fd/1", "/dev/fd/1"):
        return io.out
    if path in ("/dev/stderr", "/proc/self/fd/2", "/dev/fd/2"):
        return io.err
    return drop if path == "/dev/null" else None
