"""Begins, ends and closes exams. Requests raise ValueError."""

from collections.abc import Callable, Collection, Iterable

from orrery.kernel import localized
from orrery.records.student_work import ReplayCheck
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.students.catalogue import exercises_of
from orrery.server.classroom.students.exercise_service import ExerciseService
from orrery.server.classroom.students.kept import AttemptKey, KeptAttempt
from orrery.server.classroom.students.running_exams import locks_class


class ExamService:
    """`is_class_locked` tells whether anybody is taking a lecturer's exam."""

    def __init__(self, manager: RunManager, service: ExerciseService, is_class_locked: Callable[[], bool]) -> None:
        self._manager, self._service, self._is_class_locked = manager, service, is_class_locked

    def check_usable(self, student: str, exam: str) -> None:
        """Refuses a student the practice exam while a lecturer's exam is running."""
        if student and exam and not locks_class(exam) and self._is_class_locked():
            raise ValueError(localized(
                "the practice exam is closed while another exam is running: try again when that has ended",
            ))

    async def begin(self, student: str, exam: str) -> None:
        service = self._service
        async with service.turn(student):
            catalogue = await service.catalogue()
            lesson, last = catalogue.exam(exam), service.clocks.sittings(student).get(exam)
            if last is not None and last.left_s:
                return
            if student and not catalogue.is_open(exam):
                raise ValueError(localized("this exam is not open: wait until your lecturer opens it"))
            if exam in catalogue.own_exams:
                service.exam_files.keep(exam, lesson)
            service.clocks.begin(
                student, exam, sum(part.minutes for part in lesson.parts),
                has_one_sitting=catalogue.has_one_sitting(student, exam), points=exam_points(service, student, exam),
            )
            for attempt in _tasks(service, student, exam):
                service.branches.drop(attempt)
        for first in [*exercises_of(lesson).values()][:1]:
            await service.expect(AttemptKey(student, first.id, exam))

    async def end(self, student: str, exam: str) -> None:
        async with self._service.turn(student):
            self._service.clocks.end(student, exam)
            self._tell_branches(exam, [student])

    async def close(self, exam: str, students: Collection[str]) -> None:
        for student in students:
            self._service.clocks.close(student, exam)
        self._tell_branches(exam, students)
        await self._service.clocks.save_again()

    def _tell_branches(self, exam: str, students: Iterable[str]) -> None:
        for student in students:
            for attempt in _tasks(self._service, student, exam):
                if attempt.branch is not None:
                    attempt.branch.exercise.set_deadline(self._service.ends_s(attempt.key))
        self._manager.announcer.tell_all()


def exam_points(service: ExerciseService, student: str, exam: str) -> int:
    """The points of the last sitting. The best attempt at each task counts."""
    return sum(max(each.confirmed.points for each in task.results) for task in _tasks(service, student, exam))


def exam_check(service: ExerciseService, student: str, exam: str) -> ReplayCheck:
    """Why the last sitting may deserve more points."""
    checks = {task.check for task in _tasks(service, student, exam)}
    return "waiting" if "waiting" in checks else "unchecked" if "unchecked" in checks else ""


def _tasks(service: ExerciseService, student: str, exam: str) -> list[KeptAttempt]:
    return [each for each in service.attempts.of(student) if each.key.exam == exam]
