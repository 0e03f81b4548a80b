"""Events of the group ``events.k8s.io``: the same objects as those of the core group, with other names for
their fields."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.fields import readers
from orrery.machinery.kinds.events import EVENTS
from orrery.machinery.objects import Document
from orrery.machinery.resource import Conversion, Resource
from orrery.machinery.validation.causes import invalid, required, unchanged
from orrery.machinery.wire import StatusCause

# The field's name here, and in the core group.
_RENAMED = {
    "note": "message", "regarding": "involvedObject", "reportingController": "reportingComponent",
    "deprecatedCount": "count", "deprecatedFirstTimestamp": "firstTimestamp",
    "deprecatedLastTimestamp": "lastTimestamp", "deprecatedSource": "source",
}
_REPORTER = ("reportingComponent", "reportingController")
_FIXED = (
    "involvedObject", "reason", "message", "source", "firstTimestamp", "lastTimestamp", "count", "type", "eventTime",
    "action", "related", "reportingComponent", "reportingInstance",
)
_BACK = {core: name for name, core in _RENAMED.items()}


def to_core(event: Document) -> Document:
    """The Event as etcd has it."""
    return {**{_RENAMED.get(key, key): value for key, value in event.items()}, "apiVersion": "v1"}


def from_core(event: Document) -> Document:
    """An Event of etcd in this group's form."""
    return {**{_BACK.get(key, key): value for key, value in event.items()}, "apiVersion": "events.k8s.io/v1"}


def _renamed(causes: list[StatusCause]) -> list[StatusCause]:
    """Errors name the fields of the core group, but for one."""
    return [cause._replace(field=_REPORTER[1]) if cause.field == _REPORTER[0] else cause for cause in causes]


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    return _renamed(EVENTS.validate(to_core(dict(obj))) if EVENTS.validate is not None else [])


def _series(series: Mapping[str, Any] | None) -> list[StatusCause]:
    if series is None:
        return []
    few = (series.get("count") or 0) < 2
    causes = [invalid("series.count", "", "should be at least 2")] if few else []
    return causes if series.get("lastObservedTime") else [*causes, required("series.lastObservedTime")]


def _validate_new(obj: Mapping[str, Any]) -> list[StatusCause]:
    """This group is stricter: no event has fields of the old form."""
    causes = _series(obj.get("series"))
    causes += [] if obj.get("eventTime") else [required("eventTime")]
    if obj.get("type") not in ("Normal", "Warning"):
        causes.append(invalid("type", "", f"has invalid value: {obj.get('type') or ''}"))
    old = ("deprecatedFirstTimestamp", "deprecatedLastTimestamp", "deprecatedCount", "deprecatedSource")
    return causes + [invalid(_RENAMED[field], "", "needs to be unset") for field in old if obj.get(field)]


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """Only the series goes on."""
    causes = [] if new.get("series") == old.get("series") else _series(new.get("series"))
    return causes + _renamed(unchanged(to_core(dict(new)), to_core(dict(old)), *_FIXED))


EVENTS_V1 = Resource(
    group="events.k8s.io",
    version="v1",
    plural="events",
    singular="event",
    kind="Event",
    namespaced=True,
    short_names=("ev",),
    validate=_validate,
    validate_new=_validate_new,
    validate_update=_validate_update,
    columns=EVENTS.columns,
    cells=lambda event, now_s: EVENTS.cells(to_core(dict(event)), now_s),
    selectable_fields=readers(
        "regarding.kind", "regarding.namespace", "regarding.name", "regarding.uid", "regarding.apiVersion",
        "regarding.resourceVersion", "regarding.fieldPath", "reason", "reportingController", "type",
    ),
    strategy=EVENTS.strategy,
    conversion=Conversion(to_core, from_core),
)
