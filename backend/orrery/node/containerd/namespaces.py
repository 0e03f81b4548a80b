"""Linux namespaces: what the containers of a Pod share, or use together with their node."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from orrery.userland.files.folders import Folder
from orrery.userland.files.identity import FilePermissions
from orrery.userland.shell.context import SharedMemory
from orrery.userland.system.kernel import LINUX

KINDS = ("cgroup", "ipc", "mnt", "net", "pid", "time", "user", "uts")
_FIRST = 4026531834  # the number of a machine's own first namespace ...
_FIRST_OF_PODS = 4026532200  # ... and of those that are made later
_MEMORY_BYTES = 64 << 20  # of /dev/shm
_READABLE = FilePermissions(mode=0o555)

# Kernel parameters by file below /proc/sys. Those of the network belong to a Pod, others to the machine.
_NETWORK = {
    "core/somaxconn": "4096", "ipv4/ip_forward": "1", "ipv4/ip_local_port_range": "32768\t60999",
    "ipv4/ip_local_reserved_ports": "", "ipv4/ip_unprivileged_port_start": "0",
    "ipv4/ping_group_range": "0\t2147483647", "ipv4/tcp_fin_timeout": "60", "ipv4/tcp_keepalive_intvl": "75",
    "ipv4/tcp_keepalive_probes": "9", "ipv4/tcp_keepalive_time": "7200", "ipv4/tcp_rmem": "4096\t131072\t6291456",
    "ipv4/tcp_syncookies": "1", "ipv4/tcp_wmem": "4096\t16384\t4194304",
}
_MACHINE = {
    "fs/file-max": "9223372036854775807", "fs/inotify/max_user_instances": "128",
    "fs/inotify/max_user_watches": "65536", "fs/mqueue/msg_max": "10", "fs/nr_open": "1048576", "kernel/msgmax": "8192",
    "kernel/msgmnb": "16384", "kernel/msgmni": "32000", "kernel/osrelease": LINUX.release,
    "kernel/ostype": "Linux", "kernel/panic": "10", "kernel/pid_max": "32768", "kernel/panic_on_oops": "1",
    "kernel/sem": "32000\t1024000000\t500\t32000",
    "kernel/shm_rmid_forced": "0", "kernel/shmall": "18446744073692774399", "kernel/shmmax": "18446744073692774399",
    "kernel/shmmni": "4096", "vm/dirty_ratio": "20", "vm/max_map_count": "65530", "vm/overcommit_memory": "1",
    "vm/panic_on_oom": "0", "vm/swappiness": "60",
}


class IdRange(NamedTuple):
    """The users of the node that those of a container with a user namespace of its own are; 0: the same."""

    first: int = 0

    @property
    def map_text(self) -> str:
        """``/proc/PID/uid_map``."""
        return f"{0:10} {self.first:10} {65536 if self.first else 4294967295:10}\n"


@dataclass(slots=True)
class Namespaces:
    """``network`` is /proc/sys/net, ``memory`` /dev/shm; ``segments``: of System V shared memory; ``numbers`` name the
    namespaces by kind. ``etc`` has the hosts file."""

    numbers: Mapping[str, int]
    network: Folder = field(default_factory=lambda: _parameters(_NETWORK))
    memory: Folder = field(default_factory=lambda: _shared_memory())
    segments: SharedMemory = field(default_factory=SharedMemory)
    etc: Folder = field(default_factory=Folder)


class MachineNamespaces:
    """Those of a machine, and by sandbox those of its Pods."""

    def __init__(self) -> None:
        self.kernel = _parameters(_MACHINE)  # /proc/sys
        self.host = Namespaces({kind: _FIRST + at for at, kind in enumerate(KINDS)})
        self.mounts: dict[tuple[str, str], Folder] = {}  # below volumes, by the key of their folder and the path in it
        self._of_pods: dict[str, Namespaces] = {}
        self._count = 0

    def of(self, sandbox_id: str) -> Namespaces:
        if sandbox_id not in self._of_pods:
            self._of_pods[sandbox_id] = Namespaces({kind: self.next_number() for kind in ("ipc", "net", "pid", "uts")})
        return self._of_pods[sandbox_id]

    def next_number(self) -> int:
        """The number of a new namespace."""
        self._count += 1
        return _FIRST_OF_PODS + self._count

    def forget(self, sandbox_id: str) -> None:
        self._of_pods.pop(sandbox_id, None)


def _parameters(values: Mapping[str, str]) -> Folder:
    return Folder({f"/{path}": f"{value}\n" for path, value in values.items()}, _READABLE)


def _shared_memory() -> Folder:
    folder = Folder(top=FilePermissions(mode=0o1777))
    folder.in_memory, folder.limit_bytes = True, _MEMORY_BYTES
    return folder
