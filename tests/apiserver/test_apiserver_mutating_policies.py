"""MutatingAdmissionPolicies and their bindings."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest
from apiserver_lab import CONFIGMAPS, PODS, Lab, config_map, pod

GROUP = "/apis/admissionregistration.k8s.io/v1"
POLICIES, BINDINGS = f"{GROUP}/mutatingadmissionpolicies", f"{GROUP}/mutatingadmissionpolicybindings"
RULE = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods", "configmaps"]}


@pytest.fixture
def lab() -> Iterator[Lab]:
    yield Lab()


def policy(*expressions: str, **spec: Any) -> dict[str, Any]:
    mutations = [
        {"patchType": "JSONPatch", "jsonPatch": {"expression": one}} if one.startswith("[")
        else {"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": one}}
        for one in expressions
    ]
    constraints = {"matchConstraints": {"resourceRules": [RULE]}, "reinvocationPolicy": "Never"}
    return {"metadata": {"name": "sidecars"}, "spec": {**constraints, "mutations": mutations, **spec}}


def bind(lab: Lab, *expressions: str, **spec: Any) -> None:
    lab.ok("POST", POLICIES, policy(*expressions, **spec))
    lab.ok("POST", BINDINGS, {"metadata": {"name": "everywhere"}, "spec": {"policyName": "sidecars"}})
    lab.settle(1)


SIDECAR = """Object{spec: Object.spec{initContainers: [
  Object.spec.initContainers{name: "proxy", image: "proxy:1", restartPolicy: "Always"}]}}"""


def test_an_apply_configuration_is_merged_into_the_object(lab: Lab) -> None:
    expression = "!object.spec.?initContainers.orValue([]).exists(c, c.name == 'proxy')"
    condition = {"name": "no-proxy", "expression": expression}
    bind(lab, SIDECAR, matchConditions=[condition])
    made = lab.ok("POST", PODS, pod(spec={"initContainers": [{"name": "first", "image": "busybox:1.36"}]}))
    names = [(one["name"], one.get("restartPolicy")) for one in made["spec"]["initContainers"]]
    assert names == [("first", None), ("proxy", "Always")]
    assert made["spec"]["initContainers"][1]["imagePullPolicy"] == "IfNotPresent"


def test_a_json_patch_may_use_variables_and_escaped_keys(lab: Lab) -> None:
    expression = """[JSONPatch{op: "add", path: "/metadata/labels", value: {"a/b": variables.owner}},
      JSONPatch{op: "replace", path: "/metadata/labels/" + jsonpatch.escapeKey("a/b"), value: "me"}]"""
    bind(lab, expression, variables=[{"name": "owner", "expression": "request.userInfo.username"}])
    assert lab.ok("POST", CONFIGMAPS, config_map())["metadata"]["labels"] == {"a/b": "me"}


def test_errors_refuse_the_write_unless_they_are_ignored(lab: Lab) -> None:
    atomic = "Object{spec: Object.spec{containers: [Object.spec.containers{name: 'app', args: ['x']}]}}"
    bind(lab, atomic)
    assert lab.fails("POST", PODS, pod()) == (
        403, "Invalid",
        "policy 'sidecars' with binding 'everywhere' denied request: error applying patch: "
        "invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: .spec.containers[0].args",
    )
    (cause,) = lab.call("POST", PODS, pod()).body["details"]["causes"]
    assert cause["message"].endswith(".spec.containers[0].args"), "kubectl prints only the causes"
    ignoring = policy(atomic, failurePolicy="Ignore")
    lab.ok("PATCH", f"{POLICIES}/sidecars", ignoring, content_type="application/merge-patch+json")
    lab.settle(1)
    assert "args" not in lab.ok("POST", PODS, pod())["spec"]["containers"][0]


@pytest.mark.parametrize(
    ("expression", "problem"),
    [
        ("'text'", "must evaluate to Object but got string"),
        ("Thing{}", "undeclared reference to 'Thing'"),
        ("Object{spec: Object.spec{a: nope}}", "undeclared reference to 'nope'"),
        ("['a']", "must evaluate to list(JSONPatch) but got list(string)"),
    ],
)
def test_expressions_are_checked_when_the_policy_is_created(lab: Lab, expression: str, problem: str) -> None:
    assert problem in lab.fails("POST", POLICIES, policy(expression))[2]


@pytest.mark.parametrize(("expression", "says"), [
    ("[JSONPatch{op: 'add', path: '/spec/containers', value: 7}]", "cannot unmarshal number"),
    ("[JSONPatch{op: 'add', path: '/kind', value: 'Secret'}]", "cannot be changed"),
    ("Object{spec: Object.spec{containers: [quantity('1')]}}", "not JSON serializable"),
])
def test_a_mutation_must_leave_a_document_of_its_kind(lab: Lab, expression: str, says: str) -> None:
    bind(lab, expression)
    assert says in lab.fails("POST", PODS, pod())[2]
