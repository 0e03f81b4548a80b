"""A program in a Pod has a ServiceAccount, and may do what a Role allows."""

from typing import Any

from orrery.apiserver.events import AccessRefused
from orrery.kernel import localized
from orrery.machinery.pki import tokens
from orrery.machinery.policies.rbac import GROUP
from orrery.machinery.resources import ROLEBINDINGS, SERVICEACCOUNTS
from orrery.teaching.scenes import focus, judged, manifests, state, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import output

ACCOUNT = "robot"
USER = f"system:serviceaccount:default:{ACCOUNT}"
_type = terminal.typed({"token": f"kubectl create token {ACCOUNT}"})


def _get(resource: str) -> tuple[Do, Wait]:
    def ask(run: SceneRun) -> None:
        terminal.type_line(run, resource, f"kubectl get {resource} --token={output(run, 'token').strip()}")

    return Do(f"list {resource} with the token", ask), Wait("an answer", lambda run: terminal.finished(run, resource))


def _role() -> list[dict[str, Any]]:
    metadata = {"name": "reader", "namespace": "default"}
    rule = {"apiGroups": [""], "resources": ["pods"], "verbs": ["get", "list"]}
    return [
        {"apiVersion": f"{GROUP}/v1", "kind": "Role", "metadata": metadata, "rules": [rule]},
        {"apiVersion": f"{GROUP}/v1", "kind": "RoleBinding", "metadata": {**metadata, "name": ACCOUNT},
         "roleRef": {"apiGroup": GROUP, "kind": "Role", "name": "reader"},
         "subjects": [{"kind": "ServiceAccount", "name": ACCOUNT, "namespace": "default"}]},
    ]


def _claims(run: SceneRun) -> dict[str, Any]:
    return tokens.unverified_claims(output(run, "token").strip())


SCENE = Scene(
    id="service-account",
    title=localized("A program's permissions"),
    text=localized(
        "A ServiceAccount is a program's identity. A Role lists permissions, and a RoleBinding grants them to the "
        "ServiceAccount.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, AccessRefused)),
        Do("create the account", lambda run: run.actions.apply(manifests.service_account(ACCOUNT))),
        Wait("it exists", lambda run: state.stored(run, SERVICEACCOUNTS, ACCOUNT), aside=True),
        START,
        *_type("token"),
        Expect("the token names the account", lambda run: _claims(run)["sub"] == USER),
        *_get("pods"),
        say("A program sends a signed token. The API server verifies it and identifies the caller as the robot "
            "account.",
            focus.picture("authentication", judged.request(user=USER, resource="pods"), focus.step("authentication"))),
        Expect("nothing yet", lambda run: "Forbidden" in output(run, "pods")),
        Expect("the trace says what is missing", lambda run: trace.events(run, AccessRefused, user=USER)),
        say("A new ServiceAccount has no RoleBinding, so it cannot even list Pods.",
            focus.picture("access", judged.request(user=USER, resource="pods", earlier=True),
                          focus.step("authorization"))),
        Do("create role and binding", lambda run: run.actions.apply(_role())),
        Wait("they exist", lambda run: state.stored(run, ROLEBINDINGS, ACCOUNT), aside=True),
        *_get("pods"),
        Expect("it may read Pods", lambda run: "Forbidden" not in output(run, "pods")),
        say("A RoleBinding grants the robot account a Role with read access to Pods. Now the request is allowed.",
            focus.picture("access", judged.request(user=USER, resource="pods"))),
        *_get("secrets"),
        Expect("but no Secrets", lambda run: 'cannot list resource "secrets"' in output(run, "secrets")),
        say("The Role has no rule for Secrets. Anything that is not explicitly allowed is forbidden.",
            focus.picture("access", judged.request(user=USER, resource="pods", earlier=True),
                          judged.request(user=USER, resource="secrets"))),
        Do("close the terminals", lambda run: terminal.close(run, "token", "pods", "secrets")),
    ),
)
