"""Events, which expire after an hour."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.fields import path_reader, readers
from orrery.machinery.objects import dig, name_of, namespace_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import UNKNOWN, Cells, Column, since
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import invalid, required
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import Strategy


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    """An Event must be in the namespace of its object. With ``eventTime`` it says who reports what."""
    subject = (obj.get("involvedObject") or {}).get("namespace", "")
    namespace = namespace_of(obj)
    if obj.get("eventTime"):
        return _reported(obj, subject, namespace)
    if subject == namespace or (not subject and namespace == "default"):
        return []
    return [invalid("involvedObject.namespace", subject, "does not match event.namespace")]


def _reported(obj: Mapping[str, Any], subject: str, namespace: str) -> list[StatusCause]:
    causes: list[StatusCause] = []
    if not subject and namespace not in ("default", "kube-system"):
        causes.append(invalid("involvedObject.namespace", subject, "does not match event.namespace"))
    reporter = str(obj.get("reportingComponent") or "")
    causes += [] if reporter else [required("reportingComponent")]
    causes += [invalid("reportingComponent", reporter, problem) for problem in names.qualified(reporter)]
    for field, most in (("reportingInstance", 128), ("action", 128), ("reason", 128), ("message", 1024)):
        text = str(obj.get(field) or "")
        if not text and field != "message":
            causes.append(required(field))
        elif len(text.encode()) > most:
            causes.append(invalid(field, "", f"can have at most {most} characters"))
    return causes


def _cells(event: Mapping[str, Any], now_s: int) -> Cells:
    first = since(event.get("firstTimestamp") or event.get("eventTime"), now_s)
    last = since(event.get("lastTimestamp"), now_s)
    last = first if last == UNKNOWN else last
    count = event.get("count") or 1
    series = event.get("series")
    if series is not None:
        last = since(series.get("lastObservedTime"), now_s)
        count = series.get("count", count)
    subject = event.get("involvedObject") or {}
    target = str(subject.get("kind", "")).lower()
    if subject.get("name"):
        target = f"{target}/{subject['name']}"
    return [
        last,
        event.get("type", ""),
        event.get("reason", ""),
        target,
        subject.get("fieldPath", ""),
        _source(event),
        str(event.get("message", "")).strip(),
        first,
        count,
        name_of(event),
    ]


def _source(event: Mapping[str, Any]) -> str:
    component = dig(event, "source", "component") or event.get("reportingComponent", "")
    host = dig(event, "source", "host") or event.get("reportingInstance", "")
    return f"{component}, {host}" if host else str(component)


_COLUMNS = (
    Column("Last Seen", "How long ago it last happened."),
    Column("Type", "Normal or Warning."),
    Column("Reason", "Why, in one word."),
    Column("Object", "What it happened to."),
    Column("Subobject", "The part of the object that it happened to.", priority=1),
    Column("Source", "The component that reported it.", priority=1),
    Column("Message", "What happened, in a sentence."),
    Column("First Seen", "How long ago it first happened.", priority=1),
    Column("Count", "How often it happened.", "integer", "int32", 1),
    Column("Name", "The name of the Event.", format="name", priority=1),
)


def _selected_source(event: Mapping[str, Any]) -> str:
    return _component(event) or _reporter(event)


_component, _reporter = path_reader("source", "component"), path_reader("reportingComponent")


class EventStrategy(Strategy):
    """Events expire, and an update may create one."""

    create_on_update = True
    expires = True


EVENTS = Resource(
    group="",
    version="v1",
    plural="events",
    singular="event",
    kind="Event",
    namespaced=True,
    short_names=("ev",),
    name_rule=names.path_segment,
    validate=_validate,
    columns=_COLUMNS,
    cells=_cells,
    selectable_fields={
        **readers(
            "involvedObject.kind",
            "involvedObject.namespace",
            "involvedObject.name",
            "involvedObject.uid",
            "involvedObject.apiVersion",
            "involvedObject.resourceVersion",
            "involvedObject.fieldPath",
            "reason",
            "reportingComponent",
            "type",
        ),
        "source": _selected_source,
    },
    strategy=EventStrategy,
)
