"""Checks of a new status of a Job, which other controllers than Kubernetes' own may write (``managedBy``).

Source: ``validateJobStatus`` and ``getStatusValidationOptions``. Most rules matter only if what they are about changes.
"""

from __future__ import annotations

from collections.abc import Iterator

from orrery.machinery.objects import Object, condition_is_true, dig, find_condition
from orrery.machinery.time import parse_time
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import bare_invalid, duplicate, invalid, required
from orrery.machinery.wire import StatusCause
from orrery.machinery.workloads.job_indexes import parse_indexes

_COUNTS = ("active", "succeeded", "failed", "ready", "terminating")
_MET, _TARGET = "SuccessCriteriaMet", "FailureTarget"
_CONDITIONS = "status.conditions"


def check(new: Object, old: Object) -> list[StatusCause]:
    """What is wrong with the status of a Job."""
    status, before = new.get("status") or {}, old.get("status") or {}
    changed = {field for field in (*status, *before) if status.get(field) != before.get(field)}
    changed |= {kind for kind in ("Complete", "Failed", _MET, _TARGET) if _differs(new, old, kind)}
    causes = [cause for field in _COUNTS for cause in names.at_least(f"status.{field}", status.get(field))]
    causes += _uncounted(status.get("uncountedTerminatedPods") or {})
    causes += [*_conditions(new, changed), *_times(new, changed), *_ended(new, changed)]
    causes += [*_indexes(new.get("spec") or {}, status, changed)]
    ready = status.get("ready")
    if changed & {"ready", "active"} and ready is not None and ready > (status.get("active") or 0):
        causes.append(invalid("status.ready", ready, "cannot set more ready pods than active"))
    return causes + [*_exclusions(new)] + [*_transitions(new, old)]


def _differs(new: Object, old: Object, condition: str) -> bool:
    return condition_is_true(new, condition) != condition_is_true(old, condition)


def _uncounted(pods: Object) -> list[StatusCause]:
    causes: list[StatusCause] = []
    seen: set[str] = set()
    for part in ("succeeded", "failed"):
        for index, uid in enumerate(pods.get(part) or ()):
            path = f"status.uncountedTerminatedPods.{part}[{index}]"
            if not uid:
                causes.append(invalid(path, uid, "must not be empty"))
            elif uid in seen:
                causes.append(duplicate(path, uid))
            seen.add(uid)
    return causes


def _conditions(job: Object, changed: set[str]) -> Iterator[StatusCause]:
    complete, failed = condition_is_true(job, "Complete"), condition_is_true(job, "Failed")
    if changed & {"Complete", "Failed"} and complete and failed:
        yield bare_invalid(_CONDITIONS, "cannot set Complete=True and Failed=true conditions")
    if changed & {"Complete", _TARGET} and complete and condition_is_true(job, _TARGET):
        yield bare_invalid(_CONDITIONS, "cannot set Complete=True and FailureTarget=true conditions")
    if changed & {"Failed", "failedIndexes"} and failed and not condition_is_true(job, _TARGET):
        yield bare_invalid(_CONDITIONS, "cannot set Failed=True condition without the FailureTarget=true condition")
    if changed & {"Complete", _MET} and complete and not condition_is_true(job, _MET):
        why = "cannot set Complete=True condition without the SuccessCriteriaMet=true condition"
        yield bare_invalid(_CONDITIONS, why)


def _times(job: Object, changed: set[str]) -> Iterator[StatusCause]:
    complete = condition_is_true(job, "Complete")
    start, end = (dig(job, "status", field) for field in ("startTime", "completionTime"))
    if changed & {"Complete", "completionTime"}:
        if end and not complete:
            why = "cannot set completionTime when there is no Complete=True condition"
            yield invalid("status.completionTime", end, why)
        elif complete and not end:
            yield required("status.completionTime", "completionTime is required for Complete jobs")
    if changed & {"startTime", "completionTime"} and start and end and parse_time(end) < parse_time(start):
        yield invalid("status.completionTime", end, "must be equal to or after `startTime`")


def _ended(job: Object, changed: set[str]) -> Iterator[StatusCause]:
    """Nothing runs when a Job has ended."""
    status, spec = job.get("status") or {}, job.get("spec") or {}
    ends = changed & {"Complete", "Failed"}
    if not condition_is_true(job, "Complete") and not condition_is_true(job, "Failed"):
        return
    if (ends or "active" in changed) and (status.get("active") or 0) > 0:
        yield invalid("status.active", status["active"], "active>0 is invalid for finished job")
    never_ran = spec.get("suspend") and spec.get("completions") == 0
    if (ends or "startTime" in changed) and not status.get("startTime") and not never_ran:
        yield required("status.startTime", "startTime is required for finished job")
    uncounted = status.get("uncountedTerminatedPods") or {}
    if (ends or "uncountedTerminatedPods" in changed) and any(uncounted.values()):
        yield invalid("status.uncountedTerminatedPods", uncounted, "must be empty for finished job")
    if (ends or "terminating" in changed) and (status.get("terminating") or 0) > 0:
        yield invalid("status.terminating", status["terminating"], "terminating>0 is invalid for finished job")


def _indexes(spec: Object, status: Object, changed: set[str]) -> Iterator[StatusCause]:
    completions, limited = spec.get("completions"), spec.get("backoffLimitPerIndex") is not None
    complete, failed = status.get("completedIndexes") or "", status.get("failedIndexes")
    found: dict[str, set[int]] = {}
    for field, text in (("completedIndexes", complete), ("failedIndexes", failed if limited else None)):
        try:
            found[field] = set(parse_indexes(text or "", 2**31 if completions is None else completions))
        except ValueError as error:
            if field in changed and completions is not None:
                yield invalid(f"status.{field}", text, f"error parsing {field}: {error}")
    if "completedIndexes" in changed and complete and spec.get("completionMode") != "Indexed":
        why = "cannot set non-empty completedIndexes when non-indexed completion mode"
        yield invalid("status.completedIndexes", complete, why)
    if "failedIndexes" in changed and failed is not None and not limited:
        why = "cannot set non-null failedIndexes when backoffLimitPerIndex is null"
        yield invalid("status.failedIndexes", failed, why)
    both = found.get("completedIndexes", set()) & found.get("failedIndexes", set())
    if changed & {"completedIndexes", "failedIndexes"} and both:
        why = f"failedIndexes and completedIndexes overlap at index: {min(both)}"
        yield invalid("status.failedIndexes", failed, why)


def _exclusions(job: Object) -> Iterator[StatusCause]:
    """Conditions that exclude each other, whatever has changed."""
    met = condition_is_true(job, _MET)
    if met and condition_is_true(job, "Failed"):
        yield bare_invalid(_CONDITIONS, "cannot set SuccessCriteriaMet=True and Failed=true conditions")
    if met and condition_is_true(job, _TARGET):
        yield bare_invalid(_CONDITIONS, "cannot set SuccessCriteriaMet=True and FailureTarget=true conditions")
    if dig(job, "spec", "successPolicy") is not None and not met and condition_is_true(job, "Complete"):
        why = "cannot set Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True"
        yield bare_invalid(_CONDITIONS, why)


def _transitions(new: Object, old: Object) -> Iterator[StatusCause]:
    """Reports changes that undo a final condition, a counter or a time."""
    spec, status, before = (obj or {} for obj in (new.get("spec"), new.get("status"), old.get("status")))
    for kind in ("Failed", "Complete", _TARGET):
        if condition_is_true(old, kind) and not condition_is_true(new, kind):
            yield bare_invalid(_CONDITIONS, f"cannot disable the terminal {kind}=True condition")
    elastic = spec.get("completionMode") == "Indexed" and spec.get("completions") == spec.get("parallelism")
    for field in ("failed", "succeeded"):
        now = status.get(field) or 0
        if now < (before.get(field) or 0) and not (elastic and field == "succeeded"):
            yield invalid(f"status.{field}", now, f"cannot decrease the {field} counter")
    ended, started = (status.get(field) for field in ("completionTime", "startTime"))
    if ended and before.get("completionTime") not in (None, ended):
        yield invalid("status.completionTime", ended, "field is immutable")
    resumes = condition_is_true(old, "Suspended") and (find_condition(new, "Suspended") or {}).get("status") == "False"
    if before.get("startTime") not in (None, started) and not resumes and not spec.get("suspend"):
        yield invalid("status.startTime", started, "field is immutable for unsuspended job once set")
    if condition_is_true(old, _MET) and not condition_is_true(new, _MET):
        yield bare_invalid(_CONDITIONS, "cannot disable the SuccessCriteriaMet=True condition")
    if condition_is_true(old, "Complete") and not condition_is_true(old, _MET) and condition_is_true(new, _MET):
        why = "cannot set SuccessCriteriaMet=True for Job already has Complete=true conditions"
        yield bare_invalid(_CONDITIONS, why)
