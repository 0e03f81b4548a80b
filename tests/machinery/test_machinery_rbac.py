"""Rules of RBAC: what they allow, which ones cover others, and Kubernetes' messages for invalid roles and bindings."""

from __future__ import annotations

from typing import Any

import pytest

from orrery.machinery import resources as r
from orrery.machinery.policies.rbac import RequestedAction, allows, applies_to, missing, written
from orrery.machinery.validation import validate_create, validate_update
from orrery.machinery.writing.defaults import apply_defaults


def rule(verbs: str, resources: str, groups: str = "", names: str = "") -> dict[str, Any]:
    made = {"verbs": verbs.split(), "apiGroups": groups.split(","), "resources": resources.split()}
    return made | {"resourceNames": names.split()} if names else made


@pytest.mark.parametrize(
    ("granted", "action", "allowed"),
    [
        (rule("get", "pods"), RequestedAction("get", "", "pods"), True),
        (rule("get", "pods"), RequestedAction("get", "apps", "pods"), False),
        (rule("get", "pods"), RequestedAction("get", "", "pods", "log"), False),
        (rule("get", "pods/log"), RequestedAction("get", "", "pods", "log"), True),
        (rule("get", "*/scale", "*"), RequestedAction("get", "apps", "deployments", "scale"), True),
        (rule("get", "*/scale", "*"), RequestedAction("get", "apps", "deployments"), False),
        (rule("*", "*", "*"), RequestedAction("delete", "apps", "deployments", "status", "web"), True),
        (rule("get", "secrets", names="key"), RequestedAction("get", "", "secrets", name="key"), True),
        (rule("get", "secrets", names="key"), RequestedAction("get", "", "secrets", name="other"), False),
        (rule("list", "secrets", names="key"), RequestedAction("list", "", "secrets"), False),
        ({"verbs": ["get"], "nonResourceURLs": ["/healthz/*"]}, RequestedAction("get", path="/healthz/etcd"), True),
        ({"verbs": ["get"], "nonResourceURLs": ["/healthz/*"]}, RequestedAction("get", path="/healthz"), False),
        ({"verbs": ["get"], "nonResourceURLs": ["*"]}, RequestedAction("get", "", "pods"), False),
    ],
)
def test_a_rule_allows_what_its_fields_name(granted: dict[str, Any], action: RequestedAction, allowed: bool) -> None:
    assert allows(granted, action) is allowed


def test_missing_permissions_are_listed_by_resource_with_their_verbs() -> None:
    owned = [rule("get list", "pods"), rule("*", "deployments", "apps")]
    wanted = [rule("get list watch create", "pods"), rule("get", "deployments", "apps"), rule("get", "secrets")]
    assert [written(one) for one in missing(owned, wanted)] == [
        '{APIGroups:[""], Resources:["pods"], Verbs:["watch" "create"]}',
        '{APIGroups:[""], Resources:["secrets"], Verbs:["get"]}',
    ]
    assert missing([rule("*", "*", "*")], wanted) == []
    assert missing([rule("get", "secrets", names="a")], [rule("get", "secrets")]) != []
    assert missing([rule("get", "secrets")], [rule("get", "secrets", names="a")]) == []


def test_a_subject_is_a_user_a_group_or_a_service_account() -> None:
    robot, groups = "system:serviceaccount:team:robot", ("system:serviceaccounts",)
    assert applies_to({"kind": "ServiceAccount", "name": "robot", "namespace": "team"}, robot, groups)
    assert applies_to({"kind": "ServiceAccount", "name": "robot"}, robot, groups, "team")
    assert not applies_to({"kind": "ServiceAccount", "name": "robot"}, robot, groups)
    assert applies_to({"kind": "Group", "name": "system:serviceaccounts"}, robot, groups)
    assert applies_to({"kind": "User", "name": robot}, robot, groups)
    assert not applies_to({"kind": "User", "name": "robot"}, robot, groups)


def problems(resource: r.Resource, **fields: Any) -> list[str]:
    metadata = {"name": "x"} | ({"namespace": "team"} if resource.namespaced else {})
    whole = {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata, **fields}
    return [str(cause) for cause in validate_create(resource, apply_defaults(resource, whole))]


def test_invalid_rules_are_rejected() -> None:
    url = {"verbs": ["get"], "nonResourceURLs": ["/metrics"]}
    assert problems(r.ROLES, rules=[{"verbs": ["get"]}]) == [
        "rules[0].apiGroups: Required value: resource rules must supply at least one api group",
        "rules[0].resources: Required value: resource rules must supply at least one resource",
    ]
    assert problems(r.ROLES, rules=[url]) == [
        'rules[0].nonResourceURLs: Invalid value: ["/metrics"]: namespaced rules cannot apply to non-resource URLs'
    ]
    assert problems(r.CLUSTERROLES, rules=[url]) == []
    assert problems(r.CLUSTERROLES, rules=[{**url, "verbs": []}]) == [
        "rules[0].verbs: Required value: verbs must contain at least one value"
    ]
    assert problems(r.CLUSTERROLES, aggregationRule={}) == [
        "aggregationRule.clusterRoleSelectors: Required value: at least one clusterRoleSelector required if "
        "aggregationRule is non-nil"
    ]


def test_invalid_bindings_are_rejected() -> None:
    view = {"kind": "ClusterRole", "name": "view"}
    robot = {"kind": "ServiceAccount", "name": "robot"}
    assert problems(r.ROLEBINDINGS, roleRef=view, subjects=[robot]) == []
    assert problems(r.CLUSTERROLEBINDINGS, roleRef=view, subjects=[robot, {"kind": "Robot", "name": "x"}]) == [
        "subjects[0].namespace: Required value",
        'subjects[1].kind: Unsupported value: "Robot": supported values: "ServiceAccount", "User", "Group"',
    ]
    assert problems(r.CLUSTERROLEBINDINGS, roleRef={"kind": "Role", "name": "view"}) == [
        'roleRef.kind: Unsupported value: "Role": supported values: "ClusterRole"'
    ]


def test_a_binding_keeps_its_role() -> None:
    old = {"metadata": {"name": "x", "namespace": "team"}, "roleRef": {"kind": "Role", "name": "a"}}
    old = apply_defaults(r.ROLEBINDINGS, old)
    new = {**old, "roleRef": {**old["roleRef"], "name": "b"}}
    (cause,) = validate_update(r.ROLEBINDINGS, new, old)
    assert cause.field == "roleRef" and cause.message.endswith("field is immutable")
