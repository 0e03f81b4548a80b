"""Counts the Pods of a Job, and decides whether it is finished and which Pods it needs: pure functions.

Every Pod has a finalizer until it has been counted, so none is missed or counted twice, whatever deletes it. Source:
Kubernetes, pkg/controller/job (job_controller.go, indexed_job_utils.go, backoff_utils.go).
"""

from __future__ import annotations

from dataclasses import dataclass, field
from itertools import islice
from typing import Any, NamedTuple

from orrery.client.reasons import Reason, brief
from orrery.controllers.workloads import reasons
from orrery.controllers.workloads.job_policies import match_failure, match_success
from orrery.controllers.workloads.pods import DeletionRank, pod_from_template, sidecar_statuses
from orrery.kernel import SECOND
from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import (
    Document,
    annotations_of,
    condition_is_true,
    dig,
    find_condition,
    is_deleting,
    meta,
    name_of,
    pod_is_active,
    pod_is_terminal,
    pod_phase,
    uid_of,
)
from orrery.machinery.time import parse_time
from orrery.machinery.validation.jobs import INDEXED
from orrery.machinery.workloads.job_indexes import parse_indexes

FINALIZER = "batch.kubernetes.io/job-tracking"
INDEX = "batch.kubernetes.io/job-completion-index"
FAILURES = "batch.kubernetes.io/job-index-failure-count"
IGNORED_FAILURES = "batch.kubernetes.io/job-index-ignored-failure-count"
BACKOFF_FIRST_NS, MAX_BACKOFF_NS = 10 * SECOND, 600 * SECOND
NAME_LONGEST = 58  # of a prefix to which the server adds a suffix


class JobEnd(NamedTuple):
    """Why a Job is finished: the type of its first condition (SuccessCriteriaMet or FailureTarget), and its words."""

    condition: str
    reason: str
    message: str

    @property
    def final(self) -> str:
        """The condition that follows when all Pods have ended."""
        return "Complete" if self.condition == "SuccessCriteriaMet" else "Failed"


@dataclass(slots=True)
class Tally:
    """The Pods of a Job. ``succeeded`` and ``failed`` contain those that the status does not count yet, ``ended`` are
    these Pods. For indexed Jobs: the finished and the failed indexes, those that wait for their Pod to end, and by
    index the failed Pod that waits for its replacement."""

    active: list[Document]
    terminating: int
    ended: list[Document]
    succeeded: int
    failed: int
    done: list[int] = field(default_factory=list)
    failed_indexes: list[int] = field(default_factory=list)
    ending_indexes: list[int] = field(default_factory=list)
    to_replace: dict[int, Document] = field(default_factory=dict)


def is_indexed(job: Document) -> bool:
    return bool(job["spec"].get("completionMode") == INDEXED)


def is_tracked(pod: Document) -> bool:
    """Whether the Pod has not been counted yet."""
    return FINALIZER in (meta(pod).get("finalizers") or ())


def index_of(pod: Document) -> int:
    """The Pod's completion index; -1 without a valid one."""
    text = annotations_of(pod).get(INDEX, "")
    return int(text) if is_decimal(text) else -1


def waits_for_end(job: Document) -> bool:
    """Whether a Pod that is being deleted is replaced only when it has ended."""
    return bool(job["spec"].get("podReplacementPolicy") == "Failed")


def has_failed(job: Document, pod: Document) -> bool:
    """Whether the Pod counts as failed. A Pod that is being deleted does, unless its replacement waits for its end."""
    if pod_phase(pod) == "Failed":
        return True
    return not waits_for_end(job) and is_deleting(pod) and pod_phase(pod) != "Succeeded"


def uncounted(job: Document, outcome: str) -> list[str]:
    """The uids in ``status.uncountedTerminatedPods``."""
    found: list[str] = dig(job, "status", "uncountedTerminatedPods", outcome, default=[])
    return found


def tally(job: Document, pods: list[Document]) -> Tally:
    """Counts the Pods."""
    status, indexed = job.get("status") or {}, is_indexed(job)
    completions = int(job["spec"].get("completions") or 0)
    known = [*uncounted(job, "succeeded"), *uncounted(job, "failed")]
    new = [
        pod for pod in pods
        if is_tracked(pod) and uid_of(pod) not in known and (not indexed or 0 <= index_of(pod) < completions)
    ]
    succeeded = [pod for pod in new if pod_phase(pod) == "Succeeded"]
    failed = [pod for pod in new if has_failed(job, pod)]
    ending = [pod for pod in pods if is_deleting(pod) and not pod_is_terminal(pod)]
    found = Tally(
        active=[pod for pod in pods if pod_is_active(pod)],
        terminating=len(ending),
        ended=[*succeeded, *failed],
        succeeded=int(status.get("succeeded") or 0) + len(succeeded) + len(uncounted(job, "succeeded")),
        failed=int(status.get("failed") or 0) + len(uncounted(job, "failed"))
        + sum(1 for pod in failed if match_failure(job, pod).counts),
    )
    if indexed:
        earlier = parse_indexes(status.get("completedIndexes") or "", 2**31)
        found.ending_indexes = [index_of(pod) for pod in ending] if waits_for_end(job) else []
        found.done = sorted(index for index in {*earlier, *map(index_of, succeeded)} if 0 <= index < completions)
        found.succeeded = len(found.done)
        if job["spec"].get("backoffLimitPerIndex") is not None:
            _tally_indexes(job, failed, found)
    return found


def _tally_indexes(job: Document, failed: list[Document], found: Tally) -> None:
    """Which indexes have failed for good, and which Pod each other one replaces."""
    earlier = parse_indexes(dig(job, "status", "failedIndexes", default=""), 2**31)
    limit = job["spec"]["backoffLimitPerIndex"]
    lost = [
        index_of(pod) for pod in failed
        if (match := match_failure(job, pod)).action == "FailIndex"
        or (match.counts and _count(pod, FAILURES) >= limit)
    ]
    kept = [index for index in earlier if index < job["spec"]["completions"]]
    found.failed_indexes = sorted({*kept, *lost} - {*found.done})
    replaced = {index_of(pod) for pod in found.active}
    for pod in sorted(failed, key=lambda pod: (_earlier_failures(pod), ended_ns(pod))):
        if index_of(pod) not in (*found.done, *found.failed_indexes, *replaced):
            found.to_replace[index_of(pod)] = pod


# -- whether the Job is finished


def verdict(job: Document, pods: list[Document], found: Tally, now_ns: int) -> JobEnd | None:
    """Why the Job ends now; None if it goes on. ``now_ns`` is unix time."""
    if (recorded := recorded_verdict(job)) is not None:
        return recorded
    why = _failure(job, pods, found, now_ns)
    if why is not None:
        return JobEnd("FailureTarget", *why)
    if is_indexed(job) and (matched := match_success(job, found.done)):
        return JobEnd("SuccessCriteriaMet", "SuccessPolicy", matched)
    return None


def recorded_verdict(job: Document) -> JobEnd | None:
    """Returns the verdict of an earlier sync, from the Job's conditions."""
    for kind in ("SuccessCriteriaMet", "FailureTarget"):
        if condition_is_true(job, kind):
            known = find_condition(job, kind) or {}
            return JobEnd(kind, str(known.get("reason", "")), str(known.get("message", "")))
    return None


def outcome(job: Document, end: JobEnd | None) -> Reason | None:
    """Returns a verdict as a reason, with the settings behind it."""
    if end is None:
        return None
    if end.final == "Complete":
        return reasons.JobSucceeded(int(dig(job, "status", "succeeded", default=0)))
    deadline_s = int(job["spec"].get("activeDeadlineSeconds") or 0)
    return reasons.JobFailed(end.reason, brief(end.message), int(job["spec"]["backoffLimit"]), deadline_s)


def _failure(job: Document, pods: list[Document], found: Tally, now_ns: int) -> tuple[str, str] | None:
    spec = job["spec"]
    for pod in pods:
        if has_failed(job, pod) and (why := match_failure(job, pod).failure):
            return "PodFailurePolicy", why
    if found.failed > spec["backoffLimit"] or _restarts_too_often(spec, pods):
        return "BackoffLimitExceeded", "Job has reached the specified backoff limit"
    left_ns = deadline_in_ns(job, now_ns)
    if left_ns is not None and left_ns <= 0:
        return "DeadlineExceeded", "Job was active longer than specified deadline"
    most = spec.get("maxFailedIndexes")
    if most is not None and len(found.failed_indexes) > most:
        return "MaxFailedIndexesExceeded", "Job has exceeded the specified maximal number of failed indexes"
    if found.failed_indexes and len(found.failed_indexes) + len(found.done) >= spec["completions"]:
        return "FailedIndexes", "Job has failed indexes"
    return None


def _restarts_too_often(spec: Document, pods: list[Document]) -> bool:
    """With ``restartPolicy: OnFailure``, the restarts of containers count."""
    if dig(spec, "template", "spec", "restartPolicy") != "OnFailure":
        return False
    restarts = sum(
        int(status.get("restartCount") or 0)
        for pod in pods if not pod_is_terminal(pod)
        for kind in ("initContainerStatuses", "containerStatuses") for status in dig(pod, "status", kind, default=())
    )
    return restarts >= max(1, int(spec["backoffLimit"]))


def deadline_in_ns(job: Document, now_ns: int) -> int | None:
    """How long until the Job has been active for too long; None without a limit."""
    limit_s, started = job["spec"].get("activeDeadlineSeconds"), dig(job, "status", "startTime")
    if limit_s is None or started is None or job["spec"].get("suspend"):
        return None
    return parse_time(started) + int(limit_s) * SECOND - now_ns


def is_complete(job: Document, found: Tally, active: int) -> bool:
    """Whether enough Pods have succeeded. Without ``completions`` one is enough, once the others have ended."""
    wanted = job["spec"].get("completions")
    return active == 0 and (found.succeeded > 0 if wanted is None else found.succeeded >= wanted)


# -- which Pods are needed


def wanted_active(job: Document, found: Tally) -> int:
    """How many Pods should run now."""
    spec = job["spec"]
    if spec.get("suspend"):
        return 0
    if spec.get("completions") is None:
        return len(found.active) if found.succeeded else int(spec["parallelism"])
    return max(0, min(int(spec["completions"]) - found.succeeded, int(spec["parallelism"])))


def removal_order(pods: list[Document]) -> list[Document]:
    """First the Pods that have done the least: not assigned, not running, not ready, ready for a shorter time,
    restarted more often, younger. Unlike for a ReplicaSet, deletion costs do not count."""

    def progress(pod: Document) -> tuple[Any, ...]:
        rank = DeletionRank.of(pod, 0)
        return *rank.first[:3], -(rank.ready_ns or 0), rank.restarts, -rank.created_ns

    return sorted(pods, key=progress)


def duplicates(job: Document, found: Tally) -> list[Document]:
    """Active Pods of an indexed Job whose index is invalid or has a Pod that has done more."""
    if not is_indexed(job):
        return []
    seen: dict[int, None] = {}
    extra: list[Document] = []
    for pod in reversed(removal_order(found.active)):
        index = index_of(pod)
        if index in seen or not 0 <= index < job["spec"]["completions"]:
            extra.append(pod)
        seen[index] = None
    return extra


def next_indexes(job: Document, found: Tally, count: int, now_ns: int) -> tuple[list[int], int]:
    """The first indexes that need a Pod now; if there are none, how long until one does."""
    taken = {*found.done, *found.failed_indexes, *found.ending_indexes, *map(index_of, found.active)}
    free = [*islice((index for index in range(job["spec"]["completions"]) if index not in taken), count)]
    waits_ns = {index: _index_wait_ns(found.to_replace.get(index), now_ns) for index in free}
    now = [index for index in free if not waits_ns[index]]
    return now, 0 if now or not free else min(waits_ns.values())


def _index_wait_ns(replaced: Document | None, now_ns: int) -> int:
    if replaced is None:
        return 0
    return backoff_ns(_earlier_failures(replaced) + 1, ended_ns(replaced), now_ns)


def _earlier_failures(pod: Document) -> int:
    return sum(_count(pod, name) for name in (FAILURES, IGNORED_FAILURES))


def _count(pod: Document, annotation: str) -> int:
    text = annotations_of(pod).get(annotation, "")
    return int(text) if is_decimal(text) else 0


def backoff_ns(failures: int, last_ns: int, now_ns: int) -> int:
    """How long to wait after that many failures in a row: 10 s, 20 s, 40 s … up to 10 minutes after the last one."""
    if not failures:
        return 0
    return max(0, last_ns + min(BACKOFF_FIRST_NS << min(failures - 1, 20), MAX_BACKOFF_NS) - now_ns)


def ended_ns(pod: Document) -> int:
    """When the Pod ended, in unix nanoseconds: its last container or sidecar. If one has not, when it became unready,
    was deleted, or was created."""
    statuses = dig(pod, "status", "containerStatuses", default=())
    ends = [dig(status, "state", "terminated", "finishedAt") for status in (*statuses, *sidecar_statuses(pod))]
    if statuses and all(ends):
        return max(map(parse_time, ends))
    ready = find_condition(pod, "Ready") or {}
    if ready.get("status") == "False" and ready.get("lastTransitionTime"):
        return parse_time(ready["lastTransitionTime"])
    if is_deleting(pod):
        grace_s = int(meta(pod).get("deletionGracePeriodSeconds") or 0)
        return parse_time(meta(pod)["deletionTimestamp"]) - grace_s * SECOND
    return parse_time(meta(pod)["creationTimestamp"])


def pod_for(job: Document, index: int = -1, replaced: Document | None = None) -> Document:
    """A new Pod. That of an index replaces the last one that failed."""
    pod = pod_from_template(job)
    metadata = {**pod["metadata"], "finalizers": [*pod["metadata"].get("finalizers", []), FINALIZER]}
    if index < 0:
        return {**pod, "metadata": metadata}
    suffix = f"-{index}-"
    metadata["generateName"] = name_of(job)[: NAME_LONGEST - len(suffix)] + suffix
    marks = {INDEX: str(index)}
    metadata["labels"] = {**metadata["labels"], **marks}
    if job["spec"].get("backoffLimitPerIndex") is not None:
        marks |= _failure_marks(job, replaced)
    metadata["annotations"] = {**metadata.get("annotations", {}), **marks}
    spec = {**pod["spec"], "hostname": f"{name_of(job)}-{index}"}
    for kind in ("initContainers", "containers"):
        if spec.get(kind):
            spec[kind] = [_with_index(container) for container in spec[kind]]
    return {**pod, "metadata": metadata, "spec": spec}


def _failure_marks(job: Document, replaced: Document | None) -> dict[str, str]:
    if replaced is None:
        return {FAILURES: "0"}
    failures, ignored = _count(replaced, FAILURES), _count(replaced, IGNORED_FAILURES)
    if match_failure(job, replaced).counts:
        failures += 1
    else:
        ignored += 1
    return {FAILURES: str(failures), **({IGNORED_FAILURES: str(ignored)} if ignored else {})}


def _with_index(container: Document) -> Document:
    variables = container.get("env") or []
    if any(variable.get("name") == "JOB_COMPLETION_INDEX" for variable in variables):
        return container
    source = {"fieldRef": {"fieldPath": f"metadata.labels['{INDEX}']"}}
    return {**container, "env": [*variables, {"name": "JOB_COMPLETION_INDEX", "valueFrom": source}]}
