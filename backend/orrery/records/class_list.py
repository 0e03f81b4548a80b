"""What the presenter manages in a class: its list of students, and its exams."""

from pydantic import Field

from orrery.records.base import Model, Words
from orrery.records.student_work import ReplayCheck


class ListedStudentView(Model):
    student_id: str
    name: str
    code: str
    has_entered: bool           # the code, on a device that still has it


class SittingRow(Model):
    """A student's last sitting of an exam. `student`: the number in the roster; 0 before the first task."""
    student: int
    student_id: str
    name: str
    sitting: int                # 1 for the first
    left_s: float
    earned: int
    earlier_best: int           # points in earlier sittings
    check: ReplayCheck          # after its end: why it may deserve more points


class ExamRoster(Model):
    id: str
    title: Words
    is_open: bool
    points: int
    rows: tuple[SittingRow, ...]
    warning: Words | None = None    # its tasks have public solutions
    locks_class: bool = False       # while anybody takes it, all students can use nothing else


class ClassView(Model):
    """GET /api/class, and the answer to the requests below it. POST /api/class/list has a CSV file as its body."""
    students: tuple[ListedStudentView, ...]     # empty without a class list
    exams: tuple[ExamRoster, ...]
    problem: Words | None       # why the last changes are not on the disk


class OpenExamRequest(Model):
    """POST /api/class/exam. Closing an exam ends the time of all who are taking it."""
    exam: str = Field(max_length=100)
    is_open: bool


class NewCodeRequest(Model):
    """POST /api/class/code: replaces a student's code, and signs out their devices."""
    student_id: str = Field(max_length=100)
