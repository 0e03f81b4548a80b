"""Objects from text: YAML or JSON, several documents, Lists; each with its location."""

from __future__ import annotations

from collections.abc import Iterator

from orrery.machinery.encoding.documents import DocumentError, Located, locate_documents
from orrery.scheduler.explainer.cluster import LocatedObject, ObjectError, flattened

MAX_VALUES = 20_000_000


def parse_objects(text: str | bytes, source: str = "", *, most: int = MAX_VALUES) -> list[LocatedObject]:
    """The objects of a text. ``source``: its name in locations; ``most``: the limit for the number of values. Raises
    ObjectError if the text is invalid or too large."""
    try:
        found = locate_documents(text, max_values=most)
    except DocumentError as error:
        raise ObjectError(error.args[0], source) from None
    several = len(found) > 1
    return [
        placed for number, each in enumerate(found, start=1)
        for placed in _objects(each, source, f"document {number}" if several else "")
    ]


def _objects(found: Located, source: str, number: str) -> Iterator[LocatedObject]:
    document, whole = found.document, _place(source, number, found.line)
    if not found.item_lines or not str(document.get("kind") or "").endswith("List"):
        yield from flattened(LocatedObject(document, whole))
        return
    for index, (item, line) in enumerate(zip(document["items"], found.item_lines, strict=True)):
        one = LocatedObject({**document, "items": [item]}, _place(source, number, line))
        yield from (LocatedObject(each.object, f"{one.place}, items[{index}]") for each in flattened(one))


def _place(source: str, number: str, line: int) -> str:
    return ", ".join(each for each in (source, number, f"line {line}" if line else "") if each)
