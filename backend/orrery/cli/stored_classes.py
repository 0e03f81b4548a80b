"""The classes in a data folder, for `orrery class`.

A class is a folder in `classes/`, with the attempts, sittings and own branches of the students that it names. The
presenter's attempts, other runs and the key for hand-ins belong to no class.
"""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from orrery.runner.storage.damage import copy_of
from orrery.server.branches.run_store import RunStore
from orrery.server.classroom.class_folder import CLASSES, LESSONS, PEOPLE, written_s
from orrery.server.classroom.students.exam_files import ExamFiles
from orrery.server.classroom.students.exams import ExamClocks
from orrery.server.classroom.students.kept import read_label
from orrery.server.classroom.teaching import ClassroomState
from orrery.server.web.access.people_file import PeopleFile
from orrery.system.files import remove_file
from orrery.system.locks import lock_folder


@dataclass(frozen=True, slots=True)
class StoredClass:
    """`name`: of its folder, which is the port that it was last taught on. `students`: their people's ids. `attempts`
    and `branches`: their students, by their runs' ids. `questions`: those with votes."""

    name: str
    used_s: float
    students: frozenset[str]
    attempts: dict[str, str]
    branches: dict[str, str]
    sittings: int
    questions: int


class StoredClasses:
    """Lists and deletes classes. Methods raise OSError."""

    def __init__(self, store: RunStore) -> None:
        self._store, self._folder, self._clocks = store, store.root / CLASSES, ExamClocks(store.root)

    def all(self) -> list[StoredClass]:
        """Returns the classes, the most recently used first."""
        labels = {folder.id: read_label(folder) for folder in self._store.attempts()}
        owners = {run: label.key.student for run, label in labels.items() if label is not None}
        links = {run.id: self._store.links.of(run.id) for run in self._store.list({}).runs}
        makers = {run: link.owner for run, link in links.items() if link is not None}
        found = []
        for path in filter(written_s, self._folder.glob("*/")):
            people = PeopleFile(path / PEOPLE).read().people
            students = frozenset(each.id for each in people if each.is_student or each.student_id)
            attempts, branches = _runs_of(students, owners), _runs_of(students, makers)
            sittings = sum(len(self._clocks.sittings(student)) for student in students)
            found.append(StoredClass(
                path.name, written_s(path), students, attempts, branches, sittings, _questions(path)
            ))
        return sorted(found, key=lambda each: each.used_s, reverse=True)

    def is_in_use(self, name: str) -> bool:
        lock = lock_folder(self._folder / name)
        if lock is not None:
            lock.release()
        return lock is None

    @contextmanager
    def deleting(self, name: str) -> Iterator[StoredClass]:
        """Keeps servers out of a class, yields it, and deletes it if the block succeeds. The list of students goes
        last, so that an interrupted deletion can be repeated. Raises LookupError and ValueError."""
        path = self._folder / name
        if name not in (each.name for each in self._folder.glob("*/") if written_s(each)):
            raise LookupError(f"there is no class '{name}': see 'orrery class list'")
        lock = lock_folder(path)
        if lock is None:
            raise ValueError(f"a server is using class {name}: stop that server first")
        try:
            classes = {each.name: each for each in self.all()}
            found = classes.pop(name)
            yield found
            shared = {student for other in classes.values() for student in other.students}  # if a folder was copied
            self._delete_work(found.students - shared, found.attempts | found.branches)
            for file in (copy_of(path / PEOPLE), path / LESSONS, path / PEOPLE):
                remove_file(file)
        except BaseException:
            lock.release()
            raise
        lock.remove_folder()

    def _delete_work(self, students: frozenset[str], runs: dict[str, str]) -> None:
        for run in _runs_of(students, runs):
            self._store.delete(run)
        others = (student for student in self._clocks.students() if student not in students)
        for exam in self._clocks.begun(students) - self._clocks.begun(others):
            ExamFiles(self._store.root).delete(exam)
        for student in students:
            self._clocks.delete(student)


def _runs_of(students: frozenset[str], owners: dict[str, str]) -> dict[str, str]:
    return {run: student for run, student in owners.items() if student in students}


def _questions(folder: Path) -> int:
    """Counts the questions with votes, each of which has a row for its option A."""
    with suppress(OSError, ValueError):
        return sum(row[4] == "A" for row in ClassroomState.model_validate_json((folder / LESSONS).read_bytes()).rows())
    return 0
