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
    title=localized("When the owner is gone", "소유자가 사라지면"),
    text=localized(
        "When you delete a Deployment, the garbage collector follows ownerReferences and deletes its ReplicaSets and "
        "Pods too.",
        "Deployment를 지우면 ReplicaSet이, 이어 Pod가 지워집니다. 가비지 컬렉터가 ownerReferences를 따라갑니다.",
    ),
    steps=(
        Do("apply a Deployment of three", lambda run: run.actions.apply([manifests.deployment("tree")])),
        Wait("three are Ready", lambda run: (
            dig(state.deployment(run, "tree"), "status", "readyReplicas") == 3), 2 * MINUTE),
        START,
        Expect("they name their owners", lambda run: len(_replica_sets(run)) == 1 and _owned(run)),
        say("The Deployment owns a ReplicaSet, and the ReplicaSet owns three Pods.",
            "Deployment는 ReplicaSet을, ReplicaSet은 Pod 셋을 소유합니다.", TREE),
        Do("delete the Deployment", lambda run: run.actions.delete("deployments", "default", "tree")),
        Wait("the Deployment is gone", lambda run: state.deployment(run, "tree") is None),
        say("We delete just the Deployment, which leaves its ReplicaSet without an owner.",
            "Deployment만 삭제합니다. ReplicaSet은 소유자가 없는 상태가 됩니다.", TREE),
        Wait("the ReplicaSet is gone", lambda run: not _replica_sets(run), MINUTE),
        say("The garbage collector deletes objects whose owner is gone, starting with the ReplicaSet.",
            "가비지 컬렉터는 소유자가 없어진 오브젝트를 삭제합니다. 먼저 ReplicaSet입니다.", TREE),
        Wait("the Pods are gone, with their containers", lambda run: not any(
            found.name.startswith("tree-") for found in run.projections.objects.all_of(PODS)), 2 * MINUTE),
        say("That leaves the Pods without an owner, so they are deleted too. Nothing is left.",
            "그러면 Pod도 소유자가 없어져 삭제됩니다. 아무것도 남지 않습니다.", TREE),
    ),
)
