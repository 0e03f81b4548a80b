"""NodeVolumeLimits: a CSI driver can attach a limited number of volumes to a node.

Against a driver's limit (CSINode) count the volumes of the Pods on the node, those still attached to it
(VolumeAttachment), and the Pod's own ones that are not among them. As in Kubernetes, a volume that is still attached
while its next Pod is scheduled counts twice. A claim without a volume counts for the driver of its class. Drivers may
require that Pods with their volumes only run where they are installed. Source: kube-scheduler
``plugins/nodevolumelimits/csi.go``.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from orrery.machinery.objects import Document, dig, name_of, namespace_of
from orrery.machinery.storage.csi_migration import csi_of, driver_of
from orrery.machinery.storage.volumes import claims_of, class_of, made_for, volume_name_of
from orrery.scheduler.changes import (
    ASSIGNED_POD,
    ATTACHMENT,
    CLAIM,
    CSI_DRIVER,
    CSI_NODE,
    STORAGE_CLASS,
    VOLUME,
    Action,
    ClusterEvent,
)
from orrery.scheduler.framework import (
    SKIP,
    SUCCESS,
    EventHint,
    FilterCheck,
    FilterPlugin,
    Status,
    failure,
    unresolvable,
    unschedulable,
)
from orrery.scheduler.remedies import Remedy, remedy
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo, Snapshot
from orrery.scheduler.state.objects import ObjectsByKind
from orrery.scheduler.storage.claims import has_claims, is_of_pod, not_found

REASON = "node(s) exceed max volume count"

Attached = dict[str, str]
"""The driver of each volume, by the driver's name and its handle of the volume."""


def driver_missing(driver: str) -> str:
    """The reason for a node that lacks a required driver."""
    return f"{driver} CSI driver is not installed on the node"


def _attachable(pod: PodInfo, volumes: ObjectsByKind, found: Attached, *, new: bool) -> Status | None:
    """Adds the volumes of a Pod that have to be attached. The claims of a new Pod have to exist."""
    for name, ephemeral in claims_of(pod.object):
        claim = volumes.get(CLAIM, name, pod.namespace)
        if claim is None:
            if new:
                return unresolvable(f"looking up PVC {pod.namespace}/{name}: {not_found(name)}")
            continue
        if ephemeral and (why := made_for(pod.object, claim)):
            return failure(why)
        driver, handle = _csi_of(claim, volumes)
        if driver and handle:
            found[f"{driver}/{handle}"] = driver
    return None


def _csi_of(claim: Document, volumes: ObjectsByKind) -> tuple[str, str]:
    """The driver and handle of a claim's volume; if there is no volume yet, the claim stands for the handle."""
    name = volume_name_of(claim)
    volume = volumes.get(VOLUME, name) if name else None
    if volume is not None:
        csi = csi_of(volume)
        return csi.get("driver", ""), csi.get("volumeHandle", "")
    wanted = class_of(claim)
    storage_class = volumes.get(STORAGE_CLASS, wanted) if wanted else None
    if storage_class is None:
        return "", ""
    return driver_of(storage_class.get("provisioner", "")), f"claim {namespace_of(claim)}/{name_of(claim)}"


class _Check(FilterCheck):
    __slots__ = ("_attachments", "_complaint", "_needed", "_new", "_volumes")

    def __init__(self, pod: PodInfo, volumes: ObjectsByKind) -> None:
        self._volumes = volumes
        self._new: Attached = {}
        self._complaint = _attachable(pod, volumes, self._new, new=True)
        drivers = dict.fromkeys(self._new.values())
        self._needed = [name for name in drivers if _keeps_off(volumes.get(CSI_DRIVER, name))]
        self._attachments: dict[str, Attached] = {}
        for each in volumes.all(ATTACHMENT) if self._new else ():
            volume = volumes.get(VOLUME, str(dig(each, "spec", "source", "persistentVolumeName", default="")))
            handle = csi_of(volume).get("volumeHandle")
            if handle:
                driver = each["spec"].get("attacher", "")
                there = self._attachments.setdefault(each["spec"].get("nodeName", ""), {})
                there[f"{driver}/{handle}"] = driver

    def filter(self, node: NodeInfo) -> Status:
        if self._complaint is not None:
            return self._complaint
        if not self._new:
            return SUCCESS
        csi_node = self._volumes.get(CSI_NODE, node.name)
        missing = self._missing(csi_node) if self._needed else None
        if missing is not None:
            return unschedulable(driver_missing(missing))
        limits = _limits(csi_node) if csi_node is not None else None
        if not limits:
            return SUCCESS
        counts = self._counts(node)
        if isinstance(counts, Status):
            return counts
        too_many = any(counts.get(driver, 0) > limits[driver] for driver in self._new.values() if driver in limits)
        return unschedulable(REASON) if too_many else SUCCESS

    def _missing(self, csi_node: Document | None) -> str | None:
        there = [each.get("name") for each in dig(csi_node or {}, "spec", "drivers", default=None) or ()]
        return next((name for name in self._needed if name not in there), None)

    def _counts(self, node: NodeInfo) -> dict[str, int] | Status:
        """The number of attached volumes by driver, with this Pod."""
        attached: Attached = {}
        for pod in node.pods.values():
            if pod.spec.get("volumes"):
                complaint = _attachable(pod, self._volumes, attached, new=False)
                if complaint is not None:
                    return complaint
        fresh = [driver for volume, driver in self._new.items() if volume not in attached]
        counts = Counter(fresh)
        if fresh:
            counts.update({**self._attachments.get(node.name, {}), **attached}.values())
        return {driver: counts[driver] for driver in fresh}

    def remedies(self, node: NodeInfo) -> Sequence[Remedy]:
        csi_node = self._volumes.get(CSI_NODE, node.name)
        missing = self._missing(csi_node)
        if missing is not None:
            return (remedy("install-driver", driver=missing),)
        limits, counts = _limits(csi_node), self._counts(node)
        if self._complaint is not None or isinstance(counts, Status):
            return ()
        return tuple(
            remedy("attach-more", driver=driver, count=count - limits[driver])
            for driver, count in counts.items() if driver in limits and count > limits[driver]
        )


def _keeps_off(driver: Document | None) -> bool:
    return driver is not None and bool(dig(driver, "spec", "preventPodSchedulingIfMissing"))


def _limits(csi_node: Document | None) -> dict[str, int]:
    drivers = dig(csi_node or {}, "spec", "drivers", default=None) or ()
    counts = ((each.get("name", ""), dig(each, "allocatable", "count")) for each in drivers)
    return {name: int(count) for name, count in counts if count is not None}


class NodeVolumeLimits(FilterPlugin):
    """Rejects nodes whose drivers cannot attach all volumes of the Pod."""

    name = "NodeVolumeLimits"
    points = ("PreFilter", "Filter")

    def pre_filter(self, pod: PodInfo, snapshot: Snapshot) -> FilterCheck | Status:
        return _Check(pod, snapshot.volumes) if has_claims(pod) else SKIP

    def hints(self) -> Sequence[EventHint]:
        return (
            EventHint(CSI_NODE, Action.ADD, lambda pod, event: True),
            EventHint(CSI_NODE, Action.UPDATE, _limit_was_raised),
            EventHint(ASSIGNED_POD, Action.DELETE, lambda pod, event: _had_claims(event)),
            EventHint(CLAIM, Action.ADD, is_of_pod),
            EventHint(ATTACHMENT, Action.DELETE, lambda pod, event: True),
        )


def _had_claims(event: ClusterEvent) -> bool:
    return event.old is not None and any(True for _ in claims_of(event.old))


def _limit_was_raised(pod: PodInfo, event: ClusterEvent) -> bool:
    before, after = _limits(event.old), _limits(event.new)
    names = [[each.get("name") for each in dig(obj or {}, "spec", "drivers", default=None) or ()]
             for obj in (event.old, event.new)]
    installed = any(name not in names[0] for name in names[1])
    return installed or any(after[name] > before.get(name, 0) for name in after)
