"""A volume is created only when the scheduler has chosen a node for its Pod."""

from typing import Any

from orrery.kernel import MessageSent, localized
from orrery.machinery.objects import annotations_of, dig, find_condition, labels_of
from orrery.machinery.resources import (
    NODES,
    PERSISTENTVOLUMECLAIMS,
    PERSISTENTVOLUMES,
    PODS,
)
from orrery.machinery.volumes import SELECTED_NODE_ANNOTATION, volume_name_of
from orrery.node.events import ContainerChanged
from orrery.scenes import cleanup, csi_driver, focus, manifests, state, trace
from orrery.scenes.scene import Do, Expect, Scene, SceneRun, Wait, say

CLAIM = "data"
ZONE = "topology.kubernetes.io/zone"
CONFLICT = "node(s) didn't match PersistentVolume's node affinity"


def _mounted_before_start(run: SceneRun) -> bool:
    """Whether the driver staged and then published the volume before the container started."""
    node = state.node_of(state.pods(run, "writer")[0])
    asked = {
        event.kind: event.time_ns for event in trace.events(run, MessageSent, protocol="csi", part="request")
        if event.source == f"{node}/kubelet"
    }
    started = trace.events(run, ContainerChanged, container="writer", state="running")
    return asked["NodeStageVolume"] < asked["NodePublishVolume"] < started[0].time_ns


def _taken_back(run: SceneRun) -> bool:
    asked = [event.kind for event in trace.events(run, MessageSent, protocol="csi", part="request")]
    return asked.index("NodePublishVolume") < asked.index("NodeUnpublishVolume") < asked.index("NodeUnstageVolume")


def _pod(name: str, zone: str) -> dict[str, Any]:
    return manifests.pod(
        name, nodeSelector={ZONE: zone}, volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": CLAIM}}],
        container={"volumeMounts": [{"name": "data", "mountPath": "/data"}]},
    )  # fmt: skip


def _zones(run: SceneRun) -> list[str]:
    found = [labels_of(state.stored(run, NODES, node) or {}).get(ZONE, "") for node in state.workers(run)]
    return list(dict.fromkeys(zone for zone in found if zone))


def _apply_writer(run: SceneRun) -> None:
    run.notes["zone"] = _zones(run)[-1]
    run.actions.apply([_pod("writer", run.notes["zone"])])


def _the_claim(run: SceneRun) -> dict[str, Any]:
    return state.stored(run, PERSISTENTVOLUMECLAIMS, CLAIM) or {}


def _says_what_it_waits_for(run: SceneRun) -> bool:
    events = state.events_about(run, CLAIM, "WaitForFirstConsumer")
    uid = dig(_the_claim(run), "metadata", "uid")
    return any(dig(event, "involvedObject", "uid") == uid for event in events)


def _volume(run: SceneRun) -> dict[str, Any]:
    return state.stored(run, PERSISTENTVOLUMES, volume_name_of(_the_claim(run))) or {}


def _zone_of_volume(run: SceneRun) -> list[str]:
    terms = dig(_volume(run), "spec", "nodeAffinity", "required", "nodeSelectorTerms", default=[])
    return [value for term in terms for each in term["matchExpressions"] for value in each["values"]]


def _why(run: SceneRun, name: str) -> str:
    pods = state.pods(run, name)
    return str((find_condition(pods[0], "PodScheduled") or {}).get("message", "")) if pods else ""


def _note_volume(run: SceneRun) -> None:
    run.notes["volume"] = volume_name_of(_the_claim(run))


def _volume_is_gone(run: SceneRun) -> bool:
    return state.stored(run, PERSISTENTVOLUMES, run.notes["volume"]) is None


_OURS = ((PODS, "writer"), (PODS, "reader"), (PERSISTENTVOLUMECLAIMS, CLAIM))

SCENE = Scene(
    id="volume-claim",
    title=localized("A volume that waits for its Pod", "Pod를 기다리는 볼륨"),
    text=localized(
        "The volume is not created until a Pod needs it. It is created in the zone of the chosen node, and Pods follow "
        "it.",
        "볼륨은 Pod가 올 때까지 만들어지지 않습니다. 스케줄러가 노드를 고르면 그 존에 만들어지고, Pod가 볼륨을 "
        "따라갑니다.",
    ),
    steps=(
        say("We install a CSI driver on every node.",
            "CSI 드라이버를 모든 노드에 설치합니다.",
            focus.stage(focus.workers)),
        Do("listen", lambda run: trace.listen(run, MessageSent, ContainerChanged)),
        *csi_driver.install(),
        Do("apply a claim", lambda run: run.actions.apply([csi_driver.claim(CLAIM)])),
        Wait("the claim says what it waits for", _says_what_it_waits_for),
        say("We have requested a volume, but it is Pending: its zone is not known yet.",
            "볼륨을 요청했지만 Pending입니다. 어느 존에 만들지 아직 모릅니다.",
            focus.view("objects", focus.object_(PERSISTENTVOLUMECLAIMS, CLAIM))),
        Expect("it is Pending", lambda run: dig(_the_claim(run), "status", "phase") == "Pending"),
        Do("apply a Pod that uses it", _apply_writer),
        say("A Pod needs the volume. The scheduler picks a node, and the volume is created in that zone.",
            "볼륨을 쓰는 Pod가 왔습니다. 스케줄러가 노드를 고르면 그 존에 볼륨이 만들어집니다.",
            focus.stage(focus.leader("kube-scheduler"), focus.pods("writer"))),
        Wait("the claim names the node that the scheduler chose",
             lambda run: SELECTED_NODE_ANNOTATION in annotations_of(_the_claim(run))),
        Wait("the claim is bound", lambda run: dig(_the_claim(run), "status", "phase") == "Bound"),
        Expect("the volume is in the Pod's zone", lambda run: _zone_of_volume(run) == [run.notes["zone"]]),
        say("The volume exists. The kubelet mounts it, and then starts the container.",
            "볼륨이 생겼습니다. kubelet이 마운트한 뒤에 컨테이너를 시작합니다.",
            focus.stage(focus.pods("writer"))),
        Wait("the Pod is Ready", lambda run: state.ready_pods(run, "writer")),
        Expect("the driver staged and published the volume before the container started", _mounted_before_start),
        say("The Pod has its address and its volume. The runtime has mounted the volume at /data.",
            "Pod가 주소와 볼륨을 받았습니다. 런타임이 볼륨을 /data에 마운트했습니다.",
            focus.inside(focus.pod("writer"), *map(focus.part, ("network", "mounts")))),
        say("Before that, the kubelet had the CSI driver mount the claim's volume into the Pod's folder.",
            "그 전에 kubelet이 CSI 드라이버를 통해 클레임의 볼륨을 Pod의 디렉터리에 마운트했습니다.",
            focus.inside(focus.pod("writer"), focus.part("volumes"))),
        say("Now a Pod that may run only in the other zone wants the same volume.",
            "이제 다른 존에만 갈 수 있는 Pod가 같은 볼륨을 쓰려 합니다.",
            focus.stage(focus.pods("writer"))),
        Do("apply a Pod for another zone", lambda run: run.actions.apply([_pod("reader", _zones(run)[0])])),
        Wait("it finds no node", lambda run: _why(run, "reader")),
        say("It has to wait: the volume is in another zone.",
            "이 Pod는 기다립니다. 볼륨이 다른 존에 있습니다.",
            focus.view("scheduling", focus.pod("reader"))),
        Expect("the volume holds it back", lambda run: CONFLICT in _why(run, "reader")),
        Do("note the volume", _note_volume),
        *cleanup.delete_first(*_OURS),
        say("We delete the Pods and the claim. The volume is deleted as well.",
            "Pod와 요청을 지우면 볼륨도 지워집니다.",
            focus.stage(focus.workers)),
        Wait("the volume is deleted with its claim", _volume_is_gone),
        Expect("it was unmounted from the Pod, then from the node", _taken_back),
    ),
)
