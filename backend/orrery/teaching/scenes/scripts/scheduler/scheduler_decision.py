"""A scheduling decision in detail: the filters, the scores and the chosen node."""

from orrery.apiserver import RequestAudited
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import NODES
from orrery.scheduler.events import SchedulingDecision
from orrery.scheduler.node_verdict import NodeVerdict
from orrery.teaching.scenes import api, focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Show, Wait, say

BIG = {"resources": {"requests": {"cpu": "2", "memory": "1Gi"}}}
SIZED = {"resources": {"requests": {"cpu": "2500m", "memory": "1Gi"}}}
SMALL = {"resources": {"requests": {"cpu": "1", "memory": "3Gi"}}}
FULL, CLOSED, USED = 0, 1, 2  # the full worker, the cordoned one, and one that still has room


def _cordon(run: SceneRun, closed: bool) -> None:
    node = state.workers(run)[CLOSED]
    api.send(run, "cordon", "PATCH", NODES.path("", node), {"spec": {"unschedulable": closed}},
              content_type=api.MERGE_PATCH)


def _occupy(run: SceneRun) -> None:
    """Applies a Pod that leaves too few resources on one worker, and a smaller one that lowers another's score."""
    run.actions.apply([
        manifests.pod("large", app="occupant", container=BIG, nodeName=state.workers(run)[FULL]),
        manifests.pod("small", app="occupant", container=SMALL, nodeName=state.workers(run)[USED]),
    ])


def _ask(run: SceneRun) -> None:
    trace.listen(run, SchedulingDecision, RequestAudited)
    run.actions.apply([manifests.pod("newcomer", container=SIZED)])


def _decision(run: SceneRun) -> SchedulingDecision | None:
    return next(iter(trace.events(run, SchedulingDecision, pod="default/newcomer")), None)


def _decided(run: SceneRun) -> SchedulingDecision:
    decision = _decision(run)
    assert decision is not None
    return decision


def _verdict(run: SceneRun, worker: int) -> NodeVerdict:
    name = state.workers(run)[worker]
    return next(node for node in _decided(run).nodes if node.node == name)


def _refusal(run: SceneRun, worker: int) -> tuple[str, str]:
    """The plugin that refused a node, and why."""
    last = _verdict(run, worker).filters[-1]
    return last.plugin, " ".join(last.reasons)


def _control_planes_refuse(run: SceneRun) -> bool:
    """Whether control planes reject the Pod by their taint, if they are Nodes."""
    control_planes = {*run.cluster.config.node_names} - {*state.workers(run)}
    last = [node.filters[-1] for node in _decided(run).nodes if node.node in control_planes]
    return all(verdict.plugin == "TaintToleration" and verdict.reasons for verdict in last)


def _winner_has_most(run: SceneRun) -> bool:
    decision = _decided(run)
    totals = {node.node: node.total for node in decision.nodes if node.total is not None}
    return decision.selected in totals and totals[decision.selected] == max(totals.values())


def _adds_up(run: SceneRun) -> bool:
    nodes = _decided(run).nodes
    return all(
        score.weighted == score.normalized * score.weight for node in nodes for score in node.scores
    ) and all(
        node.total == sum(score.weighted for score in node.scores) for node in nodes if node.total is not None
    )


def _scorers(run: SceneRun) -> set[str]:
    return {score.plugin for node in _decided(run).nodes for score in node.scores}


def _asked(run: SceneRun, verb: str) -> list[str]:
    """The scheduler's requests to the API server, without heartbeats."""
    return [
        f"{event.resource}/{event.subresource}" for event in trace.events(run, RequestAudited, verb=verb, quiet=False)
        if event.user == "system:kube-scheduler" and event.resource in ("nodes", "pods")
    ]


def _until(moment: str) -> Show:
    """The decision on the Overview, up to one of its moments."""
    marks = (focus.leader("kube-scheduler"), focus.workers, focus.pod("newcomer"), f"until:{moment}")
    return focus.overview(*marks, whole=True)


SCENE = Scene(
    id="scheduler-decision",
    title=localized("Inside a scheduling decision"),
    text=localized(
        "Filters rule out unsuitable nodes, and scores rank the rest. You can see the reasoning for every node.",
    ),
    steps=(
        Do("fill a worker", _occupy),
        Do("cordon another", lambda run: _cordon(run, True)),
        Wait("the occupants are Ready", lambda run: len(state.ready_pods(run, "occupant")) == 2, 60 * SECOND),
        Wait("the cordon is stored", lambda run: dig(
            state.stored(run, NODES, state.workers(run)[CLOSED]), "spec", "unschedulable")),
        START,
        say("Two workers are already running Pods that request CPU, and one worker is cordoned.",
            focus.picture("placement", focus.pods("occupant"), "show:cpu")),
        Do("apply the Pod", _ask),
        Wait("the scheduler decides", _decision),
        Expect("every node was checked",
               lambda run: {node.node for node in _decided(run).nodes} == {*run.cluster.config.node_names}),
        Expect("control planes take no Pods of others", _control_planes_refuse),
        Expect("the full node: Insufficient cpu",
               lambda run: _refusal(run, FULL) == ("NodeResourcesFit", "Insufficient cpu")),
        Expect("the cordoned node: unschedulable", lambda run: _refusal(run, CLOSED) == (
            "NodeUnschedulable", "node(s) were unschedulable")),
        say("A new Pod requests 2.5 CPUs. First, filters rule out the nodes that cannot run it.", _until("fits")),
        Expect("resources were scored",
               lambda run: {"NodeResourcesFit", "NodeResourcesBalancedAllocation"} <= _scorers(run)),
        say("Next, plugins score the remaining nodes. Only scores that differ between nodes affect the result.",
            _until("score")),
        Expect("the sums are right", _adds_up),
        Expect("the winner has the highest total", _winner_has_most),
        say("The plugins' scores are added up. The node with the highest total wins.", _until("choice")),
        Wait("the Pod is bound", lambda run: state.node_of(state.pods(run, "newcomer")[0])),
        Expect("to the winner",
               lambda run: state.node_of(state.pods(run, "newcomer")[0]) == _decided(run).selected),
        Wait("by one POST of a Binding", lambda run: _asked(run, "create") == ["pods/binding"]),
        Expect("without reading anything", lambda run: not _asked(run, "get") and not _asked(run, "list")),
        Wait("it is Ready", lambda run: state.ready_pods(run, "newcomer"), 60 * SECOND),
        say("The scheduler sends a Binding to the API server. The kubelet learns of the Pod through its watch.",
            focus.overview(focus.leader("kube-scheduler"), focus.beside("newcomer", "kubelet"), focus.pod("newcomer"),
                           whole=True)),
    ),
)
