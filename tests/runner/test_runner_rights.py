"""Who may do what, and requests that people compose."""

import json
from typing import Any
from urllib.parse import urlencode

import pytest
from apart import booted
from run_viewer import RunViewer

from orrery.apiserver.access_config import AccessConfig, WebhookService
from orrery.cluster import default_config
from orrery.kernel import TraceEvent
from orrery.machinery.resources import PODS, SERVED
from orrery.runner.api import ROUTES
from orrery.runner.refusals import HttpReply

ROLE = {
    "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role",
    "metadata": {"name": "readers", "namespace": "default"},
    "rules": [{"apiGroups": [""], "resources": ["pods"], "verbs": ["get", "list"]}],
}
BINDING = {
    "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding",
    "metadata": {"name": "jane", "namespace": "default"},
    "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "readers"},
    "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "jane"}],
}


@pytest.fixture(scope="module")
def viewer() -> RunViewer:
    """A cluster in which jane may read Pods."""
    viewer = RunViewer()
    viewer.control(action="mode", mode="fastest")
    viewer.live_run.actions.apply([ROLE, BINDING])
    objects = viewer.live_run.projections.objects
    viewer.play_until(lambda: any(stored.name == "jane" for stored in objects.by_key.values()))
    return viewer


def ask(viewer: RunViewer, method: str, path: str, query: str = "", body: object = None) -> Any:
    replies: list[HttpReply] = []
    ROUTES.answer(viewer.live_run, method, path, query, json.dumps(body).encode() if body else b"", replies.append)
    viewer.play_until(lambda: replies)
    assert replies[0].status == 200, replies[0].body
    return json.loads(replies[0].body)


@pytest.mark.integration
def test_everybody_with_a_binding_is_listed(viewer: RunViewer) -> None:
    found = {(each["kind"], each["name"]): each for each in ask(viewer, "GET", "/rights/subjects")}
    assert found["User", "jane"]["bindings"] == ["RoleBinding jane"]
    assert found["Group", "system:masters"]["bindings"] == ["ClusterRoleBinding cluster-admin"]
    assert found["ServiceAccount", "default"]["user"].startswith("system:serviceaccount:")
    assert found["User", "system:node:worker-1"]["groups"] == ["system:nodes"]


def test_the_permissions_of_a_user_name_their_source(viewer: RunViewer) -> None:
    rules = ask(viewer, "GET", "/rights", "user=jane&namespace=default")
    assert {"verbs": ["get", "list"], "resources": ["pods"], "names": [], "authorizer": "RBAC", "servers": [],
            "source": 'RoleBinding "jane/default" of Role "readers" to User "jane"'} in rules


def test_a_question_says_why_or_what_would_help(viewer: RunViewer) -> None:
    allowed = ask(viewer, "GET", "/rights/question", "user=jane&verb=get&resource=pods&namespace=default")
    assert allowed["allowed"] and allowed["checked"][-1]["allows"]
    refused = ask(viewer, "GET", "/rights/question", "user=jane&verb=delete&resource=pods&namespace=default")
    assert not refused["allowed"] and "ClusterRole edit" in refused["roles"] and '"delete"' in refused["rule"]


@pytest.mark.parametrize(("asked", "code", "says"), [
    ({"user": "jane", "verb": "list", "resource": "pods", "namespace": "default"}, 200, ""),
    ({"user": "jane", "verb": "delete", "resource": "pods", "namespace": "default", "name": "web"}, 403,
     'User "jane" cannot delete resource "pods"'),
    ({"user": "jane", "groups": "system:masters", "verb": "get", "resource": "pods", "namespace": "default",
      "name": "web"}, 404, 'pods "web" not found'),
])
def test_a_composed_request_is_judged_by_the_api_server(
    viewer: RunViewer, asked: dict[str, Any], code: int, says: str
) -> None:
    reply = ask(viewer, "POST", "/request", body=asked)
    assert reply["code"] == code and says in reply["message"]
    assert reply["server"].endswith("/kube-apiserver")


@pytest.mark.parametrize(("verb", "resource", "rule"), [
    ("impersonate", "users", 'APIGroups:[""], Resources:["users"]'),
    ("approve", "signers", 'APIGroups:["certificates.k8s.io"], Resources:["signers"]'),
    ("create", "tokenreviews", 'APIGroups:["authentication.k8s.io"], Resources:["tokenreviews"]'),
])
def test_a_question_may_name_a_resource_that_is_not_stored(
    viewer: RunViewer, verb: str, resource: str, rule: str
) -> None:
    answer = ask(viewer, "GET", "/rights/question", f"user=nobody&verb={verb}&resource={resource}")
    assert not answer["allowed"] and rule in answer["rule"]


@pytest.mark.integration
def test_the_example_of_every_kind_can_be_created() -> None:
    viewer = booted(RunViewer)
    viewer.control(action="mode", mode="fastest")
    boss = {"user": "jane", "groups": "system:masters", "namespace": "kube-public", "verb": "create"}
    refused = {}
    for number, kind in enumerate(kind for kind in SERVED if "create" in kind.verbs):
        about = {"resource": kind.group_resource, "name": f"tried-{number}"}
        body = ask(viewer, "GET", "/rights/body", urlencode({**boss, **about}))["text"]
        assert f"kind: {kind.kind}\n" in body
        reply = ask(viewer, "POST", "/request", body={**boss, **about, "body": body})
        if reply["code"] != 201:
            refused[kind.kind] = reply["message"].replace(about["name"], "tried")
    assert refused == {"Binding": 'pods "tried" not found'}


def test_a_request_leads_to_its_handshake(viewer: RunViewer) -> None:
    seen: list[TraceEvent] = []
    unsubscribe = viewer.live_run.kernel.trace.subscribe(seen.append)
    reply = ask(viewer, "POST", "/request", body={"user": "new", "groups": "a", "verb": "list", "resource": "pods"})
    unsubscribe()
    events: dict[int, Any] = {event.id: event for event in seen}
    messages = events[events[reply["event"]].handshake].messages
    assert ("client", "Certificate", ("subject: O=a, CN=new", "issuer: CN=kubernetes")) in messages


@pytest.mark.integration
def test_a_composed_request_carries_an_object_that_the_api_server_accepts(viewer: RunViewer) -> None:
    boss = {"user": "jane", "groups": "system:masters", "namespace": "default"}
    for kind in (
        "pods", "configmaps", "deployments.apps", "jobs", "secrets", "services", "roles", "namespaces", "cronjobs",
        "rc", "hpa", "ingresses", "runtimeclasses", "storageclasses", "pv", "pvc", "clusterrolebindings",
    ):
        body = ask(viewer, "GET", "/rights/body", f"verb=create&resource={kind}&name=tried")["text"]
        assert "&id" not in body
        reply = ask(viewer, "POST", "/request", body={**boss, "verb": "create", "resource": kind, "body": body})
        assert (reply["code"], reply["message"]) == (201, ""), kind
    unbind = {**boss, "verb": "delete", "resource": "clusterrolebindings", "name": "tried"}
    assert ask(viewer, "POST", "/request", body=unbind)["code"] == 200
    patch = ask(viewer, "GET", "/rights/body", "verb=patch&resource=pods&name=tried&namespace=default")["text"]
    reply = ask(viewer, "POST", "/request", body={
        **boss, "verb": "patch", "resource": "pods", "name": "tried", "body": patch,
    })
    assert reply["code"] == 200 and reply["event"]
    stored = ask(viewer, "GET", "/rights/body", "verb=update&resource=pods&name=tried&namespace=default")["text"]
    assert "tried: 'yes'" in stored or 'tried: "yes"' in stored


def test_watches_and_paths_can_be_asked_for_and_sent(viewer: RunViewer) -> None:
    watch = {"user": "jane", "verb": "watch", "resource": "pods", "namespace": "default"}
    assert ask(viewer, "POST", "/request", body=watch)["code"] == 403, "list and get do not include it"
    path = {"user": "jane", "verb": "get", "resource": "/healthz"}
    assert ask(viewer, "POST", "/request", body=path)["code"] == 200
    assert ask(viewer, "GET", "/rights/question", "user=jane&verb=get&resource=/healthz")["allowed"]
    assert not ask(viewer, "GET", "/rights/question", "user=jane&verb=get&resource=/metrics")["allowed"]


@pytest.mark.parametrize("name", ["", "web/exec", "%2e%2e"])
def test_a_request_for_one_object_needs_a_plain_name(viewer: RunViewer, name: str) -> None:
    replies: list[HttpReply] = []
    body = {"user": "jane", "verb": "delete", "resource": "pods", "namespace": "default", "name": name}
    ROUTES.answer(viewer.live_run, "POST", "/request", "", json.dumps(body).encode(), replies.append)
    assert [reply.status for reply in replies] == [422]


LINE = {"user": "june", "namespace": "*", "resource": "pods", "readonly": True}
KUBELET = {"user": "system:node:cp-1", "groups": "system:nodes"}
POD = {"verb": "get", "resource": "pods", "namespace": "kube-system"}


def started(*modes: str) -> RunViewer:
    """A cluster with these authorizers. Its webhook does not exist."""
    config = default_config()
    access = AccessConfig(modes, policies=(LINE,), authorizer=WebhookService("absent"))
    viewer = RunViewer(config=config.replace(control_planes=config.control_planes[:1], workers=(), access=access))
    viewer.control(action="mode", mode="fastest")
    viewer.play_until(lambda: viewer.live_run.projections.objects.get(PODS, "kube-system", "etcd-cp-1"))
    return viewer


@pytest.mark.integration
@pytest.mark.parametrize(("modes", "deciders"), [
    (("AlwaysDeny", "Node", "ABAC", "RBAC", "Webhook"), ["Node", "", "ABAC", "", "system:masters", "RBAC", ""]),
    (("ABAC", "AlwaysAllow"), ["AlwaysAllow"] * 2 + ["ABAC", "AlwaysAllow", "system:masters"] + ["AlwaysAllow"] * 2),
])
def test_answers_follow_the_configured_authorizers_as_the_api_server_does(
    modes: tuple[str, ...], deciders: list[str]
) -> None:
    viewer = started(*modes)
    questions = [
        {**KUBELET, **POD, "name": "etcd-cp-1"}, {**KUBELET, **POD, "name": "other"},
        {"user": "june", **POD, "name": "etcd-cp-1"}, {"user": "june", **POD, "verb": "delete", "name": "other"},
        {"user": "june", "groups": "system:masters", "verb": "list", "resource": "secrets"},
        {"user": "june", "verb": "list", "resource": "/healthz"},
        {"user": "june", **POD, "verb": "create", "subresource": "eviction", "name": "other"},
    ]
    for asked, decider in zip(questions, deciders, strict=True):
        answer = ask(viewer, "GET", "/rights/question", urlencode(asked))
        (chain,) = answer["chains"]
        assert next((each["authorizer"] for each in chain["opinions"] if each["says"] == "allow"), "") == decider
        reply = ask(viewer, "POST", "/request", body=asked)
        assert answer["verdict"] == {403: "refused", 500: "webhook"}.get(reply["code"], "allowed"), (asked, reply)
    assert reply["path"].endswith("/pods/other/eviction")
    rules = ask(viewer, "GET", "/rights", "user=june&namespace=default")
    assert list(dict.fromkeys(rule["authorizer"] for rule in rules)) == list(modes[modes.index("ABAC"):])
    assert "june" in [each["name"] for each in ask(viewer, "GET", "/rights/subjects")]


@pytest.mark.integration
def test_an_answer_names_the_api_servers_that_differ() -> None:
    viewer = RunViewer(config=default_config().replace(access_of={"cp-2": AccessConfig(("AlwaysAllow",))}))
    answer = ask(viewer, "GET", "/rights/question", "user=june&verb=list&resource=pods")
    assert (answer["verdict"], answer["allowed"]) == ("varies", False)
    assert [(each["servers"], each["verdict"]) for each in answer["chains"]] == [
        (["cp-1", "cp-3"], "refused"), (["cp-2"], "allowed"),
    ]


@pytest.mark.integration
def test_anonymous_may_do_nothing_if_authentication_refuses_it() -> None:
    viewer = RunViewer(config=default_config().replace(access=AccessConfig(anonymous=False)))
    viewer.control(action="mode", mode="fastest")
    asked = {"user": "system:anonymous", "verb": "get", "resource": "/version"}
    assert ask(viewer, "POST", "/request", body=asked)["code"] == 401
    assert ask(viewer, "GET", "/rights/question", urlencode(asked))["verdict"] == "refused"
    assert ask(viewer, "GET", "/rights", "user=system:anonymous") == []


def test_only_a_list_can_be_limited_to_a_name(viewer: RunViewer) -> None:
    rule = {"apiGroups": [""], "resources": ["secrets"], "verbs": ["list", "create"], "resourceNames": ["one"]}
    named = {"metadata": {"name": "named", "namespace": "default"}}
    binding = {**BINDING, **named, "roleRef": {"kind": "Role", "name": "named"}}
    viewer.live_run.actions.apply([{**ROLE, **named, "rules": [rule]}, binding])
    asked = {"user": "jane", "resource": "secrets", "namespace": "default", "name": "one"}
    viewer.play_until(lambda: ask(viewer, "GET", "/rights/question", urlencode({**asked, "verb": "list"}))["allowed"])
    assert ask(viewer, "POST", "/request", body={**asked, "verb": "list"})["code"] == 200
    assert not ask(viewer, "GET", "/rights/question", urlencode({**asked, "verb": "create"}))["allowed"]
    assert ask(viewer, "POST", "/request", body={**asked, "verb": "create"})["code"] == 403
