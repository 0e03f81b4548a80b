"""RBAC: permissions in one namespace or everywhere. Nobody can give permissions that they do not have."""

from typing import Any

from orrery.kernel import localized
from orrery.machinery.policies.rbac import GROUP
from orrery.machinery.resources import CLUSTERROLEBINDINGS, ROLEBINDINGS, ROLES
from orrery.teaching.scenes import focus, judged, manifests, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import output

TEAM = "team-a"
MORE = f"kubectl create rolebinding more --clusterrole=cluster-admin --user=jane --namespace={TEAM}"
LINES = {
    "inside": f"kubectl get pods --namespace={TEAM} --as=jane",
    "outside": "kubectl get pods --namespace=default --as=jane",
    "nodes": "kubectl get nodes --as=jane",
    "more": f"{MORE} --as=jane",
}
_type = terminal.typed(LINES)


def _binding(kind: str, role_kind: str, role: str) -> dict[str, Any]:
    """Gives Jane a role: a RoleBinding in the team's namespace, a ClusterRoleBinding everywhere."""
    metadata = {"name": f"jane-{role}"} | ({"namespace": TEAM} if kind == "RoleBinding" else {})
    return {
        "apiVersion": f"{GROUP}/v1", "kind": kind, "metadata": metadata,
        "roleRef": {"apiGroup": GROUP, "kind": role_kind, "name": role},
        "subjects": [{"apiGroup": GROUP, "kind": "User", "name": "jane"}],
    }


def _bind_in_namespace(run: SceneRun) -> None:
    rule = {"apiGroups": [GROUP], "resources": ["rolebindings"], "verbs": ["create"]}
    role = {"apiVersion": f"{GROUP}/v1", "kind": "Role", "metadata": {"name": "binder", "namespace": TEAM},
            "rules": [rule]}
    run.actions.apply([
        manifests.namespace(TEAM), role, _binding("RoleBinding", "Role", "binder"),
        _binding("RoleBinding", "ClusterRole", "view"),
    ])


def _bind_everywhere(run: SceneRun) -> None:
    rule = {"apiGroups": [""], "resources": ["nodes"], "verbs": ["get", "list"]}
    run.actions.apply([
        manifests.cluster_role("node-reader", rule), _binding("ClusterRoleBinding", "ClusterRole", "node-reader"),
    ])


SCENE = Scene(
    id="roles",
    title=localized("Roles and bindings"),
    text=localized(
        "A role lists permissions. A binding grants them to users, either in one namespace or across the whole "
        "cluster.",
    ),
    steps=(
        Do("bind Jane in the namespace", _bind_in_namespace),
        Wait("she is bound", lambda run: state.stored(run, ROLEBINDINGS, "jane-view", TEAM), aside=True),
        Expect("her Role exists", lambda run: state.stored(run, ROLES, "binder", TEAM)),
        START,
        *_type("inside"),
        Expect("she may look there", lambda run: "No resources found" in output(run, "inside")),
        say("A RoleBinding in team-a grants Jane the view role. One of its rules lets her list Pods there.",
            focus.picture("access", judged.request(user="jane", resource="pods"))),
        *_type("outside"),
        Expect("but not elsewhere", lambda run: 'in the namespace "default"' in output(run, "outside")),
        say("A RoleBinding applies only to its own namespace. In the default namespace, Jane is denied access.",
            focus.picture("access", judged.request(user="jane", resource="pods", namespace=TEAM, earlier=True),
                          judged.request(user="jane", resource="pods"))),
        *_type("nodes"),
        Expect("she may not list nodes", lambda run: "at the cluster scope" in output(run, "nodes")),
        say("Nodes do not belong to a namespace, so she cannot list them without a ClusterRoleBinding.",
            focus.picture("access", judged.request(user="jane", resource="nodes"))),
        Do("bind Jane in the cluster", _bind_everywhere),
        Wait("she is bound", lambda run: state.stored(run, CLUSTERROLEBINDINGS, "jane-node-reader"), aside=True),
        *_type("nodes"),
        Expect("now she may", lambda run: all(node in output(run, "nodes") for node in state.workers(run))),
        say("A ClusterRoleBinding applies to the whole cluster. Now she can list the nodes.",
            focus.picture("access", judged.request(user="jane", resource="nodes"), focus.step("authorization"))),
        *_type("more"),
        Expect("she may not", lambda run: "permissions not currently held" in output(run, "more")),
        Expect("nothing was stored", lambda run: state.stored(run, ROLEBINDINGS, "more", TEAM) is None),
        say("She cannot make herself cluster-admin: by default, users can grant only permissions they already have.",
            focus.picture("access", judged.request(user="jane", resource="rolebindings"))),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
