"""How a node's own programs read its files: from the disk, or from its root folder if somebody has used that."""

from __future__ import annotations

from orrery.machinery.encoding.byte_text import text_of
from orrery.node.containerd.host_root import HOST, MANIFESTS, SYSTEM_LINKS
from orrery.node.containerd.machine_state import MachineState
from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.folders import normal


def links_of(machine: MachineState) -> dict[str, str]:
    """By path, where the symbolic links point."""
    return machine.folders[HOST].links if HOST in machine.folders else SYSTEM_LINKS


def real_path(machine: MachineState, path: str) -> str:
    """After links. Services run in /."""
    if HOST not in machine.folders:
        return normal(path)
    return ContainerFiles(None, {"": machine.folders[HOST]}).real(path)


def read_file(machine: MachineState, path: str) -> str | None:
    """None if there is no such file."""
    path = real_path(machine, path)
    data = machine.host.disk.read(path)
    if data is not None:
        return text_of(data)
    return machine.folders[HOST].get(path) if HOST in machine.folders else None


def is_folder(machine: MachineState, path: str) -> bool:
    if HOST not in machine.folders:
        return path == MANIFESTS or bool(machine.host.disk.list(f"{path}/"))
    return bool(machine.host.disk.list(f"{path}/")) or ContainerFiles(None, {"": machine.folders[HOST]}).is_folder(path)


def is_executable(machine: MachineState, path: str) -> bool:
    """For a file that exists."""
    access = machine.folders[HOST].access.get(real_path(machine, path)) if HOST in machine.folders else None
    return access is None or bool(access.mode & 0o111)
