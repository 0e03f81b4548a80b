"""Admission webhooks: a program in the cluster changes and rejects Deployments, and its failure blocks them."""

from typing import Any

from orrery.kernel import localized
from orrery.machinery.objects import labels_of
from orrery.machinery.policies.admission_rules import GROUP
from orrery.machinery.resources import (
    DEPLOYMENTS,
    MUTATINGWEBHOOKCONFIGURATIONS,
    PODS,
    VALIDATINGWEBHOOKCONFIGURATIONS,
)
from orrery.teaching.scenes import api, focus, judged, manifests, state
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Show, Wait, say

NAME = "checker"
MESSAGE = "run at least two replicas"
ALL = DEPLOYMENTS.path("default")


def _create(name: str, replicas: int) -> Do:
    return Do(f"create {name}", lambda run: api.send(
        run, name, "POST", ALL, manifests.deployment(name, replicas=replicas)))


def _message(run: SceneRun) -> str:
    return str(api.answer(run, "cart").body["message"])


def _stages(step: str) -> Show:
    return focus.picture("admission", judged.request(verb="create", path=ALL), focus.step(step))


def _server() -> list[dict[str, Any]]:
    """The webhook's Pod and Service."""
    arguments = ["--require=object.spec.replicas >= 2", f"--message={MESSAGE}", "--label=checked=yes"]
    container = {"args": arguments, "readinessProbe": {"tcpSocket": {"port": 8443}, "periodSeconds": 1}}
    service = manifests.service(NAME)
    service["spec"]["ports"] = [{"port": 443, "targetPort": 8443}]
    return [manifests.pod(NAME, image="orrery/admission-webhook:v1.0.0", container=container), service]


def _configuration(kind: str) -> dict[str, Any]:
    """Sends new Deployments to the webhook."""
    rule = {"apiGroups": ["apps"], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["deployments"]}
    return {
        "apiVersion": f"{GROUP}/v1", "kind": kind, "metadata": {"name": NAME},
        "webhooks": [{
            "name": f"{NAME}.example.com", "clientConfig": {"service": {"name": NAME, "namespace": "default"}},
            "rules": [rule], "sideEffects": "None", "admissionReviewVersions": ["v1"], "failurePolicy": "Fail",
        }],
    }


CONFIGURATIONS = (MUTATINGWEBHOOKCONFIGURATIONS, VALIDATINGWEBHOOKCONFIGURATIONS)


def _delete_configurations(run: SceneRun) -> None:
    for kind in CONFIGURATIONS:
        run.actions.delete(kind.plural, "", NAME)


SCENE = Scene(
    id="admission-webhook",
    title=localized("Admission webhooks", "승인 웹훅"),
    text=localized(
        "The API server consults your program before storing an object. By default, the write fails if your program "
        "is down.",
        "API 서버가 오브젝트를 저장하기 전에 여러분의 프로그램에 묻습니다. 기본 설정에서는 프로그램이 멈추면 그 "
        "쓰기도 실패합니다.",
    ),
    steps=(
        Do("run the webhook", lambda run: run.actions.apply(_server())),
        Wait("it is reachable", lambda run: state.is_reachable(run, NAME), aside=True),
        Do("register it", lambda run: run.actions.apply([_configuration(kind.kind) for kind in CONFIGURATIONS])),
        Wait("it is registered", lambda run: all(state.stored(run, kind, NAME) for kind in CONFIGURATIONS), aside=True),
        START,
        _create("cart", replicas=1),
        Wait("it is answered", lambda run: api.code(run, "cart")),
        Expect("it refuses one replica", lambda run: f"denied the request: {MESSAGE}" in _message(run)),
        say("The API server sends each new Deployment to a webhook, which requires more than one replica.",
            "API 서버가 새 Deployment마다 웹훅에 묻습니다. 이 웹훅은 레플리카가 하나면 거부합니다.",
            _stages("mutating admission")),
        _create("shop", replicas=2),
        Wait("it is created", lambda run: api.code(run, "shop") == 201),
        Expect("with the webhook's label", lambda run: labels_of(api.answer(run, "shop").body).get("checked") == "yes"),
        say("This Deployment has two replicas. The mutating webhook labels it, and the validating webhook accepts it.",
            "레플리카가 둘이면 변형 웹훅이 레이블을 추가하고, 검증 웹훅이 그 결과를 허용합니다.",
            _stages("validating admission")),
        Do("delete the webhook's Pod", lambda run: run.actions.delete("pods", "default", NAME)),
        Wait("it is gone", lambda run: state.stored(run, PODS, NAME) is None, aside=True),
        _create("cart", replicas=2),
        Wait("it is answered", lambda run: api.code(run, "cart")),
        Expect("the write fails", lambda run: "failed calling webhook" in _message(run)),
        say("The webhook is down. With failurePolicy: Fail, even a valid Deployment cannot be created.",
            "웹훅이 멈췄습니다. failurePolicy가 Fail이면 올바른 Deployment도 만들 수 없습니다.",
            _stages("mutating admission")),
        Do("remove the webhook", _delete_configurations),
        Wait("it is removed", lambda run: not any(state.stored(run, kind, NAME) for kind in CONFIGURATIONS),
             aside=True),
        _create("cart", replicas=1),
        Wait("the write succeeds", lambda run: api.code(run, "cart") == 201),
        say("Deleting the webhook's configuration stops the calls. A single-replica Deployment is now accepted.",
            "웹훅 설정을 지우면 웹훅을 호출하지 않으므로, 레플리카가 하나여도 통과합니다.",
            _stages("mutating admission")),
    ),
)
