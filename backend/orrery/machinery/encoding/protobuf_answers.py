"""Answers as protobuf, which clients written in Go may ask for: the reverse of ``protobuf``."""

from __future__ import annotations

import base64
import struct
from collections.abc import Callable, Mapping
from functools import cache
from typing import Any

import orjson

from orrery.machinery.definitions import META, Schema, definition_name, definitions, reference_of, resolve
from orrery.machinery.encoding.go_fields import message_of, messages
from orrery.machinery.encoding.protobuf import CUSTOM, INT_OR_STRING, MAGIC, QUANTITY, RAW_EXTENSION
from orrery.machinery.encoding.protobuf_wire import FIXED64, data, number, part, varint
from orrery.machinery.objects import Object
from orrery.machinery.time import parse_time

Writer = Callable[[int, Any], bytes]  # a field's number and its value
_SECOND = 10**9

_PARTIAL = ("PartialObjectMetadata", "PartialObjectMetadataList")  # kinds that the published schemas lack


def has_protobuf(group: str, version: str, kind: str) -> bool:
    """Whether a kind has a protobuf form. Custom resources have none."""
    name = definition_name(group, version, kind)
    return name is not None and message_of(name) in messages()


def encode_protobuf(document: Object) -> bytes:
    """A document of a built-in kind."""
    api_version, kind = document["apiVersion"], document["kind"]
    group, _, version = api_version.rpartition("/")
    if kind in _PARTIAL:
        raw = _partial(document)
    else:
        name = definition_name(group, version, kind)
        assert name is not None, f"{api_version} {kind} has no protobuf form"
        raw = _of_definition(name)(document)
    described = data(1, api_version.encode()) + data(2, kind.encode())
    return MAGIC + part(1, described) + part(2, raw) + part(3, b"") + part(4, b"")


def encode_event(event: Object) -> bytes:
    """One event of a watch: its length, then a ``WatchEvent`` that carries the whole object."""
    message = part(1, event["type"].encode()) + part(2, part(1, encode_protobuf(event["object"])))
    return struct.pack(">I", len(message)) + message


def _partial(document: Object) -> bytes:
    items = document.get("items")
    kind = "ObjectMeta" if items is None else "ListMeta"
    raw = part(1, _of_definition(META + kind)(document["metadata"]))
    return raw + b"".join(part(2, _partial(item)) for item in items or ())


@cache
def _of_definition(name: str) -> Callable[[Object], bytes]:
    return _message(message_of(name), definitions()[name].get("properties", {}))


def _message(message: str, properties: Mapping[str, Schema]) -> Callable[[Object], bytes]:
    """The function that writes a message of that type."""
    plain: dict[str, tuple[int, Writer]] = {}
    inlined: list[tuple[int, Callable[[Object], bytes]]] = []
    for at, field in messages().get(message, {}).items():
        if field.inlined:
            own = definitions().get(f"io.k8s.{field.inlined}", {}).get("properties", {})
            inlined.append((at, _message(field.inlined, {**own, **properties})))
        elif field.name in properties:
            plain[field.name] = (at, _field(properties[field.name]))

    def write(document: Object) -> bytes:
        parts = []
        for key, value in document.items():
            if key in plain and value is not None:
                at, writer = plain[key]
                parts.append(writer(at, value))
        parts += [data(at, inner(document)) for at, inner in inlined]
        return b"".join(parts)

    return write


def _field(schema: Schema) -> Writer:
    resolved = resolve(schema)
    kind, values = resolved.get("type"), resolved.get("additionalProperties")
    if kind == "array":
        item = _field(resolved["items"])
        return lambda at, value: b"".join(item(at, one) for one in value)
    if kind == "object" and isinstance(values, Mapping):
        entry = _field(values)
        if resolve(values).get("type") == "array":  # a list in a map is wrapped in a message of its own
            return lambda at, value: b"".join(
                part(at, part(1, key.encode()) + part(2, entry(1, one))) for key, one in value.items()
            )
        return lambda at, value: b"".join(
            part(at, part(1, key.encode()) + entry(2, one)) for key, one in value.items()
        )
    return _single(schema, resolved)


def _single(schema: Schema, resolved: Schema) -> Writer:
    name, kind = reference_of(schema), resolved.get("type")
    if name in _OWN_FORMS:
        return _OWN_FORMS[name]
    if name is not None and name.startswith(f"{CUSTOM}JSONSchemaPropsOr"):
        return _schema_or_boolean if name.endswith("Bool") else _schema_alone
    if kind == "string":
        if resolved.get("format") == "byte":
            return lambda at, value: part(at, base64.b64decode(value))
        return lambda at, value: part(at, value.encode())
    if kind in ("integer", "boolean"):
        return lambda at, value: varint(at << 3) + varint(int(value))
    if kind == "number":
        return lambda at, value: varint(at << 3 | FIXED64) + struct.pack("<d", value)
    assert name is not None, f"no protobuf form for {schema}"
    return lambda at, value: part(at, _of_definition(name)(value))  # looked up late, as types may contain themselves


def _schema_or_boolean(at: int, value: Any) -> bytes:
    if isinstance(value, bool):
        return part(at, number(1, value))
    return part(at, number(1, 1) + part(2, _of_definition(f"{CUSTOM}JSONSchemaProps")(value)))


def _schema_alone(at: int, value: Any) -> bytes:
    """Where Go also has room for several schemas, which are allowed nowhere."""
    return part(at, part(1, _of_definition(f"{CUSTOM}JSONSchemaProps")(value)))


def _quantity(at: int, value: Any) -> bytes:
    return part(at, part(1, str(value).encode()))


def _int_or_string(at: int, value: Any) -> bytes:
    return part(at, number(1, 1) + part(3, value.encode()) if isinstance(value, str) else number(2, value))


def _time(at: int, value: Any) -> bytes:
    seconds, nanoseconds = divmod(parse_time(value), _SECOND)
    return part(at, number(1, seconds) + number(2, nanoseconds))


def _json(at: int, value: Any) -> bytes:
    return part(at, part(1, orjson.dumps(value)))


_OWN_FORMS: dict[str | None, Writer] = {
    QUANTITY: _quantity,
    INT_OR_STRING: _int_or_string,
    META + "Time": _time,
    META + "MicroTime": _time,
    META + "FieldsV1": _json,
    RAW_EXTENSION: _json,
    f"{CUSTOM}JSON": _json,
}
