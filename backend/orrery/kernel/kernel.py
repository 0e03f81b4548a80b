"""Virtual time: a queue of what is due now, and a calendar of later callbacks.

What is due at the same time runs in the order in which it was scheduled. Nothing else affects the order.
"""
from __future__ import annotations

import sys
from bisect import insort
from collections import deque
from collections.abc import Callable
from heapq import heappop, heappush
from operator import itemgetter
from typing import TYPE_CHECKING, Any

from orrery.kernel.choices import Choices
from orrery.kernel.parking import Parking
from orrery.kernel.randomness import RandomStream
from orrery.kernel.tasks import CalendarEntry, Coro, Due, Task, Timeouts, fail
from orrery.kernel.trace import NO_CAUSE, Cause, Trace

if TYPE_CHECKING:
    from orrery.kernel.disk import DiskProfile
    from orrery.kernel.host import Host
    from orrery.kernel.process import Process

DEFAULT_EPOCH_S = 1_767_225_600  # 2026-01-01T00:00:00Z

# More callbacks at one instant mean an endless loop that never waits.
INSTANT_BOUND = 200_000

# The calendar is divided into slots of 2^17 ns, an eighth of a millisecond: about the latency of a message.
_SLOT_BITS = 17
_TIME = itemgetter(0)  # of an entry
_NEVER_NS = 1 << 100
_NOTHING: CalendarEntry = (_NEVER_NS, print, None)  # marks the end of the current slot


class Spinning(Exception):
    """A component ran endlessly without waiting."""


class Timer:
    """A callback at a time. It runs under the cause that was current when it was set, and not at all if the incarnation
    of the process that set it has ended."""

    __slots__ = ("_args", "_callback", "_cause", "_incarnation", "_kernel", "_process", "active", "time_ns")

    def __init__(
        self, kernel: Kernel, time_ns: int, callback: Callable[..., object], args: tuple[Any, ...],
        process: Process | None,
    ) -> None:
        self._kernel = kernel
        self._callback = callback
        self._args = args
        self._cause = kernel.cause
        self._process = process
        self._incarnation = process.incarnation if process is not None else 0
        self.time_ns = time_ns
        self.active = True

    def cancel(self) -> None:
        """Cancel the callback and release its references: most timers guard a call that is answered long before."""
        self.active = False
        self._callback = _nothing
        self._args = ()
        self._process = None

    def fire(self, _: object) -> None:
        if not self.active:
            return
        process = self._process
        if process is not None and process.frozen is not None:
            process.frozen.append((self.fire, None))
            return
        self.active = False
        self._kernel.cause = self._cause
        if process is None:
            self._callback(*self._args)
        elif process.incarnation == self._incarnation and process.alive:
            process.guard(self._callback, *self._args)


class Kernel:
    """A simulated world: its clock, hosts, network and trace.

    `epoch_s` is the date of virtual time zero, in unix seconds. `steps` counts the callbacks run so far, which gives
    each input an exact position in the run. `outside_ahead_ns`: how far the clock of people and real clients was ahead
    of the run's when an input last said so.
    """

    def __init__(self, seed: int, *, epoch_s: int = DEFAULT_EPOCH_S) -> None:
        from orrery.kernel.fault_causes import FaultCauses
        from orrery.kernel.faults import FaultInjector
        from orrery.kernel.inbox import Inbox
        from orrery.kernel.network import Network

        self.seed = seed
        self.epoch_s = epoch_s
        self.outside_ahead_ns = 0
        self.now_ns = 0
        self.steps = 0
        self.cause: Cause = NO_CAUSE
        self.current: Task | None = None  # the task that is running, or ran last
        self.ready: deque[tuple[Due, Any]] = deque()  # what is due now; `tasks` adds waiters directly
        # The calendar: the entries of later slots, in the order of scheduling; a heap of the slots' numbers; and the
        # current slot, sorted, of which the first `_index` entries have run. Sorting a whole slot at once is cheaper
        # than keeping all entries in one heap.
        self._slots: dict[int, list[CalendarEntry]] = {}
        self._numbers: list[int] = []
        self._near: list[CalendarEntry] = [_NOTHING]
        self._index = 0
        self._number = -1
        self._stopping = False
        self._streams: dict[str, RandomStream] = {}
        self.timeouts = Timeouts(self)
        self.parking = Parking(self)
        self.trace = Trace(self)
        self.fault_causes = FaultCauses(self)
        self.hosts: dict[str, Host] = {}
        self.network: Network = Network(self)
        self.faults: FaultInjector = FaultInjector(self)
        self.inbox: Inbox = Inbox(self)
        self.choices = Choices(lambda: self.now_ns)

    # -- what runs when

    def push(self, delay_ns: int, callback: Callable[[Any], object], argument: Any) -> None:
        """Run callback(argument) after a delay. The basic form: it keeps no cause and cannot be cancelled."""
        if delay_ns <= 0:
            self.ready.append((callback, argument))
        else:
            at_ns = self.now_ns + delay_ns
            number = at_ns >> _SLOT_BITS
            if number in self._slots:
                self._slots[number].append((at_ns, callback, argument))
            elif number > self._number:  # as in `_enter`
                self._slots[number] = [(at_ns, callback, argument)]
                heappush(self._numbers, number)
            else:
                insort(self._near, (at_ns, callback, argument), key=_TIME)

    def call_soon(self, due: Due, argument: Any = None) -> None:
        """Run callback(argument), or continue a task's wait, at the present time, after everything already due. The
        basic form."""
        self.ready.append((due, argument))

    def call_at(
        self, time_ns: int, callback: Callable[..., object], *args: Any, process: Process | None = None
    ) -> Timer:
        """Run callback(*args) at a time, under the present cause."""
        timer = Timer(self, time_ns, callback, args, process)
        self.push(time_ns - self.now_ns, timer.fire, None)
        return timer

    def spawn(self, coro: Coro[Any], *, name: str, process: Process | None = None) -> Task:
        """Start a coroutine under the present cause. An uncaught error ends its process or, without a process, the
        simulation."""
        return self.start_task(coro, name, process, fail)

    def start_task(
        self, coro: Coro[Any], name: str, process: Process | None, on_error: Callable[[Task, BaseException], None]
    ) -> Task:
        task = Task(self, coro, name, process, on_error)
        if process is not None:
            process.adopt(task)
        self.ready.append((task, 0))
        return task

    # -- running

    @property
    def was_stopped(self) -> bool:
        """Whether the last call of `run_until` has ended because of `stop`."""
        return self._stopping

    def run_until(self, time_ns: int, *, max_steps: int | None = None) -> None:
        """Run everything due up to and including a time, and set the clock to it.

        Returns early, between two callbacks, after `stop()` or when `steps` has reached `max_steps`; the clock then
        shows the time reached.

        These are the most frequently executed lines of the simulator: every callback and every resumption of a task
        passes here. Therefore state is kept in local names, and the most common wait, a sleep, repeats the code of
        `push`.
        """
        ready, near, index = self.ready, self._near, self._index
        slot_of, numbers, last_number = self._slots.get, self._numbers, time_ns >> _SLOT_BITS
        now = self.now_ns
        begun = steps = self.steps
        last = sys.maxsize if max_steps is None else max(max_steps, begun)
        bound, bound_ns = begun + INSTANT_BOUND, now
        self._stopping = False
        hooks = sys.get_asyncgen_hooks()  # asyncio's would end simulated generators outside of the steps
        sys.set_asyncgen_hooks(None, None)
        try:
            for steps in range(begun + 1, last + 1):
                top = near[index]
                if top[0] == now:  # due at the same time as what ran before, but scheduled earlier than the ready queue
                    index += 1
                    _, due, argument = top
                elif ready:
                    due, argument = ready.popleft()
                    if steps > bound:
                        if bound_ns == now:
                            self._end_spin(due)
                        bound, bound_ns = steps + INSTANT_BOUND, now
                else:
                    if top is _NOTHING and numbers and numbers[0] <= last_number:  # the next slot becomes current
                        self._number = number = heappop(numbers)
                        self._near = near = self._slots.pop(number)
                        if len(near) > 1:
                            near.sort(key=_TIME)
                        near.append(_NOTHING)
                        top, index = near[0], 0
                    if top[0] > time_ns:
                        steps -= 1
                        self.now_ns = max(now, time_ns)
                        return
                    index += 1
                    now, due, argument = top
                    self.now_ns = now

                if type(due) is not Task:
                    due(argument)  # type: ignore[operator]
                elif due.token == argument:
                    process = due.process
                    if process is None or process.frozen is None:
                        self.current = due
                        self.cause = due.cause
                        due.token = token = argument + 1
                        send = due.send
                        try:
                            wait = send(None)
                        except BaseException as end:
                            due.end(end)
                        else:
                            due.cause = self.cause
                            if wait.__class__ is int and wait > 0 and not due.done:
                                at_ns = now + wait
                                slot = slot_of(at_ns >> _SLOT_BITS)
                                if slot is not None:
                                    slot.append((at_ns, due, token))
                                else:
                                    self._enter((at_ns, due, token))
                            elif wait.__class__ is list and not due.done:  # as in `park`
                                wait.append((due, token))
                            else:
                                due.park(wait, token)
                    else:
                        process.frozen.append((due, argument))
                if self._stopping:
                    return
        finally:
            self.steps, self._index = steps, index
            sys.set_asyncgen_hooks(*hooks)

    def _enter(self, entry: CalendarEntry) -> None:
        """Add an entry to the current slot, or to a later one that is still empty."""
        number = entry[0] >> _SLOT_BITS
        if number > self._number:
            self._slots[number] = [entry]
            heappush(self._numbers, number)
        else:
            insort(self._near, entry, key=_TIME)

    def run_for(self, duration_ns: int) -> None:
        self.run_until(self.now_ns + duration_ns)

    def run(self, coro: Coro[Any], *, limit_ns: int = 3_600_000_000_000) -> Any:
        """Run a coroutine to its end, and the simulation with it; returns its result or raises its error (for tests and
        tools). At most `limit_ns` of virtual time."""
        async def work() -> Any:
            try:
                return await coro
            finally:
                self.stop()

        task = self.start_task(work(), "run", None, _ignore)
        end_ns = self.now_ns + limit_ns
        while not task.done:
            next_ns = self.next_time_ns()
            if next_ns is None or next_ns > end_ns:
                task.kill()
                raise TimeoutError(f"still waiting after {limit_ns / 1e9:g} virtual seconds")
            self.run_until(end_ns)
        self.run_until(self.now_ns)  # everything else that is due now
        if task.error is not None:
            raise task.error
        return task.result

    def stop(self) -> None:
        """Makes `run_until` return after the present callback."""
        self._stopping = True

    def next_time_ns(self) -> int | None:
        """When something is due next; None: never."""
        if self.ready:
            return self.now_ns
        next_ns = self._near[self._index][0]
        if next_ns < _NEVER_NS:
            return next_ns
        return min(map(_TIME, self._slots[self._numbers[0]])) if self._numbers else None

    def is_due_before(self, time_ns: int) -> bool:
        """Whether something is due before that time."""
        next_ns = self.next_time_ns()
        return next_ns is not None and next_ns < time_ns

    # -- the world

    def stream(self, name: str) -> RandomStream:
        """The random stream of that name."""
        stream = self._streams.get(name)
        if stream is None:
            stream = self._streams[name] = RandomStream(self.seed, name)
        return stream

    def restart_stream(self, name: str) -> None:
        """Makes what that stream draws next independent of how much it has drawn."""
        self.stream(name).bits = RandomStream(self.seed, f"{name}/again").bits

    def add_host(self, name: str, *, ip: str, role: str = "", disk: DiskProfile | None = None) -> Host:
        from orrery.kernel.host import Host

        if name in self.hosts:
            raise ValueError(f"there is a host named {name} already")
        host = Host(self, name, ip=ip, role=role, disk=disk)
        self.hosts[name] = host
        return host

    def process(self, component: str) -> Process:
        """The process with an id such as "cp-1/etcd"."""
        found = self.find_process(component)
        if found is None:
            raise KeyError(f"no process {component!r}")
        return found

    def find_process(self, component: str) -> Process | None:
        host, _, name = component.partition("/")
        return self.hosts[host].processes.get(name) if host in self.hosts else None

    def _end_spin(self, due: Due) -> None:
        owner = due if isinstance(due, Task) else getattr(due, "__self__", None)
        process = getattr(owner, "process", None)
        error = Spinning(f"more than {INSTANT_BOUND} steps within one instant, at {self.now_ns} ns")
        if process is None:
            raise error
        process.crash_by_bug(error)


def _nothing() -> None:
    return None


def _ignore(task: Task, error: BaseException) -> None:
    return None
