"""The one rule for what a student may use: every route, record and terminal command declares its `Lock`, and is
available unless one of its locks is closed. An exam closes all locks; an exercise closes those of its missing aids.

The declarations are in `orrery.server.web.routes`, `orrery.records.record_locks` and `orrery.terminal.commands`.
"""

from collections.abc import Collection
from enum import Flag, auto

from orrery.kernel import LocalizedText, localized


class Lock(Flag):
    """What keeps something from a student. Only what is `OPEN` is allowed in an exam."""

    OPEN = 0
    EXAM = auto()  # it belongs to no aid
    WHOLE_RUN = auto()  # it has an exercise's setup and all its hints: closed for the students of a class
    PICTURES = auto()  # it shows the cluster's state otherwise than a real cluster's tools do
    WHY = auto()  # it names a cause or a fix
    FAULTS = auto()  # it names the faults: opened by Why?, and by an exercise that allows the Repair button
    REVIEW = auto()  # it explains a task, or lets one try it again: closed for good in a lecturer's exam


OPEN, (EXAM, WHOLE_RUN, PICTURES, WHY, FAULTS, REVIEW) = Lock.OPEN, Lock
UNDECLARED = EXAM | PICTURES | WHY

_REFUSALS = {
    EXAM: localized("during an exam, only the exam's tasks and their terminals are available"),
    REVIEW: localized(
        "this is a task of your lecturer's exam, so it stays closed after your sitting: ask your lecturer about it",
    ),
    WHOLE_RUN: localized("in a class, an exercise cannot be shared as a run: use 'Hand in' to save your work"),
    PICTURES: localized(
        "opening the pictures counts as a hint in this exercise: unlock them in the exercise panel first",
    ),
    WHY | FAULTS: localized(
        "this reveals a cause or a fix, which counts as a hint in this exercise: unlock “Why?” first",
    ),
}


def closed_by(allowed: Collection[str]) -> Lock:
    """Returns the locks that are closed in an attempt with these aids and shortcuts."""
    closed = OPEN if "pictures" in allowed else PICTURES
    if "why" not in allowed:
        closed |= WHY if "repair" in allowed else WHY | FAULTS
    return closed


def refusal_of(lock: Lock, closed: Lock) -> LocalizedText | None:
    """Returns the sentence that refuses something with this lock, or None if it is available."""
    if not lock & closed:
        return None
    return next(text for each, text in _REFUSALS.items() if each & closed & (lock | EXAM | REVIEW))
