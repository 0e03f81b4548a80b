"""Computes a strategic merge patch from two objects, the reverse of ``strategic``.

``three_way`` is the patch of ``kubectl apply`` (``strategicpatch.CreateThreeWayMergePatch``): it adds what the new
document has and the live object has not, and removes what the last applied document had and the new one has not. Other
fields of the live object (defaults, what controllers write) stay.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from orrery.machinery.apply.strategic import DELETE_VALUES, DIRECTIVE, ORDER, RETAIN, patch_strategies
from orrery.machinery.definitions import Schema, field_schema, resolve


def three_way(
    last: Mapping[str, Any], wanted: Mapping[str, Any], live: Mapping[str, Any], schema: Schema | None
) -> dict[str, Any]:
    """A strategic merge patch for the live object; empty if nothing changes."""
    return _merged(_map(live, wanted, schema, removals=False), _map(last, wanted, schema, additions=False), schema)


def _map(
    old: Mapping[str, Any],
    new: Mapping[str, Any],
    schema: Schema | None,
    *,
    additions: bool = True,
    removals: bool = True,
) -> dict[str, Any]:
    patch: dict[str, Any] = {}
    for key, value in new.items():
        below = field_schema(schema, key)
        if key not in old or old[key] is None:
            if additions and value is not None:
                patch[key] = value
        elif isinstance(value, Mapping) and isinstance(old[key], Mapping):
            patch |= _inner_map(key, old[key], value, below, additions, removals)
        elif isinstance(value, list) and isinstance(old[key], list):
            patch |= _list(key, old[key], value, below, additions, removals)
        elif additions and value != old[key]:
            patch[key] = value
    if removals:
        patch |= {key: None for key in old if key not in new}
    return patch


def _inner_map(
    key: str, old: Mapping[str, Any], new: Mapping[str, Any], schema: Schema | None, additions: bool, removals: bool
) -> dict[str, Any]:
    strategies = patch_strategies(schema)
    if "replace" in strategies:
        return {key: dict(new)} if additions and old != new else {}
    inner = _retained(old, new, schema, strategies, additions, removals)
    return {key: inner} if inner else {}


def _retained(
    old: Mapping[str, Any],
    new: Mapping[str, Any],
    schema: Schema | None,
    strategies: list[str],
    additions: bool,
    removals: bool,
) -> dict[str, Any]:
    """The patch of one map. With the strategy ``retainKeys`` it lists the keys that stay, so that all others are
    removed."""
    inner = _map(old, new, schema, additions=additions, removals=removals)
    others = any(value is not None and key not in new for key, value in old.items())
    if "retainKeys" in strategies and additions and (inner or others):
        inner[RETAIN] = sorted(new)
    return inner


def _list(
    key: str, old: Sequence[Any], new: Sequence[Any], schema: Schema | None, additions: bool, removals: bool
) -> dict[str, Any]:
    if schema is None or "merge" not in patch_strategies(schema):
        return {key: list(new)} if additions and list(old) != list(new) else {}
    merge_key = schema.get("x-kubernetes-patch-merge-key")
    if merge_key is None:
        return _values(key, old, new, additions, removals)
    if not all(isinstance(item, Mapping) and merge_key in item for item in (*old, *new)):
        return {key: list(new)} if additions and list(old) != list(new) else {}
    strategies = patch_strategies(schema)
    items = _items(old, new, str(merge_key), resolve(schema).get("items"), strategies, additions, removals)
    names = [[item[merge_key] for item in each] for each in (old, new)]
    if not items and not (additions and _is_moved(*names)):
        return {}
    patch: dict[str, Any] = {key: items} if items else {}
    if len(new):
        patch[ORDER + key] = [{merge_key: item[merge_key]} for item in new]
    return patch


def _values(key: str, old: Sequence[Any], new: Sequence[Any], additions: bool, removals: bool) -> dict[str, Any]:
    added = [value for value in new if value not in old]
    removed = [value for value in old if value not in new]
    patch: dict[str, Any] = {}
    if added and additions:
        patch[key] = added
    if removed and removals:
        patch[DELETE_VALUES + key] = removed
    if len(new) and (patch or (additions and _is_moved(old, new))):
        patch[ORDER + key] = list(new)
    return patch


def _is_moved(old: Sequence[Any], new: Sequence[Any]) -> bool:
    """Whether the common elements are in a different order."""
    return [each for each in old if each in new] != [each for each in new if each in old]


def _items(
    old: Sequence[Mapping[str, Any]],
    new: Sequence[Mapping[str, Any]],
    merge_key: str,
    schema: Schema | None,
    strategies: list[str],
    additions: bool,
    removals: bool,
) -> list[Any]:
    known = {item[merge_key]: item for item in old}
    patch: list[Any] = []
    for item in new:
        before = known.get(item[merge_key])
        if before is None:
            if additions:
                patch.append(dict(item))
            continue
        inner = _retained(before, item, schema, strategies, additions, removals)
        if inner:
            patch.append({merge_key: item[merge_key], **inner})
    if removals:
        kept = [item[merge_key] for item in new]
        patch += [{DIRECTIVE: "delete", merge_key: name} for name in known if name not in kept]
    return patch


def _merged(one: Mapping[str, Any], other: Mapping[str, Any], schema: Schema | None) -> dict[str, Any]:
    """Both patches in one; they never set the same value differently."""
    result = dict(one)
    for key, value in other.items():
        here, below = result.setdefault(key, value), field_schema(schema, key)
        if here is value or key.startswith("$"):
            continue
        if isinstance(here, dict) and isinstance(value, dict):
            result[key] = _merged(here, value, below)
        elif isinstance(here, list) and isinstance(value, list) and below is not None:
            result[key] = _merged_items(here, value, other.get(ORDER + key, ()), below)
    return result


def _merged_items(
    changes: Sequence[Any], removals: Sequence[Any], order: Sequence[Mapping[str, Any]], schema: Schema
) -> list[Any]:
    """One item for each object that either patch names. A server accepts them only in the order that the patch sets;
    deleted objects come last."""
    merge_key, inner = schema["x-kubernetes-patch-merge-key"], resolve(schema).get("items")
    left = [list(changes), list(removals)]
    result: list[Any] = []
    for named in order:
        fronts = [items.pop(0) for items in left if items and items[0].get(merge_key) == named[merge_key]]
        if fronts:
            result.append(fronts[0] if len(fronts) == 1 else _merged(fronts[0], fronts[1], inner))
    return result + left[0] + left[1]
