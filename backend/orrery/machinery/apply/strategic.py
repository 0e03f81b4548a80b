"""Strategic merge patch: a partial document that merges lists of objects by key.

The published schemas say which lists are merged, and by which key (``x-kubernetes-patch-strategy``,
``x-kubernetes-patch-merge-key``). A patch may contain directives:

* ``$patch: replace`` takes the patch's object, or list, instead of the old one; ``$patch: delete`` removes it;
* ``$retainKeys`` names the fields that may stay;
* ``$deleteFromPrimitiveList/F`` names values to take out of list ``F``;
* ``$setElementOrder/F`` gives the order of what the patch speaks of in list ``F``.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import cmp_to_key
from typing import Any

from orrery.machinery.definitions import Schema, field_schema, resolve
from orrery.machinery.encoding.go_json import printed
from orrery.machinery.objects import deep_copy

DIRECTIVE = "$patch"
RETAIN = "$retainKeys"
ORDER = "$setElementOrder/"
DELETE_VALUES = "$deleteFromPrimitiveList/"


class PatchError(ValueError):
    """The patch cannot be understood or does not fit the document."""


def strategic_merge_patch(
    document: Mapping[str, Any], patch: Mapping[str, Any], schema: Schema | None
) -> dict[str, Any]:
    """The patched document; without a schema every list is replaced."""
    return _merge_map(document, patch, schema)


def patch_strategies(schema: Schema | None) -> list[str]:
    """How a patch changes a field: ``merge``, ``replace``, ``retainKeys``."""
    if schema is None:
        return []
    text = schema.get("x-kubernetes-patch-strategy") or resolve(schema).get("x-kubernetes-patch-strategy", "")
    return text.split(",") if text else []


def _merge_map(document: Mapping[str, Any], patch: Mapping[str, Any], schema: Schema | None) -> dict[str, Any]:
    directive = patch.get(DIRECTIVE)
    if directive == "replace":
        replaced: dict[str, Any] = _without_directives(patch)
        return replaced
    if directive == "delete":
        return {}
    if directive is not None:
        raise PatchError(f"Unknown patch type found: {directive}")
    result = dict(document)
    if RETAIN in patch:
        result = _retained(result, patch)
    lists = {key.partition("/")[2]: None for key in patch if key.startswith((ORDER, DELETE_VALUES))}
    for key, value in patch.items():
        if key in (DIRECTIVE, RETAIN) or key.startswith((ORDER, DELETE_VALUES)):
            continue
        lists.pop(key, None)
        if value is None:
            result.pop(key, None)
        elif key in result or not isinstance(value, Mapping) or DIRECTIVE not in value:  # nothing to replace or delete
            result[key] = _merge_value(result.get(key), key, patch, field_schema(schema, key))
    for key in lists:
        if isinstance(result.get(key), list):
            result[key] = _merge_list(result[key], [], key, patch, field_schema(schema, key))
    return result


def _retained(document: Mapping[str, Any], patch: Mapping[str, Any]) -> dict[str, Any]:
    keep = patch[RETAIN]
    if not isinstance(keep, list):
        raise PatchError(f"invalid patch format of {RETAIN}")
    for key, value in patch.items():
        if not key.startswith("$") and value is not None and key not in keep:
            raise PatchError(f"{RETAIN} directive must contain every field of the patch: {key} is missing")
    return {key: value for key, value in document.items() if key in keep}


def _merge_value(old: Any, key: str, patch: Mapping[str, Any], schema: Schema | None) -> Any:
    new = patch[key]
    if isinstance(new, Mapping):
        if not isinstance(old, Mapping) or "replace" in patch_strategies(schema):
            return _merge_map({}, new, schema)
        return _merge_map(old, new, schema)
    if isinstance(new, list):
        return _merge_list(old if isinstance(old, list) else [], new, key, patch, schema)
    return new


def _merge_list(
    old: Sequence[Any], new: Sequence[Any], key: str, patch: Mapping[str, Any], schema: Schema | None
) -> list[Any]:
    if "merge" not in patch_strategies(schema):
        return [_without_directives(item) for item in new] if key in patch else list(old)
    assert schema is not None
    order = patch.get(ORDER + key)
    if order is not None and not isinstance(order, list):
        raise PatchError(f"invalid patch format of {ORDER}{key}")
    if order is not None and not old and not new:
        raise PatchError("no elements in any of the given slices")
    merge_key = schema.get("x-kubernetes-patch-merge-key")
    if merge_key is None:
        removed = patch.get(DELETE_VALUES + key) or []
        if order:
            _check_order(new, order, lambda item: item)
        merged = [item for item in old if item not in removed]
        for item in new:
            if item not in merged:
                merged.append(item)
        return _ordered(old, merged, order or new, lambda item: item)
    for item in (*new, *(order or ())):
        if not isinstance(item, Mapping):
            raise PatchError(f"expected a list of objects in {key}")
    if order:
        _check_order(new, order, lambda item: item.get(merge_key))
    merged = _merge_objects(old, new, merge_key, resolve(schema).get("items"))
    return _ordered(old, merged, [item.get(merge_key) for item in order or new], lambda item: item.get(merge_key))


def _check_order(patched: Sequence[Any], order: list[Any], identity: Callable[[Any], Any]) -> None:
    """Raises PatchError unless the patch's elements are in the order that it sets. Nothing may follow the last one of
    that order, not even ``$patch: replace``."""
    left = [identity(item) for item in order]
    for item in patched:
        directive = item.get(DIRECTIVE) if isinstance(item, Mapping) else None
        if directive is None and identity(item) in left:
            left = left[left.index(identity(item)) + 1 :]
        elif directive is None or (directive != "delete" and not left):
            lists = f"{printed(list(patched))}\n doesn't match {ORDER[:-1]} list:\n{printed(order)}"
            raise PatchError(f"The order in patch list:\n{lists}\n")


def _merge_objects(
    old: Sequence[Any], new: Sequence[Mapping[str, Any]], merge_key: str, schema: Schema | None
) -> list[Any]:
    if any(item.get(DIRECTIVE) == "replace" for item in new):
        return [_without_directives(item) for item in new if DIRECTIVE not in item]
    result = list(old)
    for item in new:
        directive = item.get(DIRECTIVE)
        if directive not in (None, "delete"):
            raise PatchError(f"Unknown patch type found: {directive}")
        if merge_key not in item:
            raise PatchError(f"map: {dict(item)} does not contain declared merge key: {merge_key}")
        identity = item[merge_key]
        if directive == "delete":
            result = [existing for existing in result if existing.get(merge_key) != identity]
            continue
        for at, existing in enumerate(result):
            if existing.get(merge_key) == identity:
                result[at] = _merge_map(existing, item, schema)
                break
        else:
            result.append(_without_directives(item))
    return result


def _ordered(old: Sequence[Any], merged: list[Any], order: Sequence[Any], identity: Any) -> list[Any]:
    """The merged list with the patch's elements in the patch's order; the others keep their places. So new elements
    come first, unless the patch sets an order."""
    if not order:
        return merged
    spoken = [item for item in merged if identity(item) in order]
    spoken.sort(key=cmp_to_key(lambda a, b: order.index(identity(a)) - order.index(identity(b))))
    others = [item for item in merged if identity(item) not in order]
    places = [identity(item) for item in old]
    result: list[Any] = []
    while others and spoken:
        left, right = identity(others[0]), identity(spoken[0])
        known = left in places and right in places
        result.append((others if known and places.index(left) < places.index(right) else spoken).pop(0))
    return result + others + spoken


def _without_directives(value: Any) -> Any:
    """A copy without directives and nulls, for a field that does not exist yet."""
    if isinstance(value, Mapping):
        return {
            key: _without_directives(item)
            for key, item in value.items()
            if item is not None and not key.startswith("$")
        }
    if isinstance(value, list):
        return [
            _without_directives(item)
            for item in value
            if not (isinstance(item, Mapping) and item.get(DIRECTIVE) == "delete")
        ]
    return deep_copy(value)
