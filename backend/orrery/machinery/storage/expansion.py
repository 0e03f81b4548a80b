"""How far the expansion of a claim's volume is. The resizer and then a kubelet write this into the claim's status.

Sources: kubernetes-csi/external-resizer (resize_status.go); Kubernetes, pkg/volume/util (resize_util.go).
"""

from __future__ import annotations

from orrery.machinery import quantity
from orrery.machinery.objects import Document, Object, conditions_of, dig, is_deleting, put, set_condition
from orrery.machinery.storage.volumes import requested_by

RESIZING, PENDING, FAILED = "Resizing", "FileSystemResizePending", "ControllerResizeError"  # conditions
IN_CONTROLLER, INFEASIBLE = "ControllerResizeInProgress", "ControllerResizeInfeasible"
FOR_NODE, ON_NODE, NODE_INFEASIBLE = "NodeResizePending", "NodeResizeInProgress", "NodeResizeInfeasible"
NODE_FAILED = "NodeResizeError"  # a condition

_UNCERTAIN = ("Canceled", "DeadlineExceeded", "Unavailable", "ResourceExhausted", "Aborted")  # codes of gRPC
_HOPELESS = ("InvalidArgument", "OutOfRange", "NotFound")


def progress_of(claim: Object) -> str:
    """The step that the expansion is in; ``""`` if there is none."""
    return str(dig(claim, "status", "allocatedResourceStatuses", "storage", default=""))


def allocated_to(claim: Object) -> str:
    """The size of the last expansion that was begun; ``""`` if there was none."""
    return str(dig(claim, "status", "allocatedResources", "storage", default=""))


def waits_for_node(claim: Object) -> bool:
    """Whether the volume has grown, and a kubelet has yet to resize its file system."""
    return progress_of(claim) in (FOR_NODE, ON_NODE)


def in_step(claim: Document, progress: str) -> Document:
    """The claim in another step."""
    return put(claim, "status", "allocatedResourceStatuses", "storage", value=progress)


def with_condition(claim: Document, kind: str, now: str, message: str = "") -> Document:
    """The claim with a condition that is true."""
    condition = {"type": kind, "status": "True", **({"message": message} if message else {})}
    return put(claim, "status", "conditions", value=set_condition(conditions_of(claim), condition, now))


def after_error(claim: Document, error: str, now: str, *, on_node: bool) -> Document:
    """The claim after a driver's error; the same claim if the volume may still be growing."""
    code = error.partition("code = ")[2].partition(" ")[0]
    if code in _UNCERTAIN:
        return claim
    claim = with_condition(claim, NODE_FAILED if on_node else FAILED, now, f"failed to expand pvc with {error}")
    return in_step(claim, NODE_INFEASIBLE if on_node else INFEASIBLE) if code in _HOPELESS else claim


def without_progress(claim: Document) -> Document:
    """The claim without the step and the conditions of an expansion."""
    steps = dig(claim, "status", "allocatedResourceStatuses", default={})
    own = (RESIZING, PENDING, FAILED, NODE_FAILED)
    status = {
        **claim["status"],
        "conditions": [one for one in conditions_of(claim) if one["type"] not in own],
        "allocatedResourceStatuses": {name: step for name, step in steps.items() if name != "storage"},
    }
    return {**claim, "status": {name: value for name, value in status.items() if value}}


def expanded_to(claim: Document, size: str) -> Document:
    """The claim after the last step."""
    return put(without_progress(claim), "status", "capacity", "storage", value=size)


def needs_expansion(claim: Document) -> bool:
    """Whether a bound claim requests more than it has."""
    if is_deleting(claim) or dig(claim, "status", "phase") != "Bound":
        return False
    return quantity.compare(requested_by(claim), dig(claim, "status", "capacity", "storage", default="0")) > 0
