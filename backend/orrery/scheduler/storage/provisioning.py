"""Binds and provisions claims at once, as Kubernetes' volume controller and a provisioner would do over time."""

from __future__ import annotations

from orrery.machinery.objects import Document, dig, name_of, put
from orrery.machinery.storage.volumes import (
    BIND_COMPLETED_ANNOTATION,
    annotated,
    class_of,
    requested_by,
    reserved_for,
)
from orrery.scheduler.changes import VOLUME
from orrery.scheduler.state.nodeinfo import NodeInfo

ZONE = "topology.kubernetes.io/zone"
HOSTNAME = "kubernetes.io/hostname"


def bound(claim: Document, volume: Document) -> tuple[Document, Document]:
    """The claim and the volume once they are bound to each other."""
    held = put(reserved_for(volume, claim), "status", "phase", value="Bound")
    named = annotated(put(claim, "spec", "volumeName", value=name_of(volume)), {BIND_COMPLETED_ANNOTATION: "yes"})
    return put(named, "status", "phase", value="Bound"), held


def provisioned(name: str, claim: Document, node: NodeInfo | None = None) -> Document:
    """A volume that fits the claim. With a node, only that node's zone can use it, or the node alone if it has none."""
    spec = claim.get("spec") or {}
    whole: Document = {
        "capacity": {"storage": requested_by(claim)}, "accessModes": spec.get("accessModes") or ["ReadWriteOnce"],
        "storageClassName": class_of(claim), "volumeMode": spec.get("volumeMode") or "Filesystem",
        "hostPath": {"path": f"/volumes/{name}"},
    }
    key = next((key for key in (ZONE, HOSTNAME) if node is not None and key in node.labels), None)
    if node is not None and key is not None:
        tie = {"key": key, "operator": "In", "values": [node.labels[key]]}
        whole["nodeAffinity"] = {"required": {"nodeSelectorTerms": [{"matchExpressions": [tie]}]}}
    labels = dict(dig(spec, "selector", "matchLabels", default=None) or {})
    return {"apiVersion": "v1", "kind": VOLUME, "metadata": {"name": name, "labels": labels}, "spec": whole,
            "status": {"phase": "Available"}}
