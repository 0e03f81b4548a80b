"""Merges the fields of a server-side apply into an object, and removes fields from it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.apply.field_sets import Fields, Keys, as_json, is_atomic, item_key, list_type
from orrery.machinery.definitions import Schema, field_schema, resolve
from orrery.machinery.objects import deep_copy


def merge(live: Any, applied: Any, schema: Schema | None) -> Any:
    """The live value with the applied one merged in."""
    if isinstance(applied, Mapping) and isinstance(live, Mapping) and not is_atomic(schema):
        result = dict(live)
        for key, value in applied.items():
            result[key] = merge(live.get(key), value, field_schema(schema, key))
        return result
    if isinstance(applied, list) and isinstance(live, list):
        kind, keys = list_type(schema)
        if kind != "atomic":
            items = resolve(schema).get("items") if schema is not None else None
            return _merge_items(live, applied, keys, items)
    return deep_copy(applied)


def atomic_parts(applied: Any, schema: Schema | None, path: str = "") -> list[str]:
    """The paths of maps and lists that can only be applied as a whole."""
    found: list[str] = []
    if isinstance(applied, Mapping):
        found = [path] if path and is_atomic(schema) else []
        for key, value in applied.items():
            found += atomic_parts(value, field_schema(schema, key), f"{path}.{key}")
    elif isinstance(applied, list) and schema is not None:
        found = [path] if list_type(schema)[0] == "atomic" else []
        for index, item in enumerate(applied):
            found += atomic_parts(item, resolve(schema).get("items"), f"{path}[{index}]")
    return found


def _merge_items(live: list[Any], applied: list[Any], keys: Keys, schema: Schema | None) -> list[Any]:
    """The applied items in their order. Each other item stays before the applied one that followed it."""
    live_keys, applied_keys = ([item_key(item, keys) for item in items] for items in (live, applied))
    places, wanted = {key: at for at, key in enumerate(live_keys)}, frozenset(applied_keys)
    result: list[Any] = []
    passed = 0  # how many live items have their place

    def keep_until(end: int) -> None:
        nonlocal passed
        result.extend(live[at] for at in range(passed, end) if live_keys[at] not in wanted)
        passed = end

    known = [places[key] for key in reversed(applied_keys) if key in places]
    for key, item in zip(applied_keys, applied, strict=True):
        keep_until(known[-1] if known and known[-1] >= passed else len(live))
        result.append(merge(live[known.pop()], item, schema) if key in places else deep_copy(item))
    keep_until(len(live))
    return result


def abandoned(before: Fields, owned: Fields) -> Fields:
    """What to remove of the fields that a manager applied before, given those that anybody owns now. A field in which
    nobody owns anything goes as a whole, with the defaults in it."""
    found: Fields = {}
    for key, below in before.items():
        if key not in owned:
            found[key] = {".": {}} if key.startswith("k:") else {}
        elif inner := abandoned(below, owned[key]):
            found[key] = inner
    return found


def remove(value: Any, fields: Fields, schema: Schema | None) -> Any:
    """The value without those fields."""
    if isinstance(value, Mapping):
        result = dict(value)
        for key, below in fields.items():
            name = key[2:]
            if not key.startswith("f:") or name not in result:
                continue
            if below:
                result[name] = remove(result[name], below, field_schema(schema, name))
            else:
                del result[name]
        return result
    if isinstance(value, list):
        kind, keys = list_type(schema)
        if kind == "set":
            return [item for item in value if f"v:{as_json(item)}" not in fields]
        items = resolve(schema).get("items") if schema is not None else None
        kept = []
        for item in value:
            gone = fields.get(item_key(item, keys)) if kind == "map" else None
            if gone is None:
                kept.append(item)
            elif "." not in gone:
                kept.append(remove(item, gone, items))
        return kept
    return value
