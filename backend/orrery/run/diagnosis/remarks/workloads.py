"""Why a workload that has all that it wants does not do what people expect."""

from collections.abc import Iterator

from orrery.kernel import localized
from orrery.machinery.objects import Object, controller_of, dig, pod_phase, uid_of
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.chains.link import title
from orrery.run.diagnosis.chains.workloads import ONLY_EVICTIONS, autoscaler_of


def on_workload(inquiry: WhyInquiry, workload: Object) -> Iterator[str]:
    if dig(workload, "spec", "paused"):
        yield localized("scaling still works while it is paused, and the new Pods get the old template")
    if inquiry.reports(workload):
        return
    failed = (pod for pod in inquiry.pods if pod_phase(pod) == "Failed")
    for pod in (each for each in failed if uid_of(inquiry.top_owner(each)) == uid_of(workload)):
        yield localized(
            "{name} has failed or was evicted, so it no longer counts, but it stays listed until somebody deletes it",
            name=title(pod),
        )
    if autoscaler_of(inquiry, workload) is not None:
        yield localized("the autoscaler overwrites any number of replicas that you set or apply")
    yield localized(
        "only a change of its Pod template starts a rollout, so a changed ConfigMap or a new image under the same tag "
        "does not",
    )


def on_replica_set(inquiry: WhyInquiry, replica_set: Object) -> Iterator[str]:
    if (controller_of(replica_set) or {}).get("kind") == "Deployment":
        yield localized("its Deployment sets that number, and keeps old ReplicaSets for rollbacks")
    yield localized("it only counts Pods, so a changed template applies to new ones only")


def on_budget(inquiry: WhyInquiry, budget: Object) -> Iterator[str]:
    if dig(budget, "status", "expectedPods"):
        yield ONLY_EVICTIONS


def on_cron_job(inquiry: WhyInquiry, cron_job: Object) -> Iterator[str]:
    if dig(cron_job, "status", "lastScheduleTime"):
        yield localized(
            "it keeps only its latest finished Jobs with their Pods (successfulJobsHistoryLimit={succeeded}, "
            "failedJobsHistoryLimit={failed})",
            succeeded=dig(cron_job, "spec", "successfulJobsHistoryLimit", default=3),
            failed=dig(cron_job, "spec", "failedJobsHistoryLimit", default=1),
        )
    elif not dig(cron_job, "spec", "suspend"):
        yield localized(
            "creating it starts no Job, and the fields of a schedule are minute, hour, day, month and day of the week",
        )
