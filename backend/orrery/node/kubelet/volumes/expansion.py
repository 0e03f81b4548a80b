"""Resizes the file system of a volume that has grown: when it is mounted, or at the next sync of a Pod that uses it.

Kubernetes reads every claim at each sync. This kubelet reads a claim only once its device has grown, so that an idle
cluster stays quiet. Source: Kubernetes, pkg/volume/util/operationexecutor (node_expander.go).
"""

from __future__ import annotations

from orrery.client import ApiClient, EventRecorder
from orrery.kernel import RpcError
from orrery.machinery import quantity
from orrery.machinery.objects import name_of, namespace_of, uid_of
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES
from orrery.machinery.storage.csi_migration import csi_of
from orrery.machinery.storage.expansion import ON_NODE, after_error, allocated_to, expanded_to, in_step, waits_for_node
from orrery.machinery.storage.volumes import capacity_of, volume_name_of
from orrery.machinery.wire import StatusError
from orrery.node.csi import pod_folder
from orrery.node.kubelet.resources.plugins import Plugins
from orrery.node.kubelet.view import Pod
from orrery.node.kubelet.volumes.csi_calls import EXPAND, CsiCallFailed, call_driver
from orrery.node.kubelet.volumes.mounts import NotMounted


class VolumeExpander:
    """``node``: the node's name."""

    def __init__(self, api: ApiClient, plugins: Plugins, recorder: EventRecorder, node: str) -> None:
        self._api = api
        self._plugins = plugins
        self._recorder = recorder
        self._node = node
        self._running: dict[str, None] = {}  # by claim
        self._failed: dict[str, None] = {}  # claims whose status may be behind their file system

    def expand_soon(self, pod: Pod, name: str, *, has_grown: bool) -> None:
        """Resizes the volume of a running Pod's claim in the background, if that is needed."""
        key = f"{namespace_of(pod)}/{name}"
        if key in self._running or not (has_grown or key in self._failed):
            return
        self._running[key] = None
        self._failed.pop(key, None)

        async def work() -> None:
            try:
                await self.expand(pod, name)
            except NotMounted:
                self._failed[key] = None
            finally:
                del self._running[key]

        self._api.process.spawn(work(), name=f"expansion of {key}")

    async def expand(self, pod: Pod, name: str) -> None:
        """Resizes the mounted volume of a claim, if the claim waits for that. Raises NotMounted."""
        try:
            await self._expand(pod, name)
        except CsiCallFailed as error:
            self._recorder.event(pod, "Warning", "VolumeResizeFailed", str(error))
            raise NotMounted(str(error)) from None
        except (StatusError, RpcError) as error:
            self._api.process.log(f'"MountVolume.NodeExpandVolume failed" pvc="{name}" err="{error}"', level="error")
            raise NotMounted("") from None

    async def _expand(self, pod: Pod, name: str) -> None:
        claim = await self._api.get(PERSISTENTVOLUMECLAIMS, name, namespace_of(pod))
        if not waits_for_node(claim):
            return
        volume = await self._api.get(PERSISTENTVOLUMES, volume_name_of(claim))
        source, size = csi_of(volume), allocated_to(claim) or capacity_of(volume)
        claim = await self._api.update(PERSISTENTVOLUMECLAIMS, in_step(claim, ON_NODE), "status")
        try:
            await call_driver(self._plugins, str(source.get("driver")), EXPAND, name_of(volume), {
                "volume_id": source.get("volumeHandle"), "capacity_range": {"required_bytes": quantity.units(size)},
                "volume_path": f"{pod_folder(uid_of(pod), name_of(volume))}/mount",
            })
        except CsiCallFailed as error:
            if (failed := after_error(claim, error.why, self._api.process.timestamp(), on_node=True)) != claim:
                await self._api.update(PERSISTENTVOLUMECLAIMS, failed, "status")
            raise
        message = f'MountVolume.NodeExpandVolume succeeded for volume "{name_of(volume)}" {self._node}'
        for involved in (pod, claim):
            self._recorder.event(involved, "Normal", "FileSystemResizeSuccessful", message)
        await self._api.update(PERSISTENTVOLUMECLAIMS, expanded_to(claim, size), "status")
