"""The status of a component's mirror Pod (pure)."""

from __future__ import annotations

from orrery.machinery.objects import Document, name_of, namespace_of
from orrery.machinery.time import format_time, go_duration
from orrery.machinery.workloads.pod_resources import qos_class
from orrery.node import cri
from orrery.node.containerd.component_pods import CREATING, ComponentPod
from orrery.node.kubelet.backoff import FIRST_NS
from orrery.node.kubelet.resources.allocation import pod_level_status
from orrery.node.kubelet.view import containers


def back_off_message(component: ComponentPod) -> str:
    pod = component.pod or {}
    return (f"back-off {go_duration(component.pause_ns or FIRST_NS)} restarting failed "
            f"container={component.container['name']} pod={name_of(pod)}_{namespace_of(pod)}({component.uid})")


def component_status(component: ComponentPod, began: str, since: str) -> Document:
    """``began``: when the kubelet first saw the Pod; ``since``: when its readiness last changed."""
    pod, ips = component.pod or {}, component.process.host.ips
    if component.is_rejected and component.obstacle is not None:
        reason, message = component.obstacle
        return {"phase": "Failed", "reason": reason, "message": message, "startTime": began}
    ready = str(component.is_ready)
    conditions = [
        {"type": kind, "status": value, "lastProbeTime": None, "lastTransitionTime": since if own else began}
        for kind, value, own in (
            ("PodReadyToStartContainers", str(component.sandbox is not None), False), ("Initialized", "True", False),
            ("Ready", ready, True), ("ContainersReady", ready, True), ("PodScheduled", "True", False),
        )
    ]
    listed, has_run = [{"ip": ip} for ip in ips], component.attempt >= 0
    return {
        "phase": "Running" if has_run else "Pending", "hostIP": ips[0], "hostIPs": listed, "podIP": ips[0],
        "podIPs": listed, "startTime": began, "qosClass": qos_class(pod), "conditions": conditions,
        **pod_level_status(pod, {}, is_running=has_run),
        "containerStatuses": [
            {"name": each["name"], "image": each["image"], **_container(component)} for each in containers(pod)
        ],
    }


def _container(component: ComponentPod) -> Document:
    newest = component.containers[-1] if component.containers else None
    if newest is not None and newest.state == cri.RUNNING:
        state: Document = {"running": {"startedAt": format_time(newest.started_ns)}}
    else:
        reason, message = component.obstacle or (
            ("CrashLoopBackOff", back_off_message(component)) if component.attempt >= 0 else (CREATING, "")
        )
        state = {"waiting": {"reason": reason, **({"message": message} if message else {})}}
    last = last_ended(component)
    return {
        "imageID": newest.image if newest else "", **({"containerID": newest.uri} if newest else {}),
        "ready": component.is_ready, "started": component.has_started, "state": state,
        "restartCount": max(0, component.attempt + component.failed_starts),
        "lastState": {} if last is None else {"terminated": {
            "exitCode": last.exit_code, "reason": last.reason, "startedAt": format_time(last.started_ns),
            "finishedAt": format_time(last.finished_ns), "containerID": last.uri,
            **({"message": last.message} if last.message else {}),
        }},
    }


def last_ended(component: ComponentPod) -> cri.ContainerStatus | None:
    return next((each for each in reversed(component.containers) if each.state == cri.EXITED), None)
