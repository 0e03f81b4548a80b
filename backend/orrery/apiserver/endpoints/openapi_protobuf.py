"""``/openapi/v2`` as protobuf, the only form that kubectl reads.

The messages are those of ``openapiv2/OpenAPIv2.proto`` in google/gnostic. Each table has the fields of one message: the
key in JSON, the field's number, and the function that writes its value.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import lru_cache
from typing import Any

import orjson

from orrery.machinery.encoding.protobuf_wire import data, number
from orrery.machinery.resource import Resource
from orrery.machinery.serving import openapi_v2
from orrery.machinery.serving.served import BUILT_IN, ServedKinds

Writer = Callable[[Any], bytes]
Fields = Mapping[str, tuple[int, Writer]]


def document(kinds: ServedKinds) -> bytes:
    """The whole document. A message may come in several parts, so that of the built-in kinds is made only once."""
    return _part(BUILT_IN.all) + (_part(kinds.own) if kinds.own else b"")


@lru_cache(maxsize=16)
def _part(served: tuple[Resource, ...]) -> bytes:
    described = openapi_v2.part(served)
    if served is not BUILT_IN.all:
        known = openapi_v2.part(BUILT_IN.all)["definitions"]
        definitions = {name: schema for name, schema in described["definitions"].items() if name not in known}
        described = {"paths": described["paths"], "definitions": definitions}
    return _message(_DOCUMENT, described)


def _message(fields: Fields, value: Mapping[str, Any], extensions: int = 0) -> bytes:
    """A message. Keys that begin with ``x-`` go into the field ``extensions``."""
    parts: list[bytes] = []
    for key, item in value.items():
        field = fields.get(key)
        if field is None:
            if extensions and key.startswith("x-"):
                parts.append(data(extensions, _named(key, _any(item))))
            continue
        at, write = field
        if isinstance(item, bool):
            parts.append(number(at, item))
        elif isinstance(item, list) and write is not _types:
            parts += [data(at, write(one)) for one in item]
        else:
            parts.append(data(at, write(item)))
    return b"".join(parts)


def _named(name: str, value: bytes) -> bytes:
    return data(1, name.encode()) + data(2, value)


def _entries(write: Writer, at: int = 1) -> Writer:
    """A map as a repeated field of names and values."""
    return lambda value: b"".join(data(at, _named(name, write(item))) for name, item in value.items())


def _text(value: str) -> bytes:
    return value.encode()


def _any(value: Any) -> bytes:
    return data(2, orjson.dumps(value))  # text that is read as YAML


def _types(value: str | list[str]) -> bytes:
    return b"".join(data(1, kind.encode()) for kind in ([value] if isinstance(value, str) else value))


def _schema(value: Mapping[str, Any]) -> bytes:
    return _message(_SCHEMA, value, extensions=31)


def _additional(value: Mapping[str, Any] | bool) -> bytes:
    return number(2, value) if isinstance(value, bool) else data(1, _schema(value)) or number(2, 1)


_SCHEMA: Fields = {
    "$ref": (1, _text),
    "format": (2, _text),
    "title": (3, _text),
    "description": (4, _text),
    "default": (5, _any),
    "pattern": (13, _text),
    "required": (19, _text),
    "enum": (20, _any),
    "additionalProperties": (21, _additional),
    "type": (22, _types),
    "items": (23, lambda value: data(1, _schema(value))),
    "allOf": (24, _schema),
    "properties": (25, _entries(_schema)),
}

_PLAIN = {"required": (1, _text), "in": (2, _text), "description": (3, _text), "name": (4, _text)}
_QUERY: Fields = {**_PLAIN, "type": (6, _text), "uniqueItems": (20, _text)}
_PATH: Fields = {**_PLAIN, "type": (5, _text), "uniqueItems": (19, _text)}
_BODY: Fields = {"description": (1, _text), "name": (2, _text), "in": (3, _text), "required": (4, _text),
                 "schema": (5, _schema)}


def _parameter(value: Mapping[str, Any]) -> bytes:
    """A ParametersItem with a Parameter of one of three kinds."""
    place = value["in"]
    if place == "body":
        return data(1, data(1, _message(_BODY, value)))
    choice = data(3, _message(_QUERY, value)) if place == "query" else data(4, _message(_PATH, value))
    return data(1, data(2, choice))


def _response(value: Mapping[str, Any]) -> bytes:
    return data(1, data(1, value["description"].encode()) + data(2, data(1, _schema(value["schema"]))))


def _operation(value: Mapping[str, Any]) -> bytes:
    return _message(_OPERATION, value, extensions=13)


_OPERATION: Fields = {
    "operationId": (5, _text),
    "produces": (6, _text),
    "consumes": (7, _text),
    "parameters": (8, _parameter),
    "responses": (9, _entries(_response)),
}
_PATH_ITEM: Fields = {
    "get": (2, _operation),
    "put": (3, _operation),
    "post": (4, _operation),
    "delete": (5, _operation),
    "patch": (8, _operation),
    "parameters": (9, _parameter),
}
_INFO: Fields = {"title": (1, _text), "version": (2, _text)}
_DOCUMENT: Fields = {
    "swagger": (1, _text),
    "info": (2, lambda value: _message(_INFO, value)),
    "paths": (8, _entries(lambda value: _message(_PATH_ITEM, value), at=2)),
    "definitions": (9, _entries(_schema)),
}
