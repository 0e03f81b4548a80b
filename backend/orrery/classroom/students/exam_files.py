"""Copies of the lecturer's exams that somebody has begun. With them, results stay visible and can be handed in after
the exam's file was changed, or when a server is started without it."""

import logging
from collections.abc import Collection, Mapping
from contextlib import suppress
from pathlib import Path

from orrery.host.private_files import make_folder, replace_file
from orrery.lessons.format import Lesson

log = logging.getLogger("orrery.classroom")


class ExamFiles:
    """`kept`: by the exams' ids."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self.kept: dict[str, Lesson] = {}

    def load(self, begun: Collection[str], given: Mapping[str, Lesson]) -> None:
        """Deletes those that are not `begun`. Earlier releases kept no copies, so these are made of the `given`."""
        for path in sorted(self._folder.glob("*.json")):
            try:
                if path.stem in begun:
                    self.kept[path.stem] = Lesson.model_validate_json(path.read_bytes())
                else:
                    path.unlink()
            except (OSError, ValueError):
                log.warning("%s cannot be read: give the server this exam's file to see its results.", path)
        for name in given.keys() & begun:
            with suppress(OSError):  # the next server tries again
                self.keep(name, given[name])

    def keep(self, name: str, exam: Lesson) -> None:
        """Raises OSError."""
        if name not in self.kept:
            make_folder(self._folder)
            replace_file(self._folder / f"{name}.json", exam.model_dump_json().encode())
            self.kept[name] = exam
