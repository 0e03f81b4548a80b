"""A ValidatingAdmissionPolicy: a rule in CEL that the API server checks itself, where a binding says so."""

from typing import Any

from orrery.kernel import localized
from orrery.machinery.policies.admission_rules import GROUP
from orrery.machinery.resources import (
    NAMESPACES,
    PODS,
    SERVICEACCOUNTS,
    VALIDATINGADMISSIONPOLICIES,
    VALIDATINGADMISSIONPOLICYBINDINGS,
)
from orrery.teaching.scenes import api, focus, judged, manifests, state
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

NAME, PRODUCTION = "no-latest", "production"
POLICY = f"policy:{NAME}"


def _try(image: str, namespace: str) -> tuple[Do, Wait]:
    """Sends a Pod as a dry run. The answer is kept under the namespace."""
    def send(run: SceneRun) -> None:
        pod = {**manifests.pod("web", image=image), "metadata": {"name": "web"}}
        api.send(run, namespace, "POST", PODS.path(namespace), pod, query={"dryRun": "All"})

    return Do(f"try {image} in {namespace}", send), Wait("it is answered", lambda run: api.code(run, namespace))


def _request(namespace: str) -> focus.Mark:
    return judged.request(verb="create", path=PODS.path(namespace))


def _policy() -> dict[str, Any]:
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE", "UPDATE"], "resources": ["pods"]}
    return {
        "apiVersion": f"{GROUP}/v1", "kind": "ValidatingAdmissionPolicy", "metadata": {"name": NAME},
        "spec": {
            "matchConstraints": {"resourceRules": [rule]},
            "validations": [{
                "expression": "object.spec.containers.all(c, !c.image.endsWith(':latest'))",
                "message": "name a version of the image, not latest",
            }],
        },
    }


def _binding() -> dict[str, Any]:
    selector = {"matchLabels": {"kubernetes.io/metadata.name": PRODUCTION}}
    return {
        "apiVersion": f"{GROUP}/v1", "kind": "ValidatingAdmissionPolicyBinding", "metadata": {"name": NAME},
        "spec": {
            "policyName": NAME, "validationActions": ["Deny"], "matchResources": {"namespaceSelector": selector},
        },
    }


def _is_bound(run: SceneRun) -> bool:
    return bool(
        state.stored(run, NAMESPACES, PRODUCTION) and state.stored(run, VALIDATINGADMISSIONPOLICYBINDINGS, NAME)
    )


SCENE = Scene(
    id="admission-policy",
    title=localized("Policies in CEL"),
    text=localized(
        "A ValidatingAdmissionPolicy defines rules as CEL expressions. The API server evaluates them itself, without "
        "a webhook.",
    ),
    steps=(
        Do("create the policy", lambda run: run.actions.apply([manifests.namespace(PRODUCTION), _policy()])),
        Wait("it is stored", lambda run: state.stored(run, VALIDATINGADMISSIONPOLICIES, NAME), aside=True),
        Wait("Pods can be created", lambda run: state.stored(run, SERVICEACCOUNTS, "default", PRODUCTION), aside=True),
        START,
        *_try("nginx:latest", PRODUCTION),
        Expect("it is accepted", lambda run: api.code(run, PRODUCTION) == 201),
        say("A policy forbids the :latest tag. It has no effect without a binding, so the Pod is admitted.",
            focus.picture("admission", POLICY, _request(PRODUCTION))),
        Do("create the binding", lambda run: run.actions.apply([_binding()])),
        Wait("it is bound", _is_bound, aside=True),
        *_try("nginx:latest", PRODUCTION),
        Expect("it is refused",
               lambda run: "denied request: name a version" in api.answer(run, PRODUCTION).body["message"]),
        say("A binding applies the policy to the production namespace. The API server now rejects nginx:latest there.",
            focus.picture("admission", POLICY, _request(PRODUCTION), focus.step("validating admission"))),
        *_try("nginx:1.27", PRODUCTION),
        *_try("nginx:latest", "default"),
        Expect("a version is accepted", lambda run: api.code(run, PRODUCTION) == 201),
        Expect("another namespace is free", lambda run: api.code(run, "default") == 201),
        say("An image with a version tag is allowed in production. Other namespaces can still use :latest.",
            focus.picture("admission", _request(PRODUCTION), _request("default"))),
    ),
)
