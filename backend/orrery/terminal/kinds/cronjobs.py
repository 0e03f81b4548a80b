"""CronJobs."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.objects import Object, dig
from orrery.machinery.resources import CRONJOBS
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kubectl.describe.containers import template
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.workloads import selector_text
from orrery.terminal.kubectl.describe.writer import date, printed_bool

_UNSET = "<unset>"


async def _describe(context: DescribeContext, obj: Object) -> str:
    spec, status = obj["spec"], obj.get("status") or {}
    job = dig(spec, "jobTemplate", "spec", default={})
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj)
    writer.described(obj)
    deadline_s, last = spec.get("startingDeadlineSeconds"), status.get("lastScheduleTime")
    writer.line(0, f"Schedule:\t{spec.get('schedule')}")
    writer.line(0, f"Concurrency Policy:\t{spec.get('concurrencyPolicy')}")
    writer.line(0, f"Suspend:\t{printed_bool(spec.get('suspend'))}")
    writer.line(0, f"Time Zone:\t{spec.get('timeZone', _UNSET)}")
    writer.line(0, f"Successful Job History Limit:\t{spec.get('successfulJobsHistoryLimit', _UNSET)}")
    writer.line(0, f"Failed Job History Limit:\t{spec.get('failedJobsHistoryLimit', _UNSET)}")
    writer.line(0, f"Starting Deadline Seconds:\t{_UNSET if deadline_s is None else f'{deadline_s}s'}")
    writer.line(0, f"Selector:\t{selector_text(job['selector']) if job.get('selector') else _UNSET}")
    writer.line(0, f"Parallelism:\t{job.get('parallelism', _UNSET)}")
    writer.line(0, f"Completions:\t{job.get('completions', _UNSET)}")
    if job.get("activeDeadlineSeconds") is not None:
        writer.line(0, f"Active Deadline Seconds:\t{job['activeDeadlineSeconds']}s")
    template(writer, job["template"])
    writer.line(0, f"Last Schedule Time:\t{date(last) if last else _UNSET}")
    active = ", ".join(str(each.get("name")) for each in status.get("active") or ())
    writer.line(0, f"Active Jobs:\t{active or '<none>'}")
    writer.events(events)
    return writer.text()


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    """Its Jobs that are running."""
    active = len(dig(document, "status", "active", default=()))
    yield StatusRow(key="jobs", wanted="", actual=str(active), state="moving" if active else "good")


def _summary(document: Mapping[str, Any]) -> str:
    schedule = str(dig(document, "spec", "schedule", default=""))
    return f"{schedule}, suspended" if dig(document, "spec", "suspend") else schedule


DISPLAY = Display(
    CRONJOBS, describe=_describe, status_rows=_status_rows, summary=_summary, controllers=("cronjob",)
)
