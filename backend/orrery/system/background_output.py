"""Keeps a paused terminal from stopping the server. A Windows console pauses its writers while text is selected."""

import io
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager, redirect_stderr, redirect_stdout, suppress
from queue import SimpleQueue
from typing import TextIO

PAUSED_AFTER_S = 1.0
MOST_WAITING = 10_000  # writes, which are usually lines; after that, the server waits for the terminal


@contextmanager
def output_in_background() -> Iterator[None]:
    """Hands standard output and standard error to a thread, and waits at the end until it has written everything."""
    writer = _Writer()
    with redirect_stdout(_QueuedStream(sys.stdout, writer)), redirect_stderr(_QueuedStream(sys.stderr, writer)):
        try:
            yield
        finally:
            writer.has_caught_up.wait()


class _Writer:
    """Writes in a thread. Callers wait for their text, so that it appears before what they do next, unless the terminal
    is paused."""

    def __init__(self) -> None:
        self._waiting = SimpleQueue[tuple[TextIO, str, threading.Event]]()  # unlike Queue, safe in a finalizer
        self.has_caught_up = threading.Event()
        self.has_caught_up.set()
        threading.Thread(target=self._work, name="output", daemon=True).start()

    def write(self, stream: TextIO, text: str) -> None:
        if self._waiting.qsize() >= MOST_WAITING:
            self.has_caught_up.wait()
        is_paused = not self.has_caught_up.is_set()
        self.has_caught_up = is_written = threading.Event()
        self._waiting.put((stream, text, is_written))
        is_written.wait(0 if is_paused else PAUSED_AFTER_S)

    def _work(self) -> None:
        while True:
            stream, text, is_written = self._waiting.get()
            with suppress(OSError, ValueError):  # the terminal has been closed
                print(text, end="", file=stream, flush=True)
            is_written.set()


class _QueuedStream(io.TextIOBase):
    """A text stream whose writes reach another stream through a `_Writer`."""

    def __init__(self, stream: TextIO, writer: _Writer) -> None:
        self._stream, self._writer = stream, writer

    def write(self, text: str) -> int:
        if not isinstance(text, str):  # this is how click tells text streams from binary ones
            raise TypeError("only text can be written")
        self._writer.write(self._stream, text)
        return len(text)

    def fileno(self) -> int:
        return self._stream.fileno()

    def isatty(self) -> bool:
        return self._stream.isatty()
