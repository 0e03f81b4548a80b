"""A rolling update replaces the Pods step by step, within the limits of the Deployment."""

from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import controller_of, dig, find_condition
from orrery.machinery.resources import DEPLOYMENTS, REPLICASETS
from orrery.teaching.scenes import focus, manifests, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

OLD, NEW = "nginx:1.26", "nginx:1.27"
WAVE = focus.object_(DEPLOYMENTS, "wave")
_type = terminal.typed({"status": "kubectl get deployment wave -o yaml"})


def _images(run: SceneRun) -> list[str]:
    return [dig(pod, "spec", "containers", 0, "image") for pod in state.ready_pods(run, "wave")]


def _update(run: SceneRun) -> None:
    deployment = state.deployment(run, "wave") or {}
    run.notes.update(generation=deployment["metadata"]["generation"], fewest=99, most=0, lagged=False)
    run.actions.apply([manifests.deployment("wave", replicas=4, image=NEW)])


def _finished(run: SceneRun) -> bool:
    """Records at every step the fewest ready Pods, the most Pods, and whether the current state lagged behind the
    desired one."""
    notes = run.notes
    deployment = state.deployment(run, "wave") or {}
    wanted, seen = deployment["metadata"]["generation"], dig(deployment, "status", "observedGeneration", default=0)
    if wanted > notes["generation"]:
        notes["fewest"] = min(notes["fewest"], len(_images(run)))
        notes["most"] = max(notes["most"], len(state.pods(run, "wave")))
        status = deployment["status"]
        notes["lagged"] |= status.get("updatedReplicas", 0) < 4
    return (
        wanted == seen > notes["generation"] and _images(run) == [NEW] * 4
        and dig(deployment, "status", "updatedReplicas") == dig(deployment, "status", "replicas") == 4
    )


def _is_counted(run: SceneRun) -> bool:
    return bool(dig(state.deployment(run, "wave"), "status", "readyReplicas") == 4)


def _has_grown(run: SceneRun, made: int, ready: int) -> bool:
    """Whether the new image has at least this many Pods, and this many ready ones; and the status agrees."""
    _finished(run)
    new = [pod for pod in state.pods(run, "wave") if dig(pod, "spec", "containers", 0, "image") == NEW]
    is_counted = dig(state.deployment(run, "wave"), "status", "readyReplicas") == len(_images(run))
    return is_counted and len(new) >= made and _images(run).count(NEW) >= ready


def _replica_sets(run: SceneRun) -> dict[str, int]:
    """The replicas of the Deployment's ReplicaSets, by image."""
    sets = [
        found.document["spec"] for found in run.projections.objects.all_of(REPLICASETS)
        if (controller_of(found.document) or {}).get("name") == "wave"
    ]
    return {dig(spec, "template", "spec", "containers", 0, "image"): spec["replicas"] for spec in sets}


def _condition(run: SceneRun, kind: str) -> tuple[str, str]:
    found = find_condition(state.deployment(run, "wave") or {}, kind) or {}
    return str(found.get("status", "")), str(found.get("reason", ""))


SCENE = Scene(
    id="rolling-update",
    title=localized("A rolling update"),
    text=localized(
        "We change the image. The Deployment scales a new ReplicaSet up and the old one down, keeping at least three "
        "Pods ready.",
    ),
    steps=(
        Do("apply a Deployment of four",
           lambda run: run.actions.apply([manifests.deployment("wave", replicas=4, image=OLD)])),
        Wait("four are Ready", lambda run: _images(run) == [OLD] * 4 and _is_counted(run), 3 * MINUTE),
        Wait("it is Available", lambda run: _condition(run, "Available")[0] == "True"),
        START,
        say("Before the update, the Deployment has one ReplicaSet with four Pods.", focus.applications(WAVE)),
        Do("apply the new image", _update),
        Wait("the first new Pods are there", lambda run: _has_grown(run, 2, 0), 5 * MINUTE),
        say("Changing the image creates a second ReplicaSet. Its first Pods start while three old ones keep serving.",
            focus.applications(WAVE)),
        Wait("the new ReplicaSet has most Pods", lambda run: _has_grown(run, 4, 2), 5 * MINUTE),
        say("Each time a new Pod becomes ready, an old one is stopped. The new ReplicaSet grows as the old one "
            "shrinks.",
            focus.applications(WAVE)),
        Wait("all four run the new image, and the controller has seen it", _finished, 5 * MINUTE),
        Wait("the old Pods are gone", lambda run: len(state.labelled(run, "wave")) == 4 and _is_counted(run)),
        Expect("the current state lagged behind the desired one", lambda run: run.notes["lagged"]),
        Expect("never fewer than three were ready (maxUnavailable 25 %)", lambda run: run.notes["fewest"] >= 3),
        Expect("never more than five were there (maxSurge 25 %)", lambda run: run.notes["most"] <= 5),
        Expect("the old ReplicaSet is kept with 0 replicas",
               lambda run: _replica_sets(run) == {OLD: 0, NEW: 4}),
        Wait("Progressing: NewReplicaSetAvailable",
             lambda run: _condition(run, "Progressing") == ("True", "NewReplicaSetAvailable")),
        Expect("Available all along", lambda run: _condition(run, "Available")[0] == "True"),
        *_type("status"),
        say("The status shows that all four Pods run the new image. The old ReplicaSet is kept, scaled to zero.",
            focus.together(focus.applications(WAVE), focus.output(
                "status", "NewReplicaSetAvailable", only="eneration:|NewReplicaSetAvailable"))),
        Do("close the terminal", lambda run: terminal.close(run, "status")),
    ),
)
