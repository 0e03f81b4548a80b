"""Who may write which part of a ResourceClaim, and what the API server adds to claims and device taints."""

from __future__ import annotations

from typing import Any

import pytest
from apiserver_lab import NAMESPACES, Lab

MERGE = "application/merge-patch+json"
ROOT, RBAC = "/apis/resource.k8s.io/v1", "/apis/rbac.authorization.k8s.io/v1"
CLAIMS = f"{ROOT}/namespaces/default/resourceclaims"
DEVICE = {"driver": "gpu.example.com", "pool": "worker-1", "device": "gpu-0"}
THERE = {"nodeSelectorTerms": [{"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["worker-1"]}]}]}
ALLOCATION = {"devices": {"results": [{"request": "gpu", **DEVICE}]}, "nodeSelector": THERE}


@pytest.fixture(scope="module")
def lab() -> Lab:
    return Lab()


def wanting(**request: Any) -> dict[str, Any]:
    return {"devices": {"requests": [{"name": "gpu", "exactly": {"deviceClassName": "gpu", **request}}]}}


def allow(lab: Lab, user: str, verb: str, part: str, *names: str) -> None:
    metadata = {"name": f"{user}-{verb}-{part}"}
    rule = {"verbs": [verb], "apiGroups": ["resource.k8s.io"], "resources": [f"resourceclaims/{part}"]}
    lab.ok("POST", f"{RBAC}/clusterroles", {"metadata": metadata, "rules": [rule | {"resourceNames": list(names)}]})
    lab.ok("POST", f"{RBAC}/clusterrolebindings", {
        "metadata": metadata, "roleRef": {"kind": "ClusterRole", **metadata},
        "subjects": [{"kind": "User", "name": user}],
    })


def write(lab: Lab, name: str, status: dict[str, Any], **how: Any) -> str:
    """Why the change of a claim's status is refused; "" if it is not."""
    answer = lab.call("PATCH", f"{CLAIMS}/{name}/status", {"status": status}, content_type=MERGE, **how)
    assert isinstance(answer.body, dict) and answer.code in (200, 422), answer
    return "" if answer.ok else str(answer.body["message"])


def test_to_allocate_a_claim_needs_the_binding_subresource(lab: Lab) -> None:
    lab.ok("POST", CLAIMS, {"metadata": {"name": "bound"}, "spec": wanting()})
    allow(lab, "ann", "patch", "status")
    assert write(lab, "bound", {"allocation": ALLOCATION}, who=("ann", ())).endswith(
        'status.allocation: Forbidden: changing status.allocation or status.reservedFor requires resource="resourceclai'
        'ms/binding", verb="patch" permission: resourceclaims.resource.k8s.io is forbidden: User "ann" cannot patch '
        'resource "resourceclaims/binding" in API group "resource.k8s.io" at the cluster scope'
    )
    allow(lab, "ann", "patch", "binding")
    assert write(lab, "bound", {"allocation": ALLOCATION}, who=("ann", ())) == ""


def test_to_report_on_devices_needs_the_name_of_their_driver(lab: Lab) -> None:
    lab.ok("POST", CLAIMS, {"metadata": {"name": "reported"}, "spec": wanting()})
    assert write(lab, "reported", {"allocation": ALLOCATION}) == ""
    allow(lab, "bob", "patch", "status")
    allow(lab, "bob", "associated-node:patch", "driver", "gpu.example.com")
    allow(lab, "bob", "arbitrary-node:patch", "driver", "other.example.com")
    refusal = write(lab, "reported", {"devices": [DEVICE]}, who=("bob", ()))
    assert 'requires resource="resourceclaims/driver", verb="[arbitrary-node:patch]" permission' in refusal
    allow(lab, "cat", "patch", "status")
    allow(lab, "cat", "arbitrary-node:patch", "driver", "gpu.example.com")
    assert write(lab, "reported", {"devices": [DEVICE]}, who=("cat", ())) == ""
    assert "resourceclaims/driver" in write(lab, "reported", {"devices": None}, who=("bob", ()))
    assert write(lab, "reported", {"allocation": None}) == ""
    assert lab.ok("GET", f"{CLAIMS}/reported")["status"] == {}


def test_admin_access_needs_a_label_on_the_namespace(lab: Lab) -> None:
    claim = {"metadata": {"name": "monitor"}, "spec": wanting(adminAccess=True)}
    template = {**claim, "spec": {"spec": claim["spec"]}}
    why = "adminAccess: Forbidden: admin access to devices requires the `resource.kubernetes.io/admin-access: true`"
    assert f"spec.devices.requests[0].{why}" in lab.fails("POST", CLAIMS, claim)[2]
    assert why in lab.fails("POST", f"{ROOT}/namespaces/default/resourceclaimtemplates", template)[2]
    lab.ok("POST", CLAIMS, {**claim, "spec": wanting()})
    granted = {"devices": {"results": [{"request": "gpu", **DEVICE, "adminAccess": True}]}}
    assert f"status.allocation.devices.results[0].{why}" in write(lab, "monitor", {"allocation": granted})
    labels = {"resource.kubernetes.io/admin-access": "true"}
    lab.ok("POST", NAMESPACES, {"metadata": {"name": "admins", "labels": labels}})
    lab.ok("POST", f"{ROOT}/namespaces/admins/resourceclaims", claim)


def test_a_taint_counts_from_when_it_got_its_effect(lab: Lab) -> None:
    rules, taint = f"{ROOT}/devicetaintrules", {"key": "broken", "effect": "None"}
    made = lab.ok("POST", rules, {"metadata": {"name": "all"}, "spec": {"taint": taint}})
    times = [made["spec"]["taint"]["timeAdded"]]
    for change in ({"value": "yes"}, {"effect": "NoExecute"}, {"effect": "None", "timeAdded": times[0]}):
        lab.settle(2)
        changed = lab.ok("PATCH", f"{rules}/all", {"spec": {"taint": change}}, content_type=MERGE)
        times.append(changed["spec"]["taint"]["timeAdded"])
    assert made["metadata"]["creationTimestamp"] == times[0] == times[1] == times[3] < times[2]
    spec = {
        "driver": "gpu.example.com", "allNodes": True, "pool": {"name": "all", "resourceSliceCount": 1},
        "devices": [{"name": "gpu-0", "taints": [taint, {**taint, "timeAdded": times[0]}]}],
    }
    made = lab.ok("POST", f"{ROOT}/resourceslices", {"metadata": {"name": "all"}, "spec": spec})
    added = [one["timeAdded"] for one in made["spec"]["devices"][0]["taints"]]
    assert added == [made["metadata"]["creationTimestamp"], times[0]]
    for pool, count in (("all", 1), ("other", 0)):
        found = lab.ok("GET", f"{ROOT}/resourceslices", query={"fieldSelector": f"spec.pool.name={pool}"})
        assert len(found["items"]) == count
