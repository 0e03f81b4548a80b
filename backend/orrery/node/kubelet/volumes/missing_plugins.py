"""Volumes that a node cannot mount, because no plugin or driver for them is there (pure)."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

_NO_GIT = (
    "git-repo volume plugin has been disabled; if necessary, it may be re-enabled by enabling the feature-gate "
    "`GitRepoVolumeDriver`"
)
_WITHOUT_PLUGIN = (
    "cephfs", "flocker", "glusterfs", "photonPersistentDisk", "quobyte", "rbd", "scaleIO", "storageos",
)


def mount_problem(volume: Mapping[str, Any], has_driver: Callable[[str], bool]) -> str:
    """Why a Pod's volume cannot be mounted, as in the kubelet's events; "" if it can."""
    name = str(volume.get("name"))
    if volume.get("gitRepo") is not None:
        return f'MountVolume.SetUp failed for volume "{name}" : {_NO_GIT}'
    if any(volume.get(kind) is not None for kind in _WITHOUT_PLUGIN):
        return no_plugin(name)
    if volume.get("mountOptions") and any(volume.get(kind) is not None for kind in ("hostPath", "flexVolume")):
        return (f'MountVolume.MountOptionSupport check failed for volume "{name}" : mount options are not supported '
                "for this volume type")
    driver = str((volume.get("csi") or {}).get("driver") or "")
    if driver and not has_driver(driver):
        return (f'MountVolume.SetUp failed for volume "{name}" : kubernetes.io/csi: mounter.SetUpAt failed to get CSI '
                f"client: driver name {driver} not found in the list of registered CSI drivers")
    return ""


def no_plugin(volume: str) -> str:
    """The message for a volume of a kind that the kubelet does not know."""
    why = f'failed to get Plugin from volumeSpec for volume "{volume}" err=no volume plugin matched'
    return _unprocessed(volume, why)


def mode_problem(pod: Mapping[str, Any], volume: str, *, is_block: bool) -> str:
    """Why a claim's volume cannot be used in the way the Pod's containers do: as a device, or as a folder."""
    spec = pod.get("spec") or {}
    field = "volumeMounts" if is_block else "volumeDevices"
    used = [mount.get("name") for group in ("initContainers", "containers") for each in spec.get(group) or ()
            for mount in each.get(field) or ()]
    mode = "Block" if is_block else "Filesystem"
    return _unprocessed(volume, f"volume {volume} has volumeMode {mode}, but is specified in {field}") if (
        volume in used) else ""


def _unprocessed(volume: str, why: str) -> str:
    return (f"Unable to attach or mount volumes: unmounted volumes=[{volume}], unattached volumes=[], "
            f"failed to process volumes=[{volume}]: {why}")
