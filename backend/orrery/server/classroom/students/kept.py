"""Attempts on the disk. Each is a run whose folder has two more files:

    attempt.json   whose attempt it is; such a run is not listed with the earlier runs, and never expires
    progress.json  how far it has come, so that lists and hand-ins need no replay

An attempt that runs in a student's browser has an empty run, and its inputs in handed.json. The folder also has the
`results` of the attempts that this one has replaced.
"""

import asyncio
import logging
import time
from collections.abc import Container, Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from pydantic import Field

from orrery.kernel import localized
from orrery.records.base import Model
from orrery.records.student_work import ReplayCheck
from orrery.run.release import release
from orrery.runner.storage.damage import copy_of, read_copy, read_intact, write_twice
from orrery.runner.storage.private_files import replace_file
from orrery.runner.storage.run_folder import RunFolder
from orrery.server.branches.branch import Branch
from orrery.server.branches.run_store import ATTEMPT, RunStore
from orrery.server.classroom.students.prepared import PreparedCluster
from orrery.server.classroom.students.results import AttemptResult, EarlierResults
from orrery.system.files import remove_file
from orrery.teaching.exercises.attempt import RunPlace
from orrery.teaching.exercises.hand_in import LONGEST_NS, HandedAttempt, HandedPlacements, handed_from
from orrery.teaching.exercises.progress import AttemptProgress

PROGRESS, HANDED = "progress.json", "handed.json"
MOST_OF_ONE = 200  # exercises and chapters that a student of a class can begin; a hand-in holds as many

log = logging.getLogger("orrery.server.classroom")


class AttemptKey(NamedTuple):
    student: str
    exercise: str
    exam: str = ""


class AttemptLabel(Model):
    """The file attempt.json. `number`: the student's, for the roster. `is_resumed`: it comes from a hand-in. `begun_s`:
    unlike `created_s`, it stays through undo and restart. `holder`: the browser in which it runs, if any."""

    key: AttemptKey
    number: int
    name: str
    seed: int
    is_resumed: bool = False
    created_s: float = Field(default_factory=time.time)
    begun_s: float = 0.0
    holder: str = ""


class _Progress(Model):
    """The file progress.json. `confirmed`: of an attempt in a browser; earlier releases did not write it."""

    progress: AttemptProgress
    opened_s: float
    check: ReplayCheck = ""
    confirmed: AttemptProgress | None = None


class KeptAttempt:
    """An attempt on the disk, with the `progress` that its run has told. `branch`: in which it plays, or played last.
    `prepared`: the process that it was copied from. `failed_to_settle`: the progress whose replay has failed."""

    def __init__(self, label: AttemptLabel, folder: RunFolder, progress: AttemptProgress) -> None:
        self.label, self.key, self.folder, self.progress = label, label.key, folder, progress
        self.opened_s = label.created_s
        self.result, self.earlier = AttemptResult(is_resumed=label.is_resumed), EarlierResults(folder.path)
        self.branch: Branch | None = None
        self.prepared: PreparedCluster | None = None
        self.failed_to_settle: AttemptProgress | None = None
        self._is_unsaved = False

    @property
    def results(self) -> list[AttemptResult]:
        return [self.result, *self.earlier]

    @property
    def is_settling(self) -> bool:
        """Whether its last change, on this server, may still earn points."""
        return bool(self.progress.settles_ns) and not self.label.holder and not self._is_solved

    @property
    def check(self) -> ReplayCheck:
        """Why it may deserve more points than it has."""
        if self.is_settling:
            return "unchecked" if self.failed_to_settle == self.progress else "waiting"
        return "unchecked" if self.progress.unchecked and not self._is_solved else ""

    @property
    def _is_solved(self) -> bool:
        return any(each.confirmed.passed_at is not None and not each.is_resumed for each in self.results)

    def until_settled(self) -> HandedAttempt:
        """The attempt, extended by all the time that its last change has. Raises OSError and ValueError."""
        handed, end_ns = self.handed(), min(self.progress.settles_ns - self.progress.begun_ns, LONGEST_NS)
        return handed.model_copy(update={"until_ns": max(handed.until_ns, end_ns), "met": ()})

    def note_settled(self, before: AttemptProgress, handed: HandedAttempt, found: AttemptProgress) -> None:
        """Keeps the result of `until_settled`. The student may have gone on since `before`. Raises OSError."""
        if found.rank > before.rank:
            result = AttemptResult(found, is_resumed=self.label.is_resumed)
            self.earlier.keep(result, handed.model_copy(update={"met": found.met}))
        if self.progress == before:
            self.note(before.model_copy(update={"settles_ns": 0, "unchecked": found.unchecked}))

    def note(self, progress: AttemptProgress) -> None:
        """Saves the progress. If that fails, `save_again` does it later."""
        self.progress, result, self._is_unsaved = progress, self.result, True
        if not self.label.holder:
            result.confirmed = progress
        confirmed = result.confirmed if self.label.holder else None
        with suppress(OSError):
            known = _Progress(progress=progress, opened_s=self.opened_s, check=result.check, confirmed=confirmed)
            replace_file(self.folder.path / PROGRESS, known.model_dump_json().encode(), is_synced=False)
            self._is_unsaved = False

    def save_again(self) -> None:
        if self._is_unsaved:
            self.note(self.progress)

    def save_check(self, result: AttemptResult) -> None:
        if result is self.result:
            self.note(self.progress)
        elif result in self.earlier:
            self.earlier.save()

    async def keep_result(self) -> None:
        """Keeps its result before the attempt is replaced. Raises OSError."""
        if not self.earlier.wants(result := replace(self.result)):
            return
        try:
            handed = await asyncio.to_thread(self.handed)
        except (FileNotFoundError, ValueError):
            log.warning("%s cannot be read, so this exercise attempt no longer counts.", self.folder.path)
        else:
            self.earlier.keep(result, handed)

    def keep_result_of_other_release(self) -> None:
        """Keeps its result before it is replayed, because this release may simulate it differently."""
        try:
            has_points = self.progress.points and self.earlier.wants(self.result)
            if has_points and self.folder.header().run.version != release():
                self.earlier.keep(self.result, self.handed())
        except (OSError, ValueError) as error:
            log.warning("The points in %s cannot be saved before it is replayed: %s.", self.folder.path, error)

    @staticmethod
    def write_inputs(folder: RunFolder, handed: HandedAttempt) -> None:
        replace_file(folder.path / HANDED, handed.model_dump_json().encode())

    async def note_report(self, handed: HandedAttempt, claim: AttemptProgress) -> None:
        """Saves what its browser has told, also after an undo or a restart there. Raises OSError."""
        known, last = None, self.progress
        with suppress(FileNotFoundError, ValueError):
            known = await asyncio.to_thread(self.handed)
        goes_on = known is not None and _continues(handed, known) and (claim.passed_at or not last.passed_at)
        if not goes_on:
            await self.keep_result()
        if handed != known:
            await asyncio.to_thread(self.write_inputs, self.folder, handed)
        is_same = claim.includes(last) and last.includes(claim) and claim.has_broken_rule == last.has_broken_rule
        if not goes_on:
            self.result = AttemptResult(is_resumed=self.label.is_resumed).with_claim(claim)
        elif not is_same or (self.result.check == "differs" and known is not None and handed.inputs != known.inputs):
            self.keep_result_of_other_release()
            self.result = self.result.with_claim(claim)
        self.opened_s = time.time()
        self.note(claim)

    def inputs_of(self, result: AttemptResult) -> HandedAttempt | None:
        """Reads the inputs of a result; None if those of an earlier attempt are lost. Raises OSError and ValueError."""
        return self.earlier.handed(result) if result.file else self.handed()

    def to_hand_in(self, *, runs_on: bool) -> list[HandedAttempt]:
        """The earlier attempts that may be better, the best first, and then this one. `runs_on`: this one comes twice,
        first with the time that its last change lacks. Raises OSError and ValueError."""
        least = max(each.confirmed.rank for each in self.results)
        better = [
            each for each in self.earlier
            if each.unconfirmed.rank >= least and each.unconfirmed.rank > self.result.confirmed.rank
        ]
        better.sort(key=lambda each: (each.confirmed.rank, each.expected.rank), reverse=True)
        longer = [self.until_settled()] if runs_on and self.is_settling else []
        return [*filter(None, map(self.earlier.handed, better)), *longer, self.handed()]

    def handed(self) -> HandedAttempt:
        """Reads the attempt from its files. Raises OSError and ValueError."""
        if self.label.holder:
            return HandedAttempt.model_validate_json((self.folder.path / HANDED).read_bytes())
        run = self.folder.outline()
        inputs = [item for item in self.folder.inputs() if item.time_ns <= run.until_ns]
        until = self.progress.passed_at or RunPlace(run.until_ns, run.until_steps, len(inputs))
        met = () if self.progress.has_broken_rule else self.progress.met
        handed = handed_from(inputs, until, seed=run.seed, epoch_s=run.epoch_s, met=met)
        if not self.key.exam:
            return handed
        placements = HandedPlacements(version=run.version, **dict(self.folder.placements()))
        return handed.model_copy(update={"placements": placements})


class KeptAttempts:
    """All attempts. A student has one for each exercise, and one more in each exam."""

    def __init__(self, store: RunStore) -> None:
        self._store = store
        self._by_student: dict[str, dict[AttemptKey, KeptAttempt]] = {}

    def __iter__(self) -> Iterator[KeptAttempt]:
        return iter([each for own in self._by_student.values() for each in own.values()])

    def of(self, student: str) -> list[KeptAttempt]:
        """A student's attempts, in the order in which they were last opened."""
        return sorted(self._by_student.get(student, {}).values(), key=lambda each: each.opened_s)

    def get(self, key: AttemptKey) -> KeptAttempt | None:
        return self._by_student.get(key.student, {}).get(key)

    def load(self) -> None:
        """Reads the attempts. Of two for one key, which a crash may leave, the later one counts."""
        for each in sorted(filter(None, map(_read, self._store.attempts())), key=lambda each: each.label.created_s):
            if (known := self.get(each.key)) is None or known.folder.id != each.folder.id:
                self._put(each)

    def check_room(self, key: AttemptKey) -> None:
        """Raises ValueError if a student may not begin another exercise. Exams and the presenter have no limit."""
        is_limited = bool(key.student) and not key.exam and self.get(key) is None
        if is_limited and sum(not each.key.exam for each in self.of(key.student)) >= MOST_OF_ONE:
            raise ValueError(localized(
                "you have started {most} exercises and chapters, which is the limit for one student: your lecturer can "
                "make room by starting the server with a new --data folder, or by deleting this class with 'orrery "
                "class delete'",
                most=MOST_OF_ONE,
            ))

    def add(
        self, key: AttemptKey, name: str, folder: RunFolder, progress: AttemptProgress, *, is_resumed: bool,
        holder: str = "",
    ) -> KeptAttempt:
        """Makes a run the attempt, with the results that the earlier one has kept; that becomes an ordinary run. Raises
        OSError."""
        own, earlier = self.of(key.student), self.get(key)
        number = own[0].label.number if own else 1 + max((each.label.number for each in self), default=0)
        label = AttemptLabel(
            key=key, number=number if key.student else 0, name=name, seed=folder.header().run.seed,
            is_resumed=is_resumed, holder=holder, begun_s=earlier.label.begun_s if earlier is not None else time.time(),
        )
        attempt = KeptAttempt(label, folder, progress)
        if earlier is not None:
            attempt.earlier.take_from(earlier.earlier)
        attempt.note(progress)
        write_twice(folder.path / ATTEMPT, label.model_dump_json().encode())
        self._put(attempt)
        return attempt

    def forget(self, attempt: KeptAttempt) -> None:
        """Makes the attempt an ordinary run."""
        if self.get(attempt.key) is attempt:
            del self._by_student[attempt.key.student][attempt.key]
        with suppress(OSError):
            for path in (attempt.folder.path / ATTEMPT, copy_of(attempt.folder.path / ATTEMPT)):
                remove_file(path)

    def _put(self, attempt: KeptAttempt) -> None:
        if (earlier := self.get(attempt.key)) is not None:
            self.forget(earlier)
        self._by_student.setdefault(attempt.key.student, {})[attempt.key] = attempt


def read_label(folder: RunFolder) -> AttemptLabel | None:
    """Reads whose attempt a run is; None if that is lost."""
    path, parse = folder.path / ATTEMPT, AttemptLabel.model_validate_json
    label = None
    with suppress(OSError):
        label = read_intact(path, parse) or read_copy(path, parse)
    if label is None:
        log.warning("%s cannot be read, so this exercise attempt cannot be resumed.", path)
    return label


def _read(folder: RunFolder) -> KeptAttempt | None:
    if (label := read_label(folder)) is None:
        return None
    attempt = KeptAttempt(label, folder, AttemptProgress())
    with suppress(OSError, ValueError):  # it is written again when the attempt is opened
        known = _Progress.model_validate_json((folder.path / PROGRESS).read_bytes())
        attempt.progress, attempt.opened_s = known.progress, known.opened_s
        attempt.result = _result_of(label, known)
    try:
        attempt.earlier.load()
    except OSError as error:
        log.warning("%s cannot be read, so earlier attempts at an exercise do not count: %s.", error.filename, error)
    return attempt


def _result_of(label: AttemptLabel, known: _Progress) -> AttemptResult:
    if not label.holder:
        return AttemptResult(known.progress, is_resumed=label.is_resumed)
    if known.confirmed is not None:
        return AttemptResult(known.confirmed, known.progress, known.check, label.is_resumed)
    # Earlier releases have checked only solved attempts, and have taken a failed replay for one that differs.
    is_open = bool(known.check or (known.progress.met and known.progress.passed_at is None))
    confirmed = AttemptProgress() if is_open else known.progress
    return AttemptResult(confirmed, known.progress, "waiting" if is_open else "", label.is_resumed)


def _continues(later: HandedAttempt, earlier: HandedAttempt) -> bool:
    is_same_start = (later.seed, later.epoch_s) == (earlier.seed, earlier.epoch_s)
    shared = later.inputs[: len(earlier.inputs)]
    return is_same_start and later.until_ns >= earlier.until_ns and shared == earlier.inputs


def attempts_to_hand_in(attempts: Iterable[KeptAttempt], ended: Container[KeptAttempt]) -> tuple[HandedAttempt, ...]:
    """The attempts for a hand-in; if they are too many, only the best at each exercise. `ended`: those whose goals the
    student cannot wait for. Raises OSError and ValueError."""
    found = [each.to_hand_in(runs_on=each in ended) for each in attempts]
    fits = sum(map(len, found)) <= MOST_OF_ONE
    return tuple(handed for each in found for handed in (each if fits else each[:1]))
