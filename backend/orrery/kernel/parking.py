"""Lets periodic work wait while repeating it would change nothing: probes that succeed, heartbeats, Leases. A run
that parks also writes no audit log, and of Events only warnings.

This is off in a usual run. It is valid only with one control plane, where hosts fail by losing power, and nothing
hangs or is cut off.
"""
from __future__ import annotations

from typing import TYPE_CHECKING

from orrery.kernel.tasks import Event, sleep
from orrery.kernel.units import SECOND

if TYPE_CHECKING:
    from orrery.kernel.kernel import Kernel
    from orrery.kernel.process import Process

AWAKE_NS = 30 * SECOND  # after a change, until its effects have reached every part


class Parking:
    """`keeps_leases`: nothing can refuse the renewal of a Lease, so a process that runs counts as renewing it.
    `has_traffic` False: no Pod ever opens a connection."""

    def __init__(self, kernel: Kernel) -> None:
        self.is_on = False
        self.keeps_leases = False
        self.has_traffic = True
        self._kernel = kernel
        self._change = Event(kernel)
        self._changed_ns = 0
        self._holders: dict[str, None] = {}

    async def pause(self, period_ns: int) -> None:
        """Waits between two rounds of work that only people read, or that only a hang or a lack of memory or disk
        space could change."""
        await (Event(self._kernel).wait() if self.is_on else sleep(period_ns))

    async def until_traffic(self) -> None:
        """For a daemon that only prepares the network. Returns at once, or never."""
        if not self.has_traffic:
            await Event(self._kernel).wait()

    async def hold_lease(self, process: Process) -> None:
        """Returns at once, unless the process may keep its Lease without renewing it."""
        if not self.keeps_leases or not process.supervised:  # a program in a Pod may have rivals
            return
        self._holders[process.id] = None
        try:
            await Event(self._kernel).wait()
        finally:
            del self._holders[process.id]

    def holds_lease(self, component: str) -> bool:
        return component in self._holders

    def note_change(self) -> None:
        """Something has happened that may change the answer of a server."""
        self._changed_ns = self._kernel.now_ns
        self._change.set()
        self._change = Event(self._kernel)

    async def until_change(self) -> None:
        """Returns at once if there was a change a short time ago."""
        if self.is_on and self._kernel.now_ns - self._changed_ns > AWAKE_NS:
            await self._change.wait()
