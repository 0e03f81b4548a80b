"""The files that commands write.

A command creates an `OutputFile` before it starts its work, so that it refuses a wrong name at once, and writes it when
it has a result. The new file replaces the old one in a single step. It never replaces an input of the command, or a
file of another kind. Devices and pipes, such as /dev/stdout, are written directly.
"""

import errno
import os
import shutil
import signal
import tempfile
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from itertools import count
from pathlib import Path
from typing import BinaryIO, NamedTuple

import click

from orrery.system.files import move, sync
from orrery.system.processes import known_signals

START_BYTES = 1 << 16
STANDARD_OUTPUTS = (1, 2)


class FileKind(NamedTuple):
    """`name` completes "it is not …". `recognises` gets the first START_BYTES of a file that is not empty."""

    name: str
    recognises: Callable[[bytes], object]


class OutputFile:
    """A file that a command is going to write. Every method raises ClickException if it cannot or must not.

    `others` are the command's inputs and its other outputs; None and names that are not files are allowed. `option` is
    the option that named the file, for messages.
    """

    def __init__(
        self, path: Path, kind: FileKind, others: Iterable[str | Path | None] = (), *, option: str = ""
    ) -> None:
        self.path = path
        self._kind = kind
        self._others = [each for each in others if each]
        self._name = f"{option} {path}".lstrip()
        with self.reporting():
            self._check()
            if not self._is_stream():
                self._draft_folder().cleanup()

    def expect(self, kind: FileKind) -> None:
        """Narrows the kind of file that may be replaced, once the command knows more about its output."""
        self._kind = kind
        with self.reporting():
            self._check()

    def write(self, data: bytes) -> None:
        with self.opened() as file, self.reporting():
            file.write(data)

    def keep_lines_missing_from(self, data: bytes) -> Path | None:
        """Copies the file to a new name beside it, and returns that, if it has a line that the new content lacks."""
        with self.reporting():
            if self._is_stream() or not self.path.exists():
                return None
            if set(self.path.read_bytes().splitlines()) <= set(data.splitlines()):
                return None
            names = (self.path.with_stem(f"{self.path.stem}-earlier-{number}") for number in count(1))
            copy = next(name for name in names if not name.exists())
            shutil.copy2(self.path, copy)
            return copy

    @contextmanager
    def opened(self) -> Iterator[BinaryIO]:
        """Yields a file for output that is produced bit by bit. It becomes the output only if the block succeeds."""
        with ExitStack() as stack:
            with self.reporting():
                file = self._open_stream() if self._is_stream() else stack.enter_context(self.draft()).open("wb")
            try:
                yield file
                with self.reporting():
                    file.close()
            finally:
                with suppress(OSError):
                    file.close()

    @contextmanager
    def draft(self) -> Iterator[Path]:
        """Yields a path for another program to write. The file there becomes the output only if the block succeeds."""
        with ExitStack() as stack:
            for number in known_signals("SIGTERM", "SIGHUP", "SIGBREAK"):  # clean up as for Ctrl-C, except under nohup
                if signal.getsignal(number) == signal.SIG_DFL:
                    stack.callback(signal.signal, number, signal.signal(number, signal.default_int_handler))
            with self.reporting():
                draft = Path(stack.enter_context(self._draft_folder()), f"draft{self.path.suffix.lower()}")
            try:
                yield draft
            except KeyboardInterrupt:
                click.echo(f"orrery: the command was interrupted, so {self.path} was not written.", err=True)
                raise click.Abort from None
            with self.reporting():
                self._publish(draft)

    @contextmanager
    def reporting(self) -> Iterator[None]:
        """Turns an OSError into a ClickException that names this file."""
        try:
            yield
        except OSError as error:
            raise click.ClickException(f"{self._name} cannot be written: {error.strerror}.") from None

    def _check(self) -> None:
        if self.path.is_dir():
            raise OSError(errno.EISDIR, os.strerror(errno.EISDIR))
        if not self.path.absolute().parent.is_dir():
            raise self._refusal(f"the folder {self.path.parent} does not exist")
        if not self._is_device() and any(_is_same_file(self.path, each) for each in self._others):
            raise self._refusal("the command already uses this file; choose another name")
        if self._is_stream() or not self.path.exists():
            return
        with self.path.open("r+b") as file:  # fails for a file that is write-protected, or open in Excel
            start = file.read(START_BYTES)
        if start and not self._kind.recognises(start):
            raise self._refusal(f"it already exists and is not {self._kind.name}; move it or choose another name")

    def _refusal(self, cause: str) -> click.ClickException:
        return click.ClickException(f"{self._name} was not written: {cause}.")

    def _publish(self, draft: Path) -> None:
        self._check()  # the work may have taken minutes
        if self._is_stream():
            with draft.open("rb") as source, self._open_stream() as stream:
                shutil.copyfileobj(source, stream)
            return
        with draft.open("r+b") as file:
            sync(file.fileno())
        if self.path.exists():
            shutil.copymode(self.path, draft)
        move(draft, self.path.resolve())

    def _draft_folder(self) -> tempfile.TemporaryDirectory[str]:
        beside = None if self._is_stream() else self.path.resolve().parent
        return tempfile.TemporaryDirectory(prefix=".orrery-", dir=beside)

    def _is_device(self) -> bool:
        return self.path.exists() and not self.path.is_file()

    def _is_stream(self) -> bool:
        return self._is_device() or self._redirected() is not None

    def _redirected(self) -> int | None:
        """Returns the descriptor of stdout or stderr if the shell has redirected it to this file."""
        for descriptor in STANDARD_OUTPUTS:
            with suppress(OSError):
                if self.path.is_file() and os.path.samestat(self.path.stat(), os.fstat(descriptor)):
                    return descriptor
        return None

    def _open_stream(self) -> BinaryIO:
        descriptor = self._redirected()  # opening its file again would truncate it, even after `>>`
        return self.path.open("wb") if descriptor is None else open(descriptor, "wb", closefd=False)


def _is_same_file(path: Path, other: str | Path) -> bool:
    """Compares files through links, and the names of files that do not exist yet."""
    try:
        return path.samefile(other)
    except OSError:
        return os.path.normcase(os.path.realpath(path)) == os.path.normcase(os.path.realpath(other))
