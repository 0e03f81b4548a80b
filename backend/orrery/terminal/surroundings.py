"""What the shell of a session finds on a host: its files, the tools of userland, and the terminal's own commands.

The shell itself belongs to no host. Each program that it starts is a task of a simulated process, and ends with it.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from copy import copy
from dataclasses import dataclass, replace
from functools import partial

from orrery.kernel import Address, Cancelled, ConnectionRefused, Host, Process, RpcError, Task, Unreachable, localized
from orrery.node.containerd.contents import PATH
from orrery.node.containerd.host_root import root_of
from orrery.node.traffic.names import written_address
from orrery.terminal.absent_programs import ABSENT_PROGRAMS
from orrery.terminal.command import Invocation, Keyboard
from orrery.terminal.context import InputError, ShellState
from orrery.terminal.files import HOME, ReadableFiles, SessionFiles
from orrery.terminal.host_processes import describe_host
from orrery.terminal.machine_files import MachineFiles
from orrery.terminal.tools.copying import destination_of
from orrery.terminal.tools.network import host_network
from orrery.terminal.typed_command import TypedCommand
from orrery.userland.options import ParsedOptions, UsageError
from orrery.userland.shell.builtins import BUILTINS
from orrery.userland.shell.context import Context, Io, Write
from orrery.userland.shell.execution import ShellJob
from orrery.userland.shell.flow import KILLED, Abort, Closed
from orrery.userland.shell.inputs import LineInput
from orrery.userland.shell.interpreter import Shell
from orrery.userland.shell.lookup import Toolbox
from orrery.userland.system.memory import OutOfMemory, ProgramMemory
from orrery.userland.tools.applets import APPLETS
from orrery.userland.tools.system.host_tools import NODE_IMAGE
from orrery.userland.tools.table import TOOLBOX
from orrery.userland.tools.tool import tool

_CLOSED_PORT = 7  # the other host refuses the connection after one round trip
_INSTALLED = ("jq", "watch", "less", "rev", "nc", "pgrep", "pkill", "pidof", "killall", "xxd", "hexdump", "strings",
              "lsof", "vi", "vim", "nano", "ping", "dig", "host", "tcpdump", "route", "telnet", "column", "envsubst")
_HINT = " (if a real machine has it, it is not simulated; to list the commands, type help)"
_LOCKED = localized("this command is an aid: in an exercise, unlock “Why?” first; exams have no aids")


async def _only_in_containers(shell: Shell, words: list[str], io: Io) -> int:
    io.err(f"{words[0]}: this is not simulated on a host; run it in a container\n")
    return 1


_ABSENT = {name: run for name, run in ABSENT_PROGRAMS.items() if TOOLBOX.table.get(name) is APPLETS.get(name)}
_TABLE = {**TOOLBOX.table, **_ABSENT, "stress": _only_in_containers}
_IMAGE = replace(NODE_IMAGE, tools=(*NODE_IMAGE.tools, *_INSTALLED, *_ABSENT))


class TypedInput(LineInput):
    """The lines that are typed for the running command."""

    is_live = True

    def __init__(self, keyboard: Keyboard) -> None:
        super().__init__()
        self._keyboard, self.editor = keyboard, keyboard.editor

    async def _more(self) -> str | None:
        line = await self._keyboard.next_typed()
        return None if line is None else f"{line}\n"


@dataclass(frozen=True)
class _HostTools(Toolbox):
    """``on_host`` runs a program as a task of the host's shell process."""

    on_host: Callable[[Shell, Io, list[str], Callable[[Process], Awaitable[int]]], Awaitable[int]] | None = None

    async def run(self, shell: Shell, words: list[str], io: Io, *, last: bool) -> int:
        run, name = partial(super().run, shell, words, io, last=last), words[0]
        is_inside = name in shell.functions or (name in BUILTINS and name != "sleep")
        if self.on_host is None or is_inside or name.rpartition("/")[2] in shell.context.commands:
            return await run()
        return await self.on_host(shell, io, words, lambda process: run())


class HostSurroundings:
    """``converse`` makes a shell the one that gets the typed lines."""

    def __init__(self, state: ShellState, keyboard: Keyboard | None, converse: Callable[[Shell, Io], bool]) -> None:
        self.memory = ProgramMemory()
        self.jobs: list[Task] = []
        self._jobs_by_pid: dict[int, ShellJob] = {}
        self.running: list[Task] = []  # programs
        self.command: TypedCommand | None = None  # the one that runs now
        self._hosts: dict[str, SessionFiles] = {}
        self._state, self._services, self._keyboard, self._converse = state, state.services, keyboard, converse

    def context(self, host: Host) -> Context:
        tools = _HostTools(_TABLE, TOOLBOX.runs_in, TOOLBOX.open_device, _HINT, self._converse, self._on_host)
        own = {name: self._own for name, command in self._state.commands.items() if command.run is not None}
        ssh = tool("-l= -p= -o= -n", harmless="-t -T -q", diagnostics="-v", mixed=False, status=255)(self._ssh)
        context = Context(
            host.kernel, host.name, host.ip, self._files(host, HOME).system,
            _IMAGE, host.wall_ns, _no_client, tools=tools,
            commands={**own, "ssh": ssh}, jobs=self._jobs_by_pid,
            directory=HOME, tasks=self.jobs, memory=self.memory, is_typed=True,
            network=host_network(self._state, host, self._keyboard.downloads if self._keyboard is not None else None),
        )
        if self._keyboard is not None:
            context.on_note = self._keyboard.show
        describe_host(context, self._services, host)
        return context

    def login_environment(self) -> dict[str, str]:
        environment = {"HOME": HOME, "USER": "root", "PWD": HOME, "PATH": PATH, "SHELL": "/bin/bash"}
        if urls := self._services.config.external_etcd_urls:  # set the endpoints, as operators of an external etcd do
            environment["ETCDCTL_ENDPOINTS"] = ",".join(urls)
        return environment

    def _files(self, host: Host, directory: str) -> SessionFiles:
        services = self._services
        if host.name not in self._hosts:
            self._hosts[host.name] = SessionFiles(services.config, host, self._state.files.own, services.pods)
            self._hosts[host.name].translated = self._state.translated
            self._hosts[host.name].system.before_change = self._before_change
        files = copy(self._hosts[host.name])
        files.directory = directory
        return files

    def _before_change(self, files: MachineFiles, path: str) -> None:
        if self.command is not None:
            self.command.note_writing(files, path)

    def enter(self, host: Host) -> Context:
        """The context of a shell that somebody opens on a host."""
        if (node := self._services.pods.nodes.get(host.name)) is not None:
            root_of(node.machine)  # from now on the node has its files, such as /var/log/pods
        return self.context(host)

    def state(self, shell: Shell) -> ShellState:
        """The session as a command of this shell sees it."""
        files = self._files(self._services.kernel.hosts[shell.context.hostname], shell.directory)
        return replace(self._state, files=files, variables=shell.environment())

    def host_of(self, shell: Shell, name: str) -> str:
        """Where a command runs."""
        command = self._state.commands.get(name)
        return self._services.config.client.name if command and command.on_client else shell.context.hostname

    async def _on_host(self, shell: Shell, io: Io, words: list[str], work: Callable[[Process], Awaitable[int]]) -> int:
        """Runs a program as a task of its process. If the shell's host is gone, so is the rest of the line."""
        name = words[0]
        kernel, host = self._services.kernel, self.host_of(shell, name)
        await shell.settle()
        try:
            process = self._services.shell_on(host)
        except OSError as error:
            io.err(f"{shell.name}: {error}\n")
            if host == shell.context.hostname:
                io.err(self._state.translated(localized(
                    "-- this terminal is logged in to {host}: type exit to go back, or open another terminal --\n",
                    host=host,
                )))
                raise Abort(1) from None
            return 1

        async def main() -> int:
            return await work(process)

        task = kernel.start_task(main(), name, process, lambda task, error: None)
        self.running[:] = [*(each for each in self.running if not each.done), task]
        try:
            await task.finished.wait()
        except (Exception, Cancelled):  # it may clean up, until the next Ctrl-C
            task.cancel()
            try:
                await task.finished.wait()
            finally:
                task.kill()
            raise
        finally:
            task.cancel()
        if task.error is not None:
            raise task.error
        if self.command is not None and (task.result == 0 or not process.host.up):
            self.command.note_success(" ".join((name.rpartition("/")[2], *words[1:])))
        if task.result is None and not process.host.up:
            io.err(f"Connection to {host} closed by remote host.\n")
            raise Abort(KILLED)
        if task.result is None:
            io.err("Killed\n")
        return KILLED if task.result is None else int(task.result)

    async def _own(self, shell: Shell, words: list[str], io: Io) -> int:
        name, failures = words[0].rpartition("/")[2], list[Exception]()
        command, is_typed = self._state.commands[name], isinstance(io.stdin, TypedInput)
        if command.lock & self._services.closed():
            io.err(f"{name}: {self._state.translated(_LOCKED)}\n")
            return 1

        async def work(process: Process) -> int:
            task, state = process.kernel.current, self.state(shell)
            assert task is not None and command.run is not None

            def write(output: Write, text: str) -> None:
                try:
                    output(text)
                except (Closed, OutOfMemory) as error:  # the reader is gone, or has too much
                    failures[:] = [error]
                    process.call_later(0, task.cancel)

            invocation = Invocation(
                tuple(words[1:]), process, partial(write, io.out), partial(write, io.err),
                None if is_typed and not command.reads_terminal else io.stdin, io.columns or state.columns,
                bool(io.columns), ReadableFiles(state.files), self._keyboard, state.variables,
                lambda script: shell.for_program(words).run(script, io, (shell.name,)),
            )
            try:
                return await command.run(state, invocation)
            except Cancelled:
                return 0  # the caller knows why
            except (UsageError, InputError, RpcError) as error:
                io.err(f"{error}\n" if isinstance(error, InputError) else f"{name}: {error}\n")
                return 2 if isinstance(error, UsageError) else 1

        code = await self._on_host(shell, io, [name, *words[1:]], work)
        if failures:
            raise failures[0]
        return code

    async def _ssh(self, shell: Shell, options: ParsedOptions, io: Io) -> int:
        """Starts a shell on another host. Only an interactive one has the variables and aliases of this one."""
        if not options.rest:
            raise UsageError("usage: ssh [user@]destination [command]")
        name, timeout_ns = destination_of(options.rest[0], options, port_option="p")
        kernel = self._services.kernel
        try:
            host = kernel.network.resolve(written_address(kernel.hosts[shell.context.hostname], name) or name)
        except Unreachable:
            raise UsageError(f"Could not resolve hostname {name}: Name or service not known") from None

        async def connect(process: Process) -> int:
            try:
                await process.connect(Address(host.name, _CLOSED_PORT), timeout_ns=timeout_ns)
            except ConnectionRefused:
                pass
            except RpcError:
                raise UsageError(f"connect to host {name} port 22: Connection timed out") from None
            return 0

        if code := await self._on_host(shell, io, ["ssh"], connect):
            return code
        there = shell.within(self.enter(host))
        command = ["-c", " ".join(options.rest[1:])] if options.rest[1:] else []
        there.variables, there.functions = self.login_environment(), {}
        there.exported, stdin = dict.fromkeys(there.variables), LineInput() if "n" in options else io.stdin
        status = await there.dispatch(["bash", *command], io._replace(stdin=stdin), last=False)
        stdin.drop_waiting()  # ssh sends its input, whether the command reads it or not
        return status


async def _no_client(*_: object, **__: object) -> int:
    return 127
