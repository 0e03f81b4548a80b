"""A Pod with high priority replaces one with low priority."""

from typing import Any

from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig, find_condition
from orrery.machinery.resources import PODDISRUPTIONBUDGETS, PODS, PRIORITYCLASSES
from orrery.scheduler.decision import Preemption
from orrery.scheduler.events import SchedulingDecision
from orrery.teaching.scenes import api, focus, full_nodes, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

LOW, HIGH = "errand", "urgent"
VIP = "vip"
KEPT = "kept"
BUDGET = {
    "apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": KEPT, "namespace": "default"},
    "spec": {"minAvailable": 1, "selector": {"matchLabels": {"budget": KEPT}}},
}


def _kept(run: SceneRun) -> str:
    """The filler that the budget protects."""
    return f"{full_nodes.FILLER}-{state.workers(run)[0]}"


def _protect(run: SceneRun) -> None:
    api.send(run, "label", "PATCH", PODS.path("default", _kept(run)), {"metadata": {"labels": {"budget": KEPT}}},
              content_type=api.MERGE_PATCH)
    run.actions.apply([BUDGET])


def _protects(run: SceneRun) -> bool:
    status = dig(state.stored(run, PODDISRUPTIONBUDGETS, KEPT), "status", default={})
    return bool(status.get("currentHealthy") == 1 and status.get("disruptionsAllowed") == 0)


def _come(run: SceneRun) -> None:
    trace.listen(run, SchedulingDecision)
    run.actions.apply([full_nodes.pod_requesting(VIP, full_nodes.too_large_m(run), HIGH)])


def _preemption(run: SceneRun) -> Preemption | None:
    decisions = trace.events(run, SchedulingDecision, pod=f"default/{VIP}")
    return decisions[0].preemption if decisions else None


def _victim(run: SceneRun) -> dict[str, Any]:
    """The victim's current object."""
    preemption = _preemption(run)
    assert preemption is not None
    return state.stored(run, PODS, preemption.victims[0].pod.partition("/")[2]) or {}


def _is_marked(run: SceneRun) -> bool:
    victim = _victim(run)
    condition = find_condition(victim, "DisruptionTarget") or {}
    return bool(dig(victim, "metadata", "deletionTimestamp")) and condition.get("reason") == "PreemptionByScheduler"


def _nominated(run: SceneRun) -> str:
    return str(dig(state.stored(run, PODS, VIP), "status", "nominatedNodeName", default=""))


def _chose_least(run: SceneRun) -> bool:
    """Whether there is one victim, not the protected Pod, and a reason for every other node."""
    found = _preemption(run)
    if found is None or len(found.victims) != 1 or found.budget_violations:
        return False
    return found.victims[0].pod != f"default/{_kept(run)}" and all(each.why_not for each in found.candidates)


SCENE = Scene(
    id="preemption",
    title=localized("Preemption: making room for a Pod"),
    text=localized(
        "When there is no room, a high-priority Pod displaces a low-priority one. Pods with a disruption budget are "
        "spared if possible.",
    ),
    steps=(
        Do("make the classes", lambda run: run.actions.apply([
            full_nodes.priority_class(LOW, 10), full_nodes.priority_class(HIGH, 1_000_000)])),
        Wait("they are there", lambda run: all(state.stored(run, PRIORITYCLASSES, name) for name in (LOW, HIGH))),
        Do("fill the workers", lambda run: full_nodes.fill(run, LOW)),
        Wait("they are full", full_nodes.is_full, 2 * MINUTE, aside=True),
        START,
        Do("protect one", _protect),
        Wait("it is protected", _protects),
        say("Low-priority Pods take up most of each worker's CPU. A PodDisruptionBudget protects one of them.",
            focus.picture("placement", "namespace:default", "show:cpu")),
        Do("apply the urgent Pod", _come),
        Wait("the scheduler has chosen a victim", _preemption),
        Expect("one Pod goes, and not the protected one", _chose_least),
        Wait("the Pod waits for that node", _nominated),
        Expect("it is the node of the decision", lambda run: (
            (found := _preemption(run)) is not None and _nominated(run) == found.node)),
        Wait("the victim is terminating", lambda run: _is_marked(run) or not _victim(run)),
        say("There is no room for a high-priority Pod. The scheduler evicts a Pod that has no disruption budget.",
            focus.picture("placement", "namespace:default")),
        Wait("an Event says so", lambda run: (found := _preemption(run)) and state.events_about(
            run, found.victims[0].pod.partition("/")[2], "Preempted")),
        Wait("the urgent Pod is Ready", lambda run: state.ready_pods(run, VIP), 2 * MINUTE),
        Expect("on the node that it was nominated for", lambda run: (
            (found := _preemption(run)) is not None and state.node_of(state.pods(run, VIP)[0]) == found.node)),
        Expect("no other Pod was evicted",
               lambda run: len(state.ready_pods(run, full_nodes.FILLER)) == len(state.workers(run)) - 1),
        say("The evicted Pod is gone, and the high-priority Pod runs in its place.",
            focus.picture("placement", "namespace:default")),
    ),
)
