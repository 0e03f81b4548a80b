"""scp: copies files to or from another host over the simulated network. It shares the rules for logins with ssh."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from orrery.kernel import SECOND, Address, Call, Process, RpcError, RpcFailure
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.terminal.files import SessionFiles
from orrery.userland.files.folders import parent_of
from orrery.userland.files.interface import MISSING, FileStatus
from orrery.userland.options import OptionSyntax, ParsedOptions, UsageError

SSH_PORT = 22
_WITHOUT_EFFECT = ("stricthostkeychecking", "userknownhostsfile", "batchmode", "loglevel")
_OPTIONS = OptionSyntax("-q -r -p -P=", harmless="-C", diagnostics="-v")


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


@dataclass(frozen=True, slots=True)
class WantedFiles:
    """What scp copies: `source`, with all that is in it if `is_deep`, to `target`."""

    source: str
    target: str
    is_deep: bool
    keeps: bool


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
    """scp FILE… HOST:PATH, or scp HOST:FILE… PATH"""
    options = _OPTIONS.read(("scp", *invocation.arguments))
    options.report_diagnostics(invocation.stderr)
    *sources, target = options.rest or [""]
    is_upload = ":" in target
    if not sources or any((":" in source) == is_upload for source in sources):
        raise UsageError("only copies between this host and another are simulated: scp FILE HOST:PATH, or the reverse")
    code, receiver = 0, _Receiver(shell.files)
    for source in sources:
        remote, _, path = (target if is_upload else source).partition(":")
        host, _ = destination_of(remote, options, port_option="P")
        paths = (source, path or ".") if is_upload else (path or ".", target)
        wanted = WantedFiles(*paths, "r" in options, "p" in options)
        try:
            for sent in _read(shell.files, wanted) if is_upload else await _call(shell, invocation, host, wanted):
                if is_upload:
                    await _call(shell, invocation, host, sent)
                else:
                    receiver.store(sent)
                if "q" not in options and invocation.is_terminal and sent.status.kind != "d":
                    name = (sent.name + sent.inner).rpartition("/")[2]
                    invocation.stdout(f"{name:<40} 100% {max(1, len(sent.data) // 1024):>4}KB\n")
        except RpcFailure as failure:
            invocation.stderr(f"scp: {failure.message}\n")
            code = 1
        except OSError as error:
            invocation.stderr(f"{error}\nscp: Connection closed\n")
            return 255
    return code


def _read(files: SessionFiles, wanted: WantedFiles) -> Iterator[SentFile]:
    """Raises RpcFailure."""
    system, resolved = files.system, files.resolve(wanted.source)
    if not system.exists(resolved) or (system.is_folder(resolved) and not wanted.is_deep):
        raise RpcFailure("NotFound", f"{wanted.source}: {'not a regular file' if system.exists(resolved) else MISSING}")
    for inner in system.walk(resolved, top_first=False):
        data, status = b"" if system.is_folder(inner) else system.content(inner), system.stat(inner)
        if data is None or status is None:
            raise RpcFailure("NotFound", f"{inner}: {system.why_not(inner)}")
        top = resolved.rpartition("/")[2]
        yield SentFile(wanted.target, top, inner.removeprefix(resolved), data, status, wanted.keeps)


async def _call(shell: ShellState, invocation: Invocation, host: str, body: SentFile | WantedFiles) -> Any:
    """Raises OSError if the host cannot be reached, and RpcFailure if it refuses."""
    if host not in shell.services.kernel.hosts:
        raise OSError(f"ssh: Could not resolve hostname {host}: Name or service not known")
    shell.services.shell_on(host)  # starts the shell that answers
    channel = invocation.process.dial(Address(host, SSH_PORT), protocol="tcp")
    try:
        return await channel.call("scp", body, timeout_ns=30 * SECOND)
    except RpcFailure:
        raise
    except RpcError:
        raise OSError(f"ssh: connect to host {host} port 22: Connection timed out") from None
    finally:
        channel.close()


class _Receiver:
    """Writes the files that arrive."""

    def __init__(self, files: SessionFiles) -> None:
        self._files = files
        self._made: dict[str, str] = {}  # the directory that is being created as a copy of another, and that one's name

    def store(self, sent: SentFile) -> None:
        """Raises RpcFailure."""
        files, made, path = self._files, self._made, self._files.resolve(sent.path)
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
            raise RpcFailure("ResourceExhausted", f"{sent.path}: {problem}")


def serve(process: Process, files: SessionFiles) -> None:
    """Receives and sends files for the shell's host."""
    receiver = _Receiver(files)

    async def answer(call: Call) -> list[SentFile] | None:
        if isinstance(call.body, WantedFiles):
            return [*_read(files, call.body)]
        if not isinstance(call.body, SentFile):
            raise RpcFailure("Unimplemented", "Protocol error")
        receiver.store(call.body)
        return None

    process.serve(SSH_PORT, answer, protocol="tcp")
