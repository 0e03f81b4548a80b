"""What commands read and write: a fixed text, a pipe, or what a client of ``kubectl exec -i`` sends while they run."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Literal, NamedTuple

from orrery.kernel import Event, Kernel
from orrery.userland.shell.editing import EditorLink
from orrery.userland.shell.flow import Closed
from orrery.userland.system.memory import ITEM, check_size

if TYPE_CHECKING:
    from orrery.userland.shell.terminal import ContainerTerminal

Write = Callable[[str], object]


class Interrupted(Exception):
    """Ctrl+C: ends the command that runs."""


class LineInput:
    """An input that several commands read in turn."""

    terminal: ContainerTerminal | None = None
    editor: EditorLink | None = None  # if the person who types has the page
    is_live = False  # more may come later

    def __init__(self, text: str = "") -> None:
        self._text, self._at = text, 0

    async def _more(self) -> str | None:
        """Waits for the next text; None at the end."""
        return None

    def _check_collected(self, size: int) -> None:
        check_size(size)

    async def piece(self, end: str = "", most: int = 0) -> str | None:
        """What there is now, at most up to an ``end`` or so many characters; None at the end."""
        if self._at >= len(self._text):
            self._text, self._at = await self._more() or "", 0
        begin, last = self._at, min(len(self._text), self._at + most) if most else len(self._text)
        self._at = (self._text.find(end, begin, last) + 1 if end else 0) or last
        return self._text[begin:self._at] or None

    async def until(self, end: str, most: int = 0) -> str:
        """The text up to and with the character ``end``, or so many characters."""
        parts, size = list[str](), 0
        while (piece := await self.piece(end, most and most - size)) is not None:
            size += len(piece)
            self._check_collected(size * bool(parts))
            parts.append(piece)
            if piece[-1] == end or size == most:
                break
        return "".join(parts)

    async def line(self) -> str | None:
        """The next line without its newline; None at the end."""
        text = await self.until("\n")
        return text.removesuffix("\n") if text else None

    def drop_waiting(self) -> None:
        """Reads what has arrived, for nobody."""
        self._at = len(self._text)

    async def rest(self) -> str:
        """Everything up to the end."""
        return await self.until("")


class Pipe(LineInput):
    """What another program writes while this one reads."""

    is_live = True

    def __init__(self, kernel: Kernel) -> None:
        super().__init__()
        self._arrived = Event(kernel)
        self._waiting: list[str] = []
        self._size = 0  # of what waits
        self._ended = False
        self._unread = False  # nobody reads it any more

    def feed(self, text: str) -> None:
        """Raises Closed if nobody reads it any more, and OutOfMemory if the reader is too far behind."""
        if self._unread:
            raise Closed
        self._check_collected(self._size)
        if text:
            self._waiting.append(text)
            self._size += len(text) + ITEM // 4
            self._arrived.set()

    def end(self) -> None:
        """Marks the end of the input."""
        self._ended = True
        self._arrived.set()

    def drop_waiting(self) -> None:
        super().drop_waiting()
        self._waiting, self._size = [], 0

    def close(self) -> None:
        """Ends the reading."""
        self._unread = True

    def _stopped(self) -> bool:
        return self._ended

    async def _more(self) -> str | None:
        while not self._waiting:
            if self._stopped():
                return None
            self._arrived.clear()
            await self._arrived.wait()
        text, self._size = "".join(self._waiting), 0
        self._waiting.clear()
        return text


class LiveInput(Pipe):
    """What a client sends. `terminal`: a person types it."""

    def __init__(self, kernel: Kernel) -> None:
        super().__init__(kernel)
        self.kernel = kernel
        self.on_interrupt: Callable[[], object] = lambda: None
        self._stops = 0  # how often a person has ended the input of one command, with Ctrl+D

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


ScreenUse = Literal["page", "redraw"]  # more text for the pager; a text that replaces the one before


class TerminalOutput:
    """The screen of the page's terminal. `show` takes the text of a program that fills the whole screen."""

    def __init__(self, write: Write, columns: int, show: Callable[[ScreenUse, str], object]) -> None:
        self._write, self.show = write, show
        self.columns = columns

    def __call__(self, text: str) -> None:
        self._write(text)


class Io(NamedTuple):
    """A command's input and outputs."""

    out: Write
    err: Write
    stdin: LineInput

    @property
    def columns(self) -> int:
        """The width of the page's terminal if ``out`` goes there, and not into a pipe or a file; otherwise 0."""
        return self.out.columns if isinstance(self.out, TerminalOutput) else 0
