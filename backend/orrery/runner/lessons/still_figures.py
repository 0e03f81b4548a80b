"""Shortens the time in which a recorded step's figure does not change."""

import re
from collections.abc import Callable, Sequence
from itertools import groupby

from orrery.records.scenes import SceneFocus
from orrery.runner.api.details import Json

MOST_STILL_MS = 1200
SLOW_RATE = 0.5
_MEASURE = re.compile(r":-?\d+\.\d+(e-?\d+)?")


def shortened(batches: list[Json], figures: Sequence[tuple[int, SceneFocus]], *, has_countdown: bool) -> list[Json]:
    """`figures`: each with the number of batches before it. Slow motion is shortened also while only lengths grow,
    which nobody sees at that pace; other time only if no countdown runs."""
    texts = {at: focus.figure.model_dump_json() for at, focus in figures if focus.figure is not None}
    shown = [""]
    for at in range(len(batches)):
        shown.append(texts.get(at, shown[-1]))
    shapes = {text: _MEASURE.sub("", text) for text in ("", *texts.values())}
    batches = _limited(batches, [shapes[text] for text in shown[1:]], _is_slow)
    return batches if has_countdown else _limited(batches, shown[1:], lambda stretch: True)


def _is_slow(stretch: Json) -> bool:
    return bool(stretch["to_ns"] - stretch["from_ns"] < SLOW_RATE * stretch["wall_ms"] * 1e6)


def _limited(batches: Sequence[Json], keys: Sequence[str], counts: Callable[[Json], bool]) -> list[Json]:
    """In each row of batches with one key, the stretches that count take at most MOST_STILL_MS together."""
    found = []
    for _, row in groupby(zip(keys, batches, strict=True), key=lambda each: each[0]):
        own = [batch for _, batch in row]
        total_ms = sum(batch["stretch"]["wall_ms"] for batch in own if counts(batch["stretch"]))
        for batch in own:
            stretch = batch["stretch"]
            if total_ms > MOST_STILL_MS and counts(stretch):
                stretch = stretch | {"wall_ms": stretch["wall_ms"] * MOST_STILL_MS / total_ms}
            found.append(batch | {"stretch": stretch})
    return found
