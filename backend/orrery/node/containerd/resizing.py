"""Changes the control group of a running container."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.node.containerd.machine import Machine, Running
from orrery.userland.system.hardware import parse_list


def update_resources(machine: Machine, running: Running, wanted: Mapping[str, Any]) -> None:
    """``wanted``: an UpdateContainerResources request with its CPUs, its limits (0: none), or both."""
    interior, now_ns = running.interior, machine.host.kernel.now_ns
    if "memory_bytes" in wanted:
        memory, cores = int(wanted["memory_bytes"]), 1000 * machine.hardware.cpus
        interior.memory_bytes, interior.pod_memory_bytes = memory, int(wanted.get("pod_memory_bytes") or 0)
        interior.cpu_milli = min(cores, int(wanted["cpu_milli"]) or cores)
        interior.pod_cpu_milli = int(wanted.get("pod_cpu_milli") or 0)
        interior.cpu_request_milli = int(wanted.get("cpu_request_milli") or 0)
        running.meter.limit(now_ns, interior.cpu_milli)
    if "cpuset_cpus" in wanted:
        interior.cpuset = interior.cpuset._replace(cpus=parse_list(wanted["cpuset_cpus"]))
    machine.cpu.divide()
    machine.memory.check()
