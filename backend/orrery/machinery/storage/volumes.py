"""Reads claims and volumes, for printers, the scheduler, controllers and kubelets.

Sources: ``component-helpers/storage/volume`` and ``component-helpers/storage/ephemeral``.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import (
    Document,
    Object,
    annotations_of,
    controller_of,
    dig,
    is_deleting,
    labels_of,
    meta,
    name_of,
    namespace_of,
    put,
    resource_version_of,
    uid_of,
)
from orrery.machinery.selectors import LabelSelector, from_object

CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class"
DEFAULT_CLASS_ANNOTATION = "storageclass.kubernetes.io/is-default-class"
SELECTED_NODE_ANNOTATION = "volume.kubernetes.io/selected-node"
BIND_COMPLETED_ANNOTATION = "pv.kubernetes.io/bind-completed"
BOUND_BY_CONTROLLER_ANNOTATION = "pv.kubernetes.io/bound-by-controller"
PROVISIONED_BY_ANNOTATION = "pv.kubernetes.io/provisioned-by"
PROVISIONER_ANNOTATION = "volume.kubernetes.io/storage-provisioner"
OLD_PROVISIONER_ANNOTATION = "volume.beta.kubernetes.io/storage-provisioner"
CLAIM_FINALIZER = "kubernetes.io/pvc-protection"
VOLUME_FINALIZER = "kubernetes.io/pv-protection"
NO_PROVISIONER = "kubernetes.io/no-provisioner"
WAIT_FOR_FIRST_CONSUMER = "WaitForFirstConsumer"
ISCSI_PORT = 3260
STORAGE_IP = "10.0.0.9"  # of the server that has every NFS export and iSCSI target

_SHORT_MODES = {
    "ReadWriteOnce": "RWO", "ReadOnlyMany": "ROX", "ReadWriteMany": "RWX", "ReadWriteOncePod": "RWOP",
}

TOKEN_VOLUME = "kube-api-access-"  # how the name of the volume with a Pod's token begins
_ANYWHERE = ("name", "projected", "configMap", "secret", "emptyDir", "downwardAPI", "hostPath", "image")
_CAN_BE_READ_ONLY = ("persistentVolumeClaim", "nfs", "iscsi", "fc", "csi", "flexVolume")


def access_modes_text(modes: Any) -> str:
    """``RWO,RWX``: each mode once, in Kubernetes' order."""
    given = list(modes or ())
    return ",".join(short for mode, short in _SHORT_MODES.items() if mode in given)


def class_of(obj: Object) -> str:
    """The storage class of a claim or a volume; ``""`` if it has none."""
    annotated = (meta(obj).get("annotations") or {}).get(CLASS_ANNOTATION)
    return str(annotated if annotated is not None else (obj.get("spec") or {}).get("storageClassName") or "")


def has_class(claim: Object) -> bool:
    """Whether a claim sets a class, which may be the empty one."""
    return CLASS_ANNOTATION in annotations_of(claim) or dig(claim, "spec", "storageClassName") is not None


def capacity_of(volume: Object) -> str:
    """The capacity of a volume, as it is written."""
    return str(((volume.get("spec") or {}).get("capacity") or {}).get("storage", "0"))


def requested_by(claim: Object) -> str:
    """The storage that a claim requests, as it is written."""
    resources = (claim.get("spec") or {}).get("resources") or {}
    return str((resources.get("requests") or {}).get("storage", "0"))


def volume_name_of(claim: Object) -> str:
    """The volume that a claim names, or ``""``."""
    return str((claim.get("spec") or {}).get("volumeName") or "")


def is_bound(claim: Object) -> bool:
    """Whether a claim names its volume and the binding is complete."""
    return bool(volume_name_of(claim)) and BIND_COMPLETED_ANNOTATION in annotations_of(claim)


def is_default_class(storage_class: Object) -> bool:
    """Whether claims without a class get this one."""
    return annotations_of(storage_class).get(DEFAULT_CLASS_ANNOTATION) == "true"


def with_default_class(claim: Document, classes: Iterable[Object]) -> Document:
    """The claim with the default class (of several the newest) if it sets none; otherwise unchanged."""
    defaults = [] if has_class(claim) else [each for each in classes if is_default_class(each)]
    if not defaults:
        return claim
    newest = max(str(meta(each).get("creationTimestamp") or "") for each in defaults)
    chosen = min(name_of(each) for each in defaults if str(meta(each).get("creationTimestamp") or "") == newest)
    return put(claim, "spec", "storageClassName", value=chosen)


def claim_name(pod: Object, volume: Object) -> str:
    """The claim of one of a Pod's volumes; ``""`` if it has none."""
    if volume.get("persistentVolumeClaim"):
        return str(volume["persistentVolumeClaim"].get("claimName", ""))
    return f"{name_of(pod)}-{volume.get('name', '')}" if volume.get("ephemeral") is not None else ""


def claims_of(pod: Object) -> Iterator[tuple[str, bool]]:
    """(claim, whether it belongs to this Pod alone) for each of the Pod's volumes that has a claim."""
    for volume in dig(pod, "spec", "volumes", default=None) or ():
        name = claim_name(pod, volume)
        if name:
            yield name, volume.get("ephemeral") is not None


def used_volumes(pod: Object) -> list[Object]:
    """The Pod's volumes that one of its containers mounts. The kubelet does not set up the others."""
    spec = pod.get("spec") or {}
    if not spec.get("volumes"):
        return []
    names = mounted_names(spec)
    return [volume for volume in spec["volumes"] if volume.get("name") in names]


def mounted_names(spec: Object) -> set[str]:
    """Returns the names of the volumes that a Pod's containers mount or use as devices."""
    return {
        use.get("name") for group in ("initContainers", "containers", "ephemeralContainers")
        for each in spec.get(group) or () for field in ("volumeMounts", "volumeDevices")
        for use in each.get(field) or ()
    }


def uses_storage(spec: Object) -> bool:
    """Whether a Pod has volumes that restrict where it can run: others are made on any node."""
    return any(kind not in _ANYWHERE for volume in spec.get("volumes") or () for kind in volume)


def made_for(pod: Object, claim: Object) -> str:
    """Why the claim of an ephemeral volume does not belong to this Pod; ``""`` if it does."""
    owner = controller_of(claim)
    if owner is not None and owner.get("uid") == uid_of(pod):
        return ""
    return (
        f"PVC {dig(claim, 'metadata', 'namespace')}/{name_of(claim)} was not created for pod "
        f"{dig(pod, 'metadata', 'namespace')}/{name_of(pod)} (pod is not owner)"
    )


# Which volume for which claim (``component-helpers/storage/volume/pv_helpers.go``)


def is_meant_for(volume: Object, claim: Object) -> bool:
    """Whether a volume is reserved for this claim, even if the claim does not know yet."""
    reference = (volume.get("spec") or {}).get("claimRef")
    if not reference or reference.get("name") != name_of(claim):
        return False
    if (reference.get("namespace") or "") != namespace_of(claim):
        return False
    return not reference.get("uid") or reference["uid"] == uid_of(claim)


def can_hold(volume: Object, claim: Object) -> bool:
    """Whether a volume has the right mode and attributes, is large enough and is not being deleted."""
    if is_deleting(volume) or not has_volume_mode(volume, claim) or not has_attributes(volume, claim):
        return False
    return quantity.compare(capacity_of(volume), requested_by(claim)) >= 0


def has_volume_mode(volume: Object, claim: Object) -> bool:
    """Whether both are file systems, or both block devices."""
    return bool(dig(volume, "spec", "volumeMode") == "Block") == bool(dig(claim, "spec", "volumeMode") == "Block")


def has_attributes(volume: Object, claim: Object) -> bool:
    """Whether both name the same VolumeAttributesClass, or none."""
    offered, wanted = (str(dig(each, "spec", "volumeAttributesClassName") or "") for each in (volume, claim))
    return offered == wanted


def mismatch(volume: Object, claim: Object) -> str:
    """Why a claim cannot use the volume that it names; ``""`` if it can."""
    problems = {
        f'the volume is marked for deletion "{name_of(volume)}"': is_deleting(volume),
        "requested PV is too small": quantity.compare(capacity_of(volume), requested_by(claim)) < 0,
        "storageClassName does not match": class_of(volume) != class_of(claim),
        "volumeAttributesClassName does not match": not has_attributes(volume, claim),
        "incompatible volumeMode": not has_volume_mode(volume, claim),
        "incompatible accessMode": not has_modes(volume, claim),
    }
    return next((text for text, applies in problems.items() if applies), "")


def is_free_for(volume: Object, claim: Object, selector: LabelSelector | None) -> bool:
    """Whether a volume is unclaimed and matches the claim's class and labels."""
    phase = dig(volume, "status", "phase")
    if phase not in (None, "Available") or dig(volume, "spec", "claimRef"):
        return False
    if selector is not None and not selector.matches(labels_of(volume)):
        return False
    return class_of(volume) == class_of(claim)


def has_modes(volume: Object, claim: Object) -> bool:
    """Whether a volume has all access modes of a claim."""
    offered = dig(volume, "spec", "accessModes", default=None) or ()
    return all(mode in offered for mode in dig(claim, "spec", "accessModes", default=None) or ())


def fitting[Volume: Mapping[str, Any]](claim: Object, volumes: Iterable[Volume]) -> tuple[list[Volume], list[Volume]]:
    """The volumes reserved for a claim, then the free ones that match it, the smallest first.

    Node affinity is not considered.
    """
    wanted = dig(claim, "spec", "selector")
    selector = None if wanted is None else from_object(wanted)
    able = sorted((volume for volume in volumes if can_hold(volume, claim)), key=name_of)
    meant = [volume for volume in able if is_meant_for(volume, claim) and has_modes(volume, claim)]
    free = [volume for volume in able if is_free_for(volume, claim, selector) and has_modes(volume, claim)]
    return meant, sorted(free, key=lambda volume: quantity.nano(capacity_of(volume)))


def attachment_name(volume: Object, node: str) -> str:
    """The name of the VolumeAttachment of a CSI driver's volume to a node (``csi_attacher.go``, getAttachmentName)."""
    csi = dig(volume, "spec", "csi") or {}
    identity = f"{csi.get('volumeHandle', '')}{csi.get('driver', '')}{node}"
    return f"csi-{hashlib.sha256(identity.encode()).hexdigest()}"


def unique_name(driver: str, handle: str) -> str:
    """By which a node's status names a CSI volume (``GetUniqueVolumeName``)."""
    return f"kubernetes.io/csi/{driver}^{handle}"


def annotated(obj: Object, changes: Mapping[str, str | None]) -> Document:
    """The object with these annotations; None removes one."""
    annotations = {**annotations_of(obj), **changes}
    kept = {key: value for key, value in annotations.items() if value is not None}
    return {**obj, "metadata": {**meta(obj), "annotations": kept}}


def reserved_for(volume: Object, claim: Object) -> Document:
    """The volume with a reference to the claim: the first half of a binding (``GetBindVolumeToClaim``)."""
    reference = dig(volume, "spec", "claimRef")
    bound = volume if reference else annotated(volume, {BOUND_BY_CONTROLLER_ANNOTATION: "yes"})
    if not is_meant_for(volume, claim) or not (reference or {}).get("uid"):
        claim_reference = {
            "kind": "PersistentVolumeClaim", "apiVersion": "v1", "namespace": namespace_of(claim),
            "name": name_of(claim), "uid": uid_of(claim), "resourceVersion": str(resource_version_of(claim)),
        }
        bound = {**bound, "spec": {**bound["spec"], "claimRef": claim_reference}}
    return dict(bound)


def disk_name(source: Object) -> str:
    """By which a node's status names the iSCSI or Fibre Channel disk of a Pod's volume or a PersistentVolume's spec;
    ``""`` for other volumes."""
    if (iscsi := source.get("iscsi")) is not None:
        portal = str(iscsi.get("targetPortal")).removesuffix(f":{ISCSI_PORT}")
        return f"kubernetes.io/iscsi/{portal}:{iscsi.get('iqn')}:{iscsi.get('lun') or 0}"
    if (fc := source.get("fc")) is not None:
        lun = f":{fc.get('lun') or 0}" if fc.get("targetWWNs") else ""
        return f"kubernetes.io/fc/[{' '.join(fc.get('targetWWNs') or fc.get('wwids') or ())}]{lun}"
    return ""


def is_read_only(volume: Object) -> bool:
    """Whether the source of a Pod's volume makes all its mounts read-only."""
    return any(dig(volume, kind, "readOnly") for kind in _CAN_BE_READ_ONLY)


def attached_to(node: Object | None) -> dict[str, str]:
    """The disks that are attached to a node, with the paths of their devices."""
    listed = dig(node, "status", "volumesAttached", default=None) or ()
    return {str(each.get("name")): str(each.get("devicePath") or "") for each in listed}
