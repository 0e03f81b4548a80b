"""A device plugin offers GPUs to its node's kubelet. Pods request them like CPU, and each gets one of its own."""

from typing import Any

from orrery.images.drivers.devices.device_plugin import RESOURCE
from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import NODES, PODS
from orrery.teaching.scenes import focus, manifests, state
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

PLUGIN = "gpu-plugin"
TRAINERS = ("train-1", "train-2", "train-3")


def _trainer(name: str) -> dict[str, Any]:
    container = {"command": ["sleep", "3600"], "resources": {"limits": {RESOURCE: "1"}}}
    return manifests.pod(name, image="busybox:1.36", container=container, terminationGracePeriodSeconds=1)


def _apply_plugin(run: SceneRun) -> None:
    node = state.workers(run)[0]
    run.actions.apply([manifests.pod(
        PLUGIN, image="orrery.dev/device-plugin:v1.0.0", nodeSelector={"kubernetes.io/hostname": node},
        terminationGracePeriodSeconds=1,
    )])


def _devices(run: SceneRun) -> int:
    """How many devices the first worker can give away."""
    node = state.stored(run, NODES, state.workers(run)[0], "")
    return int(dig(node, "status", "allocatable", RESOURCE, default="0"))


def _is_unschedulable(run: SceneRun, name: str) -> bool:
    conditions = dig(state.stored(run, PODS, name), "status", "conditions", default=())
    return any(each.get("reason") == "Unschedulable" for each in conditions)


SCENE = Scene(
    id="device-plugin",
    title=localized("Pods with GPUs"),
    text=localized("A plugin registers with the kubelet and lists its devices. Pods can then request them."),
    steps=(
        START,
        Do("run a plugin on the first worker", _apply_plugin),
        Wait("the Node has two GPUs", lambda run: _devices(run) == 2, MINUTE),
        say("A device plugin registers with the kubelet. The node now offers two GPUs as a resource.",
            focus.picture("devices")),
        Do("apply two Pods that want one each", lambda run: run.actions.apply(list(map(_trainer, TRAINERS[:2])))),
        Wait("they run", lambda run: all(state.ready_pods(run, name) for name in TRAINERS[:2]), MINUTE),
        Expect("both are on that node", lambda run: {
            state.node_of(pod) for name in TRAINERS for pod in state.ready_pods(run, name)
        } == {state.workers(run)[0]}),
        say("Two Pods each request a GPU, and each gets a dedicated one.", focus.picture("devices")),
        Do("apply a third", lambda run: run.actions.apply([_trainer(TRAINERS[2])])),
        Wait("it waits", lambda run: _is_unschedulable(run, TRAINERS[2]), MINUTE),
        say("By default, GPUs are not shared. Both are in use, so a third Pod has to wait.", focus.picture("devices")),
    ),
)
