"""The files of a session: its own, which it can write, those on the simulated disk of its host, and on a Node those
that Pods mount with hostPath volumes.

A directory exists if it was made, or contains a file.
"""

from __future__ import annotations

import fnmatch
import posixpath
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass

from orrery.cluster import ClusterConfig, pki_files
from orrery.cluster.kubelet_file import KUBELET_FILE
from orrery.kernel import DiskFull, Host
from orrery.node import PodNetwork
from orrery.node.containerd.host_root import CONFIGURATION, FLEX_DRIVERS, HOST, MANIFESTS, root_of
from orrery.node.containerd.machine_files import own_kernel_files
from orrery.node.kubelet.resources.managers.state_files import STATE_FILES
from orrery.userland.dns import MACHINE_RESOLV_CONF
from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.folders import Folder
from orrery.userland.tools.system.accounts import changed_mode

HOME = "/root"
WRITABLE = (HOME, "/tmp")
# For hostPath volumes, seccomp profiles, and drivers.
FOR_PODS = ("/mnt/", "/srv/", "/data/", "/opt/", "/home/", "/var/lib/kubelet/seccomp/", f"{FLEX_DRIVERS}/")
REMOVABLE = (
    *STATE_FILES.values(), "/root/", "/tmp/", "/var/backups/", "/var/lib/etcd", "/etc/default/", f"{MANIFESTS}/",
)
_KUBEADMS = ("admin", "super-admin", "kubelet", "scheduler", "controller-manager")  # kubeconfigs
MAX_FILES = 64
MAX_BYTES = 512 << 10


@dataclass(frozen=True, slots=True)
class DirectoryEntry:
    """A file or directory in a directory."""

    name: str
    size_bytes: int
    is_directory: bool = False


class ReadableFiles(Mapping[str, str]):
    """Files by path, for commands. Iteration gives the files of the working directory; every other file can be read by
    its path."""

    def __init__(self, files: SessionFiles) -> None:
        self._files = files

    def __getitem__(self, path: str) -> str:
        text = self._files.text(path)
        if text is None:
            raise KeyError(path)
        return text

    def __iter__(self) -> Iterator[str]:
        return (entry.name for entry in self._files.entries(self._files.directory) if not entry.is_directory)

    def __len__(self) -> int:
        return sum(1 for _ in self)

    def write(self, path: str, text: str) -> None:
        """For the few commands that change a file. Raises OSError."""
        self._files.write(path, text)

    def in_directory(self, path: str, *, recursive: bool) -> list[str] | None:
        """The paths of a directory's files; None if it is no directory."""
        if not self._files.is_directory(path):
            return None
        found: list[str] = []
        for entry in self._files.entries(path):
            inner = posixpath.normpath(posixpath.join(path, entry.name))
            if not entry.is_directory:
                found.append(inner)
            elif recursive:
                found += self.in_directory(inner, recursive=True) or ()
        return found


class SessionFiles:
    """The session's own files by absolute path (`own`), on top of the disk of a host. `nodes`: the machines that are
    Nodes."""

    def __init__(self, config: ClusterConfig, host: Host, own: dict[str, str], nodes: PodNetwork) -> None:
        self._config = config
        self._kernel = host.kernel
        self.host = host
        self.own = own
        self.directory = HOME
        self._nodes = nodes
        self._changed_ns: dict[str, int] = {}
        self.outputs: dict[str, str] = {}  # of <(...), by path, while a line runs
        self._made: dict[str, None] = {}  # directories

    def _for_pods(self, *, make: bool = False) -> Folder:
        """The Node's files as hostPath volumes have them; if no Pod has mounted any, ``make`` creates it."""
        node = self._nodes.nodes.get(self.host.name)
        if node is None:
            return Folder()
        if make:
            return root_of(node.machine)
        return node.machine.folders.get(HOST) or Folder()

    @property
    def _kernel_files(self) -> Mapping[str, Callable[[], str]]:
        """What the Node's kernel shows below /proc and /sys."""
        node = self._nodes.nodes.get(self.host.name)
        return own_kernel_files(node.machine) if node is not None else {}

    @property
    def room(self) -> int:
        """The largest size of another file."""
        return MAX_BYTES // 2

    def resolve(self, path: str) -> str:
        """The absolute path, without dots; ~ is the home directory."""
        if path == "~" or path.startswith("~/"):
            path = HOME + path[1:]
        return posixpath.normpath(posixpath.join(self.directory, path))

    def exists(self, path: str) -> bool:
        path = self.resolve(path)
        return path in self.own or self.host.disk.exists(path) or self._computed(path) is not None

    def is_directory(self, path: str) -> bool:
        path = self.resolve(path)
        if path in ("/", *WRITABLE, MANIFESTS) or path in self._made or any(True for _ in self.below(path)):
            return True
        return path in self._admission_folders or self._for_pods().get(path, "") is None

    def text(self, path: str) -> str | None:
        """The text of a file; None if it does not exist. Bytes that are not UTF-8 are escaped."""
        path = self.resolve(path)
        if path in self.own:
            return self.own[path]
        data = self.host.disk.read(path)
        if data is not None:
            return data.decode("utf-8", "backslashreplace")
        return self._computed(path)

    def size_bytes(self, path: str) -> int:
        path = self.resolve(path)
        if path not in self.own and self.host.disk.exists(path):
            return self.host.disk.size_bytes(path)
        return len((self.text(path) or "").encode())

    def changed_ns(self, path: str) -> int:
        """When a file, or anything in a directory, was last written, in Unix nanoseconds of the host's clock."""
        path = self.resolve(path)
        below = [path] if self.exists(path) else list(self.below(path))
        newest_ns = max((self._changed_ns.get(each, self.host.disk.changed_ns(each)) for each in below), default=0)
        return self.host.wall_ns() - self._kernel.now_ns + newest_ns

    def write(self, path: str, text: str) -> None:
        """Raises OSError."""
        path = self.resolve(path)
        if path == "/dev/null":
            return
        if path in ("/", *WRITABLE) or self.is_directory(path):
            raise OSError("Is a directory")
        if self._is_setting(path) or (posixpath.dirname(path) == MANIFESTS and self.host.name in self._nodes.nodes):
            self._write_manifest(path, text)
            return
        if self.is_for_pods(path):
            if not self.is_directory(path.rpartition("/")[0]):
                raise OSError("No such file or directory")
            self._store_for_pods(path, text[:MAX_BYTES])
            return
        if not path.startswith(tuple(f"{where}/" for where in WRITABLE)):
            raise OSError("Read-only file system")
        others = sum(len(kept) for name, kept in self.own.items() if name != path)
        if (path not in self.own and len(self.own) >= MAX_FILES) or others + len(text) > MAX_BYTES:
            raise OSError("No space left on device")
        self.own[path] = text
        self._changed_ns[path] = self._kernel.now_ns

    def _store_for_pods(self, path: str, text: str | None) -> None:
        folder = self._for_pods(make=True)
        if not folder.has_room(path, text):
            raise OSError("No space left on device")
        folder[path] = text

    def is_for_pods(self, path: str) -> bool:
        """Whether an absolute path is in one of the Node's directories for Pods."""
        return path.startswith(FOR_PODS) and self.host.name in self._nodes.nodes

    def content(self, path: str) -> bytes:
        """The bytes of a file, by its absolute path."""
        data = None if path in self.own else self.host.disk.read(path)
        return (self.text(path) or "").encode(errors="replace") if data is None else data

    async def store(self, copies: Mapping[str, bytes]) -> None:
        """Writes files by absolute path, with their directories. Raises DiskFull. If all are text, Pods see those in
        the directories for them; else they stay together on the disk, where etcd's tools look for them."""
        are_text = all(map(_is_text, copies.values()))
        for path, data in copies.items():
            if are_text and self.is_for_pods(path):
                self.discard(path)
                self._for_pods(make=True)[path] = data.decode()
            else:
                self.host.disk.write(path, data)
                self.own.pop(path, None)
                await self.host.disk.sync(path)

    def discard(self, path: str) -> None:
        """Deletes a file by its absolute path, wherever it is kept."""
        self.own.pop(path, None)
        self._for_pods().pop(path, None)
        self._for_pods().access.pop(path, None)
        self.host.disk.delete(path)

    @property
    def _is_control_plane(self) -> bool:
        return any(each.name == self.host.name for each in self._config.control_planes)

    @property
    def _admission_folders(self) -> list[str]:
        folders = self._config.admission.manifest_folders.values() if self._is_control_plane else ()
        return [folder.prefix[:-1] for folder in folders]

    def _is_setting(self, path: str) -> bool:
        """Whether people may change it: a kubelet's settings, or a control plane's admission manifest or new
        kubeconfig."""
        if path == KUBELET_FILE:
            node = self._nodes.nodes.get(self.host.name)
            return node is not None and node.machine.system == "linux"
        folder, name = posixpath.split(path)
        is_kubeconfig = folder == CONFIGURATION and name.endswith(".conf") and name[:-5] not in _KUBEADMS
        return folder in self._admission_folders or (is_kubeconfig and self._is_control_plane)

    def _write_manifest(self, path: str, text: str) -> None:
        """Those of the control plane's components are read-only, because changing them would have no effect."""
        disk, (folder, name) = self.host.disk, posixpath.split(path)
        if self._is_control_plane and folder == MANIFESTS and name.removesuffix(".yaml") in self.host.processes:
            raise OSError("Read-only file system")
        if len(text) > MAX_BYTES or (not disk.exists(path) and len(disk.list(f"{folder}/")) >= MAX_FILES):
            raise OSError("No space left on device")
        try:
            disk.install(path, text.encode(errors="replace"))
        except DiskFull:
            raise OSError("No space left on device") from None

    def make_directory(self, path: str, *, parents: bool = False) -> None:
        """Raises OSError. Elsewhere than in the Node's directories for Pods, one exists as soon as it has a file."""
        path = self.resolve(path)
        if self.is_directory(path) or self.exists(path):
            if parents and self.is_directory(path):
                return
            raise OSError("File exists")
        if (path.startswith(FOR_PODS) or f"{path}/" in FOR_PODS) and self.host.name in self._nodes.nodes:
            self._store_for_pods(path, None)
            return
        if not path.startswith(tuple(f"{where}/" for where in WRITABLE)):
            raise OSError("Read-only file system")
        if not parents and not self.is_directory(posixpath.dirname(path)):
            raise OSError("No such file or directory")
        if len(self._made) >= MAX_FILES:
            raise OSError("No space left on device")
        while path not in self._made and path not in WRITABLE:
            self._made[path] = None
            path = posixpath.dirname(path)

    def change_mode(self, path: str, mode: str) -> None:
        """Raises OSError, or ValueError for an invalid mode. Only the Node's files for Pods have permissions."""
        path = self.resolve(path)
        if not self.exists(path) and not self.is_directory(path):
            raise OSError("No such file or directory")
        files = ContainerFiles(None, {"": self._for_pods()})
        old = files.access(path)
        new = changed_mode(old.mode, mode)
        if new is None:
            raise ValueError(mode)
        if f"{path}/".startswith(FOR_PODS):
            files.set_access(path, old._replace(mode=new))
        elif not path.startswith(WRITABLE):
            raise OSError("Read-only file system")

    def remove(self, path: str, *, recursive: bool = False) -> None:
        """Deletes a file of the session, or one in the REMOVABLE directories of the disk. Raises OSError."""
        path = self.resolve(path)
        inside = list(self.below(path))
        if (inside or path in self._made) and not recursive:
            raise OSError("Is a directory")
        made = [each for each in self._made if each == path or each.startswith(f"{path}/")]
        for each in made:
            del self._made[each]
        if recursive and path.startswith(FOR_PODS):
            shared = self._for_pods()
            made += [each for each, text in shared.items() if text is None and f"{each}/".startswith(f"{path}/")]
            for each in made:
                shared.pop(each, None)
        if made and not inside:
            return
        doomed = inside or [path]
        if not all(each in self.own or each.startswith((*REMOVABLE, *FOR_PODS)) or self._is_setting(each)
                   for each in doomed):
            raise OSError("Read-only file system" if self.exists(path) else "No such file or directory")
        if not inside and not self.exists(path):
            raise OSError("No such file or directory")
        for each in doomed:
            self.discard(each)

    def entries(self, directory: str) -> list[DirectoryEntry]:
        """The files and directories in a directory, by name."""
        directory = self.resolve(directory)
        found: dict[str, DirectoryEntry] = {}
        if directory == "/":
            found |= {path[1:]: DirectoryEntry(path[1:], 4096, True) for path in WRITABLE}
        for path in (*(f"{each}/" for each in self._made if each.startswith(f"{directory.rstrip('/')}/")),
                     *self.below(directory)):
            name, slash, _ = path[len(directory.rstrip("/")) + 1 :].partition("/")
            if slash:
                found[name] = DirectoryEntry(name, 4096, True)
            elif name not in found:
                found[name] = DirectoryEntry(name, self.size_bytes(path))
        return [found[name] for name in sorted(found)]

    def matching(self, pattern: str) -> list[str]:
        """The paths that match a pattern with *, ? or […], relative if the pattern is."""
        head, slash, last = pattern.rpartition("/")
        if any(letter in head for letter in "*?["):
            found = [f"{middle}/{last}" for middle in self.matching(head) if self.is_directory(middle)]
            return [path for each in found for path in self.matching(each)] if "*" in last else found
        directory = head if head else ("/" if slash else self.directory)
        names = [entry.name for entry in self.entries(directory) if fnmatch.fnmatchcase(entry.name, last)]
        return [f"{head}{slash}{name}" for name in names if not name.startswith(".") or last.startswith(".")]

    def below(self, directory: str) -> Iterator[str]:
        """The files in a directory and its subdirectories."""
        prefix = directory.rstrip("/") + "/"
        yield from (path for path in self.own if path.startswith(prefix))
        yield from self.host.disk.list(prefix)
        computed = ("/etc/hostname", "/etc/hosts", "/etc/resolv.conf", *self._kernel_files)
        created = (path for path in pki_files.paths(self._config, self.host) if not self.host.disk.exists(path))
        yield from (path for path in (*computed, *created) if path.startswith(prefix))
        for path, text in self._for_pods().items():
            if text is not None and path.startswith(prefix) and not self.host.disk.exists(path):
                yield path

    def _computed(self, path: str) -> str | None:
        if path in self.outputs:
            return self.outputs[path]
        if path == "/etc/hostname":
            return f"{self.host.name}\n"
        if path.startswith(("/proc/", "/sys/")) and (read := self._kernel_files.get(path)) is not None:
            return read()
        if (text := self._for_pods().get(path)) is not None:
            return text
        if path == "/etc/resolv.conf":
            return MACHINE_RESOLV_CONF
        if path == "/etc/hosts":
            names = self._kernel.network.names()
            lines = [f"{host.ip}\t{' '.join(names[host.name])}\n" for host in self._kernel.hosts.values()]
            return "127.0.0.1\tlocalhost\n" + "".join(lines)
        return pki_files.text(self._config, self.host, path)


def _is_text(data: bytes) -> bool:
    return len(data) <= MAX_BYTES and b"\0" not in data and data.decode(errors="replace").encode() == data
