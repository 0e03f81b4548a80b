"""PersistentVolumes, claims and storage classes in the API server."""

from __future__ import annotations

from typing import Any

import pytest
from apiserver_lab import Lab, pod

from orrery.machinery.resources import RESOURCES

CLAIMS = "/api/v1/namespaces/default/persistentvolumeclaims"
VOLUMES = "/api/v1/persistentvolumes"
CLASSES = "/apis/storage.k8s.io/v1/storageclasses"


@pytest.fixture
def lab() -> Lab:
    return Lab()


def claim(name: str = "data", **spec: Any) -> dict[str, Any]:
    wanted = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}, **spec}
    return {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": name}, "spec": wanted}


def storage_class(name: str, *, default: bool = False) -> dict[str, Any]:
    marks = {"storageclass.kubernetes.io/is-default-class": "true"} if default else {}
    return {
        "apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "csi.example.com",
        "metadata": {"name": name, "annotations": marks},
    }


def test_a_new_claim_is_pending_whatever_status_it_is_created_with(lab: Lab) -> None:
    made = lab.ok("POST", CLAIMS, {**claim(), "status": {"phase": "Bound"}})
    assert made["status"] == {"phase": "Pending"} and made["spec"]["volumeMode"] == "Filesystem"
    assert "storageClassName" not in made["spec"]
    made["status"] = {"phase": "Bound", "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"]}
    assert lab.ok("PUT", f"{CLAIMS}/data/status", made)["status"]["phase"] == "Bound"


def test_a_claim_without_a_class_gets_the_newest_default(lab: Lab) -> None:
    lab.ok("POST", CLASSES, storage_class("plain"))
    lab.ok("POST", CLASSES, storage_class("old", default=True))
    assert lab.ok("POST", CLAIMS, claim("first"))["spec"]["storageClassName"] == "old"
    lab.settle(2)
    lab.ok("POST", CLASSES, storage_class("new", default=True))
    assert lab.ok("POST", CLAIMS, claim("second"))["spec"]["storageClassName"] == "new"
    assert lab.ok("POST", CLAIMS, claim("none", storageClassName=""))["spec"]["storageClassName"] == ""
    assert lab.ok("POST", CLAIMS, claim("named", storageClassName="plain"))["spec"]["storageClassName"] == "plain"


def test_a_volume_is_stored_and_listed(lab: Lab) -> None:
    volume = {
        "apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "pv-1"},
        "spec": {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/data"}},
    }
    lab.ok("POST", VOLUMES, volume)
    (listed,) = lab.ok("GET", VOLUMES)["items"]
    assert listed["spec"]["persistentVolumeReclaimPolicy"] == "Retain" and listed["status"]["phase"] == "Pending"
    assert lab.fails("POST", VOLUMES, {**volume, "metadata": {"name": "x"}, "spec": {}})[0] == 422
    gone = lab.ok("DELETE", f"{VOLUMES}/pv-1")  # its finalizer must be removed first
    assert gone["metadata"]["finalizers"] == ["kubernetes.io/pv-protection"]
    lab.ok("PUT", f"{VOLUMES}/pv-1", {**gone, "metadata": {**gone["metadata"], "finalizers": []}})
    assert lab.ok("GET", VOLUMES)["items"] == []


def test_a_claim_can_be_expanded_only_if_its_class_allows_it(lab: Lab) -> None:
    lab.ok("POST", CLASSES, storage_class("fixed"))
    lab.ok("POST", CLASSES, {**storage_class("elastic"), "allowVolumeExpansion": True})

    def bound(name: str) -> dict[str, Any]:
        made = lab.ok("POST", CLAIMS, claim(name, storageClassName=name))
        made["status"] = {"phase": "Bound", "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"]}
        made = lab.ok("PUT", f"{CLAIMS}/{name}/status", made)
        made["spec"]["resources"] = {"requests": {"storage": "2Gi"}}
        return made

    assert lab.fails("PUT", f"{CLAIMS}/fixed", bound("fixed")) == (
        403,
        "Forbidden",
        'persistentvolumeclaims "fixed" is forbidden: only dynamically provisioned pvc can be resized and the '
        "storageclass that provisions the pvc must support resize",
    )
    assert lab.ok("PUT", f"{CLAIMS}/elastic", bound("elastic"))["spec"]["resources"]["requests"]["storage"] == "2Gi"


@pytest.mark.parametrize("value", ["hello", "{}", "[1]", '{"kind": "Pod", "metadata": {"name": "other"}}'])
def test_an_undecodable_value_in_etcd_is_named_in_the_error_and_affects_only_its_kind(value: str) -> None:
    lab = Lab()
    lab.ok("POST", "/api/v1/namespaces/default/pods", pod())
    key = "/registry/pods/default/x"
    lab.run(lab.server().etcd.put(key.encode(), value.encode()))
    lab.settle()
    for query in (None, {"resourceVersion": "0"}):
        code, reason, message = lab.fails("GET", "/api/v1/namespaces/default/pods", query=query)
        assert (code, reason) == (500, "InternalError")
        assert message.startswith(f'Internal error occurred: unable to decode "{key}": ')
    lab.ok("GET", "/api/v1/namespaces/default/pods/web")
    lab.ok("GET", "/api/v1/nodes")
    lab.run(lab.server().etcd.delete(key.encode()))
    lab.settle()
    assert len(lab.ok("GET", "/api/v1/namespaces/default/pods")["items"]) == 1


@pytest.mark.parametrize("overwrites", [False, True])
def test_the_servers_own_loops_go_on_when_values_of_any_kind_are_undecodable(overwrites: bool) -> None:
    lab = Lab()
    lab.ok("POST", "/apis/apiregistration.k8s.io/v1/apiservices", {
        "metadata": {"name": "v1.example.com"},
        "spec": {
            "group": "example.com", "version": "v1", "groupPriorityMinimum": 1, "versionPriority": 1,
            "service": {"namespace": "default", "name": "absent"},
        },
    })
    lab.settle()
    stored = [key for kind in lab.server().cacher.kinds.values() for key in kind.objects]
    new = [each.key("default" if each.namespaced else "", "junk") for each in RESOURCES]
    keys = stored if overwrites else new
    for key in keys:
        lab.run(lab.server().etcd.put(key.encode(), b"junk"))
    lab.settle(40)
    lab.server().process.crash()
    lab.server().process.start()
    before = lab.kernel.steps
    lab.settle(10)
    assert lab.kernel.steps - before < 10_000, "a loop does not wait between its attempts"
    for key in keys:
        lab.run(lab.server().etcd.delete(key.encode()))
    lab.settle(5)
    assert not lab.kernel.faults.bugs
    lab.ok("GET", "/apis/rbac.authorization.k8s.io/v1/clusterroles/view")
