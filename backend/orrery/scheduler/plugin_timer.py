"""Measures how long each plugin takes at each extension point, with a given clock.

Only ``orrery explain`` and the benchmarks have one: virtual time does not pass while a plugin runs, and a simulation
must not read real time.
"""

from __future__ import annotations

from collections.abc import Callable

from orrery.scheduler.decision import Timing


class PluginTimer:
    """Adds up nanoseconds and calls by (point, plugin)."""

    def __init__(self, clock: Callable[[], int]) -> None:
        self._clock = clock
        self._spent: dict[tuple[str, str], list[int]] = {}

    def run[**P, T](self, point: str, plugin: str, call: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> T:
        """Calls ``call`` and measures it."""
        return self.wrapped(point, plugin, call)(*args, **kwargs)

    def wrapped[**P, T](self, point: str, plugin: str, call: Callable[P, T]) -> Callable[P, T]:
        """``call``, measured each time it is called."""
        clock, spent = self._clock, self._spent.setdefault((point, plugin), [0, 0])

        def timed(*args: P.args, **kwargs: P.kwargs) -> T:
            began = clock()
            try:
                return call(*args, **kwargs)
            finally:
                spent[0] += clock() - began
                spent[1] += 1

        return timed

    def note(self, point: str, plugin: str, ns: int, calls: int = 1) -> None:
        """Adds a time that was measured elsewhere."""
        spent = self._spent.setdefault((point, plugin), [0, 0])
        spent[0] += ns
        spent[1] += calls

    @property
    def timings(self) -> tuple[Timing, ...]:
        """The totals, in the order in which plugins were first called."""
        return tuple(Timing(point, plugin, ns, calls) for (point, plugin), (ns, calls) in self._spent.items())
