"""Mounts the volumes of Pods' claims before a Pod's first container, and unmounts them after its last.

A CSI driver stages a volume once for the node and publishes it for each Pod. The request is stored next to the mount
(``vol_data.json``), so that a restarted kubelet can unmount the volume.

Source: Kubernetes, pkg/kubelet/volumemanager; pkg/volume/csi (csi_attacher.go, csi_mounter.go).
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterable, Mapping
from functools import partial
from typing import Any, NamedTuple

import orjson

from orrery.client import ApiClient, EventRecorder
from orrery.kernel import DiskFull, Event, sleep
from orrery.kernel.kept_json import kept_json
from orrery.machinery.objects import dig, key_of, name_of, namespace_of, uid_of
from orrery.machinery.storage.csi_migration import as_csi, inline_as_csi, plugin_of
from orrery.machinery.storage.expansion import waits_for_node
from orrery.machinery.storage.flex_volumes import FlexFailed
from orrery.machinery.storage.volumes import (
    attached_to,
    claim_name,
    claims_of,
    disk_name,
    is_read_only,
    unique_name,
    used_volumes,
)
from orrery.node.containerd.machine import Machine
from orrery.node.csi import KUBELET, device_folder, pod_folder
from orrery.node.events import VolumeChanged
from orrery.node.kubelet.backoff import Backoff
from orrery.node.kubelet.resources.plugins import MAX_RETRY_NS, RETRY_FIRST_NS, Plugins
from orrery.node.kubelet.view import Pod
from orrery.node.kubelet.volumes.claims import VolumeClaims
from orrery.node.kubelet.volumes.csi_calls import (
    PUBLISH,
    STAGE,
    UNPUBLISH,
    UNSTAGE,
    CsiCallFailed,
    CsiStep,
    call_driver,
)
from orrery.node.kubelet.volumes.csi_requests import CsiRequests, CsiVolume, inline_spec
from orrery.node.kubelet.volumes.expansion import VolumeExpander
from orrery.node.kubelet.volumes.flex_volumes import FlexVolumes
from orrery.node.kubelet.volumes.folders import VolumeData, VolumeUse, data_of, own_key, path_problem, use_of
from orrery.node.kubelet.volumes.missing_plugins import mode_problem, mount_problem
from orrery.node.kubelet.volumes.mounts import NotMounted
from orrery.node.kubelet.volumes.storage_servers import server_problem

ATTACH_PAUSE_NS = 500_000_000  # how often it checks whether a volume is attached
_DATA = "/vol_data.json"
_WITH_DRIVER = ("nfs", "csi", "flexVolume")


class _Mounted(NamedTuple):
    """A volume that a driver was asked to publish for a Pod."""

    volume: str
    driver: str
    handle: str
    is_inline: bool = False


class VolumeManager:
    """``node`` and ``labels``: the node's name and labels. ``watched``: the Node as last watched."""

    def __init__(
        self, api: ApiClient, plugins: Plugins, machine: Machine, node: str, labels: Callable[[], Mapping[str, str]],
        watched: Callable[[], Mapping[str, Any]], recorder: EventRecorder,
    ) -> None:
        self._api = api
        self._process = api.process
        self._plugins = plugins
        self._machine = machine
        self._node = node
        self._watched = watched
        self._disks: dict[str, dict[str, None]] = {}  # of iSCSI, Fibre Channel and FlexVolume, by the Pod's UID
        self._claims = VolumeClaims(api, node, labels)
        self._expander = VolumeExpander(api, plugins, recorder, node)
        self._requests = CsiRequests(api)
        self._flex = FlexVolumes(api, machine)
        self._recorder = recorder
        self._again: dict[str, dict[str, CsiVolume]] = {}  # that are published at each sync, by the Pod's UID and name
        self._owners: dict[str, str] = {}  # of ReadWriteOncePod volumes: the Pod's UID
        self._users: dict[str, dict[str, None]] = {}  # the UIDs of Pods, by the claims in ``data``
        self._ready: dict[str, None] = {}  # UIDs of Pods whose volumes are all set up
        self._reconstructed: dict[str, None] = {}  # UIDs of Pods whose volumes are being looked for after a restart
        self._mounted: dict[str, dict[str, _Mounted]] = {}  # possibly mounted volumes, by the Pod's UID and the volume
        self._turns: dict[str, Event] = {}  # by folder: in progress
        self._failures = Backoff(RETRY_FIRST_NS, MAX_RETRY_NS)
        self.data: dict[str, VolumeData] = {}  # where the data of volumes is (``Claims``)
        self.on_change: Callable[[], object] | None = None  # called when ``in_use`` has changed

    def start(self) -> None:
        """Finds the volumes that an earlier kubelet mounted."""
        for path in self._process.disk.list(f"{KUBELET}/pods/"):
            if path.endswith(_DATA):
                data = orjson.loads(self._process.disk.read(path) or b"{}")
                uid, volume = path.removeprefix(f"{KUBELET}/pods/").split("/")[0], data["specVolID"]
                known = _Mounted(volume, data["driverName"], data["volumeHandle"],
                                 data.get("volumeLifecycleMode") == "Ephemeral")
                self._mounted.setdefault(uid, {})[volume] = known

    @property
    def pods(self) -> list[str]:
        """UIDs of Pods with possibly mounted volumes."""
        return [*self._mounted]

    @property
    def in_use(self) -> list[str]:
        """The volumes that must not be detached yet (``volumesInUse`` of the Node)."""
        mounted = {unique_name(each.driver, each.handle) for volumes in self._mounted.values()
                   for each in volumes.values() if not each.is_inline}
        return sorted(mounted.union(*self._disks.values()))

    def used(self, pods: Iterable[Pod]) -> list[VolumeUse]:
        """How full the volumes are that these Pods have mounted."""
        claims = {(namespace_of(pod), name): None for pod in pods if uid_of(pod) in self._ready
                  for name, _ in claims_of(pod)}
        return [use_of(self._machine, *claim, self.data[key]) for claim in claims
                if (key := "/".join(claim)) in self.data]

    # -- setting up

    async def set_up(self, pod: Pod) -> None:
        """Mounts the volumes of the Pod's claims, and those of storage servers and drivers. Raises NotMounted."""
        uid = uid_of(pod)
        if uid in self._ready:
            return
        for volume in used_volumes(pod):
            if problem := mount_problem(volume, self._plugins.has):
                raise NotMounted(problem)
        names = [await self._set_up_one(pod, volume) for volume in _remote_volumes(pod)]
        if names:
            self._ready[uid] = None
            for name in names:
                text = f'MountVolume.SetUp succeeded for volume \\"{name}\\"'
                self._process.log(f'"{text}" pod="{key_of(pod)}"')

    def reconstruct(self, pod: Pod) -> None:
        """Finds out where the volumes of a Pod are that ran before this kubelet started."""
        uid = uid_of(pod)
        if uid in self._ready or uid in self._reconstructed or not _remote_volumes(pod):
            return
        self._reconstructed[uid] = None

        async def look() -> None:
            try:
                await self.set_up(pod)
            except NotMounted as error:
                self._process.log(f'"Unable to find volumes of a running pod" pod="{key_of(pod)}" err="{error}"')
            finally:
                del self._reconstructed[uid]

        self._process.spawn(look(), name=f"volumes of {key_of(pod)}")

    def refresh(self, pod: Pod) -> None:
        """Resizes the file systems of a running Pod's volumes that have grown, and publishes volumes again whose
        drivers require that, in the background."""
        uid = uid_of(pod)
        if uid not in self._ready:
            return
        for name, _ in claims_of(pod):
            if (data := self.data.get(f"{namespace_of(pod)}/{name}")) is not None:
                folder = self._machine.network_storage.get(data.key)
                self._expander.expand_soon(pod, name, has_grown=folder is not None and folder.grown_bytes > 0)
        for volume in self._again.get(uid, {}).values():
            if (target := _target(uid, volume.name)) not in self._turns:
                work = self._in_turn(target, partial(self._republish, pod, volume))
                self._process.spawn(work, name=f"volumes of {key_of(pod)}")

    async def _republish(self, pod: Pod, volume: CsiVolume) -> None:
        try:
            if uid_of(pod) in self._ready:
                await self._publish(pod, volume)
        except CsiCallFailed as error:
            self._recorder.event(pod, "Warning", "FailedMount", str(error))

    async def _set_up_one(self, pod: Pod, volume: Mapping[str, Any]) -> str:
        name = str(volume.get("name"))
        if claim := claim_name(pod, volume):
            return await self._set_up_claim(pod, volume, claim)
        if volume.get("csi") is not None:
            settings = await self._requests.settings_of(str(volume["csi"].get("driver")))
            inline = CsiVolume(name, inline_spec(pod, volume), settings, is_read_only(volume), is_inline=True)
            await self._mount(pod, inline)
            self.data[own_key(pod, volume)] = VolumeData(own_key(pod, volume), takes_group=inline.takes_group)
        if (disk := inline_as_csi(volume)) is not None:
            self.data[own_key(pod, volume)] = await self._mount_attached(pod, volume, disk)
        await self._mount_flex(pod, volume, name, volume)
        await self._connect(pod, name, volume)
        return name

    async def _set_up_claim(self, pod: Pod, volume: Mapping[str, Any], claim: str) -> str:
        found = await self._claims.claim_of(pod, volume, claim)
        there = as_csi(await self._claims.volume_of(pod, volume, found))
        spec, name, data, uid = there["spec"], name_of(there), data_of(there), uid_of(pod)
        if problem := mode_problem(pod, str(volume.get("name")), is_block=data.is_block):
            raise NotMounted(problem)
        if "ReadWriteOncePod" in (spec.get("accessModes") or ()) and self._owners.setdefault(name, uid) != uid:
            why = "volume uses the ReadWriteOncePod access mode and is already in use by another pod"
            raise self._failure(f"{uid}/{name}", f'MountVolume.SetUp failed for volume "{name}" : {why}')
        if spec.get("csi") is not None:
            data = await self._mount_attached(pod, volume, there)
            if data.is_block:
                self._report_device(pod, name)
            if waits_for_node(found):
                await self._expander.expand(pod, claim)
        elif problem := mount_problem({**spec, "name": name}, self._plugins.has):
            raise NotMounted(problem)
        elif problem := path_problem(self._machine, name, spec, data):
            raise self._failure(f"{uid}/{name}", problem)
        self.data[f"{namespace_of(pod)}/{claim}"] = data
        self._users.setdefault(f"{namespace_of(pod)}/{claim}", {})[uid] = None
        await self._mount_flex(pod, volume, name, spec)
        await self._connect(pod, name, spec)
        return name

    async def _mount_attached(self, pod: Pod, volume: Mapping[str, Any], there: Mapping[str, Any]) -> VolumeData:
        """Mounts a CSI driver's PersistentVolume as soon as it is attached. Raises NotMounted."""
        spec, data = there["spec"], data_of(there)
        settings = await self._requests.settings_of(str(spec["csi"]["driver"]))
        if dig(settings, "attachRequired") is not False and not await self._claims.is_attached(there):
            raise NotMounted("", ATTACH_PAUSE_NS)
        persistent = CsiVolume(name_of(there), spec, settings, data.is_read_only or is_read_only(volume))
        await self._mount(pod, persistent)
        return data._replace(takes_group=persistent.takes_group)

    def _report_device(self, pod: Pod, name: str) -> None:
        for path in (f'globalMapPath "{KUBELET}/plugins/kubernetes.io/csi/volumeDevices/{name}/dev"',
                     f'volumeMapPath "{KUBELET}/pods/{uid_of(pod)}/volumeDevices/kubernetes.io~csi"'):
            message = f'MapVolume.MapPodDevice succeeded for volume "{name}" {path}'
            self._recorder.event(pod, "Normal", "SuccessfulMountVolume", message)

    async def _mount_flex(self, pod: Pod, volume: Mapping[str, Any], name: str, source: Mapping[str, Any]) -> None:
        """Has a FlexVolume driver mount the volume, if it is of that kind. Raises NotMounted."""
        if (flex := source.get("flexVolume")) is None:
            return
        try:
            is_locked = is_read_only(volume) or is_read_only(source)
            device = partial(self._use_disk, uid_of(pod))
            self.data[own_key(pod, volume)] = await self._flex.mount(pod, name, flex, device, is_read_only=is_locked)
        except FlexFailed as error:
            raise self._failure(f"{uid_of(pod)}/{name}", str(error)) from None

    async def _connect(self, pod: Pod, name: str, source: Mapping[str, Any]) -> None:
        """Waits until a disk is attached, and connects to the volume's server if it has one. Raises NotMounted."""
        uid = uid_of(pod)
        if disk := disk_name(source):
            self._use_disk(uid, disk)
        if problem := await server_problem(self._process, self._machine, uid, name, source):
            raise self._failure(f"{uid}/{name}", problem)

    def _use_disk(self, uid: str, disk: str) -> str:
        """Notes that a Pod uses a disk, and returns the path of its device. Raises NotMounted until it is attached."""
        attached = attached_to(self._watched())
        if disk not in attached:
            raise NotMounted("", ATTACH_PAUSE_NS)
        before = self.in_use
        self._disks.setdefault(uid, {})[disk] = None
        self._notify_if_changed(before)
        return attached[disk]

    def _failure(self, key: str, message: str) -> NotMounted:
        """After each failure the delay before the next try doubles."""
        now_ns = self._process.now_ns
        self._failures.increase(key, now_ns, now_ns)
        return NotMounted(message, self._failures.current_ns(key))

    async def _mount(self, pod: Pod, volume: CsiVolume) -> None:
        """Has a CSI driver stage and publish a volume. Raises NotMounted."""
        uid, name, source = uid_of(pod), volume.name, volume.spec["csi"]
        mounted = _Mounted(name, str(source["driver"]), str(source["volumeHandle"]), volume.is_inline)
        device = _device(volume)

        async def stage() -> None:
            if self._plugins.has(mounted.driver):
                self._set_mounted(uid, mounted)  # before the call, so that it is unmounted even if the call fails
            if volume.is_inline:
                return
            if not self._machine.has_mounted(device):
                request = {**await self._requests.stage(pod, volume), "staging_target_path": device}
                await call_driver(self._plugins, mounted.driver, STAGE, name, request)
            self._emit_change(pod, name, "staged")

        try:
            await self._in_turn(device, stage)
            if not self._machine.has_mounted(_target(uid, name)):
                await self._publish(pod, volume)
        except CsiCallFailed as error:
            raise self._failure(f"{uid}/{name}", str(error)) from None
        self._failures.forget(f"{uid}/{name}")
        self._emit_change(pod, name, "published")
        if dig(volume.settings, "requiresRepublish"):
            self._again.setdefault(uid, {})[name] = volume

    async def _publish(self, pod: Pod, volume: CsiVolume) -> None:
        """Raises CsiCallFailed."""
        request = {**await self._requests.publish(pod, volume), "target_path": _target(uid_of(pod), volume.name)}
        if not volume.is_inline:
            request["staging_target_path"] = _device(volume)
        await call_driver(self._plugins, str(volume.spec["csi"]["driver"]), PUBLISH, volume.name, request)

    # -- taking down

    async def tear_down(self, uid: str, pod: str) -> None:
        """Unmounts all volumes of a Pod; retries until it succeeds. ``pod``: its namespace and name."""
        self._ready.pop(uid, None)
        self._failures.forget(f"{uid}/")
        self._again.pop(uid, None)
        await self._flex.unmount(uid)
        if uid in self._disks:
            before = self.in_use
            del self._disks[uid]
            self._notify_if_changed(before)
        for mounted in [*self._mounted.get(uid, {}).values()]:
            target = _target(uid, mounted.volume)
            await self._in_turn(target, partial(self._retry_until_done, mounted, UNPUBLISH, {"target_path": target}))
            self._process.emit(VolumeChanged(pod=pod, uid=uid, volume=mounted.volume, state="unpublished"))
            device = device_folder(mounted.driver, mounted.handle)

            async def unstage(mounted: _Mounted = mounted, device: str = device) -> None:
                others = (volumes.values() for other, volumes in self._mounted.items() if other != uid)
                if not mounted.is_inline and not any(mounted in volumes for volumes in others):
                    where = {"staging_target_path": f"{device}/globalmount"}
                    await self._retry_until_done(mounted, UNSTAGE, where)
                    self._process.emit(VolumeChanged(pod=pod, uid=uid, volume=mounted.volume, state="unstaged"))
                self._forget(uid, mounted)

            await self._in_turn(f"{device}/globalmount", unstage)
        self._requests.tokens.forget(uid)
        self._owners = {name: owner for name, owner in self._owners.items() if owner != uid}
        for key in [key for key in self.data if key.startswith(f"{uid}/")]:
            del self.data[key]
        for key, users in [*self._users.items()]:
            users.pop(uid, None)
            if not users:
                del self._users[key], self.data[key]

    async def _retry_until_done(self, mounted: _Mounted, step: CsiStep, where: Mapping[str, str]) -> None:
        body, wait_ns = {"volume_id": mounted.handle, **where}, RETRY_FIRST_NS
        while True:
            try:
                await call_driver(self._plugins, mounted.driver, step, mounted.volume, body)
                return
            except CsiCallFailed as error:
                self._process.log(str(error), level="error")
            await sleep(wait_ns)
            wait_ns = min(2 * wait_ns, MAX_RETRY_NS)

    # -- stored state

    def _set_mounted(self, uid: str, mounted: _Mounted) -> None:
        """Raises NotMounted if the disk is full."""
        before = self.in_use
        self._mounted.setdefault(uid, {})[mounted.volume] = mounted
        self._notify_if_changed(before)
        mode = "Ephemeral" if mounted.is_inline else "Persistent"
        data = {"specVolID": mounted.volume, "driverName": mounted.driver, "volumeHandle": mounted.handle,
                "nodeName": self._node, "volumeLifecycleMode": mode}
        try:
            self._process.disk.write(pod_folder(uid, mounted.volume) + _DATA, kept_json(data))
        except DiskFull:
            path = pod_folder(uid, mounted.volume) + _DATA
            raise NotMounted(
                f'MountVolume.SetUp failed for volume "{mounted.volume}" : open {path}: no space left on device'
            ) from None

    def _forget(self, uid: str, mounted: _Mounted) -> None:
        before = self.in_use
        volumes = self._mounted.get(uid, {})
        volumes.pop(mounted.volume, None)
        if not volumes:
            self._mounted.pop(uid, None)
        self._notify_if_changed(before)
        self._process.disk.delete(pod_folder(uid, mounted.volume) + _DATA)

    def _notify_if_changed(self, before: list[str]) -> None:
        if self.on_change is not None and self.in_use != before:
            self.on_change()

    def _emit_change(self, pod: Pod, volume: str, state: str) -> None:
        self._process.emit(VolumeChanged(pod=key_of(pod), uid=uid_of(pod), volume=volume, state=state))

    async def _in_turn(self, folder: str, work: Callable[[], Awaitable[None]]) -> None:
        """One at a time: a volume is not staged for one Pod while it is unstaged after another."""
        cause = self._process.kernel.cause
        while folder in self._turns:
            await self._turns[folder].wait()
            self._process.kernel.cause = cause
        turn = self._turns[folder] = self._process.event()
        try:
            await work()
        finally:
            del self._turns[folder]
            turn.set()


def _remote_volumes(pod: Pod) -> list[Mapping[str, Any]]:
    """The Pod's volumes that have a claim, a storage server or a driver."""
    return [
        each for each in used_volumes(pod)
        if claim_name(pod, each) or disk_name(each) or plugin_of(each) or any(kind in each for kind in _WITH_DRIVER)
    ]


def _device(volume: CsiVolume) -> str:
    source = volume.spec["csi"]
    return f"{device_folder(source['driver'], source['volumeHandle'])}/globalmount"


def _target(uid: str, volume: str) -> str:
    return f"{pod_folder(uid, volume)}/mount"
