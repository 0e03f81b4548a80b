"""A Pod is deleted, and the ReplicaSet controller creates a new one."""

from collections.abc import Callable

from orrery.controllers.events import Reconciled
from orrery.kernel import MINUTE, SECOND, localized
from orrery.machinery.objects import controller_of, dig
from orrery.machinery.resources import DEPLOYMENTS
from orrery.teaching.scenes import focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

PHOENIX = focus.object_(DEPLOYMENTS, "phoenix")


def _names(run: SceneRun) -> set[str]:
    return {pod["metadata"]["name"] for pod in state.ready_pods(run, "phoenix")}


def _kill(count: int) -> Callable[[SceneRun], None]:
    def act(run: SceneRun) -> None:
        trace.clear(run)
        run.notes["victims"] = sorted(_names(run))[:count]
        for name in run.notes["victims"]:
            run.actions.delete("pods", "default", name)

    return act


def _is_whole(run: SceneRun) -> bool:
    ready = dig(state.deployment(run, "phoenix"), "status", "readyReplicas")
    return len(_names(run)) == len(state.labelled(run, "phoenix")) == 3 and ready == 3


def _healed(run: SceneRun) -> bool:
    return _is_whole(run) and _names(run).isdisjoint(run.notes["victims"])


def _reconciliation(run: SceneRun) -> Reconciled | None:
    """The ReplicaSet controller's last reconciliation."""
    found = trace.events(run, Reconciled)
    return next((event for event in found if "phoenix" in event.key and event.controller == "replicaset"), None)


def _begin(run: SceneRun) -> None:
    trace.listen(run, Reconciled)
    run.actions.apply([manifests.deployment("phoenix")])


def _whole(run: SceneRun) -> bool:
    found = _reconciliation(run)
    return found is not None and bool(found.observed) and bool(found.difference) and len(found.actions) == 1


SCENE = Scene(
    id="self-healing",
    title=localized("The cluster heals itself"),
    text=localized(
        "We delete a Pod. The controller compares the desired state with the actual state and creates a replacement.",
    ),
    steps=(
        Do("apply a Deployment of three", _begin),
        Wait("three are Ready", _is_whole, 2 * MINUTE),
        Expect("several controllers worked on it",
               lambda run: len({event.controller for event in trace.events(run, Reconciled)}) >= 2),
        Expect("the Pods belong to a ReplicaSet", lambda run: all(
            (controller_of(pod) or {}).get("kind") == "ReplicaSet" for pod in state.pods(run, "phoenix"))),
        START,
        say("The Deployment specifies three Pods, and its ReplicaSet has three.", focus.applications(PHOENIX)),
        Do("delete a Pod", _kill(1)),
        Wait("the controller has acted", _reconciliation, 30 * SECOND),
        Expect("it said what it saw, what was missing, what it did", _whole),
        say("A Pod is deleted, and a watch event wakes the controller. It finds only two Pods, so it creates a third.",
            focus.picture("control-loop", "controller:replicaset", focus.pods("phoenix"))),
        Wait("three are Ready again", _healed, 2 * MINUTE),
        say("The deleted Pod does not come back. A new Pod with a different name takes its place.",
            focus.applications(PHOENIX, whole=True)),
        Do("delete all Pods", _kill(3)),
        Wait("the controller has acted again", _reconciliation, 30 * SECOND),
        Wait("three are Ready once more", _healed, 2 * MINUTE),
        say("The loop never ends: when all three Pods are deleted, three new ones replace them.",
            focus.applications(PHOENIX)),
    ),
)
