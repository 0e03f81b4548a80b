"""Sets of an object's fields, in the format of ``managedFields`` (FieldsV1).

``f:name`` is a field, ``k:{...}`` an item of a list by its keys, ``v:...`` one of a set; a leaf is ``{}``. ``.`` is the
item, map or list itself: who applies owns the items, who writes otherwise owns also the maps and lists that were absent
before. The published schemas say which lists are maps or sets, and which values are atomic
(``x-kubernetes-list-type``, ``-map-type``).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import Any

import orjson

from orrery.machinery.definitions import Schema, field_of, field_schema, reference_to, resolve
from orrery.machinery.objects import Document
from orrery.machinery.workloads import pod_specs

Fields = dict[str, Any]
Keys = Sequence[str] | dict[str, Any]  # the fields that identify an item of a list, or these with their defaults

_ITSELF: Fields = {".": {}}
_TYPE = ("apiVersion", "kind")
_APART = (*_TYPE, "metadata", "status")
_METADATA_NOT_OWNED = (
    "name", "namespace", "uid", "resourceVersion", "generation", "creationTimestamp", "deletionTimestamp",
    "deletionGracePeriodSeconds", "managedFields", "selfLink",
)
_KEY_DEFAULTS = {"protocol": "TCP"}
_MAP_TYPE = "x-kubernetes-map-type"
_LABELS = frozenset(("labels", "annotations", "generateName"))
_POD_SPEC = reference_to("io.k8s.api.core.v1.PodSpec")
# Fields that Go writes also when they are empty: structs without a pointer, on the way down from the object itself.
_THERE_AT_ONCE = (
    "metadata", "spec", "status", "template", "jobTemplate", "strategy", "updateStrategy", "containers", "loadBalancer",
    "scaleTargetRef", "daemonEndpoints", "kubeletEndpoint", "nodeInfo",
)
_SCALARS = frozenset((str, int, bool, float, type(None)))  # leaves, whatever their schema says


def owned(obj: Mapping[str, Any], schema: Schema | None) -> Fields:
    """Every field of an object that can be owned, as who applies it owns them."""
    return {f"f:{key}": fields_in(value, field_schema(schema, key)) for key, value in _ownable(obj)}


def created(obj: Mapping[str, Any], schema: Schema | None) -> Fields:
    """The fields that a manager owns after creating the object without server-side apply."""
    is_pod = obj.get("kind") == "Pod" and schema is not None
    fields: Fields = {}
    for key, value in _ownable(obj):
        if key == "metadata" and _LABELS.issuperset(value):
            fields["f:metadata"] = _of_labels(
                tuple([(name, () if name == "generateName" else tuple(value[name])) for name in value])
            )
        elif is_pod and key == "spec":
            fields["f:spec"] = _of_pod_spec(value)
        else:
            fields[f"f:{key}"] = _added(key, value, field_schema(schema, key))
    return fields


@lru_cache(maxsize=1_000)  # most objects have the same few keys
def _of_labels(given: tuple[tuple[str, tuple[str, ...]], ...]) -> Fields:
    """The fields of metadata with nothing but labels, annotations and generateName, given their keys."""
    return {f"f:{name}": {".": {}, **{f"f:{key}": {} for key in keys}} if keys else {} for name, keys in given}


def _ownable(obj: Mapping[str, Any]) -> list[tuple[str, Any]]:
    found = [(key, value) for key, value in obj.items() if key not in _APART]
    metadata = {name: one for name, one in obj.get("metadata", {}).items() if name not in _METADATA_NOT_OWNED}
    return [("metadata", metadata), *found] if metadata else found


@pod_specs.once
def _of_pod_spec(spec: Document) -> Fields:
    return _added("spec", spec, _POD_SPEC)


def _added(key: str, value: Any, schema: Schema | None) -> Fields:
    """A field that an object did not have. Go's structs have some fields at once, which nobody adds."""
    if key not in _THERE_AT_ONCE or not isinstance(value, dict) or is_atomic(schema):
        return _inside(value, schema) if key in _THERE_AT_ONCE else fields_in(value, schema, with_parents=True)
    found = resolve(schema) if schema is not None else None
    return {
        f"f:{name}": {} if type(item) in _SCALARS else _added(name, item, found and field_of(found, name))
        for name, item in value.items()
    }


def _inside(value: Any, schema: Schema | None) -> Fields:
    """The fields in a value, with all maps and lists but itself."""
    return {key: one for key, one in fields_in(value, schema, with_parents=True).items() if key != "."}


def fields_in(value: Any, schema: Schema | None, *, with_parents: bool = False) -> Fields:
    """The fields in a value. ``with_parents``: and all maps and lists themselves, the value too."""
    if not value:
        return {}
    fields: Fields = {".": {}} if with_parents else {}
    if isinstance(value, dict):
        found = resolve(schema) if schema is not None else None
        if found is not None and schema is not None and "atomic" in (schema.get(_MAP_TYPE), found.get(_MAP_TYPE)):
            return {}
        for key, item in value.items():
            fields[f"f:{key}"] = {} if type(item) in _SCALARS else fields_in(
                item, found and field_of(found, key), with_parents=with_parents
            )
        return fields
    if isinstance(value, list):
        kind, keys = list_type(schema)
        items = resolve(schema).get("items") if schema is not None else None
        if kind == "map":
            inside = [(item_key(item, keys), fields_in(item, items, with_parents=with_parents)) for item in value]
            return {**fields, **{key: {".": {}, **one} for key, one in inside}}
        if kind == "set":
            return {**fields, **{f"v:{as_json(item)}": {} for item in value}}
    return {}


def minus(one: Fields, other: Fields) -> Fields:
    """The fields of one set that another does not have."""
    result: Fields = {}
    for key, below in one.items():
        if key not in other:
            result[key] = below
        elif below:
            rest = minus(below, other[key] or _ITSELF)
            if rest:
                result[key] = {} if rest == _ITSELF else rest
        elif not _has_itself(other[key]):
            result[key] = below
    return result


def union(one: Fields, other: Fields) -> Fields:
    """The fields of both sets."""
    result = dict(one)
    for key, below in other.items():
        if key not in result:
            result[key] = below
        elif below or result[key]:
            result[key] = union(result[key] or _ITSELF, below or _ITSELF)
    return result


def shared(one: Fields, other: Fields) -> Fields:
    """The fields that both sets have."""
    result: Fields = {}
    for key, below in one.items():
        if key not in other:
            continue
        if below and other[key]:
            if inner := shared(below, other[key]):
                result[key] = {} if inner == _ITSELF else inner
        elif _has_itself(below) and _has_itself(other[key]):
            result[key] = {}
    return result


def _has_itself(below: Fields) -> bool:
    """Whether a set has a field itself, and not only fields inside it."""
    return not below or "." in below


# -- differences


def changes(old: Mapping[str, Any], new: Mapping[str, Any], schema: Schema | None) -> tuple[Fields, Fields]:
    """(fields of the new version that are new or have another value, fields that it has no more)"""
    changed, gone = _changes_of_map(
        {key: value for key, value in old.items() if key not in _TYPE and key != "metadata"},
        {key: value for key, value in new.items() if key not in _TYPE and key != "metadata"}, schema,
    )
    before, after = ({key: value for key, value in one.get("metadata", {}).items() if key not in _METADATA_NOT_OWNED}
                     for one in (old, new))
    if before != after:
        _compare("f:metadata", before, after, field_schema(schema, "metadata"), changed, gone)
    return changed, gone


def _changes_of_map(old: Mapping[str, Any], new: Mapping[str, Any], schema: Schema | None) -> tuple[Fields, Fields]:
    changed: Fields = {}
    gone: Fields = {}
    for key, value in new.items():
        if key not in old:
            changed[f"f:{key}"] = _added(key, value, field_schema(schema, key))
        elif (before := old[key]) is not value and before != value:
            _compare(f"f:{key}", before, value, field_schema(schema, key), changed, gone)
    for key, value in old.items():
        if key not in new:
            gone[f"f:{key}"] = fields_in(value, field_schema(schema, key), with_parents=True)
    return changed, gone


def _changes_of_items(
    old: list[Any], new: list[Any], keys: Keys, schema: Schema | None
) -> tuple[Fields, Fields]:
    changed: Fields = {}
    gone: Fields = {}
    before, after = ({item_key(item, keys): item for item in items} for items in (old, new))
    for key, item in after.items():
        if key not in before:
            changed[key] = {".": {}, **fields_in(item, schema, with_parents=True)}
        elif before[key] != item:
            _compare(key, before[key], item, schema, changed, gone)
    for key, item in before.items():
        if key not in after:
            gone[key] = {".": {}, **fields_in(item, schema, with_parents=True)}
    return changed, gone


def _compare(key: str, old: Any, new: Any, schema: Schema | None, changed: Fields, gone: Fields) -> None:
    """Adds what has changed inside a field or item; a value that is owned as a whole has changed as a whole."""
    items = resolve(schema).get("items") if schema is not None else None
    kind, keys = list_type(schema)
    if not isinstance(old, list) or not isinstance(new, list):
        kind = "atomic"  # the schema may be newer than the old version
    if isinstance(old, Mapping) and isinstance(new, Mapping) and not is_atomic(schema):
        inner, lost = _changes_of_map(old, new, schema)
    elif kind == "map":
        inner, lost = _changes_of_items(old, new, keys, items)
    elif kind == "set":
        before, after = fields_in(old, schema), fields_in(new, schema)
        inner, lost = minus(after, before), minus(before, after)
    else:
        changed[key] = _inside(new, schema)
        inner, lost = {}, minus(_inside(old, schema), changed[key])
    if inner:
        changed[key] = inner
    if lost:
        gone[key] = lost


# -- schemas


def is_atomic(schema: Schema | None) -> bool:
    if schema is None:
        return False
    return "atomic" in (schema.get(_MAP_TYPE), resolve(schema).get(_MAP_TYPE))


def list_type(schema: Schema | None) -> tuple[str, Keys]:
    """How a list is merged, and the keys of its items."""
    if schema is None:
        return "atomic", ()
    keys: Keys = schema.get("x-kubernetes-list-map-keys") or ()
    inline = schema["items"].get("properties") if keys else None  # as custom resources have them
    if inline:
        keys = {key: inline.get(key, {}).get("default") for key in keys}
    return str(schema.get("x-kubernetes-list-type") or "atomic"), keys


def item_key(item: Any, keys: Keys) -> str:
    if not isinstance(item, Mapping):
        return f"v:{as_json(item)}"
    defaults = keys if isinstance(keys, dict) else _KEY_DEFAULTS
    return "k:" + as_json({key: item.get(key, defaults.get(key)) for key in sorted(keys)})


def as_json(value: Any) -> str:
    return orjson.dumps(value).decode()
