"""mv, cp, scp: for files of the session and of simulated disks; scp sends them over the simulated network."""

from __future__ import annotations

from contextlib import suppress

from orrery.kernel import SECOND, Address, Call, DiskFull, Process, RpcError, RpcFailure
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.terminal.files import SessionFiles
from orrery.userland.options import UsageError, read

SSH_PORT = 22
_FLAGS = {"recursive": False, "force": False, "quiet": False, "preserve": False}
_SHORT = {"r": "recursive", "R": "recursive", "f": "force", "q": "quiet", "p": "preserve", "a": "recursive"}


class SentFile:
    """A file that is sent to another host. `name`: its own, for a path that is a directory there. The trace has only
    its path and size."""

    __slots__ = ("data", "name", "path")

    def __init__(self, path: str, name: str, data: bytes) -> None:
        self.name = name
        self.path = path
        self.data = data

    def to_trace(self) -> dict[str, object]:
        return {"path": self.path, "size_bytes": len(self.data)}


async def mv(shell: ShellState, invocation: Invocation) -> int:
    return await _move("mv", shell, invocation, keep=False)


async def cp(shell: ShellState, invocation: Invocation) -> int:
    return await _move("cp", shell, invocation, keep=True)


async def _move(name: str, shell: ShellState, invocation: Invocation, *, keep: bool) -> int:
    options = read(invocation.arguments, _FLAGS, _SHORT)
    if len(options.rest) < 2:
        raise UsageError("missing file operand")
    *sources, target = options.rest
    if len(sources) > 1 and not shell.files.is_directory(target):
        invocation.stderr(f"{name}: target '{target}': No such file or directory\n")
        return 1
    codes = [await _move_one(name, shell, invocation, source, target, keep, "recursive" in options)
             for source in sources]
    return max(codes)


async def _move_one(
    name: str, shell: ShellState, invocation: Invocation, given: str, where: str, keep: bool, recursive: bool
) -> int:
    source, target = shell.files.resolve(given), shell.files.resolve(where)
    if shell.files.is_directory(target):
        target = f"{target.rstrip('/')}/{source.rpartition('/')[2]}"
    pairs = _pairs(shell.files, source, target)
    if not pairs:
        invocation.stderr(f"{name}: cannot stat '{given}': No such file or directory\n")
        return 1
    if keep and shell.files.is_directory(source) and not recursive:
        invocation.stderr(f"cp: -r not specified; omitting directory '{given}'\n")
        return 1
    if f"{target}/".startswith(f"{source}/"):
        problem = "are the same file" if target == source else "are a directory and a place inside it"
        invocation.stderr(f"{name}: '{given}' and '{where}' {problem}\n")
        return 1
    try:
        await shell.files.store({new: shell.files.content(old) for old, new in pairs})
    except DiskFull:
        invocation.stderr(f"{name}: error writing '{target}': No space left on device\n")
        return 1
    for old, _ in pairs if not keep else ():
        shell.files.discard(old)
    if not keep and shell.files.is_directory(source):
        with suppress(OSError):  # a directory of the system stays
            shell.files.remove(source, recursive=True)
    return 0


async def scp(shell: ShellState, invocation: Invocation) -> int:
    """scp FILE… HOST:PATH: copies files to another host's disk, over the network."""
    options = read(invocation.arguments, _FLAGS, _SHORT)
    *sources, target = options.rest or [""]
    host, colon, path = target.partition(":")
    host = host.rpartition("@")[2]
    if not sources or not colon:
        invocation.stderr("usage: scp [-pqr] source ... [user@]host:path\n")
        return 1
    code = 0
    for source in sources:
        resolved = shell.files.resolve(source)
        if shell.files.is_directory(resolved) or not shell.files.exists(resolved):
            what = "not a regular file" if shell.files.is_directory(resolved) else "No such file or directory"
            invocation.stderr(f"scp: {source}: {what}\n")
            code = 1
            continue
        name = resolved.rpartition("/")[2]
        where = f"{path.rstrip('/')}/{name}" if path.endswith("/") or not path else path
        where = where if where.startswith("/") else f"/root/{where.removeprefix('/')}"
        data = shell.files.content(resolved)
        error = await _send(shell, invocation.process, host, SentFile(where, name, data))
        if error:
            invocation.stderr(f"{error}\nscp: Connection closed\n")
            return 255
        size_kb = max(1, len(data) // 1024)
        if "quiet" not in options and invocation.is_terminal:
            invocation.stdout(f"{name:<40} 100% {size_kb:>4}KB\n")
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

    async def answer(call: Call) -> None:
        if not isinstance(call.body, SentFile):
            raise RpcFailure("Unimplemented", "Protocol error")
        path = call.body.path
        path = files.resolve(f"{path}/{call.body.name}" if files.is_directory(path) else path)
        try:
            await files.store({path: call.body.data})
        except DiskFull:
            raise RpcFailure("ResourceExhausted", "No space left on device") from None

    process.serve(SSH_PORT, answer, protocol="tcp")


def _pairs(files: SessionFiles, source: str, target: str) -> list[tuple[str, str]]:
    """The files to copy: (source, target)."""
    if files.exists(source):
        return [(source, target)]
    return [(path, target + path.removeprefix(source)) for path in files.below(source)]
