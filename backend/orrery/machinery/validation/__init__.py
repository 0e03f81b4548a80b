"""Semantic checks of objects, beyond what their schema says (``k8s.io/kubernetes/pkg/apis/*/validation``).

``validate_create`` and ``validate_update`` return causes, with Kubernetes' wording, for an ``Invalid`` status; no cause
means the object may be stored. Both expect a document that was decoded (``schema``) and defaulted (``defaults``).

What only one kind needs is in its module in ``kinds``; the modules here hold what several kinds share.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import TYPE_CHECKING, Any

from orrery.machinery.validation import metadata, pods
from orrery.machinery.validation.ratcheting import without_tolerated
from orrery.machinery.wire import StatusCause
from orrery.machinery.workloads import pod_specs
from orrery.machinery.writing import schema

if TYPE_CHECKING:
    from orrery.machinery.resource import Resource

_WITH_ALL_RULES = ("", "apps", "batch")  # the schema would only add errors that Kubernetes does not list
_FINE = object()  # the key of what is remembered of a Pod's spec that has no errors


def validate_create(resource: Resource, obj: Mapping[str, Any]) -> list[StatusCause]:
    """All errors of a new object."""
    causes = _validate(resource, obj)
    return causes + (resource.validate_new(obj) if resource.validate_new is not None else [])


def _validate(resource: Resource, obj: Mapping[str, Any]) -> list[StatusCause]:
    """All errors of an object, new or not."""
    causes = metadata.on_create(resource, obj)
    if resource.kind != "Pod":
        return causes + _beyond_metadata(resource, obj, causes)
    causes += pods.name_and_annotations(obj)
    known = pod_specs.results_of(pod_specs.shared(obj["spec"])) if obj.get("spec") else {}
    if _FINE not in known:
        more = _beyond_metadata(resource, obj, causes)
        if more:
            return causes + more
        known[_FINE] = True
    return causes


def _beyond_metadata(resource: Resource, obj: Mapping[str, Any], known: list[StatusCause]) -> list[StatusCause]:
    """Errors beyond the metadata, in fields that have no error yet."""
    causes = resource.validate(obj) if resource.validate is not None else []
    if causes and resource.group in _WITH_ALL_RULES:
        return causes
    reported = {cause.field for cause in (*known, *causes)}
    for cause in schema.missing(obj, resource.api_version, resource.kind):
        if cause.field not in reported:
            causes.append(cause)
    return causes


def validate_update(resource: Resource, new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """All errors of a new version, including changes of immutable fields."""
    return validate_parts(resource, new, old, resource.validate_update(new, old) if resource.validate_update else [])


def validate_parts(
    resource: Resource, new: Mapping[str, Any], old: Mapping[str, Any], changes: list[StatusCause]
) -> list[StatusCause]:
    """All errors of a new version. ``changes``: those in what was changed."""
    now = without_tolerated(resource, _validate(resource, new), new, old, partial(_validate, resource))
    both = changes + now if resource.strategy.changes_first else now + changes
    return list(dict.fromkeys(metadata.on_update(new, old) + both))


def validate_status(resource: Resource, new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """The checks of a write that changes only the status."""
    check, causes = resource.validate_status, metadata.on_update(new, old) + metadata.changed(resource, new, old)
    if check is None:
        return causes
    return causes + without_tolerated(resource, check(new, old), new, old, lambda stored: check(stored, stored))
