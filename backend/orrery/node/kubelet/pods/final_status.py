"""The status of containers that the runtime does not have: removed ones, and those in a Pod's last status that it has
not seen exit (``convertToAPIContainerStatuses``, ``TerminatePod``)."""

from __future__ import annotations

from typing import Any

Status = dict[str, Any]

_LOST = {
    "exitCode": 137, "reason": "ContainerStatusUnknown",
    "message": "The container could not be located when the pod was terminated",
}
_VANISHED = {
    **_LOST, "message": "The container could not be located when the pod was deleted.  The container used to be Running"
}
RESTARTING_ALL = "RestartingAllContainers"
_REMOVED = {"reason": RESTARTING_ALL, "message": "The container is removed because RestartAllContainers in place"}
ASSUMED_DONE = {
    "exitCode": 0, "reason": "Completed",
    "message": "Unable to get init container status from container runtime and pod has been initialized, treat it as "
    "exited normally",
}


def without_container(reported: Status, waiting: Status, *, restarting: bool, deleting: bool) -> Status:
    """The states and restart count of a container that the runtime does not have, from its last status. The old id
    stays until the next attempt is counted. ``restarting``: it was removed to restart all containers."""
    state, last = reported.get("state") or {"waiting": {}}, reported.get("lastState") or {}
    count, kept = int(reported.get("restartCount") or 0), {}
    if restarting and "waiting" not in state:
        waiting, last, count = dict(_REMOVED), {"terminated": {**_REMOVED, "exitCode": 137}}, count + 1
    elif "running" in state:
        last, count = last or {"terminated": dict(_VANISHED)}, count + (not deleting)
    elif reported.get("containerID"):
        last, kept = state if "terminated" in state else last, {"containerID": reported["containerID"]}
    return {**kept, "state": {"waiting": waiting}, "lastState": last, "restartCount": count}


def with_lost(inits: list[Status], mains: list[Status]) -> tuple[list[Status], list[Status]]:
    """The statuses of the init and main containers. Those that never began keep waiting, unless their turn had come."""
    initialized = not inits or inits[-1]["ready"] or any(map(has_begun, mains))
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
