"""DaemonSets."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.objects import (
    Object,
    dig,
    labels_of,
    uid_of,
)
from orrery.machinery.resources import (
    DAEMONSETS,
    PODS,
)
from orrery.machinery.serving.columns import labels_cell
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kinds.status_rows import count_row, generation_rows, image_rows
from orrery.terminal.kubectl.describe.containers import template
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.workloads import pod_phases, selector_text


async def _describe(context: DescribeContext, obj: Object) -> str:
    spec, status = obj["spec"], obj.get("status") or {}
    phases = await pod_phases(context, obj)
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj)
    writer.line(0, f"Selector:\t{selector_text(spec.get('selector'))}")
    writer.line(0, f"Node-Selector:\t{labels_cell(dig(spec, 'template', 'spec', 'nodeSelector'))}")
    writer.labels("Labels", labels_of(obj))
    writer.annotations(obj)
    for field, words in (
        ("desiredNumberScheduled", "Desired Number of Nodes Scheduled"),
        ("currentNumberScheduled", "Current Number of Nodes Scheduled"),
        ("updatedNumberScheduled", "Number of Nodes Scheduled with Up-to-date Pods"),
        ("numberAvailable", "Number of Nodes Scheduled with Available Pods"),
        ("numberMisscheduled", "Number of Nodes Misscheduled"),
    ):
        writer.line(0, f"{words}: {status.get(field, 0)}")
    writer.line(0, f"Pods Status:\t{phases}")
    template(writer, spec["template"])
    writer.events(events)
    return writer.text()


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    """The desired number is one Pod on each matching node."""
    wanted = int(dig(document, "status", "desiredNumberScheduled", default=0))
    for key, field in (
        ("replicas", "currentNumberScheduled"), ("updated", "updatedNumberScheduled"), ("ready", "numberReady"),
        ("available", "numberAvailable"),
    ):
        yield count_row(key, wanted, int(dig(document, "status", field, default=0)))
    yield from generation_rows(document)
    yield from image_rows(document, [pod for _, pod in objects.children(uid_of(document), time_ns, PODS)], wanted)


def _summary(document: Mapping[str, Any]) -> str:
    status = document.get("status") or {}
    return f"{status.get('numberReady', 0)}/{status.get('desiredNumberScheduled', 0)} ready"


DISPLAY = Display(
    DAEMONSETS, describe=_describe, status_rows=_status_rows, summary=_summary, controllers=("daemonset",)
)
