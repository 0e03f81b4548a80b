"""All events as a list in pages, with filters, forwards or backwards from an event.

A page ends after MAX_ROWS rows, or after MAX_EFFORT work: so a filter that matches hardly anything costs no more than
another. The reply says where the next page begins.
"""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from orrery.kernel import MessageSent, TraceEvent
from orrery.records.base import DisplayText
from orrery.records.events import EventPage, EventRow
from orrery.records.texts import all_text
from orrery.run.events.history import EventHistory, is_quiet
from orrery.run.events.labels import label
from orrery.run.events.titles import title

MAX_ROWS = 500
MAX_EFFORT = 20_000  # reading an event costs 1, searching its text TEXT_EFFORT more
TEXT_EFFORT = 5


@dataclass(frozen=True, slots=True)
class EventFilter:
    """Empty fields match everything. `component` may be a host: then all its components match. `name` is the name of an
    object, and matches as a whole word."""

    protocols: tuple[str, ...] = ()
    types: tuple[str, ...] = ()
    component: str = ""
    name: str = ""
    flow: int = 0
    text: str = ""
    from_ns: int = 0
    to_ns: int | None = None
    quiet: bool = False

    def matcher(self) -> tuple[Callable[[TraceEvent], bool], Callable[[str], bool] | None]:
        """(a quick check of the event, a check of its text or None)."""
        protocols, types, component, flow, quiet = self.protocols, self.types, self.component, self.flow, self.quiet
        below = f"{component}/"

        def matches(event: TraceEvent) -> bool:
            if flow and event.flow != flow or not quiet and is_quiet(event):
                return False
            if types and event.TYPE not in types:
                return False
            if protocols and (not isinstance(event, MessageSent) or event.protocol not in protocols):
                return False
            if component:
                ends = (event.source, event.target) if isinstance(event, MessageSent) else (event.source,)
                return any(end == component or end.startswith(below) for end in ends)
            return True

        if not self.text and not self.name:
            return matches, None
        wanted = self.text.lower()
        word = re.compile(rf"(?<![\w.-]){re.escape(self.name)}(?![\w-])") if self.name else None
        return matches, lambda words: wanted in words.lower() and (word is None or word.search(words) is not None)


def page(
    history: EventHistory, wanted: EventFilter, *, before: int | None = None, after: int | None = None,
    at_ns: int | None = None, limit: int = 200,
) -> EventPage:
    """The newest rows `before` an event, the first ones `after` an event, or the newest up to an instant. Without any
    of these, the newest rows."""
    limit = min(limit, MAX_ROWS)
    if after is not None:
        rows, seen, more = _collect(history, wanted, after + 1, limit, forwards=True)
        older: int | None = after + 1
        newer = seen if more else history.last
    else:
        start = history.number_at(at_ns) if at_ns is not None else history.last + 1 if before is None else before
        rows, seen, more = _collect(history, wanted, start, limit, forwards=False)
        rows.reverse()
        older, newer = seen, min(start, history.last + 1) - 1
    if after is None and not more:
        older = None
    return EventPage(
        rows=tuple(rows), older=older, newer=newer, last=history.last, kept_from_ns=history.kept_from_ns,
        quiet_from_ns=history.quiet_from_ns, counts=dict(sorted(history.counts.items())),
    )


def _collect(
    history: EventHistory, wanted: EventFilter, start: int, limit: int, *, forwards: bool
) -> tuple[list[EventRow], int, bool]:
    """(rows in reading order, the number of the last event that was checked, whether there may be more)."""
    matches, matches_text = wanted.matcher()
    rows: list[EventRow] = []
    seen, effort = start, 0
    for event in _walk(history, wanted, start, forwards):
        if len(rows) == limit or effort >= MAX_EFFORT:
            return rows, seen, True
        seen = event.id
        effort += 1
        if not matches(event):
            continue
        words = _words(event)
        if matches_text is not None:
            effort += TEXT_EFFORT
            if not matches_text(f"{words[1]} {all_text(words[0])} {event.source} {getattr(event, 'target', '')}"):
                continue
        rows.append(_row(event, words[0]))
    return rows, seen, False


def _walk(history: EventHistory, wanted: EventFilter, start: int, forwards: bool) -> Iterator[TraceEvent]:
    """Events from a number on, or backwards from before it, within the filter's time span."""
    first = history.number_at(wanted.from_ns - 1) if wanted.from_ns else 0
    end = history.number_at(wanted.to_ns) if wanted.to_ns is not None else history.last + 1
    if forwards:
        for event in history.forwards(max(start, first), wanted.quiet):
            if event.id >= end:
                return
            yield event
    else:
        for event in history.backwards(min(start, end), wanted.quiet):
            if event.id < first:
                return
            yield event


def _words(event: TraceEvent) -> tuple[DisplayText, str]:
    """(the event in one line, further text to search in)."""
    if isinstance(event, MessageSent):
        key = getattr(event.body, "key", b"")
        return label(event), f"{event.kind} {key.decode('utf-8', 'replace') if isinstance(key, bytes) else key}"
    return title(event), event.TYPE


def _row(event: TraceEvent, words: DisplayText) -> EventRow:
    quiet = is_quiet(event)
    if isinstance(event, MessageSent):
        return EventRow(
            event=event.id, t_ns=event.time_ns, type=event.TYPE, source=event.source, target=event.target,
            protocol=event.protocol, message=event.message, part=event.part, title=words, flow=event.flow, quiet=quiet,
        )
    return EventRow(
        event=event.id, t_ns=event.time_ns, type=event.TYPE, source=event.source, title=words, flow=event.flow,
        quiet=quiet,
    )
