"""Runs a syntax tree: lists, pipelines, jobs, loops, conditions and simple commands."""

from __future__ import annotations

import shlex
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING

from orrery.kernel import MILLISECOND, Event, Task, sleep
from orrery.userland.shell import grammar
from orrery.userland.shell.conditions import holds_in_brackets
from orrery.userland.shell.expansion import Expansion, Unset
from orrery.userland.shell.flow import Abort, Break, Closed, NotFound, Return, ShellError, ShellExit
from orrery.userland.shell.inputs import Io, LineInput, Pipe
from orrery.userland.shell.patterns import matches
from orrery.userland.shell.redirects import Redirections
from orrery.userland.shell.scope import SavedVariable
from orrery.userland.system.memory import OutOfMemory

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

BLOCK_FRAMES = 7  # of Python's stack
BROKEN_PIPE = 141
_MAX_TITLE = 256
_MAX_JOBS = 32  # that run; as many that have ended keep their status


@dataclass(slots=True)
class ShellJob:
    """``shell`` runs it, until it ends and sets ``woken``, which belongs to the shell that has started it."""

    number: int
    text: str
    task: Task
    shell: Shell | None
    woken: Event
    status: int = 0
    started_ns: int = 0


async def to_end(shell: Shell, work: Callable[[], Awaitable[object]], io: Io) -> None:
    """All that a shell's process does, and then its trap for EXIT."""
    try:
        await work()
    except (ShellExit, Return) as end:
        shell.status = end.code
    except Break:
        pass
    except Closed:
        shell.status = BROKEN_PIPE
    if trap := shell.traps.pop("EXIT", ""):
        await to_end(shell, partial(_trap, shell, trap, io), io)


async def _trap(shell: Shell, script: str, io: Io) -> None:
    status = shell.status
    await shell.include(script, io)
    shell.status = status


async def block(shell: Shell, commands: grammar.Block, io: Io, *, last: bool = False) -> None:
    """``last``: nothing follows in the script."""
    shell.enter(BLOCK_FRAMES)
    try:
        for chain in commands.chains:
            if chain.job:
                _spawn(shell, chain, io)
                await shell.pause(2 * MILLISECOND)  # it usually starts first
            else:
                await _chain(shell, chain, io, last=last and chain is commands.chains[-1])
            while shell.signals:
                await _trap(shell, shell.traps.get(shell.signals.pop(0), ""), io)
    finally:
        shell.enter(-BLOCK_FRAMES)


async def _chain(shell: Shell, chain: grammar.Chain, io: Io, *, last: bool) -> None:
    for number, (operator, (commands, negated)) in enumerate((("", chain.first), *chain.rest)):
        if operator and (shell.status == 0) != (operator == "&&"):
            continue
        if commands[1:] or not isinstance(commands[0].command, grammar.Simple):
            await shell.keep_pace()
        is_final, was_tested = number == len(chain.rest), shell.is_tested
        shell.is_tested |= negated or not is_final
        try:
            if commands[1:]:
                statuses = await _pipeline(shell, commands, shell.rebound(io))
            else:
                await redirected(shell, commands[0], io, last=last and is_final)
                statuses = [shell.status]
        finally:
            is_tested, shell.is_tested = shell.is_tested, was_tested
        command = commands[0].command
        is_own = isinstance(command, grammar.Simple | grammar.Condition) or getattr(command, "subshell", False)
        if is_own or commands[1:]:  # else the commands inside it have been judged
            shell.arrays["PIPESTATUS"] = {str(at): str(status) for at, status in enumerate(statuses)}
            if shell.status and not is_tested:
                await _failed(shell, io)
        if negated:
            shell.status = int(not shell.status)


async def _failed(shell: Shell, io: Io) -> None:
    if (not shell.calls or "errtrace" in shell.options) and (trap := shell.traps.pop("ERR", "")):
        await _trap(shell, trap, io)
        shell.traps.setdefault("ERR", trap)
    if "errexit" in shell.options:
        raise Abort(shell.status)


async def _beside(shell: Shell, work: Callable[[], Awaitable[object]], io: Io, on_end: Callable[[], object]) -> None:
    """The task of a job, or of a command in a pipeline."""
    try:
        await to_end(shell, work, io)
        await shell.settle()
    except (OutOfMemory, RecursionError) as error:
        shell.exhausted(error)
    finally:
        on_end()


def _spawn(shell: Shell, chain: grammar.Chain, io: Io) -> None:
    context, other, io = shell.context, shell.forked(), shell.rebound(io)._replace(stdin=LineInput())
    context.tasks[:] = [task for task in context.tasks if not task.done]
    if len(context.tasks) >= _MAX_JOBS or not context.can_fork():
        io.err(f"{shell.name}: can't fork: Resource temporarily unavailable\n")
        shell.status = 2
        return

    def ended() -> None:
        job.shell, job.status = None, job.status or other.status
        shell.woken.set()

    def failed(task: Task, error: BaseException) -> None:
        io.err(f"{shell.name}: unexpected error in the simulator: {type(error).__name__}: {error}\n")

    work = _beside(other, partial(block, other, grammar.Block((chain._replace(job=""),)), io), io, ended)
    context.tasks.append(context.kernel.start_task(work, f"{context.hostname} job", None, failed))
    number = max((each.number for each in shell.jobs.values() if not each.task.done), default=0) + 1
    shell.last_job, shell.status = max(shell.last_job, 20 + len(context.tasks) - 1, *context.jobs) + 1, 0
    if chain.rest or not isinstance(chain.first.commands[0].command, grammar.Simple):
        other.title = shell.name
    for pid in [pid for pid, each in context.jobs.items() if each.task.done]:
        del context.jobs[pid]
    for pid in [pid for pid, each in shell.jobs.items() if each.task.done][:-_MAX_JOBS]:
        del shell.jobs[pid]
    job = ShellJob(number, chain.job, context.tasks[-1], other, shell.woken, started_ns=context.wall_ns())
    shell.jobs[shell.last_job] = context.jobs[shell.last_job] = job


async def _pipeline(shell: Shell, commands: Sequence[grammar.Redirected], io: Io) -> list[int]:
    """Its commands run at the same time. Returns their statuses."""
    kernel, shells = shell.context.kernel, [*(shell.forked() for _ in commands[1:]), shell.copy()]
    pipes, tasks = [Pipe(kernel) for _ in commands[1:]], list[Task]()

    def ended(at: int) -> None:
        pipes[at].end()
        for pipe in pipes[:at][-1:]:
            pipe.close()

    try:
        for at, pipe in enumerate(pipes):
            own = Io(pipe.feed, io.err, pipes[at - 1] if at else io.stdin)
            work = _beside(shells[at], partial(redirected, shells[at], commands[at], own), own, partial(ended, at))
            tasks.append(kernel.start_task(work, f"{shell.context.hostname} pipe", None, lambda task, error: None))
        await sleep(0)
        await to_end(shells[-1], partial(redirected, shells[-1], commands[-1], io._replace(stdin=pipes[-1])), io)
        pipes[-1].close()
        for task in tasks:
            await task.join()
    finally:
        for task in tasks:
            task.kill()
    shell.spend_with(shells[-1])
    statuses = [each.status for each in shells]
    if "pipefail" in shell.options:
        shell.status = next(filter(None, reversed(statuses)), 0)
    return statuses


async def redirected(shell: Shell, whole: grammar.Redirected, io: Io, *, last: bool = False) -> None:
    """One command. The words of a simple one are expanded before its files are opened."""
    command, io, channels = whole.command, shell.rebound(io), shell.channels
    expansion, hidden, words = Expansion(shell, io), dict[str, SavedVariable](), list[str]()
    redirections = Redirections(expansion, lambda: shell.context.kernel.now_ns) if whole.redirects else None
    try:
        if isinstance(command, grammar.Simple):
            work = await _prepare(shell, command, expansion, hidden, words, last=last)
        else:
            work = partial(_compound, shell, command, last=last)
        if redirections is None:
            await work(io)
        elif not await redirections.open(whole.redirects):
            shell.status = 2 if shell.dialect == "dash" else 1
        elif words == ["exec"]:
            shell.rebind(io, redirections.io)
            redirections, shell.status = None, 0
        else:
            await work(redirections.io)
            shell.status = shell.status or int(redirections.has_failed)
    except ShellError as error:
        io.err(f"{shell.name}: {error}\n")
        code = 127 if isinstance(error, Unset) and shell.execs_last else 1
        raise Abort(code if shell.dialect == "bash" else 2) from None
    finally:
        shell.restore(hidden)
        if redirections is not None:
            shell.channels = channels


async def _prepare(
    shell: Shell, command: grammar.Simple, expansion: Expansion, hidden: dict[str, SavedVariable], words: list[str], *,
    last: bool,
) -> Callable[[Io], Awaitable[object]]:
    """Expands a simple command into ``words`` and makes its assignments; ``hidden`` gets what they replace."""
    await shell.tick()
    if not shell.keeps_line and command.line:
        shell.line, shell.command = shell.lines_before + command.line, " ".join(command.written)
    has_aliases = shell.dialect != "bash" or "expand_aliases" in shell.options
    is_alias = has_aliases and bool(command.written) and command.written[0] in shell.aliases
    arrays = []
    for word in () if is_alias else command.words:
        if not isinstance(word, grammar.Assignment):
            words += await expansion.fields([word])
        elif (items := await expansion.items(word)) is not None:
            words.append(word.name)
            arrays.append(partial(shell.fill, word.name, items, appends=word.appends))
        else:
            name = await expansion.reference(word.name, word.subscript)
            words.append(f"{name}{'+' * word.appends}={await expansion.text(word.value)}")
    for given in command.assignments:
        name, items = await expansion.reference(given.name, given.subscript), await expansion.items(given)
        value = await expansion.text(given.value) if items is None else ""
        _trace(shell, f"{name}=", [value], expansion.io)
        if (words or is_alias) and given.name not in hidden:
            hidden[given.name] = shell.take_away(given.name)
            shell.restore({given.name: hidden[given.name]._replace(array=None, is_exported=True)})
        if items is None or shell.is_a(name, "r"):
            shell.assign(name, value, appends=given.appends)
        else:
            shell.fill(name, items, appends=given.appends)
    await shell.handle(expansion.size)
    _trace(shell, "", words, expansion.io)
    shell.title = shell.title or " ".join(words)[:_MAX_TITLE]

    async def run(io: Io) -> None:
        execs = last and shell.execs_last and shell.dialect != "dash" and not shell.traps  # Debian's dash never does
        if execs and words and shell.has(words[0], alone=True):
            shell.replace_with(words)
        try:
            shell.status = await shell.dispatch(words, io, last=last) if words else expansion.status
        except NotFound as error:
            what = "command not found" if shell.dialect == "bash" else "not found"
            io.err(f"{shell.name}: {error}: {what}{shell.context.tools.hint}\n")
            shell.status = 127
        shell.last_word = words[-1] if words else ""
        for fill in arrays:
            fill()

    return partial(_alias, shell, command.written) if is_alias else run


def _trace(shell: Shell, begin: str, words: list[str], io: Io) -> None:
    if words and "xtrace" in shell.options:
        shown = (word if word in ("[", "]") or shell.dialect == "dash" else shlex.quote(word) for word in words)
        io.err(f"{shell.get('PS4')}{begin}{' '.join(shown)}\n")


async def _alias(shell: Shell, written: tuple[str, ...], io: Io) -> None:
    text = shell.running_aliases[written[0]] = shell.aliases.pop(written[0])  # it may contain its own name
    try:
        await shell.include(" ".join((text, *written[1:])), io)
    finally:
        shell.aliases.setdefault(written[0], text)
        shell.running_aliases.pop(written[0], None)


async def _compound(shell: Shell, command: grammar.Command, io: Io, *, last: bool) -> None:
    if isinstance(command, grammar.Block) and command.subshell:
        other = shell.copy()
        await to_end(other, partial(block, other, command, io), io)
        shell.spend_with(other)
    elif isinstance(command, grammar.Block):
        await block(shell, command, io, last=last)
    elif isinstance(command, grammar.If):
        for condition, body in command.branches:
            if await _holds(shell, condition, io):
                return await block(shell, body, io)
        shell.status = shell.status if command.otherwise.chains else 0
        await block(shell, command.otherwise, io)
    elif isinstance(command, grammar.Loop):
        status, goes_on = 0, True
        while goes_on and await _holds(shell, command.condition, io) is not command.until:
            goes_on, status = await _round(shell, command.body, io), shell.status
            await block(shell, command.step if goes_on else grammar.Block(()), io)
            await shell.tick()
        shell.status = status
    elif isinstance(command, grammar.For):
        expansion = Expansion(shell, io)
        fields = shell.arguments if command.words is None else await expansion.fields(command.words)
        await shell.handle(expansion.size)
        shell.status = 0
        for value in fields:
            shell[command.name] = value
            if not await _round(shell, command.body, io):
                break
    elif isinstance(command, grammar.Case):
        await _case(shell, command, io)
    elif isinstance(command, grammar.Condition):
        await shell.tick()
        shell.status = int(not await holds_in_brackets(command, Expansion(shell, io)))
    elif isinstance(command, grammar.Function):
        shell.functions[command.name], shell.status = command.body, 0


async def _holds(shell: Shell, condition: grammar.Block, io: Io) -> bool:
    was_tested, shell.is_tested = shell.is_tested, True
    try:
        await block(shell, condition, io)
    finally:
        shell.is_tested = was_tested
    return shell.status == 0


async def _round(shell: Shell, body: grammar.Block, io: Io) -> bool:
    """Runs the body of a loop once; returns whether the loop continues."""
    shell.loops += 1
    try:
        await block(shell, body, io)
    except Break as stop:
        shell.status = 0
        if stop.levels > 1:
            raise Break(stop.levels - 1, again=stop.again) from None
        return stop.again
    finally:
        shell.loops -= 1
    return True


async def _case(shell: Shell, command: grammar.Case, io: Io) -> None:
    await shell.tick()
    expansion = Expansion(shell, io)
    word, status, falls = await expansion.text(command.word), 0, False
    for patterns, body, end in command.items:
        if falls or any([matches(word, await expansion.pattern(pattern)) for pattern in patterns]):
            await block(shell, body, io)
            status, falls = shell.status if body.chains else 0, end == ";&"
            if end == ";;":
                break
    shell.status = status
