"""Four users send the same request, and get different answers from authentication, authorization and admission."""

import re

from orrery.apiserver import RequestAuthorized
from orrery.kernel import SECOND, localized
from orrery.machinery.resources import NODES, PODS
from orrery.teaching.scenes import api, focus, judged, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

SCHEDULER: api.Identity = ("system:kube-scheduler", ())
KUBELET: api.Identity = ("system:node:worker-1", ("system:nodes",))
ANONYMOUS = api.ANONYMOUS[0]
LABEL = {"metadata": {"labels": {"touched": "yes"}}}


def _touch(run: SceneRun, note: str, node: str) -> None:
    api.send(run, note, "PATCH", NODES.path("", node), LABEL, content_type=api.MERGE_PATCH, identity=KUBELET)


def _stage(run: SceneRun, user: str, stage: str) -> tuple[str, str]:
    """The last verdict of a stage about a user's request, with its reason."""
    for event in reversed(trace.events(run, RequestAuthorized, user=user)):
        for verdict in event.stages:
            if verdict.stage == stage:
                return verdict.verdict, verdict.reason
    return "", ""


def _message(run: SceneRun, note: str) -> str:
    return str(api.answer(run, note).body["message"])


SCENE = Scene(
    id="who-may",
    title=localized("Who can do what"),
    text=localized(
        "An administrator, an anonymous user, the scheduler and a kubelet send requests, and the API server checks "
        "each one.",
    ),
    steps=(
        Do("listen to the verdicts", lambda run: trace.listen(run, RequestAuthorized)),
        START,
        Do("ask as administrator", lambda run: api.send(run, "admin", "GET", PODS.path("default"))),
        Wait("200", lambda run: api.code(run, "admin") == 200),
        Expect("authentication named the user",
               lambda run: _stage(run, "kubernetes-admin", "authentication")[0] == "allow"),
        Expect("RBAC allowed it",
               lambda run: _stage(run, "kubernetes-admin", "authorization")[1].startswith("RBAC: allowed by")),
        say("Authentication checks who you are, and authorization checks what you can do. The admin passes both.",
            focus.picture("request", judged.request(user="kubernetes-admin"), focus.step("authorization"))),
        Do("ask as an anonymous user",
           lambda run: api.send(run, "nobody", "GET", PODS.path("default"), identity=api.ANONYMOUS)),
        Do("ask for health as an anonymous user",
           lambda run: api.send(run, "health", "GET", "/livez", identity=api.ANONYMOUS)),
        Wait("403 Forbidden", lambda run: api.code(run, "nobody") == 403),
        Wait("200 for health", lambda run: api.code(run, "health") == 200),
        Expect("the refusal names the user", lambda run: 'User "system:anonymous" cannot list resource "pods"'
               in _message(run, "nobody")),
        say("A user without credentials is anonymous. Anonymous users can check /livez but cannot list Pods.",
            focus.picture("request", judged.request(user=ANONYMOUS, verb="list"),
                          judged.request(user=ANONYMOUS, path="/livez"))),
        Do("the scheduler reads a node",
           lambda run: api.send(run, "read", "GET", NODES.path("", "worker-2"), identity=SCHEDULER)),
        Do("the scheduler deletes a node",
           lambda run: api.send(run, "kill", "DELETE", NODES.path("", "worker-2"), identity=SCHEDULER)),
        Wait("it may read", lambda run: api.code(run, "read") == 200),
        Wait("it may not delete", lambda run: api.code(run, "kill") == 403),
        Expect("worker-2 is still there", lambda run: NODES.key("", "worker-2") in run.projections.objects.by_key),
        say("The scheduler's role allows it to read nodes, but not to delete them.",
            focus.picture("access", *(judged.request(user=SCHEDULER[0], resource="nodes", verb=verb)
                                      for verb in ("get", "delete")))),
        Do("worker-1's kubelet lists its Pods", lambda run: api.send(
            run, "mine", "GET", PODS.path(), query={"fieldSelector": "spec.nodeName=worker-1"}, identity=KUBELET)),
        Do("worker-1's kubelet lists all Pods",
           lambda run: api.send(run, "all", "GET", PODS.path(), identity=KUBELET)),
        Wait("200 for its own", lambda run: api.code(run, "mine") == 200),
        Wait("403 Forbidden", lambda run: api.code(run, "all") == 403),
        Expect("the Node authorizer says why", lambda run: (
            "can only list/watch pods with spec.nodeName field selector" in _message(run, "all"))),
        say("The Node authorizer lets a kubelet list only the Pods on its own node.",
            focus.picture("authorizers", *(judged.request(user=KUBELET[0], verb="list", refused=refused)
                                           for refused in (False, True)))),
        Do("worker-1's kubelet changes worker-1", lambda run: _touch(run, "own", "worker-1")),
        Do("worker-1's kubelet changes worker-2", lambda run: _touch(run, "other", "worker-2")),
        Wait("its own", lambda run: api.code(run, "own") == 200, 10 * SECOND),
        Wait("not another's", lambda run: api.code(run, "other") == 403),
        Expect("with the reason", lambda run: re.search(
            "node .worker-1. (cannot|is not allowed to) modify node .worker-2.", _message(run, "other"))),
        say("A kubelet can modify its own Node. The NodeRestriction admission plugin stops it from modifying others.",
            focus.picture("request", *(judged.request(user=KUBELET[0], name=node, subresource="", verb="patch")
                                       for node in ("worker-1", "worker-2")))),
    ),
)
