"""Work that waits: for an answer from the cluster, or for wall time to pass.

The program around a run calls `WallTimers.run_due` now and then; nothing here blocks. A coroutine may await a
`Promise`; `start` runs it.
"""

import heapq
from collections.abc import Awaitable, Callable, Coroutine, Generator
from itertools import count
from typing import Any


class Promise[T]:
    """A value that comes later. Only the first value or error counts."""

    def __init__(self) -> None:
        self.done = False
        self._value: T
        self._error: BaseException | None = None
        self._callbacks: list[Callable[[], object]] = []

    def resolve(self, value: T) -> None:
        if not self.done:
            self._value = value
            self._end()

    def fail(self, error: BaseException) -> None:
        if not self.done:
            self._error = error
            self._end()

    def result(self) -> T:
        """The value, once it is there. Raises the error if there is one."""
        if self._error is not None:
            raise self._error
        return self._value

    def when_done(self, callback: Callable[[], object]) -> None:
        """Calls back once, at once if the value is already there."""
        if self.done:
            callback()
        else:
            self._callbacks.append(callback)

    def __await__(self) -> Generator[Promise[T], None, T]:
        if not self.done:
            yield self
        return self.result()

    def _end(self) -> None:
        self.done = True
        callbacks, self._callbacks = self._callbacks, []
        for callback in callbacks:
            callback()


class Work[T](Promise[T]):
    """A coroutine that runs, and its result."""

    def __init__(self, coroutine: Coroutine[Promise[Any], None, T]) -> None:
        super().__init__()
        self._coroutine = coroutine
        self._proceed()

    def cancel(self) -> None:
        """Ends the coroutine where it waits; its `finally` blocks run."""
        if not self.done:
            self._coroutine.close()
            self.fail(WorkCancelled())

    def then(self, take: Callable[[T], object]) -> None:
        """Passes the result on, or raises what went wrong. Being cancelled is no error."""
        self.when_done(lambda: isinstance(self._error, WorkCancelled) or take(self.result()))

    def _proceed(self) -> None:
        if self.done:
            return
        try:
            waits_for = self._coroutine.send(None)
        except StopIteration as end:
            self.resolve(end.value)
        except Exception as error:
            self.fail(error)
        else:
            waits_for.when_done(self._proceed)


class WorkCancelled(Exception):
    """The work was cancelled before it had a result."""


class WallTimer:
    """A callback at an instant of wall time."""

    __slots__ = ("callback",)

    def __init__(self, callback: Callable[[], object]) -> None:
        self.callback: Callable[[], object] | None = callback

    def cancel(self) -> None:
        self.callback = None


class WallTimers:
    """Callbacks at instants of wall time. `clock` gives monotonic seconds."""

    def __init__(self, clock: Callable[[], float]) -> None:
        self.clock = clock
        self._timers: list[tuple[float, int, WallTimer]] = []
        self._count = count()

    def call_later(self, delay_s: float, callback: Callable[[], object]) -> WallTimer:
        timer = WallTimer(callback)
        heapq.heappush(self._timers, (self.clock() + delay_s, next(self._count), timer))
        return timer

    def next_s(self) -> float | None:
        """Seconds until the next callback; None if there is none."""
        while self._timers and self._timers[0][2].callback is None:
            heapq.heappop(self._timers)
        return max(0.0, self._timers[0][0] - self.clock()) if self._timers else None

    def run_due(self) -> None:
        """Calls back what is due."""
        now_s = self.clock()
        while self._timers and self._timers[0][0] <= now_s:
            callback = heapq.heappop(self._timers)[2].callback
            if callback is not None:
                callback()

    def sleep(self, delay_s: float) -> Promise[None]:
        promise: Promise[None] = Promise()
        self.call_later(delay_s, lambda: promise.resolve(None))
        return promise

    async def within[T](self, limit_s: float, waits_for: Awaitable[T], otherwise: T) -> T:
        """The result of a promise or coroutine; `otherwise` if it takes too long, and then it is cancelled."""
        work = Work(_result_of(waits_for))
        either: Promise[None] = Promise()
        work.when_done(lambda: either.resolve(None))
        timer = self.call_later(limit_s, lambda: either.resolve(None))
        try:
            await either
            return work.result() if work.done else otherwise
        finally:
            timer.cancel()
            work.cancel()


async def _result_of[T](waits_for: Awaitable[T]) -> T:
    return await waits_for
