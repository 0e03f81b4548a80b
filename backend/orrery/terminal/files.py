"""The files of a session: those of its host, and a working directory."""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass

from orrery.cluster import ClusterConfig
from orrery.kernel import Host, LocalizedText
from orrery.node import PodNetwork
from orrery.terminal.machine_files import HOME, MachineFiles, home_folder
from orrery.userland.files.folders import Folder

__all__ = ["HOME", "ReadableFiles", "SessionFiles"]


@dataclass(frozen=True, slots=True)
class DirectoryEntry:
    """A file or directory in a directory."""

    name: str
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
    """What the terminal's own commands use of the files, with relative paths. `own`: the home directory, which the
    session takes to every host; None: nobody is logged in. `nodes`: the machines that are Nodes."""

    def __init__(
        self, config: ClusterConfig, host: Host, own: Mapping[str, str | None] | None, nodes: PodNetwork
    ) -> None:
        node = nodes.nodes.get(host.name)
        self.host, self.directory = host, HOME
        self.own = own if own is None or isinstance(own, Folder) else home_folder(own)
        self.translated: Callable[[LocalizedText], str] = str
        self.system = MachineFiles(config, host, node and node.machine, self.own, lambda text: self.translated(text))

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

    def entries(self, directory: str) -> list[DirectoryEntry]:
        """The files and directories in a directory, by name."""
        names = self.system.entries(self.resolve(directory))
        return [DirectoryEntry(name, self.is_directory(posixpath.join(directory, name))) for name in names]
