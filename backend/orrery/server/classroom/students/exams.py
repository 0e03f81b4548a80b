"""When each student's time in an exam ends. It is wall time, so it also passes while the server is down."""

import asyncio
import logging
import math
import time
from collections.abc import Callable, Iterable
from contextlib import suppress
from pathlib import Path

from pydantic import TypeAdapter

from orrery.kernel import localized
from orrery.records.base import Model
from orrery.runner.storage.damage import DAMAGED, keep_original
from orrery.runner.storage.private_files import make_folder, replace_file
from orrery.system.files import remove_file
from orrery.teaching.exercises.hand_in import RUNS_ON_S

EXAMS = "exams"  # in the data folder

log = logging.getLogger("orrery.server.classroom")


class ExamSitting(Model):
    """One time that a student takes an exam. `end_s`: in Unix seconds. `number`: 1 for the student's first.
    `earlier_best`: the points of the sittings before, whose attempts it has replaced. `is_ended_early`: by the student.
    `is_closed`: by the lecturer."""

    end_s: float
    number: int = 1
    is_ended_early: bool = False
    earlier_best: int = 0
    is_closed: bool = False

    @property
    def left_s(self) -> float:
        return max(0.0, self.end_s - time.time())

    @property
    def is_time_up(self) -> bool:
        return not (self.left_s or self.is_ended_early or self.is_closed)

    @property
    def runs_on_s(self) -> int:
        """What is left of the time after its end in which goals are waited for."""
        return 0 if self.left_s else max(0, math.ceil(self.end_s + RUNS_ON_S - time.time()))


_SITTINGS = TypeAdapter(dict[str, ExamSitting | float])  # a number is the end of a first sitting


class ExamClocks:
    """The sittings, in a file for each student. `problem`: why the end of a closed exam is not on the disk."""

    def __init__(self, data: Path) -> None:
        self._folder = data / EXAMS
        self._unsaved: dict[str, dict[str, ExamSitting]] = {}  # by student
        self.problem = ""
        self.on_change: Callable[[str], object] = lambda student: None  # after a student's sittings have changed

    def sittings(self, student: str) -> dict[str, ExamSitting]:
        if student in self._unsaved:
            return self._unsaved[student]
        try:
            found = _SITTINGS.validate_json(self._path(student).read_bytes())
        except FileNotFoundError:
            return {}
        except (OSError, ValueError):
            log.warning("%s cannot be read: the exams in it must be restarted.", self._path(student))
            with suppress(OSError):
                keep_original(self._path(student))  # the next sitting replaces the file
            return {}
        return {exam: one if isinstance(one, ExamSitting) else ExamSitting(end_s=one) for exam, one in found.items()}

    def students(self) -> list[str]:
        """Returns those who have begun an exam."""
        return ["" if path == self._path("") else path.stem for path in self._folder.glob("*.json")]

    def begun(self, students: Iterable[str]) -> set[str]:
        return {exam for student in students for exam in self.sittings(student)}

    def is_running(self, student: str, exam: str) -> bool:
        return any(each.left_s for name, each in self.sittings(student).items() if name == exam)

    def sitting(self, student: str, exam: str) -> ExamSitting:
        found = self.sittings(student).get(exam)
        if found is None:
            raise ValueError(localized("start this exam first"))
        return found

    def check_running(self, student: str, exam: str) -> None:
        if not self.sitting(student, exam).left_s:
            raise ValueError(localized("this exam is over: see your result under Exercises"))

    def begin(self, student: str, exam: str, minutes: float, *, has_one_sitting: bool, points: int) -> None:
        """Begins a sitting. `points`: those of the last one, which is over. Raises OSError and ValueError."""
        last = self.sittings(student).get(exam)
        if last is not None and has_one_sitting:
            raise ValueError(localized("you have already taken this exam, and it can be taken only once"))
        number, best = (last.number + 1, max(last.earlier_best, points)) if last else (1, 0)
        self._keep(student, exam, ExamSitting(end_s=time.time() + 60 * minutes, number=number, earlier_best=best))

    def end(self, student: str, exam: str) -> None:
        sitting = self.sitting(student, exam)
        if sitting.left_s:
            sitting = sitting.model_copy(update={"end_s": time.time(), "is_ended_early": True})
            self._keep(student, exam, sitting)

    def close(self, student: str, exam: str) -> None:
        """Ends a student's time, also if the disk is full: then `save_again` writes that."""
        sittings = self.sittings(student)
        if exam in sittings and sittings[exam].left_s:
            closed = sittings[exam].model_copy(update={"end_s": time.time(), "is_closed": True})
            self._unsaved[student] = sittings | {exam: closed}
            self.on_change(student)

    async def save_again(self) -> None:
        try:
            while self._unsaved:
                self._write(*next(iter(self._unsaved.items())))
                await asyncio.sleep(0)  # a class has many files
            self.problem = ""
        except OSError as error:
            self.problem = error.strerror or str(error)

    def delete(self, student: str) -> None:
        """Deletes all sittings of a student. Raises OSError."""
        path = self._path(student)
        for each in (*(self._folder / DAMAGED).glob(f"{path.name}*"), path):
            remove_file(each)

    def _keep(self, student: str, exam: str, sitting: ExamSitting) -> None:
        self._write(student, self.sittings(student) | {exam: sitting})

    def _write(self, student: str, sittings: dict[str, ExamSitting]) -> None:
        make_folder(self._folder)
        replace_file(self._path(student), _SITTINGS.dump_json(dict(sittings)))
        self._unsaved.pop(student, None)
        self.on_change(student)

    def _path(self, student: str) -> Path:
        return self._folder / f"{student or 'own'}.json"
