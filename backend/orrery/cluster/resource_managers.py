"""The layout of a worker's CPUs and memory, and the settings of the kubelet's managers that hand them out."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from orrery.cluster.document import Field
from orrery.kernel import HOUR, SECOND
from orrery.machinery.quantity import format_bytes, units
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.resources.managers.memory import allocatable
from orrery.node.kubelet.resources.managers.settings import (
    ACROSS_CORES,
    ACROSS_NODES,
    ALPHA_OPTIONS,
    CPU_OPTIONS,
    SCOPES,
    STRICT_RESERVATION,
    TOPOLOGY_POLICIES,
    WHOLE_CORES,
)
from orrery.userland.system.hardware import PAGE_SIZES, parse_list

MAX_NUMA_NODES = 4
_MAX_CPUS = 512  # that a static policy manages

SETTINGS: Mapping[str, tuple[str, Callable[[Field], Any]]] = {
    "cpuManagerPolicy": ("managers.static_cpus", lambda field: field.choice("none", "static") == "static"),
    "cpuManagerPolicyOptions": ("managers.cpu_options", lambda field: _options(field)),
    "cpuManagerReconcilePeriod": ("managers.reconcile_ns", lambda field: field.span_ns(SECOND, HOUR)),
    "memoryManagerPolicy": ("managers.static_memory", lambda field: field.choice("None", "Static") == "Static"),
    "reservedMemory": ("managers.reserved_memory", lambda field: _reserved_memory(field)),
    "topologyManagerPolicy": ("managers.policy", lambda field: field.choice(*TOPOLOGY_POLICIES)),
    "topologyManagerScope": ("managers.scope", lambda field: field.choice(*SCOPES)),
}
"""The fields of ``KubeletConfig`` that they set, and how they are read."""


def is_on(field: Field) -> bool:
    """A switch, which flags and options write as text."""
    return field.choice("true", "false") == "true" if isinstance(field.value, str) else field.flag()


def _options(field: Field) -> tuple[str, ...]:
    for name, item in field.items():
        if name not in CPU_OPTIONS:
            raise item.error(f"{name} is not a CPU manager option; use one of {', '.join(CPU_OPTIONS)}")
    options = tuple(name for name, item in field.items() if is_on(item))
    for other in (WHOLE_CORES, ACROSS_NODES):
        if ACROSS_CORES in options and other in options:
            raise field.error(f"{other} and {ACROSS_CORES} cannot be used at the same time")
    return options


def _reserved_memory(field: Field) -> tuple[tuple[int, int], ...]:
    found: dict[int, int] = {}
    for item in field.list():
        node, limits = item.need("numaNode", "numaNode: 0").integer(0), item.need("limits", "limits: {memory: 100Mi}")
        if node in found:
            raise item.error(f"NUMA node {node} is listed twice")
        found[node] = units(limits.need("memory", "memory: 100Mi").amount())
        limits.done()
        item.done()
    return tuple(found.items())


def layout(worker: Field) -> dict[str, Any]:
    """The fields of ``WorkerConfig`` for NUMA nodes, threads and huge pages."""
    found: dict[str, Any] = {}
    nodes, threads, pages = (worker.get(key) for key in ("numaNodes", "threadsPerCore", "hugePages"))
    if nodes is not None:
        found["numa_nodes"] = nodes.integer(1, MAX_NUMA_NODES)
    if threads is not None:
        found["threads"] = threads.integer(1, 2)
    if pages is not None:
        counts = {name: pages.get(name.removeprefix("hugepages-")) for name in PAGE_SIZES}
        pages.done()
        found["huge_pages"] = tuple((name, count.integer(0)) for name, count in counts.items() if count is not None)
    return found


def node_problem(node: KubeletConfig) -> str:
    """Why a machine cannot exist, or its kubelet would not start; "" if all is well."""
    hardware = node.hardware
    if hardware.cpus % (node.numa_nodes * node.threads):
        return f"cpu must be a multiple of numaNodes times threadsPerCore, which is {node.numa_nodes * node.threads}"
    if node.huge_pages and 10 * hardware.huge_bytes > 9 * hardware.memory_bytes:
        return (
            f"its hugePages take {format_bytes(hardware.huge_bytes)}, more than 90 % of its memory; give it more memory"
        )
    return _cpu_problem(node) or (_memory_problem(node) if node.managers.static_memory else "")


def _cpu_problem(node: KubeletConfig) -> str:
    settings, cpus = node.managers, node.hardware.cpus
    if not settings.static_cpus:
        return "cpuManagerPolicyOptions need cpuManagerPolicy: static" if settings.cpu_options else ""
    if cpus > _MAX_CPUS:
        return f"cpuManagerPolicy: static is simulated for at most {_MAX_CPUS} CPUs"
    if not node.reserved_milli:
        return 'cpuManagerPolicy: static needs a reserved CPU; for example, add reservedSystemCPUs: "0"'
    if node.reserved_milli > 1000 * cpus or max(parse_list(node.reserved_cpus), default=0) >= cpus:
        return f"it has only CPUs 0 to {cpus - 1}; reserve some of those"
    if STRICT_RESERVATION in settings.cpu_options and node.reserved_milli > 1000 * (cpus - 1):
        return f"with {STRICT_RESERVATION}, no CPU is left for Pods; reserve fewer"
    alpha = [name for name in settings.cpu_options if name in ALPHA_OPTIONS and not settings.alpha_options]
    return f"{alpha[0]} needs featureGates: {{CPUManagerPolicyAlphaOptions: true}}" if alpha else ""


def _memory_problem(node: KubeletConfig) -> str:
    reserved, needed = dict(node.managers.reserved_memory), node.reserved_bytes("memory")
    if missing := [number for number in reserved if number >= node.numa_nodes]:
        return f"it has no NUMA node {missing[0]}; put this reservedMemory under the kubelet key of the workers that do"
    if not needed or sum(reserved.values()) != needed:
        return (
            f"memoryManagerPolicy: Static needs as much reservedMemory as kubeReserved, systemReserved and "
            f"evictionHard combined; for example, write reservedMemory: "
            f"[{{numaNode: 0, limits: {{memory: {format_bytes(needed or 100 << 20)}}}}}]"
        )
    small = [number for number in range(node.numa_nodes) if allocatable(node, number)["memory"] < 0]
    return f"NUMA node {small[0]} has less memory than its reservedMemory and huge pages require" if small else ""
