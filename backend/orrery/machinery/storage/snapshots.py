"""The kinds of volume snapshots. They are custom resources: a cluster has them once their definitions are applied.

Source: kubernetes-csi/external-snapshotter, "Volume Snapshots" in Kubernetes' documentation.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import dig
from orrery.machinery.resource import Resource

GROUP = "snapshot.storage.k8s.io"
DEFAULT_CLASS = "snapshot.storage.kubernetes.io/is-default-class"
ALLOW_MODE_CHANGE = "snapshot.storage.kubernetes.io/allow-volume-mode-change"  # on a content
BEING_DELETED = "snapshot.storage.kubernetes.io/volumesnapshot-being-deleted"  # on a content: it may be deleted now

VOLUMESNAPSHOTS = Resource(GROUP, "v1", "volumesnapshots", "volumesnapshot", "VolumeSnapshot", True)
VOLUMESNAPSHOTCONTENTS = Resource(
    GROUP, "v1", "volumesnapshotcontents", "volumesnapshotcontent", "VolumeSnapshotContent", False
)
VOLUMESNAPSHOTCLASSES = Resource(
    GROUP, "v1", "volumesnapshotclasses", "volumesnapshotclass", "VolumeSnapshotClass", False
)


def has_one_source(content: Mapping[str, Any]) -> bool:
    """Whether a content names either a volume or a snapshot that exists."""
    volume, snapshot = (dig(content, "spec", "source", field) for field in ("volumeHandle", "snapshotHandle"))
    return bool(volume) != bool(snapshot)
