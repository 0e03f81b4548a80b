"""Namespaces."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.objects import (
    Object,
    dig,
    labels_of,
)
from orrery.machinery.resources import LIMITRANGES, NAMESPACES, RESOURCEQUOTAS
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kinds.persistentvolumes import phase_summary
from orrery.terminal.kinds.status_rows import condition_rows
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.quotas import of_namespace
from orrery.terminal.kubectl.describe.writer import date


async def _describe(context: DescribeContext, obj: Object) -> str:
    name = obj["metadata"]["name"]
    quotas, ranges = [await context.api.items(kind, name) for kind in (RESOURCEQUOTAS, LIMITRANGES)]
    writer = context.writer()
    writer.line(0, f"Name:\t{name}")
    writer.labels("Labels", labels_of(obj))
    writer.annotations(obj)
    writer.line(0, f"Status:\t{dig(obj, 'status', 'phase', default='')}")
    conditions = dig(obj, "status", "conditions", default=())
    if conditions:
        writer.write(0, "Conditions:\n  Type\tStatus\tLastTransitionTime\tReason\tMessage\n")
        writer.write(1, "----\t------\t------------------\t------\t-------\n")
        for one in conditions:
            writer.line(1, f"{one['type']} \t{one['status']} \t{date(one.get('lastTransitionTime'))} \t"
                          f"{one.get('reason', '')} \t{one.get('message', '')}")
    of_namespace(writer, quotas, ranges)
    return writer.text()


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    phase = str(dig(document, "status", "phase", default="Active"))
    yield StatusRow(key="phase", wanted="Active", actual=phase, state="good" if phase == "Active" else "moving")
    yield from condition_rows(document)


DISPLAY = Display(
    NAMESPACES,
    describe=_describe,
    status_rows=_status_rows,
    summary=phase_summary,
    controllers=("namespace", "serviceaccount"),
)
