"""Holds back applying and reading while the database is defragmented."""

from collections.abc import Callable

from orrery.kernel import Cause, Event, Kernel


class ApplyGate:
    def __init__(self, kernel: Kernel) -> None:
        self.held: list[tuple[Callable[[], None], Cause]] | None = None  # what waits; None while the gate is open
        self._kernel = kernel
        self._free = Event(kernel)
        self._free.set()

    def pause(self) -> None:
        """Stop applying until `resume`; entries that arrive meanwhile wait."""
        if self.held is None:
            self.held = []
            self._free.clear()

    def resume(self) -> None:
        held, self.held = self.held, None
        self._free.set()
        cause = self._kernel.cause
        for apply, then in held or ():
            self._kernel.cause = then
            apply()
        self._kernel.cause = cause

    async def free(self) -> None:
        """Wait until nothing is held back."""
        if self.held is not None:
            await self._free.wait()
