"""Checks objects against the schema of their custom resource, with the messages of Kubernetes' OpenAPI validation."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

import orjson

from orrery.machinery.apply.field_sets import as_json
from orrery.machinery.custom import embedded
from orrery.machinery.definitions import Schema
from orrery.machinery.expressions import regex
from orrery.machinery.expressions.string_formats import fits_format
from orrery.machinery.validation.causes import duplicate, invalid, not_supported, required, too_long, too_many
from orrery.machinery.wire import StatusCause

INT_OR_STRING = "x-kubernetes-int-or-string"
_TYPES: dict[str, tuple[type, ...]] = {
    "object": (dict,), "array": (list,), "string": (str,), "boolean": (bool,), "number": (int, float),
    "integer": (int,),
}


def check(value: Any, schema: Schema, path: str) -> Iterator[StatusCause]:
    """Everything that is wrong with a value."""
    if value is None:
        if not schema.get("nullable") and schema.get("type"):
            yield _wrong_type(path, value, str(schema["type"]))
        return
    kind = schema.get("type")
    if schema.get(INT_OR_STRING):
        if isinstance(value, bool) or not isinstance(value, (int, str)):
            yield _wrong_type(path, value, "integer,string")
            return
    elif kind and not has_type(value, kind):
        yield _wrong_type(path, value, kind)
        return
    if schema.get("enum") and not any(_same(value, one) for one in schema["enum"]):
        yield not_supported(path, value, [one if isinstance(one, str) else as_json(one) for one in schema["enum"]])
    if isinstance(value, str):
        yield from _text(value, schema, path)
    elif isinstance(value, list):
        yield from _list(value, schema, path)
    elif isinstance(value, dict):
        yield from _object(value, schema, path)
    elif not isinstance(value, bool):
        yield from _number(value, schema, path)
    yield from _combined(value, schema, path)


def has_type(value: Any, kind: str) -> bool:
    """Whether a value has this type; a number without a fraction is an integer."""
    if isinstance(value, bool):
        return kind == "boolean"
    if kind == "integer" and isinstance(value, float):
        return value.is_integer()
    return isinstance(value, _TYPES.get(kind, (object,)))


def _same(one: Any, other: Any) -> bool:
    return bool(one == other) and isinstance(one, bool) == isinstance(other, bool)


def _wrong_type(path: str, value: Any, kind: str) -> StatusCause:
    found = "null" if value is None else next(
        (name for name in ("boolean", "integer", "number", "string", "array", "object") if has_type(value, name)), ""
    )
    text = f'Invalid value: "{found}": {_body(path)} must be of type {kind}: "{found}"'
    return StatusCause("FieldValueTypeInvalid", text, path or "<nil>")


def _body(path: str) -> str:
    return f"{path} in body" if path else " in body"


def _should(path: str, value: Any, what: str) -> StatusCause:
    return invalid(path or "<nil>", value, f"{_body(path)} should {what}")


# Each type


def _text(value: str, schema: Schema, path: str) -> Iterator[StatusCause]:
    if len(value) > schema.get("maxLength", len(value)):
        yield too_long(path, schema["maxLength"])
    if len(value) < schema.get("minLength", 0):
        yield _should(path, value, f"be at least {schema['minLength']} chars long")
    try:
        if schema.get("pattern") and not regex.found(schema["pattern"], value):
            yield _should(path, value, f"match '{schema['pattern']}'")
    except regex.UnsupportedPattern as error:
        yield invalid(path, value, str(error))
    if not fits_format(schema.get("format", ""), value):
        yield invalid(path, value, f'{_body(path)} must be of type {schema["format"]}: "{value}"')


def _number(value: float, schema: Schema, path: str) -> Iterator[StatusCause]:
    least, most = schema.get("minimum"), schema.get("maximum")
    if most is not None and (value > most or (schema.get("exclusiveMaximum") and value == most)):
        yield _should(path, value, f"be less than {'' if schema.get('exclusiveMaximum') else 'or equal to '}{most}")
    if least is not None and (value < least or (schema.get("exclusiveMinimum") and value == least)):
        yield _should(path, value, f"be greater than {'' if schema.get('exclusiveMinimum') else 'or equal to '}{least}")
    factor = schema.get("multipleOf")
    if factor and not (value / factor).is_integer():
        yield _should(path, value, f"be a multiple of {factor}")
    width = {"int32": 31, "int64": 63}.get(schema.get("format", ""))
    if width is not None and not -(1 << width) <= value < 1 << width:
        yield invalid(path, value, f"{_body(path)} must be of type {schema['format']}: {as_json(value)}")


def _list(value: list[Any], schema: Schema, path: str) -> Iterator[StatusCause]:
    if len(value) > schema.get("maxItems", len(value)):
        yield too_many(path, len(value), schema["maxItems"])
    if len(value) < schema.get("minItems", 0):
        yield _should(path, len(value), f"have at least {schema['minItems']} items")
    items = schema.get("items")
    if isinstance(items, Mapping):
        for index, item in enumerate(value):
            yield from check(item, items, f"{path}[{index}]")
    kind, keys = schema.get("x-kubernetes-list-type"), schema.get("x-kubernetes-list-map-keys") or ()
    if kind not in ("set", "map"):
        return
    seen: dict[str, None] = {}
    for index, item in enumerate(value):
        key = {name: item.get(name) for name in keys} if kind == "map" and isinstance(item, dict) else item
        written = orjson.dumps(key, option=orjson.OPT_SORT_KEYS).decode()
        if written in seen:
            yield duplicate(f"{path}[{index}]", key)
        seen[written] = None


def _object(value: dict[str, Any], schema: Schema, path: str) -> Iterator[StatusCause]:
    if schema.get("x-kubernetes-embedded-resource"):
        yield from embedded.problems(value, path)
    if len(value) > schema.get("maxProperties", len(value)):
        yield too_many(path, len(value), schema["maxProperties"])
    if len(value) < schema.get("minProperties", 0):
        yield _should(path, len(value), f"have at least {schema['minProperties']} properties")
    for name in schema.get("required") or ():
        if name not in value:
            yield required(f"{path}.{name}" if path else name)
    properties, additional = schema.get("properties") or {}, schema.get("additionalProperties")
    for key, item in value.items():
        inner = properties.get(key, additional)
        if isinstance(inner, Mapping):
            yield from check(item, inner, f"{path}.{key}" if path else key)


def _combined(value: Any, schema: Schema, path: str) -> Iterator[StatusCause]:
    for inner in schema.get("allOf") or ():
        yield from check(value, inner, path)
    some, one, none = schema.get("anyOf"), schema.get("oneOf"), schema.get("not")
    if some and not any(_fits(value, inner, path) for inner in some):
        yield invalid(path or "<nil>", "", f'"{path}" must validate at least one schema (anyOf)')
    if one:
        count = sum(_fits(value, inner, path) for inner in one)
        if count != 1:
            found = "none valid" if not count else f"{count} valid alternatives"
            why = f'"{path}" must validate one and only one schema (oneOf). Found {found}'
            yield invalid(path or "<nil>", "", why)
    if none is not None and _fits(value, none, path):
        yield invalid(path or "<nil>", "", f'"{path}" must not validate the schema (not)')


def _fits(value: Any, schema: Schema, path: str) -> bool:
    return next(check(value, schema, path), None) is None
