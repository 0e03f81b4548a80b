"""A scheduler extender, which kube-scheduler asks over the network; Pods wait if it does not answer."""

from orrery.kernel import SECOND, localized
from orrery.machinery.objects import find_condition
from orrery.machinery.resources import NODES, PODS
from orrery.scheduler.events import SchedulingDecision
from orrery.teaching.scenes import api, focus, manifests, second_scheduler, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.second_scheduler import NAME

EXTENDER, PORT = "extender", 8888
COOL = "example.com/cool"
CONFIGURATION = """apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
  - schedulerName: my-scheduler
extenders:
  - urlPrefix: {url}
    filterVerb: filter
    httpTimeout: 1s
leaderElection: {{leaderElect: false}}
"""


def _url(run: SceneRun) -> str:
    return f"http://{state.workers(run)[0]}:{PORT}"


def _cool_node(run: SceneRun) -> str:
    return state.workers(run)[-1]


def _label(run: SceneRun) -> None:
    """Labels one node as cool, a label that only the extender reads."""
    for node in state.workers(run):
        labels = {COOL: "true" if node == _cool_node(run) else None}
        api.send(run, f"label {node}", "PATCH", NODES.path("", node), {"metadata": {"labels": labels}},
                  content_type=api.MERGE_PATCH)


def _run_extender(run: SceneRun) -> None:
    """Runs the extender on a fixed node, because its own scheduler could not schedule it."""
    container = {"command": ["scheduler-extender", f"--port={PORT}", f"--only={COOL}"]}
    run.actions.apply([manifests.pod(
        EXTENDER, image="example.com/thermometer:1", nodeName=state.workers(run)[0], hostNetwork=True,
        container=container,
    )])


def _ask(run: SceneRun, name: str) -> None:
    trace.listen(run, SchedulingDecision)
    run.actions.apply([manifests.pod(name, schedulerName=NAME)])


def _refused_by_extender(run: SceneRun) -> list[str]:
    """The nodes that passed every plugin but were rejected by the extender."""
    (decision, *_) = trace.events(run, SchedulingDecision, pod="default/first")
    return [
        node.node for node in decision.nodes
        if node.filters[-1].plugin == _url(run) and "said the extender" in " ".join(node.filters[-1].reasons)
    ]


def _why(run: SceneRun) -> str:
    """The message in the second Pod's condition."""
    condition = find_condition(state.stored(run, PODS, "second") or {}, "PodScheduled") or {}
    return str(condition.get("message", "")) if condition.get("status") == "False" else ""


SCENE = Scene(
    id="extender",
    title=localized("A scheduler extender"),
    text=localized(
        "An extender is a custom HTTP server that the scheduler consults when choosing a node. If it does not "
        "respond, Pods stay Pending.",
    ),
    steps=(
        Do("label the nodes", _label),
        Do("run the extender", _run_extender),
        Wait("it runs", lambda run: state.ready_pods(run, EXTENDER), aside=True),
        Do("apply the scheduler",
           lambda run: run.actions.apply(second_scheduler.documents(CONFIGURATION.format(url=_url(run))))),
        Wait("it runs", lambda run: state.ready_pods(run, NAME), 60 * SECOND, aside=True),
        START,
        Do("apply a Pod for it", lambda run: _ask(run, "first")),
        Wait("it is Ready", lambda run: state.ready_pods(run, "first")),
        Expect("on the cool node", lambda run: state.node_of(state.pods(run, "first")[0]) == _cool_node(run)),
        Expect("for the extender refused all others", lambda run: len(_refused_by_extender(run)) == len(
            state.workers(run)) - 1),
        say('The scheduler calls an extender over HTTP. This extender accepts only nodes labelled "cool".',
            focus.picture("schedulers", focus.pod("first"), f"label:{COOL}")),
        Do("delete it", lambda run: run.actions.delete("pods", "default", EXTENDER)),
        Wait("it is gone", lambda run: state.stored(run, PODS, EXTENDER) is None),
        Do("apply another Pod", lambda run: _ask(run, "second")),
        Wait("it stays Pending, with a reason", _why),
        Expect("which has the extender's address", lambda run: _url(run) in _why(run)),
        say("The extender stops responding, so the next Pod stays Pending.",
            focus.picture("schedulers", focus.pod("second"))),
        Do("run it again", _run_extender),
        Wait("the Pod is Ready", lambda run: state.ready_pods(run, "second"), 120 * SECOND),
        Wait("and so is the extender", lambda run: state.ready_pods(run, EXTENDER)),
        say('The extender is back, and the waiting Pod also goes to the node labelled "cool".',
            focus.picture("placement", "namespace:default", f"label:{COOL}")),
    ),
)
