"""The reasons of Jobs and CronJobs."""

from orrery.controllers.common.reports import has_pods
from orrery.controllers.workloads import reasons
from orrery.kernel import localized
from orrery.run.words.names import cut
from orrery.run.words.reasons.parts import clock, quoted

_THE_JOB = localized("the Job")


def of_job(reason: reasons.JobReason, name: str) -> str:
    match reason:
        case reasons.Suspended() if not name:
            return localized("the Job was suspended")
        case reasons.Suspended():
            return localized("{name} is suspended, so it starts nothing until spec.suspend is false", name=name)
        case reasons.ManagedElsewhere(manager):
            return localized(
                "the Job controller leaves {name} to {manager} (spec.managedBy)", name=name, manager=cut(manager),
            )
        case reasons.JobRunning(0, _, _, 0):
            return localized("{name} starts no Pods, because its parallelism is 0", name=name)
        case reasons.JobRunning(0):
            return localized("{name} has no running Pod at this instant", name=name)
        case reasons.JobRunning(active, _, None):
            return localized("{name} waits for {active} to exit", name=name, active=has_pods(active))
        case reasons.JobRunning(active, succeeded, completions, parallelism):
            return localized(
                "{name} has {succeeded} of {completions} completions, and waits for {active} to exit "
                "(parallelism={parallelism})",
                name=name,
                succeeded=succeeded,
                completions=completions or 0,
                active=has_pods(active),
                parallelism=parallelism,
            )
        case reasons.JobBackOff(failed, limit, due_ns):
            return localized(
                "{name} waits until {time} before it tries again, because the delay doubles with each failure "
                "({failed} so far, backoffLimit={limit})",
                name=name, time=clock(due_ns), failed=failed, limit=limit,
            )
        case reasons.JobPodsEnding(terminating):
            return localized("{name} waits for {count} to finish terminating", name=name, count=has_pods(terminating))
        case reasons.JobSucceeded():
            return localized("{name} is complete, because enough of its Pods have succeeded", name=name or _THE_JOB)
        case reasons.JobFailed():
            return localized(
                "{name} has failed and starts no more Pods: {why}", name=name or _THE_JOB, why=_failure(reason),
            )
        case reasons.JobKept(ttl_s, due_ns):
            return localized(
                "a finished Job is kept for {seconds} s (ttlSecondsAfterFinished), in this case until {time}",
                seconds=ttl_s, time=clock(due_ns),
            )


def of_cron_job(reason: reasons.CronJobReason, name: str) -> str:
    match reason:
        case reasons.NextRun():
            return _next_run(reason, name)
        case reasons.NeverDue(schedule):
            return localized(
                "{name} never runs, because no date matches its schedule {schedule}",
                name=name,
                schedule=quoted(schedule),
            )
        case reasons.RunForbidden(job):
            return localized(
                "{name} did not start on time: concurrencyPolicy=Forbid allows no run while Job {job} is unfinished",
                name=name, job=cut(job),
            )
        case reasons.RunReplaced():
            return localized("the next run was due, and the CronJob has concurrencyPolicy=Replace")
        case reasons.HistoryFull(setting, limit):
            return localized("the CronJob keeps only its latest Jobs ({setting}={limit})", setting=setting, limit=limit)


def _failure(reason: reasons.JobFailed) -> str:
    if reason.why == "BackoffLimitExceeded":
        return localized("it has used up its retries (backoffLimit={limit})", limit=reason.backoff_limit)
    if reason.why == "DeadlineExceeded":
        return localized(
            "it has passed activeDeadlineSeconds={seconds}, which counts while a Pod is Pending or any container runs",
            seconds=reason.deadline_s,
        )
    return quoted(reason.message)


def _next_run(reason: reasons.NextRun, name: str) -> str:
    parts = {"name": name, "schedule": quoted(reason.schedule), "zone": reason.time_zone, "time": clock(reason.due_ns)}
    if reason.missed_deadline_s is None:
        return localized(
            "{name} waits for its schedule {schedule} ({zone}), which is next due at {time} on the run's clock",
            **parts,
        )
    return localized(
        "{name} skipped a run that it could not start within startingDeadlineSeconds={seconds}, and is next due at "
        "{time} on the run's clock",
        name=name, seconds=reason.missed_deadline_s, time=parts["time"],
    )
