"""Taints keep Pods away from nodes, unless they have a toleration."""

from orrery.kernel import localized
from orrery.machinery.objects import dig, find_condition
from orrery.machinery.resources import NODES, PODS
from orrery.scheduler.events import SchedulingDecision
from orrery.teaching.scenes import api, focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

TAINT = {"key": "hardware", "value": "gpu", "effect": "NoSchedule"}
TOLERATION = {"key": "hardware", "operator": "Equal", "value": "gpu", "effect": "NoSchedule"}


def _taints(run: SceneRun, node: str) -> list[dict[str, str]]:
    found: list[dict[str, str]] = dig(state.stored(run, NODES, node), "spec", "taints", default=[])
    return found


def _taint_all(run: SceneRun, tainted: bool) -> None:
    """Puts the taint on every node, or takes it off; other taints stay."""
    for node in state.workers(run):
        others = [taint for taint in _taints(run, node) if taint != TAINT]
        api.send(run, f"taint {node}", "PATCH", NODES.path("", node),
                  {"spec": {"taints": [*others, TAINT] if tainted else others or None}}, content_type=api.MERGE_PATCH)


def _are_tainted(run: SceneRun, tainted: bool) -> bool:
    return all((TAINT in _taints(run, node)) == tainted for node in state.workers(run))


def _why(run: SceneRun) -> str:
    """The message in the unschedulable Pod's condition."""
    pod = state.stored(run, PODS, "plain")
    condition = find_condition(pod or {}, "PodScheduled") or {}
    return str(condition.get("message", "")) if condition.get("status") == "False" else ""


def _refused_by_taints(run: SceneRun) -> bool:
    decision = trace.events(run, SchedulingDecision, pod="default/plain")[0]
    return decision.selected is None and all(node.filters[-1].plugin == "TaintToleration" for node in decision.nodes)


SCENE = Scene(
    id="taints",
    title=localized("Taints and tolerations"),
    text=localized(
        "When every worker is tainted, an ordinary Pod has nowhere to go. Only Pods that tolerate the taint can be "
        "scheduled.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, SchedulingDecision)),
        START,
        Do("taint all nodes", lambda run: _taint_all(run, True)),
        Wait("they are tainted", lambda run: _are_tainted(run, True)),
        Do("apply an ordinary Pod", lambda run: run.actions.apply([manifests.pod("plain")])),
        Wait("it is refused, with a reason", _why),
        Expect("the reason names the taint", lambda run: "untolerated taint" in _why(run)),
        Expect("every node was refused by TaintToleration", _refused_by_taints),
        Wait("an Event says so", lambda run: state.events_about(run, "plain", "FailedScheduling")),
        say("Every worker has a taint, so an ordinary Pod cannot be scheduled on any of them.",
            focus.picture("placement", focus.pod("plain"))),
        Do("apply a tolerant Pod",
           lambda run: run.actions.apply([manifests.pod("tolerant", tolerations=[TOLERATION])])),
        Wait("it is Ready", lambda run: state.ready_pods(run, "tolerant")),
        Expect("the ordinary one still waits", lambda run: not state.node_of(state.pods(run, "plain")[0])),
        say("A Pod that tolerates the taint runs on a tainted node. The ordinary Pod is still waiting.",
            focus.picture("placement", focus.pod("plain"), focus.pod("tolerant"))),
        Do("remove the taints", lambda run: _taint_all(run, False)),
        Wait("they are gone", lambda run: _are_tainted(run, False)),
        Wait("the ordinary Pod is Ready", lambda run: state.ready_pods(run, "plain")),
        say("The taints are removed, and the waiting Pod is scheduled.",
            focus.picture("placement", focus.pod("plain"), focus.pod("tolerant"))),
    ),
)
