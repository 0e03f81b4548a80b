"""The client's side of ``kubectl apply``: an annotation stores the last applied document. The patch is computed from
it, the new document and the live object."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Literal

import orjson

from orrery.machinery.apply import field_sets
from orrery.machinery.apply.field_sets import Fields
from orrery.machinery.apply.strategic_diff import three_way
from orrery.machinery.definitions import Schema, schema_for
from orrery.machinery.encoding.go_json import compact_json
from orrery.machinery.objects import Document, annotations_of, deep_copy
from orrery.machinery.resource import Resource

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


def with_last_applied(document: Mapping[str, Any]) -> Document:
    """The document with the annotation, byte for byte as kubectl writes it."""
    wanted: Document = deep_copy(dict(document))
    metadata = wanted.setdefault("metadata", {})
    annotations = {key: value for key, value in (metadata.get("annotations") or {}).items() if key != LAST_APPLIED}
    metadata["annotations"] = annotations
    metadata["annotations"] = {**annotations, LAST_APPLIED: compact_json(wanted) + "\n"}
    return wanted


def last_applied(live: Mapping[str, Any]) -> Mapping[str, Any]:
    """The last applied document; empty if the object was not created by ``kubectl apply``."""
    text = annotations_of(live).get(LAST_APPLIED)
    try:
        document = orjson.loads(text) if text else {}
    except orjson.JSONDecodeError:
        return {}
    return document if isinstance(document, dict) else {}


def still_applied(live: Mapping[str, Any], schema: Schema | None) -> Fields:
    """The fields that have the value which the last ``kubectl apply`` gave them."""
    last = last_applied(live)
    if last.get("apiVersion") != live.get("apiVersion") or not isinstance(last.get("metadata"), dict):
        return {}
    changed, gone = field_sets.changes(last, live, schema)
    return field_sets.minus(field_sets.minus(field_sets.owned(last, schema), changed), gone)


def patch_type(resource: Resource) -> Literal["merge", "strategic"]:
    """Custom resources know no strategic merge."""
    return "merge" if resource.custom is not None or resource.schema is None else "strategic"


def apply_patch(
    resource: Resource, live: Mapping[str, Any], wanted: Mapping[str, Any], before: Mapping[str, Any] | None = None
) -> dict[str, Any]:
    """The strategic merge patch that updates the live object to the document; empty if nothing changes. ``before``:
    what an editor showed; what was removed from it is removed from the object, as with ``kubectl edit``."""
    return three_way(before or last_applied(live), wanted, live, schema_for(resource.api_version, resource.kind))
