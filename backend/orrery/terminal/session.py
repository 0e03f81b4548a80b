"""One terminal session: its prompt, the typed lines, and the commands that they run.

Sessions are part of the simulation, and a replay repeats them. One line runs at a time. Lines that are typed meanwhile
wait, or are read by the running command.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Literal, Protocol

from orrery.kernel import SECOND, Kernel, Queue, RpcError, Task, TimeoutExpired
from orrery.terminal import expand, grammar
from orrery.terminal.command import InputStream, Invocation
from orrery.terminal.context import Language, ShellState, TerminalServices, Tool
from orrery.terminal.files import HOME, ReadableFiles, SessionFiles
from orrery.terminal.grammar import Command, CommandPipeline, NeedsScript, Piece, Refused, Unfinished
from orrery.terminal.launching import INTERRUPTED, KILLED, NOT_FOUND, RunningCommand, launch, process_of
from orrery.terminal.pipes import CommandPipe, FileWriter, TextInput, TypedInput
from orrery.terminal.scripts import UNLISTED
from orrery.userland.shell.conversation import is_complete
from orrery.userland.system.memory import OutOfMemory

MAX_TYPED = 200
MAX_TEXT = 64 << 10
MAX_HISTORY = 500
ASKING_NS = 3 * SECOND

PromptKind = Literal["ready", "more", "reading", "busy"]


class SessionObserver(Protocol):
    """Gets the output of a session. A replay has none."""

    def on_output(self, text: str) -> object: ...

    def on_prompt(self, kind: PromptKind, text: str) -> object: ...


class TerminalSession:
    def __init__(
        self, number: int, services: TerminalServices, tools: dict[str, Tool], host: str, home: dict[str, str]
    ) -> None:
        self.number = number
        self.observer: SessionObserver | None = None
        self._services = services
        self._kernel: Kernel = services.kernel
        self._tools = tools
        self.columns = 120
        files = SessionFiles(services.config, services.kernel.hosts[host], home, services.pods)
        self.shell = ShellState(services, files, {}, [], commands=tools)
        self.shell.variables.update({"HOME": HOME, "USER": "root", "PWD": HOME})
        urls = services.config.external_etcd_urls
        if urls:  # set the endpoints, as operators of an external etcd do
            self.shell.variables["ETCDCTL_ENDPOINTS"] = ",".join(urls)
        self.shell.clear = lambda: self._print("\x1b[H\x1b[2J\x1b[3J")
        self._pending = ""  # lines of an unfinished command
        self._typed: Queue[str | None] = Queue(self._kernel)
        self._driver: Task | None = None
        self._stages: list[RunningCommand] = []
        self._interrupted = False
        self._begun = ""  # the output since the last line feed: the prompt of a command that reads
        self.kind: PromptKind = "ready"
        self.on_interrupt: Callable[[], bool] | None = None

    # -- from the keyboard

    def take_line(self, text: str) -> None:
        self._begun = ""
        if self._driver is not None:
            if len(self._typed) < MAX_TYPED:
                self._typed.put(text)
            if self.kind == "reading":
                self._prompt("busy")
        else:
            self._begin(text)

    def interrupt(self) -> None:
        """Ctrl-C: cancels the running commands, and drops unfinished lines."""
        self._pending = self._begun = ""
        while len(self._typed):
            self._typed.get_nowait()
        if self._driver is None:
            self._prompt("ready")
            return
        if self.on_interrupt is not None and self.on_interrupt():
            self.tell_prompt()
            return
        again, self._interrupted = self._interrupted, True
        for stage in self._stages:
            if again:
                stage.task.kill()
            else:
                stage.task.cancel()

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
        self.observer = None
        if self._driver is not None:
            self._driver.kill()
        for stage in self._stages:
            stage.task.kill()

    def prompt_text(self) -> str:
        host, directory = self.shell.host, self.shell.files.directory
        short = "~" + directory[len(HOME) :] if directory == HOME or directory.startswith(HOME + "/") else directory
        return f"root@{host.name}:{short}# "

    # -- running

    def _begin(self, text: str) -> None:
        whole = self._pending + text
        if len(whole) > MAX_TEXT:
            self._pending = ""
            self._print("the text is too long\n")
            self._prompt("ready")
            return
        try:
            pipelines = _parse(whole)
        except Unfinished:
            self._pending = whole + "\n"
            self._prompt("more")
            return
        except Refused as error:
            self._print(f"-sh: {error}\n")
            pipelines = []
        self._pending = ""
        if whole.strip():
            self.shell.history.append(whole)
            del self.shell.history[:-MAX_HISTORY]
        if not pipelines:
            self._prompt("ready")
            return
        self._interrupted = False
        self._prompt("busy")
        self._driver = self._kernel.start_task(self._drive(pipelines), f"terminal {self.number}", None, self._failed)

    def _failed(self, task: Task, error: BaseException) -> None:
        """An error in the shell itself: prints it, and continues with the next prompt."""
        self._print(f"-sh: unexpected error in the simulator: {type(error).__name__}: {error}\n")
        self._driver = None
        self._prompt("ready")

    async def _drive(self, pipelines: list[CommandPipeline]) -> None:
        code = 0
        for pipeline in pipelines:
            if self._interrupted or (pipeline.joint == "&&" and code) or (pipeline.joint == "||" and not code):
                if self._interrupted:
                    break
                continue
            code = await self._run(pipeline.commands)
            self.shell.variables["?"] = str(code)
            self._move()
        self._driver = None
        self._stages = []
        while len(self._typed) and self._driver is None:  # typed ahead
            line = self._typed.get_nowait()
            if line is not None:
                self._print(self.prompt_text() + line + "\n")
                self._begin(line)
        if self._driver is None:
            self._prompt("more" if self._pending else "ready")

    async def _run(self, commands: list[Command]) -> int:
        """Runs the commands of one pipeline in parallel; returns the exit code of the last one."""
        self._stages = []
        before: CommandPipe | None = None
        last: RunningCommand | int = 0
        for number, command in enumerate(commands):
            after = CommandPipe(self._kernel) if number + 1 < len(commands) else None
            try:
                last = self._start(command, expand.words(command.words, self.shell), before, after)
            except (OSError, ValueError) as error:
                self._print(f"-sh: {error}\n")
                last = 1
            except OutOfMemory:
                self._print(self.shell.out_of_memory())
                last = KILLED
            if isinstance(last, RunningCommand):
                self._stages.append(last)
            else:
                if before is not None:
                    before.abandon()
                if after is not None:
                    after.close()
            before = after
        for stage in self._stages:
            await stage.task.finished.wait()
            if not stage.process.host.up:
                self._print(f"Connection to {stage.process.host.name} closed by remote host.\n")
            elif stage.is_exhausted:
                self._print(self.shell.out_of_memory())
            elif stage.code == KILLED and not self._interrupted:
                self._print("Killed\n")
        if self._interrupted:
            return INTERRUPTED
        return last.code if isinstance(last, RunningCommand) else last

    def _start(
        self, command: Command, words: list[str], before: CommandPipe | None, after: CommandPipe | None
    ) -> RunningCommand | int:
        """Starts one command, or returns the exit code if there is nothing to start. Raises OSError or ValueError."""
        shell = self.shell
        while words and (assigned := expand.assignment(words[0])) is not None and command.words[0][0].quote == "":
            if len(words) == 1:
                shell.remember(shell.variables, *assigned)
            words = words[1:]
        if not words and not command.redirections:
            return 0
        if words and words[0] in shell.aliases:
            words = [*grammar.split_words(f"{shell.aliases[words[0]]} ")[0], *words[1:]]
        name = words[0] if words else "true"
        bare = name.rpartition("/")[2]
        tool = self._tools.get(bare) or UNLISTED.get(bare)
        if tool is None:
            known = "kubectl, etcdctl, journalctl, tcpdump, tail, grep, cat, ls"
            self._print(f"-sh: {name}: command not found ({known} … : help)\n")
            return NOT_FOUND
        process = process_of(shell, tool)
        stdin, outputs, errors, writers = self._connect(command, before, after)
        if stdin is None and tool.reads_terminal:
            stdin = TypedInput(self.next_typed)
        invocation = Invocation(
            arguments=tuple(words[1:]),
            process=process,
            stdout=outputs,
            stderr=errors,
            stdin=stdin,
            columns=self.columns,
            is_terminal=after is None and not writers,
            files=ReadableFiles(shell.files),
            keyboard=self,
        )

        def ended() -> None:
            for writer in writers:
                writer.close()
            if after is not None:
                after.close()
            if before is not None:
                before.abandon()

        stage = launch(shell, name, tool, invocation, ended)
        if after is not None:
            after.on_broken = stage.task.cancel
        return stage

    def ask(self, words: list[str], answer: Callable[[list[str]], object]) -> None:
        """Lets the tool complete the last word. `answer` gets the completions."""
        tool = self._tools.get(words[0])
        if tool is None or tool.ask is None:
            answer([])
            return
        ask, shell = tool.ask, self.shell
        try:
            process = process_of(shell, tool)
        except OSError:
            answer([])
            return
        silent: Callable[[str], object] = len
        invocation = Invocation((), process, silent, silent, files=ReadableFiles(shell.files), is_terminal=False)

        async def work() -> None:
            found: list[str] = []
            try:
                with process.timeout(ASKING_NS):
                    found = await ask(shell, invocation, words[1:])
            except (RpcError, TimeoutExpired):
                pass
            finally:
                answer(found)

        def failed(task: Task, error: BaseException) -> None:
            self._print(f"\n{words[0]}: {type(error).__name__}: {error}\n")

        self._kernel.start_task(work(), f"complete {words[0]}", process, failed)

    def _connect(
        self, command: Command, before: CommandPipe | None, after: CommandPipe | None
    ) -> tuple[InputStream | None, Callable[[str], object], Callable[[str], object], list[FileWriter]]:
        """Standard input, output and error of a command, and the files to close after it."""
        files = self.shell.files
        stdin: InputStream | None = before
        stdout: Callable[[str], object] = self._print if after is None else after.write
        stderr: Callable[[str], object] = self._print
        writers: list[FileWriter] = []
        for redirection in command.redirections:
            if redirection.operator == "<<":
                text = redirection.text
                stdin = TextInput(grammar.substitute(text, self.shell.variables) if redirection.expand else text)
                continue
            if redirection.operator == "2>&1":
                stderr = stdout
                continue
            if redirection.operator == ">&2":
                stdout = stderr
                continue
            (path,) = expand.words([redirection.target], self.shell) or ("",)
            if redirection.operator == "<":
                if (content := files.text(path)) is None:
                    raise OSError(f"{path}: No such file or directory")
                stdin = TextInput(content)
                continue
            try:
                writer = FileWriter(files, path, append=redirection.operator == ">>")
            except OSError as error:
                raise OSError(f"{path}: {error}") from None
            writers.append(writer)
            if redirection.operator in ("2>", "&>"):
                stderr = writer.write
            if redirection.operator != "2>":
                stdout = writer.write
        return stdin, stdout, stderr, writers

    def _move(self) -> None:
        """Switches to the host that `ssh` or `exit` has chosen."""
        shell = self.shell
        wanted, shell.next_host = shell.next_host, None
        if wanted is not None:
            shell.files.host = self._kernel.hosts[wanted]
        if wanted is not None and shell.files.directory != HOME:
            shell.files.directory = HOME

    # -- output

    def _print(self, text: str) -> None:
        begun = (self._begun + text).rpartition("\n")[2]
        self._begun = begun[len(begun) - len(begun) % self.columns :]  # its last row on the screen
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
        if not len(self._typed):
            self._prompt("reading")
        try:
            return await self._typed.get()
        finally:
            self._prompt("busy")

    def tell_prompt(self) -> None:
        """Sends the current prompt to the observer."""
        self._prompt(self.kind)

    def set_language(self, language: Language) -> None:
        self.shell.language = language


def _parse(text: str) -> list[CommandPipeline]:
    """The pipelines of a line. One with loops or the like is a script: a single `eval`. Raises Unfinished, Refused."""
    try:
        return grammar.parse(text)
    except NeedsScript:
        if not is_complete(text):
            raise Unfinished from None
        return [CommandPipeline(";", [Command([(Piece("eval", ""),), (Piece(text, "'"),)])])]
