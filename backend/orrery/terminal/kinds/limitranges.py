"""LimitRanges."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Object, dig
from orrery.machinery.resources import LIMITRANGES
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.quotas import limits


async def _describe(context: DescribeContext, obj: Object) -> str:
    writer = context.writer()
    writer.title(obj)
    limits(writer, [obj], "")
    return writer.text()


def _summary(document: Mapping[str, Any]) -> str:
    return ", ".join(str(item.get("type")) for item in dig(document, "spec", "limits", default=()))


DISPLAY = Display(LIMITRANGES, describe=_describe, summary=_summary)
