"""The system's priority classes and their limits (``pkg/apis/scheduling``), which several layers need."""

from __future__ import annotations

from typing import Any

PREEMPT_LOWER, NEVER = "PreemptLowerPriority", "Never"
PREEMPTION_POLICIES = (PREEMPT_LOWER, NEVER)
SYSTEM_PREFIX = "system-"
HIGHEST_OF_USERS = 1_000_000_000
CLUSTER_CRITICAL, NODE_CRITICAL = "system-cluster-critical", "system-node-critical"


def _system(name: str, value: int, description: str) -> dict[str, Any]:
    return {
        "metadata": {"name": name}, "value": value, "preemptionPolicy": PREEMPT_LOWER, "description": description,
    }


SYSTEM_CLASSES: dict[str, dict[str, Any]] = {
    NODE_CRITICAL: _system(
        NODE_CRITICAL, 2 * HIGHEST_OF_USERS + 1000,
        "Used for system critical pods that must not be moved from their current node.",
    ),
    CLUSTER_CRITICAL: _system(
        CLUSTER_CRITICAL, 2 * HIGHEST_OF_USERS,
        "Used for system critical pods that must run in the cluster, but can be moved to another node if necessary.",
    ),
}
"""The classes that the API server makes, by name."""
