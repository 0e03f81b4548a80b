"""Requests and limits: too much CPU is throttled, too much memory is killed, and a full node evicts."""

from typing import Any

from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import condition_is_true, dig
from orrery.machinery.resources import NODES, PODS
from orrery.node.events import ContainersMeasured
from orrery.teaching.scenes import focus, manifests, state, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import output
from orrery.teaching.scenes.waiting import seconds_pass

HUNGRY, BUSY, MODEST, GREEDY = "hungry", "busy", "modest", "greedy"
STRESS = "polinux/stress"
LEFT_BYTES = 50 << 20  # the kubelet evicts when less than 100 MiB is available
LEAK = {
    "command": ["stress", "--bigheap", "1", "--bigheap-growth", "2M"],
    "resources": {"requests": {"memory": "32Mi"}, "limits": {"memory": "128Mi"}},
}
SPINS = {"command": ["stress", "--cpu", "1"], "resources": {"requests": {"cpu": "100m"}, "limits": {"cpu": "200m"}}}
LINES = {"metrics": "kubectl get --raw /api/v1/nodes/{node}/proxy/metrics/resource | grep hungry"}


def _status(run: SceneRun, name: str) -> dict[str, Any]:
    return dict((state.stored(run, PODS, name) or {}).get("status") or {})


def _killed(run: SceneRun) -> bool:
    """Whether the container was killed because of its memory."""
    container = dig(_status(run, HUNGRY), "containerStatuses", 0, default={})
    return "OOMKilled" in [dig(container, part, "terminated", "reason") for part in ("state", "lastState")]


def _node(run: SceneRun) -> str:
    return state.node_of(state.pods(run, HUNGRY)[0])


def _type_metrics(run: SceneRun) -> None:
    terminal.type_line(run, "metrics", LINES["metrics"].format(node=_node(run)))


def _apply(run: SceneRun) -> None:
    run.actions.apply([
        manifests.pod(HUNGRY, image=STRESS, container=LEAK), manifests.pod(BUSY, image=STRESS, container=SPINS),
    ])


def _holding(name: str, node: str, used_bytes: int, request: str) -> dict[str, Any]:
    command = ["stress", "--vm", "1", "--vm-bytes", f"{used_bytes >> 20}M", "--vm-hang", "0"]
    container = {"command": command, "resources": {"requests": {"memory": request}}}
    return manifests.pod(name, image=STRESS, container=container, nodeName=node, terminationGracePeriodSeconds=1)


def _apply_modest(run: SceneRun) -> None:
    run.notes["node"] = _node(run)
    run.actions.delete("pods", "default", HUNGRY)
    run.actions.apply([_holding(MODEST, run.notes["node"], 1 << 30, "2Gi")])


def _fill_node(run: SceneRun) -> None:
    machine = run.cluster.pods.nodes[run.notes["node"]].machine
    free_bytes = machine.hardware.memory_bytes - machine.memory_bytes()
    run.actions.apply([_holding(GREEDY, run.notes["node"], free_bytes - LEFT_BYTES, "1Gi")])


def _has_pressure(run: SceneRun) -> bool:
    return condition_is_true(state.stored(run, NODES, run.notes["node"]) or {}, "MemoryPressure")


SCENE = Scene(
    id="resource-limits",
    title=localized("Hitting resource limits"),
    text=localized(
        "A container is throttled at its CPU limit and killed at its memory limit. A node that runs low on memory "
        "evicts Pods.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, ContainersMeasured)),
        Do("apply two Pods", _apply),
        Wait("they run", lambda run: state.ready_pods(run, HUNGRY) and state.ready_pods(run, BUSY)),
        START,
        *seconds_pass(36),
        Expect("the kubelet has measured it",
               lambda run: trace.events(run, ContainersMeasured, pod=f"default/{HUNGRY}")),
        Do("ask its kubelet", _type_metrics),
        Wait("it answers", lambda run: terminal.finished(run, "metrics")),
        Expect("with the memory of the container", lambda run: "memory_working_set_bytes" in output(run, "metrics")),
        say("A container can use more memory than it requested, as long as it stays below its limit.",
            focus.picture("resources", focus.pod(HUNGRY), "resource:memory")),
        Wait("the kernel kills it", _killed, MINUTE, aside=True),
        *seconds_pass(10),
        say("When the container hits its memory limit, the kernel kills it (OOMKilled). It is then restarted.",
            focus.picture("metrics", focus.pod(HUNGRY), "resource:memory", whole=True)),
        Expect("the busy one was not restarted",
               lambda run: dig(_status(run, BUSY), "containerStatuses", 0, "restartCount") == 0),
        say("A container that hits its CPU limit is throttled rather than killed.",
            focus.picture("resources", focus.pod(BUSY), "resource:cpu")),
        Do("apply a Pod that stays within its request", _apply_modest),
        Wait("it runs alone", lambda run: state.ready_pods(run, MODEST) and not _status(run, HUNGRY), aside=True),
        Do("apply a Pod that takes the rest of the node's memory", _fill_node),
        Wait("it is evicted", lambda run: _status(run, GREEDY).get("reason") == "Evicted", MINUTE, aside=True),
        Expect("the reason is memory", lambda run: "low on resource: memory" in _status(run, GREEDY)["message"]),
        Wait("the node reports it", _has_pressure, aside=True),
        Expect("the other Pod stays", lambda run: state.ready_pods(run, MODEST)),
        Expect("the nodes are Ready", lambda run: all(
            state.node_readiness(run, name) == "True" for name in state.workers(run))),
        say("The node runs low on memory. Priorities are equal, so the Pod that most exceeds its request is evicted.",
            focus.picture("resources", focus.noted_host("node"), focus.pod(MODEST), focus.pod(GREEDY),
                          "resource:memory")),
        Do("close the terminal", lambda run: terminal.close(run, *LINES)),
    ),
)
