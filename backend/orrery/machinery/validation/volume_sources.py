"""Checks of the sources of volumes (``validateVolumeSource`` of ``pkg/apis/core/validation``)."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import (
    by_rule,
    duplicate,
    forbidden,
    invalid,
    named,
    not_supported,
    required,
    too_long,
)
from orrery.machinery.validation.metadata import of_template
from orrery.machinery.validation.pod_fields import PULL_POLICIES, choice
from orrery.machinery.validation.projected_files import downward, items, projected, relative_path
from orrery.machinery.validation.references import no_backsteps
from orrery.machinery.validation.volumes import claim_spec
from orrery.machinery.wire import StatusCause

Source = Mapping[str, Any]

_REQUIRED: Mapping[str, tuple[str, ...]] = {
    "awsElasticBlockStore": ("volumeID",), "azureDisk": ("diskName", "diskURI"),
    "azureFile": ("secretName", "shareName"),
    "cephfs": ("monitors",), "configMap": ("name",), "cinder": ("volumeID",),
    "flexVolume": ("driver",),
    "gcePersistentDisk": ("pdName",), "gitRepo": ("repository",), "glusterfs": ("endpoints", "path"),
    "hostPath": ("path",), "iscsi": ("targetPortal", "iqn"), "local": ("path",), "nfs": ("server", "path"),
    "persistentVolumeClaim": ("claimName",), "photonPersistentDisk": ("pdID",), "portworxVolume": ("volumeID",),
    "quobyte": ("volume",), "rbd": ("monitors", "image"), "scaleIO": ("gateway", "system", "volumeName"),
    "secret": ("secretName",), "storageos": ("volumeName",), "vsphereVolume": ("volumePath",),
}
SOURCES = (
    "emptyDir", "hostPath", "gitRepo", "gcePersistentDisk", "awsElasticBlockStore", "secret", "nfs", "iscsi",
    "glusterfs", "flocker", "persistentVolumeClaim", "rbd", "cinder", "cephfs", "quobyte", "downwardAPI", "fc",
    "flexVolume", "configMap", "azureFile", "vsphereVolume", "photonPersistentDisk", "portworxVolume", "azureDisk",
    "storageos", "projected", "scaleIO", "csi", "ephemeral", "image",
)
_IQN = re.compile(r"iqn\.\d{4}-\d{2}\.[0-9A-Za-z.-]+:[^,;*&$|\s]+|eui.[0-9A-Za-z]{16}|naa.[0-9A-Za-z]{32}")
_LONGEST_PORTAL = 64
_PORTAL_DETAIL = (
    "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is "
    "specified."
)
_SHOWN = {"gcePersistentDisk": "persistentDisk"}  # in errors
_SHOWN_AS_OTHER = {"cephfs": "cephFS", "downwardAPI": "downwarAPI"}
_OWN_DOMAINS = (".kubernetes.io", ".k8s.io")
FOLDER_TYPES = (
    "", "BlockDevice", "CharDevice", "Directory", "DirectoryOrCreate", "File", "FileOrCreate", "Socket",
)
CACHING_MODES = ("None", "ReadOnly", "ReadWrite")
DISK_KINDS = ("Dedicated", "Managed", "Shared")
_DISK_ADDRESSES = {
    True: ("/subscriptions/",
           "/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}"),
    False: ("https://", "https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd"),
}


def of_pod(volumes: Sequence[Source], field: str) -> tuple[dict[str, Source], list[StatusCause]]:
    """A Pod's volumes: the valid ones by name, since only these can be mounted, and all errors."""
    known: dict[str, Source] = {}
    causes: list[StatusCause] = []
    for index, volume in enumerate(volumes):
        path, name = f"{field}[{index}]", str(volume.get("name") or "")
        wrong = _one_source(volume, path) + named(f"{path}.name", name, names.label)
        if name in known:
            wrong.append(duplicate(f"{path}.name", name))
        if not wrong:
            known[name] = volume
        causes += wrong
    return known, causes


def _one_source(volume: Source, path: str) -> list[StatusCause]:
    """A volume has exactly one source."""
    chosen = [kind for kind in SOURCES if volume.get(kind) is not None]
    if not chosen:
        return [required(path, "must specify a volume type")]
    causes = source(chosen[0], volume[chosen[0]], f"{path}.{chosen[0]}")
    if _is_portal_too_long(str(volume.get("name")), volume.get("iscsi") or {}):
        causes.append(invalid(f"{path}.name", volume.get("name"), _PORTAL_DETAIL))
    return causes + _others(chosen, path)


def _others(chosen: Sequence[str], path: str) -> list[StatusCause]:
    detail = "may not specify more than 1 volume type"
    return [forbidden(f"{path}.{_SHOWN_AS_OTHER.get(kind, kind)}", detail) for kind in chosen[1:]]


def _is_portal_too_long(name: str, iscsi: Source) -> bool:
    """With an initiator, a file on the node is named after the volume and the portal."""
    return bool(iscsi.get("initiatorName")) and len(f"{name}:{iscsi.get('targetPortal') or ''}") > _LONGEST_PORTAL


def source(kind: str, given: Source, path: str) -> list[StatusCause]:
    """The errors of a volume's source at ``path``."""
    path = path.removesuffix(kind) + _SHOWN.get(kind, kind)
    causes = [required(f"{path}.{field}") for field in _REQUIRED.get(kind, ()) if not given.get(field)]
    check = _CHECKS.get(kind)
    return causes if check is None else causes + check(given, path)


def _ephemeral(given: Source, path: str) -> list[StatusCause]:
    template, where = given.get("volumeClaimTemplate"), f"{path}.volumeClaimTemplate"
    if template is None:
        return [required(where)]
    causes = of_template(template.get("metadata") or {}, f"{where}.metadata")
    return causes + claim_spec(template.get("spec") or {}, f"{where}.spec")


def _between(given: Source, path: str, field: str, low: int = 0) -> list[StatusCause]:
    value = given.get(field) or 0
    return [] if 0 <= value <= 255 else [invalid(f"{path}.{field}", value, f"must be between {low} and 255, inclusive")]


def _partition(given: Source, path: str) -> list[StatusCause]:
    return _between(given, path, "partition", 1)


def _iscsi(given: Source, path: str) -> list[StatusCause]:
    causes = _between(given, path, "lun")
    for field, shown in (("iqn", "iqn"), ("initiatorName", "initiatorname")):
        text = given.get(field)
        if text is not None and (text or field != "iqn") and not _IQN.fullmatch(text):
            known = text.startswith(("iqn", "eui", "naa")) or path == "spec.iscsi"  # of a PersistentVolume
            starts = "" if known else " starting with iqn, eui, or naa"
            causes.append(invalid(f"{path}.{shown}", text, f"must be valid format{starts}"))
    asks = given.get("chapAuthDiscovery") or given.get("chapAuthSession")
    return [*causes, required(f"{path}.secretRef")] if asks and given.get("secretRef") is None else causes


def _fc(given: Source, path: str) -> list[StatusCause]:
    targets, ids = given.get("targetWWNs"), given.get("wwids")
    if not targets and not ids:
        return [required(f"{path}.targetWWNs", "must specify either targetWWNs or wwids, but not both")]
    causes: list[StatusCause] = []
    if targets and ids:
        detail = "targetWWNs and wwids can not be specified simultaneously"
        causes.append(invalid(f"{path}.targetWWNs", targets, detail))
    if targets and given.get("lun") is None:
        causes.append(required(f"{path}.lun", "lun is required if targetWWNs is specified"))
    return causes + (_between(given, path, "lun") if targets else [])


def _flocker(given: Source, path: str) -> list[StatusCause]:
    name = str(given.get("datasetName") or "")
    causes = [invalid(f"{path}.datasetName", name, "must not contain '/'")] if "/" in name else []
    if not name and not given.get("datasetUUID"):
        causes.append(required(path, "one of datasetName and datasetUUID is required"))
    elif name and given.get("datasetUUID"):
        causes.append(invalid(path, "resource", "datasetName and datasetUUID can not be specified simultaneously"))
    return causes


def _quobyte(given: Source, path: str) -> list[StatusCause]:
    registry = str(given.get("registry") or "")
    detail = "must be a host:port pair or multiple pairs separated by commas"
    if not registry:
        return [required(f"{path}.registry", detail)]
    if len(str(given.get("tenant") or "")) > 64:
        return [required(f"{path}.tenant", "must be a UUID and may not exceed a length of 64 characters")]
    wrong = [pair for pair in registry.split(",") if not re.fullmatch(r"[^:]*:[^:]*|\[[^]]*\]:[^:]*", pair)]
    return [invalid(f"{path}.registry", registry, detail) for _ in wrong]


def _host_path(given: Source, path: str) -> list[StatusCause]:
    text, kind = str(given.get("path") or ""), given.get("type") or ""
    causes = no_backsteps(f"{path}.path", text)
    return causes if kind in FOLDER_TYPES or not text else [*causes, not_supported(f"{path}.type", kind, FOLDER_TYPES)]


def _local(given: Source, path: str) -> list[StatusCause]:
    return no_backsteps(f"{path}.path", str(given.get("path") or ""))


def _git(given: Source, path: str) -> list[StatusCause]:
    return relative_path(f"{path}.directory", str(given.get("directory") or ""))


def _nfs(given: Source, path: str) -> list[StatusCause]:
    text = str(given.get("path") or "")
    return [] if text.startswith("/") else [invalid(f"{path}.path", text, "must be an absolute path")]


def _empty(given: Source, path: str) -> list[StatusCause]:
    causes: list[StatusCause] = []
    if quantity.nano(given.get("sizeLimit") or 0) < 0:
        causes.append(forbidden(f"{path}.sizeLimit", "SizeLimit field must be a valid resource quantity"))
    if not 0 <= (given.get("mode") or 0) <= 0o1777:
        detail = "must be a number between 0 and 01777 (octal), both inclusive"
        causes.append(invalid(f"{path}.mode", given["mode"], detail))
    return causes


def _flex(given: Source, path: str) -> list[StatusCause]:
    detail = "kubernetes.io and k8s.io namespaces are reserved"
    return [
        invalid(f"{path}.options[{key}]", key, detail)
        for key in given.get("options") or ()
        if f".{key.partition('/')[0].lower()}".endswith(_OWN_DOMAINS)
    ]


def _azure_disk(given: Source, path: str) -> list[StatusCause]:
    causes: list[StatusCause] = []
    for field, known in (("cachingMode", CACHING_MODES), ("kind", DISK_KINDS)):
        if given.get(field) is not None and given[field] not in known:
            causes.append(not_supported(f"{path}.{field}", given[field], known))
    address, kind = str(given.get("diskURI") or ""), given.get("kind")
    start, example = _DISK_ADDRESSES[kind == "Managed"]
    if kind is not None and not address.startswith(start):
        causes.append(not_supported(f"{path}.diskURI", address, (example,)))
    return causes


def _storageos(given: Source, path: str) -> list[StatusCause]:
    causes = [
        cause for field in ("volumeName", "volumeNamespace") if given.get(field)
        for cause in by_rule(f"{path}.{field}", given[field], names.label)
    ]
    return causes + _secret_name(given, path)


def _secret_name(given: Source, path: str) -> list[StatusCause]:
    secret = given.get("secretRef")
    return [] if secret is None or secret.get("name") else [required(f"{path}.secretRef.name")]


def _image(given: Source, path: str) -> list[StatusCause]:
    causes = [] if given.get("reference") else [required(f"{path}.reference")]
    return causes + choice(given.get("pullPolicy"), PULL_POLICIES, f"{path}.pullPolicy")


def driver_name(field: str, name: str) -> list[StatusCause]:
    """The name of a CSI driver."""
    if not name:
        return [required(field)]
    causes = [too_long(field, 63)] if len(name) > 63 else []
    return causes + [invalid(field, name, problem) for problem in names.subdomain(name.lower())]


def _csi(given: Source, path: str) -> list[StatusCause]:
    causes, secret = driver_name(f"{path}.driver", str(given.get("driver") or "")), given.get("nodePublishSecretRef")
    if secret is None:
        return causes
    name = str(secret.get("name") or "")
    wrong = by_rule(f"{path}.name", name, names.subdomain) if name else [required(f"{path}.nodePublishSecretRef.name")]
    return causes + wrong


_CHECKS: Mapping[str, Callable[[Source, str], list[StatusCause]]] = {
    "awsElasticBlockStore": _partition, "azureDisk": _azure_disk, "cinder": _secret_name, "configMap": items,
    "csi": _csi,
    "downwardAPI": downward, "emptyDir": _empty, "ephemeral": _ephemeral, "fc": _fc, "flexVolume": _flex,
    "flocker": _flocker, "gcePersistentDisk": _partition, "gitRepo": _git, "hostPath": _host_path, "image": _image,
    "iscsi": _iscsi, "local": _local, "nfs": _nfs, "projected": projected, "quobyte": _quobyte, "secret": items,
    "storageos": _storageos,
}

PERSISTENT = (
    "hostPath", "gcePersistentDisk", "awsElasticBlockStore", "glusterfs", "flocker", "nfs", "rbd", "quobyte", "cephfs",
    "iscsi", "cinder", "fc", "flexVolume", "azureFile", "vsphereVolume", "photonPersistentDisk", "portworxVolume",
    "azureDisk", "scaleIO", "local", "storageos", "csi",
)
_SECRETS_OF_DRIVERS = (
    "controllerPublishSecretRef", "controllerExpandSecretRef", "nodePublishSecretRef", "nodeExpandSecretRef",
)


def of_volume(spec: Source, name: str) -> list[StatusCause]:
    """The source of a PersistentVolume, which also says in which namespace its Secrets are."""
    chosen = [kind for kind in PERSISTENT if spec.get(kind) is not None]
    if not chosen:
        return [required("spec", "must specify a volume type")]
    causes = _persistent(chosen[0], spec[chosen[0]], f"spec.{chosen[0]}", name)
    if chosen[0] == "local" and spec.get("nodeAffinity") is None:
        causes.append(required("spec.nodeAffinity", "Local volume requires node affinity"))
    if "flexVolume" in chosen[1:]:  # Kubernetes does not count it as a second source
        chosen.remove("flexVolume")
        causes += _persistent("flexVolume", spec["flexVolume"], "spec.flexVolume", name)
    return causes + _others(chosen, "spec")


def _persistent(kind: str, given: Source, path: str, name: str) -> list[StatusCause]:
    if kind == "csi":
        causes = driver_name(f"{path}.driver", str(given.get("driver") or ""))
        causes += [] if given.get("volumeHandle") else [required(f"{path}.volumeHandle")]
        for field in _SECRETS_OF_DRIVERS:
            causes += [] if given.get(field) is None else _secret(given[field], f"{path}.{field}")
        return causes
    causes = source(kind, given, path)
    if kind == "azureFile" and given.get("secretNamespace") == "":
        causes.append(required(f"{path}.secretNamespace"))
    secret = given.get("secretRef")
    if kind in ("cinder", "storageos") and secret is not None and not secret.get("namespace"):
        causes.append(required(f"{path}.secretRef.namespace"))
    if kind == "iscsi":
        causes += _secret_name(given, path)
        if _is_portal_too_long(name, given):
            causes.append(invalid(f"{path}.targetportal", given.get("targetPortal") or "", _PORTAL_DETAIL))
    namespace = given.get("endpointsNamespace")
    if kind == "glusterfs" and namespace == "":
        detail = "if the endpointnamespace is set, it must be a valid namespace name"
        causes.append(invalid(f"{path}.endpointsNamespace", namespace, detail))
    elif kind == "glusterfs" and namespace is not None:
        causes += by_rule(f"{path}.endpointsNamespace", namespace, names.label)
    return causes


def _secret(reference: Source, path: str) -> list[StatusCause]:
    name, namespace = (str(reference.get(field) or "") for field in ("name", "namespace"))
    return named(f"{path}.name", name, names.subdomain) + named(f"{path}.namespace", namespace, names.label)


def claim_names(volumes: Sequence[Source], pod: str, field: str) -> list[StatusCause]:
    """The claims of ephemeral volumes are named after their Pod, and no other volume can use them."""
    causes: list[StatusCause] = []
    made = [f"{pod}-{volume.get('name', '')}" for volume in volumes if volume.get("ephemeral") is not None]
    for index, volume in enumerate(volumes if made and pod else ()):
        claim, used = f"{pod}-{volume.get('name', '')}", (volume.get("persistentVolumeClaim") or {}).get("claimName")
        if volume.get("ephemeral") is not None:
            causes += [
                invalid(f"{field}[{index}].name", volume.get("name", ""), f'PVC name "{claim}": {problem}')
                for problem in names.subdomain(claim)
            ]
        if used in made:
            detail = "must not reference a PVC that gets created for an ephemeral volume"
            causes.append(invalid(f"{field}[{index}].persistentVolumeClaim.claimName", used, detail))
    return causes
