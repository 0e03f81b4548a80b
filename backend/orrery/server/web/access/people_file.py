"""The file with the people of a class."""

import logging
from contextlib import suppress
from enum import StrEnum
from pathlib import Path
from time import time

from orrery.records.base import Model
from orrery.runner.storage.damage import copy_of, keep_original, read_copy, read_intact, write_twice
from orrery.system.files import remove_file

KEPT_S = 24 * 3600.0  # a crash that is longer ago belongs to another class

log = logging.getLogger("orrery.access")


class ClassRole(StrEnum):
    PRESENTER = "presenter"
    PARTICIPANT = "participant"
    VIEWER = "viewer"


class KnownPerson(Model):
    """One entry for each device of a person. `key`: the hash of its token; "" for a student without a device."""

    key: str
    id: str
    role: ClassRole
    name: str
    address: str
    is_student: bool = False
    student_id: str = ""
    code: str = ""
    has_listed_name: bool = False
    sign_outs: int = 0


class KnownPeople(Model):
    """`listed`: the students' ids in the class list."""

    people: tuple[KnownPerson, ...] = ()
    listed: tuple[str, ...] = ()


class PeopleFile:
    """`problem`: why the last change is not on the disk; "" if it is."""

    def __init__(self, path: Path | None) -> None:
        self._path = path
        self.problem = ""

    def read(self) -> KnownPeople:
        """Of an old file only the students. Raises OSError."""
        path, parse = self._path, KnownPeople.model_validate_json
        if path is None or not path.exists():
            return KnownPeople()
        known = read_intact(path, parse)
        if known is None:
            with suppress(OSError):
                keep_original(path)
            known = read_copy(path, parse)
        if known is None:
            log.warning("The class's participants cannot be read from %s: they must join again.", path)
            return KnownPeople()
        is_old = time() - path.stat().st_mtime > KEPT_S
        people = tuple(each for each in known.people if each.is_student or each.student_id or not is_old)
        return KnownPeople(people=people, listed=known.listed)

    def write(self, known: KnownPeople) -> None:
        if self._path is None:
            return
        try:
            if known.people:
                write_twice(self._path, known.model_dump_json(exclude_defaults=True).encode())
            else:
                for path in (self._path, copy_of(self._path)):
                    remove_file(path)
            self.problem = ""
        except OSError as error:
            if not self.problem:
                log.warning("The class's participants cannot be saved right now: %s.", error.strerror)
            self.problem = error.strerror or str(error)
