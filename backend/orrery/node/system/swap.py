"""Swap files of a node. No memory is ever swapped out; what matters is that the kubelet refuses to run with swap."""

from __future__ import annotations

from orrery.node.containerd.machine_state import MachineState
from orrery.node.system.node_files import read_file, real_path
from orrery.userland.files.folders import size_of

FSTAB = "/etc/fstab"
SIGNATURE = "SWAPSPACE2"  # mkswap writes it
PAGE_BYTES = 4096  # the first page is the header
MAX_SWAPS = 28  # as in Linux


def swap_on(machine: MachineState, path: str) -> str:
    """Returns swapon's error, or ""."""
    real, text = real_path(machine, path), read_file(machine, path)
    if text is None:
        return f"cannot open {path}: " + (
            "swap on a device is not simulated; use a file" if path.startswith(("/dev/", "UUID=", "LABEL="))
            else "No such file or directory"
        )
    if text != SIGNATURE or size_of(text) <= PAGE_BYTES:
        return f"{path}: read swap header failed"
    if real in machine.swaps or len(machine.swaps) >= MAX_SWAPS:
        why = "Device or resource busy" if real in machine.swaps else "Operation not permitted"
        return f"{path}: swapon failed: {why}"
    machine.swaps[real] = size_of(text) - PAGE_BYTES
    return ""


def listed_swaps(machine: MachineState) -> list[str]:
    """Those that /etc/fstab turns on at a boot."""
    rows = (line.partition("#")[0].split() for line in (read_file(machine, FSTAB) or "").splitlines())
    return [row[0] for row in rows if row[2:3] == ["swap"] and "noauto" not in "".join(row[3:4]).split(",")]
