"""The terminals of the page: a call for each session, whose items are the frames of its websocket.

The page sends {"type": "line", "text", "columns"}, {"type": "interrupt"}, {"type": "end"} and
{"type": "complete", "id", "text"}. It gets {"type": "output", "text"}, {"type": "prompt", "kind", "text"},
{"type": "completions", "id", "begin", "items"}, and {"type": "moved"} when another run has begun with a new session.

It also gets the messages of `orrery.userland.shell.editing`. To save, it sends the text in frames {"type": "part",
"text"}, then {"type": "save", "name"}; {"type": "quit", "failed"} ends the editor.

A page that has connected with `?downloads` gets those of `orrery.terminal.downloads` too. It answers with the text in
parts, then {"type": "download", "id", "status"}.

One that has connected with `?screens` gets {"type": "screen", "use", "text"} for the output of less and watch,
and {"type": "expanded", "text"} for what `!!` has made of a line.

{"type": "carry"} is answered with {"type": "carried", "text"}. That text in parts, then {"type": "continue"}, gives a
new session of another run the host, directory, variables, aliases and history of this one.

If a page is too slow, its oldest output is dropped, and "[…]" takes its place.

Commands that write are shown on the stage at the page's pace. Commands that only read, while something else is shown,
are answered within the time that real clients wait; so is `kubectl exec`, whose way to the container has many steps.
"""

from collections.abc import Callable
from typing import Any

import orjson

from orrery.kernel.localized import error_message
from orrery.records.texts import words
from orrery.run.pace.patience import WaitingClient
from orrery.runner.clients import outside_clock
from orrery.runner.process.calls import OpenCall
from orrery.runner.process.live_run import LiveRun
from orrery.runner.process.promises import WallTimer
from orrery.runner.refusals import PAUSED_FOR_VOTE
from orrery.terminal import MAX_LINE, Completion, PromptKind
from orrery.terminal.downloads import MAX_DOWNLOAD
from orrery.userland.shell.editing import SAVED
from orrery.userland.shell.inputs import ScreenUse

MAX_WAITING = 256 << 10  # characters
MAX_FRAME = 64 << 10
MAX_PAGED = 1 << 20  # the page's pager takes less, and says so
READS_S = 0.5  # a command that has not taken the focus by then only reads
DROPPED = "\r\n\x1b[2m[…]\x1b[0m\r\n"


class TerminalClient:
    """The page's end of one session, with the frames that were not sent yet."""

    def __init__(self) -> None:
        self._waiting: list[dict[str, Any]] = []
        self._size = 0
        self._read_timer: WallTimer | None = None
        self._waiting_client: WaitingClient | None = None
        self._waits_for_prompt = False  # the first output is not yet the answer
        self.on_change: Callable[[], object] = lambda: None

    def expect_output(self, run: LiveRun, line: str) -> None:
        """A line was typed: its output should come soon."""
        pace = run.pace
        self.stop_waiting()
        focus = pace.focus
        self._waits_for_prompt = line.split()[:1] == ["kubectl"] and "exec" in line.split()
        if self._waits_for_prompt:
            self._waiting_client = pace.patience.wait()
            return

        def check() -> None:
            if pace.focus == focus:
                self._waiting_client = pace.patience.wait()

        self._read_timer = run.timers.call_later(READS_S, check)

    def stop_waiting(self) -> None:
        if self._read_timer is not None:
            self._read_timer.cancel()
        if self._waiting_client is not None:
            self._waiting_client.end()
        self._read_timer = self._waiting_client = None

    def on_output(self, text: str) -> None:
        if not self._waits_for_prompt:
            self.stop_waiting()
        last = self._waiting[-1] if self._waiting else None
        if last is not None and last["type"] == "output" and len(last["text"]) < MAX_FRAME:
            last["text"] += text
        else:
            self._waiting.append({"type": "output", "text": text})
        self._size += len(text)
        if self._size > MAX_WAITING:
            self._drop_oldest()
        self.on_change()

    def on_prompt(self, kind: PromptKind, text: str) -> None:
        if kind != "busy":
            self.stop_waiting()
        self.add_frame({"type": "prompt", "kind": kind, "text": text})

    def on_editor(self, frame: dict[str, Any]) -> None:
        self.stop_waiting()
        self.add_frame(frame)

    def on_screen(self, use: ScreenUse, text: str) -> None:
        self.stop_waiting()
        last = self._waiting[-1] if self._waiting else {}
        if last.get("use") == use:
            last["text"] = text if use == "redraw" else last["text"] + text[: max(0, MAX_PAGED - len(last["text"]))]
        else:
            self._waiting.append({"type": "screen", "use": use, "text": text})
        self.on_change()

    def on_completion(self, number: object, found: Completion) -> None:
        items = list(found.items)
        self.add_frame({"type": "completions", "id": number, "begin": found.begin, "items": items})

    def add_frame(self, frame: dict[str, Any]) -> None:
        self._waiting.append(frame)
        self.on_change()

    def take(self) -> list[dict[str, Any]]:
        waiting, self._waiting, self._size = self._waiting, [], 0
        return waiting

    def _drop_oldest(self) -> None:
        """Keeps the end of the output, and the latest other frames."""
        output = "".join(frame["text"] for frame in self._waiting if frame["type"] == "output")
        kept = DROPPED + output[-MAX_WAITING // 4 :]
        others = [frame for frame in self._waiting if frame["type"] != "output"][-50:]
        self._waiting = [{"type": "output", "text": kept}, *others]
        self._size = len(kept)


def open_terminal(run: LiveRun, call: OpenCall) -> None:
    """Opens a session and serves it until the page closes it."""
    _Session(run, call).open()


class _Session:
    """Sends a session's frames when the page has taken the earlier ones."""

    def __init__(self, run: LiveRun, call: OpenCall) -> None:
        self._run = run
        self._call = call
        self._client = TerminalClient()
        self._unsaved = ""  # the parts of the next save or download

    def open(self) -> None:
        asked, call, client = self._call.arguments, self._call, self._client
        self._language: str = asked["language"]
        try:
            self._session = self._run.terminal.open(
                client, language=self._language, host=asked["host"], shares_home=True,
                downloads=bool(asked.get("downloads")), on_screen=client.on_screen if asked.get("screens") else None,
                editor=lambda message: client.on_editor(dict(message)),
            )
        except (LookupError, ValueError) as error:
            call.fail(error_message(error))
            return
        client.on_change = call.on_taken = self._send
        call.on_item = self._read
        call.on_cancel = self._close
        self._send()
        self._run.poke()

    def _send(self) -> None:
        if not self._call.waiting:
            for frame in self._client.take():
                self._call.put(orjson.dumps(frame))

    def _read(self, text: str) -> None:
        """Handles a frame from the page."""
        try:
            if len(text) > MAX_FRAME:
                raise ValueError("the frame is too long")
            frame = orjson.loads(text)
            if not isinstance(frame, dict):
                raise ValueError("a frame is an object")
            self._take(frame)
        except (ValueError, KeyError, TypeError) as error:
            self._client.on_output(f"{error}\n")

    def _take(self, frame: dict[str, Any]) -> None:
        terminal, session, client = self._run.terminal, self._session, self._client
        self._run.audience.note_action()
        match frame.get("type"):
            case "line":
                self._language = "ko" if frame.get("language") == "ko" else "en"
                columns = int(frame.get("columns", 120))
                client.expect_output(self._run, str(frame["text"]))
                outside_clock.note_content(self._run, str(frame["text"]))
                line = terminal.type(session, str(frame["text"]), columns=columns, language=self._language)
                if line != frame["text"] and self._call.arguments.get("screens"):
                    client.add_frame({"type": "expanded", "text": line})
                if self._run.settings.is_frozen:
                    client.on_output(f"{getattr(words(PAUSED_FOR_VOTE), self._language)}\n")
            case "interrupt":
                terminal.interrupt(session)
            case "end":
                terminal.end_of_input(session)
            case "complete":
                number = frame.get("id")
                text = str(frame["text"])[:MAX_LINE]
                terminal.complete(session, text, lambda found: client.on_completion(number, found))
            case "part":
                self._unsaved = (self._unsaved + str(frame["text"]))[:MAX_DOWNLOAD + 1]
            case "save":
                self._save(str(frame["name"]))
            case "download":
                text, self._unsaved = self._unsaved, ""
                client.expect_output(self._run, "")
                outside_clock.note_content(self._run, text)
                terminal.give_download(session, int(frame["id"]), int(frame["status"]), text)
            case "carry":
                client.add_frame({"type": "carried", "text": terminal.carried(session)})
            case "continue":
                text, self._unsaved = self._unsaved, ""
                terminal.continue_as(session, text)
            case "quit":
                client.expect_output(self._run, "")
                terminal.quit_editor(session, failed=bool(frame.get("failed")))
            case _:
                raise ValueError("type: line, interrupt, end, complete, part, save, quit, download, carry or continue")
        self._run.poke()

    def _save(self, name: str) -> None:
        text, self._unsaved = self._unsaved, ""
        self._client.expect_output(self._run, "")
        try:
            outside_clock.note_content(self._run, text)
            self._run.terminal.save(self._session, name, text)
        except ValueError as error:
            self._client.on_editor({"type": SAVED, "name": name, "problem": error_message(error)})

    def _close(self) -> None:
        self._client.stop_waiting()
        self._run.terminal.close(self._session)
