"""Small random clusters with volumes."""

from __future__ import annotations

from dataclasses import dataclass, field

from orrery.kernel.randomness import RandomStream
from orrery.machinery.objects import Document

ZONE = "topology.kubernetes.io/zone"
DRIVER = "csi.example.com"
ZONES = ("a", "b", "")
MODES = (("ReadWriteOnce",), ("ReadWriteOnce", "ReadOnlyMany"), ("ReadWriteOncePod",))
CLASSES = ("static", "made", "near", "counted", "now")


@dataclass(slots=True)
class StorageObjects:
    """Objects by name. ``pods`` have a node, ``wanting`` are not scheduled yet. ``pinned``: the node for which a
    volume will be provisioned."""

    nodes: dict[str, Document] = field(default_factory=dict)
    claims: dict[str, Document] = field(default_factory=dict)
    volumes: dict[str, Document] = field(default_factory=dict)
    classes: dict[str, Document] = field(default_factory=dict)
    csi_nodes: dict[str, Document] = field(default_factory=dict)
    drivers: dict[str, Document] = field(default_factory=dict)
    rooms: dict[str, Document] = field(default_factory=dict)
    attachments: dict[str, Document] = field(default_factory=dict)
    pods: list[Document] = field(default_factory=list)
    wanting: list[Document] = field(default_factory=list)
    pinned: dict[str, str] = field(default_factory=dict)

    def stored(self) -> list[Document]:
        """All objects except Nodes and Pods."""
        kinds = (self.claims, self.volumes, self.classes, self.csi_nodes, self.drivers, self.rooms, self.attachments)
        return [obj for kind in kinds for obj in kind.values()]


def drawn(seed: int) -> StorageObjects:
    """The cluster of a seed."""
    chance, world = RandomStream(seed, "storage"), StorageObjects()
    for number in range(4):
        _add_node(world, chance, f"n{number}")
    _add_classes(world, chance)
    for number in range(chance.between(0, 5)):
        _add_volume(world, chance, f"free{number}", chance.choice(("static", "static", "made")))
    for number in range(chance.between(3, 6)):
        _add_claim(world, chance, f"c{number}")
    for number in range(chance.between(0, 3)):
        world.pods.append(_pod(world, chance, f"old{number}", node=f"n{chance.below(4)}"))
    world.wanting = [_pod(world, chance, f"new{number}") for number in range(3)]
    return world


def _add_node(world: StorageObjects, chance: RandomStream, name: str) -> None:
    zone = chance.choice(ZONES)
    world.nodes[name] = {
        "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name} | ({ZONE: zone} if zone else {})},
        "spec": {}, "status": {"allocatable": {"cpu": "8", "memory": "8Gi", "pods": "110"}},
    }
    if chance.chance(0.6):
        driver: Document = {"name": DRIVER, "nodeID": name}
        if chance.chance(0.7):
            driver["allocatable"] = {"count": chance.between(0, 2)}
        world.csi_nodes[name] = {"kind": "CSINode", "metadata": {"name": name}, "spec": {"drivers": [driver]}}


def _add_classes(world: StorageObjects, chance: RandomStream) -> None:
    for name in CLASSES:
        mode = "Immediate" if name == "now" else "WaitForFirstConsumer"
        provisioner = "kubernetes.io/no-provisioner" if name in ("static", "now") else DRIVER
        made: Document = {"kind": "StorageClass", "metadata": {"name": name}, "provisioner": provisioner,
                        "volumeBindingMode": mode}
        if name == "near":
            made["allowedTopologies"] = [{"matchLabelExpressions": [{"key": ZONE, "values": ["a"]}]}]
        world.classes[name] = made
    world.classes["counted"]["provisioner"] = "counting.example.com"
    world.drivers = {
        DRIVER: {"kind": "CSIDriver", "metadata": {"name": DRIVER},
                 "spec": {"preventPodSchedulingIfMissing": chance.chance(0.3)}},
        "counting.example.com": {"kind": "CSIDriver", "metadata": {"name": "counting.example.com"},
                                 "spec": {"storageCapacity": True}},
    }
    for zone in ("a", "b"):
        if chance.chance(0.8):
            world.rooms[zone] = {
                "kind": "CSIStorageCapacity", "metadata": {"name": zone, "namespace": "kube-system"},
                "storageClassName": "counted", "capacity": f"{chance.between(1, 3)}Gi",
                "nodeTopology": {"matchLabels": {ZONE: zone}},
            }


def _add_volume(world: StorageObjects, chance: RandomStream, name: str, storage_class: str) -> Document:
    zone = chance.choice(("", "a", "b"))
    spec: Document = {
        "capacity": {"storage": f"{chance.between(1, 4)}Gi"}, "storageClassName": storage_class,
        "accessModes": ["ReadWriteOnce", "ReadOnlyMany", "ReadWriteOncePod"][: chance.between(1, 3)],
    }
    if zone:
        tie = {"key": ZONE, "operator": "In", "values": [zone]}
        spec["nodeAffinity"] = {"required": {"nodeSelectorTerms": [{"matchExpressions": [tie]}]}}
    if chance.chance(0.7):
        spec["csi"] = {"driver": DRIVER, "volumeHandle": f"handle-{name}"}
    labels = {ZONE: chance.choice(("a", "b", "a__b"))} if chance.chance(0.2) else {}
    phase = "Released" if chance.chance(0.15) else "Available"
    volume = {"kind": "PersistentVolume", "metadata": {"name": name, "labels": labels, "resourceVersion": "1"},
              "spec": spec, "status": {"phase": phase}}
    world.volumes[name] = volume
    return volume


def _add_claim(world: StorageObjects, chance: RandomStream, name: str) -> None:
    spec: Document = {
        "accessModes": [*chance.choice(MODES)], "storageClassName": chance.choice(CLASSES[:4] * 3 + CLASSES[4:]),
        "resources": {"requests": {"storage": f"{chance.between(1, 3)}Gi"}},
    }
    metadata: Document = {"name": name, "namespace": "default", "uid": f"uid-{name}", "resourceVersion": "1"}
    claim = {"kind": "PersistentVolumeClaim", "metadata": metadata, "spec": spec, "status": {"phase": "Pending"}}
    world.claims[name] = claim
    if chance.chance(0.45):
        volume = _add_volume(world, chance, f"of-{name}", spec["storageClassName"])
        volume["status"] = {"phase": "Bound"}
        volume["spec"]["claimRef"] = {"namespace": "default", "name": name, "uid": metadata["uid"]}
        spec["volumeName"] = volume["metadata"]["name"]
        metadata["annotations"] = {"pv.kubernetes.io/bind-completed": "yes"}
        claim["status"] = {"phase": "Bound"}
        if chance.chance(0.3):
            node = f"n{chance.below(4)}"
            world.attachments[name] = {
                "kind": "VolumeAttachment", "metadata": {"name": name},
                "spec": {"attacher": DRIVER, "nodeName": node, "source": {"persistentVolumeName": f"of-{name}"}},
            }


def _pod(world: StorageObjects, chance: RandomStream, name: str, node: str = "") -> Document:
    names = [chance.choice(tuple(world.claims)) for _ in range(chance.between(1, 2))]
    volumes: list[Document] = [
        {"name": f"v{number}", "persistentVolumeClaim": {"claimName": claim}}
        for number, claim in enumerate(dict.fromkeys(names))
    ]
    if chance.chance(0.25):
        disk = {"pdName": "disk", "readOnly": chance.chance(0.5)}
        volumes.append({"name": "disk", "gcePersistentDisk": disk})
    spec: Document = {"containers": [{"name": "c", "image": "nginx"}], "volumes": volumes}
    if node:
        spec["nodeName"] = node
    return {"kind": "Pod", "metadata": {"name": name, "namespace": "default", "uid": f"uid-{name}"}, "spec": spec}
