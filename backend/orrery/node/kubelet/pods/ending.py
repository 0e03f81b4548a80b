"""Why a node ends a Pod before its containers are done. Such a Pod counts as failed."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Ending:
    """``reason`` and ``message`` of the Pod's status. ``admitted`` False: its containers never started here.
    ``disruption``: the reason of its condition DisruptionTarget, if it gets one."""

    reason: str
    message: str
    admitted: bool = True
    disruption: str = ""


OVERDUE = Ending("DeadlineExceeded", "Pod was active on the node longer than the specified deadline")
