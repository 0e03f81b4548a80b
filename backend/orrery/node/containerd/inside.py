"""Runs programs inside a container: its main program, and commands of probes, hooks and ``kubectl exec``.

The main program does not depend on containerd. Network clients such as curl run as processes of the machine, so that
their requests are visible on the network.
"""

from __future__ import annotations

from collections.abc import Callable, Coroutine, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any

from orrery.kernel import Event, Process, Task, sleep
from orrery.node.behaviour import server
from orrery.node.containerd.process_list import title_of, visible_processes
from orrery.node.containerd.propagation import update_mount_table
from orrery.node.containerd.serving import ChildServer, ignored_by, tell_ignored
from orrery.node.proxy.rule_tools import RULE_TOOLS, RuleCall
from orrery.node.usage import load_of
from orrery.userland.container_image import Load
from orrery.userland.files.file_servers import FileServer
from orrery.userland.files.folders import Folder
from orrery.userland.files.interface import FileSystem
from orrery.userland.network import TcpSocket
from orrery.userland.options import UsageError
from orrery.userland.program import Command, Execution
from orrery.userland.shell.context import Context, Io, VisibleProcess, Write
from orrery.userland.shell.flow import Closed, NotFound
from orrery.userland.shell.inputs import Interrupted, LineInput, LiveInput
from orrery.userland.shell.interpreter import Shell
from orrery.userland.shell.windows import WINDOWS_SHELLS
from orrery.userland.system.memory import OutOfMemory
from orrery.userland.tools.table import TOOLBOX
from orrery.userland.tools.tool import Tool

if TYPE_CHECKING:
    from orrery.node.containerd.machine import Machine, Running

SIGKILL_CODE = 137


class _Controls:
    """What the programs in a container can do to it, and learn about it. ``first``: the container with process 1."""

    def __init__(self, machine: Machine, running: Running) -> None:
        self._machine, self._running, self._kernel = machine, running, machine.host.kernel
        target = running.interior.target
        others = machine.answering(running.pod_uid) if target else ()
        self.first = next((other for other in others if other.launch.container == target), running)

    # -- ports

    def listen(self, ports: tuple[int, ...]) -> None:
        running = self._running
        running.behaviour = replace(running.behaviour, ports=ports, ready_ns=self._kernel.now_ns - running.started_ns)

    def offer(self, port: int, script: str) -> None:
        self._running.scripts[port] = script
        self.listen((*self._running.scripts,))

    def _listeners(self) -> list[tuple[int, Running]]:
        """Containers of a Pod share its network."""
        return [(port, each) for each in self._machine.answering(self._running.pod_uid) for port in each.ports]

    def open_ports(self) -> list[tuple[int, str]]:
        return sorted((port, (each.behaviour.argv or ("",))[0].rpartition("/")[2]) for port, each in self._listeners())

    def sockets(self) -> list[TcpSocket]:
        pids, found = {each.container: each.pid for each in reversed(self.processes())}, []
        for port, each in sorted(self._listeners(), key=lambda pair: pair[0]):
            argv = each.behaviour.argv
            title = title_of(each, argv)
            program = "".join(argv[:1]).rpartition("/")[2] if title == " ".join(argv) else title
            found.append(TcpSocket(f"0.0.0.0:{port}", program, pids.get(each.id, 0)))
        return found

    async def become(self, argv: tuple[str, ...]) -> int:
        """The main program runs the image's server: as process 1, or else as the child of a shell."""
        running, interior, now_ns = self._running, self._running.interior, self._kernel.now_ns
        running.explain()
        served = server(interior.image, argv, interior.ports, interior.files, interior.environment)
        child = ChildServer(running)
        is_job = self._kernel.current is not running.tasks[0]
        is_child = is_job or (running.shell is not None and running.shell.runs_script)
        if is_child:
            child.parent, running.child = running.child.parent if running.child else child.parent, child
        ready_ns = now_ns - running.started_ns + served.ready_ns
        running.behaviour = replace(served, ready_ns=ready_ns, handles_sigterm=served.handles_sigterm and not is_child)
        running.meter.replace(now_ns, load_of(interior.image, interior.memory_bytes))
        is_defined, before = interior.image.is_defined, [*running.tasks]
        for line in served.log if is_defined else ():
            running.log.write(f"{line}\n")
        begin_serving(self._machine, running)
        child.tasks = [task for task in running.tasks if task not in before]
        self._machine.memory.check()
        if is_defined and served.run_ns is not None:
            child.code = served.exit_code
            self._kernel.call_at(now_ns + served.run_ns, child.ended.set)
        try:
            await child.ended.wait()
        finally:
            child.leave()
        return child.code

    # -- load

    def hold(self, cpu_milli: int, memory_bytes: int, growth: int) -> None:
        self._running.meter.hold(self._kernel.now_ns, cpu_milli, memory_bytes, growth)
        if cpu_milli:
            self._machine.cpu.divide()
        self._machine.memory.check()

    def spend(self, cpu_ns: int) -> None:
        self._running.meter.work(self._kernel.now_ns, cpu_ns)

    # -- processes

    def processes(self) -> list[VisibleProcess]:
        return visible_processes(self._machine, self.first)

    def on_exec(self, argv: tuple[str, ...]) -> None:
        if (child := self._running.child) is not None:
            child.parent = replace(child.parent, argv=argv)
        else:
            self._running.behaviour = replace(self._running.behaviour, argv=argv)

    def free_pids(self) -> int:
        """How many more processes the Pod may have: its limit decides, and what the node has left."""
        machine, most = self._machine, self._running.interior.pids_most
        left = machine.hardware.pids - machine.process_count()
        there = machine.answering(self._running.pod_uid)
        count = sum(max(1, sum(not job.done for job in each.tasks)) + each.forked for each in there)
        return max(0, min(left, most - count) if most else left)

    def fork(self, count: int) -> int:
        """Starts as many of these processes as it may, and returns how many; a negative count ends them."""
        count = min(count, self.free_pids())
        self._running.forked += count
        return count

    def signal(self, name: str, number: int) -> None:
        found = next((each for each in self.processes() if each.pid == number), None) if number else None
        to_server = not number or bool(found and found.parent)
        self._machine.signal(
            found.container if found else self.first.id, name, is_first=number <= 1, to_server=to_server
        )

    def connect_files(self) -> None:
        """Lets the container's files see its processes and their roots, use its memory, and fill the node's disk."""
        interior = self._running.interior
        if self.first is not self._running:
            interior.files.show("/proc/1/root", self.first.interior.files)
        for process in self.processes() if interior.processes == "pod" else ():
            if process.container and (other := self._machine.running(process.container)) is not None:
                interior.files.show(f"/proc/{process.pid}/root", other.interior.files)
        interior.files.on_memory = lambda size: self.hold(0, size, 0)
        interior.files.is_full = self._machine.is_full
        interior.files.processes = lambda: [each.pid for each in self.processes()]


def context(machine: Machine, running: Running, *, main: bool = False, assumes: bool = False) -> Context:
    """What a shell in the container can use. ``main``: it runs the container's main program."""
    interior, host, own = running.interior, machine.host, _Controls(machine, running)

    async def ask(name: str, arguments: tuple[str, ...], out: Write, err: Write, directory: str = "/") -> int:
        return await execute(machine, running, name, arguments, out, err, directory)

    async def start(words: Sequence[str], err: Write, command: Command) -> int:
        return await execute(machine, running, words[0].rpartition("/")[2], (), len, err, command=command)

    own.connect_files()
    has_servers = any(bind.key in machine.file_servers for bind in interior.binds)
    return Context(
        host.kernel, interior.hostname, running.ip, interior.files, interior.image, host.wall_ns, ask,
        # programs
        tools=TOOLBOX, clients=machine.commands, image_tools=machine.images.tools, packages=machine.images.packages,
        commands=WINDOWS_SHELLS if machine.system == "windows" else {},
        node_tools=partial(_node_tools, machine, running), assumes=assumes or not interior.image.described,
        # only for the main program
        listen=own.listen if main else None, offer=own.offer if main else None,
        become=own.become if main and not interior.image.ends else None,
        on_assumed=(lambda name: running.explain()) if main else lambda name: None,
        # processes
        argv=own.first.behaviour.argv, first_io=lambda: own.first.console.io, processes=own.processes,
        tasks=running.tasks, jobs=running.jobs, on_exec=own.on_exec, signal=own.signal, fork=own.fork,
        can_fork=lambda: own.free_pids() > 0,
        # CPU and memory
        hold=own.hold, spend=own.spend, cpuset=lambda: interior.cpuset.cpus, memory=running.memory,
        shared_memory=interior.shared_memory,
        # network
        network=machine.network_stack(running.ip, start, own.sockets), ip6=running.ip6, open_ports=own.open_ports,
        sites=running.sites,
        # files
        directory=interior.directory, mount=partial(_change_mount, machine, running),
        reach=partial(reach, machine, running) if has_servers else None,
        # the machine
        hardware=machine.hardware, memory_in_use=machine.memory_bytes, disk_in_use=machine.disk_used_bytes,
        profiles=machine.profiles, is_sandboxed=interior.is_sandboxed,
        power_off=lambda reboot: machine.power_off(reboot=reboot),
    )


def _change_mount(machine: Machine, running: Running, path: str, folder: Folder | None) -> None:
    """A container mounts a folder at a path, or with None unmounts what is there."""
    seen = [(running.interior.files, path)]
    above = [bind for bind in running.interior.binds if path.startswith(f"{bind.path}/")]
    own = max(above, key=lambda bind: len(bind.path), default=None)
    if own is not None and own.propagation == "Bidirectional":
        place = own.key, own.part + path.removeprefix(own.path)
        if folder is None:
            machine.namespaces.mounts.pop(place, None)
        else:
            machine.namespaces.mounts[place] = folder
        seen += [(each.interior.files, bind.place_of(*place)) for each in machine.every()
                 for bind in each.interior.binds if bind.propagation != "None" and bind.place_of(*place)]
    for files, where in seen:
        files.mount(where, folder)
        update_mount_table(files)


def begin_serving(machine: Machine, running: Running) -> None:
    """A container's imitated server has started: begins what it does without a request."""
    imitation = running.image.imitation
    if imitation.load is None and (ignored := [*ignored_by(running)]):
        tell_ignored(running, ignored)
    if imitation.on_start is not None:
        imitation.on_start(running, partial(execute, machine, running))
    if running.behaviour.run_ns is None:
        load_configuration(machine, running, is_first=True)


def load_configuration(machine: Machine, running: Running, *, is_first: bool) -> None:
    """Lets an imitated server read its configuration. A wrong one ends it, but only at its start."""

    async def work(load: Load) -> None:
        behaviour, imitation = running.behaviour, running.image.imitation
        try:
            ignored = await load(running, Shell(context(machine, running), {}))
        except UsageError as error:
            if is_first:
                running.behaviour = replace(behaviour, ports=())
                await sleep(running.image.ready_ns)  # after the lines of its entry point
            running.log.write_error(f"{error}\n")
            if is_first and running.child is not None:
                running.child.code = 1
                running.child.ended.set()
            elif is_first:
                machine.end(running, 1)
            return
        if not is_first and imitation.configure is not None:
            running.behaviour = imitation.configure(running.behaviour, running.files)
        tell_ignored(running, [*ignored_by(running), *ignored])

    if (load := running.image.imitation.load) is not None:
        running.tasks[1:] = [task for task in running.tasks[1:] if not task.done]
        running.tasks.append(machine.host.kernel.spawn(work(load), name=f"{running.launch.pod} configuration"))


def _node_tools(machine: Machine, running: Running) -> tuple[FileSystem | None, Mapping[str, Tool]]:
    """The node's own files, and its programs that need its kernel or its services."""
    host, network = machine.host, machine.pod_network

    async def rules(shell: Shell, words: list[str], io: Io) -> int:
        if network is None or running.ip != host.ip:
            return 0  # a Pod's own network namespace has no rules
        call = RuleCall(words[1:], io.out, io.err, host, network.nodes[host.name].netfilters)
        return RULE_TOOLS[words[0].rpartition("/")[2]](call)

    files, commands = network.login(host) if network is not None else (None, {})
    return files, {**{name: rules for name in RULE_TOOLS if name != "hnsdiag"}, **commands}


def lost_server(machine: Machine, running: Running, path: str) -> FileServer | None:
    """The server of a container's path, if it has one that does not answer."""
    if not path or not machine.file_servers:
        return None
    folder = running.interior.files.folder_at(path)
    server = next((each for key, each in machine.file_servers.items() if machine.folders.get(key) is folder), None)
    return None if server is None or server.answers() else server


async def _run_to_end(
    machine: Machine, running: Running, name: str, main: Callable[[Process], Coroutine[Any, Any, None]]
) -> None:
    """Runs a process in the container and waits for it. The process is killed if the caller is cancelled."""
    over = Event(machine.host.kernel)
    process = machine.execute(running, name, main)
    process.on_end = lambda reason: over.set()
    try:
        await over.wait()
    finally:
        process.end("killed")
        machine.host.forget(process)


async def reach(machine: Machine, running: Running, path: str) -> bool:
    """Waits while the server of a path does not answer, if it has one; returns False if that has timed out."""
    server = lost_server(machine, running, path)
    if server is None:
        return True
    results = list[bool]()

    async def main(process: Process) -> None:
        results.append(await server.reconnect(process))

    await _run_to_end(machine, running, "nfs", main)
    return results == [True]


async def run_main(machine: Machine, running: Running) -> int:
    """Runs the container's main program if it is a shell command."""
    shell = running.shell = Shell(context(machine, running, main=True), running.interior.variables())
    shell.replaced_by, shell.context.on_note = [*running.behaviour.argv], running.console.io.err
    task = machine.host.kernel.current

    def interrupt() -> None:
        """Ctrl-C ends what a script is waiting for, and the script with it. Other programs need a handler."""
        if shell.runs_script and task is not None and not shell.take("INT"):
            task.interrupt(Interrupted())
        elif not shell.runs_script:
            machine.signal(running.id, "INT")

    if running.console.input is not None:
        running.console.input.on_interrupt = interrupt
    try:
        return await shell.execute([*running.behaviour.argv], running.console.io)
    except NotFound:
        return 127
    finally:
        running.shell = None  # the record of an ended container does not keep its variables


async def run_in(
    process: Process, machine: Machine, running: Running, command: list[str], io: Io, *, assumes: bool,
    is_typed: bool = False, on_start: Callable[[], object] = lambda: None,
) -> int:
    """Runs a command in the container and stops it when the container ends. Raises NotFound. ``assumes``: an unknown
    program belongs to the image and succeeds. ``on_start`` is called when the image is known to have it."""
    terminal = {"TERM": "xterm"} if io.stdin.terminal is not None else {}
    shell = Shell(context(machine, running, assumes=assumes), {**running.interior.variables(), **terminal})
    shell.context.is_typed = is_typed
    if not assumes:
        shell.context.on_note = io.err
        shell.context.on_assumed = lambda name: io.err(f"[orrery] {name} is not simulated; it is assumed to succeed\n")
    if not shell.has(command[0], alone=True):
        raise NotFound(command[0])
    on_start()
    kernel, codes = process.kernel, list[int]()
    cause, over = kernel.cause, Event(process.kernel)

    async def work() -> None:
        nonlocal cause
        codes.append(await shell.execute(command, io))
        cause = kernel.cause
        over.set()

    task: Task = process.spawn(work(), name=f"exec {command[0]}")
    if isinstance(io.stdin, LiveInput):
        io.stdin.on_interrupt = lambda: task.interrupt(Interrupted())
    running.waiting.append(over)
    try:
        await over.wait()
    finally:
        running.waiting.remove(over)
        task.kill()
    kernel.cause = cause
    return codes[0] if codes else SIGKILL_CODE


async def run_script(machine: Machine, running: Running, script: str, out: Write) -> int:
    """Runs a script in the container for a client of its server."""
    codes = list[int]()

    async def main(process: Process) -> None:
        io = Io(out, running.log.write_error, LineInput())
        codes.append(await run_in(process, machine, running, ["sh", "-c", script], io, assumes=False))

    await _run_to_end(machine, running, "sh", main)
    return codes[0] if codes else SIGKILL_CODE


async def execute(
    machine: Machine, running: Running, name: str, arguments: tuple[str, ...], out: Write, err: Write,
    directory: str = "/", command: Command | None = None,
) -> int:
    """Runs ``command``, or else the machine's of that name, in the container as a separate process, which ends with its
    caller. Raises Closed, OutOfMemory, UsageError."""
    codes: list[int] = []
    closed: list[Exception] = []
    kernel = machine.host.kernel
    cause = kernel.cause

    def read(path: str) -> str | None:
        return running.interior.files.read(path if path.startswith("/") else f"{directory}/{path}")

    async def main(process: Process) -> None:
        nonlocal cause
        execution = Execution(
            process, arguments, out, err, running.ip, running.launch.pod, running.launch.image, read, machine.parts
        )
        try:
            codes.append(await (command or machine.commands[name])(execution))
        except (Closed, OutOfMemory, UsageError) as error:  # they are for its caller
            closed.append(error)
        cause = kernel.cause

    await _run_to_end(machine, running, name, main)
    kernel.cause = cause
    if closed:
        raise closed[0]
    return codes[0] if codes else SIGKILL_CODE
