"""A container that always crashes is restarted after ever longer pauses."""

from orrery.kernel import MINUTE, localized
from orrery.machinery.kinds.pods import pod_status
from orrery.machinery.objects import dig
from orrery.machinery.resources import PODS
from orrery.node.events import ContainerChanged
from orrery.teaching.scenes import focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.waiting import seconds_pass

CRASHES = {"command": ["sh", "-c", "sleep 2; exit 1"]}
RUNS = focus.picture("pod-timeline", focus.pod("unlucky"), focus.part("containers"))


def _apply(run: SceneRun) -> None:
    trace.listen(run, ContainerChanged)
    run.actions.apply([manifests.pod("unlucky", image="busybox:1.36", container=CRASHES)])


def _restarts(run: SceneRun) -> int:
    return int(dig(state.stored(run, PODS, "unlucky"), "status", "containerStatuses", 0, "restartCount", default=0))


def _last_exit_code(run: SceneRun) -> int | None:
    status = dig(state.stored(run, PODS, "unlucky"), "status", "containerStatuses", 0)
    code: int | None = dig(status, "lastState", "terminated", "exitCode")
    return code


def _status(run: SceneRun) -> str:
    pod = state.stored(run, PODS, "unlucky")
    return pod_status(pod) if pod is not None else ""


def _changes(run: SceneRun, to: str) -> list[int]:
    """When the container entered a state."""
    return [event.time_ns for event in trace.events(run, ContainerChanged, pod="default/unlucky", state=to)]


def _pauses_ns(run: SceneRun) -> list[int]:
    """How long the container was down each time."""
    ended, began = _changes(run, "exited"), _changes(run, "running")[1:]
    return [start - end for end, start in zip(ended, began, strict=False)]


SCENE = Scene(
    id="crash-loop",
    title=localized("A container that keeps crashing"),
    text=localized(
        "The kubelet restarts a crashing container, doubling the delay each time, up to five minutes. This is called "
        "CrashLoopBackOff.",
    ),
    steps=(
        START,
        Do("apply it", _apply),
        Wait("it was restarted once", lambda run: _restarts(run) >= 1, MINUTE),
        *seconds_pass(1),
        say("A container exits with code 1 after two seconds. The kubelet restarts it immediately.", RUNS),
        Wait("CrashLoopBackOff", lambda run: _status(run) == "CrashLoopBackOff", MINUTE),
        *seconds_pass(5),
        say("It crashes again, so the kubelet waits before the next restart. This is CrashLoopBackOff.", RUNS),
        Wait("four restarts", lambda run: _restarts(run) >= 4, 4 * MINUTE),
        Expect("each pause is about twice the one before", lambda run: all(
            1.5 < later / earlier < 2.6 for earlier, later in
            zip(_pauses_ns(run)[1:], _pauses_ns(run)[2:], strict=False))),
        Expect("the exit code is kept", lambda run: _last_exit_code(run) == 1),
        Expect("the Pod stayed where it was", lambda run: state.node_of(state.pods(run, "unlucky")[0])),
        say("The delay doubles each time: 10, 20, 40 seconds and so on, up to five minutes.", RUNS),
    ),
)
