"""File systems that containers mount below their volumes, and who else sees them (``mountPropagation``).

A mount reaches the machine only from a Bidirectional volume. A container sees the machine's mounts that exist when it
is created; later ones only in volumes that are HostToContainer or Bidirectional.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.folders import Folder
from orrery.userland.tools.files.mounting import mounts


class Bind(NamedTuple):
    """A volume in a container: ``part`` of the folder ``key`` is at ``path``. ``is_recursive``: mounts below it are
    read-only, too."""

    path: str
    key: str
    part: str
    propagation: str = "None"
    is_recursive: bool = False

    def place_of(self, key: str, inner: str) -> str:
        """Where a path of a folder is in the container; "" if this volume does not contain it."""
        is_inside = key == self.key and inner.startswith(f"{self.part}/")
        return self.path + inner.removeprefix(self.part) if is_inside else ""


def binds_of(config: Mapping[str, Any]) -> tuple[Bind, ...]:
    """The volumes of a CreateContainer request."""
    more = {path: rest for path, *rest in config.get("propagation") or ()}
    return tuple(Bind(path, key, part, *more.get(path, ())) for path, key, part in config.get("mounts") or ())


def show_mounts(files: ContainerFiles, binds: Iterable[Bind], shared: Mapping[tuple[str, str], Folder]) -> None:
    """Gives a new container the machine's mounts below its volumes."""
    for bind in binds:
        for (key, inner), folder in shared.items():
            if path := bind.place_of(key, inner):
                files.mount(path, folder, is_locked=bind.is_recursive)
    update_mount_table(files)


def update_mount_table(files: ContainerFiles) -> None:
    table = "".join(f"{' '.join(each)} 0 0\n" for each in mounts(files))
    files.replace((), dict.fromkeys(("/proc/1/mounts", "/proc/self/mounts", "/proc/mounts"), table))
