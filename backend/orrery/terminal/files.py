"""The files of a session: those of its host, and a working directory."""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Iterator, Mapping

from orrery.cluster import ClusterConfig
from orrery.kernel import Host, LocalizedText
from orrery.node.traffic.network import PodNetwork
from orrery.terminal.machine_files import HOME, MachineFiles, home_folder
from orrery.userland.files.folders import Folder

__all__ = ["HOME", "ReadableFiles", "SessionFiles"]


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
        files = self._files
        return (name for name in files.system.entries(files.directory) if not files.is_directory(name))

    def __len__(self) -> int:
        return sum(1 for _ in self)

    def write(self, path: str, text: str) -> None:
        """For the few commands that change a file. Raises OSError."""
        self._files.write(path, text)

    def absolute(self, path: str) -> str:
        return self._files.resolve(path)

    def has_own(self, path: str) -> bool:
        """Whether the file exists, and is not only shown from the client's disk."""
        return path in self and not self._files.system.is_borrowed(path)

    def make_folder(self, path: str) -> None:
        """With its parents, unless it exists. Raises OSError."""
        if not self._files.is_directory(path):
            path = self._files.resolve(path)
            self.make_folder(posixpath.dirname(path))
            if problem := self._files.system.make_folder(path):
                raise OSError(problem)

    def tree(self, path: str) -> list[tuple[str, int, bool]]:
        """A file, or a directory and all in it: what follows ``path``, the mode, and whether it is a directory."""
        system, top = self._files.system, self._files.system.real(self._files.resolve(path))
        found = system.walk(top) if system.exists(top) else ()
        return [(each[len(top.rstrip("/")):], system.access(each).mode, system.is_folder(each)) for each in found]

    def remove(self, path: str) -> None:
        """Removes a temporary file, if it is still there."""
        self._files.system.remove(self._files.resolve(path))

    def in_directory(self, path: str, *, recursive: bool) -> list[str] | None:
        """The paths of a directory's files; None if it is no directory."""
        system, top = self._files.system, self._files.system.real(self._files.resolve(path))
        if not system.is_folder(top):
            return None
        found = system.walk(top) if recursive else (f"{top}/{name}" for name in system.entries(top))
        return [posixpath.normpath(f"{path}/{each[len(top):]}") for each in found if not system.is_folder(each)]


class SessionFiles:
    """What the terminal's own commands use of the files, with relative paths. `own`: the home directory, which is
    the same on every host; None without a session. `nodes`: the machines that are Nodes."""

    def __init__(
        self, config: ClusterConfig, host: Host, own: Mapping[str, str | None] | None, nodes: PodNetwork
    ) -> None:
        machine = nodes.nodes[host.name].machine if host.name in nodes.nodes else None
        self.host, self.directory = host, HOME
        self.own = own if own is None or isinstance(own, Folder) else home_folder(own)
        self.translated: Callable[[LocalizedText], str] = str
        self.system = MachineFiles(config, host, machine, self.own, lambda text: self.translated(text))

    def resolve(self, path: str) -> str:
        """The absolute path, without dots; ~ is the home directory."""
        if path == "~" or path.startswith("~/"):
            path = HOME + path[1:]
        return posixpath.normpath(posixpath.join(self.directory, path))

    def is_directory(self, path: str) -> bool:
        return self.system.is_folder(self.resolve(path))

    def text(self, path: str) -> str | None:
        """The text of a file; None if it cannot be read."""
        return self.system.read(self.resolve(path))

    def write(self, path: str, text: str) -> None:
        """Raises OSError."""
        if problem := self.system.write(self.resolve(path), text):
            raise OSError(problem)
