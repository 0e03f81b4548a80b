"""What the kernel shows about a container's programs in /proc."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from orrery.node.containerd.namespaces import KINDS, IdRange, MachineNamespaces, Namespaces
from orrery.node.cri import SandboxStatus

_ITSELF = ("1", "self")
_PEERS = {"HostToContainer": "master:1 ", "Bidirectional": "shared:1 "}
_OF_PODS = {"ipc": "ipc", "network": "net", "processes": "pid"}  # by where the security context says whose it uses


def proc_files(
    security: Mapping[str, Any], sandbox: SandboxStatus, machine: MachineNamespaces, profile: str,
    mounts: Iterable[tuple[str, str]],
) -> dict[str, str]:
    """By path. ``profile``: AppArmor's; ``mounts``: the paths of volumes, with their propagation."""
    ids = IdRange(sandbox.first_id)
    about = {
        "attr/current": f"{profile}\n", "uid_map": ids.map_text, "gid_map": ids.map_text,
        "mountinfo": "".join(_mount_lines(mounts)),
        **{f"ns/{kind}": text for kind, text in _namespaces(security, sandbox, machine).items()},
    }
    return {f"/proc/{process}/{name}": text for process in _ITSELF for name, text in about.items()}


NAMESPACE_LINKS = frozenset(f"/proc/{process}/ns/{kind}" for process in _ITSELF for kind in KINDS)


def _namespaces(security: Mapping[str, Any], sandbox: SandboxStatus, machine: MachineNamespaces) -> dict[str, str]:
    """Where the links in /proc/PID/ns point. Containers with the same text share a namespace."""
    numbers = {**machine.host.numbers, **machine.of(sandbox.id).numbers}
    for setting, kind in _OF_PODS.items():
        if security.get(setting) == "node":
            numbers[kind] = machine.host.numbers[kind]
    if security.get("network") == "node":
        numbers["uts"] = machine.host.numbers["uts"]
    if sandbox.first_id:
        numbers["user"] = numbers["ipc"] + 100_000
    numbers["mnt"] = machine.next_number()
    if security.get("processes", "container") == "container":
        numbers["pid"] = machine.next_number()
    if not security.get("privileged"):
        numbers["cgroup"] = machine.next_number()
    return {kind: f"{kind}:[{numbers[kind]}]" for kind in KINDS}


def _mount_lines(mounts: Iterable[tuple[str, str]]) -> Iterator[str]:
    """``mountinfo``: the field after the options says whether later mounts are seen on the other side."""
    yield "500 400 0:50 / / rw,relatime - overlay overlay rw\n"
    for number, (path, propagation) in enumerate(mounts, start=501):
        yield f"{number} 500 254:1 / {path} rw,relatime {_PEERS.get(propagation, '')}- ext4 /dev/vda1 rw\n"


def shared(security: Mapping[str, Any], setting: str, sandbox: SandboxStatus, machine: MachineNamespaces) -> Namespaces:
    """The namespaces that a container uses: its Pod's, or the machine's."""
    return machine.host if security.get(setting) == "node" else machine.of(sandbox.id)
