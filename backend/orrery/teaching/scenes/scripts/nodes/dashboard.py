"""The dashboard makes its pages from answers of the API server, and has no more rights than its user."""

from orrery.images.addons import documents
from orrery.kernel import MINUTE, localized
from orrery.teaching.scenes import focus, manifests, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import output

NAME = "kubernetes-dashboard"
LINES = {
    "page": f"kubectl exec caller -- curl -s 'http://{NAME}.{NAME}/deployments?skip=1' | grep coredns",
    "nodes": f"kubectl exec caller -- curl -s http://{NAME}.{NAME}/nodes | grep 403",
}
_type = terminal.typed(LINES)


def _install(run: SceneRun) -> None:
    caller = manifests.pod("caller", image="curlimages/curl", container={"command": ["sleep", "infinity"]})
    run.actions.apply([*documents("dashboard"), caller])


def _runs(run: SceneRun) -> bool:
    """Whether the dashboard, the caller and CoreDNS (to look up the dashboard) are ready."""
    reachable = state.is_reachable(run, "kube-dns:dns", "kube-system") and state.is_reachable(run, NAME, NAME)
    return bool(reachable and state.ready_pods(run, "caller"))


SCENE = Scene(
    id="dashboard",
    title=localized("A dashboard is a client too"),
    text=localized(
        "The dashboard shows the cluster in a browser. Like kubectl, it calls the API server and needs permission to "
        "do so.",
    ),
    steps=(
        Do("install the dashboard", _install),
        Wait("it runs", _runs, 2 * MINUTE),
        START,
        *_type("page"),
        Expect("the page has the Deployment", lambda run: "coredns</a>" in output(run, "page")),
        say("The dashboard runs in a Pod. It gets its list of Deployments from the API server, like any other client.",
            focus.picture("dashboard")),
        *_type("nodes"),
        Expect("nodes are forbidden", lambda run: "nodes is forbidden" in output(run, "nodes")),
        say("Its ServiceAccount is not allowed to list nodes. The request is denied, and the page shows an error.",
            focus.picture("dashboard")),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
