"""The file that `--trace` names."""

import re
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import BinaryIO

from orrery.cli.output_files import FileKind, OutputFile

TRACE = FileKind("a trace", re.compile(rb'\{"type":"\w+","id":\d+,"time_ns":').match)


class TraceFile:
    """Writes the lines of a trace. An error is raised by `check`, not while writing: that happens inside the
    simulation, which would take it for an error of the cluster."""

    def __init__(self, output: OutputFile, file: BinaryIO) -> None:
        self._output = output
        self._file = file
        self._error: OSError | None = None

    def __call__(self, lines: bytes) -> None:
        """Ignores lines after the file is closed: a discarded cluster still closes its connections."""
        if self._error is None and not self._file.closed:
            try:
                self._file.write(lines)
            except OSError as error:
                self._error = error

    def check(self) -> None:
        """Raises a ClickException if something could not be written."""
        if self._error is not None:
            with self._output.reporting():
                raise self._error


@contextmanager
def trace_file(path: Path | None, inputs: Iterable[Path | None]) -> Iterator[TraceFile | None]:
    """A writer for a trace; None without a path. Raises ClickException if the file cannot be written."""
    if path is None:
        yield None
        return
    output = OutputFile(path, TRACE, inputs, option="--trace")
    with output.opened() as file:
        trace = TraceFile(output, file)
        yield trace
        trace.check()
