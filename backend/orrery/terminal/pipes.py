"""Input and output of commands: pipes, texts and files."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from orrery.kernel import Kernel, Queue
from orrery.terminal.files import SessionFiles

MAX_WAITING_LINES = 20_000
MAX_WAITING = 32 << 20  # characters in a pipe, or that a command collects from one


class CommandPipe:
    """Passes lines from one command to the next. When the writer ends, the reader gets the end of the input. When the
    reader ends, the writer is stopped at its next write, as with SIGPIPE."""

    def __init__(self, kernel: Kernel) -> None:
        self._lines: Queue[str | None] = Queue(kernel)
        self._begun = ""
        self._size = 0  # of the lines
        self._closed = False
        self._at_end = False
        self._reader_gone = False
        self.on_broken: Callable[[], object] = _nothing

    def write(self, text: str) -> None:
        if self._reader_gone:
            self.on_broken()
            return
        *lines, self._begun = (self._begun + text).split("\n")
        self._begun = self._begun[:MAX_WAITING]
        for line in lines:
            if len(self._lines) < MAX_WAITING_LINES and self._size < MAX_WAITING:
                self._size += len(line)
                self._lines.put(line)

    def close(self) -> None:
        """The writer has ended."""
        if not self._closed:
            self._closed = True
            if self._begun:
                self._lines.put(self._begun)
            self._lines.put(None)

    def abandon(self) -> None:
        """The reader has ended."""
        self._reader_gone = True

    async def line(self) -> str | None:
        if self._at_end:
            return None
        line = await self._lines.get()
        self._size -= len(line or "")
        self._at_end = line is None
        return line

    async def piece(self) -> str | None:
        line = await self.line()
        is_last = self._closed and len(self._lines) == 1  # only the end follows
        return None if line is None else line if is_last and self._begun else f"{line}\n"


class TypedInput:
    """The lines that are typed for the running command."""

    def __init__(self, line: Callable[[], Awaitable[str | None]]) -> None:
        self._line = line
        self._at_end = False

    async def line(self) -> str | None:
        if self._at_end:
            return None
        line = await self._line()
        self._at_end = line is None
        return line

    async def piece(self) -> str | None:
        line = await self.line()
        return None if line is None else f"{line}\n"


class TextInput:
    """A here-document or a file as input."""

    def __init__(self, text: str) -> None:
        self._lines = text.splitlines(keepends=True)
        self._next = 0

    async def line(self) -> str | None:
        piece = await self.piece()
        return None if piece is None else piece.rstrip("\r\n")

    async def piece(self) -> str | None:
        if self._next >= len(self._lines):
            return None
        self._next += 1
        return self._lines[self._next - 1]


class FileWriter:
    """Output that is redirected to a file. It is written when the command ends. Raises OSError if it cannot be."""

    def __init__(self, files: SessionFiles, path: str, *, append: bool) -> None:
        self._files = files
        self._path = path
        self._chunks = [files.text(path) or ""] if append else []
        self._size = sum(map(len, self._chunks))
        files.write(path, "".join(self._chunks))  # creates the file now, or fails now

    def write(self, text: str) -> None:
        if self._size <= MAX_WAITING:
            self._size += len(text)
            self._chunks.append(text)

    def close(self) -> None:
        self._files.write(self._path, "".join(self._chunks)[: MAX_WAITING])


def _nothing() -> None:
    return None
