"""Secrets."""

from __future__ import annotations

import base64

from orrery.machinery.encoding.byte_text import text_of
from orrery.machinery.objects import Object
from orrery.machinery.resources import (
    SECRETS,
)
from orrery.terminal.kinds.configmaps import keys_summary
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.context import DescribeContext


async def _describe(context: DescribeContext, obj: Object) -> str:
    writer = context.writer()
    writer.title(obj)
    writer.described(obj)
    writer.write(0, f"\nType:\t{obj.get('type', '')}\n")
    writer.write(0, "\nData\n====\n")
    data = obj.get("data") or {}
    for key in sorted(data):
        value = base64.b64decode(data[key])
        if key == "token" and obj.get("type") == "kubernetes.io/service-account-token":
            writer.line(0, f"{key}:\t{text_of(value)}")
        else:
            writer.line(0, f"{key}:\t{len(value)} bytes")
    return writer.text()


DISPLAY = Display(SECRETS, describe=_describe, summary=keys_summary)
