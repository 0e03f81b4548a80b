"""On a slow link, the desired, the real and the reported state differ for a while."""

from orrery.kernel import MINUTE, SECOND, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import PODS
from orrery.node.events import ContainerChanged
from orrery.teaching.scenes import focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

EXTRA_NS = 3 * SECOND
STATES = focus.picture("reported", focus.pod("distant"))


def _slow(run: SceneRun) -> None:
    node = state.workers(run)[0]
    run.notes["node"] = node
    trace.listen(run, ContainerChanged)
    run.actions.fault("slow-link", a="lb", b=node, extra_ns=EXTRA_NS)


def _apply(run: SceneRun) -> None:
    run.actions.apply([manifests.pod("distant", nodeName=run.notes["node"])])


def _runs(run: SceneRun) -> bool:
    """Whether the container is running on the node."""
    return bool(trace.events(run, ContainerChanged, pod="default/distant", container="distant", state="running"))


def _phase(run: SceneRun) -> str:
    return str(dig(state.stored(run, PODS, "distant"), "status", "phase", default=""))


SCENE = Scene(
    id="slow-link",
    title=localized("Slow links and eventual consistency"),
    text=localized(
        "When a link is slow, the desired, actual and reported states differ for a while, but they eventually "
        "converge.",
    ),
    steps=(
        START,
        Do("slow the link", _slow),
        Do("apply a Pod for that worker", _apply),
        Wait("it is stored", lambda run: state.stored(run, PODS, "distant")),
        Expect("nothing runs yet", lambda run: not _runs(run) and _phase(run) == "Pending"),
        say("A Pod is assigned to a node on a slow link. The node does not know about it yet.", STATES),
        Wait("its container runs", _runs, MINUTE),
        Expect("the reported state lags behind the real one", lambda run: _phase(run) == "Pending"),
        say("The container is already running, but the status update has not reached the API server yet.", STATES),
        Wait("the API server has the current state", lambda run: state.ready_pods(run, "distant"), MINUTE),
        Do("heal the link", lambda run: run.actions.fault("heal-link", a="lb", b=run.notes["node"])),
        Expect("the node never became NotReady",
               lambda run: state.node_readiness(run, run.notes["node"]) == "True"),
        say("The status update arrives. The desired, actual and reported states finally match.", STATES),
    ),
)
