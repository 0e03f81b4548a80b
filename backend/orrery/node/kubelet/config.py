"""The kubelet's configuration with Kubernetes' defaults (``KubeletConfiguration`` v1beta1)."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from orrery.client.delegated_access import CacheTimes
from orrery.kernel import MINUTE, SECOND
from orrery.machinery import quantity
from orrery.machinery.workloads.runtimes import CONTAINERD
from orrery.node.containerd.host_root import MANIFESTS
from orrery.node.containerd.log import CHECK_NS, FILE_BYTES, MAX_FILES
from orrery.node.kubelet.backoff import MAX_NS
from orrery.node.kubelet.containers.dns import ClusterDns
from orrery.node.kubelet.resources import eviction
from orrery.node.kubelet.resources.managers.settings import ManagerSettings
from orrery.userland.system.hardware import Hardware, parse_list

ACCESS_TIMES = CacheTimes(token_ns=2 * MINUTE, allowed_ns=5 * MINUTE, denied_ns=30 * SECOND)


class ShutdownPeriod(NamedTuple):
    """How long a shutdown of the machine waits for the Pods from this priority on."""

    priority: int
    span_ns: int


@dataclass(frozen=True, slots=True)
class KubeletConfig:
    """``cpu`` to ``huge_pages`` are the machine's; ``taints`` are put on the node when it registers."""

    node_name: str
    pod_cidr: str
    pod_cidr_ipv6: str = ""
    cpu: str = "4"
    memory: str = "8Gi"
    storage: str = "40Gi"
    numa_nodes: int = 1
    threads: int = 1  # of each core
    huge_pages: tuple[tuple[str, int], ...] = ()  # how many, by resource
    pods_most: int = 110
    labels: Mapping[str, str] = field(default_factory=dict)
    taints: tuple[Mapping[str, Any], ...] = ()
    version: str = "v1.37.0"
    os: str = "linux"
    runtime_version: str = CONTAINERD.reported
    lease_duration_s: int = 40
    status_interval_ns: int = 10 * SECOND
    report_interval_ns: int = 5 * MINUTE
    sync_interval_ns: int = MINUTE
    runtime_timeout_ns: int = 2 * MINUTE
    restart_most_ns: int = MAX_NS  # the longest back-off of a container that crashes
    serialize_image_pulls: bool = True
    pulls_most: int = 0  # at one time, unless they are serialized; 0: no limit
    verifies_pulls: bool = True  # an image that needed a login is only for Pods that have one
    pods_per_core: int = 0  # a further limit; 0: none
    status_images: int = 50  # how many the Node's status lists; -1: all
    cpu_quota: bool = True  # CPU limits are enforced
    debugging: bool = True  # it serves logs, exec, attach and port-forward
    anonymous: bool = False  # its API takes clients without a token or a certificate
    allows_all: bool = False  # its API does not ask what a client may do
    access_times: CacheTimes = ACCESS_TIMES
    shutdown_ns: int = 0  # how long a shutdown of the machine may wait for its Pods, ...
    critical_ns: int = 0  # ... of which this is for the critical ones
    shutdown_periods: tuple[ShutdownPeriod, ...] = ()  # replace the two above
    image_high_percent: int = 85  # of the disk: when it is fuller, unused images are deleted, ...
    image_low_percent: int = 80  # ... until it is this full
    image_least_ns: int = 2 * MINUTE  # younger images are kept
    image_most_ns: int = 0  # images that have been unused for longer are deleted; 0: never
    eviction_hard: Mapping[str, str] = field(default_factory=lambda: dict(eviction.DEFAULTS))
    eviction_soft: Mapping[str, str] = field(default_factory=dict)
    eviction_soft_ns: Mapping[str, int] = field(default_factory=dict)  # how long a soft threshold spares Pods
    eviction_reclaim: Mapping[str, str] = field(default_factory=dict)  # beyond a threshold, once Pods are evicted
    eviction_grace_s: int = 0  # the longest grace period of a Pod that is evicted for a soft threshold
    eviction_transition_ns: int = 5 * MINUTE  # a condition lasts this long after the shortage
    system_reserved: Mapping[str, str] = field(default_factory=dict)
    kube_reserved: Mapping[str, str] = field(default_factory=dict)
    reserved_cpus: str = ""  # such as 0-1,3; replaces the CPUs of the two above
    pids_most: int = 0  # processes in a Pod; 0: no limit
    unsafe_sysctls: tuple[str, ...] = ()  # patterns such as net.core.*
    seccomp_default: bool = False  # containers without a seccomp profile get the runtime's
    log_bytes: int = FILE_BYTES  # of a container's log, before it begins a new file
    log_files: int = MAX_FILES
    log_check_ns: int = CHECK_NS
    dns: ClusterDns = ClusterDns()
    managers: ManagerSettings = ManagerSettings()
    stop_signals: bool = False  # the gate ContainerStopSignals
    static_pod_path: str = MANIFESTS  # "": it runs no static Pods
    runtime_endpoint: str = CONTAINERD.endpoint
    client_ca_file: str = "/etc/kubernetes/pki/ca.crt"
    trusts_clients: bool = True  # that file has the cluster's authority
    fail_swap_on: bool = True

    @property
    def lease_interval_ns(self) -> int:
        return self.lease_duration_s * SECOND // 4

    @property
    def pod_capacity(self) -> int:
        """How many Pods the node takes."""
        return min(self.pods_most, self.pods_per_core * self.hardware.cpus) if self.pods_per_core else self.pods_most

    @property
    def hardware(self) -> Hardware:
        return Hardware(
            max(1, quantity.milli(self.cpu) // 1000), quantity.units(self.memory), quantity.units(self.storage),
            numa_nodes=self.numa_nodes, threads=self.threads, huge_pages=self.huge_pages,
        )

    def _reserved(self, resource: str) -> list[str]:
        return [each[resource] for each in (self.system_reserved, self.kube_reserved) if resource in each]

    @property
    def reserved_milli(self) -> int:
        """The CPU that is not for Pods."""
        return 1000 * len(parse_list(self.reserved_cpus)) or sum(map(quantity.milli, self._reserved("cpu")))

    def reserved_bytes(self, resource: str) -> int:
        """The memory or ephemeral-storage that is reserved, and that below which it evicts Pods."""
        signal, whole = ("memory", self.memory) if resource == "memory" else ("nodefs", self.storage)
        threshold = self.eviction_hard.get(f"{signal}.available", "0")
        kept = 0 if threshold in eviction.OFF else eviction.least(threshold, quantity.units(whole))
        return kept + sum(map(quantity.units, self._reserved(resource)))

    @property
    def allocatable(self) -> dict[str, int]:
        """What Pods can use. CPU in thousandths."""
        huge_bytes = self.hardware.huge_bytes if self.huge_pages else 0
        return {
            "cpu": max(0, quantity.milli(self.cpu) - self.reserved_milli),
            "memory": max(0, quantity.units(self.memory) - huge_bytes - self.reserved_bytes("memory")),
            "ephemeral-storage": max(0, quantity.units(self.storage) - self.reserved_bytes("ephemeral-storage")),
        }
