"""The root file system of a node, as containers see it through hostPath volumes: one folder for all of them."""

from __future__ import annotations

import hashlib
from contextlib import suppress
from functools import partial

from orrery.kernel import DiskFull, Host
from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.machinery.workloads.runtimes import RUNTIMES, kind_on, unit_of
from orrery.node.containerd import cni_config
from orrery.node.containerd.machine_files import own_kernel_files
from orrery.node.containerd.machine_state import MachineState
from orrery.userland.files.folders import Folder, LiveFolder, normal
from orrery.userland.files.identity import FilePermissions

HOST = "host"  # its key among a machine's folders
MANIFESTS = "/etc/kubernetes/manifests"  # of static Pods
FLEX_DRIVERS = "/usr/libexec/kubernetes/kubelet-plugins/volume/exec"
CONFIGURATION = "/etc/kubernetes"
OWN_UNITS, PACKAGE_UNITS = "/etc/systemd/system", "/usr/lib/systemd/system"
WANTED = f"{OWN_UNITS}/multi-user.target.wants"  # has a link for each service that starts at a boot
KUBELET_PROGRAM = "/usr/bin/kubelet"
PROGRAM_MARK = "\x7fELF"  # begins the file of a program
SERVICE_SETTINGS = (f"{OWN_UNITS}/", f"{PACKAGE_UNITS}/", f"{cni_config.FOLDER}/")  # their files are on the disk
SYSTEM_LINKS = {
    "/lib/systemd": "/usr/lib/systemd",
    **{f"{WANTED}/{unit}.service": f"{PACKAGE_UNITS}/{unit}.service"
       for unit in ("kubelet", *(unit_of(kind.process) for kind in RUNTIMES.values()))},
}
"""As they are before anybody changes them, for any runtime."""
_FOLLOWED = ("/var/log/", "/var/backups/", "/mnt/", "/srv/", "/data/", "/opt/", "/home/", "/tmp/")
_KUBELET = "/var/lib/kubelet/"
_SHOWN = ("/etc/", _KUBELET, f"{PACKAGE_UNITS}/")
_FOLDERS = (
    "/boot", "/dev", cni_config.FOLDER, MANIFESTS, "/home", "/lib/modules", "/mnt", "/etc/modules-load.d",
    "/etc/sysctl.d", "/usr/local/bin", WANTED,
    "/proc", "/root", "/run", "/srv", "/sys/fs/bpf", "/sys/fs/cgroup", "/tmp", "/usr/bin", "/usr/lib", FLEX_DRIVERS,
    "/var/lib/containerd", "/var/lib/kubelet/device-plugins", "/var/lib/kubelet/plugins",
    "/var/lib/kubelet/plugins_registry", "/var/lib/kubelet/pods", "/var/log/containers", "/var/log/pods", "/var/run",
)
_SOCKETS = frozenset(path for kind in RUNTIMES.values() for path in kind.socket_files)
DEVICES = ("/dev/null", "/dev/zero", "/dev/random", "/dev/urandom", "/dev/fuse", "/dev/net/tun")
_CONTAINERD = """\
version = 3

[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
  SystemdCgroup = true

[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runsc]
  runtime_type = 'io.containerd.runsc.v1'
"""
_LARGEST = 64 * 1024


class HostRoot(LiveFolder):
    """Manifests and the like in it are files of the host's disk, where the kubelet and the API server read them."""

    host: Host
    manifests = f"{MANIFESTS}/"  # the kubelet's staticPodPath

    def __setitem__(self, path: str, text: str | None) -> None:
        if text is None or not self._is_on_disk(path):
            super().__setitem__(path, text)
            return
        with suppress(DiskFull):  # writers ask for space before
            self.host.disk.install(path, bytes_of(text))

    def __delitem__(self, path: str) -> None:
        super().__delitem__(path)
        if self._is_on_disk(path):
            self.host.disk.delete(path)

    def takes(self, name: str) -> bool:
        return name not in self.live or self.host.disk.exists(name)

    def _is_on_disk(self, path: str) -> bool:
        if not path.startswith(f"{CONFIGURATION}/"):
            return self.host.disk.exists(path) or path.startswith((*SERVICE_SETTINGS, self.manifests))
        return not path.startswith(f"{CONFIGURATION}/pki/")

    def keep_manifests_in(self, folder: str) -> None:
        """From now on the files of this folder are on the disk."""
        self.manifests = f"{folder}/"
        for path in [path for path in self if path.startswith(self.manifests) and self.takes(path)]:
            if not self.host.disk.exists(path):
                self[path] = self[path]

    def disk_changed(self, path: str) -> None:
        if path.startswith(_FOLLOWED):
            self.follow_log(path)
        elif path.startswith((*_SHOWN, self.manifests)):
            self.follow_disk(path)

    def follow_disk(self, path: str) -> None:
        """Shows a file as the disk has it now."""
        data = self.host.disk.read(path)
        if data is None:
            self.pop(path, None)
        else:
            super().__setitem__(path, text_of(data))

    def follow_log(self, path: str) -> None:
        """Shows a file of the disk, such as the audit log, with the text that it has when somebody reads it."""
        if self.host.disk.exists(path):
            super().__setitem__(path, "")
            self.live[path] = partial(self._read_disk, path)
        else:
            self.pop(path, None)
            self.live.pop(path, None)

    def _read_disk(self, path: str) -> str:
        return text_of(self.host.disk.read(path) or b"")


def machine_id(host: Host) -> str:
    """The machine's identity, which outlives reboots."""
    return hashlib.md5(host.name.encode(), usedforsecurity=False).hexdigest()


def boot_id(host: Host) -> str:
    """Changes with each boot of the machine, but not when only the kubelet restarts."""
    return hashlib.md5(f"{host.name}/{host.boots}".encode(), usedforsecurity=False).hexdigest()


def host_root(host: Host) -> Folder:
    """Its content at the start: the system's files, and those that the node's programs keep as text."""
    runtime, plugins = kind_on(host).process, [f"{cni_config.PROGRAMS}/{name}" for name in cni_config.PLUGINS]
    unit = unit_of(runtime)
    files: dict[str, str | None] = {
        "/etc/hostname": f"{host.name}\n", "/etc/hosts": f"127.0.0.1\tlocalhost\n{host.ip}\t{host.name}\n",
        "/etc/machine-id": f"{machine_id(host)}\n",
        "/etc/os-release": 'PRETTY_NAME="Debian GNU/Linux 13 (trixie)"\nNAME="Debian GNU/Linux"\nID=debian\n',
        "/etc/fstab": "# <file system> <mount point> <type> <options> <dump> <pass>\n/dev/vda1 / ext4 defaults 0 1\n",
        f"{PACKAGE_UNITS}/{unit}.service": (
            f"[Unit]\nAfter=network.target\n\n[Service]\nExecStart=/usr/bin/{runtime}\nRestart=always\n\n"
            "[Install]\nWantedBy=multi-user.target\n"
        ),
        **({"/etc/containerd/config.toml": _CONTAINERD} if runtime == "containerd" else {}),
        "/etc/sysctl.conf": "",
        **dict.fromkeys(plugins, f"{PROGRAM_MARK}\n"),
        **dict.fromkeys(_FOLDERS), **dict.fromkeys(kind_on(host).socket_files, ""),
    }
    for begin in _SHOWN:
        for path in host.disk.list(begin):
            data = host.disk.read(path) or b""
            if len(data) <= _LARGEST and b"\0" not in data:
                files[path] = data.decode("utf-8", "replace")
    folder = Folder(files, FilePermissions())
    folder.access["/tmp"] = FilePermissions(mode=0o1777)
    folder.access |= dict.fromkeys((KUBELET_PROGRAM, *plugins), FilePermissions(mode=0o755))
    folder.links = {path: target for path, target in SYSTEM_LINKS.items() if target in files or WANTED not in path}
    return folder


def root_of(machine: MachineState) -> Folder:
    """The folder of a machine, which is made when it is first needed."""
    if HOST not in machine.folders:
        plain = host_root(machine.host)
        machine.folders[HOST] = folder = HostRoot(own_kernel_files(machine), plain.access[""], plain)
        folder.host = machine.host
        machine.host.disk.watch("/", folder.disk_changed)
        for begin in _FOLLOWED:
            for path in machine.host.disk.list(begin):
                folder.follow_log(path)
        folder.access |= plain.access
        folder.links |= plain.links
        machine.logs.show_in(folder)
    return machine.folders[HOST]


def host_path_problem(root: Folder, path: str, kind: str) -> str:
    """Why a hostPath volume of this type cannot be mounted; "" if it can. Without a type, or with one that ends in
    "OrCreate", a missing path is created."""
    path = normal(path)
    is_folder = path == "/" or root.get(path, "") is None or any(name.startswith(f"{path}/") for name in root)
    is_file = root.get(path) is not None
    if kind in ("", "DirectoryOrCreate", "FileOrCreate"):
        if not is_folder and not is_file:
            root[path] = "" if kind == "FileOrCreate" else None
            return ""
        return f"{path} is not a directory" if kind == "DirectoryOrCreate" and is_file else (
            f"{path} is not a file" if kind == "FileOrCreate" and is_folder else ""
        )
    names = {
        "Directory": (is_folder, "a directory"), "File": (is_file and path not in _SOCKETS, "a file"),
        "Socket": (is_file and path in _SOCKETS, "a socket file"),
        "CharDevice": (path in DEVICES, "a character device"),
        "BlockDevice": (path == "/dev/vda", "a block device"),
    }
    holds, what = names.get(kind, (True, ""))
    return "" if holds else f"{path} is not {what}"
