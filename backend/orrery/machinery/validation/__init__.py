"""Semantic checks of objects, beyond what their schema says (``k8s.io/kubernetes/pkg/apis/*/validation``).

``validate_create`` and ``validate_update`` return causes, with Kubernetes' wording, for an ``Invalid`` status; no cause
means the object may be stored. Both expect a document that was decoded and defaulted (``writing``).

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
_LOOSE_GROUPS = ("apiextensions.k8s.io", "apiregistration.k8s.io")  # served by servers of their own
_FINE = object()  # the key of what is remembered of a Pod's spec that has no errors


def validate_create(resource: Resource, obj: Mapping[str, Any]) -> list[StatusCause]:
    """All errors of a new object."""
    causes = validate_object(resource, obj)
    return causes + (resource.validate_new(obj) if resource.validate_new is not None else [])


def validate_metadata(resource: Resource, obj: Mapping[str, Any]) -> list[StatusCause]:
    """The errors in the metadata of a new object, or of the new version of one."""
    return metadata.on_create(obj, resource.name_rule, namespaced=resource.namespaced, loose=_is_loose(resource))


def _is_loose(resource: Resource) -> bool:
    return resource.custom is not None or resource.group in _LOOSE_GROUPS or resource.group_resource == "events"


def validate_object(resource: Resource, obj: Mapping[str, Any]) -> list[StatusCause]:
    """All errors of an object, new or not."""
    causes = validate_metadata(resource, obj)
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
    now = validate_object(resource, new)
    if resource.custom is None:
        now = without_tolerated(resource.group_resource, now, new, old, partial(validate_object, resource))
    both = changes + now if resource.strategy.changes_first else now + changes
    return list(dict.fromkeys(metadata.on_update(new, old) + both))


def validate_status(resource: Resource, new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """The checks of a write that changes only the status."""
    check = resource.validate_status
    causes = metadata.on_update(new, old) + metadata.changed(new, old, loose=_is_loose(resource))
    if check is None:
        return causes
    now = check(new, old)
    return causes + without_tolerated(resource.group_resource, now, new, old, lambda stored: check(stored, stored))
