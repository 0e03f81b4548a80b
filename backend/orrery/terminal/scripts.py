"""Loops, conditions and `$(…)` in the terminal, and programs that it shares with the containers.

Both run in the containers' interpreter (`orrery.userland`). Here its surroundings are those of the session: the files
of the host, the session's variables, and the terminal's own commands, which it prefers to the shared ones.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import replace
from functools import partial

from orrery.kernel import LocalizedText, localized
from orrery.terminal.command import InputStream, Invocation
from orrery.terminal.context import ShellState, Tool
from orrery.terminal.grammar import split_words
from orrery.terminal.launching import KILLED, NOT_FOUND, launch, process_of
from orrery.terminal.pipes import MAX_WAITING, TypedInput
from orrery.userland.image import ImageProfile
from orrery.userland.shell.builtins import BUILTINS
from orrery.userland.shell.context import Context, Io, Write
from orrery.userland.shell.flow import Closed, NotFound
from orrery.userland.shell.inputs import LineInput
from orrery.userland.shell.interpreter import Shell
from orrery.userland.system.memory import OutOfMemory
from orrery.userland.tools.system.host_tools import NODE_IMAGE

_SUMMARIES: dict[str, LocalizedText] = {
    "awk": localized("prints columns: awk '{print $1}'", "열 출력: awk '{print $1}'"),
    "cut": localized("cuts out columns: cut -d: -f1", "열 잘라 내기: cut -d: -f1"),
    "sed": localized("replaces text: sed 's/a/b/'", "텍스트 바꾸기: sed 's/a/b/'"),
    "tr": localized("replaces or deletes characters", "문자 바꾸기, 삭제"),
    "jq": localized("filters JSON: jq .spec", "JSON 필터링: jq .spec"),
    "base64": localized("encodes; base64 -d decodes", "인코딩, 디코딩: base64 -d"),
    "diff": localized("compares two files", "두 파일 비교"),
    "find": localized("finds files: find . -name '*.yaml'", "파일 찾기: find . -name '*.yaml'"),
    "sha256sum": localized("prints a checksum", "체크섬 출력"),
    "xargs": localized("passes lines as arguments to a command", "줄을 명령의 인수로 전달"),
}
_SHELL_SUMMARIES: dict[str, LocalizedText] = {
    "seq": localized("prints numbers: seq 1 5", "숫자 출력: seq 1 5"),
    "printf": localized("prints formatted text", "형식에 맞춰 출력"),
    "test": localized("checks a file or compares texts", "파일 검사, 텍스트 비교"),
    "timeout": localized("ends a command after a time: timeout 5 CMD", "시간이 지나면 명령 종료: timeout 5 명령"),
    "watch": localized("repeats a command: watch -n 1 kubectl get pods", "명령 반복: watch -n 1 kubectl get pods"),
    "bash": localized("runs a script: bash FILE, bash -c '…'", "스크립트 실행: bash 파일, bash -c '…'"),
}
_MORE = (
    "[", ".", "source", "eval", "read", "unset", "command", "type", "which", "complete", "sh",
    "basename", "dirname", "printenv", "expr",
    "fold", "nl", "rev", "tac", "egrep", "fgrep", "more", "md5sum", "sha1sum", "sha512sum", "nohup", "time", "yes",
    "id", "free", "du", "tar",
    "readlink", "realpath", "rmdir", "stat", "sudo", "apparmor_parser", "aa-status", "nproc", "lscpu",
)
_OWN = ("env", "set", "declare")  # those that print or set the session's variables, when in a script
_PROGRAMS = ("head", "ls", "df", "chmod", "mkdir", "touch", "rm", "mv", "cp",
             *_SUMMARIES, *_SHELL_SUMMARIES, *_MORE, *_OWN)
_HOST = ImageProfile(NODE_IMAGE.name, 0, base="scratch", tools=_PROGRAMS)


class _Stream(LineInput):
    """What is piped or typed into a command of the terminal."""

    is_live = True

    def __init__(self, lines: InputStream) -> None:
        super().__init__()
        self._lines = lines

    async def line(self) -> str | None:
        return await self._lines.line()

    async def piece(self) -> str | None:
        return await self._lines.piece()

    async def rest(self) -> str:
        pieces, size = list[str](), 0
        while (piece := await self.piece()) is not None:
            size += len(piece)
            if size > MAX_WAITING:
                raise OutOfMemory
            pieces.append(piece)
        return "".join(pieces)


class _Surroundings:
    """Runs the terminal's own commands for the interpreter."""

    def __init__(self, state: ShellState, invocation: Invocation) -> None:
        self._state = state
        self._invocation = invocation
        self.io = Io(
            invocation.stdout, invocation.stderr, LineInput() if invocation.stdin is None else _Stream(invocation.stdin)
        )

    def interpreter(self) -> Shell:
        state, host = self._state, self._state.host
        names = [name for name in state.commands if name not in BUILTINS and name not in _PROGRAMS]
        context = Context(
            state.services.kernel, host.name, host.ip, state.files.system, _HOST, host.wall_ns, _no_client,
            commands=dict.fromkeys((*names, *state.aliases), self.run), directory=state.files.directory,
        )
        if (node := state.services.pods.nodes.get(host.name)) is not None:
            context = replace(context, profiles=node.machine.profiles, hardware=node.machine.hardware)
        shell = Shell(context, {}, "-sh")
        shell.variables, shell.arrays = state.variables, state.arrays
        shell.exported = dict.fromkeys(name for name in state.variables if name.isidentifier())
        shell.status = int(state.variables.get("?", "0"))
        return shell

    async def run(self, shell: Shell, words: list[str], io: Io) -> int:
        await shell.settle()
        if words[0] in self._state.aliases:
            return await shell.dispatch(
                [*split_words(f"{self._state.aliases[words[0]]} ")[0], *words[1:]], io, last=False
            )
        name = words[0].rpartition("/")[2]
        tool = self._state.commands[name]
        state = replace(self._state, variables=shell.variables)
        state.files.directory = shell.directory
        try:
            process = process_of(state, tool)
        except OSError as error:
            io.err(f"-sh: {error}\n")
            return 1
        failures: list[Closed | OutOfMemory] = []

        def write(output: Write, text: str) -> None:
            try:
                output(text)
            except (Closed, OutOfMemory) as error:  # the reader is gone, or has too much
                failures[:] = [error]
                command.task.cancel()

        call = replace(
            self._invocation, arguments=tuple(words[1:]), process=process,
            stdout=partial(write, io.out), stderr=partial(write, io.err),
            stdin=self._input(tool, io), is_terminal=self._invocation.is_terminal and io.out is self.io.out,
        )
        command = launch(state, name, tool, call, lambda: None)
        try:
            await command.task.finished.wait()
        finally:
            command.task.cancel()
        self._state.next_host = state.next_host
        if failures or command.is_exhausted:
            raise failures[0] if failures else OutOfMemory()
        if command.code == KILLED:
            io.err("Killed\n")
        return command.code

    def _input(self, tool: Tool, io: Io) -> InputStream | None:
        """The keyboard is only for commands that read it."""
        if io.stdin is not self.io.stdin:
            return io.stdin
        typed = self._invocation.stdin
        return None if isinstance(typed, TypedInput) and not tool.reads_terminal else typed


async def _no_client(*_: object, **__: object) -> int:
    return NOT_FOUND


def shared(name: str) -> Callable[[ShellState, Invocation], Awaitable[int]]:
    """A command of the containers' shell."""

    async def run(state: ShellState, invocation: Invocation) -> int:
        surroundings = _Surroundings(state, invocation)
        shell = surroundings.interpreter()
        kernel, task = state.services.kernel, state.services.kernel.current
        variables, arrays, reasons = dict(state.variables), dict(state.arrays), list[str]()

        def exhausted(reason: str) -> None:
            """A job or a part of a pipeline ends the whole command, too."""
            if not reasons and task is not None and task is not kernel.current:
                task.interrupt(OutOfMemory())
            reasons.append(reason)

        shell.context.memory.on_exhausted = exhausted
        try:
            code = await shell.execute([name, *invocation.arguments], surroundings.io)
            if reasons:
                raise OutOfMemory
            return code
        except NotFound as error:
            invocation.stderr(f"-sh: {error}: command not found\n")
            return NOT_FOUND
        finally:
            if reasons:  # so that the next command has room
                state.variables.clear()
                state.variables.update(variables)
                state.arrays.clear()
                state.arrays.update(arrays)
            state.files.directory = shell.directory
            for job in shell.context.tasks:
                job.kill()

    return run


TEXT_COMMANDS: dict[str, Tool] = {
    name: Tool(shared(name), summary, "files", reads_terminal=True) for name, summary in _SUMMARIES.items()
}
SHELL_COMMANDS: dict[str, Tool] = {
    name: Tool(shared(name), summary, "shell", reads_terminal=True) for name, summary in _SHELL_SUMMARIES.items()
}
UNLISTED: dict[str, Tool] = {
    name: Tool(shared(name), localized("", ""), "shell", reads_terminal=True) for name in _MORE
}
"""Those that `help` leaves out."""
