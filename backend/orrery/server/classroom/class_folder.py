"""Where a server keeps its class in the data folder:

    classes/PORT/people.json   the students, the class list with its codes, and the roles
    classes/PORT/lessons.json  the lesson, the votes, and which exams are open
    classes/PORT/lock          locked by the server that uses the folder

Servers that run together have a folder each. A server whose port has none continues the class that was taught last, so
a data folder can be opened on any port.
"""

import os
from collections.abc import Callable
from contextlib import suppress
from itertools import count
from pathlib import Path

from orrery.runner.storage.private_files import make_folder, replace_file
from orrery.system.files import remove_file
from orrery.system.locks import LOCK_FILE, FolderLock, lock_folder

CLASSES, PEOPLE, LESSONS = "classes", "people.json", "lessons.json"


class ClassFolder:
    """The files of a class. `state`: the state folder, whose files for this port are moved here; None: they stay. `say`
    gets notes for the lecturer. Raises OSError."""

    def __init__(
        self, data: Path, port: int, *, is_class: bool, state: Path | None, say: Callable[[str], object]
    ) -> None:
        self._lock = _own_folder(data / CLASSES, port)
        if state is not None:
            for name, target in (("class", self.people), ("lessons", self.lessons)):
                _move(state / f"{name}-{port}.json", target, say)
        if [each.name for each in self._lock.path.iterdir()] == [LOCK_FILE]:
            self._continue_last(port, is_class, say)

    @property
    def people(self) -> Path:
        return self._lock.path / PEOPLE

    @property
    def lessons(self) -> Path:
        return self._lock.path / LESSONS

    def close(self) -> None:
        self._lock.release()

    def _continue_last(self, port: int, is_class: bool, say: Callable[[str], object]) -> None:
        """Continues the latest class. A server without a class leaves the students of a class where they are."""
        own = self._lock.path
        others = [
            path for path in own.parent.iterdir() if written_s(path) and (is_class or not (path / PEOPLE).exists())
        ]
        for path in sorted(others, key=lambda each: ((each / PEOPLE).exists(), written_s(each)), reverse=True):
            lock = None
            with suppress(FileNotFoundError):  # another server has taken it meanwhile
                lock = lock_folder(path)
            if lock is not None:
                self._lock.release()
                remove_file(own / LOCK_FILE)
                own.rmdir()
                self._lock = lock.move_folder(own) or _own_folder(own.parent, port)
                say(
                    f"This server is reusing the votes and students from port {path.name}. To start afresh, use a "
                    "different --data folder, or stop the server and delete this class with 'orrery class delete'.",
                )
                return


def _own_folder(classes: Path, port: int) -> FolderLock:
    """Locks the folder of this server's class. Servers at different addresses can have the same port."""
    numbers = count(2)
    path = classes / str(port)
    while True:
        make_folder(path)
        if (lock := lock_folder(path)) is not None:
            return lock
        path = classes / f"{port}-{next(numbers)}"


def written_s(folder: Path) -> float:
    """When a class was last written; 0 if it has neither file."""
    times = [0.0]
    for name in (PEOPLE, LESSONS):
        with suppress(OSError):
            times.append((folder / name).stat().st_mtime)
    return max(times)


def _move(source: Path, target: Path, say: Callable[[str], object]) -> None:
    """Moves a file. The original stays under another name, because it may belong to another data folder."""
    if not source.is_file() or target.exists():
        return
    changed_s, kept = source.stat().st_mtime, source.with_suffix(".moved")
    replace_file(target, source.read_bytes())
    os.utime(target, (changed_s, changed_s))  # roles expire by it
    source.replace(kept)
    say(f"{source} was moved to {target}. A copy remains in {kept}.")
