"""Parts of a container's status that follow from its spec and its user (pure)."""

from __future__ import annotations

from typing import Any

from orrery.node.cri import ContainerStatus
from orrery.node.kubelet.view import Container

Status = dict[str, Any]


def user_of(status: ContainerStatus) -> Status:
    """The user and groups of its first process."""
    if not status.user:
        return {}
    uid, gid = status.user[:2]
    return {"user": {"linux": {"uid": uid, "gid": gid, "supplementalGroups": sorted(status.user[1:])}}}


def volume_mounts_of(container: Container) -> Status:
    """Its mounts. With recursiveReadOnly, mounts below a read-only one are read-only, too."""
    found = [_mount(each) for each in container.get("volumeMounts") or ()]
    return {"volumeMounts": found} if found else {}


def _mount(mount: Container) -> Status:
    shown = {"name": mount.get("name"), "mountPath": mount.get("mountPath")}
    if not mount.get("readOnly"):
        return shown
    deep = mount.get("recursiveReadOnly") in ("Enabled", "IfPossible")
    return {**shown, "readOnly": True, "recursiveReadOnly": "Enabled" if deep else "Disabled"}
