"""VolumeAttributesClasses."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Object, annotations_of
from orrery.machinery.resources import VOLUMEATTRIBUTESCLASSES
from orrery.machinery.serving.columns import labels_cell
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.context import DescribeContext


async def _describe(context: DescribeContext, obj: Object) -> str:
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj, namespaced=False)
    writer.line(0, f"Annotations:\t{labels_cell(annotations_of(obj))}")
    writer.line(0, f"DriverName:\t{obj.get('driverName', '')}")
    writer.line(0, f"Parameters:\t{labels_cell(obj.get('parameters'))}")
    writer.events(events)
    return writer.text()


def _parameters(obj: Mapping[str, Any]) -> str:
    return labels_cell(obj.get("parameters"))


DISPLAY = Display(VOLUMEATTRIBUTESCLASSES, describe=_describe, summary=_parameters)
