"""When each student's time in an exam ends. It is wall time, so it also passes while the server is down."""

import logging
import time
from pathlib import Path

from pydantic import TypeAdapter

from orrery.host.private_files import make_folder, replace_file
from orrery.kernel import localized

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

    def check_running(self, student: str, exam: str) -> None:
        """Raises ValueError."""
        end_s = self.ends_s(student).get(exam)
        if end_s is None:
            raise ValueError(localized("begin this exam first", "먼저 시험을 시작하세요."))
        if end_s <= time.time():
            raise ValueError(localized(
                "this exam is over: look at its result, or begin it again",
                "시험이 끝났습니다. 결과를 보거나 시험을 다시 시작하세요.",
            ))

    def set_end(self, student: str, exam: str, end_s: float) -> None:
        """Raises OSError."""
        others = [each for each in self.ends_s(student).items() if each[0] != exam]
        make_folder(self._folder)
        replace_file(self._path(student), _ENDS.dump_json(dict([*others, (exam, end_s)][-MOST_EXAMS:])))

    def _path(self, student: str) -> Path:
        return self._folder / f"{student or 'own'}.json"
