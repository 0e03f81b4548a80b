"""PersistentVolumes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.objects import (
    Object,
    dig,
    is_deleting,
    meta,
)
from orrery.machinery.resources import (
    PERSISTENTVOLUMES,
)
from orrery.machinery.storage.volumes import access_modes_text, class_of
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.writer import PrefixWriter, go_bool, go_list


def write_phase(writer: PrefixWriter, obj: Object) -> None:
    """The ``Status`` line of a volume or a claim."""
    if is_deleting(obj):
        writer.line(0, f"Status:\tTerminating (lasts {writer.since(meta(obj)['deletionTimestamp'])})")
    else:
        writer.line(0, f"Status:\t{dig(obj, 'status', 'phase', default='')}")


async def _describe(context: DescribeContext, obj: Object) -> str:
    spec = obj.get("spec") or {}
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj, namespaced=False)
    writer.described(obj)
    writer.line(0, f"Finalizers:\t{go_list(meta(obj).get('finalizers'))}")
    writer.line(0, f"StorageClass:\t{class_of(obj)}")
    write_phase(writer, obj)
    claim = spec.get("claimRef")
    writer.line(0, f"Claim:\t{claim.get('namespace', '')}/{claim.get('name', '')}" if claim else "Claim:\t")
    writer.line(0, f"Reclaim Policy:\t{spec.get('persistentVolumeReclaimPolicy', '')}")
    writer.line(0, f"Access Modes:\t{access_modes_text(spec.get('accessModes'))}")
    if spec.get("volumeMode"):
        writer.line(0, f"VolumeMode:\t{spec['volumeMode']}")
    writer.line(0, f"Capacity:\t{dig(spec, 'capacity', 'storage', default='0')}")
    _node_affinity(writer, spec.get("nodeAffinity"))
    writer.line(0, f"Message:\t{dig(obj, 'status', 'message', default='')}")
    writer.line(0, "Source:")
    kind = next((kind for kind in _SOURCES if spec.get(kind) is not None), None)
    for text in _SOURCES[kind](spec[kind]) if kind else ["<unknown>"]:
        writer.line(2 if kind else 1, text)
    if kind == "csi":
        _attributes(writer, spec["csi"].get("volumeAttributes") or {})
    writer.events(events)
    return writer.text()


def _node_affinity(writer: PrefixWriter, affinity: Mapping[str, Any] | None) -> None:
    required = (affinity or {}).get("required")
    if not required:
        writer.line(0, "Node Affinity:\t<none>")
        return
    writer.line(0, "Node Affinity:\t")
    terms = required.get("nodeSelectorTerms") or ()
    writer.line(1, "Required Terms:\t" + ("" if terms else "<none>"))
    for number, term in enumerate(terms):
        writer.write(2, f"Term {number}:\t")
        expressions = term.get("matchExpressions") or ()
        if not expressions:
            writer.write(0, "<none>\n")
        for place, expression in enumerate(expressions):
            if place:
                writer.write(2, "\t")
            text = f"{expression.get('key')} {str(expression.get('operator', '')).lower()}"
            if expression.get("values"):
                text += f" [{', '.join(expression['values'])}]"
            writer.write(0, f"{text}\n")


_SOURCES: dict[str, Any] = {
    "hostPath": lambda v: [
        "Type:\tHostPath (bare host directory volume)", f"Path:\t{v.get('path', '')}",
        f"HostPathType:\t{v.get('type') if v.get('type') is not None else '<none>'}",
    ],
    "local": lambda v: [
        "Type:\tLocalVolume (a persistent volume backed by local storage on a node)", f"Path:\t{v.get('path', '')}",
    ],
    "nfs": lambda v: [
        "Type:\tNFS (an NFS mount that lasts the lifetime of a pod)", f"Server:\t{v.get('server', '')}",
        f"Path:\t{v.get('path', '')}", f"ReadOnly:\t{go_bool(v.get('readOnly'))}",
    ],
    "csi": lambda v: [
        "Type:\tCSI (a Container Storage Interface (CSI) volume source)", f"Driver:\t{v.get('driver', '')}",
        f"FSType:\t{v.get('fsType', '')}", f"VolumeHandle:\t{v.get('volumeHandle', '')}",
        f"ReadOnly:\t{go_bool(v.get('readOnly'))}",
    ],
    "awsElasticBlockStore": lambda v: _disk(
        v, "AWSElasticBlockStore (a Persistent Disk resource in AWS)", "VolumeID FSType Partition ReadOnly"
    ),
    "gcePersistentDisk": lambda v: _disk(
        v, "GCEPersistentDisk (a Persistent Disk resource in Google Compute Engine)", "PDName FSType Partition ReadOnly"
    ),
    "azureDisk": lambda v: _disk(
        v, "AzureDisk (an Azure Data Disk mount on the host and bind mount to the pod)",
        "DiskName DiskURI Kind FSType CachingMode ReadOnly",
    ),
    "azureFile": lambda v: _disk(
        v, "AzureFile (an Azure File Service mount on the host and bind mount to the pod)",
        "SecretName SecretNamespace ShareName ReadOnly",
    ),
    "cinder": lambda v: _disk(
        v, "Cinder (a Persistent Disk resource in OpenStack)", "VolumeID FSType ReadOnly SecretRef"
    ),
    "portworxVolume": lambda v: _disk(v, "PortworxVolume (a Portworx Volume resource)", "VolumeID"),
    "vsphereVolume": lambda v: _disk(
        v, "vSphereVolume (a Persistent Disk resource in vSphere)", "VolumePath FSType StoragePolicyName"
    ),
}


def _disk(source: Mapping[str, Any], kind: str, fields: str) -> list[str]:
    """The lines of a cloud disk. ``fields``: as they are printed, which differs from their names only in case."""
    given = {name.lower(): value for name, value in source.items()}
    secret = source.get("secretRef")
    given |= {
        "partition": source.get("partition", 0), "readonly": go_bool(source.get("readOnly")),
        "secretref": f"&SecretReference{{Name:{secret.get('name', '')},Namespace:{secret.get('namespace', '')},}}"
        if secret else "nil",
    }
    return [f"Type:\t{kind}", *(f"{field}:\t{given.get(field.lower(), '')}" for field in fields.split())]


_LONGEST = 140


def _attributes(writer: PrefixWriter, attributes: Mapping[str, str]) -> None:
    writer.write(2, "VolumeAttributes:\t")
    if not attributes:
        writer.write(0, "<none>\n")
    for number, key in enumerate(sorted(attributes)):
        if number:
            writer.write(2, "\t")
        text = f"{key}={attributes[key]}"
        writer.write(2, f"{text[:_LONGEST] + '...' if len(text) > _LONGEST else text}\n")


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    phase = str(dig(document, "status", "phase", default="Pending"))
    yield StatusRow(
        key="phase", wanted="Bound", actual=phase, why=str(dig(document, "status", "message", default="")),
        state="good" if phase in ("Available", "Bound") else "bad" if phase == "Failed" else "moving",
    )


def phase_summary(document: Mapping[str, Any]) -> str:
    """The phase of a volume or a claim."""
    return str(dig(document, "status", "phase", default=""))


DISPLAY = Display(
    PERSISTENTVOLUMES,
    describe=_describe,
    status_rows=_status_rows,
    summary=phase_summary,
    controllers=("persistentvolume-binder", "volume-protection"),
)
