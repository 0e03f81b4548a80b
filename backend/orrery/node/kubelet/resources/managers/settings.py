"""The settings of the managers for CPU, memory and topology."""

from __future__ import annotations

from typing import NamedTuple

from orrery.kernel import SECOND

NONE, BEST_EFFORT, RESTRICTED, SINGLE_NODE = TOPOLOGY_POLICIES = (
    "none", "best-effort", "restricted", "single-numa-node"
)
CONTAINER, POD = SCOPES = ("container", "pod")

WHOLE_CORES, STRICT_RESERVATION = "full-pcpus-only", "strict-cpu-reservation"
ACROSS_NODES, ACROSS_CORES = "distribute-cpus-across-numa", "distribute-cpus-across-cores"
ALPHA_OPTIONS = (ACROSS_CORES, "align-by-socket")
# Those without a name above change nothing on machines with one NUMA node and one cache for each socket.
CPU_OPTIONS = (WHOLE_CORES, STRICT_RESERVATION, ACROSS_NODES, "prefer-align-cpus-by-uncorecache", *ALPHA_OPTIONS)


class ManagerSettings(NamedTuple):
    """``reserved_memory``: NUMA nodes, each with the bytes that are not for Pods."""

    static_cpus: bool = False
    cpu_options: tuple[str, ...] = ()
    reconcile_ns: int = 10 * SECOND
    static_memory: bool = False
    reserved_memory: tuple[tuple[int, int], ...] = ()
    policy: str = NONE
    scope: str = CONTAINER
    pod_level: bool = False  # the gate PodLevelResourceManagers
    alpha_options: bool = False  # the gate CPUManagerPolicyAlphaOptions

    @property
    def cpu_policy(self) -> str:
        return "static" if self.static_cpus else "none"

    @property
    def memory_policy(self) -> str:
        return "Static" if self.static_memory else "None"

    @property
    def is_active(self) -> bool:
        return self.static_cpus or self.static_memory or self.policy != NONE
