"""Faults of processes."""
from __future__ import annotations

from typing import TYPE_CHECKING

from orrery.kernel.faults.definition import Fault, Repair
from orrery.kernel.localized import localized

if TYPE_CHECKING:
    from orrery.kernel.process import Process


def _cannot_start(process: Process) -> str:
    if process.host.up:
        return ""
    return localized(
        "{component} cannot start: its host {host} is down. Restart the host first.",
        component=process.id, host=process.host.name,
    )


PROCESS_FAULTS = (
    Fault(
        name="crash-process",
        target="process",
        run=lambda process: process.crash(),
        present=lambda process: [{}] if process.host.up and not (process.alive or process.awaits_container) else [],
        repaired_by="restart-process",
        ends=("hang-process",),
        in_chaos=True,
        stops=True,
    ),
    Fault(
        name="hang-process",
        target="process",
        run=lambda process: process.hang(),
        present=lambda process: [{}] if process.state == "hung" else [],
        repaired_by="resume-process",
        in_chaos=True,
        stops=True,
    ),
)
PROCESS_REPAIRS = (
    Repair(
        name="restart-process", target="process", run=lambda process: process.restart(), refusal=_cannot_start,
        undoes=("crash-process", "hang-process"),
    ),
    Repair(name="resume-process", target="process", run=lambda process: process.resume(), undoes=("hang-process",)),
)
