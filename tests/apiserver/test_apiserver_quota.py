"""ResourceQuota admission: what counts when, and resources that need a quota. Nothing here but the API server."""

from __future__ import annotations

from typing import Any

import pytest
from apiserver_lab import PODS, Lab, pod

from orrery.apiserver.admission_config import AdmissionConfig

QUOTAS = "/api/v1/namespaces/default/resourcequotas"
CLAIMS = "/api/v1/namespaces/default/persistentvolumeclaims"
DEVICES = "/apis/resource.k8s.io/v1/namespaces/default/resourceclaims"
LIMITED = (
    {"resource": "persistentvolumeclaims", "matchContains": ["gold.storageclass.storage.k8s.io/requests.storage"]},
    {"resource": "pods", "matchScopes": [{"scopeName": "PriorityClass", "operator": "In", "values": ["vital"]}]},
)


def quota(lab: Lab, name: str, hard: dict[str, str], used: dict[str, str] | None = None, **spec: Any) -> None:
    """A quota as the quota controller leaves it."""
    made = lab.ok("POST", QUOTAS, {"metadata": {"name": name}, "spec": {"hard": hard, **spec}})
    status = {"hard": hard, "used": dict.fromkeys(hard, "0") if used is None else used}
    lab.ok("PUT", f"{QUOTAS}/{name}/status", {**made, "status": status})


def used(lab: Lab, name: str) -> dict[str, str]:
    found: dict[str, str] = lab.ok("GET", f"{QUOTAS}/{name}")["status"]["used"]
    return found


def sized(name: str, cpu: str, **spec: Any) -> dict[str, Any]:
    resources = {"requests": {"cpu": cpu}}
    return pod(name, spec={"containers": [{"name": "a", "image": "b", "resources": resources}], **spec})


def test_a_pod_counts_again_when_it_is_resized() -> None:
    lab = Lab()
    quota(lab, "q", {"requests.cpu": "2", "pods": "5"})
    lab.ok("POST", PODS, sized("a", "1"))
    lab.ok("PUT", f"{PODS}/a/resize", sized("a", "1500m"))
    assert used(lab, "q") == {"requests.cpu": "1500m", "pods": "1"}
    refused = lab.fails("PUT", f"{PODS}/a/resize", sized("a", "3"))
    assert "exceeded quota: q, requested: requests.cpu=1500m" in refused[2]


def test_a_pod_with_a_new_deadline_counts_in_the_quota_for_such_pods() -> None:
    lab = Lab()
    quota(lab, "short", {"pods": "1"}, scopes=["Terminating"])
    for name in ("a", "b"):
        lab.ok("POST", PODS, sized(name, "1"))
    deadline = {"spec": {"activeDeadlineSeconds": 60}}
    patch = "application/merge-patch+json"
    lab.ok("PATCH", f"{PODS}/a", deadline, content_type=patch)
    assert used(lab, "short") == {"pods": "1"}
    lab.ok("PATCH", f"{PODS}/a", {"metadata": {"labels": {"a": "b"}}}, content_type=patch)
    assert "exceeded quota: short" in lab.fails("PATCH", f"{PODS}/b", deadline, content_type=patch)[2]


def test_a_quota_that_refuses_leaves_the_others_as_they_were() -> None:
    lab = Lab()
    quota(lab, "a", {"pods": "5"})
    quota(lab, "b", {"pods": "0"})
    assert "exceeded quota: b" in lab.fails("POST", PODS, sized("a", "1"))[2]
    assert used(lab, "a") == {"pods": "0"}


def test_a_quota_counts_from_its_first_status() -> None:
    lab = Lab()
    lab.ok("POST", QUOTAS, {"metadata": {"name": "new"}, "spec": {"hard": {"pods": "0"}}})
    lab.ok("POST", PODS, sized("a", "1"))
    quota(lab, "half", {"pods": "5"}, used={})
    assert "status unknown for quota: half, resources: pods" in lab.fails("POST", PODS, sized("b", "1"))[2]


def test_a_pod_with_its_own_resources_needs_none_in_its_containers() -> None:
    lab = Lab()
    quota(lab, "q", {"requests.cpu": "2"})
    assert "must specify requests.cpu for: app" in lab.fails("POST", PODS, pod("a"))[2]
    lab.ok("POST", PODS, pod("b", spec={"resources": {"requests": {"cpu": "1"}}}))
    assert used(lab, "q") == {"requests.cpu": "1"}


@pytest.mark.parametrize(("request_", "count"), [
    ({"exactly": {"deviceClassName": "gpu", "count": 2}}, "2"),
    ({"exactly": {"deviceClassName": "gpu", "allocationMode": "All"}}, "32"),
    ({"firstAvailable": [{"name": "a", "deviceClassName": "gpu", "count": 3}, {"name": "b", "deviceClassName": "gpu"}]},
     "3"),
])
def test_devices_are_counted_by_class(request_: dict[str, Any], count: str) -> None:
    lab, name = Lab(), "gpu.deviceclass.resource.k8s.io/devices"
    quota(lab, "q", {name: "32"})
    claim = {"metadata": {"name": "a"}, "spec": {"devices": {"requests": [{"name": "r", **request_}]}}}
    lab.ok("POST", DEVICES, claim)
    assert used(lab, "q") == {name: count}


def test_limited_resources_need_a_quota() -> None:
    lab = Lab(admission=AdmissionConfig(settings={"ResourceQuota": {"limitedResources": LIMITED}}))
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}, "storageClassName": "gold"}
    claim = {"metadata": {"name": "a"}, "spec": spec}
    assert lab.fails("POST", CLAIMS, claim) == (
        403, "Forbidden", 'persistentvolumeclaims "a" is forbidden: insufficient quota to consume: '
        "gold.storageclass.storage.k8s.io/requests.storage",
    )
    lab.ok("POST", CLAIMS, {"metadata": {"name": "b"}, "spec": {**spec, "storageClassName": "silver"}})
    quota(lab, "gold", {"gold.storageclass.storage.k8s.io/requests.storage": "5Gi"})
    lab.ok("POST", CLAIMS, claim)


def test_limited_scopes_need_a_quota() -> None:
    lab = Lab(admission=AdmissionConfig(settings={"ResourceQuota": {"limitedResources": LIMITED}}))
    lab.ok("POST", "/apis/scheduling.k8s.io/v1/priorityclasses", {"metadata": {"name": "vital"}, "value": 9})
    vital = sized("a", "1", priorityClassName="vital")
    refused = lab.call("POST", PODS, vital)
    assert (refused.code, refused.body["message"]) == (
        500, "insufficient quota to match these scopes: [{PriorityClass In [vital]}]"
    )
    lab.ok("POST", PODS, sized("b", "1"))
    scopes = {"matchExpressions": [{"scopeName": "PriorityClass", "operator": "In", "values": ["vital"]}]}
    quota(lab, "vital", {"pods": "1"}, scopeSelector=scopes)
    lab.ok("POST", PODS, vital)
