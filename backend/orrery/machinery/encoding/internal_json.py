"""Objects as Kubernetes' own code sees them, which some of its messages show: every field is there, in the order and
under the name of the Go type (``internal_fields.txt``).
"""

from __future__ import annotations

import difflib
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

from orrery.machinery.definitions import Schema, definitions, reference_of, resolve
from orrery.machinery.encoding.go_fields import fields_of, message_of
from orrery.machinery.encoding.go_json import ordered_json

_TABLE = Path(__file__).parent / "internal_fields.txt"
_CORE = "io.k8s.api.core.v1."
_BATCH = "io.k8s.api.batch.v1."
_ZEROS = {"string": "", "integer": 0, "boolean": False}
_OWN_ZEROS = {
    "io.k8s.apimachinery.pkg.api.resource.Quantity": "0", "io.k8s.apimachinery.pkg.util.intstr.IntOrString": 0,
}


class _Field(NamedTuple):
    """``shown`` is empty for a field whose own fields stand beside the others."""

    shown: str
    name: str
    is_pointer: bool


@cache
def _types() -> dict[str, tuple[_Field, ...]]:
    """The fields of each type by the name of its definition."""
    found = {}
    for line in _TABLE.read_text("utf-8").splitlines():
        if not line.startswith("#"):
            name, *fields = line.split()
            published = {each.lower(): each for each in definitions()[_definition(name)]["properties"]}
            found[_definition(name)] = tuple(_field(each, published) for each in fields)
    return found


def _definition(kind: str) -> str:
    return _CORE + kind if _CORE + kind in definitions() else _BATCH + kind


def _field(text: str, published: Mapping[str, str]) -> _Field:
    if text.startswith(">"):
        return _Field("", text[1:], is_pointer=False)
    shown, _, name = text.lstrip("*").partition("=")
    return _Field(shown, name or published[shown.lower()], text.startswith("*"))


def internal(value: Mapping[str, Any], kind: str) -> dict[str, Any]:
    """A value of a type of the groups core (``PodSpec``) or batch."""
    return _seen(value, _definition(kind))


def difference(old: Mapping[str, Any], new: Mapping[str, Any], kind: str) -> str:
    """What differs between two values of a core type, line by line, with three lines around it."""
    before, after = (ordered_json(internal(value, kind), indent=1).splitlines() for value in (old, new))
    changes = [f"{line}\n" for line in difflib.unified_diff(before, after, lineterm="")]
    return "".join(changes[2:])  # without the names of the two sides


def _seen(value: Mapping[str, Any], definition: str) -> dict[str, Any]:
    properties, shown = definitions()[definition]["properties"], dict[str, Any]()
    for field in _types()[definition]:
        schema, given = properties[field.name], value.get(field.name)
        if not field.shown:
            shown |= _shaped(given or {}, schema)
        elif given is None:
            shown[field.shown] = None if field.is_pointer else _zero(schema)
        else:
            shown[field.shown] = _shaped(given, schema)
    return shown


def _zero(schema: Schema) -> Any:
    """What Go's type holds if nothing is given."""
    name = reference_of(schema)
    if name in _types():
        return _seen({}, name)
    return _OWN_ZEROS[name] if name in _OWN_ZEROS else _ZEROS.get(schema.get("type", ""))


def _shaped(value: Any, schema: Schema) -> Any:
    name, resolved = reference_of(schema), resolve(schema)
    if name in _types():
        return _seen(value, name)
    if isinstance(value, list):
        return [_shaped(item, resolved["items"]) for item in value]
    if not isinstance(value, dict):
        return value
    if name is None:
        return dict(sorted(value.items()))
    return {  # a type that Kubernetes' own code shares with the API
        field: _shaped(value[field], resolved["properties"][field])
        for field in fields_of(message_of(name)) if value.get(field) is not None
    }
