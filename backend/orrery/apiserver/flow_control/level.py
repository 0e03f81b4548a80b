"""A priority level: requests take seats, and wait in queues when all are taken.

Shuffle sharding gives each flow a few of the queues. The next request comes from the queue that has received the least
service. Service is measured in seat-nanoseconds: ``_served`` is what every busy queue has received since the start, if
all are treated alike. It is what Kubernetes calls R.
"""

from __future__ import annotations

import hashlib
from collections import deque
from collections.abc import Sequence
from typing import NamedTuple

from orrery.apiserver.flow_control.lending import Demand
from orrery.apiserver.flow_control.retrying import RetryAfter
from orrery.kernel import MILLISECOND, Event, Process

EXPECTED_NS = 3 * MILLISECOND  # how long a request is expected to take; corrected when it ends


def deal(flow: str, queues: int, hand_size: int) -> tuple[int, ...]:
    """The hand of a flow: always the same queues for the same flow."""
    number = int.from_bytes(hashlib.sha256(flow.encode()).digest()[:8], "little")
    hand: list[int] = []
    for left in range(queues, queues - hand_size, -1):
        number, card = divmod(number, left)
        for earlier in sorted(hand):
            card += card >= earlier
        hand.append(card)
    return tuple(hand)


class Ticket:
    """A request in a level. ``begun``: set when it gets its seats; None: it got them at once."""

    __slots__ = (
        "arrived_ns", "begun", "hand", "level", "lingers_ns", "queue", "schema", "seats", "served", "started_ns",
    )

    def __init__(self, level: PriorityLevel, hand: Sequence[int], seats: int, lingers_ns: int, now_ns: int) -> None:
        self.level = level
        self.hand = hand
        self.schema = ""  # the name of its FlowSchema
        self.seats = seats
        self.lingers_ns = lingers_ns  # how long the seats are taken after the answer
        self.arrived_ns = now_ns
        self.started_ns = -1
        self.served = 0  # of the level, when it began to wait
        self.queue: _Queue | None = None
        self.begun: Event | None = None


class _Queue:
    """One queue with requests that wait or are executing. ``next``: its service if its first request begins now."""

    __slots__ = ("executing", "index", "next", "waiting", "work")

    def __init__(self, index: int, served: int) -> None:
        self.index = index
        self.waiting: deque[Ticket] = deque()
        self.work = 0  # of those that wait
        self.executing = 0
        self.next = served


class PriorityLevel:
    """One level of one server. ``limit`` changes when levels lend seats. Without queues, requests beyond the limit
    fail; without a limit (``exempt``), none does. While nothing waits, the queues are not kept up to date."""

    def __init__(self, process: Process, name: str) -> None:
        self._process = process
        self._kernel = process.kernel
        self.name = name
        self.uid = ""
        self.is_exempt = False
        self.nominal = self.least = self.most = self.limit = 0
        self.queues = self.hand_size = self.queue_length = 0
        self.seats_most = 1  # for one request
        self.in_use = self.waiting = self.wanted = self.rejected = 0
        self.abandoned = 0  # requests that left a queue without seats
        self.demand = Demand()
        self.is_measured = False  # whether `demand` is kept up to date
        self.retry_after = RetryAfter()
        self._executing: dict[Ticket, None] = {}
        self._queues: dict[int, _Queue] = {}  # those that are not empty
        self._served = 0
        self._served_ns = 0
        self._arrived = 0
        self._last = -1  # index of the queue that had the last turn

    @property
    def executing(self) -> int:
        """How many requests have seats."""
        return len(self._executing)

    @property
    def tickets(self) -> list[Ticket]:
        """The requests that are executing."""
        return [*self._executing]

    @property
    def active_queues(self) -> int:
        """How many queues have requests that wait or are executing."""
        return len(self._queues)

    # -- requests

    def enter(self, hand: Sequence[int], seats: int, lingers_ns: int = 0) -> Ticket | None:
        """Takes seats, or a place in a queue. None: there is neither."""
        ticket = Ticket(self, hand, seats, lingers_ns, self._kernel.now_ns)
        if self.is_exempt or (not self.waiting and self._fits(seats)):
            self._begin(ticket)
            return ticket
        if not self.queues or not self._enqueue(ticket):
            self.rejected += 1
            return None
        return ticket

    def leave(self, ticket: Ticket) -> None:
        """The request has been answered, or its client has given up."""
        queue = ticket.queue
        if queue is not None:
            self._advance()
        if ticket.started_ns < 0:
            assert queue is not None
            self.abandoned += 1
            if ticket in queue.waiting:
                queue.waiting.remove(ticket)
                self._forget_waiting(queue, ticket)
                self._catch_up(queue)
            self._drop_if_empty(queue)
            return
        del self._executing[ticket]
        if queue is not None:
            queue.next -= ticket.seats * (EXPECTED_NS - (self._kernel.now_ns - ticket.started_ns))
            self._catch_up(queue)
            queue.executing -= 1
            self._drop_if_empty(queue)
        if ticket.lingers_ns:
            self._process.call_later(ticket.lingers_ns, self._free, ticket.seats)
        else:
            self._free(ticket.seats)

    def _free(self, seats: int) -> None:
        self.in_use -= seats
        if self.is_measured:
            self._measure()
        if self.waiting:
            self._serve_waiting()

    def _begin(self, ticket: Ticket) -> None:
        ticket.started_ns = self._kernel.now_ns
        self._executing[ticket] = None
        self.in_use += ticket.seats
        if self.is_measured:
            self._measure()

    def _measure(self) -> None:
        self.demand.set(self.in_use + self.wanted, self._kernel.now_ns)

    def _fits(self, seats: int) -> bool:
        """A request for more seats than the level has must wait until nothing else is executing."""
        return self.in_use + seats <= self.limit or (seats > self.limit and not self._executing)

    def set_limit(self, limit: int) -> None:
        """Gives the level other seats."""
        self._advance()
        self.limit = limit
        self._serve_waiting()

    # -- queues

    def _enqueue(self, ticket: Ticket) -> bool:
        """Puts a request into a queue; False if that is full."""
        self._advance()
        for begun in self._executing:
            if begun.queue is None:
                self._charge(begun, self._choose(begun.hand))
        queue = self._choose(ticket.hand)
        if self.in_use >= self.limit and len(queue.waiting) >= self.queue_length:
            return False
        ticket.queue, ticket.served, ticket.begun = queue, self._served, Event(self._kernel)
        queue.waiting.append(ticket)
        queue.work += ticket.seats * EXPECTED_NS
        self.waiting += 1
        self.wanted += ticket.seats
        self._catch_up(queue)
        if self.is_measured:
            self._measure()
        self._serve_waiting()
        return True

    def _charge(self, ticket: Ticket, queue: _Queue) -> None:
        """A request of this queue is executing."""
        ticket.queue = queue
        queue.executing += 1
        queue.next += ticket.seats * EXPECTED_NS
        self._catch_up(queue)

    def _advance(self) -> None:
        """Adds the service since the last change."""
        now_ns = self._kernel.now_ns
        if self._queues:
            seats = min(self.in_use + self.wanted, self.limit)
            self._served += (now_ns - self._served_ns) * seats // len(self._queues)
        self._served_ns = now_ns

    def _choose(self, hand: Sequence[int]) -> _Queue:
        """The queue of the hand in which the least work waits."""
        size, self._arrived = len(hand), self._arrived + 1
        best: _Queue | None = None
        for turn in range(self._arrived, self._arrived + size):
            index = hand[turn % size]
            queue = self._queues.get(index)
            if queue is None:
                queue = self._queues[index] = _Queue(index, self._served)
                return queue
            if best is None or queue.work < best.work:
                best = queue
            if not best.work:
                return best
        assert best is not None
        return best

    def _serve_waiting(self) -> None:
        """Lets requests begin while there are seats."""
        while self.waiting and self.in_use < self.limit:
            count, after = self.queues, self._last + 1
            queue = min(
                (queue for queue in self._queues.values() if queue.waiting),
                key=lambda queue: (queue.next + queue.waiting[0].seats * EXPECTED_NS, (queue.index - after) % count),
            )
            ticket = queue.waiting[0]
            if not self._fits(ticket.seats):
                return
            queue.waiting.popleft()
            self._forget_waiting(queue, ticket)
            self._last = queue.index
            self._charge(ticket, queue)
            self._begin(ticket)
            assert ticket.begun is not None
            ticket.begun.set()

    def _forget_waiting(self, queue: _Queue, ticket: Ticket) -> None:
        queue.work -= ticket.seats * EXPECTED_NS
        self.waiting -= 1
        self.wanted -= ticket.seats

    def _catch_up(self, queue: _Queue) -> None:
        """A queue gets no credit for the time before its first request arrived."""
        if queue.waiting:
            queue.next = max(queue.next, queue.waiting[0].served)

    def _drop_if_empty(self, queue: _Queue) -> None:
        if not queue.executing and not queue.waiting:
            self._queues.pop(queue.index, None)


class RequestFlow(NamedTuple):
    """Requests that are treated alike: one schema, and mostly one user or namespace."""

    schema: str
    level: PriorityLevel
    hand: tuple[int, ...]
    headers: dict[str, str]
    labels: tuple[str, str]
