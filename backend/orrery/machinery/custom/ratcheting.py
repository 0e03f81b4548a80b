"""Whether an update keeps a value, so that a schema that has become stricter since does not hinder other changes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.definitions import Schema


def is_kept(new: Any, old: Any, schema: Schema, path: str) -> bool:
    """Whether the value at a path (``spec.ports[0].name``), or something that contains it, is as it was.

    Items of a list are the same only if its type is ``map`` and their keys are equal.
    """
    if new == old:
        return True
    if isinstance(new, list) and isinstance(old, list) and path.startswith("["):
        index, _, rest = path[1:].partition("]")
        items, keys = schema.get("items") or {}, schema.get("x-kubernetes-list-map-keys") or ()
        if schema.get("x-kubernetes-list-type") != "map" or int(index) >= len(new):
            return False
        item = new[int(index)]
        items_before = (one for one in old if isinstance(one, Mapping) and isinstance(item, Mapping))
        before = next((one for one in items_before if all(one.get(key) == item.get(key) for key in keys)), None)
        return is_kept(item, before, items, rest)
    if not isinstance(new, Mapping) or not isinstance(old, Mapping):
        return False
    path = path.removeprefix(".")
    name = max((key for key in new if _leads(path, key)), key=len, default=None)  # a key may contain dots
    if name is None or name not in old:
        return False
    inner = (schema.get("properties") or {}).get(name) or schema.get("additionalProperties")
    return is_kept(new[name], old[name], inner if isinstance(inner, Mapping) else {}, path[len(name) :])


def _leads(path: str, key: str) -> bool:
    return path.startswith(key) and path[len(key) : len(key) + 1] in ("", ".", "[")
