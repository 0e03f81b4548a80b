"""Pipelines. Line filters such as grep get each line at once; other commands run at the same time, and read what the
command before them has written so far."""

from __future__ import annotations

from collections.abc import Sequence
from getopt import GetoptError
from typing import TYPE_CHECKING

from orrery.kernel import Event, Task
from orrery.userland.shell import grammar
from orrery.userland.shell.context import Io, Write
from orrery.userland.shell.flow import Break, Closed, Return, ShellExit
from orrery.userland.shell.inputs import Interrupted, Pipe
from orrery.userland.system.memory import OutOfMemory
from orrery.userland.tools.applets import runs_in
from orrery.userland.tools.text.filters import EDITORS, Editor, LineFilter

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell


async def run(shell: Shell, commands: Sequence[grammar.Redirected], io: Io) -> None:
    """Runs a pipeline to its end; the shell gets the status of the last command."""
    stdin, at = io.stdin, 0
    others: list[tuple[Task, Event]] = []
    try:
        while True:
            editors, after = list[Editor](), at + 1
            while after < len(commands) and (editor := await _editor(shell, commands[after], io)) is not None:
                editors.append(editor)
                after += 1
            if after == len(commands):
                break
            pipe = Pipe(shell.context.kernel)
            others.append(_spawn(shell.forked(), commands[at], editors, Io(pipe.feed, io.err, stdin), pipe, at > 0))
            stdin, at = pipe, after
        last = shell.copy()
        await _stage(last, commands[at], editors, io._replace(stdin=stdin))
        if at and isinstance(stdin, Pipe):
            stdin.close()
        shell.spend_with(last)
        if others:
            await shell.settle()
        for _, over in others:
            await over.wait()
    finally:
        for task, _ in others:
            task.kill()


def _spawn(
    shell: Shell, command: grammar.Redirected, editors: list[Editor], io: Io, pipe: Pipe, reads_pipe: bool
) -> tuple[Task, Event]:
    """Starts a command whose output goes into a pipe. ``reads_pipe``: its input is the pipeline's, too."""
    over = Event(shell.context.kernel)

    async def work() -> None:
        try:
            await _stage(shell, command, editors, io)
            await shell.settle()
        except (Return, Break, Interrupted):
            pass
        except (OutOfMemory, RecursionError) as error:
            shell.exhausted(error)
        pipe.end()
        if reads_pipe and isinstance(io.stdin, Pipe):
            io.stdin.close()
        over.set()

    return shell.context.kernel.spawn(work(), name=f"{shell.context.hostname} pipe"), over


async def _stage(shell: Shell, command: grammar.Redirected, editors: list[Editor], io: Io) -> None:
    """One command, and the line filters after it."""
    out: Write = io.out
    filters: list[LineFilter] = []
    for editor in reversed(editors):
        filters.insert(0, LineFilter(editor, out))
        out = filters[0].write
    try:
        await shell.redirected(command, io._replace(out=out), last=False)
    except ShellExit as end:
        shell.status = end.code
    except Closed:
        shell.status = 0
    for each in filters:
        try:
            each.end()
        except Closed:
            pass  # a later command needs no more
    if editors:
        shell.status = editors[-1].status


async def _editor(shell: Shell, command: grammar.Redirected, io: Io) -> Editor | None:
    """The line filter for a command, if it is one."""
    simple = command.command
    if not isinstance(simple, grammar.Simple) or command.redirects or not simple.words or simple.assignments:
        return None
    name = "".join(part.text for part in simple.words[0])
    if name not in EDITORS or name in shell.functions or not runs_in(shell.context.image, name):
        return None
    words = await shell.expansion(io).fields(simple.words)
    try:
        editor = EDITORS[name](name, words[1:])
    except (GetoptError, ValueError):
        return None  # the command reports the error itself when it runs
    return None if editor.files else editor
