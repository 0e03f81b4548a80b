"""Checks documents against the published schemas, as the API server does when it decodes a request's body.

Each type is compiled on first use into a closure that checks in one pass whether a document is clean, which is nearly
always so. Otherwise a walk reports errors in Kubernetes' words and returns the document as Kubernetes stores it:
without unknown fields, nulls and empty optional fields, and with canonical quantities (``500m`` for ``0.5``).
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from functools import cache
from typing import Any, NamedTuple

from orrery.machinery import quantity
from orrery.machinery.definitions import (
    META,
    QUANTITY,
    Schema,
    definition_name,
    definitions,
    reference_of,
    reference_to,
    resolve,
)
from orrery.machinery.encoding.go_fields import omitted_when_empty
from orrery.machinery.time import format_micro_time, format_time, is_time, parse_time
from orrery.machinery.wire import StatusCause, StatusError
from orrery.machinery.workloads import pod_specs

Check = Callable[[Any], bool]

STRICT, WARN, IGNORE = "Strict", "Warn", "Ignore"

_INT_OR_STRING = "io.k8s.apimachinery.pkg.util.intstr.IntOrString"
_TIME = META + "Time"
_MICRO_TIME = META + "MicroTime"
_METADATA = META + "ObjectMeta"
_POD = "io.k8s.api.core.v1.Pod"
_PROPS = "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps"
_OR_ELSE = {f"{_PROPS}OrBool": bool, f"{_PROPS}OrArray": list}  # a schema in a schema, or a value of this type
_CLEAN = object()  # the key of what is remembered of a Pod's spec that needs no cleaning
_OWN_DECODERS = (QUANTITY, _INT_OR_STRING, _TIME, _MICRO_TIME)
_GO_TIME = "2006-01-02T15:04:05Z07:00"
_GO_MICRO_TIME = "2006-01-02T15:04:05.000000Z07:00"


class Decoded(NamedTuple):
    """A document without unknown fields, and warnings about those that were dropped (``unknown field "x"``)."""

    document: dict[str, Any]
    warnings: tuple[str, ...]


def decode(
    document: Any, api_version: str, kind: str, *, field_validation: str = STRICT, old: Mapping[str, Any] | None = None
) -> Decoded:
    """Check a request's body against its kind; StatusError 400 for wrong types, and for unknown fields if strict.

    ``field_validation`` is the query parameter: ``Strict`` refuses unknown fields, ``Warn`` drops and names them,
    ``Ignore`` drops them. A clean document comes back as it is, not copied. Parts that it shares with ``old``, an
    object that was checked before, are not checked again.
    """
    group, _, version = api_version.rpartition("/")
    name = definition_name(group, version, kind)
    if name is None:
        raise StatusError.bad_request(f'no kind "{kind}" is registered for version "{api_version}"')
    known: dict[object, Any] = {}
    if name == _POD and type(document) is dict and type(document.get("spec")) is dict:
        spec = pod_specs.shared(document["spec"])
        document, known = {**document, "spec": spec}, pod_specs.results_of(spec)
        if _CLEAN in known:
            old = {**(old or {}), "spec": spec}
    part = document if old is None else _changed(document, old)
    if checker(name)(part):
        known[_CLEAN] = True
        return Decoded(document, ())
    walk = Walk()
    try:
        cleaned = walk.value(document, reference_to(name), "", "", "")
    except WrongType as error:
        raise cannot_be_handled(kind, version, str(error)) from error
    if walk.unknown and field_validation == STRICT:
        raise cannot_be_handled(kind, version, f"strict decoding error: {', '.join(walk.unknown)}")
    return Decoded(cleaned, tuple(walk.unknown) if field_validation == WARN else ())


def _changed(document: Mapping[str, Any], old: Mapping[str, Any]) -> dict[str, Any]:
    """The fields that are not the very same in the old version, and of the metadata likewise."""
    part = {key: value for key, value in document.items() if old.get(key) is not value}
    new_metadata, metadata = part.get("metadata"), old.get("metadata")
    if type(new_metadata) is dict and type(metadata) is dict:
        part["metadata"] = {key: value for key, value in new_metadata.items() if metadata.get(key) is not value}
    return part


def missing(document: Mapping[str, Any], api_version: str, kind: str) -> list[StatusCause]:
    """A ``Required value`` cause for every required text that is absent.

    The status and metadata are not checked, nor are the values of headers, and fields that are no texts: to Kubernetes'
    decoder they are 0, false or empty, and its rules decide.
    """
    group, _, version = api_version.rpartition("/")
    name = definition_name(group, version, kind)
    causes: list[StatusCause] = []
    if name is not None:
        body = {key: value for key, value in document.items() if key not in ("status", "metadata")}
        if not _completeness(name)(body | {"metadata": {}}):
            _find_missing(body | {"metadata": {}}, reference_to(name), "", causes)
    return causes


# A quick check whether anything is missing. None stands for a type whose fields are all optional.


@cache
def _completeness(name: str) -> Check:
    check = _complete(reference_to(name), ())
    return check if check is not None else lambda value: True


def _complete(schema: Schema, within: tuple[str, ...]) -> Check | None:
    name = reference_of(schema)
    if name is not None:
        if name in within:  # a type that contains itself
            known = name
            return lambda value: _completeness(known)(value)
        return None if name == _METADATA else _complete(definitions()[name], (*within, name))
    properties = schema.get("properties", {})
    if not properties and "items" in schema:
        item = _complete(schema["items"], within)
        return item and (lambda value: not isinstance(value, list) or all(map(item, value)))
    needed = tuple(field for field in schema.get("required", ()) if not _is_lenient(field, properties))
    found = {field: _complete(item, within) for field, item in properties.items()}
    deeper = tuple((field, check) for field, check in found.items() if check is not None)
    if not needed and not deeper:
        return None

    def check(value: Any) -> bool:
        if not isinstance(value, dict):
            return True
        for field in needed:
            if value.get(field) is None:
                return False
        for field, complete in deeper:  # noqa: SIM110  (every object that is created passes here)
            if field in value and not complete(value[field]):
                return False
        return True

    return check


def _is_lenient(field: str, properties: Mapping[str, Schema]) -> bool:
    return field in ("audience", "group", "value") or properties.get(field, {}).get("type") != "string"


def _find_missing(value: Any, schema: Schema, path: str, causes: list[StatusCause]) -> None:
    schema = {} if reference_of(schema) == _METADATA else resolve(schema)
    if isinstance(value, Mapping):
        properties = schema.get("properties", {})
        for field in schema.get("required", ()):
            if value.get(field) is None and not _is_lenient(field, properties):
                causes.append(StatusCause("FieldValueRequired", "Required value", _join(path, field)))
        for field, item in value.items():
            known = properties.get(field)
            if known is not None:
                _find_missing(item, known, _join(path, field), causes)
    elif isinstance(value, list) and "items" in schema:
        for index, item in enumerate(value):
            _find_missing(item, schema["items"], f"{path}[{index}]", causes)


class Undecodable(StatusError):
    """A body is no document of its kind, for the reason ``why``."""

    why = ""


def cannot_be_handled(kind: str, version: str, why: str) -> Undecodable:
    """The answer to such a body."""
    message = f'{kind} in version "{version}" cannot be handled as a {kind}: {why}'
    error = Undecodable(StatusError.bad_request(message).status)
    error.why = why
    return error


def _join(path: str, field: str) -> str:
    return f"{path}.{field}" if path else field


# The fast form: is the document clean as it stands?


@cache
def checker(name: str) -> Check:
    """The compiled check of one definition: true if the document can be stored unchanged."""
    if name == QUANTITY:
        return lambda value: type(value) is str and quantity.is_stored(value)
    if name == _INT_OR_STRING:
        return lambda value: type(value) is str or (type(value) is int and _fits(value, "int32"))
    if name in (_TIME, _MICRO_TIME):
        pattern = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d" + (r"\.\d{6}" if name == _MICRO_TIME else "") + "Z")
        return lambda value: type(value) is str and pattern.fullmatch(value) is not None and is_time(value)
    if name in _OR_ELSE:
        return lambda value: type(value) is _OR_ELSE[name] or checker(_PROPS)(value)
    schema = definitions()[name]
    if schema.get("type") == "object" and schema.get("properties"):
        return _object_check(schema["properties"], omitted_when_empty(name))
    return _compile(schema)


def _compile(schema: Schema) -> Check:
    name = reference_of(schema)
    if name is not None:
        return _Late(name)
    kind = schema.get("type")
    if kind == "object" and schema.get("properties"):
        return _object_check(schema["properties"], {})
    if kind == "object" and isinstance(schema.get("additionalProperties"), Mapping):
        return _map_check(_compile(schema["additionalProperties"]))
    if kind == "object":
        return lambda value: type(value) is dict
    if kind == "array":
        return _array_check(_compile(schema.get("items", {})))
    if kind == "string" and schema.get("format") == "byte":
        return lambda value: type(value) is str and _BASE64.fullmatch(value) is not None
    if kind == "string":
        return lambda value: type(value) is str
    if kind == "boolean":
        return lambda value: type(value) is bool
    if kind == "integer":
        width = schema.get("format", "int64")
        return lambda value: type(value) is int and _fits(value, width)
    if kind == "number":
        return lambda value: type(value) in (int, float)
    return lambda value: value is not None


class _Late:
    """A check that is compiled when first used, so that types may contain themselves."""

    __slots__ = ("check", "name")

    def __init__(self, name: str) -> None:
        self.name = name
        self.check: Check | None = None

    def __call__(self, value: Any) -> bool:
        if self.check is None:
            self.check = checker(self.name)
        return self.check(value)


def _object_check(properties: Mapping[str, Schema], omitted: Mapping[str, None]) -> Check:
    """Most fields hold text: for those it is enough to check the type, and no call is needed."""
    texts = {field: str for field, schema in properties.items() if _is_text(schema)}
    fields = {field: _compile(schema) for field, schema in properties.items()}

    def check(value: Any) -> bool:
        if type(value) is not dict:
            return False
        for key, item in value.items():
            if not item and key in omitted:
                return False
            if texts.get(key) is type(item):
                continue
            field = fields.get(key)
            if type(field) is _Late:
                field = fields[key] = checker(field.name)
            if field is None or not field(item):
                return False
        return True

    return check


def _is_text(schema: Schema) -> bool:
    return reference_of(schema) is None and schema.get("type") == "string" and schema.get("format") != "byte"


def _map_check(item_check: Check) -> Check:
    def check(value: Any) -> bool:
        return type(value) is dict and all(map(item_check, value.values()))

    return check


def _array_check(item_check: Check) -> Check:
    def check(value: Any) -> bool:
        return type(value) is list and all(map(item_check, value))

    return check


_BASE64 = re.compile(r"(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?")


def _fits(value: int, width: str) -> bool:
    bits = 31 if width == "int32" else 63
    return -(1 << bits) <= value < (1 << bits)


# The slow form: errors, and the corrected document


class WrongType(ValueError):
    """A value that its field cannot hold, in the words of Kubernetes' decoder."""


class Walk:
    """One pass over a document. ``path`` has indices, ``field`` has none: Kubernetes' two kinds of messages need
    both."""

    def __init__(self) -> None:
        self.unknown: list[str] = []

    def value(self, value: Any, schema: Schema, path: str, field: str, owner: str) -> Any:
        name = reference_of(schema)
        if name in _OWN_DECODERS:
            assert name is not None
            return _decode_own(name, value, field, owner)
        if name in _OR_ELSE and type(value) is not _OR_ELSE[name]:  # Go drops unknown fields here without a word
            return Walk().value(value, reference_to(_PROPS), path, field, owner)
        resolved = definitions()[name] if name else schema
        kind = resolved.get("type")
        if not _has_kind(value, resolved):
            raise WrongType(_unmarshal(value, _go_type(schema), field, owner))
        if kind == "object" and resolved.get("properties"):
            found = self.fields(value, resolved["properties"], path, field, (name or owner).rpartition(".")[2])
            omitted = omitted_when_empty(name) if name else {}
            return {key: item for key, item in found.items() if item or key not in omitted}
        if kind == "object" and isinstance(resolved.get("additionalProperties"), Mapping):
            return self.mapping(value, resolved["additionalProperties"], path, field, owner)
        if kind == "array":
            items = resolved.get("items", {})
            numbered = enumerate(value)
            return [self.value(v, items, f"{path}[{i}]", field, owner) for i, v in numbered if v is not None]
        if kind == "string" and resolved.get("format") == "byte":
            _check_base64(value)
        return value

    def fields(
        self, value: Mapping[str, Any], properties: Mapping[str, Schema], path: str, field: str, owner: str
    ) -> dict[str, Any]:
        result: dict[str, Any] = {}
        for key, item in value.items():
            schema = properties.get(key)
            if schema is None:
                self.unknown.append(f'unknown field "{_join(path, key)}"')
            elif item is not None:
                result[key] = self.value(item, schema, _join(path, key), _join(field, key), owner)
        return result

    def mapping(self, value: Mapping[str, Any], items: Schema, path: str, field: str, owner: str) -> dict[str, Any]:
        empty = "" if items.get("type") == "string" else None
        result: dict[str, Any] = {}
        for key, item in value.items():
            item = empty if item is None else item
            if item is not None:
                result[key] = self.value(item, items, _join(path, key), field, owner)
        return result


def _has_kind(value: Any, schema: Schema) -> bool:
    kind = schema.get("type")
    if kind == "object":
        return isinstance(value, dict)
    if kind == "array":
        return isinstance(value, list)
    if kind == "string":
        return isinstance(value, str)
    if kind == "boolean":
        return isinstance(value, bool)
    if kind == "integer":
        return isinstance(value, int) and not isinstance(value, bool) and _fits(value, schema.get("format", "int64"))
    if kind == "number":
        return isinstance(value, (int, float)) and not isinstance(value, bool)
    return True


def _decode_own(name: str, value: Any, field: str, owner: str) -> Any:
    if name == _INT_OR_STRING:
        if isinstance(value, str) or (isinstance(value, int) and not isinstance(value, bool) and _fits(value, "int32")):
            return value
        raise WrongType(_unmarshal(value, "int32", field, owner))
    if name == QUANTITY:
        if isinstance(value, bool) or not isinstance(value, (str, int, float)):
            raise WrongType(quantity.FORMAT_ERROR)
        try:
            return quantity.stored(value.strip() if isinstance(value, str) else value)
        except ValueError as error:
            raise WrongType(str(error)) from error
    if not isinstance(value, str):
        raise WrongType(_unmarshal(value, "string", field, owner))
    try:
        return format_time(parse_time(value)) if name == _TIME else format_micro_time(parse_time(value))
    except ValueError as error:
        layout = _GO_TIME if name == _TIME else _GO_MICRO_TIME
        raise WrongType(f'parsing time "{value}" as "{layout}": cannot parse "{value}" as "2006"') from error


def _check_base64(text: str) -> None:
    compact = text.replace("\n", "").replace("\r", "")
    if _BASE64.fullmatch(compact):
        return
    good = re.match(r"[A-Za-z0-9+/]*", compact)
    raise WrongType(f"illegal base64 data at input byte {good.end() if good else 0}")


def _unmarshal(value: Any, go_type: str, field: str, owner: str) -> str:
    found = _found(value, go_type)
    where = f"Go struct field {owner}.{field}" if field else "Go value"
    return f"json: cannot unmarshal {found} into {where} of type {go_type}"


def _found(value: Any, go_type: str) -> str:
    if isinstance(value, bool):
        return "bool"
    if isinstance(value, (int, float)):
        return f"number {value}" if go_type.startswith(("int", "float")) else "number"
    if isinstance(value, str):
        return "string"
    return "array" if isinstance(value, list) else "object"


def _go_type(schema: Schema) -> str:
    name = reference_of(schema)
    if name is not None and definitions()[name].get("type") == "object":
        return ".".join(name.split(".")[-2:])
    resolved = definitions()[name] if name else schema
    kind = resolved.get("type")
    if kind == "array":
        return f"[]{_go_type(resolved.get('items', {}))}"
    if kind == "object":
        item = resolved.get("additionalProperties")
        return f"map[string]{_go_type(item)}" if isinstance(item, Mapping) else "map[string]interface {}"
    if kind == "string" and resolved.get("format") == "byte":
        return "[]uint8"
    if kind == "integer":
        return str(resolved.get("format", "int64"))
    return {"boolean": "bool", "number": "float64"}.get(str(kind), "string")
