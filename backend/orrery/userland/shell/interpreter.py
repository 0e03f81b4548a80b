"""Runs scripts in virtual time, with real files and requests over the simulated network.

A command takes two milliseconds. Commands in a loop without a pause take longer and longer, up to a second, so that an
endless loop does not slow down the simulation.
"""

from __future__ import annotations

from collections.abc import Awaitable, Mapping
from functools import partial

from orrery.kernel import MILLISECOND, SECOND, Event, sleep
from orrery.userland.files.assumed import assume_files
from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.interface import IO_ERROR, FileSystem
from orrery.userland.shell import execution, grammar
from orrery.userland.shell.context import Context
from orrery.userland.shell.flow import KILLED, SIGINT_CODE, Abort, Break, Closed, Return, ShellError, ShellExit
from orrery.userland.shell.inputs import Interrupted, Io, LineInput, Write
from orrery.userland.shell.scope import MACHINE_TYPE, SET_OPTIONS, ShellScope
from orrery.userland.shell.tokens import ShellSyntaxError
from orrery.userland.system.memory import TOO_DEEP, KeptOutput, OutOfMemory, size_of_words

_COMMAND_NS = 2 * MILLISECOND
_LATE_NS = 100 * MILLISECOND  # time is spent in steps of this size
_BUSY = 500  # the duration doubles after this many commands without a pause
_UNTIMED = 100  # loops, subshells and definitions in a row count as one command
_SLOW = 64 << 10  # from this many characters on, each 1024 count as a command
_FILES_AT_ONCE = 500  # that one command visits before time passes
_MAX_FRAMES = 750  # of Python's stack, which has 1000; they are estimated, so that every Python gives the same result
_CALL_FRAMES = 6
_PRESET = {"IFS": " \t\n", "OPTIND": "1", "PS4": "+ ", "PPID": "0"}
_FIRST_PID = 90_000  # of a shell that is not a container's main process
_ABSENT = (  # variables of bash
    "BASHPID", "BASHOPTS", "BASH_ARGC", "BASH_ARGV", "BASH_LINENO", "BASH_SUBSHELL", "DIRSTACK", "GROUPS", "SHELLOPTS",
    "SRANDOM",
)


class Shell(ShellScope):
    """A shell's process in its ``context``."""

    def __init__(self, context: Context, environment: Mapping[str, str], name: str = "sh") -> None:
        super().__init__(environment, name, context.directory)
        self.context: Context = context
        self.woken = Event(context.kernel)  # a signal has arrived, or a background job is done
        self.signals: list[str] = []  # that wait for their traps
        self.jobs: dict[int, execution.ShellJob] = {}  # by process id
        self.is_main = False  # it is the container's main process
        self.is_interactive = False
        self.pid = _FIRST_PID  # $$
        self.owner: Shell | None = None  # for a subshell, the shell that has this pid
        self.title = self.command = ""  # its first command, for ps; the present one as it is written
        self.keeps_line = False  # commands count as part of the present line: those of a trap, eval or $(...)
        self.replaced_by: list[str] = []  # the command that the main process has become
        self.execs_last = False  # it replaces itself with its last command, as sh -c does
        self.is_tested = False  # a failure now is part of a condition, and does not count for ``set -e``
        self.depth = self.loops = self.line = self.lines_before = self.last_job = 0
        self.last_word = ""  # of the command before: $_
        self.shared_size = size_of_words(self.variables.values())  # what another process holds for it
        self._inner: Shell | None = None  # a nested shell, which receives the signals
        self._rebound: list[tuple[Io, Io]] = []  # by ``exec >FILE``
        self._started_ns = context.kernel.now_ns
        self._frames = self._late_ns = self._untimed = self._visited = 0
        self._busy = 0.0

    # -- for callers

    async def run(self, script: str, io: Io, arguments: tuple[str, ...] = ()) -> int:
        """Runs a script and returns its exit code."""
        self.name, self.arguments = (arguments[0] if arguments else self.name), list(arguments[1:])
        await execution.to_end(self, partial(self._parsed, script, io), io)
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
        self.signals.append(signal)
        self.woken.set()
        return True

    def replace_with(self, words: list[str]) -> None:
        """Notes that the shell's process runs another program from now on."""
        if self.is_main:
            self.replaced_by = words
            self.context.on_exec(tuple(words))

    @property
    def runs_script(self) -> bool:
        """For the shell of a container's command: whether process 1 is a shell now, and not what that has become."""
        inner = self._inner
        return inner.runs_script if inner is not None and inner.is_main else not self.replaced_by

    # -- memory

    def _account(self) -> None:
        self.context.memory.hold(self.context.kernel.current, self.size - self.shared_size)

    def exhausted(self, error: OutOfMemory | RecursionError) -> None:
        """Ends the container, because this shell has grown too much."""
        self.status = KILLED
        self.context.memory.on_exhausted(str(error) if isinstance(error, OutOfMemory) else TOO_DEEP)

    def enter(self, frames: int) -> None:
        """Counts frames of Python's stack."""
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
        self._busy, self._untimed, self._visited = self._busy + 1, 0, 0
        if self._busy <= 0:
            return
        cost_ns = min(SECOND, _COMMAND_NS << min(10, int(self._busy) // _BUSY))
        self.context.spend(cost_ns)
        self._late_ns += cost_ns
        if self._late_ns >= _LATE_NS:
            await self.settle()

    async def keep_pace(self) -> None:
        """Counts a command that takes no time of its own, and waits for the time that subshells have taken."""
        self._untimed += 1
        if self._untimed > _UNTIMED:
            await self.tick()
        if self._late_ns >= _LATE_NS:
            await self.settle()

    async def handle(self, size: int) -> None:
        """Takes time for a long text, so that a loop cannot fill the simulation with copies of it."""
        if size >= _SLOW:
            self._busy = min(self._busy + (size >> 10), 10 * _BUSY)
            await self.tick()

    async def visit_files(self, count: int = 1) -> None:
        """Takes time for many files, so that the cluster goes on while a command walks through folders."""
        self._visited += count
        if self._visited >= _FILES_AT_ONCE:
            self._visited = 0
            await self.pause(_LATE_NS)

    # -- scripts and commands

    async def _parsed(self, script: str, io: Io) -> None:
        try:
            tree = grammar.parse(script)
        except ShellSyntaxError as error:
            io.err(f"{self.name}: {error}\n")
            raise Abort(2) from None
        await execution.block(self, tree, io, last=self.depth == 0)

    async def include(self, script: str, io: Io) -> int:
        """Runs a script in this shell: ``eval``, a sourced file, a trap."""
        self.depth, kept, self.keeps_line = self.depth + 1, self.keeps_line, True
        try:
            await self._parsed(script, io)
        finally:
            self.depth, self.keeps_line = self.depth - 1, kept
        return self.status

    async def dispatch(self, words: list[str], io: Io, *, last: bool) -> int:
        """Runs a function, built-in command or program by its name. Raises NotFound."""
        self.enter(_CALL_FRAMES)
        try:
            return await self.context.tools.run(self, words, io, last=last)
        finally:
            self.enter(-_CALL_FRAMES)

    def has(self, name: str, *, alone: bool = False) -> bool:
        """Whether there is a command of this name; ``alone``: one that runs without a shell."""
        return self.context.tools.has(self, name, alone=alone)

    async def serve(self, words: list[str]) -> int:
        """Runs the image's own program: a server if it is the container's main program, otherwise a short command."""
        if self.context.become is not None:
            await self.settle()
            return await self.context.become(tuple(words))
        self.context.on_assumed(words[0])
        await self.pause(20 * MILLISECOND)
        return 0

    async def call(self, body: grammar.Redirected, words: list[str], io: Io) -> int:
        """Runs a function."""
        arguments, self.arguments, other_size = self.arguments, words[1:], self.other_size
        self.depth += 1
        self.other_size += size_of_words(arguments)
        self.calls.append((words[0], {}))
        try:
            await execution.redirected(self, body, io)
        except Return as end:
            self.status = end.code
        finally:
            self.arguments, self.other_size = arguments, other_size
            self.restore(self.calls.pop()[1])
            self.depth -= 1
        return self.status

    def rebind(self, old: Io, new: Io) -> None:
        """Commands that would use the old channels get the new ones."""
        pairs = [*((first, new if now is old else now) for first, now in self._rebound), (old, new)]
        self._rebound = pairs[:8] + pairs[8:][-8:]

    def rebound(self, io: Io) -> Io:
        return next((now for first, now in self._rebound if first is io), io)

    # -- other shells

    def copy(self) -> Shell:
        """A subshell: its changes do not affect this shell."""
        other = Shell(self.context, {})
        other.inherit(self)
        other.directory, other.depth, other.is_tested = self.directory, self.depth + 1, self.is_tested
        other.jobs, other.last_job, other.line = dict(self.jobs), self.last_job, self.line
        other.last_word, other.keeps_line, other.lines_before = self.last_word, self.keeps_line, self.lines_before
        other.pid, other.owner, other.command = self.pid, self.owner or self, self.command
        other._busy, other._frames, other._started_ns = self._busy, self._frames, self._started_ns
        other.other_size, other.shared_size, other.loops = self.other_size, self.shared_size, self.loops
        other._untimed = self._untimed
        return other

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

    def for_program(self, words: list[str]) -> Shell:
        """The shell of a program that this one starts. It gets only what is exported."""
        other = Shell(self.context, self.environment(), self.name)
        other.functions = {name: body for name, body in self.functions.items() if f"{name}()" in self.exported}
        other.exported |= self.exported
        other.directory, other.depth, other.is_main = self.directory, self.depth + 1, words == self.replaced_by
        other.pid = 1 if other.is_main else max(_FIRST_PID, self.pid + 1)
        other.channels, other._busy, other._frames = self.channels, self._busy, self._frames
        other.other_size, other.shared_size = self.size - other.size, self.shared_size
        return other

    def spend_with(self, other: Shell) -> None:
        """Takes over the status of a subshell, and the time that it still has to wait."""
        self.status, self._late_ns = other.status, self._late_ns + other._late_ns
        self._untimed = max(self._untimed, other._untimed)

    async def supervise(self, other: Shell, work: Awaitable[int]) -> int:
        """Waits for a nested shell, which receives this shell's signals meanwhile."""
        self._inner = other
        try:
            return await work
        finally:
            self._inner = None

    # -- for expansions and redirections

    @property
    def files(self) -> FileSystem:
        return self.context.files

    def path(self, path: str) -> str:
        own = f"/proc/{self.pid}/"
        return f"/proc/self/{path[len(own):]}" if self.pid > 1 and path.startswith(own) else super().path(path)

    def assume(self, words: list[str], io: Io) -> list[str]:
        if (context := self.context).image.described or not isinstance(self.files, ContainerFiles):
            return words
        say = (io if context.is_typed else context.first_io() or io).err
        is_probe = context.listen is None and not context.is_typed
        return assume_files(self.files, self.directory, words, " ".join(context.argv), say, is_probe=is_probe)

    def special(self, name: str) -> str | None:
        context = self.context
        if name == "RANDOM":
            return str(context.kernel.stream(f"shell/{context.hostname}").below(1 << 15))
        known: dict[str, object] = {
            **_PRESET, "?": self.status, "#": len(self.arguments), "!": self.last_job or None, "PWD": self.directory,
            "-": "".join(letter for letter, option in SET_OPTIONS.items() if option in self.options),
            "LINENO": self.line, "HOSTNAME": context.hostname, "_": self.last_word, "$": self.pid,
        }
        if self.dialect == "bash" and name not in known:
            if name in _ABSENT:
                raise ShellError(f"{name}: this variable is not simulated")
            known |= {
                "SECONDS": self.seconds + (context.kernel.now_ns + self._late_ns - self._started_ns) // SECOND,
                "EPOCHSECONDS": context.wall_ns() // SECOND, "UID": self.files.user.uid, "EUID": self.files.user.uid,
                "FUNCNAME": self.calls[-1][0] if self.calls else None, "BASH_SOURCE": self.name,
                "BASH_VERSION": f"{context.image.version_of('bash')}(1)-release", "OSTYPE": "linux-gnu",
                "HOSTTYPE": "x86_64", "MACHTYPE": MACHINE_TYPE, "BASH": "/bin/bash", "BASH_COMMAND": self.command,
                "EPOCHREALTIME": "{}.{:06}".format(*divmod(context.wall_ns() // 1000, 10**6)),
            }
        return None if known.get(name) is None else str(known[name])

    async def output_of(self, script: str, io: Io) -> str:
        if script.lstrip().startswith("<"):
            script = f"cat {script}"  # $(<FILE)
        kept, other = KeptOutput(), self.copy()
        other.enter(execution.BLOCK_FRAMES)
        other.keeps_line, other.aliases = True, self.running_aliases | self.aliases
        if self.dialect == "bash" and "inherit_errexit" not in self.options:
            other.options -= {"errexit"}
        io = io._replace(out=kept)
        await execution.to_end(other, partial(other._parsed, script, io), io)
        self.spend_with(other)
        return kept.text

    async def device(self, path: str) -> LineInput | Write | None:
        if path in ("/proc/1/fd/1", "/proc/1/fd/2") and (first := self.context.first_io()) is not None:
            return first.out if path.endswith("1") else first.err
        if self.context.reach is not None and not await self.context.reach(path):
            raise OSError(IO_ERROR)
        return await self.context.tools.open_device(self, path)
