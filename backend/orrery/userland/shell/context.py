"""What a shell can use: its container, and the input and output of its commands."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Collection, Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol

from orrery.kernel import MINUTE, Kernel, Task
from orrery.userland.files.folders import Folder
from orrery.userland.files.interface import FileSystem
from orrery.userland.files.profiles import Profile
from orrery.userland.http import HttpPage, Request
from orrery.userland.image import ImageProfile
from orrery.userland.network import NetworkStack
from orrery.userland.shell.inputs import Io as Io
from orrery.userland.shell.inputs import LineInput
from orrery.userland.shell.inputs import Write as Write
from orrery.userland.system.hardware import Hardware
from orrery.userland.system.memory import ProgramMemory

if TYPE_CHECKING:
    from orrery.userland.shell.execution import ShellJob
    from orrery.userland.shell.interpreter import Shell

Tool = Callable[["Shell", list[str], Io], Awaitable[int]]


class ShellTools(Protocol):
    """What the names of commands mean; `lookup.Toolbox` says more."""

    @property
    def hint(self) -> str: ...

    @property
    def open_device(self) -> Callable[[Shell, str], Awaitable[LineInput | None]]: ...

    async def run(self, shell: Shell, words: list[str], io: Io, *, last: bool) -> int: ...

    def has(self, shell: Shell, name: str, *, alone: bool = False) -> bool: ...


class Ask(Protocol):
    """Runs a command that an image adds, in a directory of the container."""

    def __call__(
        self, name: str, arguments: tuple[str, ...], out: Write, err: Write, directory: str = "/"
    ) -> Awaitable[int]: ...


def _nothing(*_: Any) -> None:
    return None


@dataclass(slots=True)
class SharedMemory:
    """Segments of System V shared memory by number: their bytes and owner."""

    segments: dict[int, tuple[int, int]] = field(default_factory=dict)
    count: int = 0


class VisibleProcess(NamedTuple):
    """A process that programs in the container can see. ``container``: the id of the one that it is the main
    program of."""

    pid: int
    uid: int
    cpu_s: int
    command: str
    memory_bytes: int = 0
    started_ns: int = 0  # on the machine's clock
    container: str = ""
    is_stopped: bool = False
    parent: int = 0


@dataclass(slots=True)
class Context:
    """The container. ``ask`` runs one of ``clients``, the commands that images add.

    Only for the main program: ``listen`` opens ports, ``become`` runs the image's server to its end, ``offer``
    answers connections to a port with the output of a script. ``signal`` sends one a signal, by its number (0: the
    main program). ``hold`` takes CPU (thousandths of a core), memory, and memory that grows each second, or
    returns them (negative); ``spend`` uses CPU time once. ``assumes``: unknown programs belong to the image and
    succeed; otherwise they are not found. ``open_ports``: the Pod's, with the programs that listen there.
    ``commands``: more commands, which hide others of the same name. ``reach`` waits for the server of a path, if
    the container mounts folders of servers; False: it has timed out."""

    kernel: Kernel
    hostname: str
    ip: str
    files: FileSystem
    image: ImageProfile
    wall_ns: Callable[[], int]
    ask: Ask
    tools: ShellTools = field(kw_only=True)
    argv: tuple[str, ...] = ()  # of process 1
    first_io: Callable[[], Io | None] = _nothing  # of process 1, which writes the container's log
    clients: Collection[str] = ()
    network: NetworkStack | None = None
    listen: Callable[[tuple[int, ...]], object] | None = None
    become: Callable[[tuple[str, ...]], Awaitable[int]] | None = None
    offer: Callable[[int, str], object] | None = None
    sites: dict[int, Callable[[Request], HttpPage]] = field(default_factory=dict)  # web servers, by port
    on_exec: Callable[[tuple[str, ...]], object] = _nothing  # the main program has become this command
    signal: Callable[[str, int], object] = _nothing
    hold: Callable[[int, int, int], object] = _nothing
    spend: Callable[[int], object] = _nothing
    assumes: bool = False
    is_typed: bool = False  # by a person; a script that is not simulated fails then, but not in probes and Jobs
    on_assumed: Callable[[str], object] = _nothing  # a program that is not simulated has done nothing, and succeeded
    on_note: Write = _nothing  # shows a line to the person, past pipes and redirections
    last_note: tuple[str, int] = ("", 0)  # and when
    tasks: list[Task] = field(default_factory=list)  # background jobs
    jobs: dict[int, ShellJob] = field(default_factory=dict)  # of all its shells, by process id
    ip6: str = ""
    hardware: Hardware = Hardware()
    cpuset: Callable[[], Collection[int]] = tuple  # the CPUs that its programs may use; none: all
    open_ports: Callable[[], list[tuple[int, str]]] = list
    processes: Callable[[], list[VisibleProcess]] = list
    power_off: Callable[[bool], object] = _nothing  # or, with True, reboots the machine
    memory_in_use: Callable[[], int] = int  # of the whole machine
    disk_in_use: Callable[[], int] = int
    directory: str = "/"  # in which programs start
    is_sandboxed: bool = False  # the kernel is gVisor, not the machine's
    can_fork: Callable[[], bool] = lambda: True  # whether there may be one more process
    fork: Callable[[int], int] = lambda count: count  # starts idle processes, or ends them; how many it could
    shared_memory: SharedMemory = field(default_factory=SharedMemory)
    mount: Callable[[str, Folder | None], object] = _nothing  # None unmounts
    reach: Callable[[str], Awaitable[bool]] | None = None
    commands: Mapping[str, Tool] = field(default_factory=dict)
    image_tools: Mapping[str, Tool] = field(default_factory=dict)  # those that any of the cluster's images brings
    packages: Mapping[str, tuple[str, ...]] = field(default_factory=dict)  # which of these each package installs
    node_tools: Callable[[], tuple[FileSystem | None, Mapping[str, Tool]]] = lambda: (None, {})  # for a chroot
    profiles: dict[str, Profile] = field(default_factory=dict)  # of AppArmor, which the machine's kernel has
    limits: Mapping[str, str] = field(default_factory=dict)  # that ``ulimit`` has set: S or H, and its letter
    memory: ProgramMemory = field(default_factory=ProgramMemory)

    def __post_init__(self) -> None:
        self.files.clock = self.wall_ns

    def tell(self, note: str) -> None:
        """Passes a server's note on, but not for each request of a loop."""
        last, at_ns = self.last_note
        if note and (note != last or (self.is_typed and self.kernel.now_ns - at_ns >= MINUTE)):
            self.last_note = note, self.kernel.now_ns
            self.on_note(note)


async def read_line(io: Io, prompt: str) -> str | None:
    """A line that a person types, or one of a file; None at the end."""
    terminal = io.stdin.terminal
    if terminal is None:
        return await io.stdin.line()
    io.err(prompt)
    terminal.edits = True
    try:
        return await io.stdin.line()
    finally:
        terminal.edits = False
