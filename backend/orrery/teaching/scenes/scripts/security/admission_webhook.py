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
    title=localized("Admission webhooks"),
    text=localized(
        "The API server consults your program before storing an object. By default, the write fails if your program "
        "is down.",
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
            _stages("mutating admission")),
        _create("shop", replicas=2),
        Wait("it is created", lambda run: api.code(run, "shop") == 201),
        Expect("with the webhook's label", lambda run: labels_of(api.answer(run, "shop").body).get("checked") == "yes"),
        say("This Deployment has two replicas. The mutating webhook labels it, and the validating webhook accepts it.",
            _stages("validating admission")),
        Do("delete the webhook's Pod", lambda run: run.actions.delete("pods", "default", NAME)),
        Wait("it is gone", lambda run: state.stored(run, PODS, NAME) is None, aside=True),
        _create("cart", replicas=2),
        Wait("it is answered", lambda run: api.code(run, "cart")),
        Expect("the write fails", lambda run: "failed calling webhook" in _message(run)),
        say("The webhook is down. With failurePolicy: Fail, even a valid Deployment cannot be created.",
            _stages("mutating admission")),
        Do("remove the webhook", _delete_configurations),
        Wait("it is removed", lambda run: not any(state.stored(run, kind, NAME) for kind in CONFIGURATIONS),
             aside=True),
        _create("cart", replicas=1),
        Wait("the write succeeds", lambda run: api.code(run, "cart") == 201),
        say("Deleting the webhook's configuration stops the calls. A single-replica Deployment is now accepted.",
            _stages("mutating admission")),
    ),
)
