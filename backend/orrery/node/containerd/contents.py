"""What is in a container: the image's files, mounts, environment, limits, and the user that runs its programs."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from orrery.machinery.workloads import sysctls
from orrery.node.containerd.confinement import Confinement
from orrery.node.containerd.log import CHECK_NS, FILE_BYTES, MAX_FILES
from orrery.node.containerd.namespaces import MachineNamespaces
from orrery.node.containerd.proc_files import NAMESPACE_LINKS, proc_files, shared
from orrery.node.containerd.propagation import Bind, binds_of, show_mounts
from orrery.node.cri import SandboxStatus
from orrery.userland.container_image import ContainerImage, ContainerPurpose
from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.folders import Folder
from orrery.userland.files.identity import CAPABILITIES, DEFAULT_CAPABILITIES, FilePermissions, Identity
from orrery.userland.files.layout import FileRules
from orrery.userland.files.users import accounts_in, groups_in, groups_of
from orrery.userland.resolver import HOSTS
from orrery.userland.shell.context import SharedMemory
from orrery.userland.system.hardware import Hardware, HugePageUse, parse_list
from orrery.userland.system.kernel import GVISOR

PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
MESSAGE_PATH = "/dev/termination-log"


class CpuSet(NamedTuple):
    """The CPUs and NUMA nodes that a container may use; none: all. ``owner``: "container" or "pod" if nobody else
    gets these CPUs."""

    cpus: frozenset[int] = frozenset()
    nodes: frozenset[int] = frozenset()
    owner: str = ""


@dataclass(slots=True)
class ContainerContents:
    """The contents of a container. ``memory_bytes`` (0: none) and ``cpu_milli`` are its limits; ``oom_score``: the
    higher, the sooner the kernel kills it when the machine has no memory left. ``message_path``: its termination
    message. ``stdin``, ``stdin_once`` and ``tty`` are those of the Pod's spec. ``target``: the container whose
    processes it sees; ``processes``: whether it sees those of the whole "pod" or "node". ``is_sandboxed``: it has a
    kernel of its own. ``first_id``: the node's user that its root is."""

    image: ContainerImage
    hostname: str = ""
    environment: Mapping[str, str] = field(default_factory=dict)
    files: ContainerFiles = field(default_factory=ContainerFiles)
    ports: tuple[int, ...] = ()
    memory_bytes: int = 0
    cpu_milli: int = 4000
    oom_score: int = 1000
    message_path: str = MESSAGE_PATH
    stdin: bool = False
    stdin_once: bool = False
    tty: bool = False
    target: str = ""
    processes: str = "container"
    directory: str = "/"
    is_sandboxed: bool = False
    first_id: int = 0
    pod_memory_bytes: int = 0  # the limit of its whole Pod; 0: none
    cpu_request_milli: int = 0  # its weight on a busy machine
    pod_cpu_milli: int = 0  # the limit of its whole Pod; 0: none
    cpuset: CpuSet = CpuSet()
    message_from_log: bool = False  # if it fails without a termination message, the end of its log is one
    pids_most: int = 0  # processes in its Pod; 0: no limit
    attempt: int = 0  # how often it was started before
    log_limits: tuple[int, int, int] = (FILE_BYTES, MAX_FILES, CHECK_NS)
    binds: tuple[Bind, ...] = ()
    logged_calls: frozenset[str] = frozenset()  # by seccomp
    shared_memory: SharedMemory = field(default_factory=SharedMemory)

    def variables(self) -> dict[str, str]:
        """The environment variables of every program in it."""
        home = "/root" if self.files.user.uid == 0 else "/"
        terminal = {"TERM": "xterm"} if self.tty else {}
        given = {"PATH": PATH, "HOSTNAME": self.hostname, **terminal, **self.image.variables, **self.environment}
        return {**given, "HOME": given.get("HOME") or home}


def contents_of(
    config: Mapping[str, Any], profile: ContainerImage, sandbox: SandboxStatus, folders: dict[str, Folder],
    hardware: Hardware, namespaces: MachineNamespaces, confinement: Confinement, system: Folder,
) -> ContainerContents:
    """The contents that a CreateContainer request describes. ``folders``: the machine's volumes; ``system``: what its
    kernel shows in /proc."""
    hostname, cores = str(config.get("hostname") or sandbox.name), 1000 * hardware.cpus
    security: Mapping[str, Any] = config.get("security") or {}
    user, message_path = identity_of(security, profile), str(config.get("message_path") or MESSAGE_PATH)
    mounts, files = config.get("mounts") or (), dict(config.get("files") or ())
    names = "\t".join(dict.fromkeys(filter(None, (str(config.get("domain_name") or ""), hostname))))
    propagation = [(path, str(mode)) for path, mode, _ in config.get("propagation") or ()]
    on_node = security.get("network") == "node"
    limit = str(config.get("pids_most") or "max")
    own = "\n".join(f"{ip}\t{names}" for ip in sandbox.ips)
    given = {"/sys/fs/cgroup/pids.max": f"{limit}\n"} | (
        etc_files(hostname, own, config.get("hosts") or (), of_node=on_node) | files
        | proc_files(security, sandbox, namespaces, confinement.profile.title, propagation)
    )
    ipc, network = (shared(security, kind, sandbox, namespaces) for kind in ("ipc", "network"))
    for name, value in security.get("sysctls") or ():
        path = f"/{sysctls.path_of(name)}"
        if path.startswith("/net/"):
            network.network[path.removeprefix("/net")] = f"{value}\n"
        else:
            given[f"/proc/sys{path}"] = f"{value}\n"
    if sandbox.is_sandboxed:
        given["/proc/version"] = GVISOR.text
    kernel = {"/proc": system, "/proc/sys": namespaces.kernel, "/proc/sys/net": network.network, "/dev/shm": ipc.memory}
    kernel[HOSTS] = etc = namespaces.of(sandbox.id).etc
    if HOSTS not in files:  # the kubelet writes it anew for each container
        etc[HOSTS] = given.pop(HOSTS)
    masks = not security.get("privileged") and not security.get("unmasked")
    fixed = () if security.get("privileged") and not sandbox.first_id else ("/proc/sys", "/proc/sys/net")
    locked = frozenset((*(config.get("locked") or ()), "/proc", *fixed))
    permissions = {path: FilePermissions(*each) for path, *each in config.get("rights") or ()}
    parts = {HOSTS: HOSTS} | {path: part for path, _, part in mounts}
    rules = FileRules(
        user, identity_of({}, profile).uid, permissions, locked, message_path,
        parts, NAMESPACE_LINKS, confinement.profile, confinement.blocked,
        masks=masks, volumes=frozenset(config.get("volumes") or ()), version=str(config.get("version") or ""),
    )
    volumes = {path: folders.setdefault(volume, Folder()) for path, volume, _ in mounts}
    seen = ContainerFiles(given, kernel | volumes, profile.files, rules)
    show_mounts(seen, binds := binds_of(config), namespaces.mounts)
    seen.huge_pages = HugePageUse(dict(config.get("hugepage_limits") or ()))
    cpus, nodes = (parse_list(config.get(key) or "") for key in ("cpuset_cpus", "cpuset_mems"))
    return ContainerContents(
        profile, hostname, dict(config.get("env") or ()), seen, tuple(config["ports"]),
        memory_bytes=int(config.get("memory_bytes") or 0),
        cpu_milli=min(cores, int(config.get("cpu_milli") or cores)), oom_score=int(config.get("oom_score", 1000)),
        message_path=message_path, stdin=bool(config.get("stdin")), stdin_once=bool(config.get("stdin_once")),
        tty=bool(config.get("tty")), target=str(config.get("target") or ""),
        processes=str(security.get("processes") or "container"), directory=str(config.get("directory") or "/"),
        is_sandboxed=sandbox.is_sandboxed, first_id=sandbox.first_id, shared_memory=ipc.segments,
        pids_most=int(config.get("pids_most") or 0), pod_memory_bytes=int(config.get("pod_memory_bytes") or 0),
        binds=binds, logged_calls=confinement.logged,
        message_from_log=bool(config.get("message_from_log")), attempt=int(config.get("attempt") or 0),
        log_limits=config.get("log_limits") or (FILE_BYTES, MAX_FILES, CHECK_NS),
        cpu_request_milli=int(config.get("cpu_request_milli") or 0),
        pod_cpu_milli=int(config.get("pod_cpu_milli") or 0), cpuset=CpuSet(cpus, nodes, config.get("cpu_owner") or ""),
    )


def use_of(config: Mapping[str, Any]) -> ContainerPurpose:
    """What a CreateContainer request says about the image's use."""
    security = config.get("security") or {}
    mounts = (*(path for path, *_ in (*(config.get("mounts") or ()), *(config.get("files") or ()))),
              *(config.get("volumes") or ()))
    return ContainerPurpose(
        tuple(config["command"]), tuple(config["args"]), tuple(config["ports"]), dict(config.get("env") or ()), mounts,
        security.get("uid"), bool(security.get("non_root")), bool(config.get("ends")),
        tuple(config.get("probed") or ()),
    )


def identity_of(security: Mapping[str, Any], profile: ContainerImage) -> Identity:
    """The user of the container's programs: the image's, unless the Pod names another. The image's ``/etc/passwd`` and
    ``/etc/group`` add the groups of a user that they know; another user is in the group root."""
    given = profile.files
    name, _, group = (profile.user if security.get("uid") is None else str(security["uid"])).partition(":")
    users = accounts_in(given.get("/etc/passwd", ""))
    who = next((each for each in users if (name or "0") in (each.name, str(each.uid))), None)
    uid = who.uid if who is not None else int(name or 0)
    gid = security.get("gid") if security.get("gid") is not None else group or (who.gid if who is not None else 0)
    member = () if who is None else groups_of(groups_in(given.get("/etc/group", "")), who.name)
    more = () if security.get("strict_groups") else member
    return Identity(
        uid, int(gid or 0), tuple(dict.fromkeys((*(security.get("groups") or ()), *more))), _capabilities(security),
        seccomp=security.get("seccomp", "Unconfined") != "Unconfined" and not security.get("privileged"),
        escalates=bool(security.get("escalates", True)),
    )


def _capabilities(security: Mapping[str, Any]) -> frozenset[str]:
    every = frozenset(CAPABILITIES)
    add, drop = (
        {str(name).upper().removeprefix("CAP_") for name in security.get(kind) or ()} for kind in ("add", "drop")
    )
    kept = frozenset[str]() if "ALL" in drop else DEFAULT_CAPABILITIES - drop
    return every if security.get("privileged") or "ALL" in add else kept | (add & every)


def etc_files(hostname: str, own: str, hosts: Sequence[Sequence[str]] = (), *, of_node: bool = False) -> dict[str, str]:
    """The files that the kubelet and the runtime create in every container. ``own``: its lines in the hosts file;
    ``hosts``: further addresses, each with its names. ``of_node``: it is in the host's network."""
    aliases = "".join("\t".join(line) + "\n" for line in hosts)
    head = "# Kubernetes-managed hosts file (host network).\n127.0.0.1\tlocalhost\n" if of_node else (
        "# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n"
        "fe00::0\tip6-localnet\nfe00::0\tip6-mcastprefix\nfe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n"
    )
    return {
        "/etc/hostname": f"{hostname}\n",
        "/etc/hosts": f"{head}{own}\n" + (f"\n# Entries added by HostAliases.\n{aliases}" if aliases else ""),
    }
