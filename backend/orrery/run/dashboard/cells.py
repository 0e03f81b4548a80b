"""The cells of `kubectl get -o wide` in a form that stays valid as time passes."""

import re
from collections.abc import Iterator
from contextlib import suppress

import orjson

from orrery.kernel import SECOND
from orrery.machinery.objects import Document
from orrery.machinery.resources import Resource
from orrery.machinery.time import human_duration, parse_time
from orrery.records.objects import AgeCell
from orrery.terminal.kubectl.output.tables import cell_text

MOST_TIMESTAMPS = 100  # that are tried in one object
_TIMESTAMP = re.compile(rb'"(\d{4}-\d\d-\d\dT[0-9:.+Z-]{9,24})"')
_IN_FUTURE, _ONE_SECOND = human_duration(-2 * SECOND), human_duration(SECOND)


def wide_cells(resource: Resource, document: Document, epoch_s: int) -> tuple[str | AgeCell, ...]:
    """A kind only prints its cells for a given time. Printed for 1970, every age is marked as invalid. The timestamp
    that an age counts from is the one that makes it read "1s" a second later."""
    texts = [cell_text(cell) for cell in resource.cells(document, 0)]
    ages = {at: text.partition(_IN_FUTURE) for at, text in enumerate(texts) if _IN_FUTURE in text}
    cells: list[str | AgeCell] = [*texts]
    for time_s in sorted(set(_timestamps_s(document)))[:MOST_TIMESTAMPS]:
        if not ages:
            break
        later = resource.cells(document, time_s + 1)
        for at, (before, _, after) in list(ages.items()):
            if later[at] == f"{before}{_ONE_SECOND}{after}":
                cells[at] = AgeCell(before=before, since_s=time_s - epoch_s, after=after)
                del ages[at]
    return tuple(cells)


def _timestamps_s(document: Document) -> Iterator[int]:
    """Rounded up to whole seconds."""
    for text in dict.fromkeys(_TIMESTAMP.findall(orjson.dumps(document))):
        with suppress(ValueError):
            yield -(-parse_time(text.decode()) // SECOND)
