"""One terminal session: its prompt, the typed lines, and the shell that runs them.

Sessions are part of the simulation, and a replay repeats them. One line runs at a time. Lines that are typed meanwhile
wait, or are read by the running command.
"""

from __future__ import annotations

import re
import types
from collections.abc import Callable, Generator, Mapping
from contextlib import suppress
from typing import Any, Literal, Protocol

from orrery.kernel import SECOND, Kernel, Queue, RpcError, Task, TimeoutExpired, localized
from orrery.terminal.carried_session import MAX_HISTORY, MAX_SHELLS, CarriedSession, CarriedShell
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState, TerminalServices, Tool
from orrery.terminal.downloads import DownloadLink
from orrery.terminal.files import HOME, ReadableFiles, SessionFiles
from orrery.terminal.notices import Notices
from orrery.terminal.surroundings import HostSurroundings, TypedInput
from orrery.terminal.typed_command import TypedCommand
from orrery.userland.shell.conversation import is_complete
from orrery.userland.shell.editing import EditorLink, EditorMessage
from orrery.userland.shell.execution import block
from orrery.userland.shell.flow import KILLED, SIGINT_CODE, Abort, Break, Closed, Return, ShellExit
from orrery.userland.shell.grammar import MAX_SCRIPT, Block, parse
from orrery.userland.shell.inputs import Interrupted, Io, ScreenUse, TerminalOutput
from orrery.userland.shell.interpreter import Shell
from orrery.userland.shell.tokens import Lexer, ShellSyntaxError
from orrery.userland.system.memory import MAX_HELD, OutOfMemory, check_size

MAX_TYPED = 200
ASKING_NS = 3 * SECOND
BUG = 70
DISCONNECTED = 255  # the status of ssh
_BASHRC = "[ ! -f ~/.bashrc ] || . ~/.bashrc"

PromptKind = Literal["ready", "more", "reading", "busy"]

_ON_CLIENT = localized("you are already on the client. To go to another host: ssh cp-1")
_TOO_NESTED = localized("too many nested shells: type exit to leave one")
_NOT_ON_HOST = localized(
    "{host} is not running at this point, so the terminal is on {other}", host="{host}", other="{other}",
)
_OUT_OF_MEMORY = localized(
    "Killed: out of memory. In this terminal, a command is limited to {size} MiB and about 40 nested calls. Check for "
    "an infinite loop or recursion.",
    size=MAX_HELD >> 20,
)


class _Disconnected(Interrupted):
    """The host of the running line has gone down."""


class SessionObserver(Protocol):
    """Gets the output of a session. A replay has none."""

    def on_output(self, text: str) -> object: ...

    def on_prompt(self, kind: PromptKind, text: str) -> object: ...


class TerminalSession:
    """``show_editor``: None unless a person has opened it in the page. Only such a session reads ~/.bashrc."""

    def __init__(
        self, number: int, services: TerminalServices, tools: dict[str, Tool], host: str,
        home: Mapping[str, str | None], show_editor: Callable[[EditorMessage], object] | None = None,
        downloads: DownloadLink | None = None,
    ) -> None:
        self.number = number
        self.observer: SessionObserver | None = None
        self._kernel: Kernel = services.kernel
        self.editor = EditorLink(self._kernel, show_editor) if show_editor is not None else None
        self.downloads = downloads
        self.notices = Notices()
        self._reads_bashrc = show_editor is not None  # before its first line, so that a paused run has a prompt
        files = SessionFiles(services.config, services.kernel.hosts[host], home, services.pods)
        self.settings = ShellState(services, files, {}, [], commands=tools)
        self._hosts = HostSurroundings(self.settings, self, self._converse)
        self._hosts.memory.on_exhausted = self._exhausted
        environment = self._hosts.login_environment()
        self._shells = [Shell(self._hosts.context(files.host), environment, "-bash")]  # the last gets the typed lines
        self.shell.options = frozenset({"expand_aliases"})
        self._screen = TerminalOutput(self._print, self.settings.columns, self._show_screen)
        self._io = Io(self._screen, self._screen, TypedInput(self))
        self._pending = ""  # lines of an unfinished command
        self._typed: Queue[str | None] = Queue(self._kernel)
        self._driver: Task | None = None
        self._begun = ""  # the output since the last line feed: the prompt of a command that reads
        self.kind: PromptKind = "ready"
        self.on_interrupt: Callable[[], bool] | None = None
        self.on_command: Callable[[TypedCommand], object] = lambda command: None
        self.on_screen: Callable[[ScreenUse, str], object] | None = None  # without it, such text is printed
        self.on_finished: Callable[[], object] | None = None  # with it, the session is over after its first command

    @property
    def is_single_use(self) -> bool:
        return self.on_finished is not None

    @property
    def command(self) -> TypedCommand | None:
        """The one that is running."""
        return self._hosts.command

    @property
    def shell(self) -> Shell:
        return self._shells[-1]

    @property
    def is_orphan(self) -> bool:
        """Whether a replay has opened it, and nothing needs it."""
        is_needed = self.is_single_use or (self.command is not None and self.command.must_finish)
        return self.observer is None and not is_needed

    @property
    def state(self) -> ShellState:
        return self._hosts.state(self.shell)

    # -- from the keyboard

    def take_line(self, text: str) -> None:
        self._begun, self._screen.columns = "", self.settings.columns
        if self._driver is None:
            self._begin(text)
            return
        if len(self._typed) < MAX_TYPED:
            self._typed.put(text)
        else:
            self._print(f"-bash: {MAX_TYPED} lines are already waiting; this one was dropped\n")
        if self.kind == "reading":
            if self.command is not None and self.command.output[-1:] not in ("", "\n"):
                self.command.note_output("\n")  # Enter has ended the line of its prompt
            self._prompt("busy")

    def interrupt(self) -> None:
        """Ctrl-C: cancels the running commands, and drops unfinished lines."""
        self._drop_typed()
        if self._driver is None:
            self._prompt("ready")
        elif self.on_interrupt is not None and self.on_interrupt():
            self.tell_prompt()
        else:
            self._driver.interrupt(Interrupted())

    def _drop_typed(self) -> None:
        self._pending = self._begun = ""
        while len(self._typed):
            self._typed.get_nowait()

    def end_of_input(self) -> None:
        """Ctrl-D on an empty line."""
        self._begun = ""
        if self._driver is not None:
            self._typed.put(None)
        elif self._pending:
            self._print("syntax error: unexpected end of file\n")
            self._pending = ""
            self._prompt("ready")
        else:
            self._begin("exit")

    def end(self) -> None:
        """The session was closed: stops the running commands."""
        self.observer = self.on_screen = None
        self._end_command(SIGINT_CODE)
        for host in self._kernel.hosts.values():
            if self._disconnect in host.on_crash:
                host.on_crash.remove(self._disconnect)
        for task in (*self._hosts.running, *self._hosts.jobs, *filter(None, [self._driver])):
            task.kill()

    def prompt_text(self) -> str:
        directory = self.shell.directory
        short = "~" + directory[len(HOME) :] if directory == HOME or directory.startswith(HOME + "/") else directory
        return f"root@{self.shell.context.hostname}:{short}# "

    # -- running

    def _begin(self, text: str) -> None:
        whole, self._pending = self._pending + text, ""
        if len(whole) < MAX_SCRIPT and not is_complete(f"{whole}\n"):
            self._pending = f"{whole}\n"
        elif whole.strip():
            self.settings.history.append(whole)
            del self.settings.history[:-MAX_HISTORY]
            is_of_person = self.editor is not None or self.is_single_use
            self._hosts.command = TypedCommand(self.number, whole, is_of_person=is_of_person)
            self.on_command(self._hosts.command)
            self._driver = self._kernel.start_task(self._start(whole), f"terminal {self.number}", None, self._ended)
        self._prompt("busy" if self._driver is not None else "more" if self._pending else "ready")

    @types.coroutine
    def _start(self, text: str) -> Generator[Any]:
        """A generator, because a run may end between a line and its first step: Python would then warn about a
        coroutine that was never awaited."""
        drive: Any = self._drive(text)
        yield from drive

    async def _drive(self, text: str) -> None:
        """Each command runs in the shell that the one before it has left: after `ssh`, on another host."""
        if any(re.match(r"!(!|\$$|-?\d+$)", token.text) for token in Lexer(f"{text}\n").tokens()):
            raise ShellSyntaxError("!!, !$ and !1 work only in the first line of a command that is typed at the prompt")
        if self._reads_bashrc:
            self._reads_bashrc = False
            self.shell.attend()
            self.shell.is_interactive = True
            with suppress(ShellExit, Return, Break):
                await self.shell.include(_BASHRC, self._io)
        for chain in parse(f"{text}\n").chains:
            shell, before, count = self.shell, self.shell.copy(), len(self._shells)
            shell.attend()
            shell.is_interactive, shell.lines_before = True, len(self.settings.history) - 1
            try:
                await block(shell, Block((chain,)), self._io)
                check_size(2 * shell.size)  # the next command needs room too
            except (Return, Break, Closed):
                pass
            except (OutOfMemory, RecursionError):
                shell.inherit(before)
                raise
            except Abort:
                raise
            except ShellExit as end:
                if shell is self.shell:  # else it was `exec bash`
                    self._leave(end.code)
            if len(self._shells) > count:
                await self.shell.include(_BASHRC, self._io)
        await self.shell.settle()
        self._ended()

    def _ended(self, task: Task | None = None, error: BaseException | None = None) -> None:
        """Says what has ended the line early, and continues with the next one."""
        if isinstance(error, _Disconnected):
            self.shell.status = DISCONNECTED
        elif isinstance(error, Abort | Interrupted):
            self.shell.status = error.code if isinstance(error, Abort) else SIGINT_CODE
        elif isinstance(error, OutOfMemory | RecursionError):
            self._fail(KILLED, self.settings.translated(_OUT_OF_MEMORY))
        elif isinstance(error, ShellSyntaxError):
            self._fail(2, f"-bash: {error}")
        elif error is not None:
            self._fail(BUG, f"-bash: unexpected error in the simulator: {type(error).__name__}: {error}")
        for place, notice in self.notices.take():
            self._print("\n" * bool(self._begun) + f"[orrery] {place}: {self.settings.translated(notice)}\n")
        self._end_command(self.shell.status)
        self._driver = None
        if self.on_finished is not None:
            self.on_finished()
        while len(self._typed) and self._driver is None:  # typed ahead
            if (line := self._typed.get_nowait()) is not None:
                self._print(self.prompt_text() + line + "\n")
                self._begin(line)
        if self._driver is None:
            self._prompt("more" if self._pending else "ready")

    def _end_command(self, status: int) -> None:
        command, self._hosts.command = self._hosts.command, None
        if command is not None:
            command.end(status)

    def _fail(self, status: int, message: str) -> None:
        self.shell.status = status
        self._print(f"{message}\n")

    def _exhausted(self, reason: str) -> None:
        """A job or a part of a pipeline that has grown too much ends the line and all jobs."""
        for job in self._hosts.jobs:
            job.kill()
        if self._driver is not None:
            self._driver.interrupt(OutOfMemory())
        else:
            self._fail(KILLED, self.settings.translated(_OUT_OF_MEMORY))

    def _converse(self, shell: Shell, io: Io) -> bool:
        """A new shell that would read the keyboard gets the next lines, until its `exit`."""
        if io.stdin is not self._io.stdin:
            return False
        if len(self._shells) >= MAX_SHELLS:
            self._print(f"-bash: {self.settings.translated(_TOO_NESTED)}\n")
            raise Abort(1)
        opened = Shell(shell.context, {})
        opened.inherit(self.shell)
        opened.variables |= shell.environment()
        opened.exported |= shell.exported
        opened.directory, opened.status = shell.directory, 0
        self._open_shell(opened)
        return True

    def _open_shell(self, shell: Shell) -> None:
        self._shells.append(shell)
        for each in self._shells:
            if self._disconnect not in (told := self._kernel.hosts[each.context.hostname].on_crash):
                told.append(self._disconnect)

    def carried(self) -> CarriedSession:
        shells = [CarriedShell.of(shell) for shell in self._shells]
        return CarriedSession.model_construct(shells=shells, history=self.settings.history)

    def continue_as(self, carried: CarriedSession) -> None:
        """Gives a new session the shells and the history of one in another run."""
        if self._driver is not None or self.settings.history:
            return
        self.settings.history[:] = carried.history
        for at, each in enumerate(carried.shells):
            host = self._kernel.hosts.get(each.host)
            if host is None or not host.up:
                text = self.settings.translated(_NOT_ON_HOST)
                self._print(text.format(host=each.host[:80], other=self.shell.context.hostname) + "\n")
                break
            shell = Shell(self._hosts.enter(host), {}, "-bash")
            shell.options = self.shell.options
            each.give_to(shell)
            if at == 0:
                self._shells.clear()
            self._open_shell(shell)
        self._prompt("ready")

    def _disconnect(self, host: str) -> None:
        """A host goes down: ends the shells on it and those opened from them. The first shell stays, like a console."""
        names = [shell.context.hostname for shell in self._shells]
        if host not in names or len(names) == 1:
            return
        del self._shells[max(1, names.index(host)):]
        self._drop_typed()
        self._print(f"Connection to {host} closed by remote host.\nConnection to {host} closed.\n")
        self.shell.status = DISCONNECTED
        if self._driver is None:
            self._prompt("ready")
        else:
            self._driver.interrupt(_Disconnected())

    def _leave(self, status: int) -> None:
        """Returns to the shell that has opened this one; from the first, to the client."""
        shell, client = self.shell, self._kernel.hosts[self.settings.services.config.client.name]
        host = shell.context.hostname
        if len(self._shells) > 1:
            self._shells.pop()
        elif host == client.name:
            self._print(f"{self.settings.translated(_ON_CLIENT)}\n")
            return
        else:
            shell.context, shell.directory = self._hosts.context(client), HOME
        self.shell.status = status
        self._print("exit\n" if host == self.shell.context.hostname else f"logout\nConnection to {host} closed.\n")

    def ask(self, words: list[str], answer: Callable[[list[str]], object]) -> None:
        """Lets the tool complete the last word. `answer` gets the completions."""
        state = self.state
        tool = state.commands.get(words[0])
        if tool is None or tool.ask is None:
            answer([])
            return
        ask = tool.ask
        try:
            process = state.services.shell_on(self._hosts.host_of(self.shell, words[0]))
        except OSError:
            answer([])
            return
        silent: Callable[[str], object] = len
        invocation = Invocation((), process, silent, silent, files=ReadableFiles(state.files), is_terminal=False)

        async def work() -> None:
            found: list[str] = []
            try:
                with process.timeout(ASKING_NS):
                    found = await ask(state, invocation, words[1:])
            except (RpcError, TimeoutExpired):
                pass
            finally:
                answer(found)

        def failed(task: Task, error: BaseException) -> None:
            self._print(f"\n{words[0]}: {type(error).__name__}: {error}\n")

        self._kernel.start_task(work(), f"complete {words[0]}", process, failed)

    # -- output

    def show(self, text: str) -> None:
        self._print(text)

    def _show_screen(self, use: ScreenUse, text: str) -> None:
        if self.on_screen is None or self._driver is None:
            self._print(text)
        else:
            self._note_output(text)
            self.on_screen(use, text)

    def _note_output(self, text: str) -> None:
        self.notices.note_output(text)
        if self._hosts.command is not None:
            self._hosts.command.note_output(text)

    def _print(self, text: str) -> None:
        self._note_output(text)
        begun = (self._begun + text).rpartition("\n")[2]
        self._begun = begun[len(begun) - len(begun) % self._screen.columns :]  # its last row on the screen
        if self.observer is not None:
            self.observer.on_output(text)
        if self.kind == "reading":
            self.tell_prompt()

    def _prompt(self, kind: PromptKind) -> None:
        self.kind = kind
        if self.observer is not None:
            texts = {"ready": self.prompt_text(), "more": "> ", "reading": self._begun}
            self.observer.on_prompt(kind, texts.get(kind, ""))

    async def next_typed(self) -> str | None:
        """The next line that is typed for the running command; None at the end of the input."""
        if self.is_single_use:
            return None
        if not len(self._typed):
            self._prompt("reading")
        try:
            return await self._typed.get()
        finally:
            if self._driver is not None:
                self._prompt("busy")

    def tell_prompt(self) -> None:
        """Sends the current prompt to the observer."""
        self._prompt(self.kind)
