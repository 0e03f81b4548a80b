"""The files of a host, as the terminal sees them.

They are kept in four places. All hosts share the home directory. The host's disk has what its components read and
write, and binary files. Certificates and the like are computed. All else is in the Node's root folder, which Pods mount
with hostPath volumes; a host that is no Node keeps it on its disk.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping

from orrery.cluster import ClusterConfig, pki_files
from orrery.cluster.packages import DPKG_FOLDER
from orrery.etcd.backup.database_file import bring_up_to_date
from orrery.kernel import MILLISECOND, SECOND, DiskFull, Host, LocalizedText, localized
from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.machinery.workloads.runtimes import kind_on
from orrery.node.containerd import cni_config
from orrery.node.containerd.host_root import (
    CONFIGURATION,
    MANIFESTS,
    OWN_UNITS,
    PACKAGE_UNITS,
    SERVICE_SETTINGS,
    root_of,
)
from orrery.node.containerd.machine import Machine
from orrery.node.kubelet.api import serving_certificate
from orrery.node.kubelet.resources.managers.state_files import STATE_FILES
from orrery.node.system.kubelet_package import KUBEADM_FLAGS, SETTINGS
from orrery.userland.dns import MACHINE_RESOLV_CONF
from orrery.userland.files.container import FULL, NULL, ContainerFiles
from orrery.userland.files.folders import MAX_ENTRIES, MAX_FILE, Folder, MountedFolder, PartialText, parent_of, zeros
from orrery.userland.files.identity import CAPABILITIES, FilePermissions, Identity
from orrery.userland.files.interface import IS_FOLDER, MISSING, NO_SPACE, NOT_PERMITTED, READ_ONLY
from orrery.userland.files.layout import FileRules
from orrery.userland.resolver import HOSTS

HOME = "/root"
KUBECONFIG = f"{HOME}/.kube/config"
MAX_HOME = 2 << 20  # bytes of text in the home directory
MAX_DISK = 256 << 20  # of a host's disk, beyond which tools write nothing more
MAX_SETTING, MAX_SETTINGS = 512 << 10, 64  # the size of a manifest or kubeconfig, and their number in a directory

_NOT_SIMULATED = f"{READ_ONLY} (changing this file is not simulated)"
_RUNTIME = "/var/lib/containerd/"
_LAYERS = f"{_RUNTIME}layers"  # stands for the unpacked images
_FIXED = ("/proc/", "/sys/", "/dev/", _RUNTIME, DPKG_FOLDER)
_STATE = ("/var/lib/kubelet/", "/var/lib/cni/")
_OF_THE_KUBELET = (SETTINGS, KUBEADM_FLAGS)
_NOT_READ = ("/etc/systemd/", "/usr/lib/systemd/", "/etc/containerd/", "/etc/crio/", "/etc/docker/")  # but for:
_READ_UNITS = (f"{OWN_UNITS}/kubelet.service", f"{PACKAGE_UNITS}/kubelet.service")
_PUBLIC = ("/etc/apt/", "/etc/systemd/", "/usr/", "/etc/cni/", "/etc/default/", HOSTS, *_OF_THE_KUBELET)
_READ_FROM_DISK = ("/var/lib/etcd/", "/etc/default/", "/var/lib/kubelet/pki/", *STATE_FILES.values())
_OF_ETCD = re.compile(r"/member/(snap/|wal/|made-from-snapshot$)")  # in any data directory
_FOLDERS = (MANIFESTS, "/etc/default", "/var/backups")
_GIVEN = {
    "/etc/resolv.conf": MACHINE_RESOLV_CONF,
    "/etc/passwd": "root:x:0:0:root:/root:/bin/bash\nnobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin\n",
    "/etc/group": "root:x:0:\nnogroup:x:65534:\n",
}


def home_folder(files: Mapping[str, str | None]) -> Folder:
    folder = Folder(files, FilePermissions())
    folder.capacity_bytes = MAX_HOME
    return folder


class MachineFiles(ContainerFiles):
    """``machine``: None if the host is no Node. ``home``: None without a session."""

    follow_ns = 100 * MILLISECOND

    def __init__(
        self, config: ClusterConfig, host: Host, machine: Machine | None, home: Folder | None,
        translated: Callable[[LocalizedText], str] = str,
    ) -> None:
        rules = FileRules(Identity(capabilities=frozenset(CAPABILITIES)))
        super().__init__(None, {"": root_of(machine)} if machine else None, rules=rules)
        self.host, self._config, self._machine, self._translated = host, config, machine, translated
        self.before_change: Callable[[MachineFiles, str], object] = lambda files, path: None
        self.clock, self._has_home = host.wall_ns, home is not None
        self._own = home if home is not None else self._own
        self.is_full = machine.is_full if machine else lambda size: host.disk.full
        self._is_control_plane = any(each.name == host.name for each in config.control_planes)
        folders = config.admission.manifest_folders.values() if self._is_control_plane else ()
        self._admission = tuple(folder.prefix for folder in folders)

    # -- reading

    def _is_private(self, path: str) -> bool:
        return self._has_home and path.startswith((f"{HOME}/", "/dev/fd/"))

    def _place(self, path: str) -> tuple[Folder, str]:
        folder, rest = super()._place(path)
        is_own = path in self._own or (self._is_private(path) and rest not in folder)
        return (self._own, path) if is_own else (folder, rest)

    def is_borrowed(self, path: str) -> bool:
        """Whether this is the client's kubeconfig, which a session sees on every host until it writes its own."""
        if path != KUBECONFIG or not self._has_home or path in self._own or self.host.disk.exists(path):
            return False
        return self._client.disk.exists(path)

    @property
    def _client(self) -> Host:
        return self.host.kernel.hosts[self._config.client.name]

    def _computed(self) -> list[str]:
        layers = [_LAYERS] if self._machine else []
        return ["/etc/hostname", HOSTS, *_GIVEN, *layers, *pki_files.paths(self._config, self.host)]

    def _text(self, path: str) -> str | None:
        host = self.host
        bring_up_to_date(host.disk, path)
        if (data := host.disk.read(path)) is not None:
            return text_of(data)
        if self.is_borrowed(path):
            return text_of(self._client.disk.read(path) or b"")
        if path == HOSTS:
            names = host.kernel.network.names()
            lines = [f"{each.ip}\t{' '.join(names[each.name])}\n" for each in host.kernel.hosts.values()]
            return "127.0.0.1\tlocalhost\n" + "".join(lines)
        if path == _LAYERS and self._machine:
            return zeros(self._machine.image_bytes)
        if (text := super()._text(path)) is not None:
            return text
        up_s = (host.kernel.now_ns - host.booted_ns) / SECOND
        given = {**_GIVEN, "/etc/hostname": f"{host.name}\n", "/proc/uptime": f"{up_s:.2f} {up_s:.2f}\n"}
        return given[path] if path in given else pki_files.text(self._config, host, path)

    def _size(self, path: str) -> int | None:
        bring_up_to_date(self.host.disk, path := self.real(path))
        return self.host.disk.size_bytes(path) if self.host.disk.exists(path) else super()._size(path)

    def content(self, path: str) -> bytes | None:
        """Like `read`, as bytes."""
        if self.host.disk.exists(path := self.real(path)):
            bring_up_to_date(self.host.disk, path)
            return self.host.disk.read(path)
        return None if (text := self.read(path)) is None else bytes_of(text)

    def follower(self, path: str) -> Callable[[], str]:
        """A log on the disk is read record by record. Its old records may be dropped meanwhile."""
        disk, path = self.host.disk, self.real(path)
        if not self.host.disk.exists(path):
            return super().follower(path)
        count = disk.count(path)
        last = disk.records(path, max(0, count - 1))

        def news() -> str:
            nonlocal count, last
            added = disk.records(path, max(0, count - 1))
            if last and added[:1] != last:
                added = disk.records(path)
            first = next((at + 1 for at in reversed(range(len(added))) if last and added[at] is last[0]), None)
            text = b"".join(added[first:]) if first else b"".join(added).removeprefix(b"".join(last))
            count, last = disk.count(path), added[-1:]
            return text_of(text)

        return news

    def why_not(self, path: str) -> str:
        """For a missing file, it adds on which other hosts there is one."""
        path = self.real(path)
        hosts = [host.name for host in self.host.kernel.hosts.values() if host.disk.exists(path)]
        if not hosts or self.exists(path):
            return super().why_not(path)
        return f"{MISSING}\n" + self._translated(localized(
            "({path} is on {hosts}: ssh {first})", path=path, hosts=hosts, first=hosts[0],
        ))

    def changed_ns(self, path: str) -> int:
        host, path = self.host, self.real(path)
        written_ns = host.wall_ns() - host.kernel.now_ns + host.disk.changed_ns(path)
        return super().changed_ns(path) or written_ns * host.disk.exists(path)

    def access(self, path: str) -> FilePermissions:
        folder, rest = self._place(path := self.real(path))
        is_secret = rest not in folder.access and (self.host.disk.exists(path) or path.endswith(".key"))
        return FilePermissions(mode=0o600) if is_secret and not path.startswith(_PUBLIC) else super().access(path)

    def target(self, path: str) -> str | None:
        return self._text(path) if path.startswith("/proc/self/ns/") else super().target(path)

    def _below(self, path: str) -> list[str]:
        """The paths in a folder that are on the disk or computed, without the folder's."""
        begin = f"{path.rstrip('/')}/"
        names = (*self.host.disk.list(begin), *self._computed(), *self._admission, *(f"{each}/" for each in _FOLDERS))
        names += (KUBECONFIG,) * self.is_borrowed(KUBECONFIG)
        return [name[len(begin):] for name in names if name.startswith(begin)]

    def is_folder(self, path: str) -> bool:
        return super().is_folder(path) or bool(self._below(self.real(path)))

    def takes_files(self, path: str) -> bool:
        return self.is_folder(path) or path == "/dev/fd"

    def entries(self, path: str, *, hidden: bool = False) -> list[str]:
        more = {name.partition("/")[0] for name in self._below(self.real(path))}
        return sorted({*super().entries(path), *more} - {""})

    @property
    def mounted(self) -> dict[str, MountedFolder]:
        return {"/": MountedFolder(writable=True)}

    # -- writing

    def _is_fixed(self, path: str) -> bool:
        """Whether the simulation would not notice a change of this file, or could not bear one."""
        if path.startswith(_NOT_READ):
            return not path.startswith(_READ_UNITS)
        if path.startswith(_STATE) and not self._is_setting(path) and self.host.disk.exists(path):
            return True
        is_given = path in self._computed() and path not in ("/etc/passwd", "/etc/group", HOSTS)
        return is_given or (path.startswith(_FIXED) and not self._is_private(path))

    def _is_setting(self, path: str) -> bool:
        manifests = self._machine.manifests if self._machine else MANIFESTS
        folders = (f"{CONFIGURATION}/", f"{manifests}/", *SERVICE_SETTINGS, *self._admission)
        return path.startswith(folders) or path.startswith(_OF_THE_KUBELET)

    def _belongs_on_disk(self, path: str, text: str) -> bool:
        if self.host.disk.exists(path) or self._is_setting(path) or path.startswith(_READ_FROM_DISK):
            return True
        if _OF_ETCD.search(path) or path == HOSTS:
            return True
        is_binary = bool("\0" in text and text.strip("\0")) or bytes_of(text) != text.encode()
        has_no_folder = self._machine is None and not self._is_private(path)
        return not isinstance(text, PartialText) and (is_binary or has_no_folder or len(text) > MAX_FILE)

    def write(self, path: str, text: str, *, append: bool = False) -> str:
        path = self.real(path)
        self.before_change(self, path)
        if path in (NULL, FULL) or not (self._is_fixed(path) or self._belongs_on_disk(path, text)):
            if append and self.is_borrowed(path):
                text, append = (self._text(path) or "") + text, False
            if append and path in _GIVEN and super()._text(path) is None:
                text = _GIVEN[path] + text
            return super().write(path, text, append=append)
        if isinstance(text, PartialText) or (append and self.size(path) > 4 * MAX_FILE):
            return NO_SPACE
        if append and self._is_fixed(path):
            return _NOT_SIMULATED
        before = self.content(path) if append and self.exists(path) else b""
        return self.why_not(path) if before is None else self.store(path, before + bytes_of(text), on_disk=True)

    def _refuses(self, path: str, data: bytes) -> str:
        """Why the disk does not take a file. One that is fixed can only be put back."""
        disk, parent = self.host.disk, parent_of(path)
        if self.is_folder(path) or not self.takes_files(parent):
            return IS_FOLDER if self.is_folder(path) else MISSING
        is_certificate = path.endswith(".crt") and data.startswith(b"-----BEGIN CERTIFICATE")
        if self._is_fixed(path) and (not is_certificate or path == serving_certificate.FILE) and (
            not data or path.startswith((*_FIXED, *_NOT_READ)) or self.content(path) not in (None, data)
        ):
            return _NOT_SIMULATED
        is_setting = self._is_setting(path)
        count, most = (len(disk.list(f"{parent}/")), MAX_SETTINGS) if is_setting else (len(disk.list()), MAX_ENTRIES)
        if (count >= most and not disk.exists(path)) or (is_setting and len(data) > MAX_SETTING):
            return NO_SPACE
        return NO_SPACE if disk.used_bytes + len(data) > MAX_DISK else self.refusal(path)

    def store(self, path: str, data: bytes, *, on_disk: bool = False) -> str:
        """Like `write`, for bytes."""
        if not on_disk and len(data) <= MAX_FILE:
            return self.write(path, text_of(data))
        if problem := self._refuses(path, data):
            return problem
        self.before_change(self, path)
        folder, rest = self._place(path)
        if not self.exists(path):
            self._adopt(folder, rest, parent_of(path), 0o666 & ~self.user.umask)
        elif self._is_fixed(path) and self.content(path) == data:
            return ""
        try:
            self.host.disk.install(path, data)
        except DiskFull:
            return NO_SPACE
        folder.changed_ns.pop(rest, None)
        if folder is self._own:
            folder.pop(path, None)
        return ""

    def copy(self, path: str, target: str) -> str:
        if not self.host.disk.exists(self.real(path)):
            return super().copy(path, target)
        return self.store(self.real(target), self.content(path) or b"")

    def link(self, path: str, target: str) -> str:
        if self._machine and parent_of(self.entry(path)) in (self._machine.manifests, cni_config.FOLDER):
            return f"{NOT_PERMITTED} (links in this folder are not simulated)"
        self.before_change(self, self.entry(path))
        return super().link(path, target)

    def make_folder(self, path: str) -> str:
        self.before_change(self, path)
        return super().make_folder(path)

    def set_access(self, path: str, new: FilePermissions) -> str:
        self.before_change(self, path)
        return super().set_access(path, new)

    def rename(self, path: str, target: str) -> str:
        """A folder with a file that must stay is not moved in part."""
        begin = f"{self.entry(path)}/"
        given = self._computed() if self.is_tree(path) else []
        problems = (self._stays(each) for each in given if each.startswith(begin))
        return _NOT_SIMULATED if _NOT_SIMULATED in problems else super().rename(path, target)

    def _stays(self, path: str) -> str:
        is_fixed = path.startswith(_FIXED) or (path in self._computed() and not self.host.disk.exists(path))
        if self.is_borrowed(path) or (self._machine and path in kind_on(self.host).socket_files):
            return _NOT_SIMULATED
        if self._machine and path in self._machine.swaps:
            return NOT_PERMITTED
        is_fixed |= path.startswith(_NOT_READ) and self._is_fixed(path) and self._text(path) is not None
        return super()._stays(path) or (_NOT_SIMULATED if is_fixed and not self._is_private(path) else "")

    def _forget(self, path: str) -> None:
        self.before_change(self, path)
        if self.host.disk.exists(path):
            self.host.disk.delete(path)
        super()._forget(path)

    def _move(self, path: str, target: str) -> str:
        """A file of the disk stays there, where it outlives the session."""
        self.before_change(self, path)
        if not self.host.disk.exists(path):
            is_plain = not self._is_fixed(target) and not self._belongs_on_disk(target, self._text(path) or "")
            return super()._move(path, target) if is_plain else self.copy(path, target) or self.remove(path)
        if problem := self._refuses(target, self.content(path) or b""):
            return problem
        self._own.pop(target, None)
        self.host.disk.rename(path, target)
        self._forget(path)
        return ""
