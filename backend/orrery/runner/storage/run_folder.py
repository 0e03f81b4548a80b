"""The files of a run, from which it can be continued after a crash, also by another process.

    run.json     its seed, cluster and name, as in a saved run, without actions (see `run_header`)
    inputs       the journal: one action a line, written before anybody sees its effect (see `journal_lines`)
    position     the instant that the run has reached, and its pace
    placements   the nodes that its Pods went to (see `placement_file`)
    recording/   what the page was sent (see `recording_files`)
    left-out     actions that were removed because they crashed the run
    branch.json  the run that it was made from (see `orrery.server.branches.run_links`)
    damaged/     the originals of files that were repaired

Only their owner may read them: requests of real clients contain Secrets.
"""

import logging
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from itertools import islice
from pathlib import Path
from typing import NamedTuple, get_args

import orjson
from pydantic import TypeAdapter

from orrery.kernel import SECOND, Input, localized
from orrery.run.documents import InputDocument, RunDocument
from orrery.run.pace.controller import Mode
from orrery.run.placements import RunPlacements
from orrery.runner.storage.checksums import with_checksum
from orrery.runner.storage.damage import joined, keep_original, read_intact, write_twice
from orrery.runner.storage.journal_lines import JournalLine, JournalSummary, line_of, lines_in, summary_of
from orrery.runner.storage.placement_file import read_placements, write_placements
from orrery.runner.storage.private_files import NotSaved, append_to, create_file, make_folder, replace_file, write_all
from orrery.runner.storage.recording_files import (
    chapters_in,
    check_last_chapter,
    copy_until,
    last_state,
    recording_loss,
)
from orrery.runner.storage.run_header import RunHeader, read_header
from orrery.runner.storage.unsaved_actions import UnsavedActions
from orrery.system.files import remove_file, remove_folder, sync

UNFINISHED = "unfinished-recording"  # a file that says that the recording must begin again
POSITION_BYTES = 256
PIECE = 1 << 20
NEAR_END_NS = 60 * SECOND  # what is on the disk may be this much older than the instant at which a process has ended

log = logging.getLogger("orrery.run")


class Position(NamedTuple):
    """Where a run is: its virtual time and step, and the state of its clock. `mode`: "" for that of the server.
    `inputs`: how many actions were written to the journal, also those that are lost."""

    now_ns: int
    steps: int
    mode: str = ""
    paused: bool = True
    factor: float = 1.0
    digest: str = ""
    inputs: int = 0


_POSITION = TypeAdapter(Position)


class RunFolder:
    """The folder of one run. `damage`: a message about what was damaged or missing when it was opened. `unsaved`
    has the actions that only this process's memory holds, by run; they are read as if they were in the journal."""

    def __init__(self, path: Path, unsaved: dict[str, UnsavedActions] | None = None) -> None:
        self.path = path
        self.damage = ""
        self._unsaved = {} if unsaved is None else unsaved

    @property
    def id(self) -> str:
        return self.path.name

    @property
    def recording(self) -> Path:
        return self.path / "recording"

    @property
    def left_out(self) -> Path:
        return self.path / "left-out"

    @property
    def is_deleted(self) -> bool:
        return not (self.path / "run.json").exists()

    @property
    def unsaved(self) -> UnsavedActions | None:
        return self._unsaved.get(self.id)

    def keep_unsaved(self, actions: UnsavedActions) -> None:
        self.forget_saved()
        self._unsaved[self.id] = actions if self.unsaved is None else self.unsaved.followed_by(actions)

    def forget_saved(self) -> None:
        """Releases the unsaved actions if the run's process has written them."""
        if self.unsaved is not None and self.unsaved.is_in(self.path / "inputs"):
            self._unsaved.pop(self.id, None)

    def create(self, document: RunDocument) -> None:
        """Writes a new run, or one that was saved. Raises NotSaved."""
        with self._creating():
            with create_file(self.path / "inputs") as file:
                write_all(file.fileno(), b"".join(map(line_of, document.inputs)))
                sync(file.fileno())
            if document.until_ns or document.until_steps:
                self.write_position(Position(
                    document.until_ns, document.until_steps, digest=document.digest, inputs=len(document.inputs)
                ))
            write_placements(self.path, document.placements)
            # This comes last, so that a folder with it is complete.
            bare = {"inputs": (), "until_ns": 0, "until_steps": 0, "digest": "", "placements": RunPlacements()}
            self.write_header(RunHeader(run=document.model_copy(update=bare)))

    def create_until(self, earlier: RunFolder, t_ns: int, name: str) -> None:
        """Writes a new run that is the same as an earlier one up to an instant. It lacks the same actions, which
        is not reported again. Raises NotSaved or ValueError."""
        with self._creating():
            copy_until(earlier.recording, t_ns, self.recording)
            waiting = bytearray()
            with create_file(self.path / "inputs") as file:
                for line in earlier._journal_lines():
                    if line.time_ns > t_ns:
                        break
                    waiting += line.text
                    if len(waiting) >= PIECE:
                        write_all(file.fileno(), bytes(waiting))
                        waiting.clear()
                write_all(file.fileno(), bytes(waiting))
                sync(file.fileno())
            write_placements(self.path, earlier.placements())
            copied = self.journal()
            self.write_position(Position(t_ns, 0, inputs=copied.intact + copied.lost + earlier.journal().unplaced))
            header = earlier.header()
            self.write_header(
                RunHeader(run=header.run.model_copy(update={"name": name}), earlier_ns=min(header.earlier_ns, t_ns))
            )

    @contextmanager
    def _creating(self) -> Iterator[None]:
        """Leaves nothing of a run that could not be written whole."""
        try:
            make_folder(self.path)
            yield
        except OSError as error:
            shutil.rmtree(self.path, ignore_errors=True)
            raise NotSaved(error) from None

    def document(self) -> RunDocument:
        """The whole run, up to the instant that it has reached. Raises OSError, or ValueError if a file is damaged."""
        return self.outline_with_placements().model_copy(
            update={"inputs": tuple(map(InputDocument.model_validate_json, self.lines()))}
        )

    def outline_with_placements(self) -> RunDocument:
        """Returns what a replay needs besides the inputs."""
        return self.outline().model_copy(update={"placements": self.placements()})

    def placements(self) -> RunPlacements:
        return read_placements(self.path, self.recording)

    def outline(self) -> RunDocument:
        """The run's document without its inputs and placements, because there may be very many."""
        position, journal = self.position() or Position(0, 0), self.journal()
        last = journal.last
        if last is not None and (last.time_ns > position.now_ns or 0 < position.steps < last.steps):
            position = Position(last.time_ns, last.steps)
        return self.header().run.model_copy(update={
            "until_ns": position.now_ns, "until_steps": position.steps,
            "digest": position.digest if position.inputs == journal.intact + journal.lost else "",
        })

    def inputs(self, first: int = 0) -> Iterator[Input]:
        """The actions from this one on, counted from 0."""
        for number, line in enumerate(islice(self.lines(), first, None), first + 1):
            value = orjson.loads(line)
            yield Input(number, value["steps"], value["time_ns"], value["kind"], value["payload"])

    def place_of_last(self, *kinds: str) -> int:
        """How many actions there are up to the last one of these kinds; 0 if there is none."""
        intact = (line for line in self._journal_lines() if line.is_intact)
        return max((number for number, line in enumerate(intact, 1) if line.kind in kinds), default=0)

    def input_times_ns(self) -> list[int]:
        return [line.time_ns for line in self._journal_lines() if line.is_intact]

    def lines(self) -> Iterator[bytes]:
        """The intact lines of the journal."""
        return (line.text for line in self._journal_lines() if line.is_intact)

    def journal(self) -> JournalSummary:
        position = self.position()  # first: a process that plays the run writes it after the journal
        expected = max(position.inputs if position else 0, unsaved.total if (unsaved := self.unsaved) else 0)
        return summary_of(self._journal_lines(), expected)

    def _journal_lines(self) -> Iterator[JournalLine]:
        return lines_in(self.path / "inputs", self.unsaved)

    def position(self) -> Position | None:
        """None for a run that has not begun."""
        return self._read_position()[0]

    def write_position(self, position: Position) -> None:
        replace_file(self.path / "position", position_text(position))

    def header(self) -> RunHeader:
        """Raises OSError, or ValueError if it cannot be restored or is from a later release."""
        return read_header(self.path / "run.json", self.recording)[0]

    def write_header(self, header: RunHeader) -> None:
        path = self.path / "run.json"
        if path.exists() and read_intact(path, RunHeader.model_validate_json) is None:
            keep_original(path)
        write_twice(path, header.model_dump_json().encode())

    def find_damage(self, *, reads_journal: bool = True) -> str:
        """A message that says what is damaged or missing; "" if nothing is. Raises like `header`."""
        return joined(
            self.journal().loss() if reads_journal else "", read_header(self.path / "run.json", self.recording)[1],
            self._read_position()[1], recording_loss(self.recording),
        )

    def repair(self) -> None:
        """Checks the files while no process plays the run, and restores what can be restored. Sets `damage`, and
        logs it. Raises like `header`."""
        check_last_chapter(self.recording)
        damage = self.find_damage()
        if not damage:
            return
        self.report(damage)
        header, header_damage = read_header(self.path / "run.json", self.recording)
        position, position_damage = self._read_position()
        journal = self.journal()
        with suppress(OSError):  # on a full disk the files stay as they are, and are read in the same way
            if header_damage:
                self.write_header(header)
            if position_damage:
                keep_original(self.path / "position")
            if position is not None and (position_damage or journal.lost):  # its step and digest will not come again
                self.write_position(position._replace(steps=0, digest="", inputs=journal.intact + journal.lost))

    def report(self, damage: str) -> None:
        log.warning("%s: %s. The damaged files are kept there.", self.path, damage)
        self.damage = joined(self.damage, damage)

    def _read_position(self) -> tuple[Position | None, str]:
        """The position, and a sentence if its file is damaged or lost."""
        path = self.path / "position"
        is_written = path.exists() and path.stat().st_size > 0
        position = read_intact(path, _POSITION.validate_json) if is_written else None
        if position is not None and position.mode in ("", *get_args(Mode)):
            return position, ""
        state = last_state(self.recording)
        now_ns = state["now_ns"] if state is not None else 0
        if not is_written and all(chapter.from_ns >= now_ns for chapter in chapters_in(self.recording)[:1]):
            return None, ""
        return Position(now_ns, 0), localized(
            "the run's 'position' file was damaged: the run is paused at its last recorded moment or action",
        )

    def rename(self, name: str, *, keep: bool = True) -> None:
        """A person gives the run a name; "" takes it away. `keep`: its recording is removed last."""
        header = self.header()
        named = bool(name) and (keep or header.named)
        self.write_header(
            header.model_copy(update={"named": named, "run": header.run.model_copy(update={"name": name})})
        )

    def leave_out_after(self, count: int) -> None:
        """Moves all actions but the first `count` to `left_out`, and pauses the run just before them. Damaged lines
        stay in the journal. Raises OSError."""
        path, journal = self.path / "inputs", self.journal()
        removed = [line for line in lines_in(path) if line.is_intact][count:]
        with append_to(self.left_out) as file:
            write_all(file.fileno(), b"".join(line.text for line in removed))
            sync(file.fileno())
        self.write_position((self.position() or Position(0, 0))._replace(
            now_ns=removed[0].time_ns, steps=removed[0].steps, paused=True, digest="", inputs=count + journal.lost,
        ))
        data = path.read_bytes()
        end, between = len(data), []
        for line in reversed(removed):
            begin = data.rindex(line.text[:-1], 0, end)
            between.append(data[begin + len(line.text) : end])
            end = begin
        replace_file(path, data[:end] + b"".join(reversed(between)))

    def has_recording(self) -> bool:
        """Whether the whole run is recorded. If not, the recording begins from the start, and `end_first_recording`
        says that it has reached the run's last instant."""
        mark = self.path / UNFINISHED
        with suppress(OSError):
            if mark.exists():
                remove_folder(self.recording)
            elif chapters_in(self.recording):
                return True
            mark.touch(mode=0o600)
        return False

    def remove_recording(self) -> None:
        """Removes a recording that the next replay makes again. The mark makes sure that no part of it is used."""
        with suppress(OSError):
            (self.path / UNFINISHED).touch(mode=0o600)
        remove_folder(self.recording)

    @property
    def lacks_recording(self) -> bool:
        return (self.path / UNFINISHED).exists() and not self.recording.exists()

    def end_first_recording(self) -> None:
        with suppress(OSError):
            remove_file(self.path / UNFINISHED)


def position_text(position: Position) -> bytes:
    """Returns the content of the file. It always has the same size, so that it can be overwritten in place."""
    return with_checksum(orjson.dumps(list(position))).ljust(POSITION_BYTES)
