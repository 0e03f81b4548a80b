"""The simulated GPUs of a node, for the programs that offer them: a device plugin or a DRA driver.

A GPU breaks by the fault ``break-gpu``, or while its node has a file ``/dev/NAME.broken``: ``touch`` and ``rm`` it in a
debug Pod.
"""

from __future__ import annotations

from collections.abc import Sequence

from orrery.kernel import Process
from orrery.node.containerd.host_root import root_of
from orrery.node.containerd.machine import Machine


def names_of(kind: str, count: int) -> list[str]:
    """``gpu0``, ``gpu1``, ..."""
    return [f"{kind}{number}" for number in range(count)]


def working(machine: Machine, names: Sequence[str]) -> dict[str, bool]:
    """Whether each device works."""
    files, broken = root_of(machine), machine.host.broken_devices
    return {name: name not in broken and f"/dev/{name}.broken" not in files for name in names}


def name_cause(process: Process) -> None:
    """What the process does next is caused by the fault of its node's devices, if they have one."""
    causes = process.kernel.fault_causes
    causes.attribute_to(causes.of(f"devices {process.host.name}"))
