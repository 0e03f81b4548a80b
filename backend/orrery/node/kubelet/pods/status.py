"""Computes a Pod's status from the runtime's state and the probes: a pure function (``generateAPIPodStatus``)."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from operator import itemgetter
from typing import Any

from orrery.machinery.objects import condition_is_true, conditions_of, dig, is_deleting, meta, set_condition
from orrery.machinery.time import format_time
from orrery.machinery.workloads.pod_resources import qos_class
from orrery.machinery.workloads.restarts import ALL
from orrery.node.cri import CREATED, EXITED, RUNNING, ContainerStatus, by_digest
from orrery.node.kubelet.pods.ending import Ending
from orrery.node.kubelet.pods.final_status import ASSUMED_DONE, RESTARTING_ALL, has_begun, with_lost, without_container
from orrery.node.kubelet.pods.status_details import user_of, volume_mounts_of
from orrery.node.kubelet.resources.allocation import Allocation, pod_level_status
from orrery.node.kubelet.view import (
    Container,
    Pod,
    PodRuntime,
    Verdicts,
    all_containers,
    container_status,
    containers,
    ephemeral_containers,
    has_main_container,
    init_containers,
    is_changed,
    is_sidecar,
    is_started,
    restarts_after,
)

Status = dict[str, Any]

DISRUPTION = "DisruptionTarget"

# The conditions that the kubelet owns; others are not changed.
CONDITIONS = (
    "PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled", DISRUPTION,
    "AllContainersRestarting",
)

_MESSAGES_BYTES = 12 * 1024  # the termination messages of a Pod's containers share this much
_by_name = itemgetter("name")


@dataclass(frozen=True, slots=True)
class StatusInputs:
    """Further inputs for a Pod's status. ``waiting``: why a container has not started, as (reason, message) by name.
    ``ending``: why the node ends the Pod. ``final``: all its containers have ended. ``given``: what running containers
    still have instead of the Pod's resources; ``resizing``: the conditions of a resize. ``devices``: the health of a
    container's devices."""

    now: str
    host_ips: tuple[str, ...]
    start_time: str
    waiting: Mapping[str, tuple[str, str]] = field(default_factory=dict)
    ending: Ending | None = None
    final: bool = False
    restarting: bool = False  # a container's end restarts all of them
    removed: bool = False  # all containers have just been removed for that
    given: Allocation = field(default_factory=dict)
    resizing: Sequence[Status] = ()
    devices: Callable[[Pod, Container], list[Status]] = lambda pod, container: []


def pod_status(pod: Pod, runtime: PodRuntime, verdicts: Verdicts, around: StatusInputs) -> Status:
    """The status to report."""
    default = "PodInitializing" if init_containers(pod) else "ContainerCreating"
    inits = [_container_status(pod, c, runtime, verdicts, around, "PodInitializing") for c in init_containers(pod)]
    mains = [_container_status(pod, c, runtime, verdicts, around, default) for c in containers(pod)]
    if around.final:
        inits, mains = with_lost(inits, mains)
    phase = _phase(pod, runtime, inits, mains, around)
    status: Status = {
        "phase": phase,
        "qosClass": qos_class(pod),
        "startTime": around.start_time,
        "hostIP": around.host_ips[0],
        "hostIPs": [{"ip": ip} for ip in around.host_ips],
    }
    if around.ending is not None:
        status |= {"reason": around.ending.reason, "message": around.ending.message}
    elif phase == (reported := pod.get("status") or {}).get("phase"):
        status |= {key: reported[key] for key in ("reason", "message") if reported.get(key)}
    sandbox = runtime.sandbox
    ips = around.host_ips if dig(pod, "spec", "hostNetwork") else sandbox.ips if sandbox and sandbox.ip else ()
    if ips:
        status |= {"podIP": ips[0], "podIPs": [{"ip": ip} for ip in ips]}
    status |= pod_level_status(pod, around.given, is_running=phase == "Running")
    if inits:
        status["initContainerStatuses"] = inits
    status["containerStatuses"] = sorted(mains, key=_by_name)
    if ephemeral_containers(pod):
        added = sorted(ephemeral_containers(pod), key=_by_name)
        status["ephemeralContainerStatuses"] = [
            _ephemeral(_container_status(pod, c, runtime, verdicts, around, default)) for c in added
        ]
    generation = meta(pod).get("generation")
    found = _conditions(pod, runtime, phase, inits, mains, around)
    status["conditions"] = [{**each, "observedGeneration": generation} for each in found] if generation else found
    status["conditions"] += around.resizing  # they name the generation of their resize
    if generation:
        status["observedGeneration"] = generation
    return status


def rejected_status(pod: Pod, ending: Ending, around: StatusInputs) -> Status:
    """The status of a Pod that the node rejects."""
    return {
        "phase": "Failed",
        "reason": ending.reason,
        "message": ending.message,
        "qosClass": qos_class(pod),
        "startTime": around.start_time,
        "hostIP": around.host_ips[0],
        "hostIPs": [{"ip": ip} for ip in around.host_ips],
    }


def is_terminal(status: Mapping[str, Any]) -> bool:
    return status.get("phase") in ("Succeeded", "Failed")


# -- containers


def _container_status(
    pod: Pod, container: Container, runtime: PodRuntime, verdicts: Verdicts, around: StatusInputs, default: str
) -> Status:
    name = str(container["name"])
    latest = runtime.latest(name)
    blocked = around.waiting.get(name)
    result: Status = {"name": name, "image": str(container.get("image", "")), "imageID": "", "lastState": {}}
    reported, initial = container_status(pod.get("status") or {}, name), container in init_containers(pod)
    if latest is None and "terminated" in (reported.get("state") or {}) and not (around.removed or blocked):
        return reported  # its remains are gone
    if latest is not None:
        result |= {"image": latest.image, "imageID": by_digest(latest.image, latest.image_id)}
        result |= {"containerID": latest.uri, "restartCount": latest.attempt}
        result |= _states(pod, container, latest, runtime.before(name), reported, blocked, initial=initial)
    elif initial and not is_sidecar(container) and has_main_container(pod, runtime):
        result |= {"state": {"terminated": dict(ASSUMED_DONE)}, "restartCount": reported.get("restartCount", 0)}
    else:
        waiting = _waiting(*(blocked or (default, "")))
        result |= without_container(reported, waiting, restarting=around.removed, deleting=is_deleting(pod))
    started = latest is not None and is_started(container, latest, verdicts)
    if initial and not is_sidecar(container):
        result["ready"] = dig(result, "state", "terminated", "exitCode") == 0
    else:
        result["ready"] = started and latest is not None and _passes_readiness(container, latest, verdicts)
    result["started"] = started
    result |= volume_mounts_of(container)
    if latest is not None and dig(pod, "spec", "os", "name") != "windows":  # the API server refuses a Linux user there
        result |= user_of(latest)
    if latest is not None:
        allocated = container.get("resources") or {}
        result["resources"] = around.given.get(name, allocated)
        if allocated.get("requests"):
            result["allocatedResources"] = allocated["requests"]
        if latest.stop_signal:
            result["stopSignal"] = latest.stop_signal
    if devices := around.devices(pod, container):
        result["allocatedResourcesStatus"] = devices
    return result


def _states(
    pod: Pod, container: Container, latest: ContainerStatus, before: ContainerStatus | None, reported: Status,
    blocked: tuple[str, str] | None, *, initial: bool,
) -> Status:
    """A container's state and last state. An init container that has succeeded never shows as waiting, even a
    sidecar."""
    if latest.state == CREATED:
        state = {"waiting": _waiting(*blocked) if blocked else {}}
    elif (latest.state == EXITED and blocked and _starts_again(pod, container, latest)
          and (latest.exit_code or not initial)):
        state, before = {"waiting": _waiting(*blocked)}, latest
    else:
        state = _state(pod, latest)
    if before is not None and before.state == EXITED:
        return {"state": state, "lastState": _state(pod, before)}
    replaced = reported.get("containerID") != latest.uri and "terminated" in (reported.get("state") or {})
    return {"state": state, "lastState": reported["state"] if replaced else reported.get("lastState") or {}}


def _ephemeral(status: Status) -> Status:
    """An ephemeral container has no probes, which would say that it has started or is ready."""
    return {key: value for key, value in status.items() if key != "started"} | {"ready": False}


def _starts_again(pod: Pod, container: Container, ended: ContainerStatus) -> bool:
    """An ended container only waits if it gets another attempt."""
    return not is_deleting(pod) and (restarts_after(pod, container, ended.exit_code) or is_changed(container, ended))


def _passes_readiness(container: Container, status: ContainerStatus, verdicts: Verdicts) -> bool:
    return verdicts.get((status.id, "readiness"), not container.get("readinessProbe"))


def _waiting(reason: str, message: str) -> Status:
    return {"reason": reason, "message": message} if message else {"reason": reason}


def _state(pod: Pod, status: ContainerStatus) -> Status:
    if status.state == RUNNING:
        return {"running": {"startedAt": format_time(status.started_ns)}}
    ended: Status = {
        "exitCode": status.exit_code,
        "reason": status.reason,
        "startedAt": format_time(status.started_ns) if status.started_ns else "1970-01-01T00:00:00Z",
        "finishedAt": format_time(status.finished_ns),
        "containerID": status.uri,
    }
    if status.message:
        most = _MESSAGES_BYTES // len(all_containers(pod))
        ended["message"] = status.message.encode(errors="replace")[:most].decode(errors="ignore")
    return {"terminated": ended}


# -- phase


def _phase(pod: Pod, runtime: PodRuntime, inits: list[Status], mains: list[Status], around: StatusInputs) -> str:
    """A final phase never changes, and a Pod whose containers have all ended gets one."""
    reported = str((pod.get("status") or {}).get("phase", ""))
    if reported in ("Succeeded", "Failed"):
        return reported
    phase = "Failed" if around.ending is not None else _current_phase(pod, runtime, inits, mains, final=around.final)
    return "Failed" if around.final and phase != "Succeeded" else phase


def _current_phase(pod: Pod, runtime: PodRuntime, inits: list[Status], mains: list[Status], *, final: bool) -> str:
    """The Pod's phase, by the rules of getPhase in pkg/kubelet/kubelet_pods.go."""
    pending = sidecars_pending = running = waiting = 0
    for container, status in zip(init_containers(pod), inits, strict=True):
        if is_sidecar(container):
            runs, fresh = "running" in status["state"], "waiting" in status["state"] and not has_begun(status)
            sidecars_pending += fresh or (runs and not status["started"])
            running, waiting = running + runs, waiting + fresh
            continue
        ended = status["state"].get("terminated") or status["lastState"].get("terminated")
        if ended is None or "running" in status["state"]:
            pending += 1
        elif ended["exitCode"] and not _restarts(pod, container, ended):
            return "Failed"
    stopped = succeeded = 0
    for status in mains:
        ended = status["state"].get("terminated")
        running += "running" in status["state"]
        stopped += "running" not in status["state"] and has_begun(status)
        succeeded += ended is not None and ended["exitCode"] == 0
        waiting += "waiting" in status["state"] and not has_begun(status)
    if pending or waiting or not (running or stopped) or (sidecars_pending and not has_main_container(pod, runtime)):
        return "Pending"
    if running or not (final or is_deleting(pod) or _has_ended(pod, mains)):
        return "Running"
    return "Succeeded" if stopped == succeeded else "Failed"


def _has_ended(pod: Pod, mains: list[Status]) -> bool:
    """Whether no container is started again."""
    for container, status in zip(containers(pod), mains, strict=True):
        ended = status["state"].get("terminated") or status["lastState"].get("terminated")
        if ended is not None and _restarts(pod, container, ended):
            return False
    return True


def _restarts(pod: Pod, container: Container, ended: Status) -> bool:
    return ended.get("reason") == RESTARTING_ALL or restarts_after(pod, container, ended["exitCode"])


# -- conditions


def _conditions(
    pod: Pod, runtime: PodRuntime, phase: str, inits: list[Status], mains: list[Status], around: StatusInputs
) -> list[Status]:
    sidecars = [s for c, s in zip(init_containers(pod), inits, strict=True) if is_sidecar(c)]
    unready = [s["name"] for s in (*sidecars, *mains) if not s["ready"]]
    sandbox = runtime.ready_sandbox
    ready = _readiness(phase, unready)
    new: list[Status] = [
        _condition("PodReadyToStartContainers", sandbox is not None and bool(sandbox.ip)),
        _initialization(pod, phase, inits, mains),
        {"type": "Ready", **(_readiness_gates(pod) if ready["status"] == "True" else ready)},
        {"type": "ContainersReady", **ready},
        _condition("PodScheduled", True),
    ]
    if around.ending is not None and around.ending.disruption:
        disruption = {"reason": around.ending.disruption, "message": around.ending.message}
        new.append({"type": DISRUPTION, "status": "True", **disruption})
    if any(rule.get("action") == ALL for c in (*init_containers(pod), *containers(pod))
           for rule in c.get("restartPolicyRules") or ()):
        new.append({"type": "AllContainersRestarting", **_restarting(phase, around)})
    result: list[Status] = [*conditions_of(pod)]
    for condition in new:
        result = set_condition(result, condition, around.now)
    return [condition for condition in result if condition["type"] in CONDITIONS]


def _restarting(phase: str, around: StatusInputs) -> Status:
    if phase in ("Succeeded", "Failed"):
        return _readiness(phase, [])
    if not around.restarting:
        return {"status": "False"}
    message = "container exited with restart policy rule"
    return {"status": "True", "reason": "RestartAllContainersStarted", "message": message}


def _condition(kind: str, holds: bool) -> Status:
    return {"type": kind, "status": "True" if holds else "False"}


def _readiness(phase: str, unready: list[str]) -> Status:
    if phase == "Succeeded":
        return {"status": "False", "reason": "PodCompleted"}
    if phase == "Failed":
        return {"status": "False", "reason": "PodFailed"}
    if unready:
        message = f"containers with unready status: [{' '.join(unready)}]"
        return {"status": "False", "reason": "ContainersNotReady", "message": message}
    return {"status": "True"}


def _readiness_gates(pod: Pod) -> Status:
    """Why the Pod's readiness gates, conditions set by others, do not let it be ready."""
    found, problems = {each["type"]: each["status"] for each in conditions_of(pod)}, []
    for gate in (pod.get("spec") or {}).get("readinessGates") or ():
        kind = gate["conditionType"]
        if kind not in found:
            problems.append(f'corresponding condition of pod readiness gate "{kind}" does not exist.')
        elif found[kind] != "True":
            problems.append(f'the status of pod readiness gate "{kind}" is not "True", but {found[kind]}')
    if not problems:
        return {"status": "True"}
    return {"status": "False", "reason": "ReadinessGatesNotReady", "message": ", ".join(problems)}


def _initialization(pod: Pod, phase: str, inits: list[Status], mains: list[Status]) -> Status:
    """A Pod stays initialized, even while its init containers run again."""
    if phase == "Succeeded":
        return {"type": "Initialized", "status": "True", "reason": "PodCompleted"}
    left = [s["name"] for c, s in zip(init_containers(pod), inits, strict=True)
            if not s.get("started" if is_sidecar(c) else "ready")]
    if not left or any("waiting" not in s["state"] for s in mains) or condition_is_true(pod, "Initialized"):
        return {"type": "Initialized", "status": "True"}
    return {
        "type": "Initialized",
        "status": "False",
        "reason": "ContainersNotInitialized",
        "message": f"containers with incomplete status: [{' '.join(left)}]",
    }
