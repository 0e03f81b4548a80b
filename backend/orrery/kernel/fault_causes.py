"""Finds the fault that caused a missing answer.

No message causes a timeout. The process that notices one asks here what is wrong between it and the process that does
not answer, and continues with that fault as the cause: a host lost power, a process hangs, a link is cut. If that
process is fine but waits for another one, the search continues there.

The result only appears as a cause in the trace: no component sees it, and nothing that happens depends on it.
"""
from __future__ import annotations

from collections import deque
from collections.abc import Iterator
from typing import TYPE_CHECKING

from orrery.kernel.connection import End
from orrery.kernel.events import Message
from orrery.kernel.process import Process
from orrery.kernel.trace import Cause
from orrery.kernel.units import SECOND

if TYPE_CHECKING:
    from orrery.kernel.host import Host
    from orrery.kernel.kernel import Kernel


RECENT_NS = 30 * SECOND  # after a restart, for how long missed messages are attributed to it


class FaultCauses:
    """The present faults, each with the trace event that caused it."""

    def __init__(self, kernel: Kernel) -> None:
        self._kernel = kernel
        self._events: dict[str, int] = {}

    def note(self, thing: str, event: int) -> None:
        """Record that something is faulty since that event, or fine again (0). `thing` is a host, a process, a link
        "a|b", the disk of a host, "disk a", the "program uid/container" of a Pod, or the
        "settings a/b" of a process."""
        if event:
            self._events[thing] = event
        else:
            self._events.pop(thing, None)

    def of(self, *things: str) -> int:
        """The event behind the first of these that is faulty; 0: none is."""
        return next((self._events[thing] for thing in things if thing in self._events), 0)

    def between(self, a: Host, b: Host) -> int:
        """Why nothing arrives from one host at another."""
        return self.of(b.name, _pair(a, b))

    def attribute_to(self, event: int) -> None:
        """Make that event, if there is one, the cause of what happens next, in the same flow."""
        if event:
            self._kernel.cause = Cause(self._kernel.cause.flow, event)

    def message_lost(self, message: Message, event: int = 0) -> None:
        """What happens to a message belongs to its flow, and is caused by the fault on its way."""
        self._kernel.cause = message.cause
        if event:
            self.attribute_to(event)
        elif self._events:
            source, target = (end.partition("/")[0] for end in (message.source, message.target))
            pair = f"{min(source, target)}|{max(source, target)}"
            self.attribute_to(self.of(target, message.target, pair, source, message.source))

    def no_message_from(self, end: End) -> None:
        """The other side of a connection sends nothing."""
        self.attribute_to(self._search(deque([(end.process.host, end)])))

    def no_answer_for(self, process: Process, of: str = "") -> None:
        """A process gets no answer from another ("cp-1/etcd"), or from any that it needs."""
        other = self._kernel.find_process(of)
        if other is None:
            self.attribute_to(self._search(deque(self._needs(process)), process))
        else:
            self.attribute_to(self._search(deque([(process.host, other)])))

    def _search(self, places: deque[Place], *known: Process) -> int:
        """Search the processes that do not answer, then those that they wait for, nearest first."""
        seen = dict.fromkeys(known)
        while places:
            host, place = places.popleft()
            process = place.peer.process if isinstance(place, End) else place
            if found := self.of(process.host.name, process.id, _pair(host, process.host)):
                return found
            # a proxy: continue with its connection to the server
            if isinstance(place, End) and place.peer.onward is not None:
                places.append((process.host, place.peer.onward))
            elif process not in seen:
                seen[process] = None
                ills = (f"disk {process.host.name}", f"settings {process.id}")
                if process.group is not None and (found := self.of(*ills)):
                    return found
                places.extend(self._needs(process))
        return next((event for process in seen if (event := self._past(process) or self._cut_off(process.host))), 0)

    def _needs(self, process: Process) -> Iterator[Place]:
        """What a process waits for: the processes that it has called, and the other members of its group."""
        asks = [end for end in process.ends.values() if end.awaits is not None]
        waits = [end for end in asks if end.awaits is not None and end.awaits()]
        yield from ((process.host, end) for end in waits)
        for name in process.group() if process.group is not None else ():
            other = self._kernel.find_process(name)
            if other is not None and other is not process:
                yield process.host, other
        yield from ((process.host, end) for end in asks if end not in waits)  # a stream without messages

    def _past(self, process: Process) -> int:
        """A recent problem of the process: it could not connect, or was restarted."""
        recent = process.incarnation > 1 and process.started_ns > self._kernel.now_ns - RECENT_NS
        return process.shut_out or (process.started if recent else 0)

    def _cut_off(self, host: Host) -> int:
        """A faulty link of a host, for a process that could not even connect."""
        return next((event for thing, event in self._events.items() if host.name in thing.split("|")), 0)


Place = tuple["Host", End | Process]
"""A process or connection that should answer, and the host that waits for it."""


def _pair(a: Host, b: Host) -> str:
    return f"{min(a.name, b.name)}|{max(a.name, b.name)}"
