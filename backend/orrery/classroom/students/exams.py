"""When each student's time in an exam ends. It is wall time, so it also passes while the server is down."""

import logging
import time
from contextlib import suppress
from pathlib import Path

from pydantic import TypeAdapter

from orrery.classroom.students.kept import KEPT_S
from orrery.host.private_files import make_folder, replace_file
from orrery.kernel import localized

MOST_STUDENTS = 2_000
MOST_EXAMS = 50  # of one student; the oldest is forgotten
_ENDS = TypeAdapter(dict[str, float])

log = logging.getLogger("orrery.classroom")


class ExamClocks:
    """`folder` has a file for each student."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder

    def ends_s(self, student: str) -> dict[str, float]:
        """By exam, in Unix seconds."""
        try:
            return _ENDS.validate_json(self._path(student).read_bytes())
        except FileNotFoundError:
            return {}
        except (OSError, ValueError):
            log.warning("%s cannot be read: the exams in it must be begun again.", self._path(student))
            return {}

    def is_sitting(self, student: str) -> bool:
        return any(end_s > time.time() for end_s in self.ends_s(student).values())

    def end_of(self, student: str, exam: str) -> float:
        """Raises ValueError."""
        end_s = self.ends_s(student).get(exam)
        if end_s is None:
            raise ValueError(localized("begin this exam first", "먼저 시험을 시작하세요."))
        return end_s

    def check_running(self, student: str, exam: str) -> None:
        """Raises ValueError."""
        if self.end_of(student, exam) <= time.time():
            raise ValueError(localized(
                "this exam is over: look at its result, or begin it again",
                "시험이 끝났습니다. 결과를 보거나 시험을 다시 시작하세요.",
            ))

    def set_end(self, student: str, exam: str, end_s: float) -> None:
        """Raises OSError and ValueError."""
        if student and not self._path(student).exists() and len(self._of_class()) >= MOST_STUDENTS:
            raise ValueError(localized(
                "a server keeps the exams of at most {most} students: start it with another --data",
                "서버는 학생 {most}명까지의 시험을 보관합니다. --data를 바꿔 서버를 시작하세요.", most=MOST_STUDENTS,
            ))
        others = [each for each in self.ends_s(student).items() if each[0] != exam]
        make_folder(self._folder)
        replace_file(self._path(student), _ENDS.dump_json(dict([*others, (exam, end_s)][-MOST_EXAMS:])))

    def forget_old(self) -> None:
        """They are kept as long as attempts."""
        for path in self._of_class():
            with suppress(OSError):
                if time.time() - path.stat().st_mtime > KEPT_S:
                    path.unlink()

    def _of_class(self) -> list[Path]:
        return [path for path in self._folder.glob("*.json") if path != self._path("")]

    def _path(self, student: str) -> Path:
        return self._folder / f"{student or 'own'}.json"
