"""Several authorizers in a row: RBAC, a policy file, and another server that decides."""

from typing import Any

from orrery.apiserver.access_config import AccessConfig, WebhookService
from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import SECOND, localized
from orrery.machinery.resources import PODS
from orrery.teaching.scenes import api, focus, judged, manifests, state
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Show, Wait, say

WEBHOOK = "authz"
JANE: api.Identity = ("jane", ("developers",))
JUNE: api.Identity = ("june", ("developers",))
POLICY = {"user": "jane", "namespace": "default", "resource": "pods", "apiGroup": "", "readonly": True}


def _config() -> ClusterConfig:
    access = AccessConfig(
        modes=("Node", "RBAC", "ABAC", "Webhook"),
        policies=(POLICY,),
        authorizer=WebhookService(WEBHOOK, path="/review"),
    )
    return default_config().replace(access=access)


def _ask(note: str, user: api.Identity) -> Do:
    return Do(f"{user[0]} lists Pods", lambda run: api.send(run, note, "GET", PODS.path("default"), identity=user))


def _chain(user: str) -> Show:
    return focus.picture("authorizers", judged.request(user=user), focus.step("authorization"))


def _deploy(run: SceneRun) -> None:
    deployment: dict[str, Any] = manifests.deployment(WEBHOOK, replicas=1, image="orrery/access-webhook:v1.0.0")
    deployment["spec"]["template"]["spec"]["containers"][0]["args"] = ['--allow=spec.user == "june"']
    service = manifests.service(WEBHOOK, port=443)
    service["spec"]["ports"][0]["targetPort"] = 8443
    run.actions.apply([deployment, service])


def _is_allowed(run: SceneRun) -> bool:
    """Asks once a second until the answer is yes."""
    if api.code(run, "june") == 200:
        return True
    if api.code(run, "june") and run.kernel.now_ns >= run.notes.get("next", 0):
        run.notes["next"] = run.kernel.now_ns + SECOND
        api.send(run, "june", "GET", PODS.path("default"), identity=JUNE)
    return False


SCENE = Scene(
    id="authorizers",
    title=localized("Who decides?"),
    text=localized(
        "The API server consults several authorizers in turn. The first one to allow or deny the request has the "
        "final say.",
    ),
    config=_config,
    steps=(
        START,
        _ask("jane", JANE),
        Wait("an answer", lambda run: api.code(run, "jane")),
        Expect("jane may list Pods", lambda run: api.code(run, "jane") == 200),
        say("Authorizers are consulted in turn. RBAC has no rule for jane, but the ABAC policy file grants her access.",
            _chain("jane")),
        _ask("june", JUNE),
        Wait("an answer", lambda run: api.code(run, "june")),
        Expect("june may not", lambda run: api.code(run, "june") == 500),
        say("No authorizer allows june's request. The last in line is a webhook that is down, so the request fails.",
            _chain("june")),
        Do("start the webhook", _deploy),
        Wait("its Pod is ready", lambda run: state.ready_pods(run, WEBHOOK), 120 * SECOND, aside=True),
        Wait("june may list Pods", _is_allowed, 120 * SECOND, aside=True),
        say("Now the webhook is running and allows june's request. Approval from one authorizer is enough.",
            _chain("june")),
    ),
)
