"""scp: sends files to another host over the simulated network."""

from __future__ import annotations

from dataclasses import dataclass

from orrery.kernel import SECOND, Address, Call, Process, RpcError, RpcFailure
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.terminal.files import SessionFiles
from orrery.userland.files.folders import parent_of
from orrery.userland.files.interface import MISSING
from orrery.userland.options import OptionSyntax

SSH_PORT = 22
_OPTIONS = OptionSyntax("-q -r", harmless="-p -C")


@dataclass(frozen=True, slots=True)
class SentFile:
    """A file that is sent to another host. `name`: that of the source, for a path that is a directory there. `inner`:
    its place in a source that is a directory. The trace has only its path and size."""

    path: str
    name: str
    inner: str
    data: bytes

    def to_trace(self) -> dict[str, object]:
        return {"path": self.path, "size_bytes": len(self.data)}


async def scp(shell: ShellState, invocation: Invocation) -> int:
    """scp FILE… HOST:PATH"""
    options, files = _OPTIONS.read(("scp", *invocation.arguments)), shell.files.system
    *sources, target = options.rest or [""]
    host, colon, path = target.partition(":")
    host = host.rpartition("@")[2]
    if not sources or not colon:
        invocation.stderr("usage: scp [-pqr] source ... [user@]host:path\n")
        return 1
    code = 0
    for source in sources:
        resolved = shell.files.resolve(source)
        if not files.exists(resolved) or (files.is_folder(resolved) and "r" not in options):
            invocation.stderr(f"scp: {source}: {'not a regular file' if files.exists(resolved) else MISSING}\n")
            code = 1
            continue
        top = resolved.rpartition("/")[2]
        for inner in files.walk(resolved):
            data = None if files.is_folder(inner) else files.content(inner)
            if data is None and not files.is_folder(inner):
                invocation.stderr(f"scp: {inner}: {files.why_not(inner)}\n")
                return 1
            if data is None:
                continue
            sent = SentFile(path or ".", top, inner.removeprefix(resolved), data)
            if error := await _send(shell, invocation.process, host, sent):
                invocation.stderr(f"{error}\nscp: Connection closed\n")
                return 255
            if "q" not in options and invocation.is_terminal:
                invocation.stdout(f"{inner.rpartition('/')[2]:<40} 100% {max(1, len(data) // 1024):>4}KB\n")
    return code


async def _send(shell: ShellState, process: Process, host: str, file: SentFile) -> str:
    """The error message; "" if there is none."""
    if host not in shell.services.kernel.hosts:
        return f"ssh: Could not resolve hostname {host}: Name or service not known"
    try:
        shell.services.shell_on(host)  # starts the shell that receives the files
    except OSError as error:
        return str(error)
    channel = process.dial(Address(host, SSH_PORT), protocol="tcp")
    try:
        await channel.call("scp", file, timeout_ns=30 * SECOND)
    except RpcFailure as failure:
        return f"scp: {file.path}: {failure.message}"
    except RpcError:
        return f"ssh: connect to host {host} port 22: Connection timed out"
    finally:
        channel.close()
    return ""


def serve(process: Process, files: SessionFiles) -> None:
    """Receives files for the shell's host."""
    made: dict[str, str] = {}  # the directory that is being created as a copy of another, and that one's name

    async def answer(call: Call) -> None:
        if not isinstance(call.body, SentFile):
            raise RpcFailure("Unimplemented", "Protocol error")
        sent, path = call.body, files.resolve(call.body.path)
        if sent.path.endswith("/") or (files.is_directory(path) and made.get(path) != sent.name):
            path = f"{path}/{sent.name}"
        elif sent.inner:
            made.clear()
            made[path] = sent.name
        path += sent.inner
        if problem := files.system.make_folder(parent_of(path)) or files.system.store(path, sent.data):
            raise RpcFailure("ResourceExhausted", problem)

    process.serve(SSH_PORT, answer, protocol="tcp")
