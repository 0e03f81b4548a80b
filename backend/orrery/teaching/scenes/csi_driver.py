"""A CSI driver for scenes that need volumes: as in ``examples/storage.yaml``, but nothing has to be attached."""

from typing import Any

from orrery.machinery.objects import dig
from orrery.machinery.resources import (
    CSIDRIVERS,
    CSINODES,
    STORAGECLASSES,
)
from orrery.node.csi import node_socket
from orrery.teaching.scenes import manifests, state
from orrery.teaching.scenes.scene import Do, SceneRun, Step, Wait

DRIVER, CLASS = "csi.orrery.dev", "by-zone"
PLUGIN, PROVISIONER = "csi-node", "csi-provisioner"
SYSTEM = "kube-system"
_READ, _CHANGE = ["get", "list", "watch"], ["update", "patch"]
_PROVISIONER_RULES = (
    {"apiGroups": [""], "resources": ["persistentvolumes"], "verbs": [*_READ, *_CHANGE, "create", "delete"]},
    {"apiGroups": [""], "resources": ["persistentvolumeclaims"], "verbs": [*_READ, *_CHANGE]},
    {"apiGroups": [""], "resources": ["nodes"], "verbs": _READ},
    {"apiGroups": [""], "resources": ["events"], "verbs": [*_CHANGE, "create"]},
    {"apiGroups": ["storage.k8s.io"], "resources": ["storageclasses", "csinodes", "volumeattachments"], "verbs": _READ},
)


def install(*, aside: bool = False) -> tuple[Step, ...]:
    """Applies the driver and a class that waits for the first consumer, and waits until every node has it."""
    return (
        Do("apply the driver", _apply),
        Wait("the provisioner runs", lambda run: state.ready_pods(run, PROVISIONER), 120 * 10**9, aside),
        Wait("the driver has registered on every node", _registered, 120 * 10**9, aside),
    )


def claim(name: str) -> dict[str, Any]:
    """A claim of the driver's class."""
    return {
        "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": name, "namespace": "default"},
        "spec": {
            "accessModes": ["ReadWriteOnce"], "storageClassName": CLASS,
            "resources": {"requests": {"storage": "1Gi"}},
        },
    }


def _workload(kind: str, name: str, containers: list[dict[str, Any]], **spec: Any) -> dict[str, Any]:
    labels = {"app": name}
    return {
        "apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name, "namespace": SYSTEM},
        "spec": {**spec, "selector": {"matchLabels": labels}, "template": {
            "metadata": {"labels": labels}, "spec": {"serviceAccountName": name, "containers": containers},
        }},
    }


def _apply(run: SceneRun) -> None:
    accounts = [
        manifests.cluster_role(PROVISIONER, *_PROVISIONER_RULES),
        manifests.cluster_role(PLUGIN, {"apiGroups": [""], "resources": ["nodes"], "verbs": ["get"]}),
        *manifests.service_account(PROVISIONER, PROVISIONER, namespace=SYSTEM),
        *manifests.service_account(PLUGIN, PLUGIN, namespace=SYSTEM),
    ]
    provisioner = {
        "name": PROVISIONER, "image": "registry.k8s.io/sig-storage/csi-provisioner:v6.0.0",
        "args": [f"--driver-name={DRIVER}"],
    }
    part = {"name": "csi-driver", "image": "orrery.dev/csi-driver:v1.0.0"}
    registrar = {
        "name": "node-driver-registrar", "image": "registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.15.0",
        "args": [f"--kubelet-registration-path={node_socket(DRIVER)}"],
    }
    run.actions.apply([
        *accounts,
        {"apiVersion": CSIDRIVERS.api_version, "kind": "CSIDriver", "metadata": {"name": DRIVER},
         "spec": {"attachRequired": False}},
        {"apiVersion": STORAGECLASSES.api_version, "kind": "StorageClass", "metadata": {"name": CLASS},
         "provisioner": DRIVER, "volumeBindingMode": "WaitForFirstConsumer"},
        _workload("DaemonSet", PLUGIN, [{**part, "args": ["node"]}, registrar]),
        _workload("Deployment", PROVISIONER, [provisioner, {**part, "args": ["controller"]}], replicas=1),
    ])


def _registered(run: SceneRun) -> bool:
    """Every worker's CSINode names the driver."""
    nodes = [state.stored(run, CSINODES, node) or {} for node in state.workers(run)]
    return all(DRIVER in [each["name"] for each in dig(node, "spec", "drivers", default=[])] for node in nodes)
