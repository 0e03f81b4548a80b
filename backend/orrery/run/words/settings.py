"""The settings that determine waits, as stories and countdowns name them."""

from collections.abc import Mapping
from typing import Any

from orrery.kernel import SECOND, localized

BACK_OFF = localized("back-off")  # of a length that no status tells


def node_grace(grace_ns: int) -> str:
    return f"node-monitor-grace-period={grace_ns / SECOND:g}s"


def toleration(seconds: int) -> str:
    return f"tolerationSeconds={seconds}"


def back_off(span_ns: int) -> str:
    return localized("back-off {seconds:g}s", seconds=span_ns / SECOND)


def probe(container: Mapping[str, Any], kind: str, *, passes: bool) -> str:
    """The settings that decide when a probe's verdict changes."""
    spec = container.get(f"{kind}Probe") or {}
    period = f"periodSeconds={spec.get('periodSeconds', 10)}"
    if not passes:
        return f"{spec.get('failureThreshold', 3)} × {period}"
    return f"initialDelaySeconds={spec['initialDelaySeconds']}" if spec.get("initialDelaySeconds") else period
