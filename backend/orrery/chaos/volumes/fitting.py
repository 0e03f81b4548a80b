"""Calculates by brute force whether a Pod with claims may run on a node, and which volumes it gets.

Sources: the documentation pages "Persistent Volumes" (binding, access modes, node affinity), "Storage Classes"
(volumeBindingMode, allowedTopologies), "Storage Capacity", "Node-specific Volume Limits" and "Volumes"; for in-tree
disks the rules of GCE persistent disks.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from orrery.chaos.volumes.worlds import DRIVER, ZONE, StorageObjects
from orrery.machinery.objects import Document

Labels = Mapping[str, str]


def obstacles(pod: Document, node: str, world: StorageObjects, taken: Mapping[str, str]) -> list[str]:
    """The plugins that exclude the node. ``taken``: volumes that are reserved for claims."""
    found = []
    if _claim_is_anothers(pod, world) or _disk_is_anothers(pod, node, world):
        found.append("VolumeRestrictions")
    if not _attaches(pod, node, world):
        found.append("NodeVolumeLimits")
    if gets(pod, node, world, taken) is None:
        found.append("VolumeBinding")
    if not _in_zone(pod, node, world):
        found.append("VolumeZone")
    return found


def claims_of(pod: Document, world: StorageObjects) -> list[Document]:
    sources = (each.get("persistentVolumeClaim") for each in pod["spec"]["volumes"])
    return [world.claims[source["claimName"]] for source in sources if source]


def size(written: str) -> int:
    return int(written.removesuffix("Gi"))


def _labels(node: str, world: StorageObjects) -> Labels:
    labels: Labels = world.nodes[node]["metadata"]["labels"]
    return labels


# -- VolumeRestrictions


def _claim_is_anothers(pod: Document, world: StorageObjects) -> bool:
    alone = {each["metadata"]["name"] for each in claims_of(pod, world) if "ReadWriteOncePod" in _modes(each)}
    used = {each["metadata"]["name"] for other in world.pods for each in claims_of(other, world)}
    return bool(alone & used)


def _disk_is_anothers(pod: Document, node: str, world: StorageObjects) -> bool:
    mine = _disks(pod)
    theirs = [disk for other in world.pods if other["spec"]["nodeName"] == node for disk in _disks(other)]
    return any(not (one["readOnly"] and other["readOnly"]) for one in mine for other in theirs)


def _disks(pod: Document) -> list[Document]:
    return [each["gcePersistentDisk"] for each in pod["spec"]["volumes"] if "gcePersistentDisk" in each]


def _modes(obj: Document) -> list[str]:
    modes: list[str] = obj["spec"]["accessModes"]
    return modes


# -- NodeVolumeLimits


def _attaches(pod: Document, node: str, world: StorageObjects) -> bool:
    wanted = _attached(claims_of(pod, world), world)
    if not wanted:
        return True
    driver = next(iter(world.csi_nodes.get(node, {"spec": {"drivers": []}})["spec"]["drivers"]), None)
    if driver is None:
        needed = any(name == DRIVER for name, _ in wanted)
        return not (needed and world.drivers[DRIVER]["spec"]["preventPodSchedulingIfMissing"])
    limit = driver.get("allocatable", {}).get("count")
    if limit is None:
        return True
    here = [other for other in world.pods if other["spec"]["nodeName"] == node]
    there = _attached((claim for other in here for claim in claims_of(other, world)), world)
    still = {
        (DRIVER, world.volumes[each["spec"]["source"]["persistentVolumeName"]]["spec"]["csi"]["volumeHandle"])
        for each in world.attachments.values()
        if each["spec"]["nodeName"] == node
        and "csi" in world.volumes[each["spec"]["source"]["persistentVolumeName"]]["spec"]
    }
    fresh = {each for each in wanted if each not in there and each[0] == DRIVER}
    return not fresh or len({each for each in there | still if each[0] == DRIVER}) + len(fresh) <= limit


def _attached(claims: Iterable[Document], world: StorageObjects) -> set[tuple[str, str]]:
    """(driver, volume) of each claim; a claim without a volume stands for its future one."""
    found = set()
    for claim in claims:
        name = claim["spec"].get("volumeName")
        if name:
            csi = world.volumes[name]["spec"].get("csi")
            if csi:
                found.add((csi["driver"], csi["volumeHandle"]))
        else:
            provisioner = world.classes[claim["spec"]["storageClassName"]]["provisioner"]
            found.add((provisioner, f"to come: {claim['metadata']['name']}"))
    return found


# -- VolumeBinding


def gets(pod: Document, node: str, world: StorageObjects, taken: Mapping[str, str]) -> dict[str, str] | None:
    """The volume of each unbound claim ("" if one will be provisioned); None if the node is unsuitable."""
    labels = _labels(node, world)
    loose: list[Document] = []
    for claim in claims_of(pod, world):
        if claim["spec"].get("volumeName"):
            if not _reaches(world.volumes[claim["spec"]["volumeName"]], labels):
                return None
        elif world.classes[claim["spec"]["storageClassName"]]["volumeBindingMode"] == "Immediate":
            return None
        else:
            loose.append(claim)
    found: dict[str, str] = {}
    gone = dict(taken)
    for claim in sorted(loose, key=lambda each: size(each["spec"]["resources"]["requests"]["storage"])):
        name = claim["metadata"]["name"]
        if name in world.pinned:
            if world.pinned[name] != node or not _can_be_made(claim, labels, world):
                return None
            found[name] = ""
            continue
        promised = [volume for volume, owner in taken.items() if owner == name]
        volume = _best(claim, labels, world, gone, promised)
        if volume is None and promised:
            return None
        if volume is not None:
            gone[volume] = name
            found[name] = volume
        elif _can_be_made(claim, labels, world):
            found[name] = ""
        else:
            return None
    return found


def _best(
    claim: Document, labels: Labels, world: StorageObjects, gone: Mapping[str, str], promised: list[str]
) -> str | None:
    if promised:
        return promised[0] if _reaches(world.volumes[promised[0]], labels) else None
    wanted = size(claim["spec"]["resources"]["requests"]["storage"])
    able = [
        (size(volume["spec"]["capacity"]["storage"]), name) for name, volume in world.volumes.items()
        if name not in gone and volume["status"]["phase"] == "Available" and "claimRef" not in volume["spec"]
        and volume["spec"]["storageClassName"] == claim["spec"]["storageClassName"]
        and size(volume["spec"]["capacity"]["storage"]) >= wanted
        and all(mode in _modes(volume) for mode in _modes(claim)) and _reaches(volume, labels)
    ]
    return min(able)[1] if able else None


def _reaches(volume: Document, labels: Labels) -> bool:
    affinity = volume["spec"].get("nodeAffinity")
    if affinity is None:
        return True
    (term,) = affinity["required"]["nodeSelectorTerms"]
    (tie,) = term["matchExpressions"]
    return labels.get(tie["key"]) in tie["values"]


def _can_be_made(claim: Document, labels: Labels, world: StorageObjects) -> bool:
    name = claim["spec"]["storageClassName"]
    if name == "static":
        return False
    if name == "near":
        return labels.get(ZONE) == "a"
    if name == "counted":
        wanted = size(claim["spec"]["resources"]["requests"]["storage"])
        capacity = world.rooms.get(labels.get(ZONE, ""))
        return capacity is not None and size(capacity["capacity"]) >= wanted
    return True


# -- VolumeZone


def _in_zone(pod: Document, node: str, world: StorageObjects) -> bool:
    labels = _labels(node, world)
    for claim in claims_of(pod, world):
        name = claim["spec"].get("volumeName")
        if not name:
            if world.classes[claim["spec"]["storageClassName"]]["volumeBindingMode"] == "Immediate":
                return False
            continue
        zones = world.volumes[name]["metadata"]["labels"].get(ZONE)
        if zones is not None and ZONE in labels and labels[ZONE] not in zones.split("__"):
            return False
    return True
