"""What commands read: a fixed text, or what a client of ``kubectl exec -i`` sends while they run."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from orrery.kernel import Event, Kernel
from orrery.userland.shell.flow import Closed
from orrery.userland.system.memory import check_size

if TYPE_CHECKING:
    from orrery.userland.shell.terminal import ContainerTerminal


MAX_UNREAD = 256 * 1024  # characters in a pipe


class Interrupted(Exception):
    """Ctrl+C: ends the command that runs."""


class LineInput:
    """An input that several commands read in turn."""

    __slots__ = ("_text",)

    terminal: ContainerTerminal | None = None
    is_live = False  # more may come later

    def __init__(self, text: str = "") -> None:
        self._text = text

    async def piece(self) -> str | None:
        """What there is now; None at the end."""
        text, self._text = self._text, ""
        return text or None

    async def line(self) -> str | None:
        """The next line without its newline; None at the end."""
        if not self._text:
            return None
        line, _, self._text = self._text.partition("\n")
        return line

    async def rest(self) -> str:
        """Everything up to the end."""
        text, self._text = self._text, ""
        return text


class Pipe(LineInput):
    """What another program writes while this one reads."""

    __slots__ = ("_arrived", "_ended", "_unread")

    is_live = True

    def __init__(self, kernel: Kernel) -> None:
        super().__init__()
        self._arrived = Event(kernel)
        self._ended = False
        self._unread = False  # nobody reads it any more

    def feed(self, text: str) -> None:
        """Raises Closed if nobody reads it any more, or the reader is far behind."""
        if self._unread or len(self._text) > MAX_UNREAD:
            raise Closed
        self._text += text
        self._arrived.set()

    def end(self) -> None:
        """Marks the end of the input."""
        self._ended = True
        self._arrived.set()

    def close(self) -> None:
        """Ends the reading."""
        self._unread = True

    def _stopped(self) -> bool:
        return self._ended

    def _check_collected(self, size: int) -> None:
        check_size(size)

    async def piece(self) -> str | None:
        while not self._text:
            if self._stopped():
                return None
            self._arrived.clear()
            await self._arrived.wait()
        return await super().piece()

    async def line(self) -> str | None:
        text = ""
        while (piece := await self.piece()) is not None:
            line, newline, left = piece.partition("\n")
            text += line
            self._check_collected(len(text))
            if newline:
                self._text = left + self._text
                return text
        return text or None

    async def rest(self) -> str:
        parts, size = [], 0
        while (piece := await self.piece()) is not None:
            size += len(piece)
            self._check_collected(size)
            parts.append(piece)
        return "".join(parts)


class LiveInput(Pipe):
    """What a client sends. `terminal`: a person types it."""

    __slots__ = ("_stops", "on_interrupt", "terminal")

    def __init__(self, kernel: Kernel) -> None:
        super().__init__(kernel)
        self.terminal: ContainerTerminal | None = None
        self.on_interrupt: Callable[[], object] = lambda: None
        self._stops = 0  # how often a person has ended the input of one command, with Ctrl+D

    def feed(self, text: str) -> None:
        self._text += text
        self._arrived.set()

    def _check_collected(self, size: int) -> None:
        """What a client sends does not grow by itself; a file that is too large is refused when it is written."""

    def stop(self) -> None:
        """Ends the input for one reader."""
        self._stops += 1
        self._arrived.set()

    def _stopped(self) -> bool:
        if self._ended or not self._stops:
            return self._ended
        self._stops -= 1
        return True
