"""What the captions of a scene show, for tests of pictures."""

from collections.abc import Iterator

from pydantic import BaseModel
from scene_recordings import recording_of

from orrery.records.base import Words
from orrery.records.scenes import SceneFocus


def shown_by(scene_id: str) -> list[SceneFocus]:
    """What each caption shows when its steps are over."""
    recording = recording_of(scene_id)
    assert recording.failure == ""
    return recording.shown


def parts_of(value: object, kind: type) -> Iterator:
    """All parts of a figure that are of one type, such as Box or Arrow."""
    if isinstance(value, kind):
        yield value
    inner = dict(value).values() if isinstance(value, BaseModel) else value if isinstance(value, tuple) else ()
    for each in inner:
        yield from parts_of(each, kind)


def text_of(value: object) -> str:
    """All English words of a figure or of a part of it, with its ids and tones."""
    if isinstance(value, Words):
        return value.en
    if isinstance(value, BaseModel | tuple):
        return " ".join(filter(None, map(text_of, dict(value).values() if isinstance(value, BaseModel) else value)))
    return value if isinstance(value, str) else ""
