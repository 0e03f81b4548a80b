"""Finds the PersistentVolume of a Pod's claim, and checks that this node can use it.

Source: Kubernetes, pkg/kubelet/volumemanager (desired_state_of_world_populator).
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from orrery.client import ApiClient
from orrery.kernel import RpcError
from orrery.machinery.objects import dig, is_deleting, name_of, namespace_of, uid_of
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, VOLUMEATTACHMENTS
from orrery.machinery.selectors import node_selector
from orrery.machinery.storage.volumes import attachment_name, made_for, volume_name_of
from orrery.machinery.wire import StatusError
from orrery.node.kubelet.view import Pod
from orrery.node.kubelet.volumes.mounts import NotMounted


class VolumeClaims:
    """``node`` and ``labels``: the node's name and labels."""

    def __init__(self, api: ApiClient, node: str, labels: Callable[[], Mapping[str, str]]) -> None:
        self._api = api
        self._node = node
        self._labels = labels

    async def volume_of(self, pod: Pod, volume: Mapping[str, Any], claim: Mapping[str, Any]) -> Mapping[str, Any]:
        """The PersistentVolume of a Pod's claim, if this node can use it. Raises NotMounted."""
        name, bound = name_of(claim), volume_name_of(claim)
        try:
            there = await self._api.get(PERSISTENTVOLUMES, bound)
        except (StatusError, RpcError) as error:
            raise _unprocessed(pod, volume, name, f"failed to fetch PV {bound} from API server: {error}") from None
        if dig(there, "spec", "claimRef", "uid") != uid_of(claim):
            raise _unprocessed(pod, volume, name, f"found PV object {bound} bound to another PVC")
        required = dig(there, "spec", "nodeAffinity", "required")
        if required is not None and not node_selector(required).matches(self._labels(), ""):
            problem = "no matching NodeSelectorTerms"
            raise NotMounted(f'MountVolume.NodeAffinity check failed for volume "{bound}" : {problem}')
        return there

    async def is_attached(self, volume: Mapping[str, Any]) -> bool:
        """Whether a CSI driver has attached the volume to this node. Waiting for it is not an error."""
        try:
            attachment = await self._api.get(VOLUMEATTACHMENTS, attachment_name(volume, self._node))
        except (StatusError, RpcError):
            return False
        return bool(dig(attachment, "status", "attached"))

    async def claim_of(self, pod: Pod, volume: Mapping[str, Any], name: str) -> Mapping[str, Any]:
        """The claim of a volume. Raises NotMounted unless it is bound."""
        try:
            claim = await self._api.get(PERSISTENTVOLUMECLAIMS, name, namespace_of(pod))
        except (StatusError, RpcError) as error:
            raise _unprocessed(pod, volume, name, f"failed to fetch PVC from API server: {error}") from None
        problem = ""
        if volume.get("ephemeral") is not None:
            problem = made_for(pod, claim)
        if is_deleting(claim):
            problem = problem or "can't start pod because PVC is being deleted"
        if dig(claim, "status", "phase") != "Bound":
            problem = problem or "PVC is not bound"
        if problem:
            raise _unprocessed(pod, volume, name, problem)
        return claim


def _unprocessed(pod: Pod, volume: Mapping[str, Any], claim: str, problem: str) -> NotMounted:
    name = volume.get("name")
    return NotMounted(
        f"Unable to attach or mount volumes: unmounted volumes=[{name}], unattached volumes=[], failed to process "
        f"volumes=[{name}]: error processing PVC {namespace_of(pod)}/{claim}: {problem}"
    )
