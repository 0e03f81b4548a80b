"""Finds what a command's name means: a function, a built-in command, a script or a program."""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass

from orrery.kernel import MILLISECOND
from orrery.userland.files.assumed import PLACEHOLDER
from orrery.userland.files.file_servers import files_answer
from orrery.userland.files.interface import DENIED, IO_ERROR
from orrery.userland.image import ImageProfile
from orrery.userland.options import UsageError
from orrery.userland.shell.builtins import BUILTINS, PROGRAMS, USUAL_PATH, script_of, set_options
from orrery.userland.shell.context import Context, Io, Tool
from orrery.userland.shell.conversation import converse
from orrery.userland.shell.flow import AssumedToWork, NotFound, ShellError
from orrery.userland.shell.inputs import LineInput, LiveInput
from orrery.userland.shell.interpreter import Shell
from orrery.userland.shell.signals import is_for_jobs, kill_jobs

SHELLS = ("sh", "bash", "ash", "dash")

_PROGRAM = re.compile(r"#!\s*(?:/usr/bin/env\s+)?(?:/\S*/)?([\w.-]+)(.*)")  # the first line of a script


@dataclass(frozen=True)
class Toolbox:
    """``table``: all tools; ``runs_in``: whether an image contains one. ``open_device`` gives what a redirection reads
    from a device, None for other paths, or raises OSError. ``hint`` follows "not found". ``hand_over`` may take a shell
    that would read its commands from its input."""

    table: Mapping[str, Tool]
    runs_in: Callable[[ImageProfile, str], bool]
    open_device: Callable[[Shell, str], Awaitable[LineInput | None]]
    hint: str = ""
    hand_over: Callable[[Shell, Io], bool] = lambda shell, io: False

    async def run(self, shell: Shell, words: list[str], io: Io, *, last: bool) -> int:
        """Runs a command. Raises NotFound."""
        context, name = shell.context, words[0].rpartition("/")[2]
        if words[0] in shell.functions:
            return await shell.call(shell.functions[words[0]], words, io)
        if context.reach is not None and not await files_answer(shell, words):
            io.err(f"{name}: {IO_ERROR}\n")
            return 1
        if name in context.commands:
            return await context.commands[name](shell, words, io)
        words = shell.assume(words, io)
        added = name in context.files.programs
        name = context.files.programs.get(name, name)
        if not name:
            raise NotFound(words[0])
        if words[0] in BUILTINS or name in PROGRAMS or is_for_jobs(shell, words):
            try:
                return await BUILTINS.get(name, kill_jobs)(shell, [name, *words[1:]], io)
            except (ShellError, UsageError) as error:
                io.err(f"{shell.name}: {name}: {error}\n")
                return 1 if isinstance(error, ShellError) else 2
        path = shell.path(words[0])
        if "/" in words[0] and context.files.exists(path) and not context.files.is_folder(path):  # a script
            return await self._script(shell, path, words, io, last=last)
        version = context.image.version_text(words)
        if version and self.has(shell, name) and _knows_version(context, name):
            io.out(version)
            return 0
        if name in SHELLS and (added or self.runs_in(context.image, name)):
            return await self._nested(shell, words, io, words)
        if name in context.clients:
            if not added and not context.image.has_client(name):
                raise NotFound(words[0])
            await shell.settle()
            return await context.ask(name, tuple(words[1:]), io.out, io.err, shell.directory)
        found = self.table.get(name) or context.image_tools.get(name)
        if found is not None and (added or self._contains(context, name)):
            try:
                return await found(shell, words, io)
            except AssumedToWork:
                context.on_assumed(name)
                return 0
        if added:
            io.err(f"{words[0]}: this command is not simulated\n")
            return 1
        if script := script_of(shell, words[0]):
            return await self._script(shell, script, words, io, last=last)
        if name in context.image.programs or (context.assumes and not _is_removed(shell, words[0])):
            return await _assumed(shell, words, last=last or name in context.image.programs)
        if context.image.reports_version(name):
            io.err(f"{name}: only printing the version is simulated\n")
            return 1
        raise NotFound(words[0])

    def has(self, shell: Shell, name: str, *, alone: bool = False) -> bool:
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
        if script_of(shell, name):
            return True
        if bare in context.clients:
            return context.image.has_client(bare)
        if bare in context.image.programs or (context.assumes and not _is_removed(shell, name)):
            return True
        return self._contains(context, bare) or context.image.reports_version(bare)

    def _contains(self, context: Context, name: str) -> bool:
        """Whether the image has a tool. An unknown one has all clients, which fail if their server does not answer."""
        image = context.image
        if name in self.table or name in SHELLS:
            return self.runs_in(image, name)
        return name in context.image_tools and (name in (*image.tools, *image.programs) or not image.described)

    async def _script(self, shell: Shell, path: str, words: list[str], io: Io, *, last: bool) -> int:
        text = shell.files.read(path) if shell.files.can_run(path) else None
        if text is None:
            io.err(f"{shell.name}: {words[0]}: {DENIED}\n")
            return 126
        if text == PLACEHOLDER:
            return await _assumed(shell, words, last=last)
        program = _PROGRAM.match(text)
        if program is not None and program[1] not in SHELLS:
            return await shell.dispatch([program[1], path, *words[1:]], io, last=last)
        flags, path = program[2].split() if program else [], words[0] if "/" in words[0] else path
        return await self._nested(shell, words, io, [program[1] if program else "sh", *flags, path, *words[1:]])

    async def _nested(self, shell: Shell, words: list[str], io: Io, command: list[str]) -> int:
        """The ``command`` ``sh -c SCRIPT``, ``sh FILE``, or a script on its input. ``words`` have started it."""
        other, rest = shell.for_program(words), command[1:]
        other.dialect = _dialect(shell.context.image, command[0].rpartition("/")[2])
        other.depth -= shell.depth == 0 and command is words
        while rest[:1] in (["--login"], ["--norc"], ["--noprofile"], ["--posix"]):
            rest.pop(0)
        try:
            flags = set_options(other, rest, io, "cils")
            rest = rest[rest[:1] in (["--"], ["-"]):]
            if "c" in flags and not rest:
                raise UsageError("-c requires an argument")
        except UsageError as error:
            io.err(f"{command[0]}: {error}\n")
            return 2
        if "c" in flags:
            other.execs_last = True
            return await shell.supervise(other, other.run(rest[0], io, tuple(rest[1:]) or (words[0],)))
        if "s" in flags:
            other.arguments, rest = rest, []
        if not rest and self.hand_over(other, io):
            return 0
        if not rest and isinstance(io.stdin, LiveInput):
            other.name = words[0]
            return await shell.supervise(other, converse(other, io.stdin, io, words[0]))
        text = shell.context.files.read(shell.path(rest[0])) if rest else await io.stdin.rest()
        if text is None or text == PLACEHOLDER:
            if shell.context.assumes:
                return await shell.serve(words)
            io.err(f"{words[0]}: can't open '{rest[0]}': No such file or directory\n")
            return 127 if other.dialect == "bash" else 2
        return await shell.supervise(other, other.run(text, io, tuple(rest) or (words[0], *other.arguments)))


async def _assumed(shell: Shell, words: list[str], *, last: bool) -> int:
    """A program that is not simulated. The last one of a script may be the container's server."""
    if last:
        return await shell.serve(words)
    shell.context.on_assumed(words[0])
    await shell.pause(20 * MILLISECOND)
    return 0


def _knows_version(context: Context, name: str) -> bool:
    """In an unknown image, only the imitated programs have a version."""
    return context.image.described or context.image.reports_version(name) or name in context.image_tools


def _dialect(image: ImageProfile, name: str) -> str:
    if name == "sh" and image.described and image.base == "debian":
        return "bash" if image.distribution == "fedora" else "dash"
    return "ash" if name == "sh" else name


def _is_removed(shell: Shell, name: str) -> bool:
    """For a command that was not found: whether the image had a script of this name."""
    paths = [shell.path(name)] if "/" in name else [f"{path}/{name}" for path in USUAL_PATH]
    return not shell.context.image.files.keys().isdisjoint(paths)
