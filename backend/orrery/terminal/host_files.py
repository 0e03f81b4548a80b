"""The files that etcd's tools read and write, on the disk of their simulated host."""

from __future__ import annotations

import posixpath
from collections.abc import Callable
from dataclasses import dataclass

from orrery.kernel import DiskFull, Host

MADE_BY_THE_SYSTEM = ("/etc", "/home", "/mnt", "/opt", "/root", "/srv", "/tmp", "/var", "/var/backups", "/var/lib")


@dataclass(slots=True)
class HostFiles:
    """A host's disk with a working directory."""

    host: Host
    directory: str = "/"
    is_folder: Callable[[str], bool] = MADE_BY_THE_SYSTEM.__contains__  # even without files on the disk

    def resolve(self, path: str) -> str:
        if path == "~" or path.startswith("~/"):
            path = "/root" + path[1:]
        return posixpath.normpath(posixpath.join(self.directory, path))

    def read(self, path: str) -> bytes | None:
        return self.host.disk.read(self.resolve(path))

    def below(self, directory: str) -> list[str]:
        """All files in a directory and its subdirectories."""
        return self.host.disk.list(self.resolve(directory).rstrip("/") + "/")

    async def write(self, path: str, data: bytes) -> None:
        """Replace a file; it is durable when this returns. Raises OSError with the system's message."""
        path = self.resolve(path)
        parent = posixpath.dirname(path)
        if parent != "/" and not self.is_folder(parent) and not self.below(parent):
            raise OSError("no such file or directory")
        if self.below(path):
            raise OSError("is a directory")
        await self.put(path, data)

    async def put(self, path: str, data: bytes) -> None:
        """Writes a file to the host's disk, and creates missing directories."""
        await self._change(self.host.disk.write, self.resolve(path), data)

    async def append(self, path: str, data: bytes) -> None:
        """Append to a file; durable when this returns. Raises OSError."""
        await self._change(self.host.disk.append, self.resolve(path), data)

    async def _change(self, change: Callable[[str, bytes], None], path: str, data: bytes) -> None:
        try:
            change(path, data)
        except DiskFull:
            raise OSError("no space left on device") from None
        await self.host.disk.sync(path)

    def delete(self, path: str) -> None:
        self.host.disk.delete(self.resolve(path))
