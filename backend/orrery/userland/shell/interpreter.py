"""Runs scripts in virtual time, with real files and requests over the simulated network.

A command takes two milliseconds. Commands in a loop without a pause take longer and longer, up to a second, so that an
endless loop does not slow down the simulation.
"""

from __future__ import annotations

from collections.abc import Awaitable, Mapping

from orrery.kernel import MILLISECOND, SECOND, Event, sleep
from orrery.userland.shell import compound, grammar, pipes, redirects
from orrery.userland.shell.builtins import BUILTINS, PROGRAMS
from orrery.userland.shell.context import Context, Io
from orrery.userland.shell.conversation import SIGINT_CODE
from orrery.userland.shell.expansion import Expansion
from orrery.userland.shell.flow import Abort, Break, Closed, NotFound, Return, ShellExit
from orrery.userland.shell.inputs import Interrupted, LineInput
from orrery.userland.shell.tokens import Lexer, ShellSyntaxError
from orrery.userland.system.memory import TOO_DEEP, KeptOutput, OutOfMemory, size_of_words

_COMMAND_NS = 2 * MILLISECOND
_LATE_NS = 100 * MILLISECOND  # time is spent in steps of this size
_BUSY = 500  # the duration doubles after this many commands without a pause
_SLOW = 64 << 10  # from this many characters on, each 1024 count as a command
_MAX_FRAMES = 750  # of Python's stack, which has 1000; they are estimated, so that every Python gives the same result
_BLOCK_FRAMES, _CALL_FRAMES = 7, 6
_FUNCTION_SIZE = 1024
KILLED = 137
_MAX_JOBS = 32


class Shell:
    """``environment`` are the exported variables. ``name`` is the prefix of its error messages."""

    def __init__(self, context: Context, environment: Mapping[str, str], name: str = "sh") -> None:
        self.context: Context = context
        self.name = name
        self.is_dash = False
        self.variables = dict(environment)
        self.arrays: dict[str, list[str]] = {}
        self.exported = dict.fromkeys(environment)
        self.arguments: list[str] = []
        self.functions: dict[str, grammar.Redirected] = {}
        self.aliases: dict[str, str] = {}
        self.traps: dict[str, str] = {}
        self.directory = context.directory
        self.status = 0
        self.stops_on_error = False
        self.woken = Event(context.kernel)  # a signal has arrived, or a background job is done
        self.is_main = False  # it is the container's main process
        self.replaced_by: list[str] = []  # the command that the main process has become
        self._execs_last = False  # it replaces itself with its last command, as sh -c does
        self._signals: list[str] = []
        self._inner: Shell | None = None  # a nested shell, which receives the signals
        self.other_size = 0  # what it holds besides its variables: arguments of outer calls, or a program's values
        self.shared_size = size_of_words(self.variables.values())  # what another process holds for it
        self._depth = 0
        self._frames = 0
        self._late_ns = 0
        self._busy = 0.0

    # -- for callers

    async def run(self, script: str, io: Io, arguments: tuple[str, ...] = ()) -> int:
        """Runs a script and returns its exit code."""
        self.name, self.arguments = (arguments[0] if arguments else self.name), list(arguments[1:])
        try:
            await self._parsed(script, io)
        except ShellExit as end:
            self.status = end.code
        except (Return, Break, Closed):
            pass
        if (last := self.traps.pop("EXIT", None)) is not None:
            try:
                await self._parsed(last, io)
            except ShellExit as end:
                self.status = end.code
        await self.settle()
        return self.status

    async def execute(self, words: list[str], io: Io) -> int:
        """Runs one command without a shell. Raises NotFound."""
        try:
            self.status = await self.dispatch(words, io, last=True)
            self._account()
        except ShellExit as end:
            self.status = end.code
        except (OutOfMemory, RecursionError) as error:
            self.exhausted(error)
        except Interrupted:
            self.status = SIGINT_CODE
        except (Return, Break, Closed):
            pass
        await self.settle()
        return self.status

    def take(self, signal: str) -> bool:
        """Handles a signal; returns whether the script has a trap for it."""
        if self._inner is not None:
            return self._inner.take(signal)
        if signal not in self.traps:
            return False
        self._signals.append(signal)
        self.woken.set()
        return True

    def replace_with(self, words: list[str]) -> None:
        """Notes that the shell's process runs another program from now on."""
        if self.is_main:
            self.replaced_by = words
            self.context.on_exec(tuple(words))

    # -- memory

    @property
    def size(self) -> int:
        """The characters that it holds."""
        lists = (self.variables, self.variables.values(), self.exported, self.arrays, self.arguments, self.functions,
                 self.traps, self.traps.values(), *self.arrays.values())
        return sum(map(size_of_words, lists)) + _FUNCTION_SIZE * len(self.functions) + self.other_size

    def _account(self) -> None:
        self.context.memory.hold(self.context.kernel.current, self.size - self.shared_size)

    def exhausted(self, error: OutOfMemory | RecursionError) -> None:
        """Ends the container, because this shell has grown too much."""
        self.status = KILLED
        self.context.memory.on_exhausted(str(error) if isinstance(error, OutOfMemory) else TOO_DEEP)

    def _enter(self, frames: int) -> None:
        if self._frames + frames > _MAX_FRAMES:
            raise OutOfMemory(TOO_DEEP)
        self._frames += frames

    # -- time

    async def settle(self) -> None:
        """Waits for the time that the commands so far take."""
        if self._late_ns:
            late_ns, self._late_ns = self._late_ns, 0
            await sleep(late_ns)

    async def pause(self, duration_ns: int | None) -> None:
        """Sleeps; None: until the shell is stopped."""
        if duration_ns is None:
            await Event(self.context.kernel).wait()
            return
        self._busy = min(self._busy, max(0.0, self._busy - duration_ns / SECOND * _BUSY))
        late_ns, self._late_ns = self._late_ns, 0
        await sleep(duration_ns + late_ns)

    def attend(self) -> None:
        """A person has typed a command. The first ones that it runs take no time."""
        self._busy = -50

    async def tick(self) -> None:
        """Counts an executed command, and what the shell holds. Raises OutOfMemory."""
        self._account()
        self._busy += 1
        if self._busy <= 0:
            return
        cost_ns = min(SECOND, _COMMAND_NS << min(10, int(self._busy) // _BUSY))
        self.context.spend(cost_ns)
        self._late_ns += cost_ns
        if self._late_ns >= _LATE_NS:
            await self.settle()

    async def handle(self, size: int) -> None:
        """Takes time for a long text, so that a loop cannot fill the simulation with copies of it."""
        if size >= _SLOW:
            self._busy = min(self._busy + (size >> 10), 10 * _BUSY)
            await self.tick()

    # -- the syntax tree

    async def _parsed(self, script: str, io: Io) -> None:
        try:
            tree = grammar.parse(script)
        except ShellSyntaxError as error:
            io.err(f"{self.name}: {error}\n")
            self.status = 2
            raise ShellExit(2) from None
        await self.block(tree, io, last=self._depth == 0)

    async def include(self, script: str, io: Io) -> int:
        """Runs a script in this shell: ``eval``, a sourced file, a trap."""
        self._depth += 1
        try:
            await self._parsed(script, io)
        finally:
            self._depth -= 1
        return self.status

    async def block(self, block: grammar.Block, io: Io, *, last: bool = False) -> None:
        self._enter(_BLOCK_FRAMES)
        try:
            for number, chain in enumerate(block.chains, start=1):
                if chain.background:
                    self._spawn(chain._replace(background=False), io)
                    await self.pause(_COMMAND_NS)  # it usually starts first
                else:
                    await self._chain(chain, io, last=last and number == len(block.chains))
                while self._signals:
                    await self.include(self.traps.get(self._signals.pop(0), ""), io)
        finally:
            self._frames -= _BLOCK_FRAMES

    async def _chain(self, chain: grammar.Chain, io: Io, *, last: bool) -> None:
        await self._pipeline(chain.first, io, last=last and not chain.rest)
        for number, (operator, pipeline) in enumerate(chain.rest, start=1):
            if (self.status == 0) == (operator == "&&"):
                await self._pipeline(pipeline, io, last=last and number == len(chain.rest))
        if self.stops_on_error and self.status and not chain.rest and not chain.first.negated:
            raise Abort(self.status)

    def _spawn(self, chain: grammar.Chain, io: Io) -> None:
        """Runs a background job in a subshell."""
        jobs = self.context.tasks
        jobs[:] = [job for job in jobs if not job.done]
        if len(jobs) >= _MAX_JOBS or not self.context.can_fork():
            io.err(f"{self.name}: can't fork: Resource temporarily unavailable\n")
            self.status = 2
            return
        other = self.forked()

        async def work() -> None:
            try:
                await other.block(grammar.Block((chain,)), io)
            except (ShellExit, Return, Break, Closed):
                pass
            except (OutOfMemory, RecursionError) as error:
                other.exhausted(error)
            self.woken.set()

        jobs.append(self.context.kernel.spawn(work(), name=f"{self.context.hostname} job"))
        self.variables["!"], self.status = str(20 + len(jobs)), 0

    def spend_with(self, other: Shell) -> None:
        """Takes over the status of a subshell, and the time that it still has to wait."""
        self.status = other.status
        self._late_ns += other._late_ns

    def copy(self) -> Shell:
        """A subshell: its changes do not affect this shell."""
        other = Shell(self.context, {}, self.name)
        other.inherit(self)
        other.directory, other.status, other._depth = self.directory, self.status, self._depth + 1
        other._busy, other.stops_on_error = self._busy, self.stops_on_error
        other._frames, other.other_size, other.shared_size = self._frames, self.other_size, self.shared_size
        return other

    def inherit(self, other: Shell) -> None:
        self.variables, self.exported, self.name = dict(other.variables), dict(other.exported), other.name
        self.arrays, self.is_dash = {name: [*words] for name, words in other.arrays.items()}, other.is_dash
        self.arguments, self.functions, self.aliases = list(other.arguments), dict(other.functions), dict(other.aliases)

    def forked(self) -> Shell:
        """A subshell for another task. Only what it adds counts as its memory."""
        other = self.copy()
        other.shared_size = other.size
        return other

    def within(self, context: Context) -> Shell:
        """A subshell in other surroundings, such as another root folder."""
        other = self.copy()
        other.context, other.directory = context, context.directory
        return other

    async def _pipeline(self, pipeline: grammar.Pipeline, io: Io, *, last: bool) -> None:
        *before, final = pipeline.commands
        if before:
            await pipes.run(self, pipeline.commands, io)
        else:
            await self.redirected(final, io, last=last)
        if pipeline.negated:
            self.status = int(not self.status)

    async def redirected(self, command: grammar.Redirected, io: Io, *, last: bool) -> None:
        failed: list[str] = []
        for redirect in command.redirects:
            io, problem = await redirects.redirected(self, redirect, io, failed)
            if problem:
                io.err(f"{self.name}: {problem}\n")
                self.status = 1
                return
        await self._run(command.command, io, last=last)
        if failed:
            self.status = self.status or 1

    # -- one command

    async def _run(self, command: grammar.Command, io: Io, *, last: bool) -> None:
        if isinstance(command, grammar.Simple):
            await self._simple(command, io, last=last)
        elif isinstance(command, grammar.Block):
            if command.subshell:
                other = self.copy()
                try:
                    await other.block(command, io)
                except ShellExit as end:
                    other.status = end.code
                self.status = other.status
                self._late_ns += other._late_ns
            else:
                await self.block(command, io, last=last)
        elif isinstance(command, grammar.If):
            await compound.if_(self, command, io)
        elif isinstance(command, grammar.Loop):
            await compound.loop(self, command, io)
        elif isinstance(command, grammar.For):
            await compound.for_(self, command, io)
        elif isinstance(command, grammar.Case):
            await compound.case(self, command, io)
        else:
            self.functions[command.name] = command.body
            self.status = 0

    async def _simple(self, command: grammar.Simple, io: Io, *, last: bool) -> None:
        await self.tick()
        expansion = self.expansion(io)
        words = await expansion.fields(command.words)
        values = dict[str, str]()
        for name, word in command.assignments:
            bare = name.removesuffix("+")
            values[bare] = (self.variables.get(bare, "") if bare != name else "") + await expansion.text(word)
        for name, elements in command.arrays:
            before_it = self.arrays.get(name[:-1], []) if name.endswith("+") else []
            self.arrays[name.removesuffix("+")] = [*before_it, *await expansion.fields(elements)]
        await self.handle(expansion.size)
        if not words:
            self.variables |= values
            self.status = expansion.status
            return
        if words[0] in self.aliases:
            alias = Lexer(self.aliases[words[0]]).tokens()
            words[:1] = await expansion.fields(tuple(token.word or () for token in alias))
        before = dict(self.variables)
        self.variables |= values
        self.exported |= dict.fromkeys(values)
        is_own = words[0] in self.functions or (words[0] in BUILTINS and words[0] not in PROGRAMS)
        if last and self._execs_last and not self.traps and not is_own:
            self.replace_with(words)
        try:
            self.status = await self.dispatch(words, io, last=last)
        except NotFound:
            what = "command not found" if self.name.endswith("bash") else "not found"
            io.err(f"{self.name}: {words[0]}: {what}{self.context.tools.hint}\n")
            self.status = 127
        finally:
            for name in values:
                if name in before:
                    self.variables[name] = before[name]
                else:
                    self.variables.pop(name, None)

    async def dispatch(self, words: list[str], io: Io, *, last: bool) -> int:
        """Runs a function, built-in command or program by its name. Raises NotFound."""
        self._enter(_CALL_FRAMES)
        try:
            return await self.context.tools.run(self, words, io, last=last)
        finally:
            self._frames -= _CALL_FRAMES

    def for_program(self, words: list[str]) -> Shell:
        """The shell that runs a script as a program."""
        other = self.copy()
        other.is_main = words == self.replaced_by
        return other

    async def serve(self, words: list[str]) -> int:
        """Runs the image's own program: a server if it is the container's main program, otherwise a short command."""
        if self.context.become is not None:
            await self.settle()
            self.context.become(tuple(words))
            await self.pause(None)
        self.context.on_assumed(words[0])
        await self.pause(20 * MILLISECOND)
        return 0

    async def call(self, body: grammar.Redirected, words: list[str], io: Io) -> int:
        """Runs a function."""
        arguments, self.arguments, other_size = self.arguments, words[1:], self.other_size
        self._depth += 1
        self.other_size += size_of_words(arguments)
        try:
            await self.redirected(body, io, last=False)
        except Return as end:
            self.status = end.code
        finally:
            self.arguments, self.other_size = arguments, other_size
            self._depth -= 1
        return self.status

    async def supervise(self, other: Shell, work: Awaitable[int]) -> int:
        """Waits for a nested shell, which receives this shell's signals meanwhile."""
        self._inner = other
        try:
            return await work
        finally:
            self._inner = None

    # -- for the commands

    @property
    def is_signalled(self) -> bool:
        """Whether a signal waits for its trap."""
        return bool(self._signals)

    def has(self, name: str, *, alone: bool = False) -> bool:
        """Whether there is a command of this name; ``alone``: one that runs without a shell."""
        return self.context.tools.has(self, name, alone=alone)

    def expansion(self, io: Io) -> Expansion:
        return Expansion(self, io)

    def path(self, path: str) -> str:
        """An absolute path."""
        return path if path.startswith("/") else f"{self.directory}/{path}"

    def environment(self) -> dict[str, str]:
        """The environment variables of a started command."""
        return {name: self.variables[name] for name in self.exported if name in self.variables}

    async def output_of(self, script: str, io: Io) -> str:
        """The output of a script, for ``$(...)``."""
        if script.lstrip().startswith("<"):
            script = f"cat {script}"  # $(<FILE)
        kept, other = KeptOutput(), self.copy()
        other._enter(_BLOCK_FRAMES)
        try:
            await other._parsed(script, Io(kept, io.err, LineInput()))
        except ShellExit as end:
            other.status = end.code
        self.status = other.status
        self._late_ns += other._late_ns
        return kept.text
