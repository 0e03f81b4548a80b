"""A CSI driver hangs: the Pod waits for its volume until the driver is restarted."""

from orrery.kernel import MINUTE, SECOND, localized
from orrery.machinery.kinds.pods import pod_status
from orrery.machinery.objects import dig, name_of, pod_is_ready
from orrery.machinery.resources import PODS
from orrery.teaching.scenes import csi_driver, focus, manifests, state
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

CLAIM, POD = "disk", "patient"
_MOUNTS = focus.picture("volumes", f"claim:default/{CLAIM}", "step:mount")


def _driver(run: SceneRun) -> str:
    """The driver's process on the scene's node."""
    node = run.notes["node"]
    return next(f"{node}/{name_of(pod)}" for pod in state.pods(run, csi_driver.PLUGIN) if state.node_of(pod) == node)


def _hang(run: SceneRun) -> None:
    run.notes["node"] = state.workers(run)[0]
    run.actions.fault("hang-process", component=_driver(run))


def _apply(run: SceneRun) -> None:
    run.notes["at_ns"] = run.kernel.now_ns
    run.actions.apply([csi_driver.claim(CLAIM), manifests.pod(
        POD, nodeSelector={"kubernetes.io/hostname": run.notes["node"]},
        volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": CLAIM}}],
        container={"volumeMounts": [{"name": "data", "mountPath": "/data"}]},
    )])


def _complaint(run: SceneRun) -> str:
    """The kubelet's Events about the volume."""
    uid = dig(state.stored(run, PODS, POD), "metadata", "uid")
    events = state.events_about(run, POD, "FailedMount")
    return "".join(str(event["message"]) for event in events if dig(event, "involvedObject", "uid") == uid)


def _is_creating(run: SceneRun) -> bool:
    pod = state.stored(run, PODS, POD)
    return pod is not None and pod_status(pod) == "ContainerCreating"


SCENE = Scene(
    id="csi-hang",
    title=localized("A Pod waiting for its volume"),
    text=localized(
        "If a node's CSI driver hangs, the node cannot mount that driver's volumes. After two minutes, the kubelet "
        "reports FailedMount.",
    ),
    steps=(
        *csi_driver.install(aside=True),
        START,
        Do("hang the driver of one node", _hang),
        Do("apply a Pod with a volume for that node", _apply),
        Wait("the Pod is there, and waits", _is_creating, MINUTE),
        say("The node's CSI driver hangs. The kubelet cannot start the container until the volume is mounted.",
            _MOUNTS),
        Wait("the kubelet says why", _complaint, 4 * MINUTE),
        Expect("not before two minutes", lambda run: run.kernel.now_ns - run.notes["at_ns"] > 120 * SECOND),
        Expect("no answer came in time", lambda run: "DeadlineExceeded" in _complaint(run)),
        Expect("no container was started", _is_creating),
        say("After two minutes without a response, the kubelet reports FailedMount.", _MOUNTS),
        Do("kill the driver", lambda run: run.actions.fault("crash-process", component=_driver(run))),
        Wait("the Pod is Ready", lambda run: state.ready_pods(run, POD), 3 * MINUTE),
        Wait("and so is the driver", lambda run: all(map(pod_is_ready, state.pods(run, csi_driver.PLUGIN)))),
        say("The driver is restarted and mounts the volume. The Pod can now start.", _MOUNTS),
    ),
)
