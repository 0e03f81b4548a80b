"""The CSINode of a node: its CSI drivers, the node's name in each, and how many volumes each can attach.

Every kubelet creates one. Source: Kubernetes, pkg/volume/csi/nodeinfomanager.
"""

from __future__ import annotations

from typing import Any

from orrery.client import ApiClient
from orrery.machinery.objects import Object, dig, labels_of, name_of, uid_of
from orrery.machinery.resources import CSINODES, NODES
from orrery.machinery.storage.csi_migration import BY_NAME, MIGRATED_PLUGINS_ANNOTATION
from orrery.machinery.wire import StatusError


async def ensure(api: ApiClient, node: Object) -> Object:
    """The node's CSINode, created if missing. Raises StatusError or RpcError."""
    try:
        known: Object = await api.get(CSINODES, name_of(node))
        return known
    except StatusError as error:
        if error.code != 404:
            raise
    owner = {"apiVersion": "v1", "kind": "Node", "name": name_of(node), "uid": uid_of(node)}
    marks = {MIGRATED_PLUGINS_ANNOTATION: ",".join(BY_NAME)}
    made: Object = await api.create(CSINODES, {
        "apiVersion": CSINODES.api_version, "kind": CSINODES.kind,
        "metadata": {"name": name_of(node), "annotations": marks, "ownerReferences": [owner]}, "spec": {"drivers": []},
    })
    return made


async def write(api: ApiClient, node: Object, name: str, about: Object | None) -> None:
    """Adds a driver with its node information, or removes it (None); the Node gets the driver's topology labels.
    Raises StatusError, RpcError."""
    segments = dig(about, "accessible_topology", "segments", default={})
    if not segments.items() <= labels_of(node).items():
        await api.patch(NODES, name_of(node), {"metadata": {"labels": dict(segments)}}, type="merge")
    known = await ensure(api, node)
    others = [each for each in dig(known, "spec", "drivers", default=()) if each["name"] != name]
    drivers = others if about is None else [*others, _driver(name, about)]
    await api.update(CSINODES, {**known, "spec": {"drivers": drivers}})


def _driver(name: str, about: Object) -> dict[str, Any]:
    most = int(about.get("max_volumes_per_node") or 0)
    return {
        "name": name, "nodeID": about["node_id"],
        "topologyKeys": sorted(dig(about, "accessible_topology", "segments", default={})),
        **({"allocatable": {"count": most}} if most else {}),
    }
