"""Whether an object's own status reports a problem. Like `kubectl get`, this knows only what is stored."""

import re

from orrery.machinery.kinds.pods import pod_status
from orrery.machinery.objects import Document, dig, is_deleting, pod_is_ready, pod_phase
from orrery.machinery.resources import (
    DAEMONSETS,
    DEPLOYMENTS,
    EVENTS,
    PODS,
    REPLICASETS,
    REPLICATIONCONTROLLERS,
    STATEFULSETS,
    Resource,
)
from orrery.records.objects import Health

WORST_FIRST: tuple[Health, ...] = ("failing", "warning", "ok")

_STARTING = re.compile(r"Pending|SchedulingGated|ContainerCreating|PodInitializing|Init:\d+/\d+|Running")
_FAILING = frozenset({"Ready=False", "Ready=Unknown", "Failed=True", "ReplicaFailure=True", "Denied=True"})
_WARNING = frozenset({
    "Available=False", "Established=False", "Accepted=False", "AbleToScale=False", "ScalingActive=False",
    "MemoryPressure=True", "DiskPressure=True", "PIDPressure=True", "NetworkUnavailable=True",
})


def health_of(resource: Resource, document: Document) -> Health:
    """A "warning" may pass by itself, such as that of a Pod that is still starting."""
    if is_deleting(document):
        return "warning"
    if resource is EVENTS:
        return "warning" if document.get("type") == "Warning" else "ok"
    status = document.get("status")
    status = status if isinstance(status, dict) else {}  # a custom object may have anything here
    conditions, phase = _conditions(status), status.get("phase")
    if resource is PODS:
        return _of_pod(document, conditions)
    is_overdue = resource is DEPLOYMENTS and "Progressing=False" in conditions
    if conditions & _FAILING or phase in ("Failed", "Lost") or is_overdue:
        return "failing"
    return "warning" if conditions & _WARNING or phase == "Pending" or _lacks_pods(resource, document) else "ok"


def _conditions(status: Document) -> set[str]:
    listed = status.get("conditions")
    if not isinstance(listed, list):
        return set()
    return {f"{each.get('type')}={each.get('status')}" for each in listed if isinstance(each, dict)}


def _of_pod(pod: Document, conditions: set[str]) -> Health:
    if pod_is_ready(pod) or pod_phase(pod) == "Succeeded":
        return "ok"
    status = pod_status(pod)
    is_unschedulable = status == "Pending" and "PodScheduled=False" in conditions
    return "warning" if _STARTING.fullmatch(status) and not is_unschedulable else "failing"


def _lacks_pods(resource: Resource, document: Document) -> bool:
    def count(field: str) -> int:
        return int(dig(document, "status", field) or 0)

    if resource is DAEMONSETS:
        return count("numberReady") < count("desiredNumberScheduled")
    if resource in (DEPLOYMENTS, REPLICASETS, STATEFULSETS, REPLICATIONCONTROLLERS):
        return count("readyReplicas") < max(int(dig(document, "spec", "replicas", default=1)), count("replicas"))
    return False
