"""The published schemas of the Kubernetes API: one definition for each type, loaded on first use."""

from __future__ import annotations

import gzip
from collections.abc import Mapping
from functools import cache, lru_cache
from typing import Any

import orjson

from orrery.machinery.extract import REF_PREFIX, data_file, read_installed

Schema = Mapping[str, Any]

MAX_RESOLVED = 20_000
_MAX_NAMES = 4_096
META = "io.k8s.apimachinery.pkg.apis.meta.v1."
QUANTITY = "io.k8s.apimachinery.pkg.api.resource.Quantity"


@cache
def definitions() -> dict[str, Schema]:
    """Every definition by its name, such as ``io.k8s.api.core.v1.Pod``."""
    path = data_file()
    if path.exists():
        loaded: dict[str, Schema] = orjson.loads(gzip.decompress(path.read_bytes()))
        return loaded
    return read_installed()


@cache
def _names_by_kind() -> dict[tuple[str, str, str], str]:
    names: dict[tuple[str, str, str], str] = {}
    for name, schema in definitions().items():
        for kind in schema.get("x-kubernetes-group-version-kind", ()):
            names.setdefault((kind["group"], kind["version"], kind["kind"]), name)
    return names


@lru_cache(maxsize=_MAX_NAMES)
def definition_name(group: str, version: str, kind: str) -> str | None:
    """The name of a kind's definition; None if there is no such kind."""
    return _names_by_kind().get((group, version, kind))


@lru_cache(maxsize=_MAX_NAMES)
def schema_of(group: str, version: str, kind: str) -> Schema | None:
    """A kind's schema; None if there is no such kind."""
    name = definition_name(group, version, kind)
    return definitions()[name] if name else None


def schema_for(api_version: str, kind: str) -> Schema | None:
    """A kind's schema by the ``apiVersion`` and ``kind`` of its documents."""
    group, _, version = api_version.rpartition("/")
    return schema_of(group, version, kind)


def reference_of(schema: Schema) -> str | None:
    """The name of the definition that a schema refers to; None if it is not a reference."""
    ref = schema.get("$ref")
    if ref is None and len(schema.get("allOf", ())) == 1:
        ref = schema["allOf"][0].get("$ref")
    return ref.removeprefix(REF_PREFIX) if ref else None


def reference_to(name: str) -> Schema:
    """A schema that refers to a definition."""
    return {"$ref": REF_PREFIX + name}


_resolved: dict[int, tuple[Schema, Schema]] = {}  # references by their identity: they are part of the definitions


def resolve(schema: Schema) -> Schema:
    """The schema itself, or the definition that it refers to."""
    known = _resolved.get(id(schema))
    if known is not None and known[0] is schema:
        return known[1]
    name = reference_of(schema)
    if not name:
        return schema
    found = definitions()[name]
    if len(_resolved) < MAX_RESOLVED:
        _resolved[id(schema)] = (schema, found)
    return found


def field_schema(schema: Schema | None, field: str) -> Schema | None:
    """The schema of an object's field, or of a map's values."""
    if schema is None:
        return None
    return field_of(resolve(schema), field)


def field_of(schema: Schema, field: str) -> Schema | None:
    """The schema of one field, or None. ``schema`` must not be a ``$ref``."""
    properties = schema.get("properties")
    found = properties.get(field) if properties else schema.get("additionalProperties")
    return found if isinstance(found, dict) else None


def inner_schema(schema: Schema | None, key: str | int) -> Schema | None:
    """The schema of a list's items, whatever the key, or else that of the field with this key."""
    resolved = resolve(schema or {})
    return resolved.get("items") or field_of(resolved, str(key))


def type_name(schema: Schema | None) -> str:
    """The most specific name of a type, such as "Quantity", "int32", "string" or "object"; "" if it is unknown."""
    resolved, name = resolve(schema or {}), (reference_of(schema or {}) or "").rpartition(".")[2]
    if name in ("Quantity", "IntOrString", "Time", "MicroTime"):
        return name
    return str(resolved.get("format") or resolved.get("type") or "")
