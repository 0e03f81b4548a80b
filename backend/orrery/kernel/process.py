"""A simulated operating-system process with a supervisor.

It runs coroutines and timers, which end with it, and reaches other processes only over the network. A bug (an uncaught
exception) ends the process visibly, and its supervisor restarts it after a back-off.
"""
from __future__ import annotations

import traceback
import types
from collections import deque
from collections.abc import Awaitable, Callable, Generator, Iterable
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from orrery.kernel.datagrams import DatagramSender
from orrery.kernel.events import Message, ProcessExited, ProcessHung, ProcessResumed, ProcessStarted
from orrery.kernel.localized import localized
from orrery.kernel.tasks import Coro, Due, Event, Queue, Task, TaskGroup, fail, timeout
from orrery.kernel.trace import Cause, LogLine, TraceEvent
from orrery.kernel.units import MINUTE, SECOND

if TYPE_CHECKING:
    from orrery.kernel.connection import Certificate, End
    from orrery.kernel.disk import Disk
    from orrery.kernel.host import Host
    from orrery.kernel.kernel import Timer
    from orrery.kernel.network import Address
    from orrery.kernel.randomness import RandomStream
    from orrery.kernel.rpc import Call, Channel

BACKOFF_FIRST_NS = 1 * SECOND
MAX_BACKOFF_NS = 60 * SECOND
BACKOFF_FORGOTTEN_NS = 10 * MINUTE

MAX_OUTPUT = 2_000  # lines of output that are kept

EXITED = localized("exited")

_TASKS_BEFORE_SWEEP = 64


class Fatal(Exception):
    """Raised by a process that ends on purpose, with the reason. It is not a bug; the supervisor restarts the process
    after a back-off."""


class Process:
    """One process. `id` is "host/name"; `state` is running, hung, crashed (kept down after a failure) or stopped (will
    be restarted, or was ended on purpose); the first two are `alive`. One that is not `supervised` runs once, and calls
    `on_end`."""

    def __init__(
        self, host: Host, name: str, main: Callable[[Process], Awaitable[object]], *, supervised: bool = True
    ) -> None:
        self.host = host
        self.kernel = host.kernel
        self.name = name
        self.id = f"{host.name}/{name}"
        self.state = "stopped"
        self.alive = False
        self.kept_down = False
        self.is_stopped_on_purpose = False  # it is kept down, but has not crashed
        self.awaits_container = False  # it is kept down until a container starts it, and not by a fault
        self.supervised = supervised
        self.on_end: Callable[[str], object] | None = None
        self.incarnation = 0
        self.restarts = 0
        self.frozen: list[tuple[Due, Any]] | None = None  # what becomes due while it hangs
        self.ends: dict[int, End] = {}  # connections by number
        self.output: deque[tuple[int, str]] = deque(maxlen=MAX_OUTPUT)  # its output, with the time by its host's clock
        self.group: Callable[[], Iterable[str]] | None = None  # the processes of which it needs a majority
        self.group_id = 0  # which group its datagrams say that it belongs to; 0: none yet
        self.data_origin = ""  # how the data that it last started with were made, if not with the cluster
        self.shut_out = 0  # the event that made its last attempt to connect fail; 0 if it succeeded
        self.certificate: Certificate | None = None  # shown when it connects, unless another one is given
        self.restart_delay: Callable[[], int | None] | None = None  # replaces the back-off; None: it stays down
        self.starts_at_boot: Callable[[], bool] = lambda: not self.kept_down
        self._main = main
        self._tasks: list[Task] = []
        self._sweep_at = _TASKS_BEFORE_SWEEP
        self._backoff_ns = 0
        self.started_ns = 0
        self.started = 0  # the trace event
        self._restart: Timer | None = None

    # -- what a component uses

    @property
    def random(self) -> RandomStream:
        """Its own random stream."""
        return self.kernel.stream(self.id)

    @property
    def now_ns(self) -> int:
        """Virtual time since the start of the run: monotonic, the same on every host."""
        return self.kernel.now_ns

    @property
    def tracing(self) -> bool:
        """Whether anything receives the trace: expensive events need not be made otherwise."""
        return self.kernel.trace.enabled

    @property
    def disk(self) -> Disk:
        return self.host.disk

    @property
    def will_restart(self) -> bool:
        """Whether it has ended and its supervisor is about to restart it."""
        return self._restart is not None

    def wall_ns(self) -> int:
        """The host's clock, in unix nanoseconds: it may be wrong."""
        return self.host.wall_ns()

    def timestamp(self) -> str:
        """The host's clock in Kubernetes' format (metav1.Time): whole seconds, UTC."""
        return f"{_second(self.host.wall_ns() // SECOND)}Z"

    def timestamp_micro(self) -> str:
        """The host's clock with microseconds (metav1.MicroTime)."""
        seconds, rest_ns = divmod(self.wall_ns(), SECOND)
        return f"{_second(seconds)}.{rest_ns // 1000:06d}Z"

    def spawn(self, coro: Coro[Any], *, name: str) -> Task:
        """Run a coroutine that ends with the process."""
        return self.kernel.start_task(coro, name, self, fail)

    def call_at(self, time_ns: int, callback: Callable[..., object], *args: Any) -> Timer:
        """Run a plain callback at a time, unless the process has ended by then."""
        return self.kernel.call_at(time_ns, callback, *args, process=self)

    def call_later(self, delay_ns: int, callback: Callable[..., object], *args: Any) -> Timer:
        return self.call_at(self.kernel.now_ns + delay_ns, callback, *args)

    def event(self) -> Event:
        return Event(self.kernel)

    def queue(self) -> Queue[Any]:
        return Queue(self.kernel)

    def timeout(self, duration_ns: int) -> timeout:
        return timeout(self.kernel, duration_ns)

    def task_group(self) -> TaskGroup:
        return TaskGroup(self.kernel)

    def emit(self, event: TraceEvent, *, follow: bool = True) -> int:
        """Trace an event of this process. With `follow` it becomes the cause of what the current task does next."""
        event.source = self.id
        kernel = self.kernel
        number = kernel.trace.emit(event)
        if follow and number:
            kernel.cause = tuple.__new__(Cause, (kernel.cause[0], number))  # twice as fast as Cause(...)
        return number

    def log(self, text: str, level: str = "info") -> None:
        """Writes a line to the process's log."""
        self.output.append((self.wall_ns(), text))
        if self.kernel.trace.enabled:
            self.kernel.trace.emit(LogLine(source=self.id, level=level, text=text))

    def start_flow(self, *, kind: str, title: str, subject: str) -> int:
        """Begin a flow; see `Trace.start_flow`."""
        return self.kernel.trace.start_flow(kind=kind, title=title, subject=subject, source=self.id)

    # -- the network

    def listen(self, port: int, handler: Callable[[Message], object]) -> None:
        """Receive datagrams at a port; the handler is a plain function, called at delivery."""
        self.kernel.network.listen(self, port, handler=handler)

    def accept(self, port: int, handler: Callable[[End], object]) -> None:
        """Accept connections at a port; the handler receives this side of each."""
        self.kernel.network.listen(self, port, acceptor=handler)

    def send(
        self, to: Address, protocol: str, kind: str, body: object, *, quiet: bool = False
    ) -> None:
        """Send a datagram: it arrives once or never."""
        self.datagrams(to).send(protocol, kind, body, quiet=quiet)

    def datagrams(self, to: Address) -> DatagramSender:
        """For many datagrams to the same address."""
        return DatagramSender(self.kernel.network, self, to)

    async def connect(
        self, to: Address, *, timeout_ns: int = 10 * SECOND, certificate: Certificate | None = None
    ) -> End:
        """Opens a connection. Raises ConnectionRefused or Unreachable."""
        return await self.kernel.network.connect(self, to, timeout_ns, certificate)

    def serve(
        self, port: int, handler: Callable[[Call], Awaitable[object]], *, protocol: str,
        admit: Callable[[End], str] | None = None, addresses: tuple[str, ...] = (),
    ) -> None:
        """Answers remote calls at a port; see `orrery.kernel.rpc`. `addresses` are only for listings."""
        from orrery.kernel.rpc import serve

        serve(self, port, handler, protocol, admit)
        self.host.listeners[port] = replace(self.host.listeners[port], addresses=addresses)

    def dial(
        self, to: Address, *, protocol: str, keepalive_ns: int = 30 * SECOND,
        keepalive_timeout_ns: int = 15 * SECOND, certificate: Certificate | None = None,
    ) -> Channel:
        """A channel for remote calls; it connects when first used, and again after the connection was lost."""
        from orrery.kernel.rpc import Channel

        return Channel(self, to, protocol, keepalive_ns, keepalive_timeout_ns, certificate)

    # -- life and death

    def start(self) -> None:
        """Start the process again. Has no effect if it is running or its host is down."""
        if self.alive or not self.host.up or (self.incarnation and not self.supervised):
            return
        if self._restart is not None:
            self._restart.cancel()
            self._restart = None
        self.kept_down = self.is_stopped_on_purpose = False
        self.state, self.alive = "running", True
        self.incarnation += 1
        if self.incarnation > 1:
            self.restarts += 1
        self.started_ns = self.kernel.now_ns
        self.kernel.fault_causes.note(self.id, 0)
        number = self.kernel.trace.emit(ProcessStarted(source=self.id, incarnation=self.incarnation))
        self.started = number
        self.kernel.cause = Cause(self.kernel.cause.flow, number)
        self.spawn(self._run(), name="main")

    def restart(self) -> None:
        if self.alive:
            self.end(localized("restarted"))
        self.start()

    def crash(self) -> None:
        """End the process and keep it down until `start`."""
        if self.alive or self._restart is not None:
            self.kept_down = True
            self.end(localized("killed"), crashed=True)

    def hang(self) -> None:
        """Stop it like SIGSTOP: everything due waits until `resume`."""
        if self.state == "running":
            self.state = "hung"
            self.frozen = []
            self.kernel.fault_causes.note(self.id, self.kernel.trace.emit(ProcessHung(source=self.id)))

    def resume(self) -> None:
        """Continue a hung process; everything that became due runs now, in order."""
        if self.state == "hung" and self.frozen is not None:
            self.state = "running"
            waiting, self.frozen = self.frozen, None
            self.kernel.trace.emit(ProcessResumed(source=self.id))
            self.kernel.fault_causes.note(self.id, 0)
            for callback, argument in waiting:
                self.kernel.call_soon(callback, argument)

    def crash_by_bug(self, error: BaseException, where: str = "") -> None:
        """End the process because of an uncaught exception; its supervisor restarts it later."""
        if not self.alive:
            return
        if isinstance(error, Fatal):
            self.log(str(error), level="fatal")
            self._end_and_restart(str(error))
            return
        last = traceback.extract_tb(error.__traceback__)[-1:] if error.__traceback__ else []
        place = "".join(f" in {frame.name}" for frame in last)
        self.log(f"{type(error).__name__}: {error}{place}", level="fatal")
        self.kernel.faults.note_bug(self, error)
        self._end_and_restart(f"{type(error).__name__}: {error}")

    def end(self, reason: str, *, crashed: bool = False, silent: bool = False, restart_ns: int = 0) -> None:
        """End the current incarnation. `silent`: the host is down, so peers are not notified."""
        if self._restart is not None:
            self._restart.cancel()
            self._restart = None
        was_alive, self.alive = self.alive, False
        self.state = "crashed" if self.kept_down and not self.is_stopped_on_purpose else "stopped"
        self.frozen = None
        if not was_alive:
            return
        kernel, cause = self.kernel, self.kernel.cause
        number = kernel.trace.emit(ProcessExited(source=self.id, reason=reason, crashed=crashed, restart_ns=restart_ns))
        kernel.fault_causes.note(self.id, number if self.supervised else 0)
        kernel.fault_causes.attribute_to(number)
        tasks, self._tasks = self._tasks, []
        for task in tasks:
            task.kill()
        kernel.network.forget(self, silent=silent)
        kernel.cause = cause
        if not self.supervised:
            self.host.forget(self)
        if self.on_end is not None:
            self.on_end(reason)

    def guard(self, callback: Callable[..., object], *args: Any) -> None:
        """Run a plain callback of this process: an exception in it is a bug of the process, not of the simulation."""
        try:
            callback(*args)
        except Exception as error:
            self.crash_by_bug(error)

    def adopt(self, task: Task) -> None:
        """Make a task end with this process."""
        tasks = self._tasks
        tasks.append(task)
        if len(tasks) > self._sweep_at:
            self._tasks = [t for t in tasks if not t.done]
            self._sweep_at = 2 * len(self._tasks) + _TASKS_BEFORE_SWEEP

    @types.coroutine
    def _run(self) -> Generator[Any]:
        """A generator, because it may never start: Python would warn about a coroutine that was never awaited."""
        main: Any = self._main(self)
        yield from main
        self._end_and_restart(EXITED)

    def _end_and_restart(self, reason: str) -> None:
        if not self.supervised:
            self.end(reason)
            return
        if self.kernel.now_ns - self.started_ns > BACKOFF_FORGOTTEN_NS:
            self._backoff_ns = 0
        self._backoff_ns = min(max(2 * self._backoff_ns, BACKOFF_FIRST_NS), MAX_BACKOFF_NS)
        delay_ns = self._backoff_ns if self.restart_delay is None else self.restart_delay()
        if delay_ns is None:
            self.kept_down = True
            self.end(reason)
            return
        at_ns = self.kernel.now_ns + delay_ns
        self.end(reason, restart_ns=at_ns)
        self._restart = self.kernel.call_at(at_ns, self.start)


@lru_cache(maxsize=64)  # many lines have the same second
def _second(unix_s: int) -> str:
    return (datetime(1970, 1, 1, tzinfo=UTC) + timedelta(seconds=unix_s)).isoformat()[:-6]
