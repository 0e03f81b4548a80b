"""PersistentVolumes."""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Mapping
from typing import Any

from orrery.machinery.encoding.internal_json import difference, internal
from orrery.machinery.objects import Document, annotations_of, dig, is_deleting, name_of, put
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import AGE, NAME, UNSET, Cells, Column, age
from orrery.machinery.storage.volumes import access_modes_text, class_of
from orrery.machinery.validation import placement
from orrery.machinery.validation.causes import IMMUTABLE, forbidden, invalid, not_supported, required
from orrery.machinery.validation.pod_fields import choice
from orrery.machinery.validation.pod_warnings import CURRENT_LABELS
from orrery.machinery.validation.volume_sources import PERSISTENT, of_volume
from orrery.machinery.validation.volumes import access_modes, class_name, not_negative, positive, volume_mode
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import fill_source, part_of, round_amounts, set_defaults
from orrery.machinery.writing.strategy import Strategy

RECLAIM_POLICIES = ("Delete", "Recycle", "Retain")
_MOUNT_OPTIONS = "volume.beta.kubernetes.io/mount-options"
_WITHOUT_OPTIONS = ("csi", "hostPath", "local", "fc", "flexVolume", "flocker", "portworxVolume", "scaleIO")


def _fill_defaults(volume: Document) -> None:
    set_defaults(part_of(volume, "status"), phase="Pending")
    spec = part_of(volume, "spec")
    set_defaults(spec, persistentVolumeReclaimPolicy="Retain", volumeMode="Filesystem")
    round_amounts(spec, "capacity")
    fill_source(spec)


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    causes = [] if spec.get("accessModes") else [required("spec.accessModes")]
    causes += access_modes(spec, "spec")
    capacity = spec.get("capacity") or {}
    if not capacity:
        causes.append(required("spec.capacity"))
    if set(capacity) != {"storage"}:
        causes.append(not_supported("spec.capacity", dict(sorted(capacity.items())) or None, ("storage",)))
    for name, amount in capacity.items():
        causes += not_negative(f"spec.capacity[{name}]", amount) + positive(f"spec.capacity[{name}]", amount)
    policy, nodes = spec.get("persistentVolumeReclaimPolicy"), spec.get("nodeAffinity")
    causes += choice(policy, RECLAIM_POLICIES, "spec.persistentVolumeReclaimPolicy")
    if nodes is not None and nodes.get("required") is None:
        causes.append(required("spec.nodeAffinity.required", "must specify required node constraints"))
    elif nodes is not None:
        causes += placement.node_selector(nodes["required"], "spec.nodeAffinity.required")
    causes += of_volume(spec, name_of(obj))
    folder = dig(spec, "hostPath", "path", default="")
    if policy == "Recycle" and folder.startswith("/") and posixpath.normpath(f"/{folder.lstrip('/')}") == "/":
        detail = "may not be 'recycle' for a hostPath mount of '/'"
        causes.append(forbidden("spec.persistentVolumeReclaimPolicy", detail))
    causes += class_name(spec, "spec") + volume_mode(spec, "spec") + _attributes_class(spec)
    if _MOUNT_OPTIONS in annotations_of(obj) and any(spec.get(kind) is not None for kind in _WITHOUT_OPTIONS):
        detail = "may not specify mount options for this volume type"
        causes.append(forbidden(f"metadata.annotations.{_MOUNT_OPTIONS}", detail))
    return causes


def _attributes_class(spec: Mapping[str, Any]) -> list[StatusCause]:
    name, field = spec.get("volumeAttributesClassName"), "spec.volumeAttributesClassName"
    if name is None:
        return []
    causes = class_name(spec, "spec", "volumeAttributesClassName") if name else [
        required(field, "an empty string is disallowed")
    ]
    detail = "has to be specified when using volumeAttributesClassName"
    return causes if spec.get("csi") is not None else [*causes, required("spec.csi", detail)]


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """Source, mode and node affinity are immutable."""
    fresh, stored = new.get("spec") or {}, old.get("spec") or {}
    causes: list[StatusCause] = []
    sources = {source: _source(fresh, stored, source) for source in PERSISTENT}
    if any(source != stored.get(kind) for kind, source in sources.items()):
        changes = difference(stored, sources, "PersistentVolumeSpec")
        detail = f"spec.persistentvolumesource is immutable after creation\n{changes}"
        causes.append(forbidden("spec.persistentvolumesource", detail))
    if fresh.get("volumeMode") != stored.get("volumeMode"):
        causes.append(invalid("volumeMode", fresh.get("volumeMode"), IMMUTABLE))
    nodes = fresh.get("nodeAffinity")
    if stored.get("nodeAffinity") is not None and nodes not in (stored["nodeAffinity"], _today(stored["nodeAffinity"])):
        shown = None if nodes is None else internal(nodes, "VolumeNodeAffinity")
        causes.append(invalid("nodeAffinity", shown, f"{IMMUTABLE}, except for updating from beta label to GA"))
    if stored.get("volumeAttributesClassName") is not None and fresh.get("volumeAttributesClassName") is None:
        detail = "update from non-nil value to nil is forbidden"
        causes.append(forbidden("spec.volumeAttributesClassName", detail))
    return causes


def _source(spec: Mapping[str, Any], stored: Mapping[str, Any], kind: str) -> Any:
    """A volume's source, without the Secret for expansion if that was added."""
    given, secret = spec.get(kind), "controllerExpandSecretRef"
    if kind != "csi" or given is None or secret in (stored.get(kind) or {}):
        return given
    return {field: value for field, value in given.items() if field != secret}


def _today(nodes: Mapping[str, Any]) -> Any:
    """The node affinity with the current names of labels in place of their beta names."""
    terms = [
        {**term, "matchExpressions": [
            {**each, "key": CURRENT_LABELS.get(each.get("key", ""), each.get("key"))}
            for each in term.get("matchExpressions") or ()
        ]}
        for term in dig(nodes, "required", "nodeSelectorTerms", default=())
    ]
    return {**nodes, "required": {**(nodes.get("required") or {}), "nodeSelectorTerms": terms}}


CLASS = Column("StorageClass", "The storage class.")


ATTRIBUTES = Column("VolumeAttributesClass", "The VolumeAttributesClass.")


VOLUME_MODE = Column("VolumeMode", "Filesystem or Block.", priority=1)


ACCESS_MODES = Column("Access Modes", "How it can be mounted.")


def phase(obj: Mapping[str, Any]) -> Any:
    return "Terminating" if is_deleting(obj) else dig(obj, "status", "phase", default="")


def _cells(volume: Mapping[str, Any], now_s: int) -> Cells:
    spec = volume.get("spec") or {}
    claim = spec.get("claimRef")
    return [
        name_of(volume), dig(spec, "capacity", "storage", default="0"), access_modes_text(spec.get("accessModes")),
        spec.get("persistentVolumeReclaimPolicy", ""), phase(volume),
        f"{claim.get('namespace', '')}/{claim.get('name', '')}" if claim else "",
        class_of(volume), spec.get("volumeAttributesClassName") or UNSET, dig(volume, "status", "reason", default=""),
        age(volume, now_s), spec.get("volumeMode") or UNSET,
    ]


_COLUMNS = (
    NAME,
    Column("Capacity", "The size of the volume."),
    ACCESS_MODES,
    Column("Reclaim Policy", "What happens to the volume when its claim is deleted."),
    Column("Status", "The phase: Available, Bound, Released or Failed."),
    Column("Claim", "The claim that it is bound to."),
    CLASS,
    ATTRIBUTES,
    Column("Reason", "Why the volume has failed, in one word."),
    AGE,
    VOLUME_MODE,
)


class VolumeStrategy(Strategy):
    """Volumes and claims start as Pending."""

    returns_deleted = True

    def initial_status(self, obj: Document) -> Document:
        return {**obj, "status": {"phase": "Pending"}}

    def prepare_for_status(self, new: Document, old: Document) -> Document:
        new = super().prepare_for_status(new, old)
        return {**new, "status": {"phase": "Pending", **new["status"]}}


class PersistentVolumeStrategy(VolumeStrategy):
    """A volume's status says since when it is in its phase."""

    def with_identity(self, obj: Document) -> Document:
        return put(obj, "status", "lastPhaseTransitionTime", value=obj["metadata"]["creationTimestamp"])

    def with_times(self, new: Document, old: Document | None, now: Callable[[], str]) -> Document:
        if old is None or dig(new, "status", "phase", default="Pending") == dig(old, "status", "phase"):
            return new
        given, before = (dig(volume, "status", "lastPhaseTransitionTime") for volume in (new, old))
        return put(new, "status", "lastPhaseTransitionTime", value=now()) if given in (None, before) else new

    def prepare_for_status(self, new: Document, old: Document) -> Document:
        new, before = super().prepare_for_status(new, old), old.get("status") or {}
        status = dict(new["status"])
        if status["phase"] == before.get("phase") and "lastPhaseTransitionTime" in before:
            status.setdefault("lastPhaseTransitionTime", before["lastPhaseTransitionTime"])
        return {**new, "status": status}


PERSISTENTVOLUMES = Resource(
    group="",
    version="v1",
    plural="persistentvolumes",
    singular="persistentvolume",
    kind="PersistentVolume",
    namespaced=False,
    short_names=("pv",),
    subresources=(status_of("PersistentVolume"),),
    defaults=_fill_defaults,
    validate=_validate,
    validate_update=_validate_update,
    columns=_COLUMNS,
    cells=_cells,
    strategy=PersistentVolumeStrategy,
)
