"""Frames of the websocket as bytes. A part that cannot be serialized is left out, so that the page gets the rest."""

from orrery.records.base import Model
from orrery.records.frames import Batch, RecordSnapshot
from orrery.run.guard import ErrorGuard


def to_json(frame: Batch | RecordSnapshot, guard: ErrorGuard) -> bytes:
    """Serializes a frame."""
    try:
        return frame.model_dump_json().encode()
    except Exception as error:
        guard.failed("a record", error)
    whole = {
        name: tuple(part for part in value if _is_valid(part)) for name, value in frame if isinstance(value, tuple)
    }
    return frame.model_copy(update=whole).model_dump_json().encode()


def _is_valid(part: Model) -> bool:
    try:
        part.model_dump_json()
    except Exception:
        return False
    return True
