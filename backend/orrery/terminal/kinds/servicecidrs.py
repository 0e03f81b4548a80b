"""ServiceCIDRs."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Object, conditions_of, dig, labels_of
from orrery.machinery.resources import SERVICECIDRS
from orrery.terminal.kinds.display import Display
from orrery.terminal.kinds.status_rows import only_conditions
from orrery.terminal.kubectl.describe.context import DescribeContext


def _cidrs(obj: Mapping[str, Any]) -> str:
    return ", ".join(dig(obj, "spec", "cidrs", default=()))


async def _describe(context: DescribeContext, obj: Object) -> str:
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj, namespaced=False)
    writer.labels("Labels", labels_of(obj))
    writer.annotations(obj)
    writer.line(0, f"CIDRs:\t{_cidrs(obj)}")
    if conditions_of(obj):
        writer.line(0, "Status:")
        writer.line(0, "Conditions:")
        writer.line(1, "Type\tStatus\tLastTransitionTime\tReason\tMessage")
        writer.line(1, "----\t------\t------------------\t------\t-------")
        for one in conditions_of(obj):
            fields = ("type", "status", "lastTransitionTime", "reason", "message")
            writer.line(1, "\t".join(str(one.get(field) or "") for field in fields))
    writer.events(events)
    return writer.text()


DISPLAY = Display(SERVICECIDRS, describe=_describe, status_rows=only_conditions, summary=_cidrs)
