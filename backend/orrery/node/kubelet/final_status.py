"""The containers in a Pod's last status: one counts as lost if the runtime has not seen it exit (``TerminatePod``)."""

from __future__ import annotations

from typing import Any

Status = dict[str, Any]

_LOST = {
    "exitCode": 137, "reason": "ContainerStatusUnknown",
    "message": "The container could not be located when the pod was terminated",
}  # fmt: skip


def with_lost(inits: list[Status], mains: list[Status], *, initialized: bool) -> tuple[list[Status], list[Status]]:
    """The statuses of the init and main containers. Those that never began keep waiting, unless their turn had come."""
    begun = max((at for at, status in enumerate(inits) if has_begun(status)), default=0)
    return (
        [_ended(status) if at <= begun else status for at, status in enumerate(inits)],
        [_ended(status) for status in mains] if initialized else mains,
    )


def has_begun(status: Status) -> bool:
    """Whether a container runs or has run."""
    return "waiting" not in status["state"] or bool(status["lastState"].get("terminated"))


def _ended(status: Status) -> Status:
    if "terminated" in status["state"]:
        return status
    return {**status, "state": {"terminated": dict(_LOST)}, "ready": False, "started": False}
