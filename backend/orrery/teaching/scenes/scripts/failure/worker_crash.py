"""A worker loses power: it turns NotReady, and its Pods are evicted and replaced on other nodes."""

from orrery.controllers.nodes.taint_eviction import no_execute_taints
from orrery.kernel import MINUTE, SECOND, localized
from orrery.machinery.resources import NODES
from orrery.teaching.scenes import focus, manifests, state
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

MANAGER = focus.leader("kube-controller-manager")
NODE = focus.noted_host("node")


def _crash(run: SceneRun) -> None:
    run.notes["node"] = state.busiest_worker(run, "shop")
    run.notes["at_ns"] = run.kernel.now_ns
    run.actions.fault("crash-host", host=run.notes["node"])


def _replaced(run: SceneRun) -> bool:
    ready = state.ready_pods(run, "shop")
    return len(ready) == 4 and all(state.node_of(pod) != run.notes["node"] for pod in ready)


def _is_tainted(run: SceneRun) -> bool:
    return bool(no_execute_taints(state.stored(run, NODES, run.notes["node"]) or {}))


def _replacement(run: SceneRun) -> str:
    newest = max(state.pods(run, "shop"), key=lambda pod: pod["metadata"]["creationTimestamp"])
    return f"pod:{newest['metadata']['uid']}"


SCENE = Scene(
    id="worker-crash",
    title=localized("When a worker crashes"),
    text=localized(
        "When its heartbeats stop, the node becomes NotReady. After another 300 seconds, its Pods are evicted and "
        "replaced on other nodes.",
    ),
    steps=(
        Do("apply a Deployment of four", lambda run: run.actions.apply([manifests.deployment("shop", replicas=4)])),
        Wait("all four are Ready", lambda run: len(state.ready_pods(run, "shop")) == 4, 120 * SECOND),
        START,
        Do("crash the busiest worker", _crash),
        Wait("ten seconds pass", lambda run: run.kernel.now_ns - run.notes["at_ns"] > 10 * SECOND),
        say("A worker loses power. The heartbeat timer counts down, but the API still shows the Pod as running.",
            focus.overview(NODE, focus.pods("shop"))),
        Wait("the node is not Ready",
             lambda run: state.node_readiness(run, run.notes["node"]) != "True", 2 * MINUTE),
        Expect("not before the grace period", lambda run: run.kernel.now_ns - run.notes["at_ns"] > 30 * SECOND),
        Wait("the eviction is planned", lambda run: _is_tainted(run) and len(state.ready_pods(run, "shop")) < 4),
        say("After 50 seconds without a heartbeat, the node is NotReady. Its Pod tolerates this for 300 seconds.",
            focus.overview(MANAGER, NODE, focus.pods("shop"))),
        Wait("the Pods run elsewhere", _replaced, 8 * MINUTE),
        say("The Pod is then evicted, and a replacement starts on another node.",
            focus.overview(MANAGER, NODE, focus.pods("shop"))),
        say("Most of the outage is spent waiting for eviction. The Pod's tolerationSeconds sets that delay.",
            focus.picture("story", _replacement, whole=True)),
        Do("restart the worker", lambda run: run.actions.fault("restart-host", host=run.notes["node"])),
        Wait("it is Ready again", lambda run: state.node_readiness(run, run.notes["node"]) == "True", 2 * MINUTE),
    ),
)
