"""A flow as a sequence diagram.

A step is a message that is no heartbeat, or something that a component did or decided (`LOCAL_STEPS`). The cause of a
step is the nearest step among its causes. `pod_creation` finds the lecture's sixteen steps.

The page asks for a growing flow again and again, so each request continues where the last one ended.
"""

from collections.abc import Callable

from orrery.apiserver.events import RequestAuthorized
from orrery.client.events import LeadershipChanged
from orrery.controllers.events import Reconciled
from orrery.etcd.events import RaftStateChanged
from orrery.kernel import (
    HostCrashed,
    HostStarted,
    Kernel,
    MessageDelayed,
    MessageDropped,
    MessageReceived,
    MessageSent,
    ProcessExited,
    ProcessHung,
    ProcessResumed,
    ProcessStarted,
    TraceEvent,
    localized,
)
from orrery.kernel.bounded import BoundedDict
from orrery.node.events import ContainerChanged, ImagePulled, SandboxChanged
from orrery.records.flows import MessageOutcome
from orrery.records.sequence import LectureStep, PodCreation, SequenceReply, SequenceStep
from orrery.records.texts import localize
from orrery.run.events.history import EventHistory
from orrery.run.events.labels import label
from orrery.run.events.pod_creation import PodCreations
from orrery.run.events.titles import title
from orrery.run.facts.messages.flows import Flows
from orrery.run.facts.messages.watch_requests import WatchRequests
from orrery.run.narration.outline import Outlines
from orrery.scheduler.events import SchedulingDecision

LOCAL_STEPS: tuple[type[TraceEvent], ...] = (
    RequestAuthorized, SchedulingDecision, Reconciled, SandboxChanged, ImagePulled, ContainerChanged, RaftStateChanged,
    LeadershipChanged, ProcessStarted, ProcessExited, ProcessHung, ProcessResumed, HostCrashed, HostStarted,
)
MAX_STEPS = 4_000  # in one answer
FLOWS_KEPT = 4


class Sequences:
    """The flows of one run as sequence diagrams. Raises KeyError for an unknown flow."""

    def __init__(
        self, kernel: Kernel, history: EventHistory, flows: Flows, watches: WatchRequests, outlines: Outlines
    ) -> None:
        self._kernel = kernel
        self._history = history
        self._flows = flows
        self._watches = watches
        self._outlines = outlines
        self._read = BoundedDict[int, _Flow](FLOWS_KEPT)

    def reply(self, flow: int, after: int = 0) -> SequenceReply:
        """The steps of a flow after an event, and everything about earlier steps that may have changed."""
        record = self._flows.record(flow)
        if record is None:
            raise KeyError(flow)
        read = self._read.setdefault(flow, _Flow(self._watches.opened))
        self._read.move_to_end(flow)
        for event in self._history.all_of_flow(flow, read.upto):
            read.feed(event)
        steps = read.steps[read.index_after(after):]
        cut = steps[:MAX_STEPS]
        return SequenceReply(
            flow=record, whole=read.first == flow, upto=cut[-1].event if len(cut) < len(steps) else read.upto,
            more=len(cut) < len(steps), steps=tuple(cut), opened=read.opened(),
            outcomes=(*read.outcomes, *read.overdue(self._kernel.now_ns)), pods=read.pods(),
            outline=self._outlines.of(flow),
        )


class _Flow:
    """The events of one flow so far."""

    def __init__(self, opened: Callable[[int], tuple[MessageSent, ...]]) -> None:
        self._opened = opened
        self._creations = PodCreations(opened)
        self._step_of: dict[int, int] = {}  # event -> itself if it is a step, else the nearest step among its causes
        self._on_their_way: dict[int, SequenceStep] = {}
        self._delayed: dict[int, None] = {}
        self.first = 0
        self.upto = 0
        self.steps: list[SequenceStep] = []
        self.outcomes: list[MessageOutcome] = []

    def feed(self, event: TraceEvent) -> None:
        self.first = self.first or event.id
        self.upto = event.id
        self._creations.feed(event)
        cause = self._step_of.get(event.parent, 0)
        if isinstance(event, MessageSent):
            if not event.quiet:
                self.steps.append(_message(event, cause))
                self._on_their_way[event.message] = self.steps[-1]
                cause = event.id
        elif isinstance(event, LOCAL_STEPS):
            self.steps.append(_local_step(event, cause))
            cause = event.id
        elif isinstance(event, MessageReceived | MessageDelayed | MessageDropped):
            self._end(event)
        self._step_of[event.id] = cause

    def _end(self, event: MessageReceived | MessageDelayed | MessageDropped) -> None:
        step = self._on_their_way.get(event.message)
        if step is None:
            return
        if isinstance(event, MessageDelayed):
            self._delayed[event.message] = None
            self.outcomes.append(MessageOutcome(
                message=event.message, t_ns=event.time_ns, state="delayed", where="link", reason=localize(event.reason),
                arrives_ns=event.arrives_ns or None,
            ))
            return
        del self._on_their_way[event.message]
        if isinstance(event, MessageDropped):
            where = event.where if event.where in ("source", "link", "target") else "link"
            self.outcomes.append(MessageOutcome(
                message=event.message, t_ns=event.time_ns, state="dropped", where=where,
                reason=localize(event.reason),
            ))
        elif event.time_ns > step.arrives_ns and event.message not in self._delayed:
            self.outcomes.append(_held(step, event.time_ns))

    def overdue(self, now_ns: int) -> list[MessageOutcome]:
        """Messages that should have arrived but were not received, because the receiver hangs."""
        return [
            _held(step, None) for step in self._on_their_way.values()
            if step.arrives_ns < now_ns and step.message not in self._delayed
        ]

    def index_after(self, event: int) -> int:
        """The index of the first step after an event."""
        index = len(self.steps)
        while index and self.steps[index - 1].event > event:
            index -= 1
        return index

    def opened(self) -> tuple[SequenceStep, ...]:
        """The requests that opened the watches of the lecture's steps 7 and 12, if they are older than the flow."""
        found: dict[int, SequenceStep] = {}
        for pod in self._creations.pods():
            steps = self._creations.steps(pod)
            for number in (6, 11):
                if number in steps and steps[number].id not in self._step_of:
                    for message in self._opened(steps[number].call):
                        found[message.id] = _message(message, 0)
        return tuple(found[number] for number in sorted(found))

    def pods(self) -> tuple[PodCreation, ...]:
        return tuple(
            PodCreation(
                pod=pod,
                steps=tuple(LectureStep(number=n, event=e.id) for n, e in self._creations.steps(pod).items()),
            )
            for pod in self._creations.pods()
        )


def _message(event: MessageSent, cause: int) -> SequenceStep:
    return SequenceStep(
        event=event.id, cause=cause, t_ns=event.time_ns, arrives_ns=event.arrives_ns, source=event.source,
        target=event.target, protocol=event.protocol, part=event.part,
        call=event.call, message=event.message, type=event.TYPE, label=label(event),
    )


def _local_step(event: TraceEvent, cause: int) -> SequenceStep:
    return SequenceStep(
        event=event.id, cause=cause, t_ns=event.time_ns, arrives_ns=event.time_ns, source=event.source,
        target=event.source, protocol=None, part="act", call=getattr(event, "call", 0), message=0, type=event.TYPE,
        label=title(event),
    )


def _held(step: SequenceStep, until_ns: int | None) -> MessageOutcome:
    return MessageOutcome(
        message=step.message, t_ns=step.arrives_ns, state="delayed", where="target",
        reason=localize(localized("the receiver is hung")),
        arrives_ns=until_ns,
    )
