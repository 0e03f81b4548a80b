"""APIServices."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.objects import dig
from orrery.machinery.resources import APISERVICES
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kinds.status_rows import condition_rows
from orrery.terminal.kubectl.describe.generic import describe_generic


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    yield from condition_rows(document)


def _summary(document: Mapping[str, Any]) -> str:
    service = dig(document, "spec", "service")
    return f"{service.get('namespace')}/{service.get('name')}" if service else "Local"


DISPLAY = Display(APISERVICES, describe=describe_generic, status_rows=_status_rows, summary=_summary)
