"""ResourceQuotas."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import Object, dig
from orrery.machinery.resources import RESOURCEQUOTAS
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.quotas import amounts, scopes


async def _describe(context: DescribeContext, obj: Object) -> str:
    writer = context.writer()
    writer.title(obj)
    scopes(writer, obj, 0, " * ")
    writer.line(0, "Resource\tUsed\tHard")
    writer.line(0, "--------\t----\t----")
    amounts(writer, obj, 0)
    return writer.text()


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    """What is used of each resource."""
    used = dig(document, "status", "used", default={})
    for name, most in sorted(dig(document, "spec", "hard", default={}).items()):
        now = used.get(name, "0")
        share = quantity.nano(now) / 10**9
        yield StatusRow(
            key="quota", name=name, wanted=str(most), actual=str(now), wanted_count=quantity.nano(most) / 10**9,
            actual_count=share, state="good" if quantity.compare(now, most) < 0 else "moving",
        )


def _summary(document: Mapping[str, Any]) -> str:
    hard, used = (dig(document, "status", field, default={}) for field in ("hard", "used"))
    return ", ".join(f"{name} {used.get(name, '0')}/{hard[name]}" for name in sorted(hard)[:3])


DISPLAY = Display(
    RESOURCEQUOTAS, describe=_describe, status_rows=_status_rows, summary=_summary, controllers=("resourcequota",)
)
