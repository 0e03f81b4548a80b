"""Trace events that a scene collects, to check them."""

from typing import Any

from orrery.kernel import TraceEvent
from orrery.teaching.scenes.scene import SceneRun


def listen(run: SceneRun, *types: type[TraceEvent], skip_heartbeats: bool = False) -> None:
    """Starts to collect events of these types. `skip_heartbeats`: without heartbeats, renewals and probes."""
    kept: list[TraceEvent] = run.notes.setdefault("events", [])

    def sink(event: TraceEvent) -> None:
        if type(event) in types and not (skip_heartbeats and getattr(event, "quiet", False)):
            kept.append(event)

    run.notes.setdefault("stops", []).append(run.kernel.trace.subscribe(sink))


def events[E: TraceEvent](run: SceneRun, kind: type[E], /, **fields: Any) -> list[E]:
    """The collected events of one type with these fields, in order."""
    return [
        event for event in run.notes.get("events", ())
        if type(event) is kind and all(getattr(event, name) == value for name, value in fields.items())
    ]


def clear(run: SceneRun) -> None:
    """Drops the events collected so far, and continues to collect."""
    run.notes.get("events", []).clear()


def record_all(run: SceneRun) -> None:
    """Starts to collect every event."""
    kept: list[TraceEvent] = []
    run.notes["trace"] = kept
    run.notes.setdefault("stops", []).append(run.kernel.trace.subscribe(kept.append))


def recorded(run: SceneRun) -> list[TraceEvent]:
    """Every event since `record_all`, in order."""
    return list(run.notes.get("trace", ()))
