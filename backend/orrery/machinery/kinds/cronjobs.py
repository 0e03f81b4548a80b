"""CronJobs."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.expressions.cron import parse_schedule, time_zone
from orrery.machinery.kinds.jobs import fill_job_template
from orrery.machinery.objects import Document, dig, name_of
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import (
    AGE,
    CONTAINERS,
    IMAGES,
    NAME,
    NONE,
    SELECTOR,
    Cells,
    Column,
    age,
    container_cells,
    selector_cell,
    since,
)
from orrery.machinery.validation.causes import invalid, not_supported, required
from orrery.machinery.validation.jobs import job_spec
from orrery.machinery.validation.pod_fields import choice
from orrery.machinery.validation.workloads import counts
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import part_of, set_defaults
from orrery.machinery.writing.strategy import Strategy

POLICIES = ALLOW, FORBID, REPLACE = "Allow", "Forbid", "Replace"
NAME_LONGEST = 52  # its Jobs have eleven more characters, and at most 63


def _fill_defaults(cron_job: Document) -> None:
    spec = part_of(cron_job, "spec")
    set_defaults(
        spec, concurrencyPolicy=ALLOW, suspend=False, successfulJobsHistoryLimit=3, failedJobsHistoryLimit=1
    )
    template = part_of(spec, "jobTemplate")
    fill_job_template(part_of(template, "spec"))
    for each in (template, template["spec"]["template"]):  # so that an empty one is no change
        part_of(each, "metadata")


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    causes = _schedule(spec.get("schedule") or "") + counts(spec, "startingDeadlineSeconds")
    causes += _zone(spec.get("timeZone")) + choice(spec.get("concurrencyPolicy"), POLICIES, "spec.concurrencyPolicy")
    job, path = dig(spec, "jobTemplate", "spec", default={}), "spec.jobTemplate.spec"
    causes += job_spec(job, path)
    if job.get("selector") is not None:
        causes.append(invalid(f"{path}.selector", job["selector"], "`selector` will be auto-generated"))
    if job.get("manualSelector"):
        causes.append(not_supported(f"{path}.manualSelector", True, ("nil", "false")))
    return causes + counts(spec, "successfulJobsHistoryLimit", "failedJobsHistoryLimit")


def _validate_new(obj: Mapping[str, Any]) -> list[StatusCause]:
    if len(name_of(obj)) <= NAME_LONGEST:
        return []
    return [invalid("metadata.name", name_of(obj), f"must be no more than {NAME_LONGEST} characters")]


def _schedule(text: str) -> list[StatusCause]:
    if not text:
        return [required("spec.schedule")]
    if "TZ" in text:
        detail = "cannot use TZ or CRON_TZ in schedule, use timeZone field instead"
        return [invalid("spec.schedule", text, detail)]
    try:
        parse_schedule(text)
    except ValueError as error:
        return [invalid("spec.schedule", text, str(error))]
    return []


def _zone(name: str | None) -> list[StatusCause]:
    if name == "":
        return [invalid("spec.timeZone", name, "timeZone must be nil or non-empty string")]
    if name is not None and name.lower() == "local":
        detail = "timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones"
        return [invalid("spec.timeZone", name, detail)]
    try:
        time_zone(name)
    except ValueError as error:
        return [invalid("spec.timeZone", name, str(error))]
    return []


def _cells(cron_job: Mapping[str, Any], now_s: int) -> Cells:
    spec, status = cron_job.get("spec") or {}, cron_job.get("status") or {}
    last, job = status.get("lastScheduleTime"), dig(spec, "jobTemplate", "spec", default={})
    return [
        name_of(cron_job),
        spec.get("schedule", ""),
        spec.get("timeZone") or NONE,
        "True" if spec.get("suspend") else "False",
        len(status.get("active") or ()),
        since(last, now_s) if last else NONE,
        age(cron_job, now_s),
        *container_cells(job.get("template")),
        selector_cell(job.get("selector")),
    ]


_COLUMNS = (
    NAME,
    Column("Schedule", "When Jobs are created, in Cron format."),
    Column("Timezone", "The time zone of the schedule."),
    Column("Suspend", "Whether no Jobs are created for now."),
    Column("Active", "Its Jobs that are running.", "integer"),
    Column("Last Schedule", "How long ago the last Job was due."),
    AGE,
    CONTAINERS,
    IMAGES,
    SELECTOR,
)


class CronJobStrategy(Strategy):
    """A change of the spec raises the generation."""

    generation_of = ("spec",)


CRONJOBS = Resource(
    group="batch",
    version="v1",
    plural="cronjobs",
    singular="cronjob",
    kind="CronJob",
    namespaced=True,
    short_names=("cj",),
    categories=("all",),
    subresources=(status_of("CronJob"),),
    defaults=_fill_defaults,
    validate=_validate,
    validate_new=_validate_new,
    columns=_COLUMNS,
    cells=_cells,
    strategy=CronJobStrategy,
)
