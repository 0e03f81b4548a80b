"""VolumeAttachments."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.objects import (
    dig,
)
from orrery.machinery.resources import (
    VOLUMEATTACHMENTS,
)
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kubectl.describe.generic import describe_generic


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    attached = bool(dig(document, "status", "attached"))
    failure = str(dig(document, "status", "attachError", "message", default=""))
    yield StatusRow(
        key="phase", wanted="attached", actual="attached" if attached else "attaching", why=failure,
        state="good" if attached else "bad" if failure else "moving",
    )


DISPLAY = Display(VOLUMEATTACHMENTS, describe=describe_generic, status_rows=_status_rows, controllers=("csi-attacher",))
