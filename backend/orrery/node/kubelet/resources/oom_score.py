"""How soon the kernel kills a container when the machine has no memory left (``pkg/kubelet/qos/policy.go``)."""

from __future__ import annotations

from orrery.machinery import quantity
from orrery.machinery.objects import dig
from orrery.machinery.workloads.pod_resources import qos_class
from orrery.node.kubelet.manifests.static_pods import is_static
from orrery.node.kubelet.view import Container, Pod

GUARANTEED, BEST_EFFORT = -997, 1000
CRITICAL_PRIORITY = 2_000_000_000


def is_critical(pod: Pod) -> bool:
    """Whether the Pod is static or belongs to the system (``system-cluster-critical`` or higher): it is never
    evicted."""
    return int(dig(pod, "spec", "priority", default=0) or 0) >= CRITICAL_PRIORITY or is_static(pod)


def oom_score(pod: Pod, container: Container, capacity_bytes: int) -> int:
    """``oom_score_adj``: the highest is killed first."""
    qos = qos_class(pod)
    if qos == "Guaranteed" or int(dig(pod, "spec", "priority", default=0) or 0) > CRITICAL_PRIORITY:
        return GUARANTEED
    if qos == "BestEffort":
        return BEST_EFFORT
    requested = quantity.units(dig(container, "resources", "requests", "memory", default=0))
    return max(3, min(BEST_EFFORT - 1, BEST_EFFORT - 1000 * requested // capacity_bytes))
