"""The terminal of ``kubectl exec -t`` inside a container: echoes what a person types, and passes on whole lines.

It does what Linux' line discipline does, and remembers lines for the arrow keys as a shell does.
"""

from __future__ import annotations

import re

from orrery.machinery.portable import is_printable
from orrery.userland.shell.inputs import LiveInput, Write

MAX_HISTORY = 100
MAX_LINE = 4096  # characters, as in Linux

_KEY = re.compile(r"\x1b(?:\[[\d;]*[A-Za-z~]|O[A-Z])|[\s\S]")
_UP, _DOWN = ("\x1b[A", "\x1bOA"), ("\x1b[B", "\x1bOB")


class ContainerTerminal:
    """``screen`` gets what the terminal shows. ``size``: columns and rows."""

    def __init__(self, stdin: LiveInput, screen: Write) -> None:
        self.size = (80, 24)
        self.edits = False  # a shell reads: it remembers its lines, and has arrow keys
        self._stdin = stdin
        self._screen = screen
        self._line = ""
        self._history: list[str] = []
        self._at = 0  # the place in the history that is shown
        stdin.terminal = self

    def write(self, text: str) -> None:
        """Shows a program's output."""
        self._screen(text.replace("\n", "\r\n"))

    def type(self, text: str) -> None:
        """Handles the keys that a user has typed."""
        for key in _KEY.findall(text):
            self._press(key)

    def take_shown(self, text: str) -> None:
        """Takes a whole line, Ctrl+C or Ctrl+D, which the client has shown itself."""
        if text == "\x03":
            self._stdin.on_interrupt()
        elif text == "\x04":
            self._stdin.stop()
        else:
            self._pass(text)

    def _press(self, key: str) -> None:
        if key in "\r\n":
            self._enter()
        elif key in "\x7f\b":
            self._replace(self._line[:-1])
        elif key == "\x15":
            self._replace("")
        elif key == "\x03":
            self._line = ""
            self._screen("^C\r\n")
            self._stdin.on_interrupt()
        elif key == "\x04" and self._line:
            self._pass(self._line)
        elif key == "\x04":
            self._stdin.stop()
        elif self.edits and (key in _UP or key in _DOWN):
            self._at = min(max(self._at + (1 if key in _DOWN else -1), 0), len(self._history))
            self._replace((*self._history, "")[self._at])
        elif is_printable(key) and len(self._line) < MAX_LINE:
            self._line += key
            self._screen(key)

    def _enter(self) -> None:
        if self.edits and self._line.strip() and self._line not in self._history[-1:]:
            self._history = [*self._history, self._line][-MAX_HISTORY:]
        self._at = len(self._history)
        self._screen("\r\n")
        self._pass(f"{self._line}\n")

    def _pass(self, text: str) -> None:
        self._line = ""
        self._stdin.feed(text)

    def _replace(self, line: str) -> None:
        """Shows another line in the place of the present one."""
        same = 0
        while same < min(len(line), len(self._line)) and line[same] == self._line[same]:
            same += 1
        self._screen("\b \b" * (len(self._line) - same) + line[same:])
        self._line = line
