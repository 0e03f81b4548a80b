"""The reasons of Deployments, ReplicaSets, StatefulSets and DaemonSets."""

from orrery.controllers.common.reports import has_pods
from orrery.controllers.workloads import reasons
from orrery.kernel import localized
from orrery.run.words.names import cut, pod_name
from orrery.run.words.reasons.parts import clock, quoted

DELETED_FIRST: dict[reasons.DeletionRule, str] = {
    "unscheduled": localized("Pods without a node go first"),
    "not-running": localized("Pods that are not running go first"),
    "not-ready": localized("Pods that are not ready go first"),
    "cost": localized("Pods with a lower pod-deletion-cost go first"),
    "crowded": localized("Pods go first from the nodes that have the most of them"),
    "newer": localized("newer Pods go first"),
    "restarts": localized("Pods with more restarts go first"),
    "chance": localized("among Pods of a similar age the choice is random"),
}


def of_workload(reason: reasons.WorkloadReason, name: str) -> str:
    match reason:
        case reasons.PodsAwaited(wanted, ready, available, min_ready_s) if min_ready_s and ready > available:
            return localized(
                "{name} has {available} of {wanted} Pods available, because a Pod counts only after it has been ready "
                "for {seconds} s (minReadySeconds)",
                name=name, available=available, wanted=wanted, seconds=min_ready_s,
            )
        case reasons.PodsAwaited(wanted, ready):
            return localized("{name} has {ready} of {wanted} Pods ready", name=name, ready=ready, wanted=wanted)
        case reasons.CreationRefused(child, message):
            return localized(
                "the API server refused the last attempt to create a {child} for {name}: {message}",
                name=name, child=child, message=quoted(message),
            )
        case reasons.TooFewPods(wanted, found) | reasons.TooManyPods(wanted, found, ""):
            return localized("the controller wanted {wanted} and found {found}", wanted=has_pods(wanted), found=found)
        case reasons.TooManyPods(wanted, found, rule):
            return localized(
                "the controller wanted {wanted} and found {found}, and {rule}",
                wanted=has_pods(wanted), found=found, rule=DELETED_FIRST[rule],
            )
        case reasons.TemplateChanged():
            return localized("the Pod template had changed")
        case reasons.UpdateHeld(outdated, setting, most):
            return localized(
                "{name} still has {old} to update, but {setting}={most} lets it go on only when its other Pods are "
                "available",
                name=name, old=has_pods(outdated), setting=setting, most=most,
            )
        case reasons.UpdateOnDelete(outdated):
            return localized(
                "{name} keeps {old} on the old template, because the update strategy OnDelete replaces a Pod only "
                "when somebody deletes it",
                name=name, old=has_pods(outdated),
            )


def of_deployment(reason: reasons.DeploymentReason, name: str) -> str:
    match reason:
        case reasons.ScaledFirst(wanted):
            return localized(
                "the replicas changed to {wanted} too, and the controller scales the existing ReplicaSets before it "
                "rolls out a new template",
                wanted=wanted,
            )
        case reasons.RolloutStep(surge, unavailable):
            return localized(
                "a rolling update takes steps within maxSurge={surge} and maxUnavailable={unavailable}",
                surge=surge, unavailable=unavailable,
            )
        case reasons.RolloutPaused(0):
            return localized(
                "{name} is paused, so a change of its template starts no rollout until it is resumed", name=name,
            )
        case reasons.RolloutPaused(outdated):
            return localized(
                "{name} is paused, so it keeps {old} on an old template until it is resumed",
                name=name, old=has_pods(outdated),
            )
        case reasons.RolloutHeld():
            return _held(reason, name)
        case reasons.OldPodsAwaited():
            return localized(
                "{name} starts no new Pod until every old one has ended, because its strategy is Recreate", name=name,
            )
        case reasons.ReplicasAwaited(_, wanted, available):
            return localized(
                "{name} has {available} of {wanted} replicas available", name=name, available=available, wanted=wanted,
            )


def _held(reason: reasons.RolloutHeld, name: str) -> str:
    kept = (
        localized("keeps {old} of the old version serving")
        if reason.old_available
        else localized("keeps {old} of the old version")
    ).filled({"old": has_pods(reason.old_available or reason.old)})
    held = localized(
        "the rollout of {name} is held back by maxUnavailable={most}, which {kept} until more new Pods are available "
        "({available} of {new} so far)",
        name=name, most=reason.max_unavailable, kept=kept, available=reason.new_available, new=reason.new,
    )
    if not reason.is_overdue:
        return held
    return localized("{held}, and passing the progress deadline has not rolled it back", held=held)


def _why_left_out(reason: reasons.NodesLeftOut) -> str:
    taints = [
        localized("the taint {taint} on {node}", taint=cut(taint), node=node)
        for taint, node in reason.taints
    ]
    if len(taints) > 1:
        taints = [localized("{first} or {last}", first=taints[:-1], last=taints[-1])]
    repelled = localized("it does not tolerate {taints}", taints=taints)
    unmatched = localized("its node selector or affinity does not match {node}", node=reason.unmatched)
    if taints and reason.unmatched:
        return localized("{first}, and {second}", first=repelled, second=unmatched)
    return repelled if taints else unmatched


def of_set(reason: reasons.SetReason, name: str) -> str:
    match reason:
        case reasons.PodInTurn(pod, False):
            return localized(
                "{name} handles its Pods in order (OrderedReady), and does nothing else until {pod} is available",
                name=name, pod=cut(pod),
            )
        case reasons.PodInTurn(pod):
            return localized(
                "{name} waits for {pod} to be available before it replaces any Pod (OrderedReady), so that Pod gets "
                "the current template only if you delete it or it recovers",
                name=name, pod=cut(pod),
            )
        case reasons.PodEndAwaited(pod):
            return localized(
                "{name} waits until {pod} is gone, because it never runs two Pods with the same identity",
                name=name, pod=cut(pod),
            )
        case reasons.UpdatePartitioned(partition, outdated):
            return localized(
                "{name} keeps {old} on the old template, because partition={partition} updates only the Pods from "
                "that ordinal on",
                name=name, old=has_pods(outdated), partition=partition,
            )
        case reasons.NodesLeftOut(covered, left_out):
            return localized(
                "{name} has a Pod on only {covered} of {nodes} nodes: {why}",
                name=name, covered=covered, nodes=covered + left_out, why=_why_left_out(reason),
            )
        case reasons.FailedPodKept(pod, due_ns):
            return localized(
                "{name} delays the replacement of {pod} until {time}, because its Pods keep failing on that node",
                name=name, pod=pod_name(pod), time=clock(due_ns),
            )
