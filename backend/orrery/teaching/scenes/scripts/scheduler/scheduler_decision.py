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
    title=localized("Inside a scheduling decision", "스케줄러의 결정 들여다보기"),
    text=localized(
        "Filters rule out unsuitable nodes, and scores rank the rest. You can see the reasoning for every node.",
        "필터가 맞지 않는 노드를 빼고, 점수가 나머지의 순서를 정합니다. 노드마다 이유가 남습니다.",
    ),
    steps=(
        Do("fill a worker", _occupy),
        Do("cordon another", lambda run: _cordon(run, True)),
        Wait("the occupants are Ready", lambda run: len(state.ready_pods(run, "occupant")) == 2, 60 * SECOND),
        Wait("the cordon is stored", lambda run: dig(
            state.stored(run, NODES, state.workers(run)[CLOSED]), "spec", "unschedulable")),
        START,
        say("Two workers are already running Pods that request CPU, and one worker is cordoned.",
            "워커 둘에는 CPU를 요청한 Pod가 이미 있고, 하나는 cordon되어 있습니다.",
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
        say("A new Pod requests 2.5 CPUs. First, filters rule out the nodes that cannot run it.",
            "새 Pod가 CPU 2.5개를 요청합니다. 먼저 필터가 맞지 않는 노드를 제외합니다.",
            _until("fits")),
        Expect("resources were scored",
               lambda run: {"NodeResourcesFit", "NodeResourcesBalancedAllocation"} <= _scorers(run)),
        say("Next, plugins score the remaining nodes. Only scores that differ between nodes affect the result.",
            "다음으로 플러그인이 남은 노드에 점수를 매깁니다. 노드 간에 차이가 나는 점수가 결과를 가릅니다.",
            _until("score")),
        Expect("the sums are right", _adds_up),
        Expect("the winner has the highest total", _winner_has_most),
        say("The plugins' scores are added up. The node with the highest total wins.",
            "플러그인의 점수를 모두 더합니다. 총점이 가장 높은 노드가 선택됩니다.",
            _until("choice")),
        Wait("the Pod is bound", lambda run: state.node_of(state.pods(run, "newcomer")[0])),
        Expect("to the winner",
               lambda run: state.node_of(state.pods(run, "newcomer")[0]) == _decided(run).selected),
        Wait("by one POST of a Binding", lambda run: _asked(run, "create") == ["pods/binding"]),
        Expect("without reading anything", lambda run: not _asked(run, "get") and not _asked(run, "list")),
        Wait("it is Ready", lambda run: state.ready_pods(run, "newcomer"), 60 * SECOND),
        say("The scheduler sends a Binding to the API server. The kubelet learns of the Pod through its watch.",
            "스케줄러는 API 서버에 Binding 하나를 보냅니다. kubelet은 watch로 이를 알게 됩니다.",
            focus.overview(focus.leader("kube-scheduler"), focus.beside("newcomer", "kubelet"), focus.pod("newcomer"),
                           whole=True)),
    ),
)
