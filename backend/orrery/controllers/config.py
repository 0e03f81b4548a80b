"""The flags of kube-controller-manager, with Kubernetes' defaults."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from orrery.kernel import HOUR, SECOND, Process
from orrery.machinery.extract import KUBERNETES_VERSION
from orrery.machinery.resource import Resource
from orrery.machinery.storage.flex_volumes import FlexCaller


@dataclass(frozen=True, slots=True)
class ControllerManagerConfig:
    """Flags of the same names; ``version`` is that of Kubernetes. ``optional_kinds`` are those that the API servers
    have because of --runtime-config. Without ``cluster_cidr``, Nodes get no Pod networks (--allocate-node-cidrs).
    With dual-stack it and ``service_cidr`` list two networks, with a comma."""

    optional_kinds: tuple[Resource, ...] = ()
    version: str = f"v{KUBERNETES_VERSION}"
    lease_namespace: str = "kube-system"
    lease_name: str = "kube-controller-manager"
    coordinated_election: bool = False
    node_monitor_period_ns: int = 5 * SECOND
    node_monitor_grace_period_ns: int = 50 * SECOND
    node_startup_grace_period_ns: int = 60 * SECOND
    cluster_cidr: str = ""
    service_cidr: str = ""
    node_cidr_mask_size: int = 24
    node_cidr_mask_size_ipv6: int = 64
    cluster_signing_duration_ns: int = 365 * 24 * HOUR
    terminated_pod_gc_threshold: int = 12_500
    flex_drivers: Callable[[Process], FlexCaller] | None = None  # those in --flex-volume-plugin-dir
