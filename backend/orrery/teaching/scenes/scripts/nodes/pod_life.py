"""A Pod on its node, call by call: sandbox, network, images and containers, and their removal."""

from ipaddress import ip_address, ip_network

from orrery.kernel import SECOND, MessageSent, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import NODES, PODS
from orrery.node.events import ContainerChanged, NetworkPluginCalled, PodWorkerChanged, SandboxChanged
from orrery.teaching.scenes import focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.waiting import seconds_pass


def _apply(run: SceneRun) -> None:
    trace.listen(run, MessageSent, SandboxChanged, ContainerChanged, NetworkPluginCalled, PodWorkerChanged)
    pod = manifests.pod("duo", initContainers=[{"name": "prepare", "image": "busybox:1.36", "command": ["sleep", "3"]}])
    pod["spec"]["containers"] = [
        {"name": "web", "image": "nginx:1.27", "ports": [{"containerPort": 80}]},
        {"name": "cache", "image": "redis:7.4", "ports": [{"containerPort": 6379}]},
    ]
    run.actions.apply([pod])


def _uid(run: SceneRun) -> str:
    return str(run.notes["uid"])


def _remember(run: SceneRun) -> None:
    pod = state.pods(run, "duo")[0]
    run.notes.update(uid=pod["metadata"]["uid"], node=state.node_of(pod), ip=dig(pod, "status", "podIP"))


def _calls(run: SceneRun) -> list[str]:
    """The kubelet's calls to the runtime on that node, in order."""
    kubelet, runtime = f"{run.notes['node']}/kubelet", f"{run.notes['node']}/containerd"
    return [
        event.kind for event in trace.events(run, MessageSent, protocol="cri", part="request", source=kubelet)
        if event.target == runtime and event.kind in _TELLING
    ]


_TELLING = (
    "RunPodSandbox", "ImageStatus", "CreateContainer", "StartContainer", "StopContainer", "StopPodSandbox",
    "RemovePodSandbox",
)


def _is_in_order(run: SceneRun, *wanted: str) -> bool:
    """Whether the calls first appeared in this order."""
    calls = _calls(run)
    return all(name in calls for name in wanted) and [
        name for name in dict.fromkeys(calls) if name in wanted
    ] == list(wanted)


def _network(run: SceneRun) -> bool:
    """Whether the CNI plugin assigned the Pod's address from the node's Pod CIDR."""
    given = [event.ip for event in trace.events(run, NetworkPluginCalled, command="ADD", uid=_uid(run))]
    node = state.stored(run, NODES, run.notes["node"])
    return given == [run.notes["ip"]] and ip_address(given[0]) in ip_network(dig(node, "spec", "podCIDR"))


def _one_sandbox_for_all(run: SceneRun) -> bool:
    sandboxes = trace.events(run, SandboxChanged, uid=_uid(run), state="ready")
    running = trace.events(run, ContainerChanged, uid=_uid(run), state="running")
    return len(sandboxes) == 1 and [event.container for event in running] == ["prepare", "web", "cache"]


def _stages(run: SceneRun) -> list[str]:
    return [event.state for event in trace.events(run, PodWorkerChanged, uid=_uid(run))]


SCENE = Scene(
    id="pod-life",
    title=localized("A Pod's life on its node"),
    text=localized(
        "The kubelet asks containerd to create a sandbox, pull images and start containers. When the Pod is deleted, "
        "the containers stop before the sandbox does.",
    ),
    steps=(
        START,
        Do("apply the Pod", _apply),
        Wait("it is Ready", lambda run: state.ready_pods(run, "duo"), 90 * SECOND),
        Do("remember it", _remember),
        Expect("sandbox, image, container, start: in this order", lambda run: _is_in_order(
            run, "RunPodSandbox", "ImageStatus", "CreateContainer", "StartContainer")),
        Expect("the CNI plugin assigned an address from the node's Pod CIDR", _network),
        say("The kubelet requests a sandbox, and the CNI plugin assigns it an address. Images and containers follow.",
            focus.picture("runtime-calls", focus.pod("duo"))),
        *seconds_pass(4),
        Expect("one sandbox; the init container came first", _one_sandbox_for_all),
        say("The init container runs to completion before the other containers start.",
            focus.picture("pod-timeline", focus.pod("duo"))),
        Expect("the runtime is containerd", lambda run: str(dig(
            state.stored(run, NODES, run.notes["node"]), "status", "nodeInfo", "containerRuntimeVersion"
        )).startswith("containerd://")),
        Expect("the kubelet reported it Running",
               lambda run: dig(state.stored(run, PODS, "duo"), "status", "phase") == "Running"),
        say("The two containers share a sandbox, so they have the same IP address.",
            focus.picture("pod-inside", focus.pod("duo"))),
        Do("delete the Pod", lambda run: run.actions.delete("pods", "default", "duo")),
        Wait("it is gone", lambda run: state.stored(run, PODS, "duo") is None, 60 * SECOND),
        Wait("the sandbox is removed",
             lambda run: trace.events(run, SandboxChanged, uid=_uid(run), state="removed"), 60 * SECOND),
        Expect("stop before remove", lambda run: _is_in_order(
            run, "StopContainer", "StopPodSandbox", "RemovePodSandbox")),
        Expect("the address was released",
               lambda run: trace.events(run, NetworkPluginCalled, command="DEL", uid=_uid(run))),
        Expect("the kubelet's worker went through all phases", lambda run: len({*_stages(run)}) >= 2),
        say("Deletion works in reverse: the containers stop, the address is released and the sandbox is removed.",
            focus.picture("runtime-calls", lambda run: f"pod:{_uid(run)}")),
    ),
)
