"""ComponentStatuses: whether the control plane's programs answer. Deprecated, and computed when it is asked for."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import name_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import NAME, Cells, Column
from orrery.machinery.writing.strategy import Strategy


class ComponentStatusStrategy(Strategy):
    """ComponentStatuses are read-only and deprecated."""

    warning = "v1 ComponentStatus is deprecated in v1.19+"


def _cells(component: Mapping[str, Any], now_s: int) -> Cells:
    healthy = next(iter(component["conditions"]))
    status = {"True": "Healthy", "False": "Unhealthy"}.get(healthy["status"], "Unknown")
    return [name_of(component), status, healthy.get("message", ""), healthy.get("error", "")]


COMPONENTSTATUSES = Resource(
    group="",
    version="v1",
    plural="componentstatuses",
    singular="componentstatus",
    kind="ComponentStatus",
    namespaced=False,
    short_names=("cs",),
    verbs=("get", "list"),
    columns=(
        NAME,
        Column("Status", "Whether the program responds."),
        Column("Message", "What it answers."),
        Column("Error", "Why it does not."),
    ),
    cells=_cells,
    strategy=ComponentStatusStrategy,
)
