"""Pod affinity and anti-affinity."""

from typing import Any

from orrery.kernel import localized
from orrery.machinery.objects import labels_of
from orrery.machinery.resources import NODES, PODS
from orrery.scheduler.events import SchedulingDecision
from orrery.teaching.scenes import focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

ZONE = "topology.kubernetes.io/zone"
HOST = "kubernetes.io/hostname"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


def _to(app: str, key: str) -> dict[str, Any]:
    return {REQUIRED: [{"labelSelector": {"matchLabels": {"app": app}}, "topologyKey": key}]}


def _near(run: SceneRun) -> None:
    trace.listen(run, SchedulingDecision)
    run.actions.apply([manifests.pod("client", affinity={"podAffinity": _to("cache", ZONE)})])


def _zone(run: SceneRun, name: str) -> str:
    node = next((state.node_of(pod) for pod in state.pods(run, name)), "")
    return labels_of(state.stored(run, NODES, node) or {}).get(ZONE, "") if node else ""


def _loners(run: SceneRun) -> list[str]:
    """Applies one Pod more than there are workers."""
    return [f"loner-{number}" for number in range(len(state.workers(run)) + 1)]


def _apart(run: SceneRun) -> None:
    run.actions.apply([
        manifests.pod(name, app="loner", affinity={"podAntiAffinity": _to("loner", HOST)}) for name in _loners(run)
    ])


def _places(run: SceneRun) -> list[str]:
    return [node for pod in state.pods(run, "loner") if (node := state.node_of(pod))]


def _one_each(run: SceneRun) -> bool:
    return sorted(_places(run)) == sorted(state.workers(run))


def _all_are_ready(run: SceneRun) -> bool:
    return len(state.ready_pods(run, "loner")) == len(state.workers(run))


def _refused(run: SceneRun, name: str = "loner-") -> str:
    """Why a Pod of that name found no node."""
    return next((
        event.message for event in reversed(trace.events(run, SchedulingDecision))
        if event.selected is None and event.pod.startswith(f"default/{name}")
    ), "")


def _newcomer(run: SceneRun) -> None:
    """Applies a Pod with the same label, but without affinity."""
    run.actions.apply([manifests.pod("newcomer", app="loner")])


def _one_goes(run: SceneRun) -> None:
    gone = next(pod["metadata"]["name"] for pod in state.pods(run, "loner") if state.node_of(pod))
    run.actions.delete("pods", "default", gone)
    run.notes["gone"] = gone


_LONERS = focus.picture("placement", focus.pods("loner"))

SCENE = Scene(
    id="pod-affinity",
    title=localized("Keeping Pods together or apart"),
    text=localized(
        "Affinity keeps Pods together, and anti-affinity keeps them apart. Anti-affinity can even block a new Pod "
        "that has no rules of its own.",
    ),
    steps=(
        Do("run a cache", lambda run: run.actions.apply([manifests.pod("cache")])),
        Wait("it is Ready", lambda run: state.ready_pods(run, "cache")),
        START,
        Do("apply a Pod that wants to be near", _near),
        Wait("it has a node", lambda run: _zone(run, "client")),
        Expect("it is in the same zone", lambda run: _zone(run, "client") == _zone(run, "cache")),
        say("Affinity: the client must be near the cache, so only nodes in the cache's zone qualify.",
            focus.picture("placement", focus.pod("client"), focus.pod("cache"), "show:filters")),
        Do("apply Pods that want to be apart", _apart),
        Wait("each worker has one", _one_each),
        Wait("they are Ready", _all_are_ready),
        Wait("one is left over", _refused),
        Expect("anti-affinity kept it off",
               lambda run: "didn't match pod anti-affinity rules" in _refused(run)),
        say("Anti-affinity: these Pods avoid each other. Each node takes one Pod, so the last Pod has to wait.",
            _LONERS),
        Do("delete one", _one_goes),
        Wait("each worker has one again", lambda run: _one_each(run) and len(state.pods(run, "loner")) == len(
            state.workers(run)) and not state.stored(run, PODS, run.notes["gone"])),
        Wait("they are Ready", _all_are_ready),
        say("One Pod is deleted, and the waiting Pod takes its place.", _LONERS),
        Do("apply a Pod without a rule", _newcomer),
        Wait("it is refused", lambda run: _refused(run, "newcomer")),
        Expect("it has no rule itself", lambda run: "affinity" not in (
            state.stored(run, PODS, "newcomer") or {})["spec"]),
        Expect("the rules of those that run keep it out", lambda run: (
            f"{len(state.workers(run))} node(s) didn't satisfy existing pods anti-affinity rules"
            in _refused(run, "newcomer"))),
        say("The new Pod has no rules of its own. It is blocked by other Pods' rules, which match its label.", _LONERS),
    ),
)
