"""A shell that reads its commands from its input: what a person types, or a script that is sent to ``sh``."""

from __future__ import annotations

from orrery.machinery.digits import is_decimal
from orrery.userland.files.users import user_name
from orrery.userland.shell import grammar
from orrery.userland.shell.context import Io, read_line
from orrery.userland.shell.flow import SIGINT_CODE, Abort, Break, Closed, Return, ShellExit
from orrery.userland.shell.inputs import Interrupted, LiveInput
from orrery.userland.shell.interpreter import Shell
from orrery.userland.shell.tokens import Lexer, ShellSyntaxError


async def converse(shell: Shell, stdin: LiveInput, io: Io, name: str) -> int:
    """Runs each command as soon as it is complete, until ``exit`` or the end of the input. Returns the exit code."""
    task, terminal, before = shell.context.kernel.current, stdin.terminal, stdin.on_interrupt
    shell.is_interactive = terminal is not None
    if terminal is not None and task is not None:
        stdin.on_interrupt = lambda: task.interrupt(Interrupted())
    begun, shell.options = "", shell.options | {"expand_aliases"}
    try:
        while True:
            try:
                line = await read_line(io, "> " if begun else _prompt(shell, name))
                if line is None:
                    break
                begun += f"{line}\n"
                if is_complete(begun):
                    script, begun = begun, ""
                    await _run(shell, script, io)
            except Interrupted:
                begun, shell.status = "", SIGINT_CODE
    except ShellExit as end:
        shell.status = end.code
    finally:
        stdin.on_interrupt = before
    return shell.status


async def _run(shell: Shell, script: str, io: Io) -> None:
    try:
        await shell.include(script, io)
    except (Return, Break, Closed):
        pass
    except Abort as end:
        shell.status = end.code
        if io.stdin.terminal is None:
            raise
    await shell.settle()


def is_valid(script: str) -> bool:
    """Whether the shell understands a script. Only a script that it reads from a file ends with a syntax error."""
    try:
        grammar.parse(script)
    except ShellSyntaxError:
        return False
    return True


def is_complete(script: str) -> bool:
    """Whether the shell can run what it has read, and need not wait for the next line."""
    lexer = Lexer(script)
    try:
        lexer.tokens()
        return not lexer.in_document and not script.endswith("\\\n") and grammar.parse(script) is not None
    except ShellSyntaxError as error:
        return not error.is_incomplete


def _prompt(shell: Shell, name: str) -> str:
    files = shell.context.files
    sign = "$ " if files.user.uid else "# "
    if name.endswith("bash"):
        user = user_name(files, files.user.uid) if files.user.uid else "root"
        return f"{'I have no name!' if is_decimal(user) else user}@{shell.context.hostname}:{shell.directory}{sign}"
    return f"{shell.directory} {sign}" if shell.context.image.base == "busybox" else sign
