"""IPAddresses."""

from __future__ import annotations

from orrery.machinery.kinds.ipaddresses import parent_of
from orrery.machinery.objects import Object, dig, labels_of
from orrery.machinery.resources import IPADDRESSES
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.context import DescribeContext

_FIELDS = ("Group", "Resource", "Namespace", "Name")


async def _describe(context: DescribeContext, obj: Object) -> str:
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj, namespaced=False)
    writer.labels("Labels", labels_of(obj))
    writer.annotations(obj)
    reference = dig(obj, "spec", "parentRef")
    if reference is not None:
        writer.line(0, "Parent Reference:")
        for field in _FIELDS:
            writer.line(1, f"{field}:\t{reference.get(field.lower()) or ''}")
    writer.events(events)
    return writer.text()


DISPLAY = Display(IPADDRESSES, describe=_describe, summary=parent_of)
