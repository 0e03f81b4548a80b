"""The links of the objects that own Pods, and of the budgets that protect them."""

from dataclasses import replace

from orrery.client.reasons import Reason
from orrery.controllers.common.reports import has_pods
from orrery.controllers.workloads import reasons
from orrery.controllers.workloads.cronjob import SCHEDULED
from orrery.kernel import SECOND, localized
from orrery.machinery.budgets import covers
from orrery.machinery.objects import (
    Object,
    annotations_of,
    dig,
    find_condition,
    is_controlled_by,
    is_deleting,
    labels_of,
    name_of,
    namespace_of,
    node_name_of,
    pod_is_active,
    pod_is_terminal,
    pod_phase,
)
from orrery.machinery.resources import HORIZONTALPODAUTOSCALERS, JOBS, PODS, REPLICASETS
from orrery.machinery.time import parse_time
from orrery.run.diagnosis.blockages import workloads as blockages
from orrery.run.diagnosis.chains.autoscalers import of_autoscaler
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.chains.link import ChainLink, diagnosed, reported, title, unknown
from orrery.run.diagnosis.chains.objects import unmanaged
from orrery.run.facts.workloads.status import statuses
from orrery.run.words.reasons import clause
from orrery.run.words.reasons.parts import quoted

_OF_DEPLOYMENT = (
    reasons.CreationRefused, reasons.RolloutPaused, reasons.RolloutHeld, reasons.OldPodsAwaited, reasons.ReplicasAwaited
)
ONLY_EVICTIONS = localized(
    "a budget limits only evictions, as in a drain, and cannot stop a rollout, a deletion or a failure",
)
_LATE_S = 10  # a run that starts so long after its time has been made up


def of_deployment(inquiry: WhyInquiry, deployment: Object) -> list[ChainLink]:
    if idle := unmanaged(inquiry, deployment):
        return idle
    namespace, report = namespace_of(deployment), inquiry.report(deployment, *_OF_DEPLOYMENT)
    sets = [each for each in inquiry.evidence.all_of(REPLICASETS, namespace) if is_controlled_by(each, deployment)]
    if report is None and (failing := [*filter(inquiry.failure, sets)]):
        text = localized("{name} waits for its ReplicaSet", name=title(deployment))
        return [ChainLink(text, leads_to=failing)]
    if report is None:
        return _satisfied(inquiry, deployment, inquiry.pods_of(*sets))
    match report.reason:
        case reasons.OldPodsAwaited(names):
            old = inquiry.pods_of(*inquiry.found(REPLICASETS, namespace, *names))
            return [reported(report, [pod for pod in old if not pod_is_terminal(pod)])]
        case reasons.RolloutHeld():
            return [_held(inquiry, deployment, report.reason, sets)]
        case reasons.ReplicasAwaited(name):
            return [reported(report, inquiry.found(REPLICASETS, namespace, name))]
        case reasons.RolloutPaused():
            return [reported(report, [each for each in sets if dig(each, "spec", "replicas")])]
    return [reported(report)]


def _held(inquiry: WhyInquiry, deployment: Object, held: reasons.RolloutHeld, sets: list[Object]) -> ChainLink:
    """Leads to the new Pods, unless no old one is heard from. The controller counts those as available at first."""
    new = [each for each in sets if name_of(each) == held.replica_set]
    old = [*filter(pod_is_active, inquiry.pods_of(*(each for each in sets if each not in new)))]
    unheard = [pod for pod in old if inquiry.silences.of_kubelet(node_name_of(pod), inquiry.at_ns)]
    text = clause(replace(held, old_available=0) if unheard else held, title(deployment))
    return ChainLink(text, held.outlook, unheard if unheard and unheard == old else new, reason=held)


def of_set(inquiry: WhyInquiry, workload: Object) -> list[ChainLink]:
    """Returns the links of a ReplicaSet, a ReplicationController, a StatefulSet or a DaemonSet."""
    if idle := unmanaged(inquiry, workload):
        return idle
    own, report = inquiry.pods_of(workload), inquiry.report(workload, Reason)
    if report is None:
        return _satisfied(inquiry, workload, own)
    match report.reason:
        case reasons.CreationRefused():
            return [reported(report)]
        case reasons.PodInTurn(pod) | reasons.PodEndAwaited(pod) | reasons.FailedPodKept(pod):
            return [reported(report, inquiry.found(PODS, namespace_of(workload), pod))]
        case reasons.NodesLeftOut(0):
            return [reported(report), *diagnosed(blockages.without_nodes(inquiry.evidence, workload))]
        case reasons.PodsAwaited(wanted, ready, available):
            suspects = _suspects(inquiry, workload, own) if ready < wanted else ()
            return [reported(report, suspects, is_implied=ready == available)]
    return [reported(report, _suspects(inquiry, workload, own))]


def _suspects(inquiry: WhyInquiry, workload: Object, own: list[Object]) -> list[Object]:
    """A DaemonSet's Pod keeps its node from getting another one until it is gone."""
    leaving = [pod for pod in own if is_deleting(pod) and workload["kind"] == "DaemonSet"]
    return [*leaving, *inquiry.suspects(filter(pod_is_active, own))]


def _satisfied(inquiry: WhyInquiry, workload: Object, own: list[Object]) -> list[ChainLink]:
    """Returns the links of a workload whose controller holds nothing back."""
    name, is_daemon = title(workload), workload["kind"] == "DaemonSet"
    wanted = dig(workload, *(("status", "desiredNumberScheduled") if is_daemon else ("spec", "replicas")), default=0)
    available = dig(workload, "status", "numberAvailable" if is_daemon else "availableReplicas", default=0)
    is_seen = dig(workload, "status", "observedGeneration") == dig(workload, "metadata", "generation")
    if not is_seen or available != wanted:
        text = localized("the controller of {name} is working on it, and has reported no obstacle", name=name)
        return [ChainLink(text, "unknown", is_implied=True)]
    if not wanted and (left := [pod for pod in own if not pod_is_terminal(pod)]):
        text = localized("{name} wants no Pods, but not all of them have ended yet", name=name)
        return [ChainLink(text, leads_to=left)]
    if wanted:
        text = localized(
            "{name} wants {wanted} and has that many available, so its controller has nothing to do",
            name=name,
            wanted=has_pods(wanted),
        )
    else:
        text = localized("{name} is scaled to 0, so it runs no Pods", name=name)
    first = ChainLink(text, "settled", _suspects(inquiry, workload, own), is_implied=True)
    if (autoscaler := autoscaler_of(inquiry, workload)) is not None and inquiry.reports(autoscaler):
        scaled = of_autoscaler(inquiry, autoscaler)
        return [first, *scaled[:-1], replace(scaled[-1], leads_to=[*scaled[-1].leads_to, *first.leads_to])]
    return [first]


def autoscaler_of(inquiry: WhyInquiry, workload: Object) -> Object | None:
    for autoscaler in inquiry.evidence.all_of(HORIZONTALPODAUTOSCALERS, namespace_of(workload)):
        target = autoscaler["spec"]["scaleTargetRef"]
        if (target["kind"], target["name"]) == (workload["kind"], name_of(workload)):
            return autoscaler
    return None


def of_job(inquiry: WhyInquiry, job: Object) -> list[ChainLink]:
    if idle := unmanaged(inquiry, job):
        return idle
    kept = inquiry.report(job, reasons.JobKept)
    report, own = next((each for each in inquiry.reports(job) if each is not kept), None), inquiry.pods_of(job)
    if report is None:
        return [unknown(job)]
    match report.reason:
        case reasons.CreationRefused():
            return [reported(report)]
        case reasons.JobSucceeded() if kept is not None:
            return [reported(report), reported(kept)]
        case reasons.JobSucceeded():
            text = localized(
                "without ttlSecondsAfterFinished, it and its Pods stay until a person or a CronJob deletes it",
            )
            return [reported(report), ChainLink(text, "settled")]
        case reasons.JobFailed() if not own:
            text = localized(
                "it has no Pods left: when a Job fails, its controller deletes those that still wait, run or "
                "restart (OnFailure), and their logs go with them",
            )
            return [reported(report), ChainLink(text, "blocked")]
        case reasons.JobRunning() if pending := [*filter(_has_never_run, own)]:
            text = localized(
                "{name} waits for a Pod to start, and a Pod that cannot start never counts against backoffLimit",
                name=title(job),
            )
            return [ChainLink(text, leads_to=pending)]
        case reasons.JobFailed() | reasons.JobBackOff():
            return [reported(report, [pod for pod in reversed(own) if pod_phase(pod) == "Failed"])]
        case reasons.JobPodsEnding() if verdict := find_condition(job, "FailureTarget"):
            text = localized(
                "{name} will be marked as failed once its Pods have ended: {message}",
                name=title(job), message=quoted(verdict.get("message", "")),
            )
            return [replace(reported(report, [*filter(is_deleting, own)]), text=text)]
        case reasons.JobPodsEnding():
            return [reported(report, [*filter(is_deleting, own)])]
    return [reported(report, _suspects(inquiry, job, own))]


def _has_never_run(pod: Object) -> bool:
    return pod_phase(pod) == "Pending" and not any(each.get("containerID") for each in statuses(pod))


def of_cron_job(inquiry: WhyInquiry, cron_job: Object) -> list[ChainLink]:
    if idle := unmanaged(inquiry, cron_job):
        return idle
    if (forbidden := inquiry.report(cron_job, reasons.RunForbidden)) is not None:
        return [reported(forbidden, inquiry.found(JOBS, namespace_of(cron_job), forbidden.reason.job))]
    jobs = [each for each in inquiry.evidence.all_of(JOBS, namespace_of(cron_job)) if is_controlled_by(each, cron_job)]
    active = len(dig(cron_job, "status", "active", default=()))
    is_piling_up = active > 1 and dig(cron_job, "spec", "concurrencyPolicy") == "Allow"
    if is_piling_up and inquiry.report(cron_job, reasons.NextRun):
        text = localized(
            "{name} has {count} unfinished Jobs, because concurrencyPolicy=Allow starts every run, and the history "
            "limits remove only finished ones",
            name=title(cron_job), count=active,
        )
        return [ChainLink(text, leads_to=jobs[::-1])]
    own = [reported(each, jobs[-1:]) for each in inquiry.reports(cron_job)]
    if own and own[-1].outlook == "settled":
        return [*own, *_made_up(jobs)]
    return own or [unknown(cron_job)]


def _made_up(jobs: list[Object]) -> list[ChainLink]:
    """Returns that the last Job was created well after its time, if it was."""
    try:
        due_ns = parse_time(annotations_of(jobs[-1])[SCHEDULED])
    except (LookupError, ValueError):  # there is no Job, or a person has made or edited it
        return []
    late_s = (parse_time(jobs[-1]["metadata"]["creationTimestamp"]) - due_ns) // SECOND
    if late_s < _LATE_S:
        return []
    text = localized(
        "its last Job started {seconds} s late: a run that was missed, as under concurrencyPolicy=Forbid or a "
        "suspension, is made up as soon as possible, unless startingDeadlineSeconds has passed",
        seconds=late_s,
    )
    return [ChainLink(text, "settled", jobs[-1:])]


def of_budget(inquiry: WhyInquiry, budget: Object) -> list[ChainLink]:
    if idle := unmanaged(inquiry, budget):
        return idle
    report = inquiry.report(budget, Reason)
    if report is None:
        return [unknown(budget)]
    if not isinstance(report.reason, reasons.BudgetCounted) or report.reason.allowed or not report.reason.pods:
        return [reported(report)]
    covered = (pod for pod in inquiry.evidence.all_of(PODS, namespace_of(budget)) if covers(budget, labels_of(pod)))
    unhealthy = inquiry.suspects(covered)[: report.reason.pods - report.reason.healthy]
    if report.reason.healthy < report.reason.needed <= report.reason.pods:
        return [reported(report), ChainLink(ONLY_EVICTIONS, "blocked", unhealthy)]
    return [replace(reported(report, unhealthy), outlook="blocked")]
