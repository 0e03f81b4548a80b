"""Helpers that build claims, volumes and StorageClasses for the scheduler's tests."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from orrery.machinery.objects import name_of, namespace_of
from orrery.machinery.storage.volumes import BIND_COMPLETED_ANNOTATION
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import Snapshot

Object = dict[str, Any]

ZONE = "topology.kubernetes.io/zone"
WAIT = "WaitForFirstConsumer"
DRIVER = "csi.example.com"


def a_claim(
    name: str = "data",
    size: str = "1Gi",
    *,
    storage_class: str | None = "fast",
    volume: str = "",
    bound: bool | None = None,
    modes: tuple[str, ...] = ("ReadWriteOnce",),
    annotations: dict[str, str] | None = None,
    phase: str = "",
    **spec: Any,
) -> Object:
    """A PersistentVolumeClaim; if a ``volume`` is given, it is bound to that volume."""
    marks = dict(annotations or {})
    if bound if bound is not None else bool(volume):
        marks[BIND_COMPLETED_ANNOTATION] = "yes"
    wanted: Object = {"accessModes": [*modes], "resources": {"requests": {"storage": size}}, **spec}
    if storage_class is not None:
        wanted["storageClassName"] = storage_class
    if volume:
        wanted["volumeName"] = volume
    metadata = {"name": name, "namespace": "default", "uid": f"uid-{name}", "resourceVersion": "1"}
    status = {"phase": phase or ("Bound" if volume else "Pending")}
    return {"kind": "PersistentVolumeClaim", "metadata": {**metadata, "annotations": marks}, "spec": wanted,
            "status": status}


def a_volume(
    name: str = "pv-1",
    size: str = "1Gi",
    *,
    storage_class: str = "fast",
    modes: tuple[str, ...] = ("ReadWriteOnce",),
    zone: str = "",
    phase: str = "Available",
    labels: dict[str, str] | None = None,
    claim: Object | None = None,
    handle: str = "",
    **spec: Any,
) -> Object:
    """A PersistentVolume; a ``zone`` restricts it to that zone, a ``handle`` makes it a CSI volume."""
    whole: Object = {"capacity": {"storage": size}, "accessModes": [*modes], "storageClassName": storage_class, **spec}
    if zone:
        expression = {"key": ZONE, "operator": "In", "values": [zone]}
        whole["nodeAffinity"] = {"required": {"nodeSelectorTerms": [{"matchExpressions": [expression]}]}}
    if claim is not None:
        whole["claimRef"] = {"namespace": namespace_of(claim), "name": name_of(claim), "uid": f"uid-{name_of(claim)}"}
    if handle:
        whole["csi"] = {"driver": DRIVER, "volumeHandle": handle}
    metadata = {"name": name, "labels": labels or {}, "resourceVersion": "1"}
    return {"kind": "PersistentVolume", "metadata": metadata, "spec": whole, "status": {"phase": phase}}


def a_class(name: str = "fast", provisioner: str = DRIVER, mode: str = WAIT, *, zones: Iterable[str] = ()) -> Object:
    """A StorageClass."""
    found: Object = {"kind": "StorageClass", "metadata": {"name": name}, "provisioner": provisioner,
                     "volumeBindingMode": mode}
    if zones:
        found["allowedTopologies"] = [{"matchLabelExpressions": [{"key": ZONE, "values": [*zones]}]}]
    return found


def a_csi_node(name: str, limit: int | None, driver: str = DRIVER) -> Object:
    entry: Object = {"name": driver, "nodeID": name}
    if limit is not None:
        entry["allocatable"] = {"count": limit}
    return {"kind": "CSINode", "metadata": {"name": name}, "spec": {"drivers": [entry]}}


def a_driver(**spec: Any) -> Object:
    return {"kind": "CSIDriver", "metadata": {"name": DRIVER}, "spec": spec}


def a_capacity(
    name: str, capacity: str | None, zone: str, most: str | None = None, storage_class: str = "fast"
) -> Object:
    """A CSIStorageCapacity for one zone."""
    found: Object = {
        "kind": "CSIStorageCapacity", "metadata": {"name": name, "namespace": "kube-system"},
        "storageClassName": storage_class, "nodeTopology": {"matchLabels": {ZONE: zone}},
    }
    if capacity is not None:
        found["capacity"] = capacity
    return found | ({"maximumVolumeSize": most} if most else {})


def an_attachment(volume: str, node: str) -> Object:
    return {"kind": "VolumeAttachment", "metadata": {"name": f"{volume}-{node}"},
            "spec": {"attacher": DRIVER, "nodeName": node, "source": {"persistentVolumeName": volume}}}


def using(*claims: str, **source: Any) -> list[Object]:
    """The ``volumes`` of a Pod that uses these claims."""
    return [{"name": f"v{number}", "persistentVolumeClaim": {"claimName": name, **source}}
            for number, name in enumerate(claims)]


def storage_snapshot(nodes: list[Object], storage: Iterable[Object], pods: Iterable[Object] = ()) -> Snapshot:
    """A snapshot of a cluster with these Nodes, storage objects and assigned Pods."""
    return storage_cache(nodes, storage, pods).snapshot()


def storage_cache(nodes: list[Object], storage: Iterable[Object], pods: Iterable[Object] = ()) -> Cache:
    """Like ``storage_snapshot``, but returns the cache, so that a test can change it."""
    cache = Cache()
    for node in nodes:
        cache.set_node(node)
    for pod in pods:
        cache.set_pod(pod)
    for obj in storage:
        cache.set_storage(obj["kind"], namespace_of(obj), name_of(obj), obj)
    return cache
