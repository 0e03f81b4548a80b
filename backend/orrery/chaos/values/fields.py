"""The samples, and the fields that each has or may have according to Kubernetes' schemas."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from orrery.chaos.values import values
from orrery.machinery.definitions import Schema, inner_schema, reference_of, resolve, schema_for, type_name
from orrery.machinery.encoding.documents import read_documents

Document = dict[str, Any]
FieldPath = tuple[str | int, ...]

FOLDER = Path(__file__).parent / "samples"
NAME = "NAME"
_MOST_ADDED = 2  # levels of objects that a sample lacks
_MOST_IN_STATUS = 4  # as deep as the exit code of a container
_BY_TYPE: dict[str, tuple[object, ...]] = {
    "int32": values.INT32, "int64": values.INT64, "double": values.NUMBERS, "Quantity": values.QUANTITIES,
    "IntOrString": (*values.INT32, *values.PERCENTAGES, "", "가"), "Time": values.TIMES,
    "byte": values.BYTES,
    "MicroTime": tuple(each.replace(":59Z", ":59.999999Z").replace(":00Z", ":00.000000Z") for each in values.TIMES),
}
_TYPES = {dict: "object", list: "array", str: "string", int: "int64"}  # of values that no schema describes
_RESOURCE_NAMES = ("cpu", "memory", "ephemeral-storage", "storage", "hugepages-2Mi", "example.com/gpu")


@dataclass(frozen=True, slots=True)
class SampleField:
    """A place in a sample, and the values to try there. `path` begins with the number of the document. `name`, such as
    "Probe.periodSeconds", is the same wherever that type is used. `added`: how many objects on the path the sample
    lacks."""

    name: str
    sample: str
    path: FieldPath
    values: tuple[object, ...]
    added: int
    is_text: bool = False


def sample_names() -> list[str]:
    return sorted(file.stem for file in FOLDER.glob("*.yaml"))


def sample(name: str) -> list[Document]:
    """Returns a new copy of a sample's objects, in which NAME stands for their name."""
    return read_documents((FOLDER / f"{name}.yaml").read_text(encoding="utf-8"))


def sample_commands() -> list[str]:
    return (FOLDER / "commands.txt").read_text(encoding="utf-8").splitlines()


@cache
def all_fields() -> dict[str, list[SampleField]]:
    """Returns the fields of all samples, grouped by their names."""
    return _by_name(
        field for name, number, document, schema in _documents()
        for field in _fields(name, document["kind"], (number,), document, schema, 0)
    )


@cache
def status_fields() -> dict[str, list[SampleField]]:
    """Returns the fields that the samples' objects may have in `status`, grouped by their names."""
    return _by_name(
        field for name, number, _, schema in _documents() if "status" in resolve(schema or {}).get("properties", ())
        for field in _fields(
            name, "status", (number, "status"), None, inner_schema(schema, "status"), _MOST_ADDED - _MOST_IN_STATUS
        )
    )


def set_field(documents: list[Document], path: FieldPath, value: object) -> None:
    """Sets a field. The objects on the way to it are added if necessary, with their required fields."""
    place: Any = documents[int(path[0])]
    schema = schema_for(place["apiVersion"], place["kind"])
    for key in path[1:-1]:
        schema = inner_schema(schema, key)
        if not _has(place, key):
            _put(place, key, _smallest(schema))
        place = place[key]
    _put(place, path[-1], value)


def _documents() -> Iterator[tuple[str, int, Document, Schema | None]]:
    for name in sample_names():
        for number, document in enumerate(sample(name)):
            yield name, number, document, schema_for(document["apiVersion"], document["kind"])


def _by_name(fields: Iterable[SampleField]) -> dict[str, list[SampleField]]:
    found: dict[str, list[SampleField]] = {}
    for field in fields:
        found.setdefault(field.name, []).append(field)
    return found


def _fields(
    sample: str, name: str, path: FieldPath, value: Any, schema: Schema | None, added: int
) -> Iterator[SampleField]:
    """Yields the fields at and below a path. `value` is None where the sample has nothing."""
    kind = type_name(schema) or _TYPES.get(type(value), "")
    if kind in _BY_TYPE:
        yield SampleField(name, sample, path, _BY_TYPE[kind], added)
    elif kind == "string":
        yield SampleField(name, sample, path, values.TEXTS, added, is_text=True)
        if numbers := tuple(values.like(value or "")):
            yield SampleField(f"{name} in {sample}", sample, path, numbers, added)
    elif kind == "array":
        for number, item in enumerate(value or [None]):
            yield from _fields(sample, name, (*path, number), item, inner_schema(schema, number), added)
    elif kind == "object" and added < _MOST_ADDED + (value is not None):
        owner = (reference_of(schema or {}) or name).rpartition(".")[2]
        for key in _keys(schema, value):
            inner, level = (value or {}).get(key), added + (value is None)
            yield from _fields(sample, f"{owner}.{key}", (*path, key), inner, inner_schema(schema, key), level)


def _keys(schema: Schema | None, value: Document | None) -> list[str]:
    """Returns the keys that an object has or may have. Applying a document does not set its `status`."""
    resolved = resolve(schema or {})
    left_out = ("status", "managedFields") if "apiVersion" in (value or ()) else ("managedFields",)
    possible = [key for key in resolved.get("properties", ()) if key not in left_out]
    if isinstance(of_map := resolved.get("additionalProperties"), dict):
        possible = [*_RESOURCE_NAMES] if type_name(of_map) == "Quantity" else ["key"]
    return [key for key in dict.fromkeys([*(value or ()), *possible]) if key not in ("apiVersion", "kind")]


def _smallest(schema: Schema | None) -> object:
    """Returns a plain value of a type, with only the fields that are required."""
    resolved, kind = resolve(schema or {}), type_name(schema)
    if kind == "object":
        return {key: _smallest(inner_schema(schema, key)) for key in resolved.get("required", ())}
    if kind == "string":
        return resolved.get("enum", ["a"])[0]
    return [] if kind == "array" else 1


def _has(place: Any, key: str | int) -> bool:
    return key < len(place) if isinstance(key, int) else key in place


def _put(place: Any, key: str | int, value: object) -> None:
    if isinstance(key, int) and not _has(place, key):
        place.append(value)
    else:
        place[key] = value
