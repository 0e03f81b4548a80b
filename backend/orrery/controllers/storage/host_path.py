"""Volumes that are directories of a node, created by kube-controller-manager itself (--enable-hostpath-provisioner).

This is the provisioner of the StorageClass ``standard`` that a cluster starts with, as in Kubernetes' own
``local-up-cluster.sh``. All functions are pure. Source: Kubernetes, pkg/volume/hostpath (host_path.go).
"""

from __future__ import annotations

from orrery.machinery.objects import Document, name_of, namespace_of, uid_of
from orrery.machinery.storage.volumes import BOUND_BY_CONTROLLER_ANNOTATION, PROVISIONED_BY_ANNOTATION, requested_by

HOST_PATH = "kubernetes.io/host-path"
MINIKUBE = "k8s.io/minikube-hostpath"  # the name in tutorials that are made for minikube
FOLDER = "/tmp/hostpath_pv"


def volume_for(claim: Document, storage_class: Document) -> Document:
    """The volume for a claim of the class, already reserved for it."""
    spec = claim["spec"]
    reference = {
        "kind": "PersistentVolumeClaim", "apiVersion": "v1", "namespace": namespace_of(claim), "name": name_of(claim),
        "uid": uid_of(claim),
    }
    return {
        "apiVersion": "v1", "kind": "PersistentVolume",
        "metadata": {
            "name": f"pvc-{uid_of(claim)}",
            "annotations": {
                "kubernetes.io/createdby": "hostpath-dynamic-provisioner", BOUND_BY_CONTROLLER_ANNOTATION: "yes",
                PROVISIONED_BY_ANNOTATION: HOST_PATH,
            },
        },
        "spec": {
            "accessModes": spec.get("accessModes") or [], "capacity": {"storage": requested_by(claim)},
            "claimRef": reference, "hostPath": {"path": f"{FOLDER}/{uid_of(claim)}", "type": ""},
            "persistentVolumeReclaimPolicy": storage_class.get("reclaimPolicy") or "Delete",
            "storageClassName": name_of(storage_class), "volumeMode": spec.get("volumeMode") or "Filesystem",
        },
    }
