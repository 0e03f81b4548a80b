"""One running container, as its machine has it."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from orrery.kernel import Event, Host, Process, Task, Timer
from orrery.node.containerd.confinement import FOR_REQUEST
from orrery.node.containerd.console import Console
from orrery.node.containerd.contents import ContainerContents
from orrery.node.containerd.log import Log
from orrery.node.containerd.meter import Meter
from orrery.node.containerd.seccomp_log import log_calls
from orrery.node.usage import SANDBOX, SHELL, ProgramLoad, load_of, process_load
from orrery.userland.http import HttpPage, Request
from orrery.userland.program import Behaviour, Handler, Launch, QueryForecast, QueryHandler
from orrery.userland.shell.execution import ShellJob
from orrery.userland.shell.interpreter import Shell
from orrery.userland.system.memory import ProgramMemory

if TYPE_CHECKING:
    from orrery.node.containerd.serving import ChildServer


class Running:
    """One running container."""

    __slots__ = (
        "behaviour", "commands", "console", "handlers", "host", "id", "interior", "ip", "launch", "log", "meter",
        "pod_uid", "process", "receivers", "scripts", "shell", "started_ns", "stopping", "tasks", "timer", "waiting",
        "forked", "ip6", "memory", "state", "worker_after", "files", "hostname", "image", "sites",
        "neighbours", "jobs", "_note", "ignores", "ignored", "child", "reload", "forecasts", "is_hung", "postponed",
    )

    def __init__(
        self, host: Host, container_id: str, pod_uid: str, ip: str, behaviour: Behaviour, launch: Launch,
        interior: ContainerContents,
    ) -> None:
        self.host = host
        self.log = Log(host, *interior.log_limits)
        self.console = Console(host.kernel, self.log, stdin=interior.stdin, once=interior.stdin_once, tty=interior.tty)
        self.id = container_id
        self.launch = launch
        self.pod_uid = pod_uid
        self.ip = ip
        self.ip6 = ""
        self.behaviour = behaviour
        self.interior = interior
        self.image, self.files, self.hostname = interior.image, interior.files, interior.hostname
        self.started_ns = host.kernel.now_ns
        self.meter = Meter(self.started_ns, _load(behaviour, launch, interior), interior.cpu_milli)
        self.memory = ProgramMemory()
        self.stopping = False
        self.is_hung = False
        self.postponed: dict[str | Event, Callable[[], object]] = {}  # by a hang: signals, requests, and its exit
        self.timer: Timer | None = None
        self.process: Process | None = None  # of a program that runs as itself
        self.shell: Shell | None = None  # that runs its main program
        self.tasks: list[Task] = []  # of its shells
        self.jobs: dict[int, ShellJob] = {}
        self.commands: list[Process] = []  # what somebody has run in it, and still runs
        self.forked = 0  # processes that are only counted, such as the workers of stress --fork
        self.waiting: list[Event] = []  # set when the container ends, for callers that wait for a command
        self.handlers: dict[int, Handler] = {}  # by port: what its program answers there
        self.receivers: dict[int, QueryHandler] = {}  # the same for UDP
        self.forecasts: dict[int, QueryForecast] = {}  # by port: what a receiver would answer
        self.scripts: dict[int, str] = {}  # by port: the script whose output is the answer
        self.sites: dict[int, Callable[[Request], HttpPage]] = {}  # by port: the web servers of its shell
        self.neighbours: Callable[[], list[Running]] = list  # the containers at its address
        self._note = interior.image.note
        self.ignores = self._note if self.image.described and not self.image.shell else ""  # for its clients
        self.ignored: list[str] = []  # the settings that its program has named
        self.reload: Callable[[], object] | None = None  # what its program does on SIGHUP
        self.child: ChildServer | None = None
        self.state: object = None  # of its imitated server
        self.worker_after = 0  # after a reload: how much higher its worker's number is than its own

    @property
    def process_count(self) -> int:
        """Its main program, the background jobs, and what somebody runs in it."""
        jobs = sum(not task.done for task in self.tasks[1:])
        return 1 + jobs + self.forked + sum(each.alive for each in self.commands)

    @property
    def processes(self) -> list[Process]:
        """The host's processes that make up its program: those that write its log."""
        own = self.process
        return [each for each in self.host.processes.values() if each.output is own.output] if own else []

    @property
    def has_postponed_signal(self) -> bool:
        return any(isinstance(each, str) and each != "exit" for each in self.postponed)

    def resume(self) -> None:
        """Ends a hang."""
        kernel, postponed = self.host.kernel, self.postponed
        self.is_hung, self.postponed = False, {}
        for work in postponed.values():
            kernel.call_at(kernel.now_ns, work)

    async def until_resumed(self) -> bool:
        """Waits while the program hangs. Returns False if the container ends first."""
        if not self.is_hung:
            return True
        over = Event(self.host.kernel)
        self.waiting.append(over)
        self.postponed[over] = over.set
        try:
            await over.wait()
        finally:
            self.waiting.remove(over)
            self.postponed.pop(over, None)
        return not self.is_hung

    def memory_bytes(self) -> int:
        return self.meter.memory_bytes(self.host.kernel.now_ns)

    @property
    def ports(self) -> list[int]:
        """Those that it has opened by their number."""
        named = dict.fromkeys((*(self.behaviour.ports or ()), *self.handlers, *self.sites))
        return [port for port in named if self.accepts(port)]

    def accepts(self, port: int) -> bool:
        """Whether a connection to the port is accepted now."""
        if port in self.handlers or port in self.sites:
            return True
        is_open = self.behaviour.accepts(port, self.host.kernel.now_ns - self.started_ns)
        return is_open and not (self.behaviour.is_stand_in and self._leaves(port))

    def _leaves(self, port: int) -> bool:
        """Whether a real server has the port, or a stand-in that names it while this one names none."""
        rivals = (each for each in self.neighbours() if self.behaviour.ports is None or not each.behaviour.is_stand_in)
        return any(port in (*each.handlers, *each.sites, *(each.behaviour.ports or ())) for each in rivals)

    def explain(self) -> None:
        """Says in the log, once, what is not simulated."""
        if self._note:
            self.log.write_error(f"[orrery] {self._note}\n")
        self._note = ""

    async def answer(self, port: int, request: Request) -> list[HttpPage | None]:
        """The answer of its program to an HTTP request; empty if the container ends before that."""
        answers: list[HttpPage | None] = []
        over = Event(self.host.kernel)
        if self.process is None or not self.process.alive:
            return answers
        kernel, cause, handler = self.host.kernel, self.host.kernel.cause, self.handlers.get(port)
        if handler is None:  # the program has closed the port meanwhile
            return answers

        async def work() -> None:
            nonlocal cause
            kernel.cause = cause
            answers.append(await handler(request))
            cause = kernel.cause
            over.set()

        self.process.spawn(work(), name=f"answer {request.path}")
        self.waiting.append(over)
        await over.wait()
        self.waiting.remove(over)
        kernel.cause = cause
        return answers

    def http_status(self, port: int, path: str) -> int | None:
        """Answers an HTTP GET with this status; None: the connection is refused."""
        after_ns = self.host.kernel.now_ns - self.started_ns
        code = 200 if port in self.sites else self.behaviour.http_status(port, path, after_ns)
        if code is not None:
            self.meter.work(self.host.kernel.now_ns, self.meter.load.request_ns)
            if self.interior.logged_calls:
                log_calls(self, FOR_REQUEST)
            percent = self.interior.image.error_percent
            if percent and self.host.kernel.stream(f"{self.host.name}/server-errors").below(100) < percent:
                return 500
        return code

    def wait_ns(self) -> int:
        """How long it needs to answer all requests that have arrived."""
        return self.meter.wait_ns(self.host.kernel.now_ns) + self.interior.image.latency_ns


def _load(behaviour: Behaviour, launch: Launch, interior: ContainerContents) -> ProgramLoad:
    """What the main program uses."""
    if not launch.container:
        return SANDBOX
    if behaviour.program:
        known = process_load(behaviour.program[0])
        return known if known.memory_bytes else load_of(interior.image, interior.memory_bytes)._replace(request_ns=0)
    return SHELL if behaviour.runs else load_of(interior.image, interior.memory_bytes)
