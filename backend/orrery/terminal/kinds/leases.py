"""Leases."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.objects import (
    dig,
)
from orrery.machinery.resources import (
    LEASES,
)
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kubectl.describe.generic import describe_generic

SECOND_NS = 1_000_000_000


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    yield lease_row(document, objects, time_ns)


def lease_row(lease: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> StatusRow:
    """How long ago the lease was renewed, next to how long it lasts."""
    lasts_s = int(dig(lease, "spec", "leaseDurationSeconds", default=40))
    age_s = max(0.0, (time_ns - objects.ns_of(dig(lease, "spec", "renewTime"))) / SECOND_NS)
    return StatusRow(
        key="lease", name=str(dig(lease, "spec", "holderIdentity", default="")), wanted=str(lasts_s),
        actual=f"{age_s:.0f}", wanted_count=lasts_s, actual_count=min(age_s, lasts_s),
        state="good" if age_s <= lasts_s else "bad",
    )


DISPLAY = Display(LEASES, describe=describe_generic, status_rows=_status_rows)
