"""Coroutines on virtual time: tasks, and what they can wait for.

A coroutine only waits with what is defined here. After waking, every wait checks its condition again, so that an
interruption (a timeout, cancellation or kill) never loses what it waited for. Tasks run in the order in which they
wake.
"""
from __future__ import annotations

import types
from collections import deque
from collections.abc import Callable, Coroutine, Generator
from functools import partial
from types import TracebackType
from typing import TYPE_CHECKING, Any

from orrery.kernel.trace import Cause

if TYPE_CHECKING:
    from orrery.kernel.kernel import Kernel
    from orrery.kernel.process import Process

type Coro[T] = Coroutine[Any, Any, T]


class Cancelled(BaseException):
    """Raised at a task's wait when it is cancelled."""


class TimeoutExpired(Exception):
    """Raised at a wait when the innermost `timeout` around it expires."""


class QueueEmpty(Exception):
    """The queue has no item to return."""


class GroupInterrupted(BaseException):
    """Raised in the body of a task group when a child failed; the group then raises the child's error."""


class Task:
    """A running coroutine. Made by `Kernel.spawn` and `Process.spawn`.

    `token` counts its waits: a wake-up is for one wait, and is ignored once that wait is over. `Kernel.run_until` runs
    tasks.
    """

    __slots__ = ("_finished", "_on_error", "_raise", "cause", "coro", "done", "error", "kernel", "name", "process",
                 "result", "send", "token")

    def __init__(
        self,
        kernel: Kernel,
        coro: Coro[Any],
        name: str,
        process: Process | None,
        on_error: Callable[[Task, BaseException], None],
    ) -> None:
        self.kernel = kernel
        self.coro = coro
        self.name = name
        self.process = process
        self.cause: Cause = kernel.cause
        self.token = 0
        self.done = False
        self.result: Any = None
        self.error: BaseException | None = None
        self._finished: Event | None = None
        self.send: Callable[[None], Any] = coro.send  # runs the coroutine to its next wait
        self._raise: BaseException | None = None
        self._on_error = on_error

    def park(self, wait: Any, token: int) -> None:
        """Begin a wait: for no time, or in a list of waiters. (`Kernel.run_until` handles sleeps itself.)"""
        if wait is None:  # see `drop_result`
            self._finish(None, None)
        elif self.done:
            self._close()
        elif wait.__class__ is int:
            self.kernel.call_soon(self, token)
        else:
            wait.append((self, token))

    def drop_result(self) -> Task:
        """Lets a new task end without an exception, which carries its result but is slow: `send` then returns None."""
        self.send = partial(next, self.coro.__await__())
        return self

    def end(self, end: BaseException) -> None:
        """The coroutine has returned or raised an error. Ctrl-C is not its error, so it stops the simulation."""
        if end.__class__ is not StopIteration:
            if end.__class__ is KeyboardInterrupt:
                raise end
            self._finish(None, end)
        elif not self.done:  # as in `_finish`
            self.done = True
            self.result = end.value
            if self._finished is not None:
                self._finished.set()

    def interrupt(self, error: BaseException) -> None:
        """Raise `error` at the present wait, after everything already due."""
        if not self.done:
            self.token += 1
            self._raise = error
            self.send = self._throw
            self.kernel.call_soon(self, self.token)

    def _throw(self, _: None) -> Any:
        error, self._raise = self._raise, None
        self.send = self.coro.send
        assert error is not None
        return self.coro.throw(error)

    def cancel(self) -> None:
        """Raise Cancelled at the task's wait. A task that has not started never starts."""
        if self.token:
            self.interrupt(Cancelled())
        else:
            self.kill()

    def kill(self) -> None:
        """End the task now: `finally` blocks run, but cannot wait."""
        if self.done:
            return
        self.done = True
        self.token += 1
        if not (getattr(self.coro, "cr_running", False) or getattr(self.coro, "gi_running", False)):
            self._close()  # else `park` closes it when it next waits
        if self._finished is not None:
            self._finished.set()

    @property
    def finished(self) -> Event:
        """Set when the task has ended."""
        if self._finished is None:
            self._finished = Event(self.kernel)
            if self.done:
                self._finished.set()
        return self._finished

    async def join(self) -> Any:
        """Wait for the end; returns the result or raises the task's error."""
        await self.finished.wait()
        if self.error is not None:
            raise self.error
        return self.result

    def _finish(self, result: Any, error: BaseException | None) -> None:
        if self.done:  # killed while it ran
            return
        self.done = True
        self.result = result
        if error is not None and not isinstance(error, Cancelled):
            self.error = error
        if self._finished is not None:
            self._finished.set()
        if self.error is not None:
            self._on_error(self, self.error)

    def _close(self) -> None:
        try:
            self.coro.close()
        except RuntimeError:
            pass  # it tried to wait while being closed


def fail(task: Task, error: BaseException) -> None:
    """What an uncaught error does: it ends the task's process or, without one, the simulation."""
    if task.process is None:
        raise error
    task.process.crash_by_bug(error, task.name)


Waiter = tuple[Task, int]
Due = Task | Callable[[Any], object]  # a task with the token of its wait, or a callback with its argument
CalendarEntry = tuple[int, Due, Any]  # time, and what is due


@types.coroutine
def sleep(duration_ns: int) -> Generator[int]:
    """Wait for a duration of virtual time; 0 lets everything else that is due run first."""
    yield duration_ns


# The waits below are generators that yield their list of waiters to `Kernel.run_until` directly: a coroutine in between
# would cost two more steps for each wait.


def _without_current(kernel: Kernel, waiters: list[Waiter]) -> list[Waiter]:
    task = kernel.current
    return [waiter for waiter in waiters if task is None or waiter[0] is not task]


class Event:
    """A flag that tasks can wait for."""

    __slots__ = ("_is_set", "_kernel", "_waiters")

    def __init__(self, kernel: Kernel) -> None:
        self._kernel = kernel
        self._is_set = False
        self._waiters: list[Waiter] = []

    def set(self) -> None:
        if not self._is_set:
            self._is_set = True
            if self._waiters:
                self._kernel.ready.extend(self._waiters)
                self._waiters = []

    def clear(self) -> None:
        self._is_set = False

    def is_set(self) -> bool:
        return self._is_set

    @types.coroutine
    def wait(self) -> Generator[Any]:
        try:
            while not self._is_set:
                yield self._waiters
        except BaseException:
            self._waiters = _without_current(self._kernel, self._waiters)
            raise


class Queue[T]:
    """An unbounded FIFO queue; every item keeps the cause under which it was put."""

    __slots__ = ("_items", "_kernel", "_waiters")

    def __init__(self, kernel: Kernel) -> None:
        self._kernel = kernel
        self._items: deque[tuple[T, Cause]] = deque()
        self._waiters: list[Waiter] = []

    def __len__(self) -> int:
        return len(self._items)

    def put(self, item: T) -> None:
        self._items.append((item, self._kernel.cause))
        self._wake_one()

    def get_nowait(self) -> T:
        """The oldest item; the caller continues under the item's cause."""
        if not self._items:
            raise QueueEmpty
        item, self._kernel.cause = self._items.popleft()
        return item

    @types.coroutine
    def get(self) -> Generator[Any, None, T]:
        """Wait for an item; the caller continues under the item's cause."""
        try:
            while not self._items:
                yield self._waiters
        except BaseException:
            self._waiters = _without_current(self._kernel, self._waiters)
            if self._items:  # woken for an item and interrupted: wake another waiter
                self._wake_one()
            raise
        item, self._kernel.cause = self._items.popleft()
        return item

    def _wake_one(self) -> None:
        # An interrupted waiter leaves an outdated entry. Waking all waiters, of which one gets the item, handles this
        # simply.
        if self._waiters:
            self._kernel.ready.extend(self._waiters)
            self._waiters = []


class timeout:
    """`with timeout(kernel, ns):` raises TimeoutExpired at the wait in its body when the time is up."""

    __slots__ = ("_kernel", "_task", "due_ns", "duration_ns", "expired", "over")

    def __init__(self, kernel: Kernel, duration_ns: int) -> None:
        self._kernel = kernel
        self._task: Task | None = None
        self.duration_ns = duration_ns
        self.due_ns = 0
        self.expired = False
        self.over = False

    def __enter__(self) -> timeout:
        kernel, duration_ns = self._kernel, self.duration_ns
        if kernel.current is None:
            raise RuntimeError("timeout is for tasks")
        self._task = kernel.current
        self.due_ns = kernel.now_ns + duration_ns
        self.over = False
        queue = kernel.timeouts.queues.get(duration_ns)
        if queue is None:
            queue = kernel.timeouts.add(duration_ns)
        else:
            while queue and queue[0].over:
                queue.popleft()
        queue.append(self)
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, tb: TracebackType | None) -> None:
        self.over = True
        self._task = None

    def expire(self) -> None:
        """Marks the deadline as passed and interrupts the waiting task."""
        self.expired = self.over = True
        if self._task is not None:
            self._task.interrupt(TimeoutExpired("context deadline exceeded"))


class Timeouts:
    """All running timeouts. Most end early, with the call that they guard.

    Timeouts of the same duration expire in the order in which they began: each duration has a queue, and only its first
    timeout is in the calendar.
    """

    __slots__ = ("_kernel", "queues")

    def __init__(self, kernel: Kernel) -> None:
        self._kernel = kernel
        self.queues: dict[int, deque[timeout]] = {}

    def add(self, duration_ns: int) -> deque[timeout]:
        """Begins a queue; its first timeout has just begun."""
        queue = self.queues[duration_ns] = deque()
        self._kernel.push(duration_ns, self._due, duration_ns)
        return queue

    def _due(self, duration_ns: int) -> None:
        queue, now_ns = self.queues[duration_ns], self._kernel.now_ns
        while queue and (queue[0].over or queue[0].due_ns <= now_ns):
            head = queue.popleft()
            if not head.over:
                head.expire()
        if queue:
            self._kernel.push(queue[0].due_ns - now_ns, self._due, duration_ns)
        else:
            del self.queues[duration_ns]


class TaskGroup:
    """`async with TaskGroup(kernel) as group:` waits for its children in the order in which they were spawned.

    The first child that fails cancels the others, and the block raises its error.
    """

    __slots__ = ("_children", "_error", "_kernel", "_parent")

    def __init__(self, kernel: Kernel) -> None:
        self._kernel = kernel
        self._children: list[Task] = []
        self._error: BaseException | None = None

    def spawn(self, coro: Coro[Any], *, name: str) -> Task:
        task = self._kernel.start_task(coro, name, self._parent.process, self._child_failed)
        self._children.append(task)
        return task

    async def __aenter__(self) -> TaskGroup:
        task = self._kernel.current
        if task is None:
            raise RuntimeError("a task group is for tasks")
        self._parent: Task = task
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, tb: TracebackType | None
    ) -> bool:
        if error is not None:
            self.cancel()
        try:
            for child in self._children:
                await child.finished.wait()
        except GroupInterrupted:
            for child in self._children:
                await child.finished.wait()
        except BaseException:
            self.cancel()
            raise
        if self._error is not None:
            raise self._error
        return False

    def cancel(self) -> None:
        for child in self._children:
            if not child.done:
                child.cancel()

    def _child_failed(self, child: Task, error: BaseException) -> None:
        if self._error is None:
            self._error = error
            self.cancel()
            self._parent.interrupt(GroupInterrupted())
