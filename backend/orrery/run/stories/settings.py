"""The settings that determine waits, as stories and countdowns name them."""

import re
from collections.abc import Mapping
from typing import Any

from orrery.kernel import MINUTE, SECOND, localized
from orrery.machinery.objects import dig

BACK_OFF = localized("back-off", "백오프")  # of a length that no status tells
_BACK_OFF = re.compile(r"back-off (?:(\d+)m)?(\d+)s ")


def node_grace(grace_ns: int) -> str:
    return f"node-monitor-grace-period={grace_ns / SECOND:g}s"


def toleration(seconds: int) -> str:
    return f"tolerationSeconds={seconds}"


def back_off(span_ns: int) -> str:
    return localized("back-off {seconds:g}s", "백오프 {seconds:g}초", seconds=span_ns / SECOND)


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


def probe(container: Mapping[str, Any], kind: str, *, passes: bool) -> str:
    """The settings that decide when a probe's verdict changes."""
    spec = container.get(f"{kind}Probe") or {}
    period = f"periodSeconds={spec.get('periodSeconds', 10)}"
    if not passes:
        return f"{spec.get('failureThreshold', 3)} × {period}"
    return f"initialDelaySeconds={spec['initialDelaySeconds']}" if spec.get("initialDelaySeconds") else period
