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
    title=localized("When a worker crashes", "워커 노드가 죽으면"),
    text=localized(
        "When its heartbeats stop, the node becomes NotReady. After another 300 seconds, its Pods are evicted and "
        "replaced on other nodes.",
        "하트비트가 끊기면 노드가 NotReady가 되고, 300초 뒤 Pod가 축출되어 다른 노드에서 다시 만들어집니다.",
    ),
    steps=(
        Do("apply a Deployment of four", lambda run: run.actions.apply([manifests.deployment("shop", replicas=4)])),
        Wait("all four are Ready", lambda run: len(state.ready_pods(run, "shop")) == 4, 120 * SECOND),
        START,
        Do("crash the busiest worker", _crash),
        Wait("ten seconds pass", lambda run: run.kernel.now_ns - run.notes["at_ns"] > 10 * SECOND),
        say("A worker loses power. The heartbeat timer counts down, but the API still shows the Pod as running.",
            "워커 하나의 전원이 꺼집니다. API에는 그 Pod가 아직 실행 중으로 나오고, 타이머가 줄어듭니다.",
            focus.overview(NODE, focus.pods("shop"))),
        Wait("the node is not Ready",
             lambda run: state.node_readiness(run, run.notes["node"]) != "True", 2 * MINUTE),
        Expect("not before the grace period", lambda run: run.kernel.now_ns - run.notes["at_ns"] > 30 * SECOND),
        Wait("the eviction is planned", lambda run: _is_tainted(run) and len(state.ready_pods(run, "shop")) < 4),
        say("After 50 seconds without a heartbeat, the node is NotReady. Its Pod tolerates this for 300 seconds.",
            "하트비트가 50초 동안 없으면 노드가 NotReady가 됩니다. 그 Pod는 300초 더 머물 수 있습니다.",
            focus.overview(MANAGER, NODE, focus.pods("shop"))),
        Wait("the Pods run elsewhere", _replaced, 8 * MINUTE),
        say("The Pod is then evicted, and a replacement starts on another node.",
            "그 시간이 지나면 Pod가 축출되고, 새 Pod가 다른 노드에서 실행됩니다.",
            focus.overview(MANAGER, NODE, focus.pods("shop"))),
        say("Most of the outage is spent waiting for eviction. The Pod's tolerationSeconds sets that delay.",
            "장애 시간의 대부분은 축출을 기다리는 시간이고, 그 길이는 Pod의 tolerationSeconds가 정합니다.",
            focus.picture("story", _replacement, whole=True)),
        Do("restart the worker", lambda run: run.actions.fault("restart-host", host=run.notes["node"])),
        Wait("it is Ready again", lambda run: state.node_readiness(run, run.notes["node"]) == "True", 2 * MINUTE),
    ),
)
