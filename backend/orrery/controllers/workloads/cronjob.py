"""Creates the Jobs of CronJobs when they are due, and deletes old ones.

A Job's name contains the minute for which it was scheduled, so that each time has at most one Job. Source: Kubernetes,
pkg/controller/cronjob.
"""

from __future__ import annotations

from orrery.client.reasons import ObjectRef, Reason, brief
from orrery.controllers.common import reports
from orrery.controllers.common.lookups import controlled_by
from orrery.controllers.common.own_writes import OwnWrites
from orrery.controllers.controller import Controller, cached
from orrery.controllers.workloads import reasons
from orrery.kernel import MILLISECOND, SECOND, localized
from orrery.machinery.expressions.cron import Schedule, parse_schedule, time_zone
from orrery.machinery.kinds.cronjobs import FORBID, REPLACE
from orrery.machinery.kinds.jobs import is_job_finished, job_state
from orrery.machinery.objects import (
    Document,
    annotations_of,
    dig,
    is_controlled_by,
    is_deleting,
    key_of,
    labels_of,
    meta,
    name_of,
    namespace_of,
    owner_reference,
    uid_of,
)
from orrery.machinery.portable import utc_time
from orrery.machinery.resources import CRONJOBS, JOBS
from orrery.machinery.time import format_date, format_time, parse_time
from orrery.machinery.wire import StatusError

SCHEDULED = "batch.kubernetes.io/cronjob-scheduled-timestamp"
MARGIN_NS = 100 * MILLISECOND  # after the scheduled second, so that it has surely begun
MANY_MISSED = 100


class CronJobController(Controller):
    """Keys are CronJobs."""

    name = "cronjob"
    resource = CRONJOBS
    compares = localized("a CronJob's schedule vs. the Jobs that it has started")

    def start(self) -> None:
        self._cron_jobs = self.informers.of(CRONJOBS)
        self._jobs = self.informers.of(JOBS)
        self._written = OwnWrites(self._cron_jobs)
        self._written_jobs = OwnWrites(self._jobs)
        self._cron_jobs.add_handlers(self.enqueue, self._updated, self.withdraw)
        self._jobs.add_handlers(self._job_changed, lambda _, new: self._job_changed(new), self._job_changed)

    def _updated(self, old: Document, new: Document) -> None:
        """A new schedule is first looked at when it is next due, so its earlier times do not start a Job at once."""
        if all(old["spec"].get(field) == new["spec"].get(field) for field in ("schedule", "timeZone")):
            self.enqueue(new)
            return
        now_ns = self.process.wall_ns()
        next_s = next_time(new, parse_schedule(new["spec"]["schedule"]), now_ns // SECOND)
        self.queue.add_after(key_of(new), 0 if next_s is None else next_s * SECOND + MARGIN_NS - now_ns)
        if next_s is not None:
            self._report(new, reasons.Suspended() if new["spec"].get("suspend") else self._next_run(new, next_s, None))

    def _report(self, cron_job: Document, reason: Reason) -> None:
        self.waits(key_of(cron_job), ObjectRef.of(CRONJOBS, cron_job), reason)

    def _next_run(self, cron_job: Document, next_s: int, missed_deadline_s: int | None) -> Reason:
        spec, due_ns = cron_job["spec"], self.process.now_ns + next_s * SECOND - self.process.wall_ns()
        return reasons.NextRun(spec["schedule"], spec.get("timeZone") or "UTC", due_ns, missed_deadline_s)

    def _job_changed(self, job: Document) -> None:
        if len(self._cron_jobs.cache):
            owner = next((each for each in meta(job).get("ownerReferences") or () if each.get("controller")), None)
            if owner is not None and owner["kind"] == "CronJob":
                self.queue.add(f"{namespace_of(job)}/{owner['name']}")

    async def sync(self, key: str) -> None:
        cron_job = cached(self._cron_jobs.cache, key)
        if cron_job is None:
            return
        if not self._written.are_seen(key) or not self._written_jobs.are_seen(key):
            self.look_again(key)
            return
        cron_job = {"apiVersion": "batch/v1", "kind": "CronJob", **cron_job}
        jobs = controlled_by(self._jobs.cache, cron_job)
        status = self._seen(cron_job, jobs, await self._delete_old(key, cron_job, jobs))
        if not is_deleting(cron_job):
            status = await self._start_due(key, {**cron_job, "status": status})
        if status != (cron_job.get("status") or {}):
            self._written.note(key, await self.api.update(CRONJOBS, {**cron_job, "status": status}, "status"))

    def _event(self, cron_job: Document, reason: str, message: str, kind: str = "Normal") -> None:
        self.recorder.event(cron_job, kind, reason, message)

    def _seen(self, cron_job: Document, jobs: list[Document], deleted: list[Document]) -> Document:
        """The status after a look at the Jobs: which ones are active, and when the last one succeeded."""
        status: Document = dict(cron_job.get("status") or {})
        active: dict[str, Document] = {}
        there = {uid_of(job): job for job in jobs}
        for each in status.get("active") or ():  # all fields of a reference are optional
            if each.get("uid") in there and each.get("name") == name_of(there[each["uid"]]):
                active[each["uid"]] = each
            else:
                self._event(cron_job, "MissingJob", f"Active job went missing: {each.get('name', '')}")
        for uid, job in there.items():
            if not is_job_finished(job):
                if uid not in active:
                    message = f"Saw a job that the controller did not create or forgot: {name_of(job)}"
                    self._event(cron_job, "UnexpectedJob", message, "Warning")
                continue
            if active.pop(uid, None) is not None and job not in deleted:
                message = f"Saw completed job: {name_of(job)}, condition: {job_state(job)}"
                self._event(cron_job, "SawCompletedJob", message)
            ended = dig(job, "status", "completionTime")
            if ended and (not status.get("lastSuccessfulTime") or ended > status["lastSuccessfulTime"]):
                status["lastSuccessfulTime"] = ended
        return _with_active(status, [*active.values()])

    # -- new Jobs

    async def _start_due(self, key: str, cron_job: Document) -> Document:
        """Creates the Job that is due, and syncs again when the next one is. Gives the new status."""
        status, spec, now_ns = cron_job["status"], cron_job["spec"], self.process.wall_ns()
        if spec.get("suspend"):
            self._report(cron_job, reasons.Suspended())
            return dict(status)
        schedule = parse_schedule(spec["schedule"])
        due_s, missed = due(cron_job, schedule, now_ns // SECOND, within_deadline=True)
        next_s = next_time(cron_job, schedule, now_ns // SECOND)
        if next_s is None:
            why = "time difference between two schedules is less than 1 second"
            self._event(cron_job, "InvalidSchedule", f"invalid schedule: {spec['schedule']} : {why}", "Warning")
            self._report(cron_job, reasons.NeverDue(spec["schedule"]))
            return dict(status)
        self.queue.add_after(key, next_s * SECOND + MARGIN_NS - now_ns)
        deadline_s = spec.get("startingDeadlineSeconds")
        if due_s is None:
            was_due = deadline_s is not None and due(cron_job, schedule, now_ns // SECOND, within_deadline=False)[0]
            self._report(cron_job, self._next_run(cron_job, next_s, deadline_s if was_due else None))
            return dict(status)
        if missed > MANY_MISSED:
            message = "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew"
            self._event(cron_job, "TooManyMissedTimes", message, "Warning")
        if deadline_s is not None and (due_s + deadline_s) * SECOND < now_ns:
            message = f"Missed scheduled time to start a job: {format_date(due_s * SECOND)}"
            self._event(cron_job, "MissSchedule", message, "Warning")
            self._report(cron_job, self._next_run(cron_job, next_s, deadline_s))
            return dict(status)
        if status.get("active") and spec["concurrencyPolicy"] == FORBID:
            message = "Not starting job because prior execution is running and concurrency policy is Forbid"
            self._event(cron_job, "JobAlreadyActive", message)
            self._report(cron_job, reasons.RunForbidden(status["active"][0]["name"]))
            return dict(status)
        if status.get("active") and spec["concurrencyPolicy"] == REPLACE:
            for job in status["active"]:
                why = localized("it is being replaced")
                await self._delete(key, cron_job, job["name"], why, reasons.RunReplaced())
            status = _with_active(status, [])
        status = await self._create(key, cron_job, status, due_s)
        self._report(cron_job, self._next_run(cron_job, next_s, None))
        return status

    async def _create(self, key: str, cron_job: Document, status: Document, due_s: int) -> Document:
        wanted = job_for(cron_job, due_s)
        self.acted(
            key,
            observed=localized("scheduled for {time}", time=format_time(due_s * SECOND)),
            difference=reports.ONE_IS_NEEDED,
            actions=[localized("create {job}", job=name_of(wanted))],
        )
        try:
            made = await self.api.create(JOBS, wanted)
        except StatusError as error:
            if error.reason != "AlreadyExists":
                self._event(cron_job, "FailedCreate", f"Error creating job: {error}", "Warning")
                self._report(cron_job, reasons.CreationRefused(JOBS.kind, brief(error)))
                raise
            made = await self.api.get(JOBS, name_of(wanted), namespace_of(wanted))
            if not is_controlled_by(made, cron_job):
                return status
        else:
            self._event(cron_job, "SuccessfulCreate", f"Created job {name_of(made)}")
        self._written_jobs.note(key, made)
        reference = {
            "kind": JOBS.kind, "apiVersion": JOBS.api_version, "name": name_of(made), "namespace": namespace_of(made),
            "uid": uid_of(made), "resourceVersion": meta(made)["resourceVersion"],
        }
        active = [each for each in status.get("active") or () if each["uid"] != uid_of(made)]
        return {**_with_active(status, [*active, reference]), "lastScheduleTime": format_time(due_s * SECOND)}

    # -- old Jobs

    async def _delete_old(self, key: str, cron_job: Document, jobs: list[Document]) -> list[Document]:
        """Deletes the oldest finished Jobs beyond the history limits, and gives them."""
        deleted: list[Document] = []
        for state, field in (("Complete", "successfulJobsHistoryLimit"), ("Failed", "failedJobsHistoryLimit")):
            limit = cron_job["spec"].get(field)
            ended = [job for job in jobs if is_job_finished(job) and job_state(job) == state and not is_deleting(job)]
            ended.sort(key=lambda job: (dig(job, "status", "startTime", default=""), name_of(job)))
            for job in ended[: len(ended) - limit] if limit is not None and len(ended) > limit else ():
                why = localized("the history limit is {count}", count=limit)
                await self._delete(key, cron_job, name_of(job), why, reasons.HistoryFull(field, limit))
                deleted.append(job)
        return deleted

    async def _delete(self, key: str, cron_job: Document, job: str, why: str, reason: Reason) -> None:
        self.acted(key, observed=job, difference=why, actions=[reports.DELETED_IT], reason=reason)
        try:
            await self.api.delete(JOBS, job, namespace_of(cron_job), propagation="Background")
        except StatusError as error:
            if error.code != 404:
                self._event(cron_job, "FailedDelete", f"Deleted job: {error}", "Warning")
                raise
            return
        self._event(cron_job, "SuccessfulDelete", f"Deleted job {job}")


def _with_active(status: Document, active: list[Document]) -> Document:
    rest = {key: value for key, value in status.items() if key != "active"}
    return {"active": active, **rest} if active else rest


def job_for(cron_job: Document, due_s: int) -> Document:
    """The Job for a scheduled time."""
    template = cron_job["spec"]["jobTemplate"]
    local = utc_time(due_s).astimezone(time_zone(cron_job["spec"].get("timeZone"))).isoformat()
    metadata: Document = {
        "name": f"{name_of(cron_job)}-{due_s // 60}", "namespace": namespace_of(cron_job),
        "annotations": {**annotations_of(template), SCHEDULED: local.replace("+00:00", "Z")},
        "ownerReferences": [owner_reference(cron_job)],
    }
    if labels_of(template):
        metadata["labels"] = labels_of(template)
    return {"apiVersion": JOBS.api_version, "kind": JOBS.kind, "metadata": metadata, "spec": template["spec"]}


# -- times, in unix seconds


def due(cron_job: Document, schedule: Schedule, now_s: int, *, within_deadline: bool) -> tuple[int | None, int]:
    """The latest scheduled time that has no Job yet, and roughly how many were missed."""
    zone = time_zone(cron_job["spec"].get("timeZone"))
    first_s = _last(cron_job)
    deadline_s = cron_job["spec"].get("startingDeadlineSeconds")
    if within_deadline and deadline_s is not None:
        first_s = max(first_s, now_s - deadline_s)
    one = schedule.after(first_s, zone)
    if one is None or one > now_s:
        return None, 0
    two = schedule.after(one, zone)
    if two is None or two > now_s:
        return one, 1
    missed = (now_s - one) // (two - one) + 1
    back_s = two - one  # it begins near the end, so that not all times are looked at; their gaps may differ
    while (latest := schedule.after(max(one, now_s - back_s), zone)) is None or latest > now_s:
        back_s *= 2
    while (after := schedule.after(latest, zone)) is not None and after <= now_s:
        latest = after
    return latest, missed


def next_time(cron_job: Document, schedule: Schedule, now_s: int) -> int | None:
    """The next scheduled time; None if the schedule has none."""
    latest, _ = due(cron_job, schedule, now_s, within_deadline=False)
    zone = time_zone(cron_job["spec"].get("timeZone"))
    return schedule.after(latest if latest is not None else _last(cron_job), zone)


def _last(cron_job: Document) -> int:
    """When the last Job was due, or when the CronJob was created."""
    return parse_time(dig(cron_job, "status", "lastScheduleTime") or meta(cron_job)["creationTimestamp"]) // SECOND
