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
from orrery.machinery.storage.volumes import SELECTED_NODE_ANNOTATION, volume_name_of
from orrery.node.events import ContainerChanged
from orrery.teaching.scenes import cleanup, csi_driver, focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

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
    )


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
_BINDING = focus.picture("volumes", f"claim:default/{CLAIM}", "step:binding")

SCENE = Scene(
    id="volume-claim",
    title=localized("A volume waiting for its Pod"),
    text=localized(
        "The volume is not created until a Pod needs it. It is created in the same zone as that Pod's node. From then "
        "on, any Pod that uses the volume must run in that zone.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, MessageSent, ContainerChanged)),
        *csi_driver.install(),
        START,
        Do("apply a claim", lambda run: run.actions.apply([csi_driver.claim(CLAIM)])),
        Wait("the claim says what it waits for", _says_what_it_waits_for),
        Expect("it is Pending", lambda run: dig(_the_claim(run), "status", "phase") == "Pending"),
        say("The claim is Pending. Its StorageClass does not provision a volume until a Pod needs one.", _BINDING),
        Do("apply a Pod that uses it", _apply_writer),
        Wait("the claim names the node that the scheduler chose",
             lambda run: SELECTED_NODE_ANNOTATION in annotations_of(_the_claim(run))),
        Wait("the claim is bound", lambda run: dig(_the_claim(run), "status", "phase") == "Bound"),
        Wait("the Pod has its node", lambda run: state.node_of(state.pods(run, "writer")[0])),
        Expect("the volume is in the Pod's zone", lambda run: _zone_of_volume(run) == [run.notes["zone"]]),
        say("A Pod uses the claim. A volume is created in the Pod's zone and bound to the claim.", _BINDING),
        Wait("the Pod is Ready", lambda run: state.ready_pods(run, "writer")),
        Expect("the driver staged and published the volume before the container started", _mounted_before_start),
        say("The CSI driver mounts the volume on the node and then into the Pod. The container sees it at /data.",
            focus.picture("volumes", f"claim:default/{CLAIM}", "step:mount")),
        Do("apply a Pod for another zone", lambda run: run.actions.apply([_pod("reader", _zones(run)[0])])),
        Wait("it finds no node", lambda run: _why(run, "reader")),
        Expect("the volume holds it back", lambda run: CONFLICT in _why(run, "reader")),
        say("A Pod that must run in the other zone cannot reach the volume, so it stays Pending.", _BINDING),
        Do("note the volume", _note_volume),
        *cleanup.delete_first(*_OURS),
        Wait("the volume is deleted with its claim", _volume_is_gone),
        Expect("it was unmounted from the Pod, then from the node", _taken_back),
        say("The claim is deleted. Because the reclaim policy is Delete, the volume is deleted too.",
            focus.picture("volumes", f"claim:default/{CLAIM}", f"class:{csi_driver.CLASS}",
                          lambda run: f"volume:{run.notes['volume']}")),
    ),
)
