"""ConfigMaps."""

from __future__ import annotations

import base64
from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Object
from orrery.machinery.resources import (
    CONFIGMAPS,
)
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.context import DescribeContext


async def _describe(context: DescribeContext, obj: Object) -> str:
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj)
    writer.described(obj)
    writer.write(0, "\nData\n====\n")
    data = obj.get("data") or {}
    for key in sorted(data):
        writer.write(0, f"{key}:\n----\n{data[key]}\n\n")
    writer.write(0, "\nBinaryData\n====\n")
    binary = obj.get("binaryData") or {}
    for key in sorted(binary):
        writer.line(0, f"{key}: {len(base64.b64decode(binary[key]))} bytes")
    writer.write(0, "\n")
    writer.events(events)
    return writer.text()


def keys_summary(document: Mapping[str, Any]) -> str:
    """How many keys a ConfigMap or a Secret has."""
    count = len(document.get("data") or {})
    return f"{count} key" if count == 1 else f"{count} keys"


DISPLAY = Display(CONFIGMAPS, describe=_describe, summary=keys_summary)
