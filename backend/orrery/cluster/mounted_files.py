"""The files of a host, as the container of a control plane's component sees them through its hostPath volumes."""

from __future__ import annotations

from collections.abc import Mapping

from orrery.apiserver.admission_config import ManifestFolder
from orrery.cluster import pki_files
from orrery.cluster.config import ClusterConfig
from orrery.cluster.document import Field
from orrery.cluster.program_flags import StartFailure
from orrery.kernel import Host
from orrery.node.containerd.component_pods import ComponentPod
from orrery.node.containerd.host_root import CONFIGURATION, HOST, host_path_problem, root_of
from orrery.node.containerd.machine import Machine
from orrery.node.system.node_files import real_path
from orrery.userland.files.folders import normal

_CONTAINERS = "/run/containerd/io.containerd.runtime.v2.task/k8s.io"
_PLAIN_TYPES = {"Directory": True, "DirectoryOrCreate": True, "File": False, "FileOrCreate": False}


class FilesOfHost:
    """Those on the disk, in the Node's root folder, and the computed ones. ``machine`` None: the host is no Node."""

    def __init__(self, config: ClusterConfig, host: Host, machine: Machine | None) -> None:
        self.config, self.host, self._machine = config, host, machine

    def real(self, path: str) -> str:
        return normal(path) if self._machine is None else real_path(self._machine, path)

    def is_file(self, path: str) -> bool:
        if self.host.disk.exists(path) or path in pki_files.paths(self.config, self.host):
            return True
        return self._machine is not None and self._machine.host_file(path) is not None

    def is_folder(self, path: str) -> bool:
        begin = f"{path.rstrip('/')}/"
        root: Mapping[str, str | None] = self._machine.folders.get(HOST, {}) if self._machine else {}
        names = (*self.host.disk.list(begin), *pki_files.paths(self.config, self.host), *root)
        return root.get(path, "") is None or any(name.startswith(begin) for name in names)

    def text(self, path: str) -> str | None:
        if (data := self.host.disk.read(path)) is not None:
            return data.decode("utf-8", "replace")
        text = self._machine.host_file(path) if self._machine else None
        return pki_files.text(self.config, self.host, path) if text is None else text

    def mount_problem(self, path: str, kind: str) -> str:
        """Why a hostPath volume of this type cannot be mounted; "" if it can. It may create the path."""
        assert self._machine is not None
        real = self.real(path)
        is_folder = not self.is_file(real) and self.is_folder(real)
        if not (is_folder or self.is_file(real)) or kind not in ("", *_PLAIN_TYPES):
            return host_path_problem(root_of(self._machine), real, kind)
        fits = _PLAIN_TYPES.get(kind, is_folder) == is_folder
        return "" if fits else f"{path} is not a {'file' if is_folder else 'directory'}"


class MountedFiles:
    """``component`` None: the program runs in no container, and sees all files."""

    def __init__(self, files: FilesOfHost, component: ComponentPod | None) -> None:
        self._files = files
        self._mounts: list[tuple[str, str | None, bool]] = [("", "", False)]  # inside, on the host, read-only
        self._own = ""
        if component is None or component.pod is None:
            return
        self._own = f"{_CONTAINERS}/{component.name}/rootfs"
        for path in files.host.disk.list(f"{self._own}/"):
            files.host.disk.delete(path)
        volumes = {each["name"]: each.get("hostPath") for each in component.pod["spec"].get("volumes") or ()}
        self._mounts = sorted((
            (normal(f"/{each['mountPath']}").rstrip("/"),
             f"{source['path']}/{each.get('subPath', '')}" if (source := volumes.get(each["name"])) else None,
             bool(each.get("readOnly")))
            for each in component.container.get("volumeMounts") or ()
        ), key=lambda mount: -len(mount[0]))

    def _find(self, path: str) -> tuple[str | None, bool]:
        path = normal(f"/{path}")
        for inside, outside, is_read_only in self._mounts:
            if path == inside or path.startswith(f"{inside}/"):
                return None if outside is None else self._files.real(outside + path[len(inside):]), is_read_only
        return None, False

    def host_path(self, path: str) -> str | None:
        """None if no hostPath volume covers it."""
        return self._find(path)[0]

    def writable(self, path: str) -> str:
        """Where writes go on the host's disk. Without a mount they are lost with the container. Raises StartFailure."""
        outside, is_read_only = self._find(path)
        if is_read_only:
            raise StartFailure(f"open {path}: read-only file system")
        return outside or self._own + normal(f"/{path}")

    def exists(self, path: str) -> bool:
        """Whether it is a file."""
        return (outside := self.host_path(path)) is not None and self._files.is_file(outside)

    def is_folder(self, path: str) -> bool:
        return (outside := self.host_path(path)) is not None and self._files.is_folder(outside)

    def why_not(self, path: str, call: str = "open") -> str:
        """Go's message for what is no file."""
        return f"read {path}: is a directory" if self.is_folder(path) else f"{call} {path}: no such file or directory"

    def read(self, path: str) -> str:
        """Raises StartFailure."""
        outside = self.host_path(path)
        if outside is None or (text := self._files.text(outside)) is None:
            raise StartFailure(self.why_not(path))
        return text

    def text(self, found: Field) -> str:
        return self.read(found.text())

    def manifest_folder(self, plugin: str, found: Field) -> ManifestFolder:
        """The API server reads its files from the disk, and follows their changes."""
        outside = self.host_path(found.text())
        configured = [each.prefix for each in self._files.config.admission.manifest_folders.values()]
        if outside is not None and f"{outside}/" in configured:
            return ManifestFolder(outside)
        if outside is None or not self._files.is_folder(outside):
            raise StartFailure(f"failed to initialize admission: {plugin}: {self.why_not(found.text())}")
        if not outside.startswith(f"{CONFIGURATION}/"):
            raise found.error(f"a folder outside of {CONFIGURATION} on the host is not simulated")
        return ManifestFolder(outside)
