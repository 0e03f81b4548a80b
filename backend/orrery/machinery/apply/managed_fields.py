"""Who owns which fields of an object (``managedFields``), and what that means for a write: conflicts and new owners.

An object that the cluster created itself, such as a Pod of a ReplicaSet, has no managers until its first apply: then
``before-first-apply`` becomes the owner of all existing fields.

Source: Kubernetes, "Server-Side Apply" in its documentation; staging/src/k8s.io/apimachinery/pkg/util/managedfields.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

import orjson

from orrery.machinery.apply.field_sets import Fields, as_json, changes, minus, shared, union
from orrery.machinery.definitions import Schema
from orrery.machinery.objects import Document

BEFORE = "before-first-apply"
APPLY, UPDATE = "Apply", "Update"
MAX_UPDATERS = 10  # the oldest of more are merged
ANCIENT = "ancient-changes"


class Conflict(NamedTuple):
    """A field that another manager owns, with another value."""

    manager: str
    operation: str
    api_version: str
    subresource: str
    field: str


def conflicts(changed: Fields, entries: Sequence[Document], mine: Document) -> list[Conflict]:
    """Changed fields that another manager owns."""
    return [
        Conflict(entry["manager"], entry["operation"], entry["apiVersion"], entry.get("subresource") or "", path)
        for entry in entries
        if writer_of(entry) != writer_of(mine)
        for path in _paths(shared(changed, entry["fieldsV1"]), "")
    ]


def _paths(fields: Fields, path: str) -> Iterator[str]:
    for key, below in fields.items():
        name = f"{path}{_step(key)}"
        yield from _paths(below, name) if below else (name,)


def _step(key: str) -> str:
    if key == ".":
        return ""
    if key.startswith("f:"):
        return f".{key[2:]}"
    if key.startswith("k:"):
        keys = orjson.loads(key[2:])
        return "[" + ",".join(f"{name}={as_json(value)}" for name, value in keys.items()) + "]"
    return f"[={key[2:]}]"


# -- entries


def entry(
    manager: str, operation: str, api_version: str, time: str, fields: Fields, subresource: str = ""
) -> Document:
    """One line of ``managedFields``. Those of ``scale`` have no time."""
    made: Document = {
        "apiVersion": api_version, "fieldsType": "FieldsV1", "fieldsV1": fields, "manager": manager,
        "operation": operation,
    }
    if time:
        made["time"] = time
    return {**made, "subresource": subresource} if subresource else made


def readable(entries: Any) -> list[Document] | None:
    """The managers that a client has written; none for [{}], which deletes them; None if they make no sense."""
    if entries == [{}]:
        return []
    if not isinstance(entries, list) or not entries:
        return None
    return entries if all(map(_is_readable, entries)) else None


def _is_readable(one: Any) -> bool:
    return (
        isinstance(one, Mapping) and one.get("operation") in (APPLY, UPDATE)
        and all(isinstance(one.get(name), str) for name in ("manager", "apiVersion")) and _is_set(one.get("fieldsV1"))
    )


def _is_set(fields: Any) -> bool:
    return isinstance(fields, Mapping) and all(_is_set(below) for below in fields.values())


def after_apply(entries: Sequence[Document], mine: Document, *, changed: Fields, gone: Fields) -> list[Document]:
    """The managers after an apply: the new entry replaces the manager's last one. Others lose the fields that the apply
    has ``changed``, and those that are ``gone``."""
    others = [one for one in entries if writer_of(one) != writer_of(mine)]
    left = [minus(minus(one["fieldsV1"], shared(changed, one["fieldsV1"])), gone) for one in others]
    kept = ({**one, "fieldsV1": fields} for one, fields in zip(others, left, strict=True) if fields)
    return in_order([mine, *kept])


def after_update(
    entries: Sequence[Document], old: Mapping[str, Any], new: Mapping[str, Any], schema: Schema | None, mine: Document
) -> Sequence[Document]:
    """The managers after an ordinary write: the writer owns what it changed; removed fields have no owner. The same
    sequence if nothing has changed."""
    changed, gone = changes(old, new, schema)
    kept: list[Document] = []
    is_same, is_known = not gone, False
    for one in entries:
        fields = one["fieldsV1"]
        if writer_of(one) == writer_of(mine):
            is_known = True
            left = union(minus(fields, gone), changed)
            if left != fields:
                one = {**mine, "fieldsV1": left}
                is_same = False
        else:
            left = minus(minus(fields, changed), gone)
            if left != fields:
                one = {**one, "fieldsV1": left}
                is_same = False
        if left:
            kept.append(one)
    if changed and not is_known:
        kept.append({**mine, "fieldsV1": changed})
    elif is_same:
        return entries
    return in_order(_capped(kept))


def in_order(entries: Sequence[Document]) -> list[Document]:
    """Managers that apply first, then the others; each from the oldest to the newest."""
    return sorted(entries, key=lambda one: (
        one["operation"], one.get("time", ""), one["manager"], one["apiVersion"], one.get("subresource", "")
    ))


def _capped(entries: list[Document]) -> list[Document]:
    """At most ten managers that update: the oldest are merged, for each version."""
    updaters = sorted((one for one in entries if one["operation"] == UPDATE), key=lambda one: one.get("time", ""))
    surplus = len(updaters) - MAX_UPDATERS
    if surplus <= 0:
        return entries
    merged: dict[str, Document] = {}
    for one in updaters[: surplus + 1]:
        version = one["apiVersion"]
        before = merged.get(version)
        fields = one["fieldsV1"] if before is None else union(before["fieldsV1"], one["fieldsV1"])
        merged[version] = entry(ANCIENT, UPDATE, version, one.get("time", ""), fields)
    left = [one for one in entries if one not in updaters[: surplus + 1]]
    return [*left, *merged.values()]


def writer_of(one: Document) -> tuple[str, ...]:
    """What identifies a manager. One that applies has the same fields in every version."""
    version = one["apiVersion"] if one["operation"] == UPDATE else ""
    return one["manager"], one["operation"], version, one.get("subresource") or ""
