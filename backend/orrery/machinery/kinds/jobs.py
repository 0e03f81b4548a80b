"""Jobs."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery import selectors
from orrery.machinery.encoding.internal_json import internal
from orrery.machinery.fields import readers
from orrery.machinery.objects import (
    Document,
    condition_is_true,
    dig,
    is_deleting,
    labels_of,
    name_of,
    put,
    uid_of,
)
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import (
    AGE,
    CONTAINERS,
    IMAGES,
    NAME,
    SELECTOR,
    Cells,
    Column,
    age,
    container_cells,
    selector_cell,
    since,
)
from orrery.machinery.time import human_duration, parse_time
from orrery.machinery.validation import job_scheduling, job_status, names
from orrery.machinery.validation.causes import IMMUTABLE, invalid, required, unchanged
from orrery.machinery.validation.jobs import INDEXED, NON_INDEXED, job_spec, shown
from orrery.machinery.validation.placement import label_selector
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import fill_template, part_of, set_defaults
from orrery.machinery.writing.strategy import Strategy

BACKOFF_LIMIT, UNLIMITED = 6, 2**31 - 1
CONTROLLER_UID, JOB_NAME = "batch.kubernetes.io/controller-uid", "batch.kubernetes.io/job-name"
OLD_CONTROLLER_UID, OLD_JOB_NAME = "controller-uid", "job-name"
_FIXED = ("completionMode", "podFailurePolicy", "backoffLimitPerIndex", "managedBy", "successPolicy")
_FREE_WHILE_SUSPENDED = ("nodeSelector", "tolerations", "schedulingGates")


def _fill_defaults(job: Document) -> None:
    spec = part_of(job, "spec")
    if spec.get("completions") is None and spec.get("parallelism") is None:
        set_defaults(spec, completions=1)
    limited = spec.get("backoffLimitPerIndex") is not None
    set_defaults(
        spec, parallelism=1, backoffLimit=UNLIMITED if limited else BACKOFF_LIMIT, completionMode=NON_INDEXED,
        suspend=False, manualSelector=False,
        podReplacementPolicy="TerminatingOrFailed" if spec.get("podFailurePolicy") is None else "Failed",
    )
    labels = labels_of(spec.get("template") or {})
    if labels and not labels_of(job):
        part_of(job, "metadata")["labels"] = dict(labels)
    fill_job_template(spec)


def fill_job_template(spec: Document) -> None:
    """The defaults that a Job and a CronJob's template share."""
    for rule in dig(spec, "podFailurePolicy", "rules", default=()):
        for pattern in rule.get("onPodConditions") or ():
            pattern["status"] = pattern.get("status") or "True"
    fill_template(spec)


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    selector, labels = spec.get("selector"), labels_of(spec.get("template") or {})
    causes = _generated(obj, selector, labels) if selector is not None and not spec.get("manualSelector") else []
    causes += job_spec(spec, "spec")
    found = [required("spec.selector")] if selector is None else label_selector(selector, "spec.selector")
    if selector is None or (not found and not selectors.from_object(selector).matches(labels)):
        detail = "`selector` does not match template `labels`"
        found.append(invalid("spec.template.metadata.labels", labels or None, detail))
    return causes + found + _name_allows_completions(obj, spec)


def _name_allows_completions(obj: Mapping[str, Any], spec: Mapping[str, Any]) -> list[StatusCause]:
    """The Pods of an indexed Job have its name and their index as host names."""
    completions = spec.get("completions") or 0
    host = f"{name_of(obj)}-{completions - 1}"
    if spec.get("completionMode") != INDEXED or completions <= 0 or not names.label(host):
        return []
    detail = f"will not able to create pod with invalid DNS label: {host}"
    return [invalid("metadata.name", name_of(obj), detail)]


def _generated(obj: Mapping[str, Any], selector: Mapping[str, Any], labels: Mapping[str, str]) -> list[StatusCause]:
    """Labels and selector that the server generates cannot be chosen."""
    wanted = _job_labels(obj)
    causes: list[StatusCause] = []
    for key, value in wanted.items():
        field, detail = f"spec.template.metadata.labels[{key}]", f"must be '{value}'"
        if key not in labels:
            causes.append(required(field, detail))
        elif labels[key] != value:
            causes.append(invalid(field, labels, detail))
    if not label_selector(selector, "spec.selector") and not selectors.from_object(selector).matches(wanted):
        causes.append(invalid("spec.selector", selector, "`selector` not auto-generated"))
    return causes


def _job_labels(job: Mapping[str, Any]) -> dict[str, str]:
    uid, name = uid_of(job), name_of(job)
    return {OLD_CONTROLLER_UID: uid, OLD_JOB_NAME: name, CONTROLLER_UID: uid, JOB_NAME: name}


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """Only the number of Pods, limits of time, and ``suspend`` may change."""
    completions = dig(new, "spec", "completions")
    causes: list[StatusCause] = []
    if dig(new, "spec", "completionMode") != INDEXED:
        causes += unchanged(new, old, "spec.completions")
    elif completions not in (None, dig(old, "spec", "completions"), dig(new, "spec", "parallelism")):
        detail = "can only be modified in tandem with spec.parallelism"
        causes.append(invalid("spec.completions", completions, detail))
    causes += unchanged(new, old, "spec.selector") + _template_update(new, old)
    causes += [
        invalid(f"spec.{field}", shown(new["spec"], field), IMMUTABLE)
        for field in _FIXED if dig(new, "spec", field) != dig(old, "spec", field)
    ]
    return causes + job_scheduling.update(new, old)


def _template_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """While a Job without Pods is suspended, what says where its Pods run may change, and their resources."""
    status = old.get("status") or {}
    stopped = not status.get("startTime") or condition_is_true(old, "Suspended")
    if not dig(old, "spec", "suspend") or not stopped or status.get("active"):
        templates = [dig(job, "spec", "template", default={}) for job in (new, old)]
        same = templates[0] == templates[1]
        return [] if same else [invalid("spec.template", internal(templates[0], "PodTemplateSpec"), IMMUTABLE)]
    pods = [dig(job, "spec", "template", "spec", default={}) for job in (new, old)]
    same = _placeless(pods[0]) == _placeless(pods[1])
    return [] if same else [invalid("spec.template.spec", internal(pods[0], "PodSpec"), IMMUTABLE)]


def _placeless(pod: Mapping[str, Any]) -> Document:
    pod = {key: value for key, value in pod.items() if key not in _FREE_WHILE_SUSPENDED}
    pod["affinity"] = {key: value for key, value in (pod.get("affinity") or {}).items() if key != "nodeAffinity"}
    for kind in ("containers", "initContainers"):
        pod[kind] = [{**container, "resources": None} for container in pod.get(kind) or ()]
    return pod


def job_state(job: Mapping[str, Any]) -> str:
    """The STATUS of a Job."""
    for kind in ("Complete", "Failed"):
        if condition_is_true(job, kind):
            return kind
    if is_deleting(job):
        return "Terminating"
    kinds = ("Suspended", "FailureTarget", "SuccessCriteriaMet")
    return next((kind for kind in kinds if condition_is_true(job, kind)), "Running")


def is_job_finished(job: Mapping[str, Any]) -> bool:
    """Whether the Job is complete or has failed."""
    return condition_is_true(job, "Complete") or condition_is_true(job, "Failed")


def _cells(job: Mapping[str, Any], now_s: int) -> Cells:
    spec, status = job.get("spec") or {}, job.get("status") or {}
    wanted, parallelism = spec.get("completions"), spec.get("parallelism") or 0
    if wanted is None:
        wanted = f"1 of {parallelism}" if parallelism > 1 else 1
    duration = ""
    if status.get("startTime"):
        duration = since(status["startTime"], now_s)
        if status.get("completionTime"):
            duration = human_duration(parse_time(status["completionTime"]) - parse_time(status["startTime"]))
    return [
        name_of(job),
        job_state(job),
        f"{status.get('succeeded', 0)}/{wanted}",
        duration,
        age(job, now_s),
        *container_cells(spec.get("template")),
        selector_cell(spec.get("selector")),
    ]


_COLUMNS = (
    NAME,
    Column("Status", "Whether it is running, complete or failed."),
    Column("Completions", "Pods that succeeded, of those wanted."),
    Column("Duration", "How long it has been running, or how long it took."),
    AGE,
    CONTAINERS,
    IMAGES,
    SELECTOR,
)


class JobStrategy(Strategy):
    """Jobs. The server chooses their selector, and labels their Pods with it."""

    generation_of = ("spec",)
    orphans = True
    orphan_warning = (
        "child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or "
        "set propagationPolicy=Orphan to suppress this warning"
    )

    def with_identity(self, obj: Document) -> Document:
        spec = obj.get("spec") or {}
        if spec.get("manualSelector"):
            return obj
        labels = {**_job_labels(obj), **labels_of(spec.get("template") or {})}
        spec = put(spec, "template", "metadata", "labels", value=labels)
        selector = spec.get("selector") or {}
        chosen = {**(selector.get("matchLabels") or {}), CONTROLLER_UID: uid_of(obj)}
        metadata = obj["metadata"]
        if not labels_of(obj) and not names.label_value(name_of(obj)):  # a bad name is reported for the template only
            metadata = {**metadata, "labels": labels}  # the default, as in `_fill_defaults`
        return {**obj, "metadata": metadata, "spec": {**spec, "selector": {**selector, "matchLabels": chosen}}}


JOBS = Resource(
    group="batch",
    version="v1",
    plural="jobs",
    singular="job",
    kind="Job",
    namespaced=True,
    categories=("all",),
    subresources=(status_of("Job"),),
    defaults=_fill_defaults,
    validate=_validate,
    validate_update=_validate_update,
    validate_status=job_status.check,
    columns=_COLUMNS,
    cells=_cells,
    selectable_fields=readers("status.successful", successful="0"),
    strategy=JobStrategy,
)
