"""Type checks of ValidatingAdmissionPolicies."""

from typing import Any

import pytest
from cluster_lab import ClusterLab

from orrery.cluster import parse
from orrery.machinery.resources import CUSTOMRESOURCEDEFINITIONS, VALIDATINGADMISSIONPOLICIES

pytestmark = pytest.mark.integration

CLUSTER = "{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: [{name: worker-1}]}"
SPEC = {"type": "object", "properties": {"trees": {"type": "integer"}}}
DEFINITION: dict[str, Any] = {
    "metadata": {"name": "gardens.example.com"},
    "spec": {
        "group": "example.com", "scope": "Namespaced", "names": {"plural": "gardens", "kind": "Garden"},
        "versions": [{"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {
            "type": "object", "properties": {"spec": SPEC}}}}],
    },
}


def policy(name: str, expression: str, group: str, resource: str) -> dict[str, Any]:
    rule = {"apiGroups": [group], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": [resource]}
    spec = {"matchConstraints": {"resourceRules": [rule]}, "validations": [{"expression": expression}]}
    return {"metadata": {"name": name}, "spec": spec}


def test_expressions_that_do_not_fit_the_kind_get_a_warning() -> None:
    lab = ClusterLab(parse(CLUSTER))
    lab.ask(lambda api: api.create(CUSTOMRESOURCEDEFINITIONS, DEFINITION))
    lab.run(2)
    wanted = {
        "fine": ("object.spec.replicas < 5 && object.metadata.labels.size() > 0", "apps", "deployments"),
        "wrong": ("object.spec.replica < 5", "apps", "deployments"),
        "custom": ("object.spec.trees < 'a'", "example.com", "gardens"),
    }
    for name, (expression, group, resource) in wanted.items():
        made = policy(name, expression, group, resource)
        lab.ask(lambda api, made=made: api.create(VALIDATINGADMISSIONPOLICIES, made))
    lab.run(5)
    found = {one["metadata"]["name"]: one["status"] for one in lab.objects(VALIDATINGADMISSIONPOLICIES)}
    assert found["fine"] == {"observedGeneration": 1, "typeChecking": {}}
    problems = {
        "wrong": "apps/v1, Kind=Deployment: ERROR: <input>:1:12: undefined field 'replica'\n"
                 " | object.spec.replica < 5\n | ...........^\n",
        "custom": "example.com/v1, Kind=Garden: ERROR: <input>:1:19: found no matching overload for '_<_' applied to "
                  "'(int, string)'\n | object.spec.trees < 'a'\n | ..................^\n",
    }
    for name, warning in problems.items():
        expected = [{"fieldRef": "spec.validations[0].expression", "warning": warning}]
        assert found[name]["typeChecking"] == {"expressionWarnings": expected}
