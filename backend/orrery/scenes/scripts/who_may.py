"""Four users send the same request, and get different answers from authentication, authorization and admission."""

import re

from orrery.apiserver import RequestAuthorized
from orrery.kernel import SECOND, localized
from orrery.machinery.resources import NODES, PODS
from orrery.scenes import api, focus, trace
from orrery.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

SCHEDULER: api.Identity = ("system:kube-scheduler", ())
KUBELET: api.Identity = ("system:node:worker-1", ("system:nodes",))
ANONYMOUS = api.ANONYMOUS[0]
LABEL = {"metadata": {"labels": {"touched": "yes"}}}


def _touch(run: SceneRun, note: str, node: str) -> None:
    api.send(run, note, "PATCH", NODES.path("", node), LABEL, content_type=api.MERGE_PATCH, identity=KUBELET)


def _asked(user: str, **fields: str) -> focus.Mark:
    return focus.last_request(user=user, **fields)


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
    title=localized("Who may do what", "누가 무엇을 할 수 있는가"),
    text=localized(
        "An administrator, an anonymous user, the scheduler and a kubelet send requests. Each is checked.",
        "관리자, 익명 사용자, 스케줄러, kubelet이 API 서버에 요청합니다. 인증, 권한 부여, 승인이 각각 판정합니다.",
    ),
    steps=(
        Do("listen to the verdicts", lambda run: trace.listen(run, RequestAuthorized)),
        START,
        Do("ask as administrator", lambda run: api.send(run, "admin", "GET", PODS.path("default"))),
        Wait("200", lambda run: api.code(run, "admin") == 200),
        say("An administrator lists the Pods. A ClusterRoleBinding allows it.",
            "관리자가 Pod 목록을 요청합니다. ClusterRoleBinding이 이를 허용합니다.",
            focus.picture("request", _asked("kubernetes-admin"), focus.step("authorization"))),
        Expect("authentication named the user",
               lambda run: _stage(run, "kubernetes-admin", "authentication")[0] == "allow"),
        Expect("RBAC allowed it",
               lambda run: _stage(run, "kubernetes-admin", "authorization")[1].startswith("RBAC: allowed by")),
        Do("ask as an anonymous user",
           lambda run: api.send(run, "nobody", "GET", PODS.path("default"), identity=api.ANONYMOUS)),
        Do("ask for health as an anonymous user",
           lambda run: api.send(run, "health", "GET", "/livez", identity=api.ANONYMOUS)),
        Wait("403 Forbidden", lambda run: api.code(run, "nobody") == 403),
        Wait("200 for health", lambda run: api.code(run, "health") == 200),
        say("Without a certificate the user is system:anonymous: no access to Pods, only to /livez.",
            "인증서가 없으면 system:anonymous입니다. Pod는 볼 수 없고 /livez만 볼 수 있습니다.",
            focus.picture("request", _asked(ANONYMOUS, verb="list"), _asked(ANONYMOUS, path="/livez"))),
        Expect("the refusal names the user", lambda run: 'User "system:anonymous" cannot list resource "pods"'
               in _message(run, "nobody")),
        Do("the scheduler reads a node",
           lambda run: api.send(run, "read", "GET", NODES.path("", "worker-2"), identity=SCHEDULER)),
        Do("the scheduler deletes a node",
           lambda run: api.send(run, "kill", "DELETE", NODES.path("", "worker-2"), identity=SCHEDULER)),
        Wait("it may read", lambda run: api.code(run, "read") == 200),
        Wait("it may not delete", lambda run: api.code(run, "kill") == 403),
        say("The scheduler may read nodes, but not delete them.",
            "스케줄러는 노드를 읽을 수 있지만 지울 수는 없습니다.",
            focus.picture("request", _asked(SCHEDULER[0], verb="get"), _asked(SCHEDULER[0], verb="delete"))),
        Expect("worker-2 is still there", lambda run: NODES.key("", "worker-2") in run.projections.objects.by_key),
        Do("worker-1's kubelet lists all Pods",
           lambda run: api.send(run, "all", "GET", PODS.path(), identity=KUBELET)),
        Wait("403 Forbidden", lambda run: api.code(run, "all") == 403),
        say("For kubelets there is the Node authorizer: a kubelet may list only the Pods of its own node.",
            "kubelet의 요청은 Node authorizer가 판정합니다. 자기 노드의 Pod만 볼 수 있습니다.",
            focus.picture("request", _asked(KUBELET[0], verb="list"))),
        Expect("the Node authorizer says why", lambda run: (
            "can only list/watch pods with spec.nodeName field selector" in _message(run, "all"))),
        Do("worker-1's kubelet changes worker-1", lambda run: _touch(run, "own", "worker-1")),
        Do("worker-1's kubelet changes worker-2", lambda run: _touch(run, "other", "worker-2")),
        Wait("its own", lambda run: api.code(run, "own") == 200, 10 * SECOND),
        Wait("not another's", lambda run: api.code(run, "other") == 403),
        Expect("with the reason", lambda run: re.search(
            "node .worker-1. (cannot|is not allowed to) modify node .worker-2.", _message(run, "other"))),
        say("The admission plugin NodeRestriction rejects changes to other Nodes.",
            "다른 노드를 고치는 것은 승인 플러그인 NodeRestriction이 거절합니다.",
            focus.picture("request", *(_asked(KUBELET[0], name=node) for node in ("worker-1", "worker-2")))),
    ),
)
