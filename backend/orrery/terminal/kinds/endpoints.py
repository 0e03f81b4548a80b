"""Endpoints."""

from __future__ import annotations

from orrery.machinery.objects import (
    Object,
    labels_of,
)
from orrery.machinery.resources import (
    ENDPOINTS,
)
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.context import DescribeContext


async def _describe(context: DescribeContext, obj: Object) -> str:
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj)
    writer.labels("Labels", labels_of(obj))
    writer.annotations(obj)
    writer.line(0, "Subsets:")
    for subset in obj.get("subsets") or ():
        for title, field in (("Addresses", "addresses"), ("NotReadyAddresses", "notReadyAddresses")):
            addresses = ",".join(str(one.get("ip", "")) for one in subset.get(field) or ())
            writer.line(1, f"{title}:\t{addresses or '<none>'}")
        if subset.get("ports"):
            writer.line(1, "Ports:")
            writer.write(2, "Name\tPort\tProtocol\n")
            writer.write(2, "----\t----\t--------\n")
            for port in subset["ports"]:
                writer.line(2, f"{port.get('name') or '<unset>'}\t{port.get('port')}\t{port.get('protocol', 'TCP')}")
        writer.write(0, "\n")
    writer.events(events)
    return writer.text()


DISPLAY = Display(ENDPOINTS, describe=_describe)
