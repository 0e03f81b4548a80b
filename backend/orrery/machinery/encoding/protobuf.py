"""Request bodies that real clients send as protobuf, turned into the documents that JSON would have been. Answers:
``protobuf_answers``.

The body is four bytes of magic and a ``runtime.Unknown``, which names the kind. Types come from the published schemas,
field numbers from ``go_fields``. Unknown fields are skipped, as protobuf requires.

A Go struct sends its plain fields even if they are zero, which JSON leaves out. So zeros are dropped, except in fields
where Kubernetes can tell zero from absent.
"""

from __future__ import annotations

import base64
import struct
from collections.abc import Mapping
from typing import Any

import orjson

from orrery.machinery import quantity
from orrery.machinery.definitions import META, Schema, definition_name, definitions, reference_of, reference_to, resolve
from orrery.machinery.encoding.go_fields import message_of, messages, required_fields
from orrery.machinery.encoding.protobuf_wire import MalformedMessage, fields, signed, varints
from orrery.machinery.time import format_micro_time, format_time
from orrery.machinery.wire import StatusError

MEDIA_TYPE = "application/vnd.kubernetes.protobuf"
MAGIC = b"k8s\x00"

_MAX_DEPTH = 100
QUANTITY = "io.k8s.apimachinery.pkg.api.resource.Quantity"
INT_OR_STRING = "io.k8s.apimachinery.pkg.util.intstr.IntOrString"
RAW_EXTENSION = "io.k8s.apimachinery.pkg.runtime.RawExtension"
CUSTOM = "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1."


def decode_protobuf(body: bytes) -> dict[str, Any]:
    """The document in a protobuf body. Raises StatusError 400 if it is malformed, 415 for an unknown kind."""
    if not body.startswith(MAGIC):
        raise StatusError.bad_request("the body is not a protobuf object: it does not start with k8s and a zero byte")
    try:
        envelope = dict(fields(body[len(MAGIC) :]))
        names = {number: _text(value) for number, value in fields(envelope.get(1, b""))}
        api_version, kind = names.get(1, ""), names.get(2, "")
        raw = envelope.get(2, b"")
        if _text(envelope.get(4, b"")).startswith("application/json"):
            document: dict[str, Any] = orjson.loads(raw)
            return document
        group, _, version = api_version.rpartition("/")
        name = definition_name(group, version, kind)
        if name is None or message_of(name) not in messages():
            raise _unknown_kind(api_version, kind)
        properties = definitions()[name]["properties"]
        decoded = _message(raw, message_of(name), properties, 0)
    except (ValueError, TypeError, OverflowError, struct.error) as error:
        raise StatusError.bad_request(f"the body is not a well-formed protobuf object: {error}") from error
    return {"apiVersion": api_version, "kind": kind, **decoded}


def _unknown_kind(api_version: str, kind: str) -> StatusError:
    message = f'the protobuf form of kind "{kind}" in version "{api_version}" is not understood; send JSON or YAML'
    return StatusError.of(415, "UnsupportedMediaType", message)


def _text(value: Any) -> str:
    if not isinstance(value, bytes):
        raise MalformedMessage("a number where text was expected")
    return value.decode(errors="replace")  # as Go does when it writes JSON


# Messages and values


def _message(data: bytes, message: str, properties: Mapping[str, Schema], depth: int) -> dict[str, Any]:
    if depth > _MAX_DEPTH:
        raise MalformedMessage("nested too deeply")
    known, required = messages().get(message, {}), required_fields(message)
    result: dict[str, Any] = {}
    for number, raw in fields(data):
        field = known.get(number)
        if field is None:
            continue
        if field.inlined:
            result |= _inlined(raw, field.inlined, properties, depth + 1)
            continue
        schema = properties.get(field.name)
        if schema is not None:
            _place(result, field.name, raw, schema, depth + 1, keep_zero=field.kept or field.name in required)
    return result


def _inlined(raw: bytes, message: str, properties: Mapping[str, Schema], depth: int) -> dict[str, Any]:
    own = definitions().get(f"io.k8s.{message}", {}).get("properties", {})
    return _message(raw, message, {**own, **properties}, depth)


def _place(result: dict[str, Any], name: str, raw: Any, schema: Schema, depth: int, *, keep_zero: bool) -> None:
    resolved = resolve(schema)
    kind = resolved.get("type")
    if kind == "array":
        result.setdefault(name, []).extend(_items(raw, resolved["items"], depth))
        return
    if kind == "object" and isinstance(resolved.get("additionalProperties"), Mapping):
        entry = dict(fields(raw))
        key = _text(entry.get(1, b""))
        result.setdefault(name, {})[key] = _entry(entry.get(2), resolved["additionalProperties"], depth)
        return
    value = _value(raw, schema, depth)
    keep_zero = keep_zero or reference_of(schema) == INT_OR_STRING  # ``maxUnavailable: 0``
    if value is None or (value in ("", 0, False) and not keep_zero):
        return
    result[name] = value


def _items(raw: Any, schema: Schema, depth: int) -> list[Any]:
    packed = isinstance(raw, bytes) and resolve(schema).get("type") == "integer"
    if not packed:
        return [_value(raw, schema, depth)]
    return [signed(value) for value in varints(raw)]


def _entry(raw: Any, schema: Schema, depth: int) -> Any:
    """The value in a map; a list there is wrapped in a message of its own."""
    resolved = resolve(schema)
    if resolved.get("type") == "array":
        return [_value(item, resolved["items"], depth) for number, item in fields(raw or b"") if number == 1]
    if raw is None:
        raw = 0 if resolved.get("type") in ("integer", "boolean") else b""
    return _value(raw, schema, depth)


def _value(raw: Any, schema: Schema, depth: int) -> Any:
    name = reference_of(schema)
    resolved = resolve(schema)
    if name in _OWN_FORMS:
        return _OWN_FORMS[name](raw)
    if name is not None and name.startswith(f"{CUSTOM}JSONSchemaPropsOr"):
        return _schema_or_other(raw, depth)
    kind = resolved.get("type")
    if kind == "string":
        return base64.b64encode(raw).decode() if resolved.get("format") == "byte" else _text(raw)
    if kind == "integer":
        return signed(raw)
    if kind == "boolean":
        return raw != 0
    if kind == "number":
        return struct.unpack("<d", raw)[0]
    if name is not None:
        return _message(raw, message_of(name), resolved.get("properties", {}), depth)
    raise MalformedMessage("a value of no known type")


def _schema_or_other(raw: bytes, depth: int) -> Any:
    """Where a custom resource's schema may have a schema or a boolean. (Lists of schemas are allowed nowhere.)"""
    parts = [value for _, value in fields(raw)]
    schemas = [value for value in parts if isinstance(value, bytes)]
    if schemas:
        return _value(schemas[0], reference_to(f"{CUSTOM}JSONSchemaProps"), depth + 1)
    return any(parts)


def _as_quantity(raw: bytes) -> str:
    return quantity.stored(_text(dict(fields(raw)).get(1, b"0")) or "0")


def _as_int_or_string(raw: bytes) -> int | str:
    parts = dict(fields(raw))
    return _text(parts.get(3, b"")) if parts.get(1, 0) == 1 else signed(parts.get(2, 0))


def _as_time(raw: bytes) -> str | None:
    parts = dict(fields(raw))
    return format_time(signed(parts.get(1, 0)) * 10**9) if parts else None


def _as_micro_time(raw: bytes) -> str | None:
    parts = dict(fields(raw))
    return format_micro_time(signed(parts.get(1, 0)) * 10**9 + signed(parts.get(2, 0))) if parts else None


def _as_json(raw: bytes) -> Any:
    text = dict(fields(raw)).get(1, b"")
    return orjson.loads(text) if text else None


_OWN_FORMS = {
    QUANTITY: _as_quantity,
    INT_OR_STRING: _as_int_or_string,
    META + "Time": _as_time,
    META + "MicroTime": _as_micro_time,
    META + "FieldsV1": _as_json,
    RAW_EXTENSION: _as_json,
    f"{CUSTOM}JSON": _as_json,
}
