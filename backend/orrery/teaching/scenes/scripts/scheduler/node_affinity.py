"""Node affinity: required terms filter nodes, preferred ones add to the score."""

from orrery.kernel import localized
from orrery.scheduler.events import SchedulingDecision
from orrery.teaching.scenes import focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

ZONE = "topology.kubernetes.io/zone"
HOST = "kubernetes.io/hostname"


def _term(key: str, value: str) -> dict[str, object]:
    return {"matchExpressions": [{"key": key, "operator": "In", "values": [value]}]}


def _choose(run: SceneRun) -> None:
    """Requires the last worker's zone, prefers the last worker."""
    last = state.workers(run)[-1]
    run.notes.update(last=last, zone=state.zone_of(run, last))
    affinity = {"nodeAffinity": {
        "requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [_term(ZONE, run.notes["zone"])]},
        "preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100, "preference": _term(HOST, last)}],
    }}
    trace.listen(run, SchedulingDecision)
    run.actions.apply([manifests.pod("choosy", affinity=affinity)])


def _node(run: SceneRun) -> str:
    """The Pod's node; empty if it has none."""
    return "".join(state.node_of(pod) for pod in state.pods(run, "choosy"))


def _others_refused(run: SceneRun) -> bool:
    """Whether NodeAffinity rejected exactly the workers of other zones."""
    decision = trace.events(run, SchedulingDecision, pod="default/choosy")[0]
    return all(
        (node.total is None) == (state.zone_of(run, node.node) != run.notes["zone"])
        and (node.total is not None or node.filters[-1].plugin == "NodeAffinity")
        for node in decision.nodes if node.node in state.workers(run)
    )


def _preferred_scored(run: SceneRun) -> bool:
    decision = trace.events(run, SchedulingDecision, pod="default/choosy")[0]
    given = {node.node: s.normalized for node in decision.nodes for s in node.scores if s.plugin == "NodeAffinity"}
    return given[run.notes["last"]] == 100 and all(
        score == 0 for node, score in given.items() if node != run.notes["last"]
    )


SCENE = Scene(
    id="node-affinity",
    title=localized("Node affinity"),
    text=localized("A required rule filters out the nodes in other zones. A preferred rule raises a node's score."),
    steps=(
        START,
        Do("apply a Pod with node affinity", _choose),
        Wait("it is placed", lambda run: _node(run)),
        Expect("nodes of other zones were filtered out", _others_refused),
        say("A required rule acts as a filter: nodes in the other zone are excluded.",
            focus.picture("placement", focus.pod("choosy"), "show:filters")),
        Expect("the preferred node got the points", _preferred_scored),
        say("A preferred rule affects the score: the matching node gets extra points and wins.",
            focus.picture("decision", focus.pod("choosy"), "step:choice")),
        Expect("it is on the preferred node", lambda run: _node(run) == run.notes["last"]),
        Wait("it is Ready", lambda run: state.ready_pods(run, "choosy")),
        say("The Pod runs in the required zone, on its preferred node.",
            focus.picture("placement", focus.pod("choosy"))),
    ),
)
