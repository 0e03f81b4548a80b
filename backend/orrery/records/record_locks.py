"""The lock of each frame, record and field that a page can receive (see `locks`), and the filter that applies them."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from orrery.records.locks import EXAM, FAULTS, OPEN, PICTURES, REVIEW, UNDECLARED, WHY, Lock

Json = Any


class LockedField(NamedTuple):
    """A field that gets the value `blank` while its lock is closed. A dotted `path` also leads through lists."""

    lock: Lock
    path: str
    blank: Json


def _all(lock: Lock, names: str) -> dict[str, Lock]:
    return dict.fromkeys(names.split(), lock)


FRAMES: Mapping[str, Lock] = {**_all(OPEN, "snapshot batch silent branches locks"), **_all(EXAM, "presenter lesson")}

# The fields of snapshots and batches. Each record, change and branch in them is then checked by itself.
FRAME_FIELDS: Mapping[str, Lock] = {
    **_all(OPEN, "type seq run now_ns pace stretch digest records changes branches"),
    **_all(PICTURES, "messages outcomes marks"),
}

RECORDS: Mapping[str, Lock] = {
    **_all(OPEN, "exercise settings"),
    **_all(EXAM, "chapter-step scene"),
    **_all(PICTURES, """
        host component link node pod object app traffic needs load details usage autoscaler budget volume interior
        decision binding placement preemption queue scheduler flow hop moment watches
        raft timer quorum waiting-writes safety timing
    """),
    **_all(WHY, "availability downtime consequence problem outage narrative progress story wait reconciliation"),
    **_all(FAULTS, "fault chaos"),
}

_NO_WORDS = {"en": "", "ko": ""}
_FIXES = (LockedField(WHY, "way_in", None), LockedField(WHY, "remedies", ()), LockedField(WHY, "nodes.remedies", ()))

RECORD_FIELDS: Mapping[str, tuple[LockedField, ...]] = {
    "exercise": (
        LockedField(REVIEW, "hints", ()), LockedField(REVIEW, "worked", ()), LockedField(REVIEW, "debrief", None),
        LockedField(REVIEW, "goals.expected", _NO_WORDS), LockedField(REVIEW, "goals.found", _NO_WORDS),
    ),
    "decision": _FIXES,
    "component": (LockedField(WHY, "reason", ""), LockedField(WHY, "blocked", "")),
    "interior": (  # the latest writes and reconciliations are those of the exercise's setup
        LockedField(WHY, "part.decisions.reason", ""), LockedField(WHY, "part.writes", ()),
        LockedField(WHY, "part.acts", ()),
    ),
}

# By the type of a trace event, for GET /api/event/{number}.
EVENT_FIELDS: Mapping[str, tuple[LockedField, ...]] = {
    "SchedulingDecision": _FIXES,
    **dict.fromkeys(("Reconciled", "Waiting"), (LockedField(WHY, "reason", None),)),
}


def withhold(frame: Json, closed: Lock) -> None:
    """Removes what is locked from the JSON of a snapshot or a batch."""
    for name in frame:
        if FRAME_FIELDS.get(name, UNDECLARED) & closed:
            frame[name] = ()
    if "records" in frame:
        frame["records"] = [each for each in frame["records"] if not _lock_of(each["id"], each) & closed]
    if "changes" in frame:
        frame["changes"] = [each for each in frame["changes"] if not _lock_of(each["id"], each["record"]) & closed]
    for record in (*frame.get("records", ()), *(each["record"] for each in frame.get("changes", ()))):
        if record is not None:
            blank_fields(record, RECORD_FIELDS.get(record["type"], ()), closed)


def _lock_of(record_id: str, record: Json) -> Lock:
    """A removal has only an id. That begins with the record's type, except for components and their interiors."""
    if record is None:
        return RECORDS.get(record_id.partition("/")[0], PICTURES)
    return RECORDS.get(record["type"], UNDECLARED)


def blank_fields(document: Json, fields: tuple[LockedField, ...], closed: Lock) -> None:
    """Empties the fields of a JSON document whose locks are closed."""
    for field in fields:
        if field.lock & closed:
            _blank(document, field.path, field.blank)


def _blank(value: Json, path: str, blank: Json) -> None:
    name, _, rest = path.partition(".")
    if isinstance(value, list | tuple):
        for each in value:
            _blank(each, path, blank)
    elif isinstance(value, dict) and name in value:
        if rest:
            _blank(value[name], rest, blank)
        else:
            value[name] = blank
