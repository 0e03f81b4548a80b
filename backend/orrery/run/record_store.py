"""The current records, and what has changed since the last batch.

A projection calls `touch` when an event has changed a record. The record itself is made only when it is needed
(`settle`), so that a fast run costs little. State that changes without an event, such as a timer that each heartbeat
restarts, is read by `polls` before that. A record that cannot be made keeps its last version until its projection has
been rebuilt (`guard`).
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Literal

from orrery.kernel import MessageSent
from orrery.kernel.packed_list import PackedList
from orrery.records.flows import Mark, MessageOutcome, MessageView
from orrery.records.frames import Record, RecordChange
from orrery.records.texts import localize
from orrery.run.events.labels import label
from orrery.run.guard import ErrorGuard, part_of

MARKS_KEPT = 2_000
MARKS_PACKED = 100  # of these, compressed together: one takes 1,500 bytes, but 30 once it is compressed
MAX_MESSAGES = 400  # drawn one by one in a batch; further ones are grouped by hop
MAX_IN_FLIGHT = 5_000
WHOLE_BATCH_NS = 1 << 62

Build = Callable[[], Record | None]
Hop = tuple[str, str, str, int]


@dataclass(slots=True)
class Changes:
    """What happened since the last batch, in order."""

    changes: list[RecordChange] = field(default_factory=list)
    messages: list[MessageView] = field(default_factory=list)
    outcomes: list[MessageOutcome] = field(default_factory=list)
    marks: list[Mark] = field(default_factory=list)


def view(event: MessageSent, count: int = 1) -> MessageView:
    """A message as the page draws it."""
    return MessageView(
        id=event.message, event=event.id, flow=event.flow, cause=event.parent, source=event.source, target=event.target,
        protocol=event.protocol, kind=event.kind, label=label(event), quiet=event.quiet, sent_ns=event.time_ns,
        arrives_ns=event.arrives_ns, count=count,
    )


class RecordStore:
    """Records by id, messages in flight, marks."""

    def __init__(self, clock: Callable[[], int] = lambda: 0) -> None:
        self.guard = ErrorGuard(self._mark_failure)
        self.clock = clock  # gives the virtual time
        self.records: dict[str, Record] = {}
        self.marks = PackedList[Mark](1, chunk=MARKS_PACKED)
        self.in_flight: dict[int, MessageSent] = {}
        self.group_ns = WHOLE_BATCH_NS  # messages are only counted together within such a span
        self.polls: list[Callable[[], object]] = []
        self._dirty: dict[str, tuple[int, Build]] = {}
        self._failed: dict[str, tuple[int, Build]] = {}  # records that could not be made, until they are tried again
        self._failures = 0
        self._messages: list[MessageSent] = []
        self._grouped: dict[Hop, tuple[MessageSent, int]] = {}
        self._outcomes: list[MessageOutcome] = []
        self._marks: list[Mark] = []

    def touch(self, t_ns: int, record_id: str, build: Build) -> None:
        """A record has changed. `build` makes it when it is needed (None: it is gone)."""
        self._dirty[record_id] = (t_ns, build)

    def send(self, event: MessageSent) -> None:
        """A message was sent. Heartbeats, and messages above MAX_MESSAGES, are only counted by hop."""
        if event.quiet or len(self._messages) >= MAX_MESSAGES:
            hop = (event.source, event.target, event.protocol, event.time_ns // self.group_ns)
            first, count = self._grouped.get(hop, (event, 0))
            self._grouped[hop] = (first, count + 1)
        else:
            self._messages.append(event)
            if len(self.in_flight) < MAX_IN_FLIGHT:
                self.in_flight[event.message] = event

    def arrive(self, message_id: int) -> None:
        self.in_flight.pop(message_id, None)

    def end(
        self, message_id: int, t_ns: int, state: Literal["dropped", "delayed"],
        where: Literal["source", "link", "target"], reason: str, arrives_ns: int | None = None,
    ) -> None:
        """A message was dropped or delayed. Ignored if the page does not show the message."""
        if message_id not in self.in_flight:
            return
        self._outcomes.append(
            MessageOutcome(
                message=message_id, t_ns=t_ns, state=state, where=where, reason=localize(reason), arrives_ns=arrives_ns
            )
        )
        if state == "dropped":
            del self.in_flight[message_id]

    def mark(self, mark: Mark) -> None:
        self.marks.append(mark)
        if len(self.marks) > MARKS_KEPT:
            self.marks.drop(MARKS_KEPT // 10)
        self._marks.append(mark)

    def _mark_failure(self, part: str) -> None:
        """Marks of this kind have negative numbers, so that the others keep theirs."""
        self._failures += 1
        self.mark(Mark(
            id=-self._failures, t_ns=self.clock(), kind="display-error", flow=0, subject=part, prominent=False
        ))

    def begin(self) -> None:
        """Starts with the current records, without earlier marks, flows and messages."""
        self.settle()
        of_flows = ("flow/", "progress/", "narrative/", "hop/", "moment/")
        for record_id in [i for i in self.records if i.startswith(of_flows)]:
            del self.records[record_id]
        self.marks = PackedList(1, chunk=MARKS_PACKED)
        self._marks, self._messages, self._outcomes, self._grouped = [], [], [], {}
        self.in_flight = {}

    def _poll(self) -> None:
        for part in self.guard.rebuild_due():
            again = {record_id: each for record_id, each in self._failed.items() if part_of(each[1]) == part}
            self._dirty = again | self._dirty
        for poll in list(self.polls):
            self.guard.call(part_of(poll), poll, otherwise=None)

    def settle(self, *, polls: bool = True) -> list[RecordChange]:
        """Makes the touched records, and returns those that differ from before. `polls` may be left out if the
        simulation has not moved since the last time."""
        if polls:
            self._poll()
        changes = []
        dirty, self._dirty = self._dirty, {}
        for record_id, (t_ns, build) in dirty.items():
            self._failed.pop(record_id, None)
            try:
                record = build()
            except Exception as error:
                self._failed[record_id] = (t_ns, build)
                self.guard.failed(part_of(build), error)
                continue
            if record is None:
                if self.records.pop(record_id, None) is not None:
                    changes.append(RecordChange(t_ns=t_ns, id=record_id, record=None))
            elif self.records.get(record_id) != record:
                self.records[record_id] = record
                changes.append(RecordChange(t_ns=t_ns, id=record_id, record=record))
        return changes

    def drain(self, *, polls: bool = True) -> Changes:
        """What is new since the last drain."""
        messages = [view(event) for event in self._messages]
        messages += [view(event, count) for event, count in self._grouped.values()]
        news = Changes(self.settle(polls=polls), messages, self._outcomes, self._marks)
        self._messages, self._grouped, self._outcomes, self._marks = [], {}, [], []
        return news
