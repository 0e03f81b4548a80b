"""The components' logs in pages, with changes of their state between the lines."""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from typing import Annotated

from pydantic import Field

from orrery.kernel import LogLine, TraceEvent
from orrery.records.events import LogPage, LogRow
from orrery.records.texts import all_text
from orrery.run.events.titles import title
from orrery.run.facts.timeline.component_logs import ComponentLogs
from orrery.runner.api.hidden_setup import shown_from_ns
from orrery.runner.api.routes import Routes
from orrery.runner.process.live_run import LiveRun

MAX_ROWS = 500
LEVELS = {"debug": 0, "info": 1, "warning": 2, "error": 3, "fatal": 4}
KLOG = {"debug": "D", "info": "I", "warning": "W", "error": "E", "fatal": "F"}
Number = Annotated[int | None, Field(ge=0)]


routes = Routes()


@routes.get("/logs")
def logs(
    live_run: LiveRun, component: Annotated[str, Field(max_length=200)] = "", level: str = "",
    text: Annotated[str, Field(max_length=200)] = "", states: bool = True, before: Number = None,
    after: Number = None, at_ns: Number = None, limit: Annotated[int, Field(ge=1, le=MAX_ROWS)] = 200,
) -> LogPage:
    """Returns a page of the components' log lines, by default the newest ones.

    `component`: Only lines of this component, such as "cp-1/etcd".
    `level`: The lowest level: debug, info, warning, error or fatal.
    `text`: Only lines that contain this text.
    `states`: Whether to include changes of the components' state.
    `before`: Only those before this event number.
    `after`: Only those after this event number.
    `at_ns`: Only those before this instant.
    `limit`: The largest number of rows.
    """
    journal = live_run.projections.logs
    last = live_run.history.last
    forwards = after is not None
    start = after + 1 if after is not None else last + 1 if before is None else before
    if at_ns is not None:
        start = journal.events.number_at(at_ns, last + 1)
    walk = journal.forwards(start, component) if forwards else journal.backwards(start, component)
    from_ns = shown_from_ns(live_run)
    walk = (event for event in walk if event.time_ns >= from_ns or isinstance(event, LogLine))
    rows: list[LogRow] = []
    more = False
    for event in _fitting(walk, level, text.strip().lower(), states):
        if len(rows) == limit:
            more = True
            break
        rows.append(_row(live_run, journal, event))
    if not forwards:
        rows.reverse()
    return LogPage(
        rows=tuple(rows), older=(rows[0].event if rows else start) if more or forwards else None,
        newer=rows[-1].event if forwards and more else last if forwards else min(start, last + 1) - 1,
        kept_from_ns=journal.events.whole_from_ns,
        lines={name: count for name, count in sorted(journal.lines.items()) if count},
    )


def _fitting(events: Iterator[TraceEvent], level: str, text: str, states: bool) -> Iterator[TraceEvent]:
    least = LEVELS.get(level, 0)
    for event in events:
        if isinstance(event, LogLine):
            if LEVELS.get(event.level, 1) >= least and (not text or text in f"{event.source} {event.text}".lower()):
                yield event
        elif states and (not text or text in f"{event.source} {all_text(title(event))}".lower()):
            yield event


def _row(live_run: LiveRun, journal: ComponentLogs, event: TraceEvent) -> LogRow:
    if not isinstance(event, LogLine):
        return LogRow(
            event=event.id, t_ns=event.time_ns, kind="state", source=event.source, text=title(event), type=event.TYPE,
            flow=event.flow,
        )
    moment = datetime(1970, 1, 1, tzinfo=UTC) + timedelta(microseconds=journal.wall_ns(event) // 1_000)
    host, _, unit = event.source.partition("/")
    return LogRow(
        event=event.id, t_ns=event.time_ns, kind="line", source=event.source, level=event.level, type=event.TYPE,
        stamp=f"{moment:%b %d %H:%M:%S} {host} {unit}:", flow=event.flow,
        text=f"{KLOG.get(event.level, 'I')}{moment:%m%d %H:%M:%S.%f} {event.text}",
    )
