"""ValidatingAdmissionPolicies and their bindings."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

import pytest
from apiserver_lab import CONFIGMAPS, DEPLOYMENTS, Lab, config_map, deployment

GROUP = "/apis/admissionregistration.k8s.io/v1"
POLICIES, BINDINGS = f"{GROUP}/validatingadmissionpolicies", f"{GROUP}/validatingadmissionpolicybindings"
RULE = {"apiGroups": ["", "apps"], "apiVersions": ["v1"], "operations": ["CREATE", "UPDATE"], "resources": ["*"]}


@pytest.fixture
def lab() -> Iterator[Lab]:
    yield Lab()


def bind(lab: Lab, *validations: dict[str, str], actions: Sequence[str] = ("Deny",), binding: Any = None,
         **spec: Any) -> None:
    """A policy ``limits`` with one binding."""
    constraints = {"matchConstraints": {"resourceRules": [RULE]}, "validations": list(validations)}
    lab.ok("POST", POLICIES, {"metadata": {"name": "limits"}, "spec": {**constraints, **spec}})
    more = {"policyName": "limits", "validationActions": list(actions), **(binding or {})}
    lab.ok("POST", BINDINGS, {"metadata": {"name": "everywhere"}, "spec": more})
    lab.settle(1)


def test_a_bound_policy_denies_writes_with_its_message(lab: Lab) -> None:
    most = {"expression": "object.kind != 'Deployment' || object.spec.replicas <= variables.most",
            "messageExpression": "'at most ' + string(variables.most)"}
    bind(lab, most, variables=[{"name": "most", "expression": "2 + 3"}])
    assert lab.fails("POST", DEPLOYMENTS, deployment(replicas=6)) == (
        422, "Invalid",
        "deployments.apps \"web\" is forbidden: ValidatingAdmissionPolicy 'limits' with binding 'everywhere' "
        "denied request: at most 5",
    )
    lab.ok("POST", DEPLOYMENTS, deployment(replicas=5))
    assert lab.fails("PATCH", f"{DEPLOYMENTS}/web", {"spec": {"replicas": 6}},
                     content_type="application/merge-patch+json")[0] == 422
    lab.ok("DELETE", f"{BINDINGS}/everywhere")
    lab.settle(1)
    lab.ok("POST", DEPLOYMENTS, deployment("more", replicas=6))


def test_warnings_and_the_audit_log_do_not_stop_a_write(lab: Lab) -> None:
    rule = {"expression": "has(object.data)", "message": "no owner", "reason": "Forbidden"}
    bind(lab, rule, actions=("Warn", "Audit"))
    answer = lab.call("POST", CONFIGMAPS, config_map())
    assert answer.ok and "binding 'everywhere': no owner" in answer.headers["Warning"]


def test_parameters_come_from_the_object_that_the_binding_names(lab: Lab) -> None:
    rule = {"expression": "object.metadata.name in params.data"}
    lab.ok("POST", CONFIGMAPS, config_map("names", {"good": ""}))
    match = [{"name": "not-the-names", "expression": "request.name != 'names'"}]
    reference = {"name": "names", "namespace": "default", "parameterNotFoundAction": "Deny"}
    bind(lab, rule, paramKind={"apiVersion": "v1", "kind": "ConfigMap"}, matchConditions=match,
         binding={"paramRef": reference})
    lab.ok("POST", CONFIGMAPS, config_map("good"))
    assert "failed expression: object.metadata.name in params.data" in lab.fails("POST", CONFIGMAPS, config_map("a"))[2]
    lab.ok("DELETE", f"{CONFIGMAPS}/names")
    lab.settle(1)
    assert "no params found" in lab.fails("POST", CONFIGMAPS, config_map("good2"))[2]


def test_a_binding_may_choose_namespaces_and_a_policy_may_ask_the_authorizer(lab: Lab) -> None:
    deployments = "authorizer.group('apps').resource('deployments').namespace('default')"
    rule = {"expression": f"{deployments}.check('delete').allowed()"}
    chosen = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "default"}}}
    bind(lab, rule, binding={"matchResources": chosen})
    lab.ok("POST", CONFIGMAPS, config_map("by-an-admin"))
    person = ("ann", ("system:authenticated",))
    role = {"metadata": {"name": "writer"}, "rules": [{"apiGroups": [""], "resources": ["configmaps"], "verbs": ["*"]}]}
    lab.ok("POST", "/apis/rbac.authorization.k8s.io/v1/clusterroles", role)
    reference = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "writer"}
    subject = {"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "ann"}
    lab.ok("POST", "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
           {"metadata": {"name": "ann"}, "roleRef": reference, "subjects": [subject]})
    lab.settle(1)
    assert "failed expression" in lab.fails("POST", CONFIGMAPS, config_map("by-ann"), who=person)[2]
    lab.ok("POST", "/api/v1/namespaces/kube-public/configmaps", config_map("by-ann"), who=person)


def test_an_expression_can_afford_two_questions_to_the_authorizer(lab: Lab) -> None:
    bind(lab, {"expression": "object.data.all(verb, authorizer.path('/healthz').check(verb).allowed())"})
    lab.ok("POST", CONFIGMAPS, config_map("two", {"get": "", "put": ""}))
    three = config_map("three", {"get": "", "put": "", "post": ""})
    assert "cost limit exceeded" in lab.fails("POST", CONFIGMAPS, three)[2]


def test_errors_of_an_expression_deny_unless_they_are_ignored(lab: Lab) -> None:
    rule = {"expression": "object.data.missing == 'a'"}
    bind(lab, rule)
    assert "resulted in error: no such key: data" in lab.fails("POST", CONFIGMAPS, config_map())[2]
    lab.ok("PATCH", f"{POLICIES}/limits", {"spec": {"failurePolicy": "Ignore"}},
           content_type="application/merge-patch+json")
    lab.settle(1)
    lab.ok("POST", CONFIGMAPS, config_map())


def test_invalid_policies_are_refused(lab: Lab) -> None:
    broken = {"matchConstraints": {"resourceRules": [RULE]}, "validations": [{"expression": "object.("}]}
    message = lab.fails("POST", POLICIES, {"metadata": {"name": "a"}, "spec": broken})[2]
    assert "spec.validations[0].expression" in message and "compilation failed" in message
    spec = {"policyName": "a", "validationActions": ["Deny", "Warn"]}
    assert "Warn" in lab.fails("POST", BINDINGS, {"metadata": {"name": "a"}, "spec": spec})[2]


def test_a_match_condition_that_fails_only_warns_if_the_binding_only_warns(lab: Lab) -> None:
    broken = [{"name": "owner", "expression": "object.data.owner == 'me'"}]
    bind(lab, {"expression": "true"}, actions=("Warn",), matchConditions=broken)
    answer = lab.call("POST", CONFIGMAPS, config_map(data={"a": "b"}))
    assert answer.ok and "resulted in error: no such key: owner" in answer.headers["Warning"]


def test_another_version_of_a_custom_kind_does_not_escape_a_policy(lab: Lab) -> None:
    schema = {"openAPIV3Schema": {"type": "object"}}
    versions = [{"name": name, "served": True, "storage": name == "v1", "schema": schema} for name in ("v1", "v2")]
    names = {"plural": "bees", "kind": "Bee"}
    spec = {"group": "example.com", "scope": "Cluster", "names": names, "versions": versions}
    definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
    lab.ok("POST", definitions, {"metadata": {"name": "bees.example.com"}, "spec": spec})
    rules = {"resourceRules": [{**RULE, "apiGroups": ["example.com"]}]}
    bind(lab, {"expression": "false", "messageExpression": "string(object.apiVersion)"}, matchConstraints=rules)
    bee = {"apiVersion": "example.com/v2", "kind": "Bee", "metadata": {"name": "maya"}}
    message = lab.fails("POST", "/apis/example.com/v2/bees", bee)[2]
    assert message.endswith("denied request: example.com/v1")
