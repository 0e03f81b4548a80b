"""Graceful deletion, finalizers, namespaces, and deletion of collections."""

from __future__ import annotations

import pytest
from apiserver_lab import CONFIGMAPS, DEPLOYMENTS, NAMESPACES, PODS, Lab, config_map, deployment, pod

MERGE = "application/merge-patch+json"


@pytest.fixture
def lab() -> Lab:
    return Lab()


def bound(lab: Lab, name: str = "web") -> dict:
    lab.ok("POST", PODS, pod(name))
    binding = {"metadata": {"name": name}, "target": {"kind": "Node", "name": "worker-1"}}
    assert lab.call("POST", f"{PODS}/{name}/binding", binding).code == 201
    return lab.ok("GET", f"{PODS}/{name}")


def test_a_deletion_returns_a_status_that_names_the_deleted_object(lab: Lab) -> None:
    made = lab.ok("POST", CONFIGMAPS, config_map())
    answer = lab.ok("DELETE", f"{CONFIGMAPS}/settings")
    assert answer["status"] == "Success"
    assert answer["details"] == {"name": "settings", "kind": "configmaps", "uid": made["metadata"]["uid"]}


def test_an_unscheduled_pod_is_deleted_at_once(lab: Lab) -> None:
    lab.ok("POST", PODS, pod())
    assert lab.ok("DELETE", f"{PODS}/web")["metadata"]["deletionGracePeriodSeconds"] == 0
    assert lab.call("GET", f"{PODS}/web").code == 404


def test_a_pod_on_a_node_is_marked_and_removed_when_its_kubelet_confirms(lab: Lab) -> None:
    before = bound(lab)
    marked = lab.ok("DELETE", f"{PODS}/web")["metadata"]
    assert marked["deletionGracePeriodSeconds"] == 30 and marked["deletionTimestamp"]
    assert marked["generation"] == before["metadata"]["generation"] + 1
    again = lab.ok("DELETE", f"{PODS}/web")["metadata"]
    assert again["resourceVersion"] == marked["resourceVersion"]
    shorter = lab.ok("DELETE", f"{PODS}/web", {"gracePeriodSeconds": 5})["metadata"]
    assert shorter["deletionGracePeriodSeconds"] == 5 and shorter["deletionTimestamp"] < marked["deletionTimestamp"]
    lab.ok("DELETE", f"{PODS}/web", {"gracePeriodSeconds": 0, "preconditions": {"uid": marked["uid"]}})
    assert lab.call("GET", f"{PODS}/web").code == 404


def test_a_forced_deletion_of_a_running_pod_is_immediate(lab: Lab) -> None:
    bound(lab)
    lab.ok("DELETE", f"{PODS}/web", query={"gracePeriodSeconds": "0"})
    assert lab.call("GET", f"{PODS}/web").code == 404


def test_preconditions_are_checked(lab: Lab) -> None:
    lab.ok("POST", CONFIGMAPS, config_map())
    code, reason, message = lab.fails("DELETE", f"{CONFIGMAPS}/settings", {"preconditions": {"uid": "other"}})
    assert (code, reason) == (409, "Conflict")
    assert 'ConfigMap "settings": the UID in the precondition (other)' in message
    stale = {"preconditions": {"resourceVersion": "1"}}
    assert "ResourceVersion in the precondition (1)" in lab.fails("DELETE", f"{CONFIGMAPS}/settings", stale)[2]


def test_an_object_with_finalizers_stays_until_the_last_one_is_removed(lab: Lab) -> None:
    lab.ok("POST", CONFIGMAPS, config_map(finalizers=["example.com/hold"]))
    held = lab.ok("DELETE", f"{CONFIGMAPS}/settings")
    assert held["kind"] == "ConfigMap" and held["metadata"]["deletionTimestamp"]
    added = {"metadata": {"finalizers": ["example.com/hold", "example.com/more"]}}
    assert lab.fails("PATCH", f"{CONFIGMAPS}/settings", added, content_type=MERGE)[0] == 422
    lab.ok("PATCH", f"{CONFIGMAPS}/settings", {"metadata": {"finalizers": None}}, content_type=MERGE)
    assert lab.call("GET", f"{CONFIGMAPS}/settings").code == 404


def test_propagation_policies_set_finalizers(lab: Lab) -> None:
    for name, policy, finalizer in (("a", "Foreground", "foregroundDeletion"), ("b", "Orphan", "orphan")):
        lab.ok("POST", DEPLOYMENTS, deployment(name))
        held = lab.ok("DELETE", f"{DEPLOYMENTS}/{name}", {"propagationPolicy": policy})
        assert held["metadata"]["finalizers"] == [finalizer]
    lab.ok("POST", DEPLOYMENTS, deployment("c"))
    lab.ok("DELETE", f"{DEPLOYMENTS}/c", {"propagationPolicy": "Background"})
    assert lab.call("GET", f"{DEPLOYMENTS}/c").code == 404
    assert lab.fails("DELETE", f"{DEPLOYMENTS}/a", {"propagationPolicy": "Sideways"})[0] == 422


def test_a_second_deletion_can_choose_another_propagation_policy(lab: Lab) -> None:
    target = f"{DEPLOYMENTS}/a"
    lab.ok("POST", DEPLOYMENTS, deployment("a"))
    lab.ok("DELETE", target, {"propagationPolicy": "Foreground"})
    held = lab.ok("DELETE", target, {"propagationPolicy": "Orphan"})
    assert held["metadata"]["finalizers"] == ["orphan"]


def test_a_terminating_namespace_rejects_new_objects_and_is_removed_with_its_finalizer(lab: Lab) -> None:
    made = lab.ok("POST", NAMESPACES, {"metadata": {"name": "team"}})
    assert made["status"] == {"phase": "Active"} and made["spec"] == {"finalizers": ["kubernetes"]}
    assert made["metadata"]["labels"] == {"kubernetes.io/metadata.name": "team"}
    lab.ok("POST", "/api/v1/namespaces/team/configmaps", config_map())
    going = lab.ok("DELETE", f"{NAMESPACES}/team")
    assert going["status"]["phase"] == "Terminating" and going["metadata"]["deletionTimestamp"]
    lab.settle(0.1)
    code, reason, message = lab.fails("POST", "/api/v1/namespaces/team/configmaps", config_map("more"))
    assert (code, reason) == (403, "Forbidden")
    assert message == (
        'configmaps "more" is forbidden: unable to create new content in namespace team because it is being terminated'
    )
    lab.ok("DELETE", "/api/v1/namespaces/team/configmaps")
    assert lab.ok("GET", "/api/v1/namespaces/team/configmaps")["items"] == []
    now = lab.ok("GET", f"{NAMESPACES}/team")
    lab.ok("PUT", f"{NAMESPACES}/team/finalize", {**now, "spec": {}})
    assert lab.call("GET", f"{NAMESPACES}/team").code == 404


def test_system_namespaces_cannot_be_deleted(lab: Lab) -> None:
    assert lab.fails("DELETE", f"{NAMESPACES}/kube-system") == (
        403, "Forbidden", 'namespaces "kube-system" is forbidden: this namespace may not be deleted'
    )


def test_a_collection_is_deleted_by_selector(lab: Lab) -> None:
    for name, colour in (("a", "red"), ("b", "blue"), ("c", "red")):
        lab.ok("POST", CONFIGMAPS, config_map(name, labels={"colour": colour}))
    gone = lab.ok("DELETE", CONFIGMAPS, query={"labelSelector": "colour=red"})
    assert [item["metadata"]["name"] for item in gone["items"]] == ["a", "c"]
    assert [item["metadata"]["name"] for item in lab.ok("GET", CONFIGMAPS)["items"]] == ["b"]


def test_an_eviction_deletes_gracefully(lab: Lab) -> None:
    bound(lab)
    eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "web", "namespace": "default"}}
    response = lab.call("POST", f"{PODS}/web/eviction", eviction)
    assert response.code == 201 and response.body["status"] == "Success"
    assert lab.ok("GET", f"{PODS}/web")["metadata"]["deletionGracePeriodSeconds"] == 30


def test_an_eviction_waits_until_the_budget_status_is_that_of_its_latest_spec(lab: Lab) -> None:
    budgets = "/apis/policy/v1/namespaces/default/poddisruptionbudgets"
    bound(lab)
    running = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
    lab.ok("PATCH", f"{PODS}/web/status", {"status": running}, content_type=MERGE)
    lab.ok("POST", budgets, {
        "apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "all"},
        "spec": {"selector": {}, "maxUnavailable": 1},
    })
    lab.ok("PATCH", f"{budgets}/all", {"spec": {"maxUnavailable": 2}}, content_type=MERGE)

    def evict(observed: int) -> tuple[int, str]:
        status = {"observedGeneration": observed, "disruptionsAllowed": 1}
        lab.ok("PATCH", f"{budgets}/all/status", {"status": status}, content_type=MERGE)
        lab.settle()
        response = lab.call("POST", f"{PODS}/web/eviction", {"metadata": {"name": "web"}})
        return response.code, str(response.body)

    code, body = evict(observed=1)
    assert code == 429 and "budget all is still being processed" in body
    assert evict(observed=2)[0] == 201


def test_a_deletion_based_on_a_stale_cache_is_retried_with_the_current_object(lab: Lab) -> None:
    two = Lab(servers=2)
    two.ok("POST", CONFIGMAPS, config_map())
    two.ok("DELETE", f"{CONFIGMAPS}/settings", server=2)
    two.ok("POST", CONFIGMAPS, config_map())
    assert two.ok("DELETE", f"{CONFIGMAPS}/settings", server=2)["status"] == "Success"
