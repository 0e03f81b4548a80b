"""What a container may use at most: by its own limits, and by those of its whole Pod (pure)."""

from __future__ import annotations

from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import dig
from orrery.node.kubelet.view import Container, Pod
from orrery.userland.system.hardware import PAGE_SIZES


def limits_of(pod: Pod, container: Container, *, cpu_quota: bool) -> dict[str, Any]:
    """For the runtime; 0: no limit. ``cpu_quota``: whether the node enforces CPU limits."""
    own = (container.get("resources") or {}).get("limits") or {}
    whole = dig(pod, "spec", "resources", "limits", default=None) or {}
    shared = quantity.units(whole.get("memory") or 0)
    requested = dig(container, "resources", "requests", "cpu") or dig(pod, "spec", "resources", "requests", "cpu")
    both = {**whole, **own}
    pages = tuple((size, quantity.units(both[name])) for name, size in PAGE_SIZES.items() if name in both)
    return {
        "cpu_request_milli": quantity.milli(requested or 0),
        "memory_bytes": quantity.units(own.get("memory") or 0) or shared, "pod_memory_bytes": shared,
        "cpu_milli": quantity.milli(own.get("cpu") or whole.get("cpu") or 0) if cpu_quota else 0,
        **({"pod_cpu_milli": quantity.milli(whole["cpu"])} if cpu_quota and "cpu" in whole else {}),
        **({"hugepage_limits": pages} if pages else {}),
    }
