"""Runs the FlexVolume drivers of a machine, for its kubelet or its controller manager.

A driver is a script. It may mount a folder of the machine, an NFS export, or a device that has been attached. Source:
Kubernetes, pkg/volume/flexvolume.
"""

from __future__ import annotations

from typing import Any

import orjson

from orrery.kernel import Process, TimeoutExpired
from orrery.machinery.objects import Object, dig
from orrery.machinery.storage.flex_volumes import FlexFailed
from orrery.node.containerd.contents import PATH
from orrery.node.containerd.host_root import FLEX_DRIVERS, root_of
from orrery.node.containerd.machine import NETWORK, Machine
from orrery.node.kubelet.resources.plugins import CALL_NS
from orrery.node.kubelet.volumes.storage_servers import export_of, mount_nfs
from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.folders import normal
from orrery.userland.options import ParsedOptions, UsageError
from orrery.userland.shell.context import Context, Io
from orrery.userland.shell.flow import NotFound
from orrery.userland.shell.inputs import LineInput
from orrery.userland.shell.interpreter import Shell
from orrery.userland.system.memory import SMALL
from orrery.userland.tools.system.host_tools import NODE_IMAGE
from orrery.userland.tools.table import TOOLBOX
from orrery.userland.tools.tool import tool

_NOT_SUPPORTED = "Not supported"
_MAX_OUTPUT = 4096  # pieces


class FlexDrivers:
    """``devices``: by the path of an attached device, the key of its data."""

    def __init__(self, process: Process, machine: Machine) -> None:
        self._process = process
        self._machine = machine
        self._started: dict[str, tuple[str, Object | None]] = {}  # by driver: its script, and its answer to ``init``
        self.devices: dict[str, str] = {}

    async def about(self, driver: str) -> Object | None:
        """A driver's answer to ``init``, which is called again when its file has changed; None if it cannot be used."""
        script = self._machine.host_file(_program(driver))
        if script is None:
            return None
        if driver not in self._started or self._started[driver][0] != script:
            try:
                self._started[driver] = script, await self.call(driver, "init")
            except FlexFailed as error:
                folder = driver.replace("/", "~")
                why = f"error creating Flexvolume plugin from directory {folder}, skipping. Error: {error}"
                self._process.log(f'"Error dynamically probing plugins" err="{why}"', level="error")
                return None
        return self._started[driver][1]

    async def call(self, driver: str, command: str, *arguments: str) -> Object | None:
        """The driver's answer; None if it does not support the command. Raises FlexFailed."""
        code, output = await self._run(_program(driver), command, *arguments)
        if not output.strip():
            raise FlexFailed("unexpected end of JSON input")
        try:
            answer = orjson.loads(output)
        except orjson.JSONDecodeError as error:
            self._process.log(f"Failed to unmarshal output for command: {command}, output: {output!r}", level="error")
            where = "after top-level value" if "after document" in error.msg else "looking for beginning of value"
            raise FlexFailed(f"invalid character '{output[error.pos:][:1]}' {where}") from None
        status, message = (dig(answer, key, default="") if isinstance(answer, dict) else ""
                           for key in ("status", "message"))
        if status == _NOT_SUPPORTED:
            return None
        if status != "Success":
            raise FlexFailed(f"{command} command failed, status: {status}, reason: {message}")
        if code:
            raise FlexFailed(f"exit status {code}")
        return dict(answer)

    # -- the script's surroundings

    def files(self) -> ContainerFiles:
        return ContainerFiles(None, {"": root_of(self._machine)})

    async def _run(self, *words: str) -> tuple[int, str]:
        """The exit code of a script, and all that it has printed. Raises FlexFailed."""
        host, files, output = self._machine.host, self.files(), list[str]()
        if not files.can_run(words[0]):
            problem = "permission denied" if files.exists(words[0]) else "no such file or directory"
            raise FlexFailed(f"fork/exec {words[0]}: {problem}")
        files.programs["jq"] = "jq"
        commands = {
            "mount": tool("-t= -o= --bind --rbind")(self._mount), "umount": tool(harmless="-f -l")(self._umount),
        }
        context = Context(
            host.kernel, host.name, host.ip, files, NODE_IMAGE, host.wall_ns, _no_client, tools=TOOLBOX,
            hardware=self._machine.hardware, commands=commands,
        )

        def keep(text: str) -> None:
            if len(output) < _MAX_OUTPUT:
                output.append(text[:SMALL])

        try:
            with self._process.timeout(CALL_NS):
                code = await Shell(context, {"PATH": PATH}).execute([*words], Io(keep, keep, LineInput()))
        except TimeoutExpired:
            raise FlexFailed("Timeout") from None
        except NotFound:
            raise FlexFailed(f"fork/exec {words[0]}: no such file or directory") from None
        finally:
            for job in context.tasks:
                job.kill()
        return code, "".join(output)

    async def _mount(self, shell: Shell, given: ParsedOptions, io: Io) -> int:
        if len(given.rest) != 2:
            raise UsageError("bad usage")
        what, where = given.rest[0], normal(shell.path(given.rest[1]))
        kind, options = given.last("t"), ",".join(given.all("o"))
        if {"bind", "rbind"} & {*given.values, *options.split(",")}:
            what = normal(shell.path(what))
            is_there = what != "/" and shell.context.files.is_folder(what)
            problem = "" if is_there else f"mount: {where}: special device {what} does not exist."
            what = self._machine.mounts.get(what, what)
        elif what in self.devices:
            what, problem = self.devices[what], ""
        elif kind in ("nfs", "nfs4"):
            nfs = dict(zip(("server", "path"), what.split(":", 1), strict=False))
            problem = await mount_nfs(self._process, self._machine, nfs, options.split(","))
            what = NETWORK + export_of(nfs)
        else:
            what, problem = where, "" if kind == "tmpfs" else f"mount: {where}: unknown filesystem type '{kind}'."
        if problem:
            io.err(f"{problem}\n")
            return 32
        self._machine.mounts[where] = what
        return 0

    async def _umount(self, shell: Shell, given: ParsedOptions, io: Io) -> int:
        for path in given.rest:
            where = normal(shell.path(path))
            if where not in self._machine.mounts:
                io.err(f"umount: {path}: not mounted.\n")
                return 32
            del self._machine.mounts[where]
        return 0


def _program(driver: str) -> str:
    return f"{FLEX_DRIVERS}/{driver.replace('/', '~')}/{driver.rpartition('/')[2]}"


async def _no_client(name: str, *_: Any, **__: Any) -> int:
    raise NotFound(name)
