"""Topology spread constraints keep the number of Pods in each zone similar."""

from typing import Any

from orrery.kernel import localized
from orrery.machinery.resources import NODES
from orrery.scheduler.events import SchedulingDecision
from orrery.teaching.scenes import api, focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

ZONE = "topology.kubernetes.io/zone"
NAMES = ("even-1", "even-2", "even-3", "even-4")
LATE = "even-5"


def _even(name: str) -> dict[str, Any]:
    rule = {
        "maxSkew": 1, "topologyKey": ZONE, "whenUnsatisfiable": "DoNotSchedule",
        "labelSelector": {"matchLabels": {"app": "even"}},
    }
    return manifests.pod(name, app="even", topologySpreadConstraints=[rule])


def _begin(run: SceneRun) -> None:
    trace.listen(run, SchedulingDecision)
    run.actions.apply([_even(name) for name in NAMES])


def _counts(run: SceneRun) -> dict[str, int]:
    """The number of Pods in each zone."""
    counts = {state.zone_of(run, node): 0 for node in state.workers(run)}
    for pod in state.pods(run, "even"):
        if state.node_of(pod):
            counts[state.zone_of(run, state.node_of(pod))] += 1
    return counts


def _close_a_zone(run: SceneRun) -> None:
    """Cordons every worker of the first zone, and deletes one of its Pods."""
    zone = state.zone_of(run, state.workers(run)[0])
    run.notes["closed"] = [node for node in state.workers(run) if state.zone_of(run, node) == zone]
    for node in run.notes["closed"]:
        api.send(run, f"close {node}", "PATCH", NODES.path("", node), {"spec": {"unschedulable": True}},
                  content_type=api.MERGE_PATCH)
    leaving = next(pod for pod in state.pods(run, "even") if state.node_of(pod) in run.notes["closed"])
    run.actions.delete("pods", "default", leaving["metadata"]["name"])


def _is_closed(run: SceneRun) -> bool:
    nodes = [state.stored(run, NODES, node) or {} for node in run.notes["closed"]]
    is_cordoned = all((node.get("spec") or {}).get("unschedulable") for node in nodes)
    return is_cordoned and len(state.labelled(run, "even")) == 3


def _open(run: SceneRun) -> None:
    for node in run.notes["closed"]:
        api.send(run, f"open {node}", "PATCH", NODES.path("", node), {"spec": {"unschedulable": None}},
                  content_type=api.MERGE_PATCH)


def _why(run: SceneRun) -> str:
    decisions = trace.events(run, SchedulingDecision, pod=f"default/{LATE}")
    return decisions[-1].message if decisions and decisions[-1].selected is None else ""


_ZONES = focus.picture("placement", focus.pods("even"))

SCENE = Scene(
    id="topology-spread",
    title=localized("Spreading Pods evenly"),
    text=localized(
        "Pod counts must not differ between zones by more than maxSkew. A Pod that would break this rule has to wait.",
    ),
    steps=(
        START,
        Do("apply four Pods", _begin),
        Wait("all are Ready", lambda run: len(state.ready_pods(run, "even")) == len(NAMES)),
        Expect("the zones have as many each", lambda run: len({*_counts(run).values()}) == 1),
        say("With maxSkew: 1, zones can differ by at most one Pod. Four Pods are split evenly, two per zone.", _ZONES),
        Do("close a zone", _close_a_zone),
        Wait("it is closed", _is_closed),
        Do("apply a fifth Pod", lambda run: run.actions.apply([_even(LATE)])),
        Wait("it finds no node", _why),
        Expect("the spread forbids the open zone",
               lambda run: "didn't match pod topology spread constraints" in _why(run)),
        say("One zone is cordoned and loses a Pod. The other zone is at the maxSkew limit, so a new Pod must wait.",
            _ZONES),
        Do("open the zone", _open),
        Wait("the zones have as many each again",
             lambda run: len(state.ready_pods(run, "even")) == 4 and len({*_counts(run).values()}) == 1),
        say("The nodes are uncordoned, and the waiting Pod goes to the zone with fewer Pods.", _ZONES),
    ),
)
