"""Reads as much as possible of an invalid document: values of wrong types are omitted and reported.

An API server refuses such a document; this is for callers that must continue with the rest.
"""

from __future__ import annotations

from typing import Any, NamedTuple

from orrery.machinery.definitions import Schema, definition_name, definitions, reference_of, reference_to
from orrery.machinery.writing.schema import Walk, WrongType, checker


class WrongValue(NamedTuple):
    """A value that its field cannot hold. ``wanted`` is the type of the schema (``array``), or its name (``Time``)."""

    path: str
    value: Any
    wanted: str


class ValidPart(NamedTuple):
    """The valid part of a document. ``unknown``: fields that its kind does not have (``unknown field "x"``)."""

    document: dict[str, Any]
    unknown: tuple[str, ...]
    wrong_values: tuple[WrongValue, ...]


def read_leniently(document: dict[str, Any], api_version: str, kind: str) -> ValidPart:
    """The document without unknown fields and values of wrong types. A valid one is returned as it is."""
    group, _, version = api_version.rpartition("/")
    name = definition_name(group, version, kind)
    if name is None:
        raise ValueError(f'no kind "{kind}" is registered for version "{api_version}"')
    if checker(name)(document):
        return ValidPart(document, (), ())
    walk = _LenientWalk()
    valid = walk.value(document, reference_to(name), "", "", "")
    return ValidPart(valid, tuple(walk.unknown), tuple(walk.wrong_values))


class _LenientWalk(Walk):
    """A walk that replaces values of wrong types by None, and omits them."""

    def __init__(self) -> None:
        super().__init__()
        self.wrong_values: list[WrongValue] = []

    def value(self, value: Any, schema: Schema, path: str, field: str, owner: str) -> Any:
        try:
            found = super().value(value, schema, path, field, owner)
        except WrongType:
            self.wrong_values.append(WrongValue(path, value, _expected_type(schema)))
            return None
        if isinstance(found, dict):
            return {key: item for key, item in found.items() if item is not None}
        return [item for item in found if item is not None] if isinstance(found, list) else found


def _expected_type(schema: Schema) -> str:
    name = reference_of(schema)
    own = definitions()[name].get("type") if name else schema.get("type")
    return own if own in ("array", "object", "boolean", "integer") else (name or str(own)).rpartition(".")[2]
