"""Trace events of controllers. Control loops in other packages emit those of ``client.events`` too."""

from orrery.client.events import LoopStarted, Reconciled, WorkChanged
from orrery.kernel import TraceEvent, event

__all__ = ["LoopStarted", "Reconciled", "WorkChanged", "ZonesChanged"]


@event("ZonesChanged")
class ZonesChanged(TraceEvent):
    """How the node lifecycle controller judges the zones. Each has its name, the number of nodes that are ready and
    that are not, its state, and the interval between the evictions of two nodes (0: no evictions)."""

    controller: str
    zones: list[tuple[str, int, int, str, int]]
