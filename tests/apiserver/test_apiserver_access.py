"""Authorization and admission: which requests are allowed, and the error messages for the others."""

from __future__ import annotations

from typing import Any

import kube
import pytest
from apiserver_lab import CONFIGMAPS, DEPLOYMENTS, PODS, Lab, config_map, deployment, pod

from orrery.apiserver.authorization.selectors import NO_SELECTORS, of_query
from orrery.apiserver.policy.controllers import CONTROLLER_ROLES
from orrery.controllers.registry import CONTROLLERS as CONTROLLER_KINDS
from orrery.kernel import SECOND, sleep

NODE = ("system:node:worker-1", ("system:nodes",))
SCHEDULER = ("system:kube-scheduler", ())
CONTROLLERS = ("system:kube-controller-manager", ())
REPLICASETS = ("system:serviceaccount:kube-system:replicaset-controller", ())
NOBODY = ("", ())
MERGE = "application/merge-patch+json"


@pytest.fixture
def lab() -> Lab:
    return Lab()


def test_anonymous_users_can_read_only_version_and_health(lab: Lab) -> None:
    for path in ("/version", "/healthz", "/livez", "/readyz"):
        assert lab.call("GET", path, who=NOBODY).code == 200
    assert lab.fails("GET", PODS, who=NOBODY) == (
        403,
        "Forbidden",
        'pods is forbidden: User "system:anonymous" cannot list resource "pods" in API group "" '
        'in the namespace "default"',
    )
    assert lab.fails("GET", "/api", who=NOBODY)[2] == 'forbidden: User "system:anonymous" cannot get path "/api"'


def test_a_user_without_a_role_can_read_discovery_and_gets_kubernetes_error_messages(lab: Lab) -> None:
    someone = ("jane", ("developers",))
    assert lab.call("GET", "/apis", who=someone).code == 200
    assert lab.fails("GET", f"{DEPLOYMENTS}/web", who=someone)[2] == (
        'deployments.apps "web" is forbidden: User "jane" cannot get resource "deployments" '
        'in API group "apps" in the namespace "default"'
    )
    assert lab.fails("GET", "/api/v1/nodes", who=someone)[2] == (
        'nodes is forbidden: User "jane" cannot list resource "nodes" in API group "" at the cluster scope'
    )
    assert lab.fails("PATCH", f"{PODS}/web/status", {}, who=someone, content_type=MERGE)[2] == (
        'pods "web" is forbidden: User "jane" cannot patch resource "pods/status" in API group "" '
        'in the namespace "default"'
    )


def test_authenticated_users_can_review_their_own_identity_and_access(lab: Lab) -> None:
    someone = ("jane", ("developers",))
    who = lab.call("POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews", {}, who=someone)
    assert who.code == 201 and who.body["status"]["userInfo"] == {
        "username": "jane", "groups": ["developers", "system:authenticated"],
    }
    reviews = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews"
    for user, allowed in ((someone, False), (("root", ("system:masters",)), True)):
        asked = {"spec": {"resourceAttributes": {"verb": "delete", "resource": "nodes"}}}
        answer = lab.call("POST", reviews, asked, who=user)
        assert answer.code == 201 and answer.body["status"]["allowed"] is allowed
    assert lab.call("POST", reviews, {"spec": {}}, who=someone).code == 422
    assert lab.call("GET", reviews, who=someone).code in (403, 405)
    assert lab.call("POST", reviews, {}, who=NOBODY).code == 403


def test_admins_can_do_everything(lab: Lab) -> None:
    assert lab.call("POST", PODS, pod(), who=("root", ("system:masters",))).code == 201
    assert lab.call("GET", "/metrics", who=("root", ("system:masters",))).code == 200


def test_the_scheduler_can_bind_pods_but_not_create_them(lab: Lab) -> None:
    lab.ok("POST", PODS, pod())
    binding = {"metadata": {"name": "web"}, "target": {"name": "worker-1"}}
    assert lab.call("POST", f"{PODS}/web/binding", binding, who=SCHEDULER).code == 201
    assert lab.call("POST", PODS, pod("other"), who=SCHEDULER).code == 403
    assert lab.call("GET", "/api/v1/nodes", who=SCHEDULER).code == 200


def test_each_controller_has_only_the_permissions_that_it_needs(lab: Lab) -> None:
    assert lab.call("POST", PODS, pod(), who=REPLICASETS).code == 201
    assert lab.call("DELETE", f"{PODS}/web", who=REPLICASETS).code == 200
    assert lab.call("GET", CONFIGMAPS, who=REPLICASETS).code == 403
    assert lab.call("POST", PODS, pod(), who=CONTROLLERS).code == 403


def test_there_is_a_default_role_for_every_controller() -> None:
    wanted = {kind.account or f"{kind.name}-controller" for kind in CONTROLLER_KINDS if kind.account is not None}
    in_namespaces = {"token-cleaner", "bootstrap-signer"}  # have Roles in kube-system
    assert wanted - in_namespaces <= CONTROLLER_ROLES.keys()


def test_a_kubelet_can_change_only_its_own_node(lab: Lab) -> None:
    registered = lab.ok("POST", "/api/v1/nodes", kube.node(), who=NODE)
    assert registered["spec"]["taints"] == [{"key": "node.kubernetes.io/not-ready", "effect": "NoSchedule"}]
    code, _, message = lab.fails("POST", "/api/v1/nodes", kube.node("worker-2"), who=NODE)
    assert code == 403 and message == (
        'nodes "worker-2" is forbidden: node "worker-1" is not allowed to modify node "worker-2"'
    )
    patch = {"status": {"conditions": [{"type": "Ready", "status": "True"}]}}
    assert lab.call("PATCH", "/api/v1/nodes/worker-1/status", patch, who=NODE, content_type=MERGE).code == 200
    lab.ok("POST", "/api/v1/nodes", kube.node("worker-2"))
    for path in ("/api/v1/nodes/worker-2/status", "/api/v1/nodes/worker-2"):
        assert lab.fails("PATCH", path, patch, who=NODE, content_type=MERGE)[2] == message
    taint = {"spec": {"taints": []}}
    assert "is not allowed to modify taints" in lab.fails(
        "PATCH", "/api/v1/nodes/worker-1", taint, who=NODE, content_type=MERGE
    )[2]


def test_a_kubelet_can_list_only_the_pods_of_its_node(lab: Lab) -> None:
    own = {"fieldSelector": "spec.nodeName=worker-1"}
    assert lab.call("GET", "/api/v1/pods", query=own, who=NODE).code == 200
    assert lab.fails("GET", "/api/v1/pods", who=NODE)[2] == (
        'pods is forbidden: User "system:node:worker-1" cannot list resource "pods" in API group "" '
        "at the cluster scope: can only list/watch pods with spec.nodeName field selector"
    )


def test_a_kubelet_can_write_the_status_of_its_own_pods_only(lab: Lab) -> None:
    for name, where in (("a", "worker-1"), ("b", "worker-2")):
        lab.ok("POST", PODS, pod(name))
        lab.call("POST", f"{PODS}/{name}/binding", {"metadata": {"name": name}, "target": {"name": where}})
    patch = {"status": {"phase": "Running"}}
    assert lab.call("PATCH", f"{PODS}/a/status", patch, who=NODE, content_type=MERGE).code == 200
    assert lab.fails("PATCH", f"{PODS}/b/status", patch, who=NODE, content_type=MERGE)[2] == (
        'pods "b" is forbidden: node "worker-1" can only update pod status for pods with spec.nodeName set to itself'
    )
    assert lab.call("DELETE", f"{PODS}/b", who=NODE).code == 403
    assert "can only create mirror pods" in lab.fails("POST", PODS, pod("c"), who=NODE)[2]


def test_a_kubelet_can_renew_its_own_lease_only(lab: Lab) -> None:
    leases = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
    lease = {"metadata": {"name": "worker-1"}, "spec": {"holderIdentity": "worker-1", "leaseDurationSeconds": 40}}
    made = lab.ok("POST", leases, lease, who=NODE)
    renewed = {**made, "spec": {**made["spec"], "renewTime": "2026-01-01T00:00:10.000000Z"}}
    answer = lab.ok("PUT", f"{leases}/worker-1", renewed, who=NODE, quiet=True)
    assert answer["spec"]["renewTime"] == "2026-01-01T00:00:10.000000Z"
    assert lab.fails("GET", f"{leases}/worker-2", who=NODE)[0] == 403
    assert lab.fails("GET", "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/x", who=NODE)[0] == 403


def test_a_priority_class_sets_the_priority_and_an_unknown_one_is_rejected(lab: Lab) -> None:
    critical = pod(spec={"priorityClassName": "system-node-critical"})
    assert lab.ok("POST", PODS, critical)["spec"]["priority"] == 2_000_001_000
    unknown = pod("other", spec={"priorityClassName": "gold"})
    assert lab.fails("POST", PODS, unknown) == (
        403, "Forbidden", 'pods "other" is forbidden: no PriorityClass with name gold was found'
    )


def test_creating_a_pod_waits_a_second_for_the_default_service_account_but_not_for_others(lab: Lab) -> None:
    lab.ok("POST", "/api/v1/namespaces", {"metadata": {"name": "team"}})
    pods = "/api/v1/namespaces/team/pods"
    began_ns = lab.kernel.now_ns
    assert lab.fails("POST", pods, pod()) == (
        403,
        "Forbidden",
        'pods "web" is forbidden: error looking up service account team/default: serviceaccount "default" not found',
    )
    assert lab.kernel.now_ns - began_ns > SECOND
    began_ns = lab.kernel.now_ns
    named = pod(spec={"serviceAccountName": "robot"})
    assert 'serviceaccount "robot" not found' in lab.fails("POST", pods, named)[2]
    assert lab.kernel.now_ns - began_ns < SECOND // 10
    unnamed = pod(spec={"serviceAccountName": "robot"})
    unnamed["metadata"] = {"generateName": "web-"}
    assert lab.fails("POST", pods, unnamed)[2].startswith('pods "web-" is forbidden: ')

    async def create_at_once() -> int:
        asked = lab.client.spawn(lab.ask("POST", pods, pod()), name="ask")
        await sleep(SECOND // 2)
        await lab.ask("POST", "/api/v1/namespaces/team/serviceaccounts", {"metadata": {"name": "default"}})
        return (await asked.join()).code

    assert lab.run(create_at_once()) == 201


def test_an_object_can_be_created_in_a_namespace_that_another_server_has_just_created() -> None:
    lab = Lab(servers=2)
    lab.ok("POST", "/api/v1/namespaces", {"metadata": {"name": "team"}}, server=1)
    assert lab.call("POST", "/api/v1/namespaces/team/configmaps", config_map(), server=2).code == 201


def test_the_controller_manager_can_read_everything(lab: Lab) -> None:
    lab.ok("POST", DEPLOYMENTS, deployment())
    assert lab.call("GET", DEPLOYMENTS, who=CONTROLLERS).code == 200
    assert lab.call("GET", CONFIGMAPS, who=CONTROLLERS).code == 200


def test_access_reviews_pass_selectors_to_the_authorizers(lab: Lab) -> None:
    reviews = "/apis/authorization.k8s.io/v1/subjectaccessreviews"

    def review(selector: object) -> dict[str, Any]:
        target = {"verb": "list", "resource": "pods", "fieldSelector": selector}
        return {"spec": {"user": NODE[0], "groups": list(NODE[1]), "resourceAttributes": target}}

    own = {"key": "spec.nodeName", "operator": "In", "values": ["worker-1"]}
    for selector, allowed in (
        ({"requirements": [own]}, True),
        ({"rawSelector": "spec.nodeName=worker-1,metadata.name!=x"}, True),
        ({"requirements": [{**own, "operator": "NotIn"}]}, False),
        ({"requirements": [{**own, "values": ["worker-2"]}]}, False),
    ):
        assert lab.ok("POST", reviews, review(selector))["status"]["allowed"] is allowed
    status = lab.ok("POST", reviews, review({"requirements": [own, {"key": "a", "operator": "Exists"}]}))["status"]
    assert status["allowed"]
    assert status["evaluationError"] == (
        "spec.resourceAttributes.fieldSelector partially ignored due to parse error"
    )
    code, _, message = lab.fails("POST", reviews, review({}))
    assert code == 422 and "requirements or rawSelector is required" in message


def test_webhooks_see_the_selectors_of_a_list() -> None:
    selectors = of_query("list", {"fieldSelector": "spec.nodeName=a", "labelSelector": "app in (a,b),!old"})
    assert selectors.document() == {
        "fieldSelector": {"requirements": [{"key": "spec.nodeName", "operator": "In", "values": ["a"]}]},
        "labelSelector": {"requirements": [
            {"key": "app", "operator": "In", "values": ["a", "b"]}, {"key": "old", "operator": "DoesNotExist"},
        ]},
    }
    assert of_query("create", {"fieldSelector": "a=b"}) == NO_SELECTORS
