"""FlexVolume: a driver is a script on the node, which the kubelet runs to mount and unmount a volume.

A volume that the controller manager has attached is mounted once for the node, and from there for each Pod. Where a
driver does not support a command, the kubelet does the usual thing itself. Source: Kubernetes, pkg/volume/flexvolume.
"""

from __future__ import annotations

from collections.abc import Callable

from orrery.client import ApiClient
from orrery.kernel import RpcError, sleep
from orrery.machinery.objects import Object, dig, name_of, namespace_of, uid_of
from orrery.machinery.storage.flex_volumes import FlexFailed, attaches, flex_disk, flex_options
from orrery.machinery.wire import StatusError
from orrery.node.containerd.host_root import HOST, root_of
from orrery.node.containerd.machine import NETWORK, Machine
from orrery.node.csi import KUBELET
from orrery.node.kubelet.containers.security import fs_group
from orrery.node.kubelet.resources.plugins import MAX_RETRY_NS, RETRY_FIRST_NS
from orrery.node.kubelet.view import Pod
from orrery.node.kubelet.volumes.csi_requests import secret_data
from orrery.node.kubelet.volumes.flex_drivers import FlexDrivers
from orrery.node.kubelet.volumes.folders import VolumeData
from orrery.node.kubelet.volumes.missing_plugins import no_plugin


class FlexVolumes:
    """The machine's mount table says what is mounted at a volume's folder: a path, or the key of an export or a disk.
    """

    def __init__(self, api: ApiClient, machine: Machine) -> None:
        self._api = api
        self._process = api.process
        self._machine = machine
        self._drivers = FlexDrivers(api.process, machine)

    async def mount(
        self, pod: Pod, name: str, source: Object, use_device: Callable[[str], str], *, is_read_only: bool
    ) -> VolumeData:
        """Has the driver mount a volume, unless it is mounted. ``use_device`` gives the path of an attached disk, or
        raises. Raises FlexFailed."""
        driver, mounts = str(source.get("driver")), self._machine.mounts
        about = await self._drivers.about(driver)
        if about is None:
            raise FlexFailed(no_plugin(name))
        where, staged = f"{KUBELET}/pods/{uid_of(pod)}/volumes/{driver.replace('/', '~')}/{name}", _staged(driver, name)
        if attaches(about):
            device = use_device(flex_disk(source, name))
            if not self._machine.has_mounted(staged):
                await self._mount_device(name, source, device, flex_options(source, name, is_read_only=is_read_only))
        if not self._machine.has_mounted(where):
            root_of(self._machine).setdefault(where, None)
            try:
                options = flex_options(source, name, is_read_only=is_read_only, more=await self._of_pod(pod, source))
                if await self._drivers.call(driver, "mount", where, options) is None:
                    if staged not in mounts:
                        raise FlexFailed("Not supported")
                    mounts[where] = mounts[staged]
            except FlexFailed as error:
                mounts.pop(where, None)
                raise FlexFailed(f'MountVolume.SetUp failed for volume "{name}" : {error}') from None
            mounts.setdefault(where, where)
        data = VolumeData(mounts[where]) if mounts[where].startswith(NETWORK) else VolumeData(HOST, mounts[where])
        return data._replace(takes_group=dig(about, "capabilities", "fsGroup") is not False, is_read_only=is_read_only)

    async def _mount_device(self, name: str, source: Object, device: str, options: str) -> None:
        """The data of a disk is the same on every node. Raises FlexFailed."""
        driver, mounts, step = str(source.get("driver")), self._machine.mounts, "WaitForAttach"
        staged, key = _staged(driver, name), NETWORK + flex_disk(source, name)
        try:
            found = await self._drivers.call(driver, "waitforattach", device, options)
            device, step = str(dig(found, "device") or device), "MountDevice"
            self._drivers.devices[device] = key
            root_of(self._machine).setdefault(staged, None)
            answer = await self._drivers.call(driver, "mountdevice", staged, device, options)
        except FlexFailed as error:
            mounts.pop(staged, None)
            raise FlexFailed(f'MountVolume.{step} failed for volume "{name}" : {error}') from None
        mounts.setdefault(staged, key if answer is None else staged)

    async def unmount(self, uid: str) -> None:
        """Has the drivers unmount a Pod's volumes, and the devices that no other Pod uses."""
        begin = f"{KUBELET}/pods/{uid}/volumes/"
        for where in [path for path in self._machine.mounts if path.startswith(begin) and "io~csi/" not in path]:
            folder, _, name = where.removeprefix(begin).rpartition("/")
            driver = folder.replace("~", "/")
            await self._undo(driver, "unmount", where, f'UnmountVolume.TearDown failed for volume "{name}"')
            is_used = any(path.endswith(f"/volumes/{folder}/{name}") for path in self._machine.mounts)
            if not is_used and self._machine.has_mounted(staged := _staged(driver, name)):
                await self._undo(driver, "unmountdevice", staged, f'UnmountDevice failed for volume "{name}"')

    async def _undo(self, driver: str, command: str, where: str, failure: str) -> None:
        """Retries until it succeeds."""
        wait_ns = RETRY_FIRST_NS
        while self._machine.has_mounted(where):
            try:
                await self._drivers.call(driver, command, where)
                break
            except FlexFailed as error:
                self._process.log(f"{failure} : {error}", level="error")
            await sleep(wait_ns)
            wait_ns = min(2 * wait_ns, MAX_RETRY_NS)
        self._machine.mounts.pop(where, None)
        self._drivers.files().remove(where)

    async def _of_pod(self, pod: Pod, source: Object) -> dict[str, str]:
        """The options that only ``mount`` gets. Raises FlexFailed."""
        reference = source.get("secretRef")
        try:
            secrets = await secret_data(self._api, pod, reference)
        except (StatusError, RpcError) as error:
            which = f"{dig(reference, 'namespace') or namespace_of(pod)}/{dig(reference, 'name')}"
            raise FlexFailed(f"couldn't get secret {which} err: {error}") from None
        return {
            "pod.name": name_of(pod), "pod.namespace": namespace_of(pod), "pod.uid": uid_of(pod),
            "serviceAccount.name": dig(pod, "spec", "serviceAccountName", default=""),
            **{f"secret/{key}": value for key, value in secrets.items()},
            **({"mounterArgs.FsGroup": str(fs_group(pod))} if fs_group(pod) is not None else {}),
        }


def _staged(driver: str, name: str) -> str:
    """Where a device is mounted for all Pods of the node."""
    return f"{KUBELET}/plugins/kubernetes.io/flexvolume/{driver}/mounts/{name}"
