"""Finds what a command's name means: a function, a built-in command, a script or a program."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from orrery.kernel import MILLISECOND
from orrery.userland.files.file_servers import IO_ERROR, files_answer
from orrery.userland.files.interface import DENIED
from orrery.userland.shell.builtins import BUILTINS, PROGRAMS
from orrery.userland.shell.context import Io
from orrery.userland.shell.flow import AssumedToWork, NotFound
from orrery.userland.tools.applets import NOT_SIMULATED, runs_in
from orrery.userland.tools.common import TOOLS

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

SHELLS = ("sh", "bash", "ash", "dash")

_PROGRAM = re.compile(r"#!\s*(?:/usr/bin/env\s+)?(?:/\S*/)?([\w.-]+)")  # the first line of a script
_PATH = ("/usr/local/bin", "/usr/bin", "/bin")


async def run(shell: Shell, words: list[str], io: Io, *, last: bool) -> int:
    """Runs a command. Raises NotFound."""
    context, name = shell.context, words[0].rpartition("/")[2]
    if words[0] in shell.functions:
        return await shell.call(shell.functions[words[0]], words, io)
    if context.reach is not None and not await files_answer(shell, words):
        io.err(f"{name}: {IO_ERROR}\n")
        return 1
    if name in context.commands:
        return await context.commands[name](shell, words, io)
    added = name in context.files.programs
    name = context.files.programs.get(name, name)
    if not name:
        raise NotFound(words[0])
    if words[0] in BUILTINS or name in PROGRAMS:
        return await BUILTINS[name](shell, words[1:], io)
    path = shell.path(words[0])
    if "/" in words[0] and context.files.exists(path) and not context.files.is_folder(path):  # a script
        text = context.files.read(path) if context.files.can_run(path) else None
        if text is None:
            io.err(f"{shell.name}: {words[0]}: {DENIED}\n")
            return 126
        program = _PROGRAM.match(text)
        if program is not None and program[1] not in SHELLS:
            return await shell.dispatch([program[1], path, *words[1:]], io, last=last)
        return await shell.for_program(words).run(text, io, tuple(words))
    if name in SHELLS and (added or runs_in(context.image, name)):
        return await shell.nested(words, io)
    if name in context.clients:
        if not added and not context.image.has_client(name):
            raise NotFound(words[0])
        await shell.settle()
        return await context.ask(name, tuple(words[1:]), io.out, io.err, shell.directory)
    if name in TOOLS and (added or runs_in(context.image, name)):
        try:
            return await TOOLS[name](shell, words, io)
        except AssumedToWork:
            return 0
    if added:
        return await NOT_SIMULATED(shell, words, io)
    script = next((text for path in _PATH if (text := context.files.read(f"{path}/{words[0]}"))), None)
    if script is not None:
        return await shell.for_program(words).run(script, io, tuple(words))
    if name in context.image.programs or (context.assumes and not _is_removed(shell, words[0])):
        if last or name in context.image.programs:
            return await shell.serve(words)
        await shell.pause(20 * MILLISECOND)
        return 0
    raise NotFound(words[0])


def has(shell: Shell, name: str, *, alone: bool = False) -> bool:
    """Whether there is a command of this name; ``alone``: one that runs without a shell."""
    context, bare = shell.context, name.rpartition("/")[2]
    if bare in context.files.programs:
        return bool(context.files.programs[bare])
    if bare in context.commands:
        return True
    if context.image.base != "scratch" and (bare in PROGRAMS or (name in BUILTINS and not alone)):
        return True
    if name in shell.functions:
        return True
    if "/" in name and context.files.read(shell.path(name)) is not None:
        return True
    if any(context.files.read(f"{path}/{name}") for path in _PATH):
        return True
    if bare in context.clients:
        return context.image.has_client(bare)
    if bare in context.image.programs or (context.assumes and not _is_removed(shell, name)):
        return True
    return (bare in TOOLS or bare in SHELLS) and runs_in(context.image, bare)


def _is_removed(shell: Shell, name: str) -> bool:
    """For a command that was not found: whether the image had a script of this name."""
    paths = [shell.path(name)] if "/" in name else [f"{path}/{name}" for path in _PATH]
    return not shell.context.image.files.keys().isdisjoint(paths)
