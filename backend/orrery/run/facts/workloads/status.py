"""Reads what the stored Pods and Nodes report about themselves."""

import re
from collections.abc import Mapping
from typing import Any

from orrery.kernel import MINUTE, SECOND
from orrery.machinery.objects import Object, dig

PULL_FAILURES = ("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull")
PRESSURES = ("MemoryPressure", "DiskPressure", "PIDPressure")
AUTOMATIC_TAINTS = "node.kubernetes.io/"
_BACK_OFF = re.compile(r"back-off (?:(\d+)m)?(\d+)s ")


def statuses(pod: Mapping[str, Any]) -> list[dict[str, Any]]:
    """The statuses of a Pod's init containers and containers."""
    status = pod.get("status") or {}
    return [*(status.get("initContainerStatuses") or ()), *(status.get("containerStatuses") or ())]


def back_offs(pod: Mapping[str, Any]) -> dict[str, int]:
    """The length of the back-off of each container that waits for its restart."""
    return {
        status["name"]: int(found[1] or 0) * MINUTE + int(found[2]) * SECOND
        for status in statuses(pod)
        if (found := _BACK_OFF.match(dig(status, "state", "waiting", "message", default="")))
    }


def container_of(pod: Mapping[str, Any], name: str) -> Mapping[str, Any]:
    containers = (*dig(pod, "spec", "initContainers", default=()), *dig(pod, "spec", "containers", default=()))
    return next((container for container in containers if container.get("name") == name), {})


def taints_of(node: Object) -> list[str]:
    return [f"{taint['key']}:{taint['effect']}" for taint in dig(node, "spec", "taints", default=())]
