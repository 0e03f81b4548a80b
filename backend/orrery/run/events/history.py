"""Keeps recent trace events, and finds why something happened and what it caused.

Events of flows, and others that are no heartbeats, are kept longest. Heartbeats and other background events are most of
the trace and are dropped soon. The arrival of a message is kept as four integers, because its sending has the rest.

The limits take about 40 MB (an event of a flow takes 980 bytes, but 120 once it is compressed, a background event 500,
an arrival 32). This is enough for about twenty rounds of deploying, updating and deleting three replicas: an hour in
class.
"""

import heapq
from collections import Counter, deque
from collections.abc import Iterator
from operator import attrgetter
from typing import Any

import orjson

from orrery.apiserver.events import (
    AccessRefused,
    PriorityLevelChanged,
    RequestQueued,
    RequestReceived,
    WatchCacheChanged,
    WatchChanged,
)
from orrery.client.events import TlsHandshake, WaitReported
from orrery.controllers.events import LoopStarted, WorkChanged, ZonesChanged
from orrery.etcd.events import EtcdWatchChanged
from orrery.images.addons.events import NameAnswered
from orrery.kernel import (
    Kernel,
    LogLine,
    MessageReceived,
    MessageSent,
    ProcessExited,
    ProcessStarted,
    TraceEvent,
    encode,
)
from orrery.kernel.bounded import BoundedDict
from orrery.node.events import RequestEnded, ServiceRouted
from orrery.node.ignored import SettingsIgnored
from orrery.records.event_details import EventBrief, EventView
from orrery.run.events.causes import API_REQUEST, OTHER, RECONCILED, role_in_chain
from orrery.run.events.fault_origins import FaultOrigins
from orrery.run.events.labels import label
from orrery.run.events.message_layers import layers
from orrery.run.events.ring import EventRing, received
from orrery.run.events.titles import STAMP, title

FLOW_EVENTS_KEPT = 75_000
UNPACKED = 4_096  # of these; the others are compressed
FEW_UNPACKED = 512  # in a student's branch: a class has many
BACKGROUND_KEPT = 35_000
WRITERS_UNPACKED = 1_024  # the latest API requests and reports of controllers, which every write looks up
MAX_CHAIN = 200
# Events that accompany every step, and are no steps themselves.
UPKEEP = (
    AccessRefused, TlsHandshake, RequestReceived, RequestQueued, PriorityLevelChanged, WatchChanged, WatchCacheChanged,
    EtcdWatchChanged, WorkChanged, LoopStarted, ZonesChanged, NameAnswered, WaitReported,
)
_REMARKS = (LogLine, SettingsIgnored)
MAX_EFFECTS = 50
MAX_FOLLOWED = 400  # events that are followed for the effects of one event


class EventHistory:
    """Recent events by number, with their effects, and the answers to requests."""

    def __init__(self, kernel: Kernel) -> None:
        self._kernel = kernel
        self._flow_events = EventRing(FLOW_EVENTS_KEPT, UNPACKED)
        self._background = EventRing(BACKGROUND_KEPT)
        self.counts: Counter[str] = Counter()  # kept events by type, without heartbeats
        self._counted: deque[str] = deque()  # for each of `_flow_events`, its type in `counts` or ""
        self._origins = FaultOrigins()
        self._writers = BoundedDict[int, TraceEvent](WRITERS_UNPACKED)
        kernel.trace.subscribe(self._on_event)

    def save_memory(self) -> None:
        """Compresses all new events soon, background events too. None is dropped earlier."""
        self._flow_events.pack_sooner(FEW_UNPACKED)
        self._background.pack_sooner(FEW_UNPACKED)

    @property
    def last(self) -> int:
        """The number of the newest event of the trace."""
        return self._kernel.trace.count

    def event(self, number: int) -> TraceEvent | None:
        """The event of that number, if it is still kept."""
        found = self._writers.get(number) if self._flow_events.has(number) else None
        found = found or self._flow_events.get(number) or self._background.get(number)
        found = found or self._origins.faults.get(number)
        if found is None:
            arrival = self._sent_of(number)
            sent = self.event(arrival[0]) if arrival is not None else None
            if arrival is not None and isinstance(sent, MessageSent):
                return received(number, arrival[1], sent)
        return found

    def flow_events(self, flow: int) -> list[TraceEvent]:
        """The steps of a flow in order: messages, decisions and changes, without heartbeats."""
        return [event for event in self._flow_events.of_flow(flow, flow) if _is_step(event)]

    def all_of_flow(self, flow: int, after: int = 0) -> list[TraceEvent]:
        """All events of a flow after an event, in order, also arrivals and heartbeats."""
        found = list(self._flow_events.of_flow(flow, max(flow, after + 1)))
        for number, time_ns, sent_as in self._flow_events.arrivals.of_flow(flow, after):
            sent = self.event(sent_as)
            if isinstance(sent, MessageSent):
                found.append(received(number, time_ns, sent))
        return sorted(found, key=lambda event: event.id)

    def forwards(self, number: int, quiet: bool) -> Iterator[TraceEvent]:
        """The events from a number on, without arrivals; `quiet`: with background events."""
        if not quiet:
            return self._flow_events.forwards(number)
        return heapq.merge(self._flow_events.forwards(number), self._background.forwards(number), key=_number)

    def backwards(self, number: int, quiet: bool) -> Iterator[TraceEvent]:
        """The events before a number, newest first."""
        if not quiet:
            return self._flow_events.backwards(number)
        both = self._flow_events.backwards(number), self._background.backwards(number)
        return heapq.merge(*both, key=_number, reverse=True)

    def number_at(self, time_ns: int) -> int:
        """The number of the first event after an instant."""
        return min(ring.number_at(time_ns, self.last + 1) for ring in (self._flow_events, self._background))

    @property
    def kept_from_ns(self) -> int:
        """From this instant on, all events of flows are kept; 0: since the boot."""
        return self._flow_events.whole_from_ns

    @property
    def quiet_from_ns(self) -> int:
        """From this instant on, background events are kept too."""
        return max(self._background.whole_from_ns, self._flow_events.whole_from_ns)

    def arrival(self, sent: int) -> tuple[int, int] | None:
        """When the message that was sent by event `sent` arrived: (event, instant)."""
        ring = self._flow_events if self._flow_events.has(sent) else self._background
        return ring.arrivals.of(sent)

    def _sent_of(self, arrival: int) -> tuple[int, int] | None:
        return self._flow_events.arrivals.sent_of(arrival) or self._background.arrivals.sent_of(arrival)

    def _answer_to(self, request: MessageSent) -> TraceEvent | None:
        firsts = (next(ring.answers_to(request), 0) for ring in (self._flow_events, self._background))
        return self.event(min(filter(None, firsts), default=0))

    def direct_effects(self, number: int) -> Iterator[TraceEvent]:
        """The events whose parent is this one, without arrivals."""
        numbers = sorted([*self._flow_events.caused_by(number), *self._background.caused_by(number)])
        return (event for effect in numbers if (event := self.event(effect)) is not None)

    def explain(self, number: int, near: int | None = None) -> EventView | None:
        """One event with its causes and effects. `near`: only so many causes, and their origin."""
        event = self.event(number)
        if event is None:
            return None
        answer, latency_ns = None, None
        if isinstance(event, MessageSent) and event.call and event.part in ("request", "stream"):
            found = self._answer_to(event)
            if found is not None:
                answer, latency_ns = self.brief(found), found.time_ns - event.time_ns
        causes, skipped = self._causes(event, near)
        return EventView(
            event=event.id, t_ns=event.time_ns, type=event.TYPE, source=event.source, flow=event.flow,
            title=self.brief(event).title, fields=_fields(event), causes=tuple(map(self.brief, causes)),
            effects=tuple(self._consequences(event)), answer=answer, latency_ns=latency_ns,
            layers=layers(event, self, self._kernel), skipped=skipped,
        )

    def brief(self, event: TraceEvent) -> EventBrief:
        """One event in one line."""
        if isinstance(event, MessageSent):
            return EventBrief(
                event=event.id, t_ns=event.time_ns, type=event.TYPE, source=event.source, target=event.target,
                protocol=event.protocol, title=label(event),
            )
        return EventBrief(event=event.id, t_ns=event.time_ns, type=event.TYPE, source=event.source, title=title(event))

    def causes(self, event: TraceEvent) -> Iterator[TraceEvent]:
        """Its causes, the nearest first, without arrivals. Where a cause is no longer kept, the fault behind it
        follows."""
        return (cause for number, _ in self.chain(event.id, event.parent) if (cause := self.event(number)) is not None)

    def chain(self, number: int, parent: int | None = None) -> Iterator[tuple[int, int]]:
        """The numbers and roles of an event's `causes`. Its `parent` is needed if the event itself is not kept yet."""
        if parent is None:
            parent, _ = self._link(number) or (0, OTHER)
        for _ in range(MAX_CHAIN):
            if not parent:
                return
            arrival = self._sent_of(parent)
            cause = arrival[0] if arrival is not None else parent
            link = self._link(cause)
            if link is None:
                cause = self._flow_events.fault_of(number) or self._background.fault_of(number)
                link = self._link(cause)
            if link is None:
                return
            number, (parent, role) = cause, link
            yield number, role

    def _link(self, number: int) -> tuple[int, int] | None:
        link = self._flow_events.link(number) or self._background.link(number)
        if link is None and (fault := self._origins.faults.get(number)) is not None:
            return fault.parent, OTHER
        return link

    def _causes(self, event: TraceEvent, near: int | None) -> tuple[list[TraceEvent], int]:
        """Those that are wanted, and the number of the others."""
        numbers = [number for number, _ in self.chain(event.id, event.parent)]
        wanted = numbers[:near]
        if far := numbers[len(wanted) :][::-1]:
            starts = (each for each in far if each in self._origins.faults or self._flow_events.begins_flow(each))
            wanted.append(next(starts, far[0]))
        return [cause for each in wanted if (cause := self.event(each)) is not None], len(numbers) - len(wanted)

    def _consequences(self, event: TraceEvent) -> list[EventBrief]:
        """What it caused. Instead of an arrival, the effects of that arrival."""
        found: list[EventBrief] = []
        pending, followed = [event.id], 0
        while pending and len(found) < MAX_EFFECTS and followed < MAX_FOLLOWED:
            followed += 1
            number = pending.pop(0)
            effects = [effect for effect in self.direct_effects(number) if not isinstance(effect, _REMARKS)]
            found += [self.brief(effect) for effect in effects]
            arrival = self.arrival(number)
            if arrival is not None:
                pending.append(arrival[0])
        return sorted(found, key=lambda brief: brief.event)[:MAX_EFFECTS]

    def _on_event(self, event: TraceEvent) -> None:
        fault = self._origins.add(event)
        if type(event) is MessageReceived:
            is_kept_long = event.flow or self._flow_events.has(event.parent)
            (self._flow_events if is_kept_long else self._background).arrivals.add(event)
            return
        quiet, role = is_quiet(event), role_in_chain(event)
        if event.flow or not quiet:
            if role in (API_REQUEST, RECONCILED):
                self._writers[event.id] = event
            if not quiet:
                self.counts[event.TYPE] += 1
            self._counted.append("" if quiet else event.TYPE)
            if self._flow_events.add(event, fault, role) and (old := self._counted.popleft()):
                self.counts[old] -= 1
        else:
            self._background.add(event, fault, role)


_number = attrgetter("id")


def is_quiet(event: TraceEvent) -> bool:
    """Whether it is a background event: a heartbeat, a lease renewal, one of UPKEEP, or traffic of no flow."""
    return getattr(event, "quiet", False) or isinstance(event, UPKEEP) or (not event.flow and _is_traffic(event))


def _is_traffic(event: TraceEvent) -> bool:
    if isinstance(event, MessageSent):
        return event.protocol in ("traffic", "dns")
    is_command = isinstance(event, ProcessStarted | ProcessExited) and ":" in event.source  # in a container
    return is_command or isinstance(event, ServiceRouted | RequestEnded)


def _is_step(event: TraceEvent) -> bool:
    return not is_quiet(event) if isinstance(event, MessageSent) else not isinstance(event, (*_REMARKS, *UPKEEP))


def _fields(event: TraceEvent) -> dict[str, Any]:
    document: dict[str, Any] = orjson.loads(encode(event))
    return {key: value for key, value in document.items() if key not in (*STAMP, "type")}
