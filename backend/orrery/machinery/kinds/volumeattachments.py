"""VolumeAttachments."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import dig, name_of
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import by_rule, forbidden, invalid, required, same_spec, too_long
from orrery.machinery.validation.volume_sources import driver_name, of_volume
from orrery.machinery.validation.volumes import access_modes
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import ALL_METADATA, Strategy

_LARGEST_BYTES, _LONGEST_BYTES = 256 * 1024, 1024


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    node, source = str(spec.get("nodeName") or ""), spec.get("source") or {}
    causes = driver_name("spec.attacher", str(spec.get("attacher") or ""))
    detail = "must specify exactly one of inlineVolumeSpec and persistentVolumeName"
    name, inline = source.get("persistentVolumeName"), source.get("inlineVolumeSpec")
    if name is None and inline is None:
        causes.append(required("spec.source", detail))
    elif name is not None and inline is not None:
        causes.append(forbidden("spec.source", detail))
    elif name == "":
        causes.append(required("spec.source.persistentVolumeName", "must specify non empty persistentVolumeName"))
    elif inline is not None:
        causes += _inline(inline, "spec.source.inlineVolumeSpec")
    causes += by_rule("spec.nodeName", node, names.subdomain) + _status(obj.get("status") or {})
    return causes + ([] if name is None else by_rule("spec.source.persistentVolumeName", name, names.subdomain))


def _inline(volume: Mapping[str, Any], path: str) -> list[StatusCause]:
    """The spec of a PersistentVolume that stands for a volume in a Pod."""
    here = "in the context of inline volumes"
    given = [field for field in ("claimRef", "nodeAffinity") if field in volume]
    given += [field for field in ("capacity", "storageClassName") if volume.get(field)]
    causes = [forbidden(f"{path}.{field}", f"may not be specified {here}") for field in given]
    causes += [] if "csi" in volume else [required(f"{path}.csi", f"has to be specified {here}")]
    causes += access_modes(volume, path) if volume.get("accessModes") else [required(f"{path}.accessModes")]
    if volume.get("persistentVolumeReclaimPolicy", "Retain") != "Retain":
        causes.append(forbidden(f"{path}.persistentVolumeReclaimPolicy", f"may only be Retain {here}"))
    causes += [cause._replace(field=path + cause.field.removeprefix("spec")) for cause in of_volume(volume, "")]
    if volume.get("volumeMode", "Filesystem") != "Filesystem":
        causes.append(forbidden(f"{path}.volumeMode", f"may not specify volumeMode other than Filesystem {here}"))
    return causes


def _status(status: Mapping[str, Any]) -> list[StatusCause]:
    """Validates the status that the driver reports."""
    metadata = status.get("attachmentMetadata") or {}
    size_bytes = sum(len(key.encode()) + len(value.encode()) for key, value in metadata.items())
    causes = [too_long("status.attachmentMetadata", _LARGEST_BYTES)] if size_bytes > _LARGEST_BYTES else []
    for field in ("attachError", "detachError"):
        error = status.get(field) or {}
        if len((error.get("message") or "").encode()) > _LONGEST_BYTES:
            causes.append(too_long(f"status.{field}.message", _LONGEST_BYTES))
        if (error.get("errorCode") or 0) < 0:
            detail = "must be between 0 and 2147483647, inclusive"
            causes.append(invalid(f"status.{field}.errorCode", error["errorCode"], detail))
    return causes


def _validate_status(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    return _status(new.get("status") or {})


def _cells(obj: Mapping[str, Any], now_s: int) -> Cells:
    spec = obj.get("spec") or {}
    return [
        name_of(obj), spec.get("attacher", ""), dig(spec, "source", "persistentVolumeName", default=""),
        spec.get("nodeName", ""), bool(dig(obj, "status", "attached")), age(obj, now_s),
    ]


_COLUMNS = (
    NAME,
    Column("Attacher", "The driver that attaches it.", format="name"),
    Column("PV", "The volume."),
    Column("Node", "The node it is attached to."),
    Column("Attached", "Whether the volume is attached.", "boolean"),
    AGE,
)


class AttachmentStrategy(Strategy):
    """A write to the status changes nothing else; an update must name its version; a deletion returns the object."""

    unconditional_update = False
    returns_deleted = True
    kept_by_status = ALL_METADATA


VOLUMEATTACHMENTS = Resource(
    group="storage.k8s.io",
    version="v1",
    plural="volumeattachments",
    singular="volumeattachment",
    kind="VolumeAttachment",
    namespaced=False,
    subresources=(status_of("VolumeAttachment"),),
    validate=_validate,
    validate_status=_validate_status,
    validate_update=same_spec,
    columns=_COLUMNS,
    cells=_cells,
    strategy=AttachmentStrategy,
)
