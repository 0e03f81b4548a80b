"""DeviceTaintRules."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.objects import find_condition
from orrery.machinery.resources import DEVICETAINTRULES
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kubectl.describe.generic import describe_generic


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    reason = (find_condition(document, "EvictionInProgress") or {}).get("reason", "")
    is_evicting = reason == "PodsPendingEviction"
    yield StatusRow(key="phase", wanted="", actual=reason, state="moving" if is_evicting else "good")


DISPLAY = Display(DEVICETAINTRULES, describe=describe_generic, status_rows=_status_rows)
