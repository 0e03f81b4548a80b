"""A failed readiness probe stops the traffic; a failed liveness probe restarts the container."""

from typing import Any

from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig, pod_is_ready
from orrery.machinery.resources import ENDPOINTSLICES, PODS
from orrery.node.events import ProbeResult
from orrery.teaching.scenes import focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.waiting import seconds_pass

# Ready while the file is there, which is from second 5 to second 25 of its life; alive for 40 seconds.
SCRIPT = "echo ok > index.html; httpd; sleep 5; touch /tmp/ready; sleep 20; rm /tmp/ready; sleep 600"


def _probe(path: str, **more: int) -> dict[str, Any]:
    return {"exec": {"command": ["cat", path]}, "periodSeconds": 2, "failureThreshold": 2, **more}


def _apply(run: SceneRun) -> None:
    trace.listen(run, ProbeResult)
    container = {
        "command": ["sh", "-c", SCRIPT], "readinessProbe": _probe("/tmp/ready"),
        "livenessProbe": _probe("/tmp/ready", initialDelaySeconds=12, failureThreshold=6),
    }
    pod = manifests.pod("patient-check", image="busybox:1.36", container=container, terminationGracePeriodSeconds=1)
    run.actions.apply([pod, manifests.service("patient-check")])


def _is_running(run: SceneRun) -> bool:
    return bool(dig(_status(run), "state", "running"))


def _status(run: SceneRun) -> dict[str, Any]:
    pod = state.stored(run, PODS, "patient-check")
    found: dict[str, Any] = dig(pod, "status", "containerStatuses", 0, default={})
    return found


def _is_ready(run: SceneRun) -> bool:
    return pod_is_ready(state.stored(run, PODS, "patient-check") or {})


def _ready_endpoints(run: SceneRun) -> int:
    return sum(
        1 for found in run.projections.objects.all_of(ENDPOINTSLICES)
        if dig(found.document, "metadata", "labels", "kubernetes.io/service-name") == "patient-check"
        for endpoint in found.document.get("endpoints") or () if dig(endpoint, "conditions", "ready")
    )


_READINESS = focus.picture("pod-timeline", focus.pod("patient-check"), "probe:readiness")

SCENE = Scene(
    id="probes",
    title=localized("Readiness and liveness probes"),
    text=localized(
        "A failed readiness probe takes the Pod out of its Service; a failed liveness probe restarts the container.",
    ),
    steps=(
        START,
        Do("apply Pod and Service", _apply),
        Wait("it runs", _is_running, MINUTE),
        Expect("but it is not ready", lambda run: not _is_ready(run)),
        Wait("now it is ready", _is_ready, MINUTE),
        Wait("it is an endpoint", lambda run: _ready_endpoints(run) == 1),
        *seconds_pass(6),
        say("The container starts immediately but receives no traffic until its readiness probe passes.", _READINESS),
        Wait("it is not ready any more", lambda run: not _is_ready(run), MINUTE, aside=True),
        Wait("nor an endpoint", lambda run: _ready_endpoints(run) == 0),
        *seconds_pass(6),
        Expect("it was not restarted", lambda run: _is_running(run) and _status(run)["restartCount"] == 0),
        say("The readiness probe fails, so the Pod stops receiving traffic. The container keeps running.", _READINESS),
        Wait("it is restarted", lambda run: _status(run)["restartCount"] == 1, MINUTE),
        Expect("the liveness probe said so",
               lambda run: trace.events(run, ProbeResult, probe="liveness", success=False)),
        Wait("an Event says so", lambda run: state.events_about(run, "patient-check", "Unhealthy")),
        Wait("and it is ready again", _is_ready, MINUTE),
        *seconds_pass(8),
        say("After the liveness probe fails six times, the kubelet kills and restarts the container.",
            focus.picture("pod-timeline", focus.pod("patient-check"), "probe:liveness")),
    ),
)
