"""ResourceClaims."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.kinds.resourceclaims import state
from orrery.machinery.resources import RESOURCECLAIMS
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kubectl.describe.generic import describe_generic


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    found = state(document)
    yield StatusRow(
        key="phase", wanted="allocated", actual=found, state="good" if found.startswith("allocated") else "moving"
    )


DISPLAY = Display(RESOURCECLAIMS, describe=describe_generic, status_rows=_status_rows, summary=state)
