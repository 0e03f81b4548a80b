"""What a custom resource's schema does to its objects before they are checked: unknown fields go, defaults come.

Fields are kept where the schema says ``x-kubernetes-preserve-unknown-fields``, and so are ``apiVersion``, ``kind`` and
``metadata`` of embedded objects.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.custom.embedded import known_metadata
from orrery.machinery.definitions import Schema
from orrery.machinery.objects import deep_copy

PRESERVE = "x-kubernetes-preserve-unknown-fields"
EMBEDDED = "x-kubernetes-embedded-resource"
OF_EVERY_OBJECT = ("apiVersion", "kind", "metadata")


def pruned(value: Any, schema: Schema, unknown: list[str], path: str = "", *, root: bool = False) -> Any:
    """The value without fields that the schema does not have; their paths are added to ``unknown``."""
    if isinstance(value, list):
        items = schema.get("items")
        if not isinstance(items, Mapping):
            return value
        return [pruned(item, items, unknown, f"{path}[{index}]") for index, item in enumerate(value)]
    if not isinstance(value, Mapping):
        return value
    properties, additional = schema.get("properties") or {}, schema.get("additionalProperties")
    keeps = bool(schema.get(PRESERVE)) or additional is True
    whole = root or bool(schema.get(EMBEDDED))
    kept: dict[str, Any] = {}
    for key, item in value.items():
        inner = f"{path}.{key}" if path else key
        if whole and not root and key == "metadata" and item is not None:
            kept[key] = known_metadata(item, inner, unknown)
        elif whole and key in OF_EVERY_OBJECT:
            kept[key] = item
        elif key in properties:
            kept[key] = pruned(item, properties[key], unknown, inner)
        elif isinstance(additional, Mapping):
            kept[key] = pruned(item, additional, unknown, inner)
        elif keeps:
            kept[key] = item
        else:
            unknown.append(inner)
    return kept


def defaulted(value: Any, schema: Schema) -> Any:
    """The value with the schema's defaults. An explicit null is replaced where null is not allowed."""
    if isinstance(value, list) and isinstance(schema.get("items"), Mapping):
        return [defaulted(item, schema["items"]) for item in value]
    if not isinstance(value, Mapping):
        return value
    properties, additional = schema.get("properties") or {}, schema.get("additionalProperties")
    result = dict(value)
    if isinstance(additional, Mapping):
        properties = {**dict.fromkeys(value, additional), **properties}
    for key, inner in properties.items():
        is_unset = key not in result or (result[key] is None and not inner.get("nullable"))
        if is_unset and "default" in inner:
            result[key] = deep_copy(inner["default"])
        elif is_unset and key in result:
            del result[key]
    for key, item in result.items():
        inner = properties.get(key)
        if isinstance(inner, Mapping):
            result[key] = defaulted(item, inner)
    return result


def has_defaults(schema: Any) -> bool:
    """Whether any part of a schema has a default."""
    if isinstance(schema, list):
        return any(map(has_defaults, schema))
    if not isinstance(schema, Mapping):
        return False
    return "default" in schema or any(has_defaults(inner) for key, inner in schema.items() if key != "enum")
