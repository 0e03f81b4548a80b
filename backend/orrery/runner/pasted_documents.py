"""Objects that a person pastes into the page: YAML or JSON, also several in one text. Each must have a kind and a name;
an error is one sentence that names the place."""

from collections.abc import Iterator
from typing import Any

from orrery.kernel import localized
from orrery.machinery.encoding.documents import DocumentError, read_documents

MAX_OBJECTS = 100


class PasteError(ValueError):
    """What is wrong with a pasted text; `field` names the place."""

    def __init__(self, message: str, field: str = "text") -> None:
        super().__init__(message)
        self.field = field


def read_objects(text: str) -> list[dict[str, Any]]:
    """The objects of a text, and those of its Lists. Raises PasteError."""
    try:
        documents = read_documents(text)
    except DocumentError as error:
        raise PasteError(error.args[0]) from None
    objects = [item for index, document in enumerate(documents, start=1) for item in _objects(document, index)]
    if not objects:
        raise PasteError(localized("there is nothing to apply: paste an object with apiVersion, kind and metadata"))
    if len(objects) > MAX_OBJECTS:
        raise PasteError(localized(
            "there are {count} objects, but at most {most} can be applied at once",
            count=len(objects), most=MAX_OBJECTS,
        ))
    for index, found in enumerate(objects, start=1):
        _check(found, index)
    return objects


def read_before(text: str, objects: list[dict[str, Any]]) -> dict[str, Any] | None:
    """The object that was edited, if the edit is still about that one object. Raises PasteError."""
    def identity(found: dict[str, Any]) -> tuple[object, ...]:
        return found["kind"], found["metadata"].get("namespace"), found["metadata"]["name"]

    before = read_objects(text) if text else []
    return before[0] if len(before) == 1 and [*map(identity, before)] == [*map(identity, objects)] else None


def _objects(document: Any, number: int) -> Iterator[dict[str, Any]]:
    is_list = isinstance(document, dict) and str(document.get("kind", "")).endswith("List")
    for item in document["items"] if is_list and isinstance(document.get("items"), list) else [document]:
        if not isinstance(item, dict):
            wrong = localized(
                "document {number} is not an object: it must have apiVersion, kind and metadata", number=number,
            )
            raise PasteError(wrong, f"document {number}")
        yield item


def _check(found: dict[str, Any], number: int) -> None:
    for key in ("apiVersion", "kind"):
        if not isinstance(found.get(key), str) or not found[key]:
            wrong = localized("document {number} has no {field}", number=number, field=key)
            raise PasteError(wrong, f"document {number}: {key}")
    if found["kind"] == "Cluster" and found["apiVersion"].startswith("orrery.dev/"):
        wrong = localized(
            "document {number} configures a cluster, which is only possible at startup: see the guide “Configure a "
            "cluster”. To define an image now, paste a document of kind Image",
            number=number,
        )
        raise PasteError(wrong, f"document {number}: kind")
    metadata = found.get("metadata")
    if not isinstance(metadata, dict) or not isinstance(metadata.get("name"), str) or not metadata["name"]:
        wrong = localized("document {number} ({kind}) has no metadata.name", number=number, kind=found["kind"])
        raise PasteError(wrong, f"document {number}: metadata.name")
