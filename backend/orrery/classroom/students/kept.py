"""Attempts on the disk. Each is a run whose folder has two more files:

    attempt.json   whose attempt it is; such a run is neither listed nor deleted with old runs
    progress.json  how far it has come, so that lists and hand-ins need no replay

An attempt that runs in a student's browser has an empty run, and its inputs in handed.json.
"""

import logging
import time
from collections.abc import Iterator
from contextlib import suppress
from typing import NamedTuple

from pydantic import Field

from orrery.branches.branch import Branch
from orrery.branches.run_store import ATTEMPT, RunStore
from orrery.classroom.students.prepared import PreparedCluster
from orrery.exercises.attempt import RunPlace
from orrery.exercises.hand_in import HandedAttempt, handed_from
from orrery.exercises.progress import AttemptProgress
from orrery.host.damage import copy_of, read_copy, read_intact, write_twice
from orrery.host.private_files import replace_file
from orrery.host.run_folder import RunFolder
from orrery.kernel import localized
from orrery.records.base import Model
from orrery.records.student_work import ReplayCheck

PROGRESS, HANDED = "progress.json", "handed.json"
KEPT_S = 30 * 24 * 3600.0  # after its last use, for a member of a class, whose cookie lasts as long
MOST_ATTEMPTS, MOST_OF_ONE = 10_000, 200

log = logging.getLogger("orrery.classroom")


class AttemptKey(NamedTuple):
    student: str
    exercise: str
    exam: str = ""


class AttemptLabel(Model):
    """`number`: the student's, for the roster. `name`: of its branch. `is_resumed`: it comes from a hand-in.
    `begun_s`: unlike `created_s`, it stays through undo and restart. `holder`: the browser in which it runs, if any."""

    key: AttemptKey
    number: int
    name: str
    seed: int
    is_resumed: bool = False
    created_s: float = Field(default_factory=time.time)
    begun_s: float = 0.0
    holder: str = ""


class _Progress(Model):
    progress: AttemptProgress
    opened_s: float
    check: ReplayCheck = ""


class KeptAttempt:
    """`branch`: in which it plays, or played last. `prepared`: the process that it was copied from."""

    def __init__(self, label: AttemptLabel, folder: RunFolder, progress: AttemptProgress) -> None:
        self.label, self.key, self.folder, self.progress = label, label.key, folder, progress
        self.opened_s = label.created_s
        self.check: ReplayCheck = ""
        self.branch: Branch | None = None
        self.prepared: PreparedCluster | None = None

    def note(self, progress: AttemptProgress) -> None:
        """If it cannot be written, the run has it too."""
        self.progress = progress
        with suppress(OSError):
            text = _Progress(progress=progress, opened_s=self.opened_s, check=self.check).model_dump_json()
            replace_file(self.folder.path / PROGRESS, text.encode(), is_synced=False)

    @staticmethod
    def write_inputs(folder: RunFolder, handed: HandedAttempt) -> None:
        """Of an attempt in a browser. Raises OSError."""
        replace_file(folder.path / HANDED, handed.model_dump_json().encode())

    def note_report(self, handed: HandedAttempt, progress: AttemptProgress) -> None:
        """What its browser has told. The same inputs are not checked again. Raises OSError."""
        is_known = False
        with suppress(OSError, ValueError):
            is_known = self.progress != AttemptProgress() and handed == self.handed()
        self.opened_s = time.time()
        if not is_known:
            self.write_inputs(self.folder, handed)
            self.check = "" if progress.passed_at is None else "waiting"
        self.note(self.progress if is_known and progress.passed_at is not None else progress)

    def handed(self) -> HandedAttempt:
        """From its files. Raises OSError and ValueError."""
        if self.label.holder:
            return HandedAttempt.model_validate_json((self.folder.path / HANDED).read_bytes())
        run = self.folder.outline()
        inputs = [item for item in self.folder.inputs() if item.time_ns <= run.until_ns]
        until = self.progress.passed_at or RunPlace(run.until_ns, run.until_steps, len(inputs))
        met = () if self.progress.has_broken_rule else self.progress.met
        return handed_from(inputs, until, seed=run.seed, epoch_s=run.epoch_s, met=met)


class KeptAttempts:
    """A student has one for each exercise, and one more in each exam."""

    def __init__(self, store: RunStore) -> None:
        self._store = store
        self._by_student: dict[str, dict[AttemptKey, KeptAttempt]] = {}

    def __iter__(self) -> Iterator[KeptAttempt]:
        return iter([each for own in self._by_student.values() for each in own.values()])

    def of(self, student: str) -> list[KeptAttempt]:
        """The one that was opened last comes last."""
        return sorted(self._by_student.get(student, {}).values(), key=lambda each: each.opened_s)

    def get(self, key: AttemptKey) -> KeptAttempt | None:
        return self._by_student.get(key.student, {}).get(key)

    def load(self) -> None:
        """Of two for one key, which a crash may leave, the later one counts."""
        for each in sorted(filter(None, map(_read, self._store.attempts())), key=lambda each: each.label.created_s):
            if each.key.student and time.time() - each.opened_s > KEPT_S:
                self.forget(each)
            else:
                self._put(each)

    def check_room(self, key: AttemptKey) -> None:
        """Raises ValueError."""
        is_full = sum(map(len, self._by_student.values())) >= MOST_ATTEMPTS or len(self.of(key.student)) >= MOST_OF_ONE
        if is_full and self.get(key) is None:
            raise ValueError(localized(
                "a server keeps at most {most} attempts, and {own} of one student: start it with another --data",
                "서버는 실습을 {most}개까지, 한 학생당 {own}개까지 보관합니다. --data를 바꿔 서버를 시작하세요.",
                most=MOST_ATTEMPTS, own=MOST_OF_ONE,
            ))

    def add(
        self, key: AttemptKey, name: str, folder: RunFolder, progress: AttemptProgress, *, is_resumed: bool,
        holder: str = "",
    ) -> KeptAttempt:
        """Makes a run the attempt; the earlier one becomes an ordinary run. Raises OSError."""
        own, earlier = self.of(key.student), self.get(key)
        number = own[0].label.number if own else 1 + max((each.label.number for each in self), default=0)
        label = AttemptLabel(
            key=key, number=number if key.student else 0, name=name, seed=folder.header().run.seed,
            is_resumed=is_resumed, holder=holder, begun_s=earlier.label.begun_s if earlier is not None else time.time(),
        )
        attempt = KeptAttempt(label, folder, progress)
        attempt.note(progress)
        write_twice(folder.path / ATTEMPT, label.model_dump_json().encode())
        self._put(attempt)
        return attempt

    def forget(self, attempt: KeptAttempt) -> None:
        """It becomes an ordinary run."""
        if self.get(attempt.key) is attempt:
            del self._by_student[attempt.key.student][attempt.key]
        with suppress(OSError):
            for path in (attempt.folder.path / ATTEMPT, copy_of(attempt.folder.path / ATTEMPT)):
                path.unlink(missing_ok=True)

    def _put(self, attempt: KeptAttempt) -> None:
        if (earlier := self.get(attempt.key)) is not None:
            self.forget(earlier)
        self._by_student.setdefault(attempt.key.student, {})[attempt.key] = attempt


def _read(folder: RunFolder) -> KeptAttempt | None:
    path, parse = folder.path / ATTEMPT, AttemptLabel.model_validate_json
    label = None
    with suppress(OSError):
        label = read_intact(path, parse) or read_copy(path, parse)
    if label is None:
        log.warning("%s cannot be read, so this attempt at an exercise is not continued.", path)
        return None
    attempt = KeptAttempt(label, folder, AttemptProgress())
    with suppress(OSError, ValueError):  # it is written again when the attempt is opened
        known = _Progress.model_validate_json((folder.path / PROGRESS).read_bytes())
        attempt.progress, attempt.opened_s, attempt.check = known.progress, known.opened_s, known.check
    return attempt
