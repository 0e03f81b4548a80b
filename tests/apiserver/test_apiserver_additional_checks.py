"""What nobody may do by a detour: create through an update, read through a mirror Pod or an admission policy."""

from __future__ import annotations

import base64
from typing import Any

import kube
import pytest
from apiserver_lab import CONFIGMAPS, PODS, Lab, pod

from orrery.machinery.pki import p256, x509

NODE = ("system:node:worker-1", ("system:nodes",))
ROLES = "/apis/rbac.authorization.k8s.io/v1/namespaces/default"
POLICIES = "/apis/admissionregistration.k8s.io/v1"
APPLY = "application/apply-patch+yaml"


@pytest.fixture(scope="module")
def lab() -> Lab:
    return Lab()


def granted(lab: Lab, name: str, *rules: tuple[str, str, str]) -> tuple[str, tuple[str, ...]]:
    """A user with these rights (verbs, group, resources) in the namespace default."""
    lab.ok("POST", f"{ROLES}/roles", {"metadata": {"name": name}, "rules": [
        {"verbs": verbs.split(), "apiGroups": [group], "resources": what.split()} for verbs, group, what in rules
    ]})
    lab.ok("POST", f"{ROLES}/rolebindings", {
        "metadata": {"name": name}, "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": name},
        "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": name}],
    })
    lab.settle()
    return name, ("system:authenticated",)


def test_who_may_only_change_objects_cannot_create_them(lab: Lab) -> None:
    user = granted(lab, "pat", ("patch", "", "configmaps"), ("update", "", "endpoints"))
    body: dict[str, Any] = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "new"}, "data": {"a": "1"}}
    options: dict[str, Any] = {"content_type": APPLY, "query": {"fieldManager": "a"}}
    code, _, message = lab.fails("PATCH", f"{CONFIGMAPS}/new", body, who=user, **options)
    assert code == 403 and message.startswith(
        'configmaps "new" is forbidden: User "pat" cannot create resource "configmaps" in API group "" in the namespace'
    )
    assert lab.call("PATCH", f"{CONFIGMAPS}/new", body, **options).code == 201
    assert lab.call("PATCH", f"{CONFIGMAPS}/new", body, who=user, **options).code == 200
    endpoints = "/api/v1/namespaces/default/endpoints/new"
    assert lab.call("PUT", endpoints, {"metadata": {"name": "new"}}, who=user).code == 403
    assert lab.call("PUT", endpoints, {"metadata": {"name": "new"}}).code == 201
    assert lab.call("PUT", endpoints, {"metadata": {"name": "new"}}, who=user).code == 200


def test_who_may_only_read_cannot_run_commands(lab: Lab) -> None:
    user = granted(lab, "rita", ("get", "", "pods pods/exec"))
    code, _, message = lab.fails("GET", f"{PODS}/web/exec", who=user)
    assert code == 403 and 'User "rita" cannot create resource "pods/exec"' in message


def test_a_node_reads_nothing_through_its_mirror_pods(lab: Lab) -> None:
    uid = lab.ok("POST", "/api/v1/nodes", kube.node(), who=NODE)["metadata"]["uid"]
    owner = {"apiVersion": "v1", "kind": "Node", "name": "worker-1", "uid": uid, "controller": True}

    def mirror(name: str, owner: dict[str, Any], **spec: Any) -> tuple[int, str]:
        made = pod(name)
        made["metadata"] |= {"annotations": {"kubernetes.io/config.mirror": "x"}, "ownerReferences": [owner]}
        made["spec"] |= {"nodeName": "worker-1", **spec}
        answer = lab.call("POST", PODS, made, who=NODE)
        assert isinstance(answer.body, dict)
        return answer.code, answer.body.get("message", "")

    secret = [{"name": "s", "secret": {"secretName": "s"}}]
    assert mirror("a", owner, volumes=secret) == (
        403, 'pods "a" is forbidden: node "worker-1" can not create pods that reference secrets',
    )
    assert "UID mismatch" in mirror("a", owner | {"uid": "another"})[1]
    assert "a controller owner reference" in mirror("a", owner | {"controller": False})[1]
    assert mirror("a", owner)[0] == 201
    labels = {"metadata": {"labels": {"app": "other"}}}
    patched = lab.fails("PATCH", f"{PODS}/a/status", labels, who=NODE, content_type="application/merge-patch+json")
    assert patched[2].endswith('node "worker-1" cannot update labels through pod status')


def test_a_node_cannot_evict_pods_of_others(lab: Lab) -> None:
    made = pod("far")
    made["spec"]["nodeName"] = "worker-2"
    lab.ok("POST", PODS, made)
    lab.settle()
    code, _, message = lab.fails("POST", f"{PODS}/far/eviction", {"metadata": {"name": "far"}}, who=NODE)
    assert (code, message) == (
        403, 'pods "far" is forbidden: node worker-1 can only evict pods with spec.nodeName set to itself',
    )


def test_who_writes_a_policy_must_be_allowed_to_read_its_parameters(lab: Lab) -> None:
    rule = {"apiGroups": ["admissionregistration.k8s.io"], "resources": ["*"], "verbs": ["*"]}
    cluster = "/apis/rbac.authorization.k8s.io/v1"
    lab.ok("POST", f"{cluster}/clusterroles", {"metadata": {"name": "policies"}, "rules": [rule]})
    lab.ok("POST", f"{cluster}/clusterrolebindings", {
        "metadata": {"name": "policies"},
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "policies"},
        "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "una"}],
    })
    lab.settle()
    una = ("una", ("system:authenticated",))
    everything = [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}]
    policy = {"metadata": {"name": "p"}, "spec": {
        "paramKind": {"apiVersion": "v1", "kind": "Secret"}, "matchConstraints": {"resourceRules": everything},
        "validations": [{"expression": "true"}],
    }}
    binding = {"metadata": {"name": "p"}, "spec": {
        "policyName": "p", "validationActions": ["Deny"],
        "paramRef": {"name": "s", "namespace": "default", "parameterNotFoundAction": "Allow"},
    }}
    code, _, message = lab.fails("POST", f"{POLICIES}/validatingadmissionpolicies", policy, who=una)
    assert code == 422 and 'spec.paramKind: Forbidden: user &{una  [system:authenticated] map[]} must have' in message
    lab.ok("POST", f"{POLICIES}/validatingadmissionpolicies", policy)
    lab.settle()
    code, _, message = lab.fails("POST", f"{POLICIES}/validatingadmissionpolicybindings", binding, who=una)
    assert code == 422 and 'does not have "get" permission on the object referenced by paramRef' in message
    lab.ok("POST", f"{POLICIES}/validatingadmissionpolicybindings", binding)


@pytest.mark.parametrize(("selector", "allowed"), [
    ({"rawSelector": "metadata.name=a"}, False), ({"rawSelector": "spec.nodeName=worker-1"}, True),
    ({"rawSelector": "spec.nodeName=worker-2"}, False),
    ({"requirements": [{"key": "spec.nodeName", "operator": "In", "values": ["worker-1"]}]}, True),
    ({"requirements": [{"key": "spec.nodeName", "operator": "In", "values": ["worker-1", "worker-2"]}]}, False),
    ({"requirements": [{"key": "spec.nodeName", "operator": "NotIn", "values": ["worker-1"]}]}, False),
])
def test_a_review_knows_which_pods_a_node_wants_to_list(lab: Lab, selector: dict[str, Any], allowed: bool) -> None:
    wanted = {"verb": "list", "resource": "pods", "version": "v1", **({"fieldSelector": selector} if selector else {})}
    review = {"spec": {"user": NODE[0], "groups": list(NODE[1]), "resourceAttributes": wanted}}
    answer = lab.ok("POST", "/apis/authorization.k8s.io/v1/subjectaccessreviews", review)
    assert answer["status"]["allowed"] is allowed


def test_a_node_asks_only_for_certificates_of_its_own_pods(lab: Lab) -> None:
    made = {}
    for name, node in (("mine", "worker-1"), ("theirs", "worker-2")):
        wanted = pod(name)
        wanted["spec"]["nodeName"] = node
        made[name] = lab.ok("POST", PODS, wanted)["metadata"]["uid"]
    account = lab.ok("GET", "/api/v1/namespaces/default/serviceaccounts/default")["metadata"]["uid"]
    lab.settle()
    request = x509.request(x509.CertificateSubject(""), p256.key_from(1, "pod"))

    def ask(name: str, **more: str) -> tuple[int, str]:
        spec = {
            "signerName": "example.com/pods", "podName": name, "podUID": made[name], "nodeName": "worker-1",
            "nodeUID": "1", "serviceAccountName": "default", "serviceAccountUID": account,
            "stubPKCS10Request": base64.b64encode(request).decode(), **more,
        }
        path = "/apis/certificates.k8s.io/v1/namespaces/default/podcertificaterequests"
        found = lab.call("POST", path, {"metadata": {"generateName": "r-"}, "spec": spec}, who=NODE)
        assert isinstance(found.body, dict)
        return found.code, str(found.body.get("message", ""))

    assert ask("mine")[0] == 201
    assert "is not assigned to the requesting node" in ask("theirs")[1]
    assert "which is not the requesting node" in ask("theirs", nodeName="worker-2")[1]
    assert "differs from running pod" in ask("mine", podUID="x")[1]
    assert "names another service account" in ask("mine", serviceAccountName="admin")[1]
