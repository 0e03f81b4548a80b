"""CSINodes."""

from __future__ import annotations

from orrery.machinery.objects import (
    Object,
    dig,
    meta,
)
from orrery.machinery.resources import (
    CSINODES,
)
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.writer import date, go_list


async def _describe(context: DescribeContext, obj: Object) -> str:
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj, namespaced=False)
    writer.described(obj)
    writer.line(0, f"CreationTimestamp:\t{date(meta(obj).get('creationTimestamp'))}")
    writer.line(0, "Spec:")
    drivers = dig(obj, "spec", "drivers", default=None)
    if drivers is not None:
        writer.line(1, "Drivers:")
        for driver in drivers:
            writer.line(2, f"{driver.get('name', '')}:")
            writer.line(3, f"Node ID:\t{driver.get('nodeID', '')}")
            count = dig(driver, "allocatable", "count")
            if count is not None:
                writer.line(3, "Allocatables:")
                writer.line(4, f"Count:\t{count}")
            if driver.get("topologyKeys") is not None:
                writer.line(3, f"Topology Keys:\t{go_list(driver['topologyKeys'])}")
    writer.events(events)
    return writer.text()


DISPLAY = Display(CSINODES, describe=_describe)
