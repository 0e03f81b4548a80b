"""Checks the document of a server-side apply against the schema of its kind: every field must be known, and the items
of a list must differ in their keys.

Source: Kubernetes, sigs.k8s.io/structured-merge-diff (typed).
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.apply.field_sets import as_json, item_key, list_type
from orrery.machinery.definitions import Schema, field_schema, resolve

_ALWAYS_KNOWN = ("apiVersion", "kind", "metadata")  # custom schemas need not declare these
_OPEN = ("x-kubernetes-preserve-unknown-fields", "x-kubernetes-embedded-resource")


def problems(document: Mapping[str, Any], schema: Schema) -> list[str]:
    """Everything that keeps a document from being applied."""
    known = {key: value for key, value in document.items() if key not in _ALWAYS_KNOWN}
    in_metadata = _of_value(document.get("metadata"), field_schema(schema, "metadata"), ".metadata")
    return [*_of_map(known, schema, ""), *in_metadata]


def with_empty_fields(decoded: Any, sent: Any, schema: Schema | None) -> Any:
    """A decoded document with the fields that were sent as ``false``, 0, ``""``, [] or {}. They are not stored, but who
    applies them owns them and removes other values. The same object if there are none."""
    if decoded is sent or schema is None:
        return decoded
    if isinstance(decoded, list) and isinstance(sent, list) and len(decoded) == len(sent):
        items = [with_empty_fields(*pair, resolve(schema).get("items")) for pair in zip(decoded, sent, strict=True)]
        return decoded if items == decoded else items
    if not isinstance(decoded, Mapping) or not isinstance(sent, Mapping):
        return decoded
    whole = dict(decoded)
    for key, value in sent.items():
        inner = field_schema(schema, key)
        if key in decoded:
            whole[key] = with_empty_fields(decoded[key], value, inner)
        elif inner is not None and value is not None and not value and list_type(inner)[0] == "atomic":
            whole[key] = value
    return decoded if whole == decoded else whole


def described(found: list[str]) -> str:
    """The problems as one text."""
    return found[0] if len(found) == 1 else "\n  ".join(("errors:", *found))


def _of_value(value: Any, schema: Schema | None, path: str) -> Iterator[str]:
    if schema is None:
        return
    if isinstance(value, Mapping):
        yield from _of_map(value, schema, path)
    elif isinstance(value, list):
        yield from _of_list(value, schema, path)


def _of_map(value: Mapping[str, Any], schema: Schema, path: str) -> Iterator[str]:
    whole = resolve(schema)
    properties = whole.get("properties")
    is_open = not properties or whole.get("additionalProperties") or any(whole.get(sign) for sign in _OPEN)
    for key, item in value.items():
        if properties and key in properties:
            yield from _of_value(item, properties[key], f"{path}.{key}")
        elif not is_open:
            yield f"{path}.{key}: field not declared in schema"


def _of_list(items: list[Any], schema: Schema, path: str) -> Iterator[str]:
    kind, keys = list_type(schema)
    inner = resolve(schema).get("items")
    seen: dict[str, None] = {}
    for index, item in enumerate(items):
        where = f"{path}[{index}]"
        if kind != "atomic":
            found = item_key(item, keys) if kind == "map" else f"v:{as_json(item)}"
            shown = _shown(item, keys) if kind == "map" else f"[={as_json(item)}]"
            if found in seen:
                yield f"{path}: duplicate entries for key {shown}"
            seen[found] = None
            where = f"{path}{shown}"
        yield from _of_value(item, inner, where)


def _shown(item: Any, keys: Any) -> str:
    """An item's keys: [name="web"]."""
    if not isinstance(item, Mapping):
        return f"[={as_json(item)}]"
    return "[" + ",".join(f"{key}={as_json(item.get(key))}" for key in sorted(keys) if key in item) + "]"
