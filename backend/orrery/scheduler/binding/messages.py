"""The texts of a Pod's Events and of its PodScheduled condition."""

from __future__ import annotations

from orrery.machinery.objects import Document, find_condition

UNSCHEDULABLE = "Unschedulable"
SCHEDULER_ERROR = "SchedulerError"
MESSAGE_LIMIT = 1024


def scheduled_message(pod_key: str, node: str) -> str:
    """The message of the Scheduled event."""
    return f"Successfully assigned {pod_key} to {node}"


def shortened(message: str) -> str:
    """The message, cut to the longest note that an Event may have."""
    return message if len(message) <= MESSAGE_LIMIT else message[: MESSAGE_LIMIT - 4] + " ..."


def condition_patch(
    pod: Document, reason: str, message: str, now: str, nominated: str | None = None, announced: str = ""
) -> Document | None:
    """The patch that sets ``PodScheduled: False`` and ``nominatedNodeName`` ("" for none, None to leave it); None if
    nothing changes. ``announced``: the node that was already set, although ``pod`` may be older."""
    condition: Document = {"type": "PodScheduled", "status": "False", "reason": reason, "message": message}
    generation = pod["metadata"].get("generation")
    if generation:
        condition["observedGeneration"] = generation
    old = find_condition(pod, "PodScheduled") or {}
    status: Document = nomination_patch(pod, nominated, announced)
    if any(old.get(name) != value for name, value in condition.items()):
        since = now if old.get("status") != "False" else old.get("lastTransitionTime", now)
        status["conditions"] = [condition | {"lastProbeTime": None, "lastTransitionTime": since}]
    return {"status": status} if status else None


def nomination_patch(pod: Document, nominated: str | None, announced: str = "") -> Document:
    """The change of the Pod's status that sets ``nominatedNodeName``."""
    known = announced or (pod.get("status") or {}).get("nominatedNodeName") or ""
    if nominated is None or nominated == known:
        return {}
    return {"nominatedNodeName": nominated or None}
