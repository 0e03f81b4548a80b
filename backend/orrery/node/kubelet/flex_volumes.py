"""FlexVolume: a driver is a script on the node, which the kubelet runs to mount and unmount a volume.

The script may fill the volume's folder, or mount a folder of the node or an NFS export there. Attaching is not
simulated. Source: Kubernetes, pkg/volume/flexvolume.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import orjson

from orrery.client import ApiClient
from orrery.kernel import RpcError, TimeoutExpired, sleep
from orrery.machinery.objects import dig, name_of, namespace_of, uid_of
from orrery.machinery.wire import StatusError
from orrery.node.containerd.contents import PATH
from orrery.node.containerd.host_root import FLEX_DRIVERS, HOST, root_of
from orrery.node.containerd.machine import NETWORK, Machine
from orrery.node.csi import KUBELET
from orrery.node.kubelet.csi_requests import secret_data
from orrery.node.kubelet.plugins import CALL_NS, MAX_RETRY_NS, RETRY_FIRST_NS
from orrery.node.kubelet.security import fs_group
from orrery.node.kubelet.storage_servers import export_of, mount_nfs
from orrery.node.kubelet.view import Pod
from orrery.node.kubelet.volume_folders import VolumeData
from orrery.node.kubelet.volume_plugins import no_plugin
from orrery.node.shell import ContainerFiles, Context, Io, LineInput, NotFound, Shell
from orrery.node.shell.folders import normal
from orrery.node.shell.host_tools import NODE_IMAGE
from orrery.node.shell.tool import paths_of

Object = Mapping[str, Any]

_NOT_SUPPORTED = "Not supported"
_MAX_OUTPUT = 4096  # pieces


class FlexFailed(Exception):
    """A driver is missing or has failed; the message is the kubelet's."""


class FlexVolumes:
    """The machine's mount table says what is mounted at a volume's folder: a path, or the key of an export."""

    def __init__(self, api: ApiClient, machine: Machine) -> None:
        self._api = api
        self._process = api.process
        self._machine = machine
        self._started: dict[str, tuple[str, Object]] = {}  # by driver: its script, and its answer to ``init``

    async def mount(self, pod: Pod, name: str, source: Object, *, is_read_only: bool) -> VolumeData:
        """Has the driver mount a volume, unless it is mounted. Raises FlexFailed."""
        driver = str(source.get("driver")).replace("/", "~")
        about = await self._start(driver)
        if about is None:
            raise FlexFailed(no_plugin(name))
        where, mounts = f"{KUBELET}/pods/{uid_of(pod)}/volumes/{driver}/{name}", self._machine.mounts
        if not self._machine.has_mounted(where):
            root_of(self._machine).setdefault(where, None)
            try:
                options = await self._options(pod, name, source, is_read_only)
                await self._call(driver, "mount", where, orjson.dumps(options, option=orjson.OPT_SORT_KEYS).decode())
            except FlexFailed as error:
                mounts.pop(where, None)
                raise FlexFailed(f'MountVolume.SetUp failed for volume "{name}" : {error}') from None
            mounts.setdefault(where, where)
        data = VolumeData(mounts[where]) if mounts[where].startswith(NETWORK) else VolumeData(HOST, mounts[where])
        return data._replace(takes_group=dig(about, "capabilities", "fsGroup") is not False, is_read_only=is_read_only)

    async def unmount(self, uid: str) -> None:
        """Has the drivers unmount a Pod's volumes; retries until that succeeds."""
        begin = f"{KUBELET}/pods/{uid}/volumes/"
        for where in [path for path in self._machine.mounts if path.startswith(begin) and "io~csi/" not in path]:
            driver, _, name = where.removeprefix(begin).rpartition("/")
            wait_ns = RETRY_FIRST_NS
            while self._machine.has_mounted(where):
                try:
                    await self._call(driver, "unmount", where)
                    break
                except FlexFailed as error:
                    if str(error) == _NOT_SUPPORTED:  # then the kubelet does it itself
                        break
                    self._process.log(f'UnmountVolume.TearDown failed for volume "{name}" : {error}', level="error")
                await sleep(wait_ns)
                wait_ns = min(2 * wait_ns, MAX_RETRY_NS)
            self._machine.mounts.pop(where, None)
            self._files().remove(where)

    async def _start(self, driver: str) -> Object | None:
        """A driver's answer to ``init``, which is called again when its file has changed; None if it cannot be used."""
        script = self._machine.host_file(_program(driver))
        if script is None:
            return None
        if driver not in self._started or self._started[driver][0] != script:
            try:
                self._started[driver] = script, await self._call(driver, "init")
            except FlexFailed as error:
                why = f"error creating Flexvolume plugin from directory {driver}, skipping. Error: {error}"
                self._process.log(f'"Error dynamically probing plugins" err="{why}"', level="error")
                return None
        return self._started[driver][1]

    async def _options(self, pod: Pod, name: str, source: Object, is_read_only: bool) -> dict[str, str]:
        reference = source.get("secretRef")
        try:
            secrets = await secret_data(self._api, pod, reference)
        except (StatusError, RpcError) as error:
            which = f"{dig(reference, 'namespace') or namespace_of(pod)}/{dig(reference, 'name')}"
            raise FlexFailed(f"couldn't get secret {which} err: {error}") from None
        own = {
            "fsType": source.get("fsType") or "", "readwrite": "ro" if is_read_only else "rw", "pvOrVolumeName": name,
            "pod.name": name_of(pod), "pod.namespace": namespace_of(pod), "pod.uid": uid_of(pod),
            "serviceAccount.name": dig(pod, "spec", "serviceAccountName", default=""),
            **{f"secret/{key}": value for key, value in secrets.items()},
            **({"mounterArgs.FsGroup": str(fs_group(pod))} if fs_group(pod) is not None else {}),
        }  # fmt: skip
        return {**{f"kubernetes.io/{key}": value for key, value in own.items()}, **(source.get("options") or {})}

    async def _call(self, driver: str, command: str, *arguments: str) -> Object:
        """Runs the driver and returns its answer. Raises FlexFailed."""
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
                           for key in ("status", "message"))  # fmt: skip
        if status == _NOT_SUPPORTED:
            raise FlexFailed(status)
        if status != "Success":
            raise FlexFailed(f"{command} command failed, status: {status}, reason: {message}")
        if code:
            raise FlexFailed(f"exit status {code}")
        return dict(answer)

    # -- the script's surroundings

    def _files(self) -> ContainerFiles:
        return ContainerFiles(None, {"": root_of(self._machine)})

    async def _run(self, *words: str) -> tuple[int, str]:
        """The exit code of a script, and all that it has printed. Raises FlexFailed."""
        host, files, output = self._machine.host, self._files(), list[str]()
        if not files.can_run(words[0]):
            problem = "permission denied" if files.exists(words[0]) else "no such file or directory"
            raise FlexFailed(f"fork/exec {words[0]}: {problem}")
        files.programs["jq"] = "jq"
        context = Context(
            host.kernel, host.name, host.ip, files, NODE_IMAGE, host.wall_ns, _no_client,
            hardware=self._machine.hardware, commands={"mount": self._mount, "umount": self._umount},
        )  # fmt: skip

        def keep(text: str) -> None:
            if len(output) < _MAX_OUTPUT:
                output.append(text)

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

    async def _mount(self, shell: Shell, words: list[str], io: Io) -> int:
        given = paths_of(words, "to")
        if len(given) != 2:
            io.err("mount: bad usage\n")
            return 1
        what, where = given[0], normal(shell.path(given[1]))
        kind, options = (words[words.index(flag) + 1] if flag in words[:-1] else "" for flag in ("-t", "-o"))
        if {"--bind", "--rbind", "bind", "rbind"} & {*words, *options.split(",")}:
            what = normal(shell.path(what))
            is_there = what != "/" and shell.context.files.is_folder(what)
            problem = "" if is_there else f"mount: {where}: special device {what} does not exist."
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

    async def _umount(self, shell: Shell, words: list[str], io: Io) -> int:
        for path in paths_of(words):
            where = normal(shell.path(path))
            if where not in self._machine.mounts:
                io.err(f"umount: {path}: not mounted.\n")
                return 32
            del self._machine.mounts[where]
        return 0


def _program(driver: str) -> str:
    return f"{FLEX_DRIVERS}/{driver}/{driver.rpartition('~')[2]}"


async def _no_client(name: str, *_: Any, **__: Any) -> int:
    raise NotFound(name)
