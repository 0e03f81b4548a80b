"""Types the command lines of a script, each in a terminal of its own, and collects what they print."""

import re

from orrery.terminal import PromptKind, Terminal

_COLOURS = re.compile(r"\x1b\[[0-9;]*m")


class _ScriptSession:
    def __init__(self, printed: list[str]) -> None:
        self._printed = printed
        self.is_busy = False

    def on_output(self, text: str) -> None:
        self._printed.append(_COLOURS.sub("", text))

    def on_prompt(self, kind: PromptKind, text: str) -> None:
        self.is_busy = kind == "busy"


class ScriptLines:
    def __init__(self, terminal: Terminal) -> None:
        self._terminal = terminal
        self._sessions: dict[int, _ScriptSession] = {}
        self._printed: list[str] = []

    def run(self, line: str, host: str) -> None:
        """Starts a line without waiting for its end. Raises ValueError with a user-facing message."""
        for ended in [number for number, each in self._sessions.items() if not each.is_busy]:
            self._terminal.close(ended)
            del self._sessions[ended]
        session = _ScriptSession(self._printed)
        number = self._terminal.open(session, host=host, shares_home=True)
        self._sessions[number] = session
        self._terminal.type(number, line, columns=120, language="en")

    def take_output(self) -> str:
        """Returns what the lines have printed since the last call."""
        text = "".join(self._printed)
        self._printed.clear()
        return text
