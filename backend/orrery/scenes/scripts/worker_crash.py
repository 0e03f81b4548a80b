"""A worker loses power: it turns NotReady, and its Pods are evicted and replaced on other nodes."""

from orrery.kernel import MINUTE, SECOND, localized
from orrery.scenes import focus, manifests, state
from orrery.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

MANAGER = focus.leader("kube-controller-manager")


def _crash(run: SceneRun) -> None:
    run.notes["node"] = state.busiest_worker(run, "shop")
    run.notes["at_ns"] = run.kernel.now_ns
    run.actions.fault("crash-host", host=run.notes["node"])


def _replaced(run: SceneRun) -> bool:
    ready = state.ready_pods(run, "shop")
    return len(ready) == 4 and all(state.node_of(pod) != run.notes["node"] for pod in ready)


SCENE = Scene(
    id="worker-crash",
    title=localized("When a worker crashes", "워커 노드가 죽으면"),
    text=localized(
        "Without heartbeats the node turns NotReady. After 300 seconds its Pods are evicted and replaced on other "
        "nodes.",
        "하트비트가 끊기면 노드가 NotReady가 되고, 300초 뒤 Pod가 축출되어 다른 노드에서 다시 만들어집니다.",
    ),
    steps=(
        Do("apply a Deployment of four", lambda run: run.actions.apply([manifests.deployment("shop", replicas=4)])),
        Wait("all four are Ready", lambda run: len(state.ready_pods(run, "shop")) == 4, 120 * SECOND),
        START,
        Do("crash the busiest worker", _crash),
        say("A worker loses power. The API still says that its Pod is running.",
            "워커 하나의 전원이 꺼집니다. API에는 그 Pod가 아직 실행 중으로 나옵니다.",
            focus.overview(focus.pods("shop"))),
        Wait("the node is not Ready",
             lambda run: state.node_readiness(run, run.notes["node"]) != "True", 2 * MINUTE),
        Expect("not before the grace period", lambda run: run.kernel.now_ns - run.notes["at_ns"] > 30 * SECOND),
        say("After 50 seconds without a heartbeat, the controller manager marks the node NotReady.",
            "하트비트가 50초 동안 없으면 컨트롤러 매니저가 노드를 NotReady로 표시합니다.",
            focus.overview(MANAGER, focus.pods("shop"))),
        Wait("the Pods run elsewhere", _replaced, 8 * MINUTE),
        say("After another 300 seconds the Pod is evicted, and a new one runs on another node.",
            "300초가 더 지나면 Pod가 축출되고, 새 Pod가 다른 노드에서 실행됩니다.",
            focus.overview(MANAGER, focus.pods("shop"))),
        Do("restart the worker", lambda run: run.actions.fault("restart-host", host=run.notes["node"])),
        Wait("it is Ready again", lambda run: state.node_readiness(run, run.notes["node"]) == "True", 2 * MINUTE),
    ),
)
