"""FlowSchemas."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import dig
from orrery.machinery.resources import FLOWSCHEMAS
from orrery.terminal.kinds.display import Display
from orrery.terminal.kinds.status_rows import only_conditions
from orrery.terminal.kubectl.describe.generic import describe_generic


def _summary(document: Mapping[str, Any]) -> str:
    level = dig(document, "spec", "priorityLevelConfiguration", "name", default="")
    return f"{dig(document, 'spec', 'matchingPrecedence', default='')} → {level}"


DISPLAY = Display(FLOWSCHEMAS, describe=describe_generic, status_rows=only_conditions, summary=_summary)
