"""Deletes finished Jobs ``ttlSecondsAfterFinished`` after their end.

Source: Kubernetes, pkg/controller/ttlafterfinished.
"""

from __future__ import annotations

from orrery.client.reasons import ObjectRef
from orrery.controllers.common import reports
from orrery.controllers.controller import Controller, cached
from orrery.controllers.workloads import reasons
from orrery.kernel import SECOND, localized
from orrery.machinery.kinds.jobs import is_job_finished
from orrery.machinery.objects import Document, conditions_of, is_deleting, name_of, namespace_of, transition_ns, uid_of
from orrery.machinery.resources import JOBS


class TtlAfterFinishedController(Controller):
    """Keys are finished Jobs with a time to live."""

    name = "ttl-after-finished"
    resource = JOBS
    compares = localized("the time since a Job finished vs. its ttlSecondsAfterFinished")

    def start(self) -> None:
        self._jobs = self.informers.of(JOBS)
        self._jobs.add_handlers(self._changed, lambda _, new: self._changed(new), self.withdraw)

    def _changed(self, job: Document) -> None:
        if job["spec"].get("ttlSecondsAfterFinished") is not None and is_job_finished(job) and not is_deleting(job):
            self.enqueue(job)
        else:
            self.withdraw(job)

    async def sync(self, key: str) -> None:
        job = cached(self._jobs.cache, key)
        ttl_s = job["spec"].get("ttlSecondsAfterFinished") if job is not None else None
        if job is None or ttl_s is None or not is_job_finished(job) or is_deleting(job):
            return
        left_ns = finished_ns(job) + ttl_s * SECOND - self.process.wall_ns()
        kept = reasons.JobKept(ttl_s, self.process.now_ns + left_ns)
        if left_ns > 0:
            self.waits(key, ObjectRef.of(JOBS, job), kept)
            self.queue.add_after(key, left_ns)
            return
        self.acted(
            key,
            observed=localized("finished {seconds} s ago", seconds=ttl_s),
            difference=reports.MUST_BE_DELETED, actions=[reports.DELETED_IT], reason=kept,
        )
        await self.api.delete(JOBS, name_of(job), namespace_of(job), uid=uid_of(job), propagation="Foreground")


def finished_ns(job: Document) -> int:
    """When the Job was complete or failed, in unix nanoseconds."""
    ends = (each for each in conditions_of(job) if each["type"] in ("Complete", "Failed") and each["status"] == "True")
    return max(map(transition_ns, ends))
