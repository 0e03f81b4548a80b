"""A Pod is deleted, and the ReplicaSet controller creates a new one."""

from orrery.controllers.events import Reconciled
from orrery.kernel import MINUTE, SECOND, localized
from orrery.machinery.objects import controller_of
from orrery.scenes import focus, manifests, state, trace
from orrery.scenes.scene import Do, Expect, Scene, SceneRun, Wait, say


def _names(run: SceneRun) -> set[str]:
    return {pod["metadata"]["name"] for pod in state.ready_pods(run, "phoenix")}


def _kill(run: SceneRun) -> None:
    trace.clear(run)
    run.notes["before"] = _names(run)
    run.notes["victim"] = min(run.notes["before"])
    run.actions.delete("pods", "default", run.notes["victim"])


def _healed(run: SceneRun) -> bool:
    names = _names(run)
    return len(names) == 3 and run.notes["victim"] not in names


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
    title=localized("The cluster heals itself", "스스로 복구하는 클러스터"),
    text=localized(
        "We delete a Pod. The controller compares the desired with the actual state, and creates what is missing.",
        "Pod를 지우면 컨트롤러가 원하는 수와 실제 수를 비교하고, 모자라는 만큼 다시 만듭니다.",
    ),
    steps=(
        Do("apply a Deployment of three", _begin),
        Wait("three are Ready", lambda run: len(_names(run)) == 3, 2 * MINUTE),
        Expect("several controllers worked on it",
               lambda run: len({event.controller for event in trace.events(run, Reconciled)}) >= 2),
        Expect("the Pods belong to a ReplicaSet", lambda run: all(
            (controller_of(pod) or {}).get("kind") == "ReplicaSet" for pod in state.pods(run, "phoenix"))),
        say("We delete one Pod. A watch event tells the controller.",
            "Pod 하나를 지웁니다. watch가 컨트롤러에 알립니다.",
            focus.stage(focus.pods("phoenix"))),
        Do("delete a Pod", _kill),
        Wait("the controller has acted", _reconciliation, 30 * SECOND),
        say("There are two Pods and three are needed, so the controller creates one.",
            "있는 Pod는 둘, 원하는 Pod는 셋입니다. 그래서 컨트롤러가 하나를 만듭니다.",
            focus.inside(focus.leader("kube-controller-manager"))),
        Expect("it said what it saw, what was missing, what it did", _whole),
        Wait("three are Ready again", _healed, 2 * MINUTE),
        say("This loop never ends. We delete another Pod, and it creates another.",
            "이 루프는 끝나지 않습니다. 또 지우면 또 만듭니다.",
            focus.stage(focus.pods("phoenix"))),
        Do("delete another Pod", _kill),
        Wait("the controller has acted again", _reconciliation, 30 * SECOND),
        Wait("three are Ready once more", _healed, 2 * MINUTE),
    ),
)
