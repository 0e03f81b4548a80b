"""Answers that were compared with those of a real API server: custom resources, autoscalers and permissions."""

from __future__ import annotations

import base64
import json
from typing import Any

import pytest
from apiserver_lab import Lab

from orrery.machinery.pki import p256, x509

DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
RBAC = "/apis/rbac.authorization.k8s.io/v1/namespaces/default"
MERGE = "application/merge-patch+json"
TEXT = {"type": "string"}
EMBEDDED = {"type": "object", "x-kubernetes-embedded-resource": True, "x-kubernetes-preserve-unknown-fields": True}


@pytest.fixture(scope="module")
def lab() -> Lab:
    return Lab(node_labels=(("cp-1", "node-role.kubernetes.io/control-plane"),))


def definition(**properties: Any) -> dict[str, Any]:
    schema = {"openAPIV3Schema": {"type": "object", "properties": properties}}
    return {"metadata": {"name": "things.a.io"}, "spec": {
        "group": "a.io", "scope": "Cluster", "names": {"plural": "things", "kind": "Thing"},
        "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
    }}


def test_nulls_reserved_words_and_embedded_objects_in_a_custom_resource(lab: Lab) -> None:
    rules = [{"rule": "self.namespace != 'kube-system'"}]
    spec = {"type": "object", "properties": {"namespace": TEXT}, "x-kubernetes-validations": rules}
    tags = {"type": "object", "additionalProperties": TEXT}
    lab.ok("POST", DEFINITIONS, definition(spec=spec, tags=tags, inner=EMBEDDED))
    lab.settle(1)

    def create(**fields: Any) -> Any:
        thing = {"apiVersion": "a.io/v1", "kind": "Thing", "metadata": {"name": "a"}, **fields}
        return lab.call("POST", "/apis/a.io/v1/things", thing, query={"dryRun": "All"}).body

    made = create(spec=None, tags={"a": None, "b": "c"})
    assert "spec" not in made and made["tags"] == {"b": "c"}
    assert "failed rule" in create(spec={"namespace": "kube-system"})["message"]
    inner = {"apiVersion": "v1", "kind": "Pod"}
    assert create(inner={**inner, "metadata": {"name": "a", "nope": 1}})["inner"]["metadata"] == {"name": "a"}
    assert "inner.metadata.name: Invalid value" in create(inner={**inner, "metadata": {"name": "a/b"}})["message"]
    assert "cannot unmarshal number" in create(inner={**inner, "metadata": {"labels": 1}})["message"]


def test_a_default_must_result_in_valid_metadata(lab: Lab) -> None:
    metadata = {"type": "object", "properties": {"name": {**TEXT, "default": "a/b"}}}
    refused = lab.fails("POST", DEFINITIONS, definition(inner={**EMBEDDED, "properties": {"metadata": metadata}}))
    assert refused[2].endswith("""valid metadata: metadata.name: Invalid value: "a/b": may not contain '/'""")


def test_version_1_of_an_autoscaler_has_its_own_forms_in_annotations(lab: Lab) -> None:
    path = "/apis/autoscaling/{}/namespaces/default/horizontalpodautoscalers".format
    pods = {"metric": {"name": "hits"}, "target": {"type": "AverageValue", "averageValue": "1"}}
    made = lab.ok("POST", path("v2"), {"metadata": {"name": "a"}, "spec": {
        "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "a"}, "maxReplicas": 3,
        "metrics": [{"type": "Pods", "pods": pods}], "behavior": {"scaleUp": {"selectPolicy": "Min"}},
    }})
    old = lab.ok("GET", f"{path('v1')}/a")
    kept = {key.partition("/")[2]: json.loads(text) for key, text in old["metadata"]["annotations"].items()}
    assert kept["metrics"] == [{"type": "Pods", "pods": {"metricName": "hits", "targetAverageValue": "1"}}]
    assert kept["behavior"]["ScaleUp"]["SelectPolicy"] == "Min"
    lab.ok("PUT", f"{path('v1')}/a", old)
    assert lab.ok("GET", f"{path('v2')}/a")["spec"] == made["spec"]


def test_a_request_that_failed_is_still_pending_and_its_condition_has_times(lab: Lab) -> None:
    path = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
    text = x509.pem(x509.REQUEST, x509.request(x509.CertificateSubject("a", ()), p256.key_from("a")))
    spec = {"request": base64.b64encode(text.encode()).decode(), "signerName": "a.io/b", "usages": ["client auth"]}
    lab.ok("POST", path, {"metadata": {"name": "a"}, "spec": spec})
    failed = {"status": {"conditions": [{"type": "Failed", "status": "True"}]}}
    (condition,) = lab.ok("PATCH", f"{path}/a/status", failed, content_type=MERGE)["status"]["conditions"]
    assert condition["lastUpdateTime"] == condition["lastTransitionTime"]
    table = lab.ok("GET", path, accept="application/json;as=Table;v=v1;g=meta.k8s.io")
    assert table["rows"][0]["cells"][-1] == "Pending,Failed"


def test_a_node_registers_only_with_the_roles_that_are_configured_for_it(lab: Lab) -> None:
    wanted = (("cp-1", "gpu"), ("cp-1", "control-plane"), ("worker-1", "control-plane"))
    role = "node-role.kubernetes.io/{}".format
    answers = [
        lab.call("POST", "/api/v1/nodes", {"metadata": {"name": name, "labels": {role(key): ""}}},
                 who=(f"system:node:{name}", ("system:nodes",))).code
        for name, key in wanted
    ]
    assert answers == [403, 201, 403]


def test_a_refused_escalation_names_roles_that_are_missing(lab: Lab) -> None:
    rule = {"apiGroups": ["rbac.authorization.k8s.io"], "resources": ["roles"], "verbs": ["create"]}
    lab.ok("POST", f"{RBAC}/roles", {"metadata": {"name": "maker"}, "rules": [rule]})
    for role in ("maker", "gone"):
        binding = {"roleRef": {"kind": "Role", "name": role}, "subjects": [{"kind": "User", "name": "bob"}]}
        lab.ok("POST", f"{RBAC}/rolebindings", {"metadata": {"name": role}, **binding}, who=("a", ("system:masters",)))
    wanted = {"metadata": {"name": "more"}, "rules": [{**rule, "verbs": ["get"]}]}
    refused = lab.fails("POST", f"{RBAC}/roles", wanted, who=("bob", ()))
    assert refused[2].endswith('; resolution errors: [role.rbac.authorization.k8s.io "gone" not found]')


@pytest.mark.parametrize(("name", "spec", "ending"), [
    ("audit", {"auditAnnotations": [{"key": "a", "valueExpression": "string(object.a)"}]}, "no such key: a"),
    ("variable", {"variables": [{"name": "v", "expression": "object.a"}], "validations": [
        {"expression": "variables.v == 1"}]}, 'composited variable "v" fails to evaluate: no such key: a'),
    ("options", {"validations": [{"expression": "request.options.fieldManager != 'me'"}]}, "!= 'me'"),
])
def test_a_policy_denies(lab: Lab, name: str, spec: dict[str, Any], ending: str) -> None:
    path, metadata = "/apis/admissionregistration.k8s.io/v1/validatingadmission", {"name": name}
    rule = {"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": ["secrets"]}
    match = {"resourceRules": [{**rule, "resourceNames": [name]}]}
    lab.ok("POST", f"{path}policies", {"metadata": metadata, "spec": {"matchConstraints": match, **spec}})
    binding = {"policyName": name, "validationActions": ["Deny"]}
    lab.ok("POST", f"{path}policybindings", {"metadata": metadata, "spec": binding})
    lab.settle(1)
    secrets = "/api/v1/namespaces/default/secrets"
    assert lab.fails("POST", secrets, {"metadata": metadata}, query={"fieldManager": "me"})[2].endswith(ending)


def test_a_token_request_has_the_name_of_its_account(lab: Lab) -> None:
    path = "/api/v1/namespaces/default/serviceaccounts/default/token"
    assert lab.fails("POST", path, {"metadata": {"name": "other"}, "spec": {}})[0] == 422


def test_a_storage_driver_may_ask_for_the_default_audience(lab: Lab) -> None:
    driver = {"metadata": {"name": "a"}, "spec": {"tokenRequests": [{}]}}
    (request,) = lab.ok("POST", "/apis/storage.k8s.io/v1/csidrivers", driver)["spec"]["tokenRequests"]
    assert not request.get("audience")
