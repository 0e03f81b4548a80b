"""Cluster events: what changed, in the terms that plugins use in their hints.

A watch event only has the object's new state. This compares it with the old one and names the differences, so that
waiting Pods are retried only after changes that can matter (Kubernetes' EventsToRegister and QueueingHint).
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import Flag, auto
from typing import Any

from orrery.machinery.objects import Document

NODE = "Node"
ASSIGNED_POD = "AssignedPod"
UNSCHEDULED_POD = "UnscheduledPod"
NAMESPACE = "Namespace"
CLAIM = "PersistentVolumeClaim"
VOLUME = "PersistentVolume"
STORAGE_CLASS = "StorageClass"
CSI_NODE = "CSINode"
CSI_DRIVER = "CSIDriver"
CSI_CAPACITY = "CSIStorageCapacity"
ATTACHMENT = "VolumeAttachment"
RESOURCE_CLAIM = "ResourceClaim"
RESOURCE_SLICE = "ResourceSlice"
DEVICE_CLASS = "DeviceClass"
DEVICE_TAINT_RULE = "DeviceTaintRule"

STORAGE_KINDS = (CLAIM, VOLUME, STORAGE_CLASS, CSI_NODE, CSI_DRIVER, CSI_CAPACITY, ATTACHMENT)
DEVICE_KINDS = (RESOURCE_CLAIM, RESOURCE_SLICE, DEVICE_CLASS, DEVICE_TAINT_RULE)


class Action(Flag):
    """What happened to an object."""

    NONE = 0
    ADD = auto()
    DELETE = auto()
    UPDATE_LABELS = auto()
    UPDATE_TAINTS = auto()
    UPDATE_ALLOCATABLE = auto()
    UPDATE_TOLERATIONS = auto()
    UPDATE_RESOURCES = auto()
    UPDATE_GATES = auto()
    UPDATE = auto()
    UPDATE_GENERATED_CLAIMS = auto()


ACTION_NAMES = {
    Action.ADD: "Add",
    Action.DELETE: "Delete",
    Action.UPDATE_LABELS: "UpdateNodeLabel",
    Action.UPDATE_TAINTS: "UpdateNodeTaint",
    Action.UPDATE_ALLOCATABLE: "UpdateNodeAllocatable",
    Action.UPDATE_TOLERATIONS: "UpdatePodToleration",
    Action.UPDATE_RESOURCES: "UpdatePodScaleDown",
    Action.UPDATE_GATES: "UpdatePodSchedulingGatesEliminated",
    Action.UPDATE: "Update",
    Action.UPDATE_GENERATED_CLAIMS: "UpdatePodGeneratedResourceClaim",
}
"""The names in Kubernetes' metrics and logs (kube-scheduler framework, ``types.go``)."""


def event_label(resource: str, action: Action) -> str:
    """The name that Kubernetes gives the event, such as ``Node/Add`` or ``AssignedPod/UpdatePodLabel``."""
    if action is Action.UPDATE_LABELS and resource != NODE:
        return f"{resource}/Update" if resource == NAMESPACE else f"{resource}/UpdatePodLabel"
    return f"{resource}/{ACTION_NAMES[action]}"


@dataclass(frozen=True, slots=True)
class ClusterEvent:
    """One change: the kind of object, what differs, and the object before and after."""

    resource: str
    actions: Action
    old: Document | None = None
    new: Document | None = None

    @property
    def label(self) -> str:
        """The name that Kubernetes gives the event: ``Node/Add``; the first one if several fields changed."""
        return next((event_label(self.resource, action) for action in self.actions), f"{self.resource}/")


def node_change(old: Document | None, new: Document | None) -> ClusterEvent:
    """The event for a changed Node; ``actions`` is empty if nothing that the scheduler reads differs."""
    if old is None or new is None:
        return ClusterEvent(NODE, Action.ADD if old is None else Action.DELETE, old, new)
    actions = Action.NONE
    if old["metadata"].get("labels") != new["metadata"].get("labels"):
        actions |= Action.UPDATE_LABELS
    old_spec, new_spec = old.get("spec") or {}, new.get("spec") or {}
    # Kubernetes counts cordoning as a change of taints, which follows anyway.
    if old_spec.get("taints") != new_spec.get("taints") or bool(old_spec.get("unschedulable")) != bool(
        new_spec.get("unschedulable")
    ):
        actions |= Action.UPDATE_TAINTS
    if (old.get("status") or {}).get("allocatable") != (new.get("status") or {}).get("allocatable"):
        actions |= Action.UPDATE_ALLOCATABLE
    return ClusterEvent(NODE, actions, old, new)


def object_change(kind: str, old: Document | None, new: Document | None) -> ClusterEvent:
    """The event for a changed object of another kind. Of a Namespace only the labels matter; a DeviceTaintRule changes
    the devices that ResourceSlices offer."""
    if kind == DEVICE_TAINT_RULE:
        return ClusterEvent(RESOURCE_SLICE, Action.UPDATE, old, new)
    if old is None or new is None:
        return ClusterEvent(kind, Action.ADD if old is None else Action.DELETE, old, new)
    actions = Action.UPDATE
    if kind == NAMESPACE:
        same = old["metadata"].get("labels") == new["metadata"].get("labels")
        actions = Action.NONE if same else Action.UPDATE_LABELS
    return ClusterEvent(kind, actions, old, new)


def pod_change(resource: str, old: Document | None, new: Document | None) -> ClusterEvent:
    """The event for a changed Pod that is assigned (ASSIGNED_POD) or pending (UNSCHEDULED_POD)."""
    if old is None or new is None:
        return ClusterEvent(resource, Action.ADD if old is None else Action.DELETE, old, new)
    actions = Action.NONE
    if old["metadata"].get("labels") != new["metadata"].get("labels"):
        actions |= Action.UPDATE_LABELS
    old_spec, new_spec = old.get("spec") or {}, new.get("spec") or {}
    if old_spec is not new_spec:
        if old_spec.get("tolerations") != new_spec.get("tolerations"):
            actions |= Action.UPDATE_TOLERATIONS
        if _resources(old_spec) != _resources(new_spec):
            actions |= Action.UPDATE_RESOURCES
        if old_spec.get("schedulingGates") and not new_spec.get("schedulingGates"):
            actions |= Action.UPDATE_GATES
    if new_spec.get("resourceClaims") and _generated_claims(old) != _generated_claims(new):
        actions |= Action.UPDATE_GENERATED_CLAIMS
    return ClusterEvent(resource, actions, old, new)


def _resources(spec: Document) -> list[Any]:
    containers = (spec.get("containers") or []) + (spec.get("initContainers") or [])
    return [spec.get("resources"), *(container.get("resources") for container in containers)]


def _generated_claims(pod: Document) -> Any:
    return (pod.get("status") or {}).get("resourceClaimStatuses")
