"""PodTemplates."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.resources import PODTEMPLATES
from orrery.machinery.serving.columns import container_cells
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.generic import describe_generic


def _images(obj: Mapping[str, Any]) -> str:
    return str(container_cells(obj.get("template"))[1])


DISPLAY = Display(PODTEMPLATES, describe=describe_generic, summary=_images)
