"""scp: sends files to another host over the simulated network. It shares the rules for logins with ssh."""

from __future__ import annotations

import re
from dataclasses import dataclass

from orrery.kernel import SECOND, Address, Call, Process, RpcError, RpcFailure
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.terminal.files import SessionFiles
from orrery.userland.files.folders import parent_of
from orrery.userland.files.interface import MISSING, FileStatus
from orrery.userland.options import OptionSyntax, ParsedOptions, UsageError

SSH_PORT = 22
_WITHOUT_EFFECT = ("stricthostkeychecking", "userknownhostsfile", "batchmode", "loglevel")
_OPTIONS = OptionSyntax("-q -r -p -P=", harmless="-C")


@dataclass(frozen=True, slots=True)
class SentFile:
    """A file that is sent to another host. `name`: that of the source, for a path that is a directory there. `inner`:
    its place in a source that is a directory; a directory follows its contents. `keeps`: its time and permissions
    replace those there. The trace has only its path and size."""

    path: str
    name: str
    inner: str
    data: bytes
    status: FileStatus
    keeps: bool

    def to_trace(self) -> dict[str, object]:
        return {"path": self.path, "size_bytes": len(self.data)}


def destination_of(text: str, options: ParsedOptions, *, port_option: str) -> tuple[str, int]:
    """The host of ``[user@]host``, and how long connecting may take. Raises UsageError."""
    settings = {"user": "root", "port": str(SSH_PORT), "connecttimeout": "5"}
    for setting in options.all("o"):
        name, value, *_ = *re.split(r"[= ]+", setting, maxsplit=1), ""
        if name.lower() not in (*settings, *_WITHOUT_EFFECT):
            raise UsageError(f"the setting {name} is unknown or not simulated")
        settings[name.lower()] = value
    user, _, host = text.rpartition("@")
    if (user := options.last("l") or user or settings["user"]) != "root":
        raise UsageError(f"logging in as {user} is not simulated; use root@{host}")
    if (port := options.last(port_option, settings["port"])) != str(SSH_PORT):
        raise UsageError(f"connect to host {host} port {port}: the simulated SSH servers listen only on {SSH_PORT}")
    if not re.fullmatch(r"[1-9][0-9]{0,5}", seconds := settings["connecttimeout"]):
        raise UsageError(f"ConnectTimeout={seconds} is invalid or not simulated; give a number of seconds")
    return host, int(seconds) * SECOND


async def scp(shell: ShellState, invocation: Invocation) -> int:
    """scp FILE… HOST:PATH"""
    options, files = _OPTIONS.read(("scp", *invocation.arguments)), shell.files.system
    *sources, target = options.rest or [""]
    host, colon, path = target.partition(":")
    if not sources or not colon:
        invocation.stderr("usage: scp [-pqr] source ... [user@]host:path\n")
        return 1
    code, (host, _) = 0, destination_of(host, options, port_option="P")
    for source in sources:
        resolved = shell.files.resolve(source)
        if not files.exists(resolved) or (files.is_folder(resolved) and "r" not in options):
            invocation.stderr(f"scp: {source}: {'not a regular file' if files.exists(resolved) else MISSING}\n")
            code = 1
            continue
        top = resolved.rpartition("/")[2]
        for inner in files.walk(resolved, top_first=False):
            data, status = b"" if files.is_folder(inner) else files.content(inner), files.stat(inner)
            if data is None or status is None:
                invocation.stderr(f"scp: {inner}: {files.why_not(inner)}\n")
                return 1
            sent = SentFile(path or ".", top, inner.removeprefix(resolved), data, status, "p" in options)
            if error := await _send(shell, invocation.process, host, sent):
                invocation.stderr(f"{error}\nscp: Connection closed\n")
                return 255
            if "q" not in options and invocation.is_terminal and status.kind != "d":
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
        system, is_folder = files.system, sent.status.kind == "d"
        if is_folder and not sent.inner:
            made.clear()
        is_new, mode = not system.exists(path), sent.status.access.mode
        problem = system.make_folder(path if is_folder else parent_of(path))
        problem = problem or ("" if is_folder else system.store(path, sent.data))
        if not problem and (sent.keeps or is_new):
            mode &= ~(0 if sent.keeps else system.user.umask)
            problem = system.set_access(path, system.access(path)._replace(mode=mode))
        if problem := problem or (system.touch(path, sent.status.changed_ns) if sent.keeps else ""):
            raise RpcFailure("ResourceExhausted", problem)

    process.serve(SSH_PORT, answer, protocol="tcp")
