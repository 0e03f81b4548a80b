"""Pipelines: their commands run at the same time."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from orrery.kernel import Task, sleep
from orrery.userland.shell import grammar
from orrery.userland.shell.context import Io
from orrery.userland.shell.flow import Break, Closed, Return, ShellExit
from orrery.userland.shell.inputs import Pipe
from orrery.userland.system.memory import OutOfMemory

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell


async def run(shell: Shell, commands: Sequence[grammar.Redirected], io: Io) -> None:
    """Runs a pipeline to its end; the shell gets the status of the last command."""
    kernel, stdin, tasks = shell.context.kernel, io.stdin, list[Task]()

    async def stage(other: Shell, command: grammar.Redirected, own: Io, pipe: Pipe | None) -> None:
        try:
            await other.redirected(command, own, last=False)
        except (ShellExit, Return) as end:
            other.status = end.code
        except (Closed, Break):
            other.status = 0
        except (OutOfMemory, RecursionError) as error:
            if pipe is None:
                raise
            other.exhausted(error)
        finally:
            if pipe is not None:
                pipe.end()
            if own.stdin is not io.stdin and isinstance(own.stdin, Pipe):
                own.stdin.close()

    try:
        for command in commands[:-1]:
            pipe = Pipe(kernel)
            work = stage(shell.forked(), command, Io(pipe.feed, io.err, stdin), pipe)
            tasks.append(kernel.start_task(work, f"{shell.context.hostname} pipe", None, lambda task, error: None))
            stdin = pipe
        await sleep(0)
        last = shell.copy()
        await stage(last, commands[-1], io._replace(stdin=stdin), None)
        shell.spend_with(last)
        for task in tasks:
            await task.join()
    finally:
        for task in tasks:
            task.kill()
