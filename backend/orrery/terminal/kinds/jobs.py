"""Jobs."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.kinds.jobs import job_state
from orrery.machinery.objects import Object, dig, uid_of
from orrery.machinery.resources import JOBS, PODS
from orrery.machinery.time import human_duration, parse_time
from orrery.machinery.validation.jobs import INDEXED
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kinds.status_rows import condition_rows, count_row, image_rows
from orrery.terminal.kubectl.describe.containers import template
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.workloads import selector_text
from orrery.terminal.kubectl.describe.writer import PrefixWriter, date, go_bool

INDEXES_LONGEST = 50


async def _describe(context: DescribeContext, obj: Object) -> str:
    spec, status = obj["spec"], obj.get("status") or {}
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj)
    writer.line(0, f"Selector:\t{selector_text(spec.get('selector'))}")
    writer.described(obj)
    writer.controller(obj)
    writer.line(0, f"Parallelism:\t{spec.get('parallelism', 1)}")
    writer.line(0, f"Completions:\t{spec.get('completions', '<unset>')}")
    writer.line(0, f"Completion Mode:\t{spec.get('completionMode', '')}")
    writer.line(0, f"Suspend:\t{go_bool(spec.get('suspend'))}")
    writer.line(0, f"Backoff Limit:\t{spec.get('backoffLimit', '')}")
    if spec.get("ttlSecondsAfterFinished") is not None:
        writer.line(0, f"TTL Seconds After Finished:\t{spec['ttlSecondsAfterFinished']}")
    _times(writer, status)
    if spec.get("activeDeadlineSeconds") is not None:
        writer.line(0, f"Active Deadline Seconds:\t{spec['activeDeadlineSeconds']}s")
    active = f"{status.get('active', 0)} Active"
    if status.get("ready") is not None:
        active += f" ({status['ready']} Ready)"
    ended = f"{status.get('succeeded', 0)} Succeeded / {status.get('failed', 0)} Failed"
    writer.line(0, f"Pods Statuses:\t{active} / {ended}")
    if spec.get("completionMode") == INDEXED:
        writer.line(0, f"Completed Indexes:\t{_shortened(status.get('completedIndexes') or '')}")
    template(writer, spec["template"])
    writer.events(events)
    return writer.text()


def _times(writer: PrefixWriter, status: Mapping[str, Any]) -> None:
    start, end = status.get("startTime"), status.get("completionTime")
    if start:
        writer.line(0, f"Start Time:\t{date(start)}")
    if end:
        writer.line(0, f"Completed At:\t{date(end)}")
    if start and end:
        writer.line(0, f"Duration:\t{human_duration(parse_time(end) - parse_time(start))}")


def _shortened(indexes: str) -> str:
    """At most fifty characters, whole intervals only."""
    if len(indexes) <= INDEXES_LONGEST:
        return indexes or "<none>"
    return indexes[: indexes.rfind(",", 0, INDEXES_LONGEST) + 1] + "..."


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    spec, status = document["spec"], document.get("status") or {}
    failed = job_state(document) == "Failed"
    succeeded = int(status.get("succeeded") or 0)
    yield count_row("succeeded", int(spec.get("completions") or 1), succeeded, failed=failed)
    pods = [pod for _, pod in objects.children(uid_of(document), time_ns, PODS)]
    yield from image_rows(document, pods, int(status.get("active") or 0))
    yield from condition_rows(document)


def _summary(document: Mapping[str, Any]) -> str:
    wanted = dig(document, "spec", "completions", default=1)
    return f"{job_state(document)}, {dig(document, 'status', 'succeeded', default=0)}/{wanted}"


DISPLAY = Display(
    JOBS, describe=_describe, status_rows=_status_rows, summary=_summary, controllers=("job", "ttl-after-finished")
)
