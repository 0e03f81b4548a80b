"""Admission webhooks, with a function in place of the network."""

from __future__ import annotations

import base64
import json
from collections.abc import Callable
from typing import Any

import pytest
from apiserver_lab import CONFIGMAPS, DEPLOYMENTS, PODS, Lab, config_map, deployment, lab_with_webhook, pod

from orrery.apiserver.extensions.remote import HttpRequest
from orrery.kernel import SECOND, ConnectionRefused, Process, sleep
from orrery.machinery.wire import ApiResponse

GROUP = "/apis/admissionregistration.k8s.io/v1"
VALIDATING, MUTATING = f"{GROUP}/validatingwebhookconfigurations", f"{GROUP}/mutatingwebhookconfigurations"
RULE = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}
Answer = Callable[[dict[str, Any]], dict[str, Any]]


class Hooks:
    """Answers each path's calls with a function, and remembers them."""

    def __init__(self) -> None:
        self.calls: list[tuple[str, dict[str, Any]]] = []
        self.answers: dict[str, Answer] = {}

    async def send(self, process: Process, call: HttpRequest) -> ApiResponse:
        path, review = call.path.partition("?")[0], json.loads(call.body)
        self.calls.append((path, review["request"]))
        if path == "/refuse":
            raise ConnectionRefused("connection refused")
        if path == "/hang":
            await sleep(60 * SECOND)
        response = {"uid": review["request"]["uid"], "allowed": True, **self.answers[path](review["request"])}
        return ApiResponse(200, json.dumps({**review, "response": response}))


@pytest.fixture
def lab() -> Lab:
    return lab_with_webhook()


@pytest.fixture
def hooks(lab: Lab) -> Hooks:
    hooks = Hooks()
    lab.server().caller.fetch = hooks.send
    return hooks


def configure(lab: Lab, kind: str, *paths: str, **fields: Any) -> None:
    """A configuration with a webhook for each path."""
    common = {"rules": [RULE], "sideEffects": "None", "admissionReviewVersions": ["v1"], **fields}
    service = {"name": "hook", "namespace": "default"}
    webhooks = [
        {"name": f"{path}.example.com", "clientConfig": {"service": {**service, "path": f"/{path}"}}, **common}
        for path in paths
    ]
    lab.ok("POST", kind, {"metadata": {"name": "-".join(paths)}, "webhooks": webhooks})
    lab.settle(1)


def patch(**labels: str) -> dict[str, Any]:
    operations = [{"op": "add", "path": "/metadata/labels", "value": labels}]
    return {"patchType": "JSONPatch", "patch": base64.b64encode(json.dumps(operations).encode()).decode()}


def test_a_validating_webhook_may_refuse_and_warn(lab: Lab, hooks: Hooks) -> None:
    hooks.answers["/check"] = lambda request: (
        {"warnings": ["mind the gap"]} if request["name"] == "good"
        else {"allowed": False, "status": {"message": "bad name", "code": 422, "reason": "Invalid"}}
    )
    configure(lab, VALIDATING, "check")
    assert lab.fails("POST", CONFIGMAPS, config_map("bad")) == (
        422, "Invalid", 'admission webhook "check.example.com" denied the request: bad name',
    )
    assert "mind the gap" in lab.call("POST", CONFIGMAPS, config_map("good")).headers["Warning"]
    request = hooks.calls[-1][1]
    assert (request["operation"], request["resource"]["resource"], request["userInfo"]["username"]) == (
        "CREATE", "configmaps", "kubernetes-admin",
    )
    assert request["object"]["metadata"]["name"] == "good" and request["dryRun"] is False


def test_a_mutating_webhook_patches_and_others_may_look_again(lab: Lab, hooks: Hooks) -> None:
    hooks.answers["/first"] = lambda request: {}
    hooks.answers["/second"] = lambda request: patch(colour="red")
    configure(lab, MUTATING, "first", "second", reinvocationPolicy="IfNeeded")
    made = lab.ok("POST", CONFIGMAPS, config_map())
    assert made["metadata"]["labels"] == {"colour": "red"}
    assert [path for path, _ in hooks.calls] == ["/first", "/second", "/first"]


def test_the_failure_policy_decides_when_no_answer_comes(lab: Lab, hooks: Hooks) -> None:
    configure(lab, VALIDATING, "hang", timeoutSeconds=2)
    begin_ns = lab.kernel.now_ns
    code, reason, message = lab.fails("POST", CONFIGMAPS, config_map())
    assert (code, reason) == (500, "InternalError")
    assert message == (
        'Internal error occurred: failed calling webhook "hang.example.com": failed to call webhook: '
        'Post "https://hook.default.svc:443/hang?timeout=2s": context deadline exceeded'
    )
    assert 2 <= (lab.kernel.now_ns - begin_ns) / SECOND < 3
    lab.ok("DELETE", f"{VALIDATING}/hang")
    configure(lab, VALIDATING, "refuse", failurePolicy="Ignore")
    lab.ok("POST", CONFIGMAPS, config_map())


def test_conditions_and_selectors_spare_the_call(lab: Lab, hooks: Hooks) -> None:
    condition = {"name": "no-leases", "expression": "!request.name.startsWith('free')"}
    configure(lab, VALIDATING, "refuse", matchConditions=[condition],
              objectSelector={"matchExpressions": [{"key": "free", "operator": "DoesNotExist"}]})
    lab.ok("POST", CONFIGMAPS, config_map("free-a"))
    lab.ok("POST", CONFIGMAPS, config_map("a", labels={"free": "yes"}))
    assert not hooks.calls
    assert "connection refused" in lab.fails("POST", CONFIGMAPS, config_map("b"))[2]


def test_subresources_are_admitted_with_their_own_documents(lab: Lab, hooks: Hooks) -> None:
    hooks.answers["/look"] = lambda request: {}
    rule = {"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["*"], "resources": ["*/scale", "pods/*"]}
    configure(lab, VALIDATING, "look", rules=[rule])
    lab.ok("POST", DEPLOYMENTS, deployment())
    lab.ok("PATCH", f"{DEPLOYMENTS}/web/scale", {"spec": {"replicas": 3}}, content_type="application/merge-patch+json")
    request = hooks.calls[-1][1]
    assert (request["requestKind"], request["subResource"], request["operation"]) == (
        {"group": "autoscaling", "version": "v1", "kind": "Scale"}, "scale", "UPDATE",
    )
    assert (request["oldObject"]["spec"], request["object"]["spec"]) == ({"replicas": 1}, {"replicas": 3})
    lab.ok("POST", PODS, pod())
    lab.ok("POST", f"{PODS}/web/eviction", {"metadata": {"name": "web"}})
    assert [(call["requestKind"]["kind"], call["operation"]) for _, call in hooks.calls[2:]] == [
        ("Eviction", "CREATE"),
    ]
    lab.ok("POST", PODS, pod())
    lab.call("POST", f"{PODS}/web/exec", query={"container": "app"})
    request = hooks.calls[-1][1]
    assert (request["object"]["kind"], request["operation"]) == ("PodExecOptions", "CONNECT")
    assert request["name"] == "web" and "options" not in request


def test_a_refusal_without_a_code_is_a_bad_request(lab: Lab, hooks: Hooks) -> None:
    hooks.answers["/no"] = lambda request: {"allowed": False}
    configure(lab, VALIDATING, "no")
    answer = lab.call("POST", CONFIGMAPS, config_map())
    assert (answer.code, answer.body.get("reason", "")) == (400, "")


def test_validating_webhooks_are_called_at_the_same_time(lab: Lab, hooks: Hooks) -> None:
    configure(lab, VALIDATING, "hang", timeoutSeconds=3, failurePolicy="Ignore")
    configure(lab, VALIDATING, "refuse", "hang", timeoutSeconds=3)
    begin_ns = lab.kernel.now_ns
    assert "connection refused" in lab.fails("POST", CONFIGMAPS, config_map())[2]
    assert len(hooks.calls) == 3 and 3 <= (lab.kernel.now_ns - begin_ns) / SECOND < 4


def test_a_selector_sees_the_labels_of_the_webhook_before(lab: Lab, hooks: Hooks) -> None:
    hooks.answers |= {"/first": lambda request: patch(colour="red"), "/second": lambda request: {}}
    configure(lab, MUTATING, "first")
    configure(lab, MUTATING, "second", objectSelector={"matchLabels": {"colour": "red"}})
    lab.ok("POST", CONFIGMAPS, config_map())
    assert [path for path, _ in hooks.calls] == ["/first", "/second"]


def test_a_request_in_another_version_is_converted_unless_the_match_is_exact(lab: Lab, hooks: Hooks) -> None:
    rule = {**RULE, "apiGroups": ["autoscaling"], "apiVersions": ["v2"], "resources": ["horizontalpodautoscalers"]}
    hooks.answers["/label"] = lambda request: patch(seen=request["object"]["spec"]["metrics"][0]["resource"]["name"])
    configure(lab, MUTATING, "label", rules=[rule])
    configure(lab, VALIDATING, "refuse", rules=[rule], matchPolicy="Exact")
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    spec = {"scaleTargetRef": target, "maxReplicas": 3, "targetCPUUtilizationPercentage": 40}
    path = "/apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers"
    made = lab.ok("POST", path, {"metadata": {"name": "web"}, "spec": spec})
    assert (made["apiVersion"], made["metadata"]["labels"]) == ("autoscaling/v1", {"seen": "cpu"})
    assert made["spec"] == {**spec, "minReplicas": 1}
    ((_, request),) = hooks.calls
    assert (request["kind"]["version"], request["requestKind"]["version"]) == ("v2", "v1")


def test_who_updates_an_object_does_not_own_what_a_webhook_adds(lab: Lab, hooks: Hooks) -> None:
    hooks.answers["/label"] = lambda request: patch(colour="red")
    configure(lab, MUTATING, "label", rules=[{**RULE, "operations": ["UPDATE"]}])
    lab.ok("POST", CONFIGMAPS, config_map())
    changed = lab.ok("PUT", f"{CONFIGMAPS}/settings", config_map(data={"a": "1"}))["metadata"]
    assert changed["labels"] == {"colour": "red"} and "colour" not in json.dumps(changed["managedFields"])
