"""Roles and bindings in the API server: who may do what, and that nobody can give more than they have."""

from __future__ import annotations

from typing import Any

import kube
import orjson
import pytest
from apiserver_lab import PODS, Lab, config_map, pod

from orrery.apiserver.access_config import AccessConfig, WebhookService
from orrery.apiserver.events import AccessRefused
from orrery.machinery.wire import ApiRequest

RBAC = "/apis/rbac.authorization.k8s.io/v1"
TEAM = f"{RBAC}/namespaces/default"
JANE = ("jane", ("developers",))
NODE = ("system:node:worker-1", ("system:nodes",))
ROOT = ("root", ("system:masters",))
READ_PODS = {"apiGroups": [""], "resources": ["pods"], "verbs": ["get", "list"]}


@pytest.fixture
def lab() -> Lab:
    return Lab()


def role(name: str, *rules: dict[str, Any]) -> dict[str, Any]:
    return {"metadata": {"name": name}, "rules": list(rules)}


def binding(name: str, kind: str, bound: str, user: str = "jane") -> dict[str, Any]:
    return {
        "metadata": {"name": name}, "roleRef": {"kind": kind, "name": bound},
        "subjects": [{"kind": "User", "name": user}],
    }


def test_a_role_binding_allows_its_rules_in_its_namespace_until_it_is_deleted(lab: Lab) -> None:
    assert lab.call("GET", PODS, who=JANE).code == 403
    lab.ok("POST", f"{TEAM}/roles", role("reader", READ_PODS))
    lab.ok("POST", f"{TEAM}/rolebindings", binding("jane", "Role", "reader"))
    assert lab.call("GET", PODS, who=JANE).code == 200
    assert lab.call("GET", "/api/v1/namespaces/kube-system/pods", who=JANE).code == 403
    assert lab.call("GET", "/api/v1/pods", who=JANE).code == 403
    assert lab.call("POST", PODS, pod(), who=JANE).code == 403
    lab.ok("DELETE", f"{TEAM}/rolebindings/jane")
    assert lab.call("GET", PODS, who=JANE).code == 403


def test_a_binding_to_a_missing_role_says_so(lab: Lab) -> None:
    lab.ok("POST", f"{RBAC}/clusterrolebindings", binding("jane", "ClusterRole", "gone"), who=ROOT)
    assert lab.fails("GET", PODS, who=JANE)[2] == (
        'pods is forbidden: User "jane" cannot list resource "pods" in API group "" in the namespace "default": '
        'RBAC: clusterrole.rbac.authorization.k8s.io "gone" not found'
    )


def test_nobody_can_give_permissions_that_they_do_not_have(lab: Lab) -> None:
    group = ["rbac.authorization.k8s.io"]
    manage = {"apiGroups": group, "resources": ["roles", "rolebindings"], "verbs": ["create", "patch"]}
    lab.ok("POST", f"{TEAM}/roles", role("manager", manage, READ_PODS))
    lab.ok("POST", f"{TEAM}/rolebindings", binding("jane", "Role", "manager"))
    assert lab.call("POST", f"{TEAM}/roles", role("same", READ_PODS), who=JANE).code == 201
    more = {"apiGroups": [""], "resources": ["pods", "secrets"], "verbs": ["get", "delete"]}
    assert lab.fails("POST", f"{TEAM}/roles", role("more", more), who=JANE) == (
        403, "Forbidden",
        'roles.rbac.authorization.k8s.io "more" is forbidden: user "jane" (groups=["developers" '
        '"system:authenticated"]) is attempting to grant RBAC permissions not currently held:\n'
        '{APIGroups:[""], Resources:["pods"], Verbs:["delete"]}\n'
        '{APIGroups:[""], Resources:["secrets"], Verbs:["get" "delete"]}',
    )
    admin = binding("self", "ClusterRole", "cluster-admin")
    assert "not currently held" in lab.fails("POST", f"{TEAM}/rolebindings", admin, who=JANE)[2]
    assert lab.fails("POST", f"{TEAM}/rolebindings", binding("x", "Role", "gone"), who=JANE)[0] == 404
    path = f"{TEAM}/roles/same"
    change = {"rules": [more]}
    merge = "application/merge-patch+json"
    assert lab.call("PATCH", path, change, who=JANE, content_type=merge).code == 403
    assert lab.call("PATCH", path, {"metadata": {"labels": {"a": "b"}}}, who=JANE, content_type=merge).code == 200


def test_the_verbs_escalate_and_bind_allow_it(lab: Lab) -> None:
    group = {"apiGroups": ["rbac.authorization.k8s.io"]}
    rules = (
        {**group, "resources": ["roles"], "verbs": ["create", "escalate"]},
        {**group, "resources": ["rolebindings"], "verbs": ["create"]},
        {**group, "resources": ["clusterroles"], "verbs": ["bind"], "resourceNames": ["view"]},
    )
    lab.ok("POST", f"{TEAM}/roles", role("manager", *rules))
    lab.ok("POST", f"{TEAM}/rolebindings", binding("jane", "Role", "manager"))
    everything = {"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}
    assert lab.call("POST", f"{TEAM}/roles", role("all", everything), who=JANE).code == 201
    assert lab.call("POST", f"{TEAM}/rolebindings", binding("a", "ClusterRole", "view"), who=JANE).code == 201
    assert lab.call("POST", f"{TEAM}/rolebindings", binding("b", "ClusterRole", "cluster-admin"), who=JANE).code == 403


def test_a_restarted_server_gives_default_roles_back_what_they_lost(lab: Lab) -> None:
    merge = "application/merge-patch+json"
    for name, update in (("system:discovery", "true"), ("system:basic-user", "false")):
        changed = {"rules": [], "metadata": {"annotations": {"rbac.authorization.kubernetes.io/autoupdate": update}}}
        lab.ok("PATCH", f"{RBAC}/clusterroles/{name}", changed, who=ROOT, content_type=merge)
    lab.ok("DELETE", f"{RBAC}/clusterroles/view", who=ROOT)
    server = lab.kernel.process("cp-1/kube-apiserver")
    server.crash()
    server.start()
    lab.settle(5)
    assert lab.ok("GET", f"{RBAC}/clusterroles/system:discovery", who=ROOT)["rules"]
    assert not lab.ok("GET", f"{RBAC}/clusterroles/system:basic-user", who=ROOT).get("rules")
    assert lab.call("GET", f"{RBAC}/clusterroles/view", who=ROOT).code == 200


def test_a_kubelet_reads_only_what_the_pods_on_its_node_use(lab: Lab) -> None:
    lab.ok("POST", "/api/v1/nodes", kube.node())
    for name in ("used", "other"):
        lab.ok("POST", "/api/v1/namespaces/default/configmaps", config_map(name))
    volumes = [{"name": "settings", "configMap": {"name": "used"}}]
    lab.ok("POST", PODS, pod(spec={"volumes": volumes}))
    path = "/api/v1/namespaces/default/configmaps"
    assert lab.call("GET", f"{path}/used", who=NODE).code == 403
    lab.ok("POST", f"{PODS}/web/binding", {"target": {"kind": "Node", "name": "worker-1"}})
    assert lab.call("GET", f"{path}/used", who=NODE).code == 200
    assert lab.fails("GET", f"{path}/other", who=NODE)[2].endswith(
        "no relationship found between node 'worker-1' and this object"
    )
    assert lab.fails("GET", "/api/v1/nodes/worker-2", who=NODE)[2].endswith(
        "node 'worker-1' cannot read 'worker-2', only its own Node object"
    )


def test_abac_takes_a_kind_that_is_not_served_for_a_resource_and_not_for_a_path() -> None:
    policies = ({"user": "jane", "nonResourcePath": "*"}, {"user": "jane", "apiGroup": "ice.io", "resource": "cones"})
    lab = Lab(access=AccessConfig(modes=("ABAC",), policies=policies))
    assert [lab.call("GET", f"/apis/ice.io/v1/{kind}", who=JANE).code for kind in ("cones", "cups")] == [404, 403]


@pytest.mark.parametrize("mode", ["RBAC", "AlwaysDeny"])
def test_a_refusal_suggests_roles_only_if_rbac_is_asked(mode: str) -> None:
    lab = Lab(access=AccessConfig(modes=(mode,)))
    seen = lab.collect(AccessRefused)
    assert lab.call("GET", PODS, who=JANE).code == 403
    assert bool(seen) == (mode == "RBAC")


def test_always_allow_turns_anonymous_requests_off() -> None:
    lab = Lab(access=AccessConfig(modes=("RBAC", "AlwaysAllow"), anonymous=True))
    assert lab.call("GET", PODS, who=("", ())).code == 401


@pytest.mark.parametrize(("mode", "code"), [("AlwaysAllow", 200), ("AlwaysDeny", 403)])
def test_the_authorization_mode_decides(mode: str, code: int) -> None:
    lab = Lab(access=AccessConfig(modes=(mode,)))
    assert lab.call("GET", PODS, who=JANE).code == code
    assert lab.call("GET", PODS, who=ROOT).code == 200


def grant(lab: Lab, name: str, *rules: dict[str, Any]) -> None:
    """Gives jane these rules in the whole cluster."""
    lab.ok("POST", f"{RBAC}/clusterroles", role(name, *rules), who=ROOT)
    lab.ok("POST", f"{RBAC}/clusterrolebindings", binding(name, "ClusterRole", name), who=ROOT)


def rule(verb: str, group: str, resource: str, *names: str) -> dict[str, Any]:
    return {"verbs": [verb], "apiGroups": [group], "resources": [resource], "resourceNames": list(names)}


def test_labels_of_a_role_can_be_changed_only_with_all_its_permissions(lab: Lab) -> None:
    grant(lab, "editor", rule("patch", "rbac.authorization.k8s.io", "*"))
    as_jane: dict[str, Any] = {"who": JANE, "content_type": "application/merge-patch+json"}
    joined = {"metadata": {"labels": {"rbac.authorization.k8s.io/aggregate-to-view": "true"}}}
    for path in (f"{RBAC}/clusterroles/cluster-admin", f"{RBAC}/clusterrolebindings/cluster-admin"):
        assert "attempting to grant RBAC permissions" in lab.fails("PATCH", path, joined, **as_jane)[2]
        lab.ok("PATCH", path, {"metadata": {"finalizers": ["example.com/hold"]}}, **as_jane)
    lab.ok("PATCH", f"{RBAC}/clusterroles/editor", joined, **as_jane)
    emptied = {"aggregationRule": None, "rules": []}
    assert "must have cluster-admin" in lab.fails("PATCH", f"{RBAC}/clusterroles/view", emptied, **as_jane)[2]


def acting(lab: Lab, path: str, **wanted: str) -> int:
    """The code of jane's request as somebody else."""
    request = ApiRequest("GET", path, {}, {f"Impersonate-{key}": value for key, value in wanted.items()}, None, *JANE)
    return int(lab.run(lab.client.spawn(lab.clients[0].request(request), name="ask").join()).code)


def test_constrained_impersonation_needs_a_rule_for_the_user_and_one_for_the_request(lab: Lab) -> None:
    admin = {"user": "paul", "group": "kubeadm:cluster-admins"}
    grant(lab, "who", rule("impersonate:user-info", "authentication.k8s.io", "users", "paul"),
          rule("impersonate:user-info", "authentication.k8s.io", "groups"))
    assert acting(lab, PODS, **admin) == 403
    grant(lab, "what", rule("impersonate-on:user-info:list", "", "pods"))
    assert acting(lab, PODS, **admin) == 200
    entry = orjson.loads(lab.kernel.hosts["cp-1"].disk.records("/var/log/kubernetes/audit/audit.log")[-1])
    assert (entry["user"]["username"], entry["impersonatedUser"]["username"]) == ("jane", "paul")
    assert entry["authenticationMetadata"] == {"impersonationConstraint": "impersonate:user-info"}
    assert acting(lab, "/api/v1/secrets", **admin) == 403
    assert acting(lab, PODS, **admin | {"user": "eve"}) == acting(lab, PODS, user="paul", group="system:masters") == 403
    assert acting(lab, PODS, group="developers") == 400


def test_a_refused_impersonation_names_the_mode_that_last_worked(lab: Lab) -> None:
    def refusal() -> str:
        assert acting(lab, "/api", user="eve") == 403
        entry = orjson.loads(lab.kernel.hosts["cp-1"].disk.records("/var/log/kubernetes/audit/audit.log")[-1])
        return str(entry["responseStatus"]["message"])

    grant(lab, "who", rule("impersonate", "", "users", "paul"))
    assert "cannot impersonate-on:user-info:get" in refusal()
    assert acting(lab, "/api", user="paul") == 200
    assert 'cannot impersonate resource "users"' in refusal()


def test_who_impersonates_a_node_in_the_constrained_way_gets_its_group(lab: Lab) -> None:
    grant(lab, "agent", rule("impersonate:arbitrary-node", "authentication.k8s.io", "nodes", "worker-1"),
          rule("impersonate-on:arbitrary-node:list", "", "services"))
    assert [acting(lab, "/api/v1/services", user=f"system:node:worker-{n}") for n in (1, 2)] == [200, 403]


def test_a_kubelet_reads_the_device_claims_and_volume_secrets_of_its_own_pods(lab: Lab) -> None:
    claim, secret = "/apis/resource.k8s.io/v1/namespaces/default/resourceclaims/gpu", "/api/v1/namespaces/x/secrets/key"
    driver = {"driver": "example.com", "volumeHandle": "1", "nodeStageSecretRef": {"name": "key", "namespace": "x"}}
    lab.ok("POST", "/api/v1/persistentvolumes", {"metadata": {"name": "disk"}, "spec": {
        "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "csi": driver,
        "claimRef": {"namespace": "default", "name": "data"},
    }})
    assert [lab.call("GET", path, who=NODE).code for path in (claim, secret)] == [403, 403]
    lab.ok("POST", PODS, pod(spec={
        "nodeName": "worker-1", "resourceClaims": [{"name": "gpu", "resourceClaimName": "gpu"}],
        "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}],
    }))
    assert [lab.call("GET", path, who=NODE).code for path in (claim, secret)] == [404, 404]


def test_the_rules_of_a_user_come_from_all_authorizers() -> None:
    policies = ({"user": "jane", "namespace": "default", "resource": "pods", "readonly": True},)
    hook = WebhookService("authz", "kube-system")
    lab = Lab(access=AccessConfig(modes=("RBAC", "ABAC", "Webhook"), policies=policies, authorizer=hook))
    reviews = "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews"
    status = lab.ok("POST", reviews, {"spec": {"namespace": "default"}}, who=JANE)["status"]
    assert {"verbs": ["get", "list", "watch"], "apiGroups": [""], "resources": ["pods"]} in status["resourceRules"]
    assert status["incomplete"] and status["evaluationError"].startswith("webhook authorizer does not support")
    code, _, message = lab.fails("GET", "/api/v1/secrets", who=JANE)
    assert code == 500 and message.endswith('service "authz" not found')


def test_a_watch_by_the_deprecated_path_sends_only_what_the_path_names(lab: Lab) -> None:
    maps = "/api/v1/watch/namespaces/default/configmaps"
    for name in ("a", "b"):
        lab.ok("POST", "/api/v1/namespaces/default/configmaps", {"metadata": {"name": name}})
    assert lab.watch(maps).take(2) == [("ADDED", "a"), ("ADDED", "b")]
    grant(lab, "one", rule("watch", "", "configmaps", "b"), rule("watch", "", "pods/log"))
    watch = lab.watch(f"{maps}/b", who=JANE)
    assert watch.take(1) == [("ADDED", "b")] and watch.is_silent()
    assert lab.watch(f"{maps}/b", who=JANE, query={"fieldSelector": "metadata.name=a"}).response.code == 400
    assert lab.watch(maps, who=JANE).response.code == 403
    assert lab.watch("/api/v1/watch/namespaces/default/pods/web/log", who=JANE).response.code == 404
    assert lab.fails("DELETE", f"{maps}/a")[0] == 404
