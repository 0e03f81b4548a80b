"""Whether the schema of a CustomResourceDefinition is structural, and everything else that Kubernetes asks of it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery import regex
from orrery.machinery.custom import checks
from orrery.machinery.custom.pruning import EMBEDDED, PRESERVE, pruned
from orrery.machinery.validation.causes import forbidden, invalid, not_supported, required
from orrery.machinery.wire import StatusCause

Schema = Mapping[str, Any]

_UNSUPPORTED = ("id", "additionalItems", "patternProperties", "definitions", "dependencies", "$ref")
_TYPES = ("array", "boolean", "integer", "number", "object", "string")
# What the parts of allOf, anyOf, oneOf and not may not contain: they only check values.
_ONLY_OUTSIDE = ("description", "type", "default", "additionalProperties", "nullable")
_DEEPEST = 64
_LIST_TYPE, _MAP_TYPE = "x-kubernetes-list-type", "x-kubernetes-map-type"


def problems(schema: Schema, path: str, *, within: int = 0) -> Iterator[StatusCause]:
    """Everything that is wrong with a schema and its parts."""
    if within > _DEEPEST:
        yield invalid(path, "", f"the schema is nested more than {_DEEPEST} levels deep")
        return
    if refused := list(_unusable(schema, path)):
        yield from refused
        return
    causes = [*_own(schema, path, root=within == 0), *_of_parts(schema, path, within)]
    yield from causes
    if "default" in schema and not causes:  # only a correct schema can check a value
        yield from _default(schema, f"{path}.default")


def _of_parts(schema: Schema, path: str, within: int) -> Iterator[StatusCause]:
    properties, additional = schema.get("properties") or {}, schema.get("additionalProperties")
    if properties and additional not in (None, True):
        detail = "additionalProperties and properties are mutual exclusive"
        yield forbidden(f"{path}.additionalProperties", detail)
    for name, inner in properties.items():
        yield from problems(inner, f"{path}.properties[{name}]", within=within + 1)
    if isinstance(additional, Mapping):
        yield from problems(additional, f"{path}.additionalProperties", within=within + 1)
    items = schema.get("items")
    if isinstance(items, Mapping):
        yield from problems(items, f"{path}.items", within=within + 1)
    for where, inner in _alternatives(schema, path):
        yield from _value_check(inner, where, schema)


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


def _own(schema: Schema, path: str, *, root: bool) -> Iterator[StatusCause]:
    kind = schema.get("type")
    if not kind:
        free = schema.get(PRESERVE) or schema.get(checks.INT_OR_STRING)
        if root:
            yield required(f"{path}.type", "must not be empty at the root")
        elif not free:
            yield required(f"{path}.type", "must not be empty for specified object fields")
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
    yield from _map_type(schema, path)
    yield from _list_type(schema, path)


def _of_every_object(schema: Schema, path: str, *, root: bool) -> Iterator[StatusCause]:
    """What a schema may say about the fields that every object has."""
    properties = schema.get("properties") or {}
    for field, kind in (("kind", "string"), ("apiVersion", "string"), ("metadata", "object")):
        if field in properties and properties[field].get("type") != kind:
            yield invalid(f"{path}.properties[{field}].type", properties[field].get("type", ""), f"must be {kind}")
    metadata = properties.get("metadata") or {}
    others = [name for name in metadata.get("properties") or () if name not in ("name", "generateName")]
    if root and (others or {*metadata} - {"type", "properties", "description"}):
        why = "must not specify anything other than name and generateName, but metadata is implicitly specified"
        yield forbidden(f"{path}.properties[metadata]", why)


def _embedded(schema: Schema, path: str) -> Iterator[StatusCause]:
    kind, why = schema.get("type"), f"must be object if {EMBEDDED} is true"
    if kind != "object":
        yield invalid(f"{path}.type", kind, why) if kind else required(f"{path}.type", why)
    if schema.get("additionalProperties") is not None:
        yield forbidden(f"{path}.additionalProperties", f"must not be used if {EMBEDDED} is set")
    if not schema.get(PRESERVE) and not schema.get("properties"):
        yield required(f"{path}.properties", f"must not be empty if {EMBEDDED} is true without {PRESERVE}")


def _map_type(schema: Schema, path: str) -> Iterator[StatusCause]:
    kind = schema.get(_MAP_TYPE)
    if kind is None:
        return
    if schema.get("type") != "object":
        yield invalid(f"{path}.type", schema.get("type", ""), f"must be object if {_MAP_TYPE} is specified")
    if kind not in ("atomic", "granular"):
        yield not_supported(f"{path}.{_MAP_TYPE}", kind, ("atomic", "granular"))


def _items_of_set(items: Schema, path: str) -> Iterator[StatusCause]:
    why = f"must be atomic as item of a list with {_LIST_TYPE}=set"
    if items.get("type") == "array" and items.get(_LIST_TYPE, "atomic") != "atomic":
        yield invalid(f"{path}.{_LIST_TYPE}", items[_LIST_TYPE], why)
    elif items.get("type") == "object" and items.get(_MAP_TYPE) != "atomic":
        yield invalid(f"{path}.{_MAP_TYPE}", items.get(_MAP_TYPE), why)


def _list_type(schema: Schema, path: str) -> Iterator[StatusCause]:
    kind, keys = schema.get("x-kubernetes-list-type"), schema.get("x-kubernetes-list-map-keys") or ()
    if kind is None:
        if keys:
            yield invalid(
                f"{path}.x-kubernetes-list-type", None, "must be map if x-kubernetes-list-map-keys is non-empty"
            )
        return
    if schema.get("type") != "array":
        yield invalid(f"{path}.type", schema.get("type", ""), "must be array if x-kubernetes-list-type is specified")
    if kind not in ("atomic", "set", "map"):
        yield not_supported(f"{path}.x-kubernetes-list-type", kind, ("atomic", "map", "set"))
    if kind == "map" and not keys:
        yield required(f"{path}.x-kubernetes-list-map-keys", "must not be empty if x-kubernetes-list-type is map")
    items = schema.get("items") or {}
    if kind == "set":
        yield from _items_of_set(items, f"{path}.items")
    if kind in ("set", "map") and items.get("nullable"):
        yield forbidden(f"{path}.items.nullable", f"cannot be nullable when {_LIST_TYPE} is {kind}")
    if kind == "map" and items.get("type") != "object":
        why = f"must be object if parent array's {_LIST_TYPE} is map"
        yield invalid(f"{path}.items.type", items.get("type", ""), why)
        return
    for index, key in enumerate(keys if kind == "map" else ()):
        if key not in (items.get("properties") or {}):
            yield invalid(
                f"{path}.x-kubernetes-list-map-keys[{index}]", key, "entries must all be names of item properties"
            )
        elif key not in (items.get("required") or ()) and "default" not in items["properties"][key]:
            yield required(
                f"{path}.items.properties[{key}].default",
                "this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property",
            )


def _default(schema: Schema, path: str) -> Iterator[StatusCause]:
    """A default must fit its own schema."""
    value, unknown = schema["default"], list[str]()
    pruned(value, schema, unknown)
    for field in unknown:
        yield invalid(path, value, f'must not have unknown fields, but has "{field}"')
    for cause in checks.check(value, schema, path):
        yield StatusCause(cause.reason, cause.message, path)


def _value_check(schema: Schema, path: str, outer: Schema) -> Iterator[StatusCause]:
    yield from _unusable(schema, path)
    for field in _ONLY_OUTSIDE:
        allowed = field == "type" and outer.get(checks.INT_OR_STRING)
        if schema.get(field) not in (None, "") and not allowed:
            state = "empty" if isinstance(schema[field], str) and field != "default" else "undefined"
            yield forbidden(f"{path}.{field}", f"must be {'false' if field == 'nullable' else state} to be structural")
    for where, inner in _alternatives(schema, path):
        yield from _value_check(inner, where, {**outer, PRESERVE: True})
    if isinstance(schema.get("items"), Mapping):
        yield from _value_check(schema["items"], f"{path}.items", {PRESERVE: True})
    known = outer.get("properties") or {}
    for name, inner in (schema.get("properties") or {}).items():
        if name not in known and not outer.get(PRESERVE):
            yield required(
                f"{path.rpartition('.')[0]}.properties[{name}]", f"because it is defined in {path}.properties[{name}]"
            )
        else:
            yield from _value_check(inner, f"{path}.properties[{name}]", known.get(name, {PRESERVE: True}))
