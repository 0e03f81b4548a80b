"""Flows: a request, fault or election with all messages that it causes."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import cast

from orrery.kernel import FlowStarted, MessageDelayed, MessageDropped, MessageReceived, MessageSent, TraceEvent
from orrery.kernel.bounded import BoundedDict
from orrery.records.flows import FlowKind, FlowRecord
from orrery.run.events.flow_titles import FlowTitle, parse_title
from orrery.run.facts.handlers import Handlers
from orrery.run.record_store import RecordStore

FLOWS_KEPT = 200
FLOW_KINDS = ("request", "fault", "election", "eviction", "controller", "kubelet")


@dataclass(slots=True)
class Flow:
    """One flow so far. `moving`: its messages in flight, by number."""

    number: int
    kind: str
    title: str
    parsed: FlowTitle
    subject: str
    started_ns: int
    last_ns: int
    steps: int
    moving: dict[int, MessageSent]


class Flows:
    """The last FLOWS_KEPT flows, and their messages in flight."""

    def __init__(self, store: RecordStore) -> None:
        self._store = store
        self._flow_of: dict[int, int] = {}  # by message in flight
        self.by_number = BoundedDict[int, Flow](FLOWS_KEPT)

    def handlers(self) -> Handlers:
        return {
            FlowStarted: self._started,
            MessageSent: self._sent,
            MessageReceived: self._received,
            MessageDelayed: self._delayed,
            MessageDropped: self._dropped,
        }

    def _started(self, event: FlowStarted) -> None:
        for oldest, _ in self.by_number.put(event.flow, _new_flow(event)):
            self._store.touch(event.time_ns, f"flow/{oldest}", lambda: None)
        self._touch(event.time_ns, event.flow)

    def _sent(self, event: MessageSent) -> None:
        self._store.send(event)
        if event.quiet:
            return
        flow = self.by_number.get(event.flow)
        if flow is not None:
            flow.steps += 1
            flow.last_ns = event.time_ns
            flow.moving[event.message] = event
            self._flow_of[event.message] = event.flow
            self._touch(event.time_ns, event.flow)

    def _received(self, event: MessageReceived) -> None:
        self._store.arrive(event.message)
        self._finish(event.message, event.time_ns)

    def _delayed(self, event: MessageDelayed) -> None:
        self._store.end(event.message, event.time_ns, "delayed", "link", event.reason, event.arrives_ns or None)
        if not event.arrives_ns:
            self._finish(event.message, event.time_ns)  # held back until it is sent again

    def _dropped(self, event: MessageDropped) -> None:
        where = event.where if event.where in ("source", "link", "target") else "link"
        self._store.end(event.message, event.time_ns, "dropped", where, event.reason)  # type: ignore[arg-type]
        self._finish(event.message, event.time_ns)

    def _finish(self, message: int, t_ns: int) -> None:
        number = self._flow_of.pop(message, None)
        if number is not None:
            flow = self.by_number.get(number)
            if flow is not None:
                flow.moving.pop(message, None)
                flow.last_ns = t_ns
                self._touch(t_ns, number)

    def _touch(self, t_ns: int, number: int) -> None:
        self._store.touch(t_ns, f"flow/{number}", lambda: self.record(number))

    def record(self, number: int) -> FlowRecord | None:
        flow = self.by_number.get(number)
        return None if flow is None else _record(flow)


def flow_from_events(events: Sequence[TraceEvent]) -> FlowRecord | None:
    """An older flow, made from its events in order; None if its first event is not kept."""
    if not events or not isinstance(events[0], FlowStarted):
        return None
    flow = _new_flow(events[0])
    flow.steps = sum(isinstance(event, MessageSent) for event in events)
    flow.last_ns = events[-1].time_ns
    return _record(flow)


def _new_flow(event: FlowStarted) -> Flow:
    return Flow(
        event.flow, event.kind, event.title, parse_title(event), event.subject, event.time_ns, event.time_ns, 0, {}
    )


def _record(flow: Flow) -> FlowRecord:
    kind = cast(FlowKind, flow.kind if flow.kind in FLOW_KINDS else "other")
    return FlowRecord(
        id=f"flow/{flow.number}", flow=flow.number, kind=kind,
        title=flow.title, what=flow.parsed.what, arguments=flow.parsed.arguments, subject=flow.subject,
        started_ns=flow.started_ns, steps=flow.steps, in_flight=len(flow.moving), last_ns=flow.last_ns,
    )
