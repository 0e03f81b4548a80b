"""Copies of the lecturer's exams that somebody has begun. With them, results stay visible and can be handed in after
the exam's file was changed, or when a server is started without it.

An exam's id is a hash of its text, with the built-in exercises that it names. Release 94ab0748 computed other ids.
"""

import logging
from collections.abc import Collection, Mapping
from contextlib import suppress
from pathlib import Path

from orrery.runner.storage.private_files import make_folder, replace_file
from orrery.server.classroom.students.exams import EXAMS
from orrery.system.files import remove_file
from orrery.teaching.exercises.library import exercise_names
from orrery.teaching.lessons.format import Lesson

log = logging.getLogger("orrery.server.classroom")


class ExamFiles:
    def __init__(self, data: Path) -> None:
        self._folder = data / EXAMS / "files"
        self.kept: dict[str, Lesson] = {}
        self._begun: Mapping[str, Collection[str]] = {}
        self._ids: dict[str, str] = {}

    def load(self, begun: Mapping[str, Collection[str]], given: Mapping[str, Lesson]) -> None:
        """Reads the copies of the `begun` exams, each given with the tasks that were opened. Earlier releases kept no
        copies, so these are made of the `given` exams."""
        self._begun = begun
        for path in sorted(self._folder.glob("*.json")):
            try:
                if path.stem in begun:
                    self.kept[path.stem] = Lesson.model_validate_json(path.read_bytes())
            except (OSError, ValueError):
                log.warning("%s cannot be read: load this exam's file on the server to see its results.", path)
        for name, exam in self.as_begun(given).items():
            with suppress(OSError):  # the next server tries again
                if name in begun:
                    self.keep(name, exam)

    def keep(self, name: str, exam: Lesson) -> None:
        if name not in self.kept:
            make_folder(self._folder)
            replace_file(self._folder / f"{name}.json", exam.model_dump_json().encode())
            self.kept[name] = exam

    def delete(self, name: str) -> None:
        """Deletes the copy of an exam, if there is one. Raises OSError."""
        remove_file(self._folder / f"{name}.json")

    def as_begun(self, exams: Mapping[str, Lesson]) -> dict[str, Lesson]:
        """The same exams, by the ids that their sittings have."""
        for name, exam in exams.items():
            if name not in self._ids:
                taken = {*exams, *self._ids.values()}
                others = (each for each in self._begun if each not in taken and self._is_same(each, exam))
                self._ids[name] = name if name in self._begun else next(others, name)
        return {self._ids[name]: exam for name, exam in exams.items()}

    def _is_same(self, begun: str, exam: Lesson) -> bool:
        """Compares exams. Without a copy only the tasks are known, and only built-in ones can have changed the id."""
        if begun in self.kept:
            return _own_text(self.kept[begun]) == _own_text(exam)
        tasks, opened = {each.id for each in exam.exercises.values()}, set(self._begun[begun])
        return bool(opened) and opened <= tasks and not tasks.isdisjoint(exercise_names())


def _own_text(exam: Lesson) -> object:
    """An exam's text, with only the id of each built-in exercise."""
    text, built_in = exam.model_dump(), exercise_names()
    for step in (step for part in text["parts"] for step in part["steps"]):
        if step["exercise"] is not None and step["exercise"]["id"] in built_in:
            step["exercise"] = step["exercise"]["id"]
    return text
