"""The link between a program that edits a file and the editor of the page.

The program shows {"type": "editor", …} with the file, {"type": "saved", …} after each save, and
{"type": "editor-closed"}. It gets {"text", "name"} for each save, and at last {"code"}, its exit code. Keys stay in the
page.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from orrery.kernel import Kernel, Queue

MAX_EDITED = 256 << 10  # bytes of a file
MAX_WAITING = 8  # saves
OPENED, SAVED, CLOSED = "editor", "saved", "editor-closed"

EditorMessage = Mapping[str, Any]


class EditorLink:
    """``caller``: the command that has started the editor on a temporary file, if there is one. ``text``: what it
    has opened."""

    def __init__(self, kernel: Kernel, show: Callable[[EditorMessage], object]) -> None:
        self.is_open = False
        self.caller = self.text = ""
        self._show = show
        self._requests: Queue[EditorMessage] = Queue(kernel)

    def show(self, message: EditorMessage) -> None:
        """Sends a message to the page."""
        self.is_open = message["type"] != CLOSED
        if message["type"] != SAVED:
            self.text = message.get("text", "")
        while message["type"] != SAVED and len(self._requests):  # they were meant for another file
            self._requests.get_nowait()
        self._show({**message, "caller": self.caller})

    def close(self) -> None:
        if self.is_open:
            self.show({"type": CLOSED})

    def take(self, request: EditorMessage) -> None:
        """Takes a request of the page. The page learns of a save that the program will not get."""
        if not self.is_open:
            return
        if len(self._requests) < MAX_WAITING + ("code" in request):
            self._requests.put(request)
        elif "text" in request:
            self.show({"type": SAVED, "name": request["name"], "problem": "too many saves are waiting"})

    async def next_request(self) -> EditorMessage:
        return await self._requests.get()
