"""Who is in an exam now. Every request and batch asks this, so the ends of the sittings are kept in memory."""

import time
from collections.abc import Callable

from orrery.server.classroom.students.exams import ExamClocks
from orrery.teaching.lessons.library import exam_names


class RunningExams:
    """Follows the sittings in `clocks`. `on_change` is called when one begins or is ended, but not when time is up."""

    def __init__(self, clocks: ExamClocks) -> None:
        self.on_change: Callable[[], object] = lambda: None
        self._clocks = clocks
        self._ends_s: dict[str, float] = {}  # by student
        self._class_ends_s: dict[str, float] = {}  # the same, but only of a lecturer's own exams
        self._class_end_s = 0.0
        clocks.on_change = self._note
        for student in clocks.students():
            self._note(student)

    def binds(self, student: str) -> bool:
        """Whether the rules of an exam apply to this student. A lecturer's exam binds the whole class while anybody
        is taking it, because a student can always open another window as somebody else."""
        return max(self._ends_s.get(student, 0.0), self._class_end_s if student else 0.0) > time.time()

    def is_class_locked(self) -> bool:
        """Whether anybody is taking a lecturer's exam."""
        return self._class_end_s > time.time()

    def _note(self, student: str) -> None:
        running = {exam: each.end_s for exam, each in self._clocks.sittings(student).items() if each.left_s}
        self._ends_s[student] = max(running.values(), default=0.0)
        self._class_ends_s.pop(student, None)
        if student and (own := [end_s for exam, end_s in running.items() if locks_class(exam)]):
            self._class_ends_s[student] = max(own)
        self._class_end_s = max(self._class_ends_s.values(), default=0.0)
        self.on_change()


def locks_class(exam: str) -> bool:
    """Tells whether an exam binds the whole class. The built-in practice exam binds only the student who takes it."""
    return exam not in exam_names()
