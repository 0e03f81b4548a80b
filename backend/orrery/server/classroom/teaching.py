"""The state of the lesson that is taught. Its place, clock, votes and tables are kept, so that it survives a crash."""

import asyncio
import logging
import secrets
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import Literal, NamedTuple

from pydantic import BaseModel, Field, SkipValidation, ValidationError

from orrery.records.base import Words
from orrery.runner.storage.private_files import replace_file
from orrery.server.classroom.ballots import Ballot, ResultRow, rows_of
from orrery.teaching.lessons.format import Lesson, in_both
from orrery.teaching.lessons.outline import Caption, Outline, Section

log = logging.getLogger("orrery.server.classroom")


class TableAnswers(BaseModel):
    """A table's guesses and results, by row. The class's `guesses` are by column."""

    guesses: dict[int, dict[int, bool]] = {}
    results: dict[int, tuple[bool, ...]] = {}
    lasted_s: dict[int, tuple[int, ...]] = {}


class Detour(NamedTuple):
    """A section that is shown instead of the lesson's own, and the step in it."""

    section: Section
    step: int = 0
    is_row: bool = False


@dataclass(slots=True)
class Showing:
    """How the current step is shown; a crash loses it. See `ShownStep` for `move`, `from_ms` and `plays`."""

    move: int = 0
    detour: Detour | None = None
    from_ms: int | None = 0
    plays: bool = True
    duration_ms: int | None = None  # None until it is prepared
    results: dict[str, tuple[bool, ...]] = field(default_factory=dict)
    problem: Words | None = None
    waits: bool = False
    trying: tuple[int, ...] = ()  # rows of its table
    is_going_live: bool = False
    live: str = ""  # the branch that is shown instead
    is_over: bool = False  # Page Down was pressed at the last step; another one ends the lesson

    @property
    def is_preparing(self) -> bool:
        return self.is_going_live or (self.duration_ms is None and self.problem is None)


class Teaching(BaseModel):
    """A lesson that is being taught. `at`: the caption. `clock_s`: the wall time at which the timetable began, with a
    step forward or an exercise. Ballots and tables are kept by the place of their step."""

    id: str
    lesson: Lesson
    alone: bool
    at: int
    began: str = Field(default_factory=lambda: time.strftime("%Y-%m-%d %H:%M"))
    clock_s: float | None = None
    ballots: dict[str, Ballot] = {}
    tables: dict[str, TableAnswers] = {}
    showing: SkipValidation[Showing] = Field(default_factory=Showing, exclude=True)

    @cached_property
    def outline(self) -> Outline:
        return Outline(self.lesson)

    @property
    def caption(self) -> Caption:
        return self.outline.captions[self.at]

    @property
    def ballot(self) -> Ballot:
        return self.ballots.setdefault(self.caption.placed.place, Ballot())

    @property
    def table(self) -> TableAnswers:
        return self.table_at(self.caption.placed.place)

    def table_at(self, place: str) -> TableAnswers:
        return self.tables.setdefault(place, TableAnswers())

    @property
    def shown(self) -> tuple[Section, int]:
        """The section on the screen, and the step in it."""
        detour = self.showing.detour
        return (detour.section, detour.step) if detour else self._step_of(self.caption)

    @property
    def ahead(self) -> list[tuple[Section, int]]:
        """The step that Page Down will show, unless that follows a question."""
        detour, following = self.showing.detour, self.outline.captions[self.at + 1 : self.at + 2]
        if detour is not None:
            return [(detour.section, detour.step + 1)] if detour.step + 1 < detour.section.shown_steps else []
        return [self._step_of(each) for each in following if self.caption.kind != "question"]

    def _step_of(self, caption: Caption) -> tuple[Section, int]:
        return self.outline.sections[caption.section], caption.number

    def withholds(self, section: int, step: int) -> bool:
        """Whether a step of one of `all_sections` lies after an open question, or gives an answer. A built-in scene
        and a detour have no secrets."""
        captions, sections = self.outline.captions, self.outline.sections
        if section >= len(sections):
            return section not in self.outline.detour_places
        asked = next((each for each in captions[self.at :] if each.kind == "question"), None)
        is_later = asked is not None and (section, step) > (asked.section, asked.number)
        return is_later and sections[section].steps[0].step.scene is None

    @property
    def is_voting(self) -> bool:
        return self.caption.kind == "question" and not self.ballot.is_closed

    def has_vote_of(self, voter: str) -> bool:
        return any(voter in each.votes for ballot in self.ballots.values() for each in ballot.rounds)

    def reopen_empty_ballots(self) -> None:
        """Reopens the questions that were passed without votes, for when the lesson returns to them."""
        self.ballots = {place: ballot for place, ballot in self.ballots.items() if ballot.has_votes}

    def start_clock(self, now_s: float) -> None:
        """Starts the timetable. The parts before the first one count as taught."""
        if self.clock_s is None:
            self.clock_s = now_s - 60 * sum(part.minutes for part in self.lesson.parts[: self.caption.part])

    def rows(self) -> Iterator[ResultRow]:
        asked = [caption.placed for caption in self.outline.captions if caption.kind == "question"]
        for number, placed in enumerate(asked, 1):
            ballot = self.ballots.get(placed.place)
            if placed.step.question is not None and ballot is not None and ballot.has_votes:
                yield from rows_of((self.began, in_both(self.lesson.title), number), placed.step.question, ballot)


class ClassroomState(BaseModel):
    """What a class keeps. `earlier`: the votes of earlier lessons. `voter_key`: signs voters. `open_exams`: what the
    presenter has decided, by the exam's id. `released`: the ids of the lecturer's lessons that students may study."""

    orrery: Literal["classroom/1"] = "classroom/1"
    teaching: Teaching | None = None
    earlier: list[ResultRow] = []
    voter_key: str = Field(default_factory=secrets.token_hex)
    open_exams: dict[str, bool] = {}
    released: list[str] = []

    def set_open(self, exam: str, is_open: bool) -> None:
        self.open_exams[exam] = is_open

    def rows(self) -> list[ResultRow]:
        return [*self.earlier, *(self.teaching.rows() if self.teaching is not None else ())]

    def end_lesson(self) -> None:
        self.earlier, self.teaching = self.rows(), None


class ClassroomFile:
    """The state with its file. `problem`: why it cannot be written; "" if it can."""

    def __init__(self, path: Path | None) -> None:
        self._path = path
        self._changes = self._written = self._on_disk = 0
        self._lock, self._writing = asyncio.Lock(), threading.Lock()
        self.problem = ""
        self.state = self._read()

    def _read(self) -> ClassroomState:
        if self._path is None or not self._path.exists():
            return ClassroomState()
        try:
            return ClassroomState.model_validate_json(self._path.read_bytes())
        except (OSError, ValidationError):
            kept = self._path.with_suffix(".unreadable")
            self._path.replace(kept)
            log.warning("The last lesson and its votes cannot be read. Their file has been renamed to %s.", kept)
            return ClassroomState()

    async def save(self) -> None:
        """Writes the state, and returns when it is on the disk. Votes that arrive together are written together."""
        self._changes = wanted = self._changes + 1
        async with self._lock:
            if self._written < wanted:
                self._written = self._changes
                await asyncio.to_thread(self._write, self._changes, self._data())

    def save_now(self) -> None:
        self._changes += 1
        self._write(self._changes, self._data())

    def _data(self) -> bytes:
        return self.state.model_dump_json().encode()

    def _write(self, change: int, data: bytes) -> None:
        """A thread goes on when its `save` is cancelled, so a later write may meet it or overtake it."""
        with self._writing:
            try:
                if self._path is not None and change > self._on_disk:
                    replace_file(self._path, data)
                    self._on_disk, self.problem = change, ""
            except OSError as error:
                if not self.problem:
                    log.warning("The lesson and its votes cannot be saved now: %s.", error.strerror)
                self.problem = error.strerror or str(error)
