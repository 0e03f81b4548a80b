"""The revisions of a Deployment and the progress of its rollout, as `kubectl rollout history` and `status` see them."""

from orrery.controllers.workloads.deployment_plan import count, new_and_old, replicas, revision
from orrery.machinery.objects import Document, annotations_of, dig, find_condition, uid_of
from orrery.records.objects import ObjectRow, RevisionView, RolloutState, RolloutView
from orrery.run.dashboard.relatives import Ownership, relative
from orrery.terminal.kubectl.errors import Failure
from orrery.terminal.kubectl.verbs.rollout import CAUSE, progress

MOST_REVISIONS = 20


def rollout_of(deployment: Document, sets: list[tuple[ObjectRow, Document]], ownership: Ownership) -> RolloutView:
    """A rollout counts as stuck as soon as a new Pod fails or is refused. Kubernetes says so only at its deadline."""
    current, _ = new_and_old(deployment, [document for _, document in sets])
    pods = ownership.owned_by(uid_of(current)) if current else []
    awaited = next((pod for pod in pods if pod.health != "ok" and not pod.deleting), None)
    refusal = str((find_condition(deployment, "ReplicaFailure") or {}).get("message", ""))
    state, message = _progress(deployment, is_blocked=bool(refusal or (awaited and awaited.health == "failing")))
    newest = sorted(sets, key=lambda each: -revision(each[1]))[:MOST_REVISIONS]
    return RolloutView(
        state=state, message=refusal or message, wanted=replicas(deployment),
        awaited=relative(awaited) if awaited else None,
        revisions=tuple(_revision(row, document, is_current=document is current) for row, document in newest),
    )


def _progress(deployment: Document, *, is_blocked: bool) -> tuple[RolloutState, str]:
    try:
        message, is_done = progress(deployment)
    except Failure as failure:
        return "stuck", failure.text
    if dig(deployment, "spec", "paused"):
        return "paused", message
    # Pods that fail or are added after a rollout has ended do not begin another one.
    has_ended = (find_condition(deployment, "Progressing") or {}).get("reason") == "NewReplicaSetAvailable"
    return "complete" if is_done or has_ended else "stuck" if is_blocked else "progressing", message


def _revision(row: ObjectRow, replica_set: Document, *, is_current: bool) -> RevisionView:
    containers = dig(replica_set, "spec", "template", "spec", "containers", default=())
    return RevisionView(
        number=revision(replica_set), id=row.id, images=tuple(str(each.get("image", "")) for each in containers),
        cause=annotations_of(replica_set).get(CAUSE, ""), wanted=replicas(replica_set),
        ready=count(replica_set, "readyReplicas"), is_current=is_current,
    )
