"""Whether the schema of a CustomResourceDefinition is structural, and everything else that Kubernetes asks of it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from orrery.machinery.custom import checks, embedded
from orrery.machinery.custom.pruning import EMBEDDED, PRESERVE, pruned
from orrery.machinery.custom.rules import RULES
from orrery.machinery.definitions import Schema
from orrery.machinery.expressions import regex
from orrery.machinery.validation.causes import forbidden, invalid, not_supported, required
from orrery.machinery.wire import StatusCause

_UNSUPPORTED = ("id", "additionalItems", "patternProperties", "definitions", "dependencies", "$ref", "$schema")
_TYPES = ("array", "boolean", "integer", "number", "object", "string")
_DEEPEST = 64
_LIST_TYPE, _MAP_TYPE, _KEYS = "x-kubernetes-list-type", "x-kubernetes-map-type", "x-kubernetes-list-map-keys"
# What the parts of allOf, anyOf, oneOf and not may not contain: they only check values.
_ONLY_OUTSIDE = {
    "type": "empty", "additionalProperties": "undefined", "default": "undefined", "title": "empty",
    "description": "empty", "nullable": "false", PRESERVE: "false", EMBEDDED: "false", checks.INT_OR_STRING: "false",
    _KEYS: "empty", _LIST_TYPE: "undefined", _MAP_TYPE: "undefined", RULES: "empty",
}
_INT_OR_STRING = [{"type": "integer"}, {"type": "string"}]  # the one anyOf that may name types
_OF_EVERY_OBJECT = {"kind": "string", "apiVersion": "string", "metadata": "object"}
_ANY_OBJECT = {"apiVersion": "v1", "kind": "Any"}


class _Place(NamedTuple):
    """Where a part of a schema is. ``in_meta``: the way to it from its object, if it is within kind, apiVersion or
    metadata; None stands for a list's item. ``no_default``: why it may not have a default."""

    depth: int = 0
    is_item: bool = False
    in_meta: tuple[str | None, ...] = ()
    no_default: str = ""


def problems(schema: Schema, path: str) -> list[StatusCause]:
    """Everything that is wrong with a schema and its parts."""
    causes = list(_part(schema, path, _Place()))
    return causes or [
        cause for where, inner in _alternatives(schema, path) for cause in _unspecified(inner, where, schema, path)
    ]


def _part(schema: Schema, path: str, place: _Place) -> Iterator[StatusCause]:
    if place.depth > _DEEPEST:
        yield invalid(path, "", f"the schema is nested more than {_DEEPEST} levels deep")
        return
    if refused := list(_unusable(schema, path)):
        yield from refused
        return
    causes = [*_own(schema, path, place), *_of_parts(schema, path, place)]
    yield from causes
    if "default" in schema and not causes:  # only a correct schema can check a value
        yield from _default(schema, f"{path}.default", place.in_meta)


def _of_parts(schema: Schema, path: str, place: _Place) -> Iterator[StatusCause]:
    properties, additional = schema.get("properties") or {}, schema.get("additionalProperties")
    root, below = not place.depth, place._replace(depth=place.depth + 1, is_item=False)
    if properties and additional not in (None, True):
        detail = "additionalProperties and properties are mutual exclusive"
        yield forbidden(f"{path}.additionalProperties", detail)
    for name, inner in properties.items():
        there = _inside(below, name)
        if name in _OF_EVERY_OBJECT and (root or schema.get(EMBEDDED)):
            there = below._replace(in_meta=(name,), no_default=f"in top-level {name}" if root else place.no_default)
        yield from _part(inner, f"{path}.properties[{name}]", there)
    if isinstance(additional, Mapping):
        why = "inside additionalProperties applying to object metadata" if place.in_meta else place.no_default
        yield from _part(additional, f"{path}.additionalProperties", below._replace(no_default=why))
    items = schema.get("items")
    if isinstance(items, Mapping):
        yield from _part(items, f"{path}.items", _inside(below, None)._replace(is_item=True))
    for where, inner in _alternatives(_without_int_or_string(schema), path):
        yield from _value_check(inner, where)


def _inside(place: _Place, step: str | None) -> _Place:
    return place._replace(in_meta=(*place.in_meta, step)) if place.in_meta else place


def _without_int_or_string(schema: Schema) -> Schema:
    """The schema without the anyOf of integer and string, which may also be in the first part of allOf."""

    def without(part: Schema) -> Schema:
        return {**part, "anyOf": None} if part.get("anyOf") == _INT_OR_STRING else part

    parts = schema.get("allOf")
    return without({**schema, "allOf": [without(parts[0]), *parts[1:]]} if parts else schema)


def _alternatives(schema: Schema, path: str) -> Iterator[tuple[str, Schema]]:
    """The schemas that only check values, with their paths."""
    for junctor in ("allOf", "anyOf", "oneOf"):
        for index, inner in enumerate(schema.get(junctor) or ()):
            yield f"{path}.{junctor}[{index}]", inner
    if schema.get("not") is not None:
        yield f"{path}.not", schema["not"]


def _unusable(schema: Schema, path: str) -> Iterator[StatusCause]:
    """What no part of a schema may have."""
    if isinstance(schema.get("items"), list):
        yield forbidden(f"{path}.items", "items must be a schema object and not an array")
    for field in _UNSUPPORTED:
        if schema.get(field):
            yield forbidden(f"{path}.{field}", f"{field} is not supported")
    if schema.get("uniqueItems"):
        detail = "uniqueItems cannot be set to true since the runtime complexity becomes quadratic"
        yield forbidden(f"{path}.uniqueItems", detail)
    try:
        regex.compiled(schema.get("pattern") or "")
    except ValueError as error:
        yield invalid(f"{path}.pattern", schema["pattern"], f"must be a valid regular expression, but isn't: {error}")


def _own(schema: Schema, path: str, place: _Place) -> Iterator[StatusCause]:
    kind, root = schema.get("type"), not place.depth
    if not kind:
        if not any(schema.get(field) for field in (PRESERVE, EMBEDDED, checks.INT_OR_STRING)):
            where = "at the root" if root else f"for specified {'array items' if place.is_item else 'object fields'}"
            yield required(f"{path}.type", f"must not be empty {where}")
    elif kind == "null":
        yield forbidden(f"{path}.type", "type cannot be set to null, use nullable as an alternative")
    elif kind not in _TYPES:
        yield not_supported(f"{path}.type", kind, _TYPES)
    elif root and kind != "object":
        yield invalid(f"{path}.type", kind, "must be object at the root")
    if schema.get("nullable") and root:
        yield forbidden(f"{path}.nullable", "nullable cannot be true at the root")
    if schema.get("additionalProperties") is not None and root:
        yield forbidden(f"{path}.additionalProperties", "must not be used at the root")
    if kind == "array" and schema.get("items") is None:
        yield required(f"{path}.items", "must be specified")
    if schema.get(PRESERVE) is False:
        yield invalid(f"{path}.{PRESERVE}", False, "must be true or undefined")
    if root or schema.get(EMBEDDED):
        yield from _of_every_object(schema, path, root=root)
    if schema.get(EMBEDDED):
        yield from _embedded(schema, path)
    if schema.get(checks.INT_OR_STRING):
        for field in (PRESERVE, EMBEDDED):
            if schema.get(field):
                yield invalid(f"{path}.{field}", True, f"must be false if {checks.INT_OR_STRING} is true")
    if place.no_default and "default" in schema:
        yield forbidden(f"{path}.default", f"must not be set {place.no_default}")
    if place.in_meta and schema.get(EMBEDDED):
        yield forbidden(f"{path}.{EMBEDDED}", "must not be used inside of resource meta")
    yield from _map_type(schema, path)
    yield from _list_type(schema, path)


def _of_every_object(schema: Schema, path: str, *, root: bool) -> Iterator[StatusCause]:
    """What a schema may say about the fields that every object has."""
    properties = schema.get("properties") or {}
    for field, kind in _OF_EVERY_OBJECT.items():
        if field in properties and properties[field].get("type") != kind:
            yield invalid(f"{path}.properties[{field}].type", properties[field].get("type", ""), f"must be {kind}")
    metadata = properties.get("metadata") or {}
    others = [name for name in metadata.get("properties") or () if name not in ("name", "generateName")]
    if root and (others or {*metadata} - {"type", "properties", "default"}):
        why = "must not specify anything other than name and generateName, but metadata is implicitly specified"
        yield forbidden(f"{path}.properties[metadata]", why)


def _must_be(schema: Schema, path: str, field: str, wanted: str, because: str) -> Iterator[StatusCause]:
    given, why = schema.get(field), f"must be {wanted} if {because}"
    if given != wanted:
        yield invalid(f"{path}.{field}", given, why) if given else required(f"{path}.{field}", why)


def _embedded(schema: Schema, path: str) -> Iterator[StatusCause]:
    yield from _must_be(schema, path, "type", "object", f"{EMBEDDED} is true")
    if schema.get("additionalProperties") is not None:
        yield forbidden(f"{path}.additionalProperties", f"must not be used if {EMBEDDED} is set")
    if not schema.get(PRESERVE) and not schema.get("properties"):
        yield required(f"{path}.properties", f"must not be empty if {EMBEDDED} is true without {PRESERVE}")


def _map_type(schema: Schema, path: str) -> Iterator[StatusCause]:
    kind = schema.get(_MAP_TYPE)
    if kind is None:
        return
    yield from _must_be(schema, path, "type", "object", f"{_MAP_TYPE} is specified")
    if kind not in ("atomic", "granular"):
        yield not_supported(f"{path}.{_MAP_TYPE}", kind, ("atomic", "granular"))


def _items_of_set(items: Schema, path: str) -> Iterator[StatusCause]:
    why = f"must be atomic as item of a list with {_LIST_TYPE}=set"
    if items.get("type") == "array" and items.get(_LIST_TYPE, "atomic") != "atomic":
        yield invalid(f"{path}.{_LIST_TYPE}", items[_LIST_TYPE], why)
    elif items.get("type") == "object" and items.get(_MAP_TYPE) != "atomic":
        yield invalid(f"{path}.{_MAP_TYPE}", items.get(_LIST_TYPE), why)  # Kubernetes shows the other field


def _list_type(schema: Schema, path: str) -> Iterator[StatusCause]:
    kind, keys, items = schema.get(_LIST_TYPE), schema.get(_KEYS) or (), schema.get("items") or {}
    if kind is not None:
        yield from _must_be(schema, path, "type", "array", f"{_LIST_TYPE} is specified")
    if kind == "set":
        yield from _items_of_set(items, f"{path}.items")
    if kind not in (None, "atomic", "set", "map"):
        yield not_supported(f"{path}.{_LIST_TYPE}", kind, ("atomic", "set", "map"))
    if keys:
        yield from _must_be(schema, path, _LIST_TYPE, "map", f"{_KEYS} is non-empty")
    if kind == "map":
        yield from _items_of_map(schema, path)
    if kind in ("set", "map") and items.get("nullable"):
        yield forbidden(f"{path}.items.nullable", f"cannot be nullable when {_LIST_TYPE} is {kind}")


def _items_of_map(schema: Schema, path: str) -> Iterator[StatusCause]:
    """Objects that each have all keys."""
    keys, items, because = schema.get(_KEYS) or (), schema.get("items"), f"{_LIST_TYPE} is map"
    if not keys:
        yield required(f"{path}.{_KEYS}", f"must not be empty if {because}")
    if items is None:
        yield required(f"{path}.items", f"must have a schema if {because}")
        return
    if items.get("type") != "object":
        yield invalid(f"{path}.items.type", items.get("type", ""), f"must be object if parent array's {because}")
        return
    for index, key in enumerate(keys):
        if key in keys[:index]:
            yield invalid(f"{path}.{_KEYS}", keys, "must not contain duplicate entries")
        field, at = (items.get("properties") or {}).get(key), f"{path}.items.properties[{key}]"
        if field is None:
            yield invalid(f"{path}.{_KEYS}", keys, "entries must all be names of item properties")
            continue
        if field.get("type") in ("array", "object"):
            yield invalid(f"{at}.type", "object", f"must be a scalar type if parent array's {because}")
        is_key = f"this property is in {_KEYS}, so it"
        if key not in (items.get("required") or ()) and "default" not in field:
            yield required(f"{at}.default", f"{is_key} must have a default or be a required property")
        if field.get("nullable"):
            yield forbidden(f"{at}.nullable", f"{is_key} cannot be nullable")


def _default(schema: Schema, path: str, in_meta: tuple[str | None, ...]) -> Iterator[StatusCause]:
    """A default must fit its own schema."""
    value, unknown = schema["default"], list[str]()
    pruned(value, schema, unknown)
    if unknown and not in_meta:
        yield invalid(path, value, "must not have unknown fields")
    if in_meta:
        part: Any = value
        for step in reversed(in_meta):
            part = [part] if step is None else {step: part}
        wrong = [f"{one.field}: {one.message}" for one in embedded.problems({**_ANY_OBJECT, **part}, "")]
        if wrong:
            listed = wrong[0] if len(wrong) == 1 else f"[{', '.join(wrong)}]"
            yield invalid(path, value, f"must result in valid metadata: {listed}")
            return
    yield from checks.check(value, schema, path)


def _value_check(schema: Schema, path: str) -> Iterator[StatusCause]:
    """A part of allOf, anyOf, oneOf or not."""
    yield from _unusable(schema, path)
    for field, state in _ONLY_OUTSIDE.items():
        if schema.get(field) is not None if state == "undefined" else schema.get(field):
            yield forbidden(f"{path}.{field}", f"must be {state} to be structural")
    for where, inner in _alternatives(schema, path):
        yield from _value_check(inner, where)
    if isinstance(schema.get("items"), Mapping):
        yield from _value_check(schema["items"], f"{path}.items")
    for name, inner in (schema.get("properties") or {}).items():
        yield from _value_check(inner, f"{path}.properties[{name}]")
        if name == "metadata":
            yield forbidden(f"{path}.properties[metadata]", "must not be specified in a nested context")


def _unspecified(check: Schema, path: str, outer: Schema | None, outer_path: str) -> Iterator[StatusCause]:
    """Fields that only a value check names. Kubernetes looks for them in the checks at the root alone."""
    if outer is None:
        yield required(outer_path, f"because it is defined in {path}")
        return
    for where, inner in _alternatives(check, path):
        yield from _unspecified(inner, where, outer, outer_path)
    if check.get("items") is not None:
        yield from _unspecified(check["items"], f"{path}.items", outer.get("items"), f"{outer_path}.items")
    for name, inner in (check.get("properties") or {}).items():
        step = f".properties[{name}]"
        yield from _unspecified(inner, path + step, (outer.get("properties") or {}).get(name), outer_path + step)
