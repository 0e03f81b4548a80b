"""What is kept of a lesson, so that it continues after a crash: its place, its clock, its votes and its tables."""

import asyncio
import logging
import secrets
import time
from collections.abc import Iterator
from functools import cached_property
from pathlib import Path
from typing import Literal

from pydantic import BaseModel, Field, ValidationError

from orrery.classroom.ballots import Ballot, ResultRow, rows_of
from orrery.host.private_files import replace_file
from orrery.lessons.format import Lesson, in_both
from orrery.lessons.outline import Caption, Outline

log = logging.getLogger("orrery.classroom")

ROWS_KEPT = 5_000  # of the votes of earlier lessons
EXAMS_KEPT = 1_000  # that were opened or closed


class TableAnswers(BaseModel):
    """By row. `guesses` are those of the class, by column."""

    guesses: dict[int, dict[int, bool]] = {}
    results: dict[int, tuple[bool, ...]] = {}


class Teaching(BaseModel):
    """`at`: the caption. `clock_s`: the wall time at which the timetable began, with a step forward or an exercise.
    Ballots and tables are kept by the place of their step."""

    id: str
    lesson: Lesson
    alone: bool
    at: int
    began: str = Field(default_factory=lambda: time.strftime("%Y-%m-%d %H:%M"))
    clock_s: float | None = None
    ballots: dict[str, Ballot] = {}
    tables: dict[str, TableAnswers] = {}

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
        return self.tables.setdefault(self.caption.placed.place, TableAnswers())

    @property
    def is_voting(self) -> bool:
        return self.caption.kind == "question" and not self.ballot.is_closed

    def has_vote_of(self, voter: str) -> bool:
        return any(voter in each.votes for ballot in self.ballots.values() for each in ballot.rounds)

    def reopen_empty_ballots(self) -> None:
        """A question that was passed without votes can be voted on when the lesson returns to it."""
        self.ballots = {place: ballot for place, ballot in self.ballots.items() if ballot.has_votes}

    def start_clock(self) -> None:
        """The parts before the first one count as taught."""
        if self.clock_s is None:
            self.clock_s = time.time() - 60 * sum(part.minutes for part in self.lesson.parts[: self.caption.part])

    def rows(self) -> Iterator[ResultRow]:
        asked = [caption.placed for caption in self.outline.captions if caption.kind == "question"]
        for number, placed in enumerate(asked, 1):
            ballot = self.ballots.get(placed.place)
            if placed.step.question is not None and ballot is not None and ballot.has_votes:
                yield from rows_of((self.began, in_both(self.lesson.title), number), placed.step.question, ballot)


class ClassroomState(BaseModel):
    """`earlier`: the votes of earlier lessons. `voter_key`: signs voters. `open_exams`: what the presenter has
    decided, by the exam's id."""

    orrery: Literal["classroom/1"] = "classroom/1"
    teaching: Teaching | None = None
    earlier: list[ResultRow] = []
    voter_key: str = Field(default_factory=secrets.token_hex)
    open_exams: dict[str, bool] = {}

    def set_open(self, exam: str, is_open: bool) -> None:
        self.open_exams.pop(exam, None)
        self.open_exams = dict([*self.open_exams.items(), (exam, is_open)][-EXAMS_KEPT:])

    def rows(self) -> list[ResultRow]:
        return [*self.earlier, *(self.teaching.rows() if self.teaching is not None else ())]

    def end_lesson(self) -> None:
        self.earlier, self.teaching = self.rows()[-ROWS_KEPT:], None


class ClassroomFile:
    """`problem`: why it cannot be written; "" if it can."""

    def __init__(self, path: Path | None) -> None:
        self._path = path
        self._changes = self._written = 0
        self._lock = asyncio.Lock()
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
            log.warning("The last lesson and its votes cannot be read. Their file is now %s.", kept)
            return ClassroomState()

    async def save(self) -> None:
        """Returns when the state as it is now is on the disk. Votes that arrive together are written together."""
        self._changes = wanted = self._changes + 1
        async with self._lock:
            if self._written < wanted:
                self._written = self._changes
                await asyncio.to_thread(self._write, self._data())

    def save_now(self) -> None:
        self._write(self._data())

    def _data(self) -> bytes:
        return self.state.model_dump_json().encode()

    def _write(self, data: bytes) -> None:
        try:
            if self._path is not None:
                replace_file(self._path, data)
            self.problem = ""
        except OSError as error:
            if not self.problem:
                log.warning("The lesson and its votes cannot be saved now: %s.", error.strerror)
            self.problem = error.strerror or str(error)
