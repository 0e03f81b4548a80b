"""The lecture's sixteen messages from `kubectl create` to a running container (`orrery.run.events.pod_creation`)."""

from orrery.kernel import MINUTE, SECOND, MessageSent, TraceEvent, localized
from orrery.machinery.resources import PODS
from orrery.run.events.pod_creation import PodCreations, Steps, component, is_message, pod_stored
from orrery.teaching.scenes import api, focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Show, Wait, say

POD = "default/solo"
ALL = PODS.path("default")


def _last_message(run: SceneRun) -> TraceEvent | None:
    """Whether the sixteenth message was sent: Running is stored."""
    for event in trace.recorded(run):
        stored = pod_stored(event)
        if stored is not None and stored[0] == POD and stored[1].get("status", {}).get("phase") == "Running":
            return event
    return None


def _sequence(run: SceneRun) -> Steps:
    """The messages that were found, by number."""
    if "sequence" in run.notes:
        return run.notes["sequence"]  # type: ignore[no-any-return]
    opened: dict[int, tuple[MessageSent, ...]] = {}
    creations = PodCreations(lambda call: opened.get(call, ()))
    for event in trace.recorded(run):
        if is_message(event, "api", "stream", kind="WATCH /api/v1/pods"):
            assert isinstance(event, MessageSent)
            opened[event.call] = (*opened.get(event.call, ()), event)
        creations.feed(event)
    found: Steps = creations.steps(POD)
    run.notes["sequence"] = found
    return found


def _restart(run: SceneRun) -> None:
    """Restarts schedulers and kubelets, so that the trace shows how they open their watches."""
    trace.record_all(run)
    for name in ("kube-scheduler", "kubelet"):
        for found in state.components(run, name):
            run.actions.fault("restart-process", component=found)


def _watching(run: SceneRun) -> bool:
    """Whether a scheduler leads, and every kubelet watches Pods."""
    watches = {e.source for e in trace.recorded(run) if is_message(e, "api", "stream", kind="WATCH /api/v1/pods")}
    return bool(state.leader_of(run, "kube-scheduler")) and {*state.components(run, "kubelet")} <= watches


def _in_order(run: SceneRun, *numbers: int) -> bool:
    found = _sequence(run)
    ids = [found[number].id for number in numbers]
    return bool(ids == sorted(ids))


def _one_server_did(run: SceneRun) -> bool:
    """Whether the API server that authorized kubectl's request also stored the Pod and answered kubectl."""
    found = _sequence(run)
    return bool(
        component(found[1].source) == "kubectl" and found[2].source == found[3].source == found[4].target
        and found[5].body.code == 201 and found[5].target == found[1].source
    )


def _one_node_did(run: SceneRun) -> bool:
    """Whether the selected node was stored in the Pod, and its kubelet started the Pod."""
    found = _sequence(run)
    kubelet = found[12].target
    stored = pod_stored(found[10])
    assert stored is not None
    return bool(
        stored[1]["spec"]["nodeName"] == found[8].selected == kubelet.partition("/")[0]
        and kubelet == found[13].source == found[14].target == found[15].source
    )


def _judged(run: SceneRun) -> bool:
    stages = {verdict.stage: verdict.verdict for verdict in _sequence(run)[2].stages}
    return stages.get("authentication") == stages.get("authorization") == "allow"


def _messages(first: int, last: int) -> Show:
    return focus.picture("pod-creation", focus.pod("solo"), *(f"message:{number}" for number in range(first, last + 1)))


SCENE = Scene(
    id="pod-creation",
    title=localized("How a Pod is created: sixteen messages"),
    text=localized(
        "We follow the main messages one by one. They start with kubectl's request and end when the Running status is "
        "stored in etcd.",
    ),
    steps=(
        Do("restart schedulers and kubelets", _restart),
        Wait("they watch", _watching, MINUTE, aside=True),
        Do("look at the clock", lambda run: run.notes.update(at_ns=run.kernel.now_ns)),
        Wait("all is quiet", lambda run: run.kernel.now_ns > run.notes["at_ns"] + SECOND),
        START,
        Do("kubectl creates a Pod", lambda run: api.send(run, "made", "POST", ALL, manifests.pod("solo"))),
        Wait("201 Created", lambda run: api.code(run, "made") == 201),
        say("kubectl submits a Pod. The API server checks the user's access, stores the Pod in etcd and responds.",
            _messages(1, 5)),
        Wait("it is bound", lambda run: state.pods(run, "solo") and state.node_of(state.pods(run, "solo")[0])),
        say("The scheduler sees the Pod through its watch and picks a node. The API server stores the binding.",
            _messages(6, 10)),
        Wait("Running is stored", _last_message, 2 * MINUTE),
        say("The kubelet sees its new Pod, tells the runtime to start the container and reports the Pod as Running.",
            _messages(11, 16)),
        Expect("all sixteen are in the trace", lambda run: sorted(_sequence(run)) == list(range(1, 17))),
        Expect("1 to 5 in order", lambda run: _in_order(run, 1, 2, 3, 4, 5)),
        Expect("the watches were opened before", lambda run: _in_order(run, 6, 1) and _in_order(run, 11, 1)),
        Expect("3 led to 7, and on to 10", lambda run: _in_order(run, 3, 7, 8, 9, 10)),
        Expect("10 led to 12, and on to 16", lambda run: _in_order(run, 10, 12, 13, 14, 15, 16)),
        Expect("authentication and authorization said yes", _judged),
        Expect("one API server authorized, stored and answered", _one_server_did),
        Expect("the selected node's kubelet did the rest", _one_node_did),
        Wait("it is Ready", lambda run: state.ready_pods(run, "solo")),
        say("That makes sixteen steps. Everything except the call to the runtime goes through the API server.",
            focus.picture("pod-creation", focus.pod("solo"))),
    ),
)
