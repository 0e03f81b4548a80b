"""The container runtimes that a node can have, and how they differ.

containerd      the usual one
CRI-O           knows a short image name only if it is on its list of aliases; grants fewer capabilities; runs a pause
                process only in a Pod that shares its processes; finds a missing program when it creates the container
Docker Engine   behind an adapter (dockershim until Kubernetes 1.23, cri-dockerd today); its containers end with it
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from orrery.kernel import MILLISECOND, Host, Process


@dataclass(frozen=True, slots=True)
class RuntimeKind:
    """``process``: the daemon's name. ``scheme``: how container ids begin. ``extra_ns``: what the adapter adds to each
    call. ``aliases``: the short names that it knows; None for all. ``ends_containers``: when the daemon ends."""

    process: str
    scheme: str
    version: str
    socket: str
    extra_ns: int = 0
    aliases: frozenset[str] | None = None
    ends_containers: bool = False
    apparmor: str = "cri-containerd.apparmor.d"  # its own profile
    withheld: tuple[str, ...] = ()  # the usual capabilities that it does not grant
    sysctls: tuple[tuple[str, str], ...] = ()  # of a Pod's network, where they differ from the usual
    always_pauses: bool = True  # every Pod has a pause process
    checks_at_creation: bool = False  # a program that cannot begin fails CreateContainer, not StartContainer
    missing_code: int = 0  # the exit code of a probe whose program is missing; 0: the call fails instead
    more_sockets: tuple[str, ...] = ()  # that are not for the kubelet

    def with_defaults(self, security: Mapping[str, Any]) -> Mapping[str, Any]:
        """A container's security settings on top of the runtime's own."""
        sysctls = () if security.get("network") == "node" else self.sysctls
        return {
            **security, "drop": (*self.withheld, *(security.get("drop") or ())),
            "sysctls": (*sysctls, *(security.get("sysctls") or ())),
        }

    @property
    def socket_files(self) -> list[str]:
        """Its sockets on the node, where /var/run is the same as /run."""
        paths = (path.removeprefix("/var") for path in (self.socket, *self.more_sockets))
        return [begin + path for path in paths for begin in ("", "/var")]

    @property
    def refusal(self) -> str:
        """What a client reads while it is stopped."""
        return f"dial unix {self.socket}: connect: connection refused"

    @property
    def endpoint(self) -> str:
        """The kubelet's ``containerRuntimeEndpoint``."""
        return f"unix:///var{self.socket.removeprefix('/var')}"

    @property
    def reported(self) -> str:
        """``containerRuntimeVersion`` in the Node's status."""
        return f"{self.scheme}://{self.version}"

    @property
    def version_text(self) -> str:
        """What ``crictl version`` prints."""
        version = f"v{self.version}" if self.scheme == "containerd" else self.version
        return f"Version:  0.1.0\nRuntimeName:  {self.scheme}\nRuntimeVersion:  {version}\nRuntimeApiVersion:  v1\n"


CONTAINERD = RuntimeKind("containerd", "containerd", "2.2.0", "/run/containerd/containerd.sock")
DOCKER = RuntimeKind(
    "dockerd", "docker", "29.1.0", "/var/run/cri-dockerd.sock", extra_ns=8 * MILLISECOND, ends_containers=True,
    apparmor="docker-default", missing_code=126, more_sockets=("/run/docker.sock", CONTAINERD.socket),
)
RUNTIMES = {
    "containerd": CONTAINERD,
    "cri-o": RuntimeKind(
        "crio", "cri-o", "1.37.0", "/var/run/crio/crio.sock", apparmor="crio-default",
        withheld=("NET_RAW", "SYS_CHROOT", "MKNOD", "AUDIT_WRITE", "SETFCAP"),
        sysctls=(("net.ipv4.ping_group_range", "1\t0"),), always_pauses=False, checks_at_creation=True,
        aliases=frozenset((
            "almalinux", "alpine", "busybox", "debian", "docker", "hello-world", "node", "php", "python", "registry",
            "ubuntu",
        )),
    ),
    "docker": DOCKER,
}
"""By the names in a cluster's configuration."""
PROCESSES = tuple(kind.process for kind in RUNTIMES.values())


def runtime_of(host: Host) -> Process | None:
    """The process of the container runtime on a machine."""
    return next((host.processes[name] for name in PROCESSES if name in host.processes), None)


def kind_on(host: Host) -> RuntimeKind:
    """The kind of container runtime on a node."""
    return next((kind for kind in RUNTIMES.values() if kind.process in host.processes), CONTAINERD)


def unit_of(process: str) -> str:
    """The systemd unit of a process, without ``.service``. Only Docker's has another name than its process."""
    return DOCKER.scheme if process == DOCKER.process else process


def process_of(unit: str) -> str:
    """The name of a systemd unit's process."""
    name = unit.removesuffix(".service")
    return DOCKER.process if name == DOCKER.scheme else name


def socket_of(runtime: Process) -> str:
    """Where a runtime's process listens."""
    return next(kind.socket for kind in RUNTIMES.values() if kind.process == runtime.name)


def is_unknown_short_name(kind: RuntimeKind, image: str) -> bool:
    """Whether the runtime does not know in which registry to look for an image."""
    if kind.aliases is None:
        return False
    first, slash, _ = image.partition("/")
    names_registry = bool(slash) and ("." in first or ":" in first or first == "localhost")
    return not names_registry and image.partition("@")[0].partition(":")[0] not in kind.aliases


def familiar(image: str) -> str:
    """An image's name as Docker prints it: without Docker Hub's registry."""
    return image.removeprefix("docker.io/library/").removeprefix("docker.io/")
