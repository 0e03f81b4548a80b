"""All terminal sessions of a run. Typed lines go through the kernel's inbox, so they are recorded and replayed.

The shell on a host is a simulated process ("cp-1/shell"), started when it is first used. On the client it is the
"kubectl" process that every cluster has. `kubectl` always runs on the client, which has the credentials.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any

from orrery.cluster import Cluster
from orrery.kernel import Host, Process, TraceEvent, localized
from orrery.kernel.faults import find_host
from orrery.records.locks import OPEN, Lock
from orrery.terminal import programs
from orrery.terminal.carried_session import MAX_CARRIED, CarriedSession
from orrery.terminal.commands import COMMANDS
from orrery.terminal.completion import MAX_ITEMS, Completion, complete, words_to_ask
from orrery.terminal.context import SHELL, ShellState, TerminalServices
from orrery.terminal.downloads import MAX_DOWNLOAD, OK, DownloadLink
from orrery.terminal.examples import HOME_FILES
from orrery.terminal.files import HOME, SessionFiles
from orrery.terminal.history_expansion import expanded
from orrery.terminal.journal import HostJournals
from orrery.terminal.machine_files import home_folder
from orrery.terminal.session import SessionObserver, TerminalSession
from orrery.terminal.surroundings import HostSurroundings
from orrery.terminal.tools import copying
from orrery.terminal.typed_command import TypedCommand
from orrery.userland.files.interface import FileSystem
from orrery.userland.shell.context import Tool
from orrery.userland.shell.editing import MAX_EDITED, SAVED, EditorMessage
from orrery.userland.shell.inputs import Io, ScreenUse
from orrery.userland.shell.interpreter import Shell

MAX_SESSIONS = 32
MAX_SINGLE_USE = 16
SINGLE_USE_COLUMNS = 120
MAX_LINE = 16 << 10
MAX_NAME = 4096
CLIENT_PROCESS = "kubectl"


class Terminal:
    """Created before the cluster boots, so that the journals are complete."""

    def __init__(self, cluster: Cluster) -> None:
        kernel, config = cluster.kernel, cluster.config
        self._kernel = kernel
        self._config = config
        programs.install(kernel, config)
        self._services = TerminalServices(kernel, config, cluster.pods, HostJournals(kernel), self._shell_on)
        cluster.pods.login = self._login
        self.upgraded = self._services.upgraded
        self._sessions: dict[int, TerminalSession] = {}
        self._home = home_folder(HOME_FILES)
        self._editors: dict[int, Callable[[EditorMessage], object]] = {}  # of the pages, by session
        self.on_saved: list[Callable[[str, bool], object]] = []  # the command; whether its file is temporary
        self.on_command: list[Callable[[TypedCommand], object]] = []  # when one begins
        self.on_run_once: list[Callable[[TypedCommand, Mapping[str, str]], object]] = []  # the same, with its origin
        self.in_exam = False  # recorded with each new session, so that a replay refuses the same commands
        self._count = 0
        self._questions = 0
        self._answers: dict[int, Callable[[list[str]], object]] = {}
        for kind, handler in {
            "terminal-open": self._open,
            "terminal-line": self._line,
            "terminal-interrupt": self._interrupt,
            "terminal-end-of-input": self._end_of_input,
            "terminal-save": self._to_editor,
            "terminal-quit-editor": self._to_editor,
            "terminal-download": self._downloaded,
            "terminal-continue": self._continue,
            "terminal-close": self._close,
            "terminal-complete": self._complete,
        }.items():
            kernel.inbox.handle(kind, handler)
        self._services.journal.on_notice = self._notify

    def lock_by(self, closed: Callable[[], Lock]) -> None:
        """Refuses commands whose lock is closed. `closed` must depend only on the run, so that a replay is the same."""
        self._services.closed = closed

    # -- from outside

    def open(
        self, observer: SessionObserver, *, language: str = "en", host: str = "", shares_home: bool = False,
        editor: Callable[[EditorMessage], object] | None = None, keeps_others: bool = False, downloads: bool = False,
        on_screen: Callable[[ScreenUse, str], object] | None = None,
    ) -> int:
        """Opens a session; returns its number. Raises ValueError if there are too many, or the host does not exist.

        `host`: by default the first control plane that is up, or else the client.
        `shares_home`: it has the run's home folder and the alias k, not a new folder that ends with it. `editor`: a
        page's, which gets the messages of `orrery.userland.shell.editing`; with `downloads` also those of
        `orrery.terminal.downloads`, which it must answer.
        `keeps_others`: sessions that a replay has opened go on with their commands, while there is room.
        `on_screen` gets the text of less and watch, in the place of the observer."""
        if not keeps_others or len(self._sessions) >= MAX_SESSIONS:
            for orphan in [number for number, session in self._sessions.items() if session.is_orphan]:
                self.close(orphan)
        number = self._count + 1
        features = {"shares_home": shares_home, "editor": editor, "downloads": downloads, "in_exam": self.in_exam}
        has = {name: True for name, given in features.items() if given}
        self._kernel.inbox.take("terminal-open", {"session": number, "language": language, "host": host, **has})
        if editor is not None:
            self._editors[number] = editor
        session = self._sessions[number]
        session.observer, session.on_screen = observer, on_screen
        session.tell_prompt()
        return number

    def type(self, session: int, text: str, *, columns: int, language: str) -> str:
        """Takes a typed line, without its line feed. Returns it after history expansion."""
        found = self._sessions.get(session)
        if found is not None and found.observer is not None and found.kind == "ready" and "!" in text[:MAX_LINE]:
            try:
                typed, text = text, expanded(text, found.settings.history)
            except ValueError as error:
                found.observer.on_output(f"{error}\n")
                found.tell_prompt()
                return text
            if text != typed:
                found.observer.on_output(f"{text[:MAX_LINE]}\n")
        if len(text) > MAX_LINE:
            raise ValueError("the line is too long")
        payload = {"session": session, "text": text, "columns": min(max(columns, 20), 500), "language": language}
        self._kernel.inbox.take("terminal-line", payload)
        return text

    def run_once(self, line: str, *, language: str = "en", origin: Mapping[str, str] | None = None) -> TypedCommand:
        """Runs one complete command on the client, in a session that ends with it. `origin` is recorded for the
        listeners in `on_run_once`. Raises ValueError."""
        if len(line) > MAX_LINE:
            raise ValueError("the line is too long")
        if sum(session.is_single_use for session in self._sessions.values()) >= MAX_SINGLE_USE:
            raise ValueError(localized(
                "{count} commands are still running: let the clock run until one finishes, or stop one",
                count=MAX_SINGLE_USE,
            ))
        number, host = self._count + 1, self._config.client.name
        payload = {"session": number, "language": language, "host": host, "once": True, "origin": origin or {}}
        self._kernel.inbox.take("terminal-open", payload)
        session = self._sessions[number]
        try:
            self.type(number, line, columns=SINGLE_USE_COLUMNS, language=language)
        except ValueError:
            self.close(number)
            raise
        assert session.command is not None
        return session.command

    def carried(self, session: int) -> str:
        """The state of a session, for `continue_as`; "" if it has ended or is too large."""
        found = self._sessions.get(session)
        return found.carried().as_text() if found is not None else ""

    def continue_as(self, session: int, carried: str) -> None:
        """Gives a new session the state of one in another run. Raises ValueError."""
        if len(carried) > MAX_CARRIED:
            raise ValueError("the state of the earlier terminal is too large")
        state = CarriedSession.model_validate_json(carried).model_dump()
        self._kernel.inbox.take("terminal-continue", {"session": session, "state": state})

    def save(self, session: int, name: str, text: str) -> None:
        """Takes the text that the editor saves under a name. Raises ValueError."""
        if len(text) > MAX_EDITED or not 0 < len(name) <= MAX_NAME:
            raise ValueError(f"the editor saves at most {MAX_EDITED >> 10} KiB, and needs a file name")
        self._kernel.inbox.take("terminal-save", {"session": session, "name": name, "text": text})

    def quit_editor(self, session: int, *, failed: bool = False) -> None:
        self._kernel.inbox.take("terminal-quit-editor", {"session": session, "code": int(failed)})

    def give_download(self, session: int, number: int, status: int, text: str) -> None:
        """Takes the page's answer to the request for a file. Raises ValueError."""
        if len(text.encode(errors="replace")) > MAX_DOWNLOAD or not (status in (0, OK) or 400 <= status < 600):
            raise ValueError(
                f"a file can be at most {MAX_DOWNLOAD >> 10} KiB, and its status must be 200, an error status, or 0"
            )
        payload = {"session": session, "id": number, "status": status, "downloaded": text}
        self._kernel.inbox.take("terminal-download", payload)

    def edited_text(self, session: int) -> str:
        """What the session's editor has opened; "" if it is closed."""
        found = self._sessions.get(session)
        return found.editor.text if found is not None and found.editor is not None else ""

    def home_file(self, name: str) -> str:
        """The text of a file in the run's home folder; "" if there is none."""
        return self._home.get(f"{HOME}/{name}") or ""

    def observe(self, session: int, observer: SessionObserver) -> bool:
        """Gives a session another observer. Returns False if it has ended."""
        if session in self._sessions:
            self._sessions[session].observer = observer
        return session in self._sessions

    def home_files(self) -> dict[str, str]:
        """The files in the run's home folder, by their paths in it."""
        return {path.removeprefix(f"{HOME}/"): text for path, text in self._home.items() if text is not None}

    def is_reading(self, session: int) -> bool:
        """Whether the next line goes to a running command."""
        return session in self._sessions and self._sessions[session].kind == "reading"

    def status(self, session: int) -> int | None:
        """The exit code of the last command; None if the session has ended."""
        found = self._sessions.get(session)
        return found.shell.status if found is not None else None

    def begins_command(self, session: int) -> bool:
        """Whether the next line is a command, and not the rest of one or its input."""
        return session in self._sessions and self._sessions[session].kind in ("ready", "busy")

    def interrupt(self, session: int) -> None:
        self._kernel.inbox.take("terminal-interrupt", {"session": session})

    def end_of_input(self, session: int) -> None:
        self._kernel.inbox.take("terminal-end-of-input", {"session": session})

    def close(self, session: int) -> None:
        if session in self._sessions:
            self._kernel.inbox.take("terminal-close", {"session": session})

    def complete(self, session: int, text: str, answer: Callable[[Completion], object]) -> None:
        """Completes the last word of a text. A completion that needs the cluster is an input of the run, and `answer`
        is called later."""
        found = self._sessions.get(session)
        if found is None:
            return
        first, space, rest = text.partition(" ")
        words = words_to_ask(found.state, f"{found.shell.aliases.get(first, first)} {rest}" if space else text)
        if words is None:
            answer(complete(found.state, text))
            return
        self._questions += 1
        begin = len(text) - len(words[-1])
        self._answers[self._questions] = lambda items: answer(Completion(begin, tuple(items[:MAX_ITEMS])))
        payload = {"session": session, "question": self._questions, "words": words}
        self._kernel.inbox.take("terminal-complete", payload)

    def forget_observers(self) -> None:
        """Disconnects the pages; the sessions stay open in the simulation."""
        self._answers.clear()
        self._editors.clear()
        for session in self._sessions.values():
            session.observer = session.on_screen = None

    # -- in the simulation

    def _open(self, payload: Mapping[str, Any]) -> None:
        number = self._count = int(payload["session"])
        if len(self._sessions) >= MAX_SESSIONS:
            raise ValueError(localized("there are too many terminals: close one"))
        running = (each.name for each in self._config.control_planes if self._kernel.hosts[each.name].up)
        host = str(payload["host"]) or next(running, self._config.client.name)
        find_host(self._kernel, host)
        if payload.get("in_exam"):
            self.lock_by(lambda: ~OPEN)
        home = self._home if payload.get("shares_home") else home_folder(HOME_FILES)
        show = partial(self._show_editor, number) if payload.get("editor") else None
        downloads = DownloadLink(self._kernel, show) if show is not None and payload.get("downloads") else None
        session = TerminalSession(number, self._services, COMMANDS, host, home, show, downloads)
        if home is self._home:
            session.shell.aliases["k"] = "kubectl"
        session.settings.language = "ko" if payload["language"] == "ko" else "en"
        session.on_command = partial(self._begin_command, payload)
        if payload.get("once"):
            session.on_finished = lambda: self._sessions.pop(number, None)
        self._sessions[number] = session

    def _begin_command(self, opened: Mapping[str, Any], command: TypedCommand) -> None:
        for listener in self.on_command:
            listener(command)
        for once_listener in self.on_run_once if opened.get("once") else ():
            once_listener(command, opened.get("origin", {}))

    def _continue(self, payload: Mapping[str, Any]) -> None:
        if (session := self._sessions.get(payload["session"])) is not None:
            session.continue_as(CarriedSession.model_validate(payload["state"]))

    def _line(self, payload: Mapping[str, Any]) -> None:
        session = self._sessions.get(payload["session"])
        if session is not None:
            session.settings.columns = payload["columns"]
            session.settings.language = "ko" if payload["language"] == "ko" else "en"
            session.take_line(payload["text"])

    def _interrupt(self, payload: Mapping[str, Any]) -> None:
        session = self._sessions.get(payload["session"])
        if session is not None:
            session.interrupt()

    def _end_of_input(self, payload: Mapping[str, Any]) -> None:
        session = self._sessions.get(payload["session"])
        if session is not None:
            session.end_of_input()

    def _to_editor(self, payload: Mapping[str, Any]) -> None:
        session = self._sessions.get(payload["session"])
        if session is not None and session.editor is not None:
            session.editor.take(payload)

    def _downloaded(self, payload: Mapping[str, Any]) -> None:
        session = self._sessions.get(payload["session"])
        if session is not None and session.downloads is not None:
            session.downloads.take(payload)

    def _notify(self, event: TraceEvent) -> None:
        """Only people get notices: the output of other sessions is read by programs."""
        for session in self._sessions.values():
            if session.editor is not None:
                session.notices.add(event)

    def _show_editor(self, session: int, message: EditorMessage) -> None:
        if message["type"] == SAVED and not message["problem"]:
            for listener in self.on_saved:
                listener(message["caller"] or message["command"], bool(message["caller"]))
        if session in self._editors:
            self._editors[session](message)

    def _close(self, payload: Mapping[str, Any]) -> None:
        self._editors.pop(payload["session"], None)
        session = self._sessions.pop(payload["session"], None)
        if session is not None:
            session.end()

    def _complete(self, payload: Mapping[str, Any]) -> None:
        question = self._questions = payload["question"]
        session = self._sessions.get(payload["session"])
        if session is not None:
            session.ask(payload["words"], lambda items: self._answers.pop(question, list)(items))

    def _login(self, host: Host) -> tuple[FileSystem, Mapping[str, Tool]]:
        """The files and commands of a node, for a chroot from a Pod."""
        state = ShellState(self._services, SessionFiles(self._config, host, None, self._services.pods), {}, [],
                           commands=COMMANDS)
        context = HostSurroundings(state, None, lambda shell, io: False).context(host)

        async def run(shell: Shell, words: list[str], io: Io) -> int:
            await shell.settle()
            return await context.commands[words[0].rpartition("/")[2]](shell.within(context), words, io)

        return context.files, dict.fromkeys(("systemctl", "journalctl", "crictl", "swapon", "swapoff", "kubelet"), run)

    def _shell_on(self, host_name: str) -> Process:
        """The process that runs commands on a host. Raises OSError if the host or the process is down."""
        host = self._kernel.hosts[host_name]
        if not host.up:
            raise OSError(f"ssh: connect to host {host_name} port 22: No route to host")
        name = CLIENT_PROCESS if host_name == self._config.client.name else SHELL
        process = host.processes.get(name) or host.add_process(name, self._wait)
        if not process.alive:
            raise OSError(f"the shell on {host_name} is not running: {process.id} is {process.state}")
        if process.state == "hung":
            raise OSError(f"{process.id} hangs: nothing answers")
        return process

    async def _wait(self, process: Process) -> None:
        copying.serve(process, SessionFiles(self._config, process.host, None, self._services.pods))
        await process.event().wait()
