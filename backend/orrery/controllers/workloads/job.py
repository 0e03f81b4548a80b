"""Runs the Pods of a Job until enough of them have succeeded.

``job_plan`` counts and decides, ``job_policies`` matches the rules of policies. Ended Pods are counted in three steps,
each of which can be repeated: their uids are written to ``uncountedTerminatedPods``, their finalizers are removed, and
the uids become part of the counts. Source: Kubernetes, pkg/controller/job.
"""

from __future__ import annotations

from typing import Any

from orrery.client.reasons import ObjectRef, Reason, brief
from orrery.controllers.common import reports
from orrery.controllers.common.lookups import claimable
from orrery.controllers.common.own_writes import OwnWrites
from orrery.controllers.common.ownership import claim
from orrery.controllers.controller import Controller, cached, follow_owned
from orrery.controllers.workloads import job_plan as plan
from orrery.controllers.workloads import reasons
from orrery.controllers.workloads.job_policies import match_failure
from orrery.controllers.workloads.pod_control import PodControl
from orrery.kernel import localized
from orrery.machinery.kinds.jobs import OLD_JOB_NAME, is_job_finished
from orrery.machinery.objects import (
    Document,
    conditions_of,
    controller_of,
    find_condition,
    is_controlled_by,
    is_deleting,
    labels_of,
    name_of,
    namespace_of,
    pod_is_ready,
    pod_phase,
    uid_of,
)
from orrery.machinery.resources import JOBS, PODS
from orrery.machinery.serving.metrics import Counter
from orrery.machinery.wire import StatusError
from orrery.machinery.workloads.job_indexes import indexes_text

BURST = 500  # Pods created, deleted or counted in one sync
OUR_NAME = "kubernetes.io/job-controller"


class JobController(Controller):
    """Keys are Jobs, existing ones and those that left Pods behind."""

    name = "job"
    resource = JOBS
    compares = localized("a Job's running and finished Pods vs. the number required")

    def start(self) -> None:
        self._jobs = self.informers.of(JOBS)
        self._pods = self.informers.of(PODS)
        self._control = PodControl(self, self._pods)
        self._written_jobs = OwnWrites(self._jobs)
        self._failures: dict[str, tuple[int, int]] = {}
        self.finished_pods, self.finished_jobs = Counter(), Counter()  # for the metrics
        self._jobs.add_handlers(self.enqueue, lambda _, new: self.enqueue(new), self.enqueue)
        follow_owned(self._pods, self._pod_changed)

    # -- which Jobs to sync

    def _pod_changed(self, pod: Document) -> None:
        if len(self._jobs.cache):
            self.enqueue_owner(pod, "Job", self._jobs.cache)
        for key in _by_tracking_job(pod):
            self.queue.add(key)

    # -- one Job

    async def sync(self, key: str) -> None:
        job = cached(self._jobs.cache, key)
        if not self._control.written.are_seen(key) or not self._written_jobs.are_seen(key):
            self.look_again(key)
            return
        if job is None or is_job_finished(job):
            self._failures.pop(key, None)
            await self._release_left_pods(key, job, [])
            if job is not None:
                self.waits(key, ObjectRef.of(JOBS, job), plan.outcome(job, plan.recorded_verdict(job)))
            return
        if not _is_ours(job):
            self.waits(key, ObjectRef.of(JOBS, job), reasons.ManagedElsewhere(job["spec"]["managedBy"]))
            return
        job = {"apiVersion": "batch/v1", "kind": "Job", **job}
        pods = await claim(self, JOBS, job, PODS, claimable(self._pods.cache, job), finalizer=plan.FINALIZER)
        await self._release_left_pods(key, job, pods)
        if any(uid_of(pod) in self._control.deleted for pod in pods):
            self.look_again(key)
            return
        await _Sync(self, key, job, pods).run()

    async def _release_left_pods(self, key: str, job: Document | None, claimed: list[Document]) -> None:
        """Removes the finalizer of Pods that no Job will count, so that they can be deleted: their Job is gone or
        finished, is an earlier one of this name, or has let them go."""
        counted = {uid_of(pod) for pod in claimed}
        for pod in self._pods.cache.find(_by_tracking_job, [key]):
            if uid_of(pod) in counted:
                continue
            owner = controller_of(pod)
            is_of_others = job is not None and not _is_ours(job) and is_controlled_by(pod, job)
            if not is_of_others and (owner is None or owner["kind"] == "Job"):
                await self.release(key, pod)

    async def release(self, key: str, pod: Document) -> None:
        """Removes the finalizer of a Pod."""
        self.acted(
            key,
            observed=localized("the Job no longer needs {pod}", pod=name_of(pod)),
            difference=localized("a finalizer keeps the Pod until it has been counted"),
            actions=[reports.REMOVED_FINALIZER],
        )
        patch = {"metadata": {"uid": uid_of(pod), "$deleteFromPrimitiveList/finalizers": [plan.FINALIZER]}}
        try:
            written = await self.api.patch(PODS, name_of(pod), patch, namespace_of(pod), type="strategic")
        except StatusError as error:
            if error.code not in (404, 409):  # it is gone, or another Pod has its name
                raise
        else:
            self._control.written.note(key, written)

    # -- what a sync needs

    async def write_status(self, key: str, job: Document, status: Document) -> Document:
        """Stores the status if it has changed; gives the new Job."""
        if status == job.get("status"):
            return job
        written = await self.api.update(JOBS, {**job, "status": status}, "status")
        self._written_jobs.note(key, written)
        before = job.get("status") or {}
        for result in ("succeeded", "failed"):
            more = int(status.get(result) or 0) - int(before.get(result) or 0)
            self.finished_pods.add(_mode(job), result, count=max(0, more))
        return {"apiVersion": job["apiVersion"], "kind": job["kind"], **written}

    @property
    def control(self) -> PodControl:
        return self._control

    @property
    def failures(self) -> dict[str, tuple[int, int]]:
        """By Job: failures since the last success, and the time of the last one."""
        return self._failures


def _is_ours(job: Document) -> bool:
    return job["spec"].get("managedBy") in (None, OUR_NAME)


def _by_tracking_job(pod: Document) -> list[str]:
    """The key of the Job that has yet to count a Pod."""
    return [f"{namespace_of(pod)}/{_job_name(pod)}"] if plan.is_tracked(pod) else []


def _job_name(pod: Document) -> str:
    """The Job that a Pod belongs or belonged to. If nothing says which, the Pod's own name serves as the key."""
    owner = controller_of(pod)
    return str(owner["name"]) if owner is not None else labels_of(pod).get(OLD_JOB_NAME) or name_of(pod)


def _mode(job: Document) -> str:
    return "Indexed" if plan.is_indexed(job) else "NonIndexed"


class _Sync:
    """One look at a Job. ``active``, ``ready`` and ``terminating`` count its Pods after the changes made here."""

    def __init__(self, controller: JobController, key: str, job: Document, pods: list[Document]) -> None:
        self.controller, self.key, self.job, self.pods = controller, key, job, pods
        self.now_ns, self.now = controller.process.wall_ns(), controller.process.timestamp()
        status = job.get("status") or {}
        if not status.get("startTime") and not job["spec"].get("suspend"):
            status = {**status, "startTime": self.now}
        self.status: Document = dict(status)
        self.found = plan.tally({**job, "status": status}, pods)
        self.active, self.terminating = len(self.found.active), self.found.terminating
        self.ready = sum(1 for pod in self.found.active if pod_is_ready(pod))
        self.back_off_ns = 0  # how long new Pods have to wait

    async def run(self) -> None:
        job = {**self.job, "status": self.status}
        verdict, failure = plan.verdict(job, self.pods, self.found, self.now_ns), None
        if verdict is not None:
            outcome = plan.outcome(job, verdict)
            failure = await self._delete(self.found.active, self._why(verdict), outcome, release=False)
        else:
            left_ns = plan.deadline_in_ns(job, self.now_ns)
            if left_ns is not None:
                self.controller.queue.add_after(self.key, left_ns)
            if not is_deleting(job):
                failure = await self._manage()
            if plan.is_complete(job, self.found, self.active):
                message = "Reached expected number of succeeded pods"
                verdict = plan.JobEnd("SuccessCriteriaMet", "CompletionsReached", message)
            elif not is_deleting(job):
                self._note_suspension()
        self.controller.waits(self.key, ObjectRef.of(JOBS, job), self._holdup(verdict, failure))
        await self._count(verdict)
        if failure is not None:
            raise failure

    def _holdup(self, verdict: plan.JobEnd | None, failure: Exception | None) -> Reason | None:
        spec, wanted = self.job["spec"], plan.wanted_active(self.job, self.found)
        if self.terminating and (verdict is not None or (plan.waits_for_end(self.job) and self.active < wanted)):
            return reasons.JobPodsEnding(self.terminating)
        if verdict is not None or is_deleting(self.job):
            return plan.outcome(self.job, verdict)
        if spec.get("suspend"):
            return reasons.Suspended()
        if isinstance(failure, StatusError) and self.active < wanted:
            return reasons.CreationRefused(PODS.kind, brief(failure))
        if self.back_off_ns:
            due_ns = self.controller.process.now_ns + self.now_ns + self.back_off_ns - self.controller.process.wall_ns()
            return reasons.JobBackOff(self.found.failed, int(spec["backoffLimit"]), due_ns)
        return reasons.JobRunning(self.active, self.found.succeeded, spec.get("completions"), int(spec["parallelism"]))

    def _why(self, verdict: plan.JobEnd) -> Any:
        if verdict.final == "Complete":
            return localized("enough Pods have succeeded")
        return localized("the Job has failed: {reason}", reason=verdict.reason)

    # -- creating and deleting Pods

    async def _manage(self) -> Exception | None:
        """Creates or deletes Pods, never both at once."""
        wanted, found = plan.wanted_active(self.job, self.found), self.found
        surplus = plan.duplicates(self.job, found)
        others = [pod for pod in found.active if pod not in surplus]
        surplus += plan.removal_order(others)[: max(0, len(others) - wanted)]
        if surplus:
            why = reasons.Suspended() if self.job["spec"].get("suspend") else reasons.TooManyPods(wanted, self.active)
            return await self._delete(surplus[:BURST], reports.needs(wanted), why, release=True)
        waiting = self.terminating if plan.waits_for_end(self.job) else 0
        missing = min(wanted - waiting - len(found.active), BURST)
        if missing <= 0:
            return None
        new, self.back_off_ns = self._new_pods(missing)
        if self.back_off_ns:
            self.controller.queue.add_after(self.key, self.back_off_ns)
        if not new:
            return None
        self.controller.acted(
            self.key, observed=reports.has_pods(len(found.active)), difference=reports.needs(wanted),
            actions=[reports.creates(len(new))], reason=reasons.TooFewPods(wanted, len(found.active)),
        )
        failure = await self.controller.control.create(self.key, self.job, new)
        self.active += 0 if failure else len(new)
        return failure

    def _new_pods(self, count: int) -> tuple[list[Document], int]:
        """The Pods to create now; if there are none, how long to wait after earlier failures."""
        if self.job["spec"].get("backoffLimitPerIndex") is None:
            wait_ns = plan.backoff_ns(*self._failures(), self.now_ns)
            if wait_ns:
                return [], wait_ns
        if not plan.is_indexed(self.job):
            return [plan.pod_for(self.job)] * count, 0
        indexes, wait_ns = plan.next_indexes(self.job, self.found, count, self.now_ns)
        return [plan.pod_for(self.job, index, self.found.to_replace.get(index)) for index in indexes], wait_ns

    def _failures(self) -> tuple[int, int]:
        """The failures in a row, with those that were not counted yet."""
        failures, last_ns = self.controller.failures.get(self.key, (0, 0))
        for pod in sorted(self.found.ended, key=plan.ended_ns):
            if pod_phase(pod) == "Succeeded":
                failures = 0
            else:  # also those that the failure policy ignores
                failures, last_ns = failures + 1, plan.ended_ns(pod)
        return failures, last_ns

    async def _delete(
        self, pods: list[Document], why: Any, reason: Reason | None, *, release: bool
    ) -> Exception | None:
        """Deletes Pods. Those that are released first count neither as succeeded nor as failed."""
        if not pods:
            return None
        self.controller.acted(
            self.key, observed=reports.has_pods(len(self.found.active)), difference=why,
            actions=[reports.deletes(len(pods))], reason=reason,
        )
        if release:
            for pod in pods:
                await self.controller.release(self.key, pod)
        failure = await self.controller.control.delete(self.job, pods)
        if failure is None:
            self.active -= len(pods)
            self.ready -= sum(1 for pod in pods if pod_is_ready(pod))
            self.terminating += len(pods)
        return failure

    # -- status

    def _note_suspension(self) -> None:
        suspended = bool(self.job["spec"].get("suspend"))
        known = find_condition(self.job, "Suspended")
        if suspended == (known is not None and known["status"] == "True"):
            return
        word = "suspended" if suspended else "resumed"
        self._set_condition("Suspended", str(suspended), f"Job{word.title()}", f"Job {word}")
        self.controller.recorder.event(self.job, "Normal", word.title(), f"Job {word}")
        self.status.pop("startTime", None)
        if not suspended:
            self.status["startTime"] = self.now

    def _set_condition(self, kind: str, status: str, reason: str, message: str) -> None:
        known = {each["type"]: each for each in conditions_of({"status": self.status})}
        times = {"lastProbeTime": self.now, "lastTransitionTime": self.now}
        new = {"type": kind, "status": status, **times, "reason": reason, "message": message}
        self.status["conditions"] = [*{**known, kind: new}.values()]

    async def _count(self, verdict: plan.JobEnd | None) -> None:
        """The three steps in which ended Pods are counted, then the last condition."""
        tracked = {uid_of(pod): pod for pod in self.pods if plan.is_tracked(pod)}
        self._settle(tracked)
        counted = [pod for pod in tracked.values() if self._is_countable(pod, verdict)][:BURST]
        self._note_uncounted(counted, verdict)
        if verdict is not None and find_condition({"status": self.status}, verdict.condition) is None:
            self._set_condition(verdict.condition, "True", verdict.reason, verdict.message)
        self._put_counts()
        job = await self.controller.write_status(self.key, self.job, dict(self.status))
        self.controller.failures[self.key] = self._failures()
        for pod in counted:
            await self.controller.release(self.key, pod)
            del tracked[uid_of(pod)]
        self._settle(tracked)
        finished = verdict is not None and not (self.active or self.terminating or self._uncounted())
        if verdict is not None and finished:
            self._set_condition(verdict.final, "True", verdict.reason, verdict.message)
            if verdict.final == "Complete":
                self.status["completionTime"] = self.now
        await self.controller.write_status(self.key, job, dict(self.status))
        if verdict is not None and finished:
            self._report_end(verdict)

    def _is_countable(self, pod: Document, verdict: plan.JobEnd | None) -> bool:
        if is_deleting(self.job) or verdict is not None or pod_phase(pod) == "Succeeded":
            return True
        waits = any(uid_of(pod) == uid_of(each) for each in self.found.to_replace.values())
        return plan.has_failed(self.job, pod) and not waits

    def _note_uncounted(self, pods: list[Document], verdict: plan.JobEnd | None) -> None:
        listed: dict[str, list[str]] = self._uncounted()
        completions = int(self.job["spec"].get("completions") or 0)
        indexed = plan.is_indexed(self.job)
        for pod in pods:
            if indexed and not 0 <= plan.index_of(pod) < completions:
                continue
            succeeded = pod_phase(pod) == "Succeeded"
            if succeeded and indexed:
                continue  # its index is enough
            ended = succeeded or plan.has_failed(self.job, pod) or (verdict is not None and verdict.final == "Failed")
            if ended and (succeeded or match_failure(self.job, pod).counts):
                uids = listed.setdefault("succeeded" if succeeded else "failed", [])
                if uid_of(pod) not in uids:
                    uids.append(uid_of(pod))
        self.status["uncountedTerminatedPods"] = listed

    def _uncounted(self) -> dict[str, list[str]]:
        found = self.status.get("uncountedTerminatedPods") or {}
        return {outcome: list(uids) for outcome, uids in found.items() if uids}

    def _settle(self, tracked: dict[str, Document]) -> None:
        """Counts the Pods whose finalizers are off."""
        left: dict[str, list[str]] = {}
        for outcome, uids in self._uncounted().items():
            waiting = [uid for uid in uids if uid in tracked]
            if len(waiting) < len(uids):
                self.status[outcome] = int(self.status.get(outcome) or 0) + len(uids) - len(waiting)
            if waiting:
                left[outcome] = waiting
        self.status["uncountedTerminatedPods"] = left

    def _put_counts(self) -> None:
        if self.active:
            self.status["active"] = self.active
        else:
            self.status.pop("active", None)
        self.status |= {"ready": self.ready, "terminating": self.terminating}
        if plan.is_indexed(self.job):
            for field in ("succeeded", "completedIndexes"):  # they shrink with the completions
                self.status.pop(field, None)
            if self.found.done:
                self.status |= {"succeeded": len(self.found.done), "completedIndexes": indexes_text(self.found.done)}
            if self.job["spec"].get("backoffLimitPerIndex") is not None:
                self.status["failedIndexes"] = indexes_text(self.found.failed_indexes)

    def _report_end(self, verdict: plan.JobEnd) -> None:
        recorder, result = self.controller.recorder, "failed" if verdict.final == "Failed" else "succeeded"
        self.controller.finished_jobs.add(_mode(self.job), verdict.reason, result)
        if verdict.final == "Failed":
            recorder.event(self.job, "Warning", verdict.reason, verdict.message)
            return
        wanted = self.job["spec"].get("completions")
        if wanted is not None and int(self.status.get("succeeded") or 0) > wanted:
            message = "Too many succeeded pods running after completion count reached"
            recorder.event(self.job, "Warning", "TooManySucceededPods", message)
        recorder.event(self.job, "Normal", "Completed", "Job completed")
