"""PriorityClasses."""

from __future__ import annotations

from orrery.machinery.objects import (
    Object,
    annotations_of,
    dig,
)
from orrery.machinery.resources import (
    PRIORITYCLASSES,
)
from orrery.machinery.serving.columns import NONE, labels_cell
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.writer import go_bool


async def _describe(context: DescribeContext, obj: Object) -> str:
    events = await context.events(obj)
    writer = context.writer()
    writer.line(0, f"Name:\t{dig(obj, 'metadata', 'name')}")
    writer.line(0, f"Value:\t{obj.get('value', 0)}")
    writer.line(0, f"GlobalDefault:\t{go_bool(bool(obj.get('globalDefault')))}")
    writer.line(0, f"PreemptionPolicy:\t{obj.get('preemptionPolicy', '')}")
    writer.line(0, f"Description:\t{obj.get('description', '')}")
    writer.line(0, f"Annotations:\t{labels_cell(annotations_of(obj)) or NONE}")
    writer.events(events)
    return writer.text()


DISPLAY = Display(PRIORITYCLASSES, describe=_describe)
