"""The handlers of a projection: a function for each type of trace event that it needs."""

from collections.abc import Callable, Iterable
from typing import Any

from orrery.kernel import TraceEvent

Handler = Callable[[Any], None]
Handlers = dict[type[TraceEvent], Handler]


def handlers_of(projection: object) -> dict[type[TraceEvent], tuple[Handler, ...]]:
    """The handlers by type of event. A projection of several parts gives a list of `Handlers`; some have none."""
    found: Handlers | Iterable[Handlers] = getattr(projection, "handlers", dict)()
    merged: dict[type[TraceEvent], tuple[Handler, ...]] = {}
    for handlers in [found] if isinstance(found, dict) else found:
        for event_type, handler in handlers.items():
            merged[event_type] = (*merged.get(event_type, ()), handler)
    return merged
