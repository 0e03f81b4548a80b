"""The writable volumes of containers: emptyDir, hostPath, and the volumes of claims."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from orrery.machinery import quantity
from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import annotations_of, dig, namespace_of, uid_of
from orrery.machinery.storage.csi_migration import disk_of
from orrery.machinery.storage.volumes import claim_name, disk_name, is_read_only, used_volumes
from orrery.machinery.workloads.pod_resources import HUGE, total
from orrery.node.containerd.host_root import HOST, host_path_problem, root_of
from orrery.node.containerd.machine import NETWORK, Machine
from orrery.node.kubelet.containers.environment import expanded, referenced
from orrery.node.kubelet.containers.security import fs_group
from orrery.node.kubelet.view import Container, Pod
from orrery.node.kubelet.volumes.storage_servers import export_of
from orrery.userland.files.folders import Folder, normal, size_of
from orrery.userland.files.identity import FilePermissions

PROVISIONED = "/tmp/hostpath_pv"
GROUP_ANNOTATION = "pv.beta.kubernetes.io/gid"
DEVICE = "/device"  # the file in a folder that stands for a whole volume without a file system
_FIRST_INODES, _BYTES_OF_INODE = 11, 16 << 10  # of ext4
_HUGE_MEDIUM = "HugePages"
_SETGID, _SHARED_FOLDER = 0o2000, 0o2770
FILE_SOURCES = ("configMap", "secret", "projected", "downwardAPI")
"""The kinds of volumes with files from the API server."""


class MountPoint(NamedTuple):
    """A writable volume in a container. ``volume``: its key on the machine; ``part``: the folder in it that is mounted,
    or ""."""

    path: str
    volume: str
    part: str = ""


class VolumeData(NamedTuple):
    """Where the data of a volume is: the folder's key, and the part of it. ``is_block``: it is a device.
    ``capacity_bytes``: of a file system of its own. ``takes_group``: fsGroup applies, unless it is read-only.
    ``mode``: of a new folder. ``group``: one that the Pods which use it become members of."""

    key: str
    part: str = ""
    is_block: bool = False
    capacity_bytes: int = 0
    takes_group: bool = False
    is_read_only: bool = False
    mode: int = 0o755
    group: int | None = None


class VolumeUse(NamedTuple):
    """The file system of a claim's volume, as the Pods on this node see it."""

    namespace: str
    claim: str
    capacity_bytes: int
    used_bytes: int
    inodes: int
    inodes_used: int


Claims = Mapping[str, VolumeData]
"""By namespace and name of a claim; for what a driver has mounted for one Pod, by ``own_key``."""


def own_key(pod: Pod, volume: Mapping[str, Any]) -> str:
    """The key of a volume as one Pod has it."""
    return f"{uid_of(pod)}/{volume.get('name')}"


def data_of(volume: Mapping[str, Any]) -> VolumeData:
    """The data of a PersistentVolume."""
    spec, group = volume["spec"], annotations_of(volume).get(GROUP_ANNOTATION, "")
    return _place_of(volume)._replace(
        is_read_only=bool(dig(spec, "csi", "readOnly")) or "ro" in (spec.get("mountOptions") or ()),
        group=int(group) if is_decimal(group) and len(group) < 11 else None,
    )


def _place_of(volume: Mapping[str, Any]) -> VolumeData:
    """A folder of the node, or one that every node can reach. All nodes share the folder of the provisioner for
    hostPath volumes, so that a Pod finds its files on each of them; as in minikube, everybody may write there."""
    spec = volume["spec"]
    is_block = spec.get("volumeMode") == "Block"
    capacity_bytes = 0 if is_block else quantity.units(dig(spec, "capacity", "storage", default=0))
    if (path := str(dig(spec, "hostPath", "path"))).startswith(f"{PROVISIONED}/"):
        return VolumeData(NETWORK + normal(path), capacity_bytes=capacity_bytes, mode=0o777)
    for kind in ("hostPath", "local"):
        if spec.get(kind) is not None:
            return VolumeData(HOST, normal(str(spec[kind].get("path") or "/")), is_block, takes_group=kind == "local")
    handle, nfs = disk_of(dig(spec, "csi", "volumeHandle", default="")) or disk_name(spec), spec.get("nfs")
    if nfs is not None:
        return VolumeData(NETWORK + export_of(nfs))  # others may use the same export
    key = NETWORK + str(handle or uid_of(volume))
    return VolumeData(key, DEVICE if is_block else "", is_block, capacity_bytes, takes_group=True)


def path_problem(machine: Machine, name: str, source: Mapping[str, Any], data: VolumeData) -> str:
    """Why the node's folder of a volume cannot be mounted; "" if it can. ``source``: the Pod's volume, or the spec of
    a PersistentVolume."""
    if data.key != HOST or data.is_block:
        return ""
    if source.get("local") is not None:
        missing = host_path_problem(root_of(machine), data.part, "Directory")
        return missing and (
            f'MountVolume.NewMounter initialization failed for volume "{name}" : path "{data.part}" does not exist'
        )
    root, kind = root_of(machine), dig(source, "hostPath", "type", default="")
    if kind == "FileOrCreate" and host_path_problem(root, f"{data.part}/..", "Directory"):
        return f'MountVolume.SetUp failed for volume "{name}" : open {data.part}: no such file or directory'
    problem = host_path_problem(root, data.part, kind)
    return problem and f'MountVolume.SetUp failed for volume "{name}" : hostPath type check failed: {problem}'


def use_of(machine: Machine, namespace: str, claim: str, data: VolumeData) -> VolumeUse:
    """How full the file system of a claim's volume is; that of the machine's disk if it has none of its own."""
    folder, hardware = machine.folders.get(data.key) or Folder(), machine.hardware
    files = [text for path, text in folder.items() if path.startswith(data.part)]
    if not data.capacity_bytes:
        disk_bytes, inodes = machine.disk_used_bytes(), machine.inodes_used()
        return VolumeUse(namespace, claim, hardware.disk_bytes, disk_bytes, hardware.inodes, inodes)
    capacity_bytes = folder.capacity_bytes or data.capacity_bytes
    inodes = max(len(files) + _FIRST_INODES, capacity_bytes // _BYTES_OF_INODE)
    used_bytes = min(capacity_bytes, sum(map(size_of, files)))
    return VolumeUse(namespace, claim, capacity_bytes, used_bytes, inodes, len(files) + _FIRST_INODES)


def folders(
    pod: Pod, container: Container, variables: Mapping[str, str], claims: Claims
) -> tuple[MountPoint, ...]:
    """The container's writable volumes. Keys of volumes that belong to the Pod alone begin with its UID."""
    volumes, found = {str(each.get("name")): each for each in (pod.get("spec") or {}).get("volumes") or ()}, []
    for mount in container.get("volumeMounts") or ():
        volume = volumes.get(str(mount.get("name"))) or {}
        data = _data(pod, volume, claims)
        if data.key:
            part = normal(f"{data.part}/{sub_path(mount, variables)}").rstrip("/")
            found.append(MountPoint(normal(str(mount.get("mountPath") or "/")), data.key, part))
    for device in container.get("volumeDevices") or ():
        data = _data(pod, volumes.get(str(device.get("name"))) or {}, claims)
        if data.key:
            found.append(MountPoint(normal(str(device.get("devicePath"))), data.key, data.part))
    return tuple(found)


def locked(pod: Pod, container: Container, claims: Claims) -> tuple[str, ...]:
    """The paths that are mounted read-only. Volumes with files from the API server or from an image always are."""
    volumes = (pod.get("spec") or {}).get("volumes") or ()
    writable = {str(each.get("name")) for each in volumes if _data(pod, each, claims).key and each.get("image") is None}
    read_only = {str(each.get("name")) for each in volumes if _is_locked(each, _data(pod, each, claims))}
    mounts = container.get("volumeMounts") or ()
    paths = tuple(
        normal(str(mount.get("mountPath") or "/")) for mount in mounts
        if mount.get("readOnly") or mount.get("name") in read_only or mount.get("name") not in writable
    )
    return (*paths, "/") if (container.get("securityContext") or {}).get("readOnlyRootFilesystem") else paths


def _is_locked(volume: Mapping[str, Any], data: VolumeData) -> bool:
    return data.is_read_only or is_read_only(volume)


def volume_groups(pod: Pod, claims: Claims) -> tuple[int, ...]:
    """The groups that the annotations of the Pod's PersistentVolumes add to its containers."""
    found = (_data(pod, volume, claims).group for volume in used_volumes(pod) if claim_name(pod, volume))
    return tuple(group for group in found if group is not None)


def propagation(container: Container) -> tuple[tuple[str, str, bool], ...]:
    """The path of each mount, whether mounts below it are seen on the other side, and whether they are read-only."""
    return tuple(
        (normal(str(each.get("mountPath"))), str(each.get("mountPropagation") or "None"),
         each.get("recursiveReadOnly") in ("Enabled", "IfPossible"))
        for each in container.get("volumeMounts") or ()
    )


def sub_path(mount: Mapping[str, Any], variables: Mapping[str, str]) -> str:
    """The part of a volume that is mounted, beginning with a slash; "": the whole."""
    part = normal(str(mount.get("subPath") or expanded(str(mount.get("subPathExpr") or ""), variables)))
    return "" if part == "/" else part


def make_sub_paths(
    machine: Machine, pod: Pod, container: Container, variables: Mapping[str, str], claims: Claims
) -> str:
    """Creates the folders that the container mounts by subPath, with the permissions of their volumes. Returns the
    error message, or ""."""
    for mount in container.get("volumeMounts") or ():
        if not mount.get("subPath") and not mount.get("subPathExpr"):
            continue
        if problem := _expression_problem(str(mount.get("subPathExpr") or ""), variables):
            return problem
        volume = next((each for each in used_volumes(pod) if each.get("name") == mount.get("name")), {})
        data = _data(pod, volume, claims)
        folder, path = machine.folders.get(data.key), normal(data.part).rstrip("/")
        if folder is None:
            continue
        top = folder.access.get(path, folder.access[""])
        for name in sub_path(mount, variables).split("/")[1:]:
            path += f"/{name}"
            if path not in folder and not any(other.startswith(f"{path}/") for other in folder):
                if image := dig(volume, "image", "reference"):
                    return (f"failed to mount image volume: ImageVolumeMountFailed: failed to ensure image subpath "
                            f'"{path[1:]}" in "{image}": no such file or directory')
                folder[path] = None
                folder.access[path] = FilePermissions(0, top.gid if top.mode & _SETGID else 0, top.mode)
    return ""


def _expression_problem(expression: str, variables: Mapping[str, str]) -> str:
    if missing := sorted({name for name in referenced(expression) if not variables.get(name)}):
        return f"missing value for {', '.join(missing)}"
    path = expanded(expression, variables)
    if path.startswith("/"):
        return f"error SubPath `{path}` must not be an absolute path"
    return f"unable to provision SubPath `{path}`: must not contain '..'" if ".." in path.split("/") else ""


def _data(pod: Pod, volume: Mapping[str, Any], claims: Claims) -> VolumeData:
    """Where a volume's data is; without a key if it has none."""
    if (own := claims.get(own_key(pod, volume))) is not None:
        return own
    if claim := claim_name(pod, volume):
        return claims.get(f"{namespace_of(pod)}/{claim}", VolumeData(""))
    if volume.get("hostPath") is not None:
        return VolumeData(HOST, str(volume["hostPath"].get("path") or ""))
    if volume.get("nfs") is not None:
        return VolumeData(NETWORK + export_of(volume["nfs"]))
    if disk := disk_name(volume):
        return VolumeData(NETWORK + disk, takes_group=True)
    if volume.get("emptyDir") is not None:
        return VolumeData(own_key(pod, volume), takes_group=True, mode=0o777)
    is_writable = not any(volume.get(kind) is not None for kind in FILE_SOURCES)
    return VolumeData(own_key(pod, volume) if is_writable else "")


def prepare(machine: Machine, pod: Pod, claims: Claims, memory_bytes: Callable[[], int]) -> str:
    """Creates the Pod's writable folders, or gives them to its fsGroup. Returns the error message, or "".
    ``memory_bytes``: the most that a volume in memory can hold."""
    group, once = fs_group(pod), dig(pod, "spec", "securityContext", "fsGroupChangePolicy") == "OnRootMismatch"
    for volume in used_volumes(pod):
        data, own = _data(pod, volume, claims), volume.get("emptyDir")
        if not data.key:
            continue
        folder = _folder_of(machine, volume, data)
        if not folder.grown_bytes:  # otherwise the driver resizes it
            folder.capacity_bytes = data.capacity_bytes or folder.capacity_bytes
        if data.is_block:
            folder.setdefault(data.part, "")
            folder.access.setdefault(data.part, FilePermissions(mode=0o660))
            continue
        if volume.get("hostPath") is not None and (problem := path_problem(machine, volume["name"], volume, data)):
            return problem
        if own is not None:
            medium = str(own.get("medium") or "")
            if problem := _medium_problem(pod, medium):
                return f'MountVolume.SetUp failed for volume "{volume["name"]}" : {problem}'
            folder.in_memory = bool(own.get("medium"))
            folder.limit_bytes = quantity.units(own.get("sizeLimit") or 0)
            if medium.startswith(_HUGE_MEDIUM):
                (name, folder.limit_bytes), = _huge_pages(pod, medium).items()
                folder.page_bytes = quantity.units(name.removeprefix(HUGE))
            elif folder.in_memory:
                folder.limit_bytes = min(folder.limit_bytes or memory_bytes(), memory_bytes())
        if group is not None and data.takes_group and not _is_locked(volume, data):
            _give_to_group(folder, data.part, group, once=once and own is None)
    return ""


def _huge_pages(pod: Pod, medium: str) -> dict[str, int]:
    """The bytes that the Pod requests of the huge pages that a medium can mean."""
    size = medium.partition("-")[2]
    return {
        name: quantity.units(amount) for name, amount in total(pod, "requests").items() if name.startswith(HUGE)
        and (not size or (quantity.is_valid(size) and quantity.nano(size) == quantity.nano(name.removeprefix(HUGE))))
    }


def _medium_problem(pod: Pod, medium: str) -> str:
    if medium.partition("-")[0] != _HUGE_MEDIUM:
        return "" if medium in ("", "Memory") else f'unknown storage medium "{medium}"'
    found = _huge_pages(pod, medium)
    if len(found) > 1:
        return f"medium: {medium} can't be used if container requests multiple huge page sizes"
    missing = f"medium {medium}: hugePages storage requested, but there is no resource request for huge pages"
    return "" if found else missing


def _folder_of(machine: Machine, volume: Mapping[str, Any], data: VolumeData) -> Folder:
    if data.key == HOST:
        return root_of(machine)
    if volume.get("image") is not None:
        machine.folders[data.key] = Folder(machine.image(volume["image"]["reference"]).files)
    elif data.key not in machine.folders:
        made = Folder(top=FilePermissions(mode=data.mode))
        made.export = data.key.removeprefix(NETWORK) if data.key in machine.file_servers else ""
        is_shared = data.key.startswith(NETWORK)
        machine.folders[data.key] = machine.network_storage.setdefault(data.key, made) if is_shared else made
    return machine.folders[data.key]


def _give_to_group(folder: Folder, top: str, group: int, *, once: bool) -> None:
    """Lets a group read and write everything below ``top``. ``once``: unless that has the right permissions."""
    above = folder.access.get(top, folder.access[""])
    if once and above.gid == group and above.mode & _SHARED_FOLDER == _SHARED_FOLDER:
        return
    for path in (top, *(each for each in folder if each.startswith(f"{top}/"))):
        is_folder = dict.get(folder, path) is None
        old = folder.access.get(path, above if is_folder else FilePermissions(mode=0o644))
        folder.access[path] = FilePermissions(old.uid, group, old.mode | (_SHARED_FOLDER if is_folder else 0o660))
