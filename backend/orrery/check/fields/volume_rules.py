"""Rules for volumes and the data in them."""

import re

from orrery.check.fields.context import Remark, RoutineRemark, UsedField, program_of
from orrery.kernel import localized
from orrery.machinery import quantity
from orrery.machinery.objects import Object, dig
from orrery.machinery.storage.volumes import mounted_names

LARGE_CLAIM = 100 << 30
_STORES = (
    r"postgres(?:ql)?|pgdata|mysql|mariadb|mongo(?:db)?|etcd|zookeeper|kafka|rabbitmq|cassandra|elasticsearch|"
    r"opensearch|clickhouse|cockroach|couchdb|influxdb2?|neo4j|minio|mssql"
)
_DATA_DIRECTORY = re.compile(rf"/(?:var/lib|var/opt|bitnami)/(?:{_STORES})/?$|/(?:{_STORES})[-/]data\b|^/data/db\b")
_LOGS = re.compile(r"/logs?\b")
_OF_THE_NODE = re.compile(r"/(?:$|(?:dev|proc|sys|run|etc|lib|usr|tmp|var/(?:run|log|lib/(?:kubelet|docker)))(?:/|$))")

_SPACE = RoutineRemark(localized("Volumes and ephemeral storage are assumed never to fill up."))


def _writers(field: UsedField) -> list[tuple[Object, Object]]:
    """Returns the containers that can write to the volume that the field belongs to, each with its mount."""
    return [
        (each, mount) for each in field.owner.running for mount in each.get("volumeMounts", ())
        if mount.get("name") == field.parent.get("name") and not mount.get("readOnly")
    ]


def _bytes(amount: str | None) -> int:
    """Returns a quantity in bytes, or 0 if it is missing or invalid."""
    return quantity.units(amount) if amount and quantity.is_valid(amount) else 0


def _claim_of(field: UsedField, source: Object) -> Object:
    """Returns the claim or claim template behind a volume source. A claim template is returned as it is."""
    if "claimName" in source:
        return field.input.find(field.owner.namespace, "PersistentVolumeClaim", source["claimName"])
    claim: Object = source.get("volumeClaimTemplate", source)
    return claim


def database_on_empty_dir(field: UsedField) -> Remark:
    """Notes an emptyDir that holds the data directory of a well-known database."""
    for container, mount in _writers(field):
        path = mount.get("mountPath", "")
        if _DATA_DIRECTORY.search(path) or ("data" in path and re.fullmatch(_STORES, program_of(container))):
            return localized(
                "the data in {path} is on an emptyDir, so it is lost whenever the Pod is replaced", path=path,
            )
    return None


def empty_dir_size(field: UsedField) -> Remark:
    """Notes an emptyDir's size limit, and singles out one that collects logs or can use up a container's memory."""
    size = _bytes(field.value.get("sizeLimit"))
    for container, mount in _writers(field) if size else ():
        path, memory = mount.get("mountPath", ""), _bytes(dig(container, "resources", "limits", "memory"))
        if (field.value.get("medium") == "Memory" and 0 < memory <= size) or _LOGS.search(path):
            return localized(
                "the emptyDir at {path} has a sizeLimit of {limit}; if it fills up, the Pod is evicted or OOM-killed "
                "regardless of any budget",
                path=path, limit=field.value["sizeLimit"],
            )
    return _SPACE if size or field.value.get("medium") else None


def storage_limit(field: UsedField) -> Remark:
    """Notes a limit on ephemeral storage."""
    return _SPACE if "ephemeral-storage" in field.value else None


def host_path(field: UsedField) -> Remark:
    """Notes a path on the node, and singles out data that a Pod leaves behind when it moves."""
    path = field.value.get("path", "")
    if field.owner.kind in ("DaemonSet", "Pod") or _OF_THE_NODE.match(path) or _LOGS.search(path):
        return RoutineRemark(localized("Every node is assumed to have the files that hostPath volumes refer to."))
    return localized(
        "the files in the hostPath {path} stay on their node, so a Pod that moves to another node loses them",
        path=path,
    )


def file_server(field: UsedField) -> Remark:
    """Notes an NFS server, which the simulation replaces with one that never fails."""
    return localized(
        "the nfs server {server} never fails in the simulation; if the real one does, every Pod that mounts it hangs",
        server=field.value.get("server", ""),
    )


def inline_disk(field: UsedField) -> Remark:
    """Notes a disk that is named in the Pod, which does not say where the disk can be attached."""
    return localized(
        "the {field} volume {name} was assumed to be reachable from every node; a Pod in another zone may be unable "
        "to attach it",
        field=field.name, name=field.parent.get("name", ""),
    )


def replaced_volume(field: UsedField) -> Remark:
    """Notes a volume whose driver is not simulated."""
    return localized(
        "the {field} volume {name} was replaced with an empty directory; a new Pod cannot start unless the real "
        "volume can be mounted on its node",
        field=field.name, name=field.parent.get("name", ""),
    )


def claim_contents(field: UsedField) -> Remark:
    """Notes a claim, and singles out one that has yet to be filled from a snapshot or another volume."""
    spec = _claim_of(field, field.value).get("spec", {})
    source = spec.get("dataSource") or spec.get("dataSourceRef")
    if not source or (field.owner.is_exported and field.name != "ephemeral"):
        return _SPACE
    return localized(
        "the dataSource {name} of its claim was ignored; the Pod cannot start until that data has been copied",
        name=source.get("name", ""),
    )


def unmounted_claim(field: UsedField) -> Remark:
    """Notes a claim or claim template that no container mounts."""
    name = dig(field.value, "metadata", "name") if field.name == "volumeClaimTemplates" else field.parent.get("name")
    if not name or name in mounted_names(field.owner.pod):
        return None
    return localized(
        "no container mounts the volume {name}, so any data that was meant for it is lost when a Pod is replaced",
        name=name,
    )


def ownership_change(field: UsedField) -> Remark:
    """Notes an fsGroup that makes the kubelet visit every file of a large volume whenever a Pod starts."""
    if "fsGroup" not in field.parent or field.parent.get("fsGroupChangePolicy") == "OnRootMismatch":
        return None
    claims = [_claim_of(field, each.get("persistentVolumeClaim", {})) for each in field.owner.pod.get("volumes", ())]
    claims += dig(field.owner.document, "spec", "volumeClaimTemplates", default=())
    sizes = [size for each in claims if (size := dig(each, "spec", "resources", "requests", "storage"))]
    if large := [size for size in sizes if _bytes(size) >= LARGE_CLAIM]:
        return localized(
            "fsGroup changes the ownership of every file on a {size} volume whenever a Pod starts, which can take "
            "many minutes without fsGroupChangePolicy: OnRootMismatch",
            size=large[0],
        )
    return RoutineRemark(localized(
        "Applying fsGroup to the files of a volume is assumed to take no time.",
    )) if sizes else None


def deleted_claims(field: UsedField) -> Remark:
    """Notes a StatefulSet that deletes its claims."""
    occasions = [name for name, action in field.value.items() if action == "Delete"]
    if not occasions or not field.parent.get("volumeClaimTemplates"):
        return None
    return localized(
        "its persistentVolumeClaimRetentionPolicy is Delete ({occasions}), so removing replicas can destroy their data",
        occasions=occasions,
    )
