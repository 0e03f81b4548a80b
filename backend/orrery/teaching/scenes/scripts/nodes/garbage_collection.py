"""The garbage collector deletes objects whose owner was deleted."""

from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig, owners_of
from orrery.machinery.resources import DEPLOYMENTS, PODS, REPLICASETS
from orrery.teaching.scenes import focus, manifests, state
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

TREE = focus.applications(focus.object_(DEPLOYMENTS, "tree"), whole=True)


def _replica_sets(run: SceneRun) -> list[str]:
    return [
        found.name for found in run.projections.objects.all_of(REPLICASETS)
        if any(owner["name"] == "tree" for owner in owners_of(found.document))
    ]


def _owned(run: SceneRun) -> bool:
    """Whether every Pod's ownerReference has its ReplicaSet's UID."""
    sets = {
        found.document["metadata"]["uid"] for found in run.projections.objects.all_of(REPLICASETS)
        if found.name in _replica_sets(run)
    }
    return all(owners_of(pod)[0]["uid"] in sets for pod in state.pods(run, "tree"))


SCENE = Scene(
    id="garbage-collection",
    title=localized("When the owner is gone"),
    text=localized(
        "When you delete a Deployment, the garbage collector follows ownerReferences and deletes its ReplicaSets and "
        "Pods too.",
    ),
    steps=(
        Do("apply a Deployment of three", lambda run: run.actions.apply([manifests.deployment("tree")])),
        Wait("three are Ready", lambda run: (
            dig(state.deployment(run, "tree"), "status", "readyReplicas") == 3), 2 * MINUTE),
        START,
        Expect("they name their owners", lambda run: len(_replica_sets(run)) == 1 and _owned(run)),
        say("The Deployment owns a ReplicaSet, and the ReplicaSet owns three Pods.", TREE),
        Do("delete the Deployment", lambda run: run.actions.delete("deployments", "default", "tree")),
        Wait("the Deployment is gone", lambda run: state.deployment(run, "tree") is None),
        say("We delete just the Deployment, which leaves its ReplicaSet without an owner.", TREE),
        Wait("the ReplicaSet is gone", lambda run: not _replica_sets(run), MINUTE),
        say("The garbage collector deletes objects whose owner is gone, starting with the ReplicaSet.", TREE),
        Wait("the Pods are gone, with their containers", lambda run: not any(
            found.name.startswith("tree-") for found in run.projections.objects.all_of(PODS)), 2 * MINUTE),
        say("That leaves the Pods without an owner, so they are deleted too. Nothing is left.", TREE),
    ),
)
