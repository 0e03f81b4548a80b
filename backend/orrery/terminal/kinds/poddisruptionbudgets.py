"""PodDisruptionBudgets."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.objects import (
    Object,
    dig,
)
from orrery.machinery.resources import (
    PODDISRUPTIONBUDGETS,
)
from orrery.machinery.serving.columns import UNSET, selector_cell
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kinds.status_rows import condition_rows, generation_rows
from orrery.terminal.kubectl.describe.context import DescribeContext


async def _describe(context: DescribeContext, obj: Object) -> str:
    events = await context.events(obj)
    spec, status = obj.get("spec") or {}, obj.get("status") or {}
    writer = context.writer()
    writer.title(obj)
    if spec.get("minAvailable") is not None:
        writer.line(0, f"Min available:\t{spec['minAvailable']}")
    elif spec.get("maxUnavailable") is not None:
        writer.line(0, f"Max unavailable:\t{spec['maxUnavailable']}")
    selector = selector_cell(spec["selector"]) if spec.get("selector") is not None else UNSET
    writer.line(0, f"Selector:\t{selector}")
    writer.line(0, "Status:")
    for title, field in (
        ("Allowed disruptions", "disruptionsAllowed"), ("Current", "currentHealthy"), ("Desired", "desiredHealthy"),
        ("Total", "expectedPods"),
    ):
        writer.line(2, f"{title}:\t{status.get(field, 0)}")
    writer.events(events)
    return writer.text()


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    wanted, healthy = (int(dig(document, "status", f"{word}Healthy", default=0)) for word in ("desired", "current"))
    yield StatusRow(
        key="available", wanted=str(wanted), actual=str(healthy), wanted_count=wanted, actual_count=healthy,
        state="good" if healthy >= wanted else "bad",
    )
    yield from generation_rows(document)
    yield from condition_rows(document)


def _summary(document: Mapping[str, Any]) -> str:
    allowed = dig(document, "status", "disruptionsAllowed", default=0)
    return f"{allowed} disruptions allowed"


DISPLAY = Display(
    PODDISRUPTIONBUDGETS, describe=_describe, status_rows=_status_rows, summary=_summary, controllers=("disruption",)
)
