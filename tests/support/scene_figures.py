"""What the captions of a scene show, for tests of pictures."""

from collections.abc import Iterator
from functools import cache

from pydantic import BaseModel

from orrery.cluster import default_config
from orrery.records.base import Words
from orrery.records.scenes import SceneFocus
from orrery.run.simulation import Simulation
from orrery.teaching.scenes import SCENES, run_headless


@cache
def shown_by(scene_id: str, seed: int = 7) -> tuple[SceneFocus, ...]:
    """What each caption shows when its steps are over."""
    scene, shown = SCENES[scene_id], []
    run_headless(scene, Simulation(seed, (scene.config or default_config)()), shown.append)
    return tuple(shown)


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
