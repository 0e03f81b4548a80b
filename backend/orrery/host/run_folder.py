"""The files of a run, from which it can be continued after a crash, also by another process.

    run.json     its seed, cluster and name, as in a saved run, without actions
    inputs       the journal: one action a line, written before anybody sees its effect
    position     the instant that the run has reached, and its pace
    recording/   what the page was sent (see `recording_files`)
    left-out     actions that were removed because the run's process ended at them

Only their owner may read them: requests of real clients contain Secrets.
"""

import os
import shutil
from collections.abc import Iterator
from contextlib import suppress
from itertools import islice
from pathlib import Path
from time import monotonic, time
from typing import IO, Literal, NamedTuple

import orjson
from pydantic import Field

from orrery.host.private_files import append_to, create_file, make_folder, replace_file, sync, write_all
from orrery.host.recording_files import chapters_in, copy_until
from orrery.kernel import SECOND, Input
from orrery.records import Model
from orrery.run.documents import InputDocument, RunDocument

POSITION_BYTES = 256
PIECE = 1 << 20
RETRY_S = 10.0
SYNC_EVERY_S = 5.0
SAME_STEP_NS = 60 * SECOND  # what is on the disk may be older than the step at which a process has ended


class Position(NamedTuple):
    """Where a run is: its virtual time and step, and the state of its clock. `mode`: "" for that of the server."""

    now_ns: int
    steps: int
    mode: str = ""
    paused: bool = True
    factor: float = 1.0
    digest: str = ""
    inputs: int = 0


class RunHeader(Model):
    """run.json. `run` has neither actions nor a position. `named`: by a person, so that it is never deleted by
    itself."""

    orrery: Literal["data/1"] = "data/1"
    recording: Literal["recording/1"] = "recording/1"
    created_s: int = Field(default_factory=lambda: int(time()))
    named: bool = False
    run: RunDocument


class RunFolder:
    """The folder of one run."""

    def __init__(self, path: Path) -> None:
        self.path = path

    @property
    def id(self) -> str:
        return self.path.name

    @property
    def recording(self) -> Path:
        return self.path / "recording"

    def create(self, document: RunDocument) -> None:
        """Writes a new run, or one that was saved."""
        make_folder(self.path)
        with create_file(self.path / "inputs") as file:
            write_all(file.fileno(), b"".join(map(_line, document.inputs)))
            sync(file.fileno())
        if document.until_ns or document.until_steps:
            position = Position(
                document.until_ns, document.until_steps, digest=document.digest, inputs=len(document.inputs)
            )
            replace_file(self.path / "position", _position(position))
        # This comes last, so that a folder with it is complete.
        bare = {"inputs": (), "until_ns": 0, "until_steps": 0, "digest": ""}
        self.write_header(RunHeader(run=document.model_copy(update=bare)))

    def create_until(self, earlier: "RunFolder", t_ns: int, name: str) -> None:
        """Writes a new run that is the same as an earlier one up to an instant."""
        make_folder(self.path)
        copy_until(earlier.recording, t_ns, self.recording)
        with (earlier.path / "inputs").open("rb") as source, create_file(self.path / "inputs") as file:
            left = _size_until(source, t_ns)
            source.seek(0)
            while left > 0:
                piece = source.read(min(left, PIECE))
                write_all(file.fileno(), piece)
                left -= len(piece)
            sync(file.fileno())
        replace_file(self.path / "position", _position(Position(t_ns, 0)))
        run = earlier.header().run
        self.write_header(RunHeader(run=run.model_copy(update={"name": name})))

    def document(self) -> RunDocument:
        """The whole run, up to the instant that it has reached. Raises OSError, or ValueError if a file is damaged."""
        return self.outline().model_copy(
            update={"inputs": tuple(map(InputDocument.model_validate_json, self.lines()))}
        )

    def outline(self) -> RunDocument:
        """The run's document without its inputs, because there may be very many."""
        count, last_line = 0, b""
        for last_line in self.lines():  # noqa: B007
            count += 1
        last = InputDocument.model_validate_json(last_line) if last_line else None
        position = self.position()
        if position is None or (last is not None and last.steps > position.steps and position.steps):
            position = Position(last.time_ns, last.steps) if last is not None else Position(0, 0)
        return self.header().run.model_copy(update={
            "until_ns": position.now_ns, "until_steps": position.steps,
            "digest": position.digest if position.inputs == count else "",
        })

    def inputs(self, first: int = 0) -> Iterator[Input]:
        """The actions from this one on, counted from 0."""
        for number, line in enumerate(islice(self.lines(), first, None), first + 1):
            value = orjson.loads(line)
            yield Input(number, value["steps"], value["time_ns"], value["kind"], value["payload"])

    def lines(self) -> Iterator[bytes]:
        """The lines of the journal, without an incomplete end, which a crash may leave."""
        with (self.path / "inputs").open("rb") as file:
            for line in file:
                if not (line.startswith(b"{") and line.endswith(b"}\n")):
                    return
                yield line

    def position(self) -> Position | None:
        """None for a run that has not begun."""
        try:
            return Position(*orjson.loads((self.path / "position").read_bytes()))
        except (FileNotFoundError, orjson.JSONDecodeError, TypeError):
            return None

    def header(self) -> RunHeader:
        """Raises OSError, or ValueError if it is damaged or from a later release."""
        return RunHeader.model_validate_json((self.path / "run.json").read_bytes())

    def write_header(self, header: RunHeader) -> None:
        replace_file(self.path / "run.json", header.model_dump_json().encode())

    def rename(self, name: str, *, keep: bool = True) -> None:
        """A person gives the run a name; "" takes it away. `keep`: the name protects it from being deleted."""
        header = self.header()
        named = bool(name) and (keep or header.named)
        self.write_header(
            header.model_copy(update={"named": named, "run": header.run.model_copy(update={"name": name})})
        )

    def leave_out_last(self) -> InputDocument | None:
        """Removes the last action, so that the run ends before it; returns it."""
        lines = list(self.lines())
        if not lines:
            return None
        line = lines.pop()
        with append_to(self.path / "left-out") as file:
            write_all(file.fileno(), line)
        last = InputDocument.model_validate_json(line)
        replace_file(self.path / "position", _position(Position(last.time_ns, last.steps, inputs=len(lines))))
        replace_file(self.path / "inputs", b"".join(lines))
        return last

    def has_recording(self) -> bool:
        """Whether the whole run is recorded. If not, the recording begins from the start, and `end_first_recording`
        says that it has reached the run's last instant."""
        mark = self.path / "unfinished-recording"
        with suppress(OSError):
            if mark.exists():
                shutil.rmtree(self.recording, ignore_errors=True)
            elif chapters_in(self.recording):
                return True
            mark.touch(mode=0o600)
        return False

    def end_first_recording(self) -> None:
        with suppress(OSError):
            (self.path / "unfinished-recording").unlink(missing_ok=True)


class Journal:
    """Writes a run's actions and position to its folder, beginning after those that are there.

    If that fails, for example because the disk is full, `problem` says why. The actions wait, and it tries again after
    RETRY_S.
    """

    def __init__(self, folder: RunFolder) -> None:
        self.problem = ""
        self._folder = folder
        self._waiting: list[bytes] = []
        self._count = 0
        self._size = 0
        self._files: tuple[int, int] | None = None  # of the actions and of the position
        self._written: Position | None = None
        self._retry_s = self._synced_s = 0.0
        self.flush()

    def add(self, item: Input) -> None:
        self._waiting.append(_line(item))

    def flush(self) -> None:
        """Writes all actions to the disk. Replies are sent only after this."""
        if (self._waiting or self.problem or self._files is None) and monotonic() >= self._retry_s:
            try:
                self._write()
            except (OSError, ValueError) as error:
                self._fail(error)
            else:
                self.problem, self._retry_s = "", 0.0

    def reach(self, position: Position) -> None:
        """The run has reached another instant."""
        position = position._replace(inputs=self._count + len(self._waiting))
        if position == self._written or self._files is None or self.problem:
            return
        self._written = position
        try:
            os.pwrite(self._files[1], _position(position), 0)
            if monotonic() - self._synced_s >= SYNC_EVERY_S:
                self._synced_s = monotonic()
                sync(self._files[1])
        except OSError as error:
            self._fail(error)

    def release(self) -> None:
        """Leaves the files to another process."""
        for descriptor in self._files or ():
            os.close(descriptor)
        self._files = None

    def close(self) -> None:
        self.flush()
        self.release()

    def _fail(self, error: Exception) -> None:
        self.problem = getattr(error, "strerror", None) or str(error)
        self._retry_s = monotonic() + RETRY_S

    def _write(self) -> None:
        if self._files is None:
            self._count = self._size = 0
            for line in self._folder.lines():
                self._count += 1
                self._size += len(line)
            self._files = (
                os.open(self._folder.path / "inputs", os.O_WRONLY | os.O_APPEND),
                os.open(self._folder.path / "position", os.O_WRONLY | os.O_CREAT, 0o600),
            )
            os.ftruncate(self._files[0], self._size)
        if self.problem:  # only a part may have been written
            os.ftruncate(self._files[0], self._size)
            if self._written is not None:
                os.pwrite(self._files[1], _position(self._written), 0)
                sync(self._files[1])
        if self._waiting:
            data = b"".join(self._waiting)
            write_all(self._files[0], data)
            sync(self._files[0])
            self._size += len(data)
            self._count += len(self._waiting)
            self._waiting.clear()


def _size_until(inputs: IO[bytes], t_ns: int) -> int:
    """How many bytes of a journal the actions up to an instant take. They are in the order of their times."""
    low, high = 0, inputs.seek(0, os.SEEK_END)
    while low < high:
        middle = (low + high) // 2
        inputs.seek(max(low, middle - 1))
        if middle > low:
            inputs.readline()
        start = inputs.tell()
        line = inputs.readline()
        if line.endswith(b"\n") and orjson.loads(line)["time_ns"] <= t_ns:
            low = start + len(line)
        else:
            high = middle
    return low


def _line(item: Input | InputDocument) -> bytes:
    return orjson.dumps(
        {"steps": item.steps, "time_ns": item.time_ns, "kind": item.kind, "payload": item.payload}
    ) + b"\n"


def _position(position: Position) -> bytes:
    return orjson.dumps(list(position)).ljust(POSITION_BYTES)
