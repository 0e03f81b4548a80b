"""A ring buffer of trace events. Arrays of integers beside the events make it quick to find an event by number, its
effects, or the events of a flow."""

import sys
from array import array
from bisect import bisect_left, bisect_right
from collections.abc import Iterator

from orrery.kernel import MessageReceived, MessageSent, TraceEvent
from orrery.kernel.packed_list import CHUNK, PackedList

DROPPED_CHUNKS = 4  # at a time, because it copies the arrays
SEARCHED = 4_096  # integers at a time
LOWEST_BYTE = 0 if sys.byteorder == "little" else 7
_ANSWERS = ("response", "error", "item")


class EventRing:
    """The last `most` events; all but the last `unpacked` are compressed to a tenth. Events before
    `whole_from_ns` may be missing. `arrivals` is for the messages among them."""

    def __init__(self, most: int, unpacked: int | None = None) -> None:
        self.most = most
        self.numbers = array("q")
        self._events = PackedList[TraceEvent](most + DROPPED_CHUNKS * CHUNK if unpacked is None else unpacked)
        self._times_ns = array("q")
        self._parents = array("q")
        self._flows = array("q")
        self._faults = array("q")
        self._roles = array("b")
        self._answered = array("q")  # the call that a message answers, or 0
        self._columns = (
            self.numbers, self._times_ns, self._parents, self._flows, self._faults, self._roles, self._answered
        )
        self.arrivals = Arrivals(most)
        self._gone = 0  # dropped events that are still at the front of the arrays
        self.whole_from_ns = 0

    def __len__(self) -> int:
        return len(self.numbers) - self._gone

    def add(self, event: TraceEvent, fault: int = 0, role: int = 0) -> int:
        """Adds an event with the number of the fault behind it and its role in a chain of causes; returns the number of
        the event that was dropped for it, or 0."""
        self.numbers.append(event.id)
        self._times_ns.append(event.time_ns)
        self._parents.append(event.parent)
        self._flows.append(event.flow)
        self._faults.append(fault)
        self._roles.append(role)
        self._answered.append(event.call if type(event) is MessageSent and event.part in _ANSWERS else 0)
        self._events.append(event)
        if len(self.numbers) - self._gone <= self.most:
            return 0
        old = self.numbers[self._gone]
        self.whole_from_ns = self._times_ns[self._gone]
        self._gone += 1
        if self._gone == DROPPED_CHUNKS * CHUNK:
            self._events.drop_chunks(DROPPED_CHUNKS)
            for column in self._columns:
                del column[: self._gone]
            self._gone = 0
        return old

    def pack_sooner(self, unpacked: int) -> None:
        self._events.pack_sooner(unpacked)

    def get(self, number: int) -> TraceEvent | None:
        at = bisect_left(self.numbers, number, self._gone)
        return self._events[at] if at < len(self.numbers) and self.numbers[at] == number else None

    def has(self, number: int) -> bool:
        return bool(self.numbers) and number <= self.numbers[-1] and self.link(number) is not None

    def link(self, number: int) -> tuple[int, int] | None:
        """The parent and the role of an event, without unpacking it; None if it is not kept."""
        at = bisect_left(self.numbers, number, self._gone)
        return (self._parents[at], self._roles[at]) if at < len(self.numbers) and self.numbers[at] == number else None

    def begins_flow(self, number: int) -> bool:
        """A flow has the number of its first event."""
        at = bisect_left(self.numbers, number, self._gone)
        return at < len(self.numbers) and self.numbers[at] == self._flows[at] == number

    def fault_of(self, number: int) -> int:
        """The number of the fault behind an event; 0: none, or the event is not kept."""
        at = bisect_left(self.numbers, number, self._gone)
        return self._faults[at] if at < len(self.numbers) and self.numbers[at] == number else 0

    def caused_by(self, number: int) -> Iterator[int]:
        """The numbers of the events whose parent is `number`, in order."""
        for at in _places(self._parents, number, bisect_right(self.numbers, number, self._gone)):
            yield self.numbers[at]

    def answers_to(self, request: MessageSent) -> Iterator[int]:
        """The numbers of the messages that answer a request's call, in order."""
        for at in _places(self._answered, request.call, bisect_right(self.numbers, request.id, self._gone)):
            yield self.numbers[at]

    def of_flow(self, flow: int, number: int) -> Iterator[TraceEvent]:
        """The events of a flow from `number` on."""
        for at in _places(self._flows, flow, bisect_left(self.numbers, number, self._gone)):
            yield self._events[at]

    def forwards(self, number: int) -> Iterator[TraceEvent]:
        """The events from `number` on."""
        return self._events.forwards(bisect_left(self.numbers, number, self._gone))

    def backwards(self, number: int) -> Iterator[TraceEvent]:
        """The events before `number`, newest first."""
        return self._events.backwards(bisect_left(self.numbers, number, self._gone), self._gone)

    def number_at(self, time_ns: int, otherwise: int) -> int:
        """The number of the first event later than an instant, or `otherwise`."""
        at = bisect_right(self._times_ns, time_ns, self._gone)
        return self.numbers[at] if at < len(self.numbers) else otherwise


class Arrivals:
    """Arrivals of messages, as four integers each. The event is made again from them when it is needed."""

    def __init__(self, most: int) -> None:
        self.most = most
        self._numbers = array("q")
        self._times_ns = array("q")
        self._sent = array("q")
        self._flows = array("q")

    def __len__(self) -> int:
        return len(self._numbers)

    def add(self, event: MessageReceived) -> None:
        self._numbers.append(event.id)
        self._times_ns.append(event.time_ns)
        self._sent.append(event.parent)
        self._flows.append(event.flow)
        if len(self._numbers) > self.most + (self.most >> 4):
            surplus = len(self._numbers) - self.most
            del self._numbers[:surplus], self._times_ns[:surplus], self._sent[:surplus], self._flows[:surplus]

    def sent_of(self, number: int) -> tuple[int, int] | None:
        """The event that sent the message, and when it arrived; None: `number` is no arrival, or not kept."""
        at = bisect_left(self._numbers, number)
        if at < len(self._numbers) and self._numbers[at] == number:
            return self._sent[at], self._times_ns[at]
        return None

    def of_flow(self, flow: int, after: int) -> Iterator[tuple[int, int, int]]:
        """The arrivals of a flow after an event: (number, instant, number of the sending)."""
        for at in _places(self._flows, flow, bisect_right(self._numbers, max(flow, after))):
            yield self._numbers[at], self._times_ns[at], self._sent[at]

    def of(self, sent: int) -> tuple[int, int] | None:
        """The arrival of the message that was sent by event `sent`: (number, instant)."""
        at = next(_places(self._sent, sent, bisect_right(self._numbers, sent)), None)
        return None if at is None else (self._numbers[at], self._times_ns[at])


def _places(column: array[int], value: int, at: int) -> Iterator[int]:
    """The indexes of a value in a column, from `at` on."""
    while at < len(column):
        # A search in the lowest bytes is ten times as fast as `column.index`.
        lowest, found = column[at : at + SEARCHED].tobytes()[LOWEST_BYTE :: column.itemsize], -1
        while (found := lowest.find(value & 0xFF, found + 1)) >= 0:
            if column[at + found] == value:
                yield at + found
        at += len(lowest)


def received(number: int, time_ns: int, sent: MessageSent) -> MessageReceived:
    """Makes the event of an arrival again."""
    return MessageReceived(
        id=number, time_ns=time_ns, flow=sent.flow, parent=sent.id, source=sent.target, message=sent.message
    )
