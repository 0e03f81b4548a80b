"""Folders that can be mounted into containers: their files, with owners and permissions."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from orrery.machinery.encoding.byte_text import bytes_of
from orrery.userland.files.identity import FilePermissions
from orrery.userland.files.tree import FileTree


class MountedFolder(NamedTuple):
    """A folder as a container sees it. ``capacity_bytes``: 0 for a part of the machine's disk."""

    writable: bool
    in_memory: bool = False
    capacity_bytes: int = 0
    export: str = ""
    page_bytes: int = 0
    used_bytes: int = 0
    is_overlay: bool = False  # a container's root
    has_masks: bool = False  # of a root: parts of /proc are hidden


MAX_FILE = 1024 * 1024  # characters of a file that is kept whole
MAX_CHARACTERS = 256 * 1024  # kept of a file that has grown beyond that
MAX_STORED = 8 << 20  # characters that the files of one folder really have
MAX_ENTRIES = 5000

OPEN = FilePermissions(mode=0o777)


class PartialText(str):
    """The text of a large file: only its size and its end are stored, or nothing of a file of zeros."""

    __slots__ = ("size",)
    size: int


def partial_text(end: str, size: int) -> PartialText:
    text = PartialText(end)
    text.size = size
    return text


def zeros(size: int) -> PartialText:
    return partial_text("", size)


def size_of(text: str | None) -> int:
    """The bytes of a file."""
    if isinstance(text, PartialText):
        return text.size
    return 0 if text is None else len(text) if text.isascii() else len(bytes_of(text))


def appended_text(before: str, text: str) -> str:
    """A file's text after another has been added."""
    if not isinstance(before, PartialText) and not isinstance(text, PartialText) and len(before + text) <= MAX_FILE:
        return before + text
    # Without any text, it would pass for a file of zeros.
    end = text or "\0" * bool(before.strip("\0")) if isinstance(text, PartialText) else before + text
    return partial_text(end[-MAX_CHARACTERS:], size_of(before) + size_of(text))


class Folder(FileTree):
    """By path within the folder: a file's text; None where it is a folder itself. ``access``: owners and permissions
    that differ from the usual; "" is the folder itself. ``in_memory``: it takes memory, at most ``limit_bytes``.
    ``capacity_bytes``: the size of its own file system; 0: it is on the machine's disk."""

    def __init__(self, content: Mapping[str, str | None] | None = None, top: FilePermissions = OPEN) -> None:
        super().__init__(content)
        self.access: dict[str, FilePermissions] = {"": top}
        self.links: dict[str, str] = {}  # by path, where they point
        self.changed_ns: dict[str, int] = {}
        self.in_memory = False
        self.limit_bytes = 0
        self.capacity_bytes = 0
        self.page_bytes = 0  # of the huge pages that its files are in; 0: it has none
        self.export = ""  # server and path, if it is mounted by NFS
        self.grown_bytes = 0  # the new size of its device, until the file system is resized

    def copy(self) -> Folder:
        """A folder with the same files now."""
        made = Folder(self)
        made.access, made.links, made.changed_ns = dict(self.access), dict(self.links), dict(self.changed_ns)
        return made

    def mounted(self, *, writable: bool) -> MountedFolder:
        capacity = self.limit_bytes if self.in_memory else self.capacity_bytes
        return MountedFolder(writable, self.in_memory, capacity, self.export, self.page_bytes, self.size_bytes)

    def takes(self, name: str) -> bool:
        """Whether a change of this file would have an effect."""
        return True

    @property
    def size_bytes(self) -> int:
        """The size of its files."""
        return sum(self.rounded(size_of(text)) for text in self.values()) if self.page_bytes else sum(
            map(size_of, self.values())
        )

    def has_room(self, name: str, text: str | None) -> bool:
        """Whether the simulation can store this at a path, in the place of what is there."""
        if name not in self and len(self) >= MAX_ENTRIES:
            return False
        more = len(text or "") - (len(self.get(name) or "") if name in self else -len(name))
        return more <= 0 or self.stored_characters + more <= MAX_STORED

    def rounded(self, size: int) -> int:
        """The space that a file of this size takes."""
        return size + -size % self.page_bytes if self.page_bytes else size


class LiveFolder(Folder):
    """A folder that also has files whose text is made when somebody reads it."""

    def __init__(
        self, live: Mapping[str, Callable[[], str]], top: FilePermissions,
        content: Mapping[str, str | None] | None = None,
    ) -> None:
        super().__init__({**(content or {}), **dict.fromkeys(live, "")}, top)
        self.live = dict(live)

    def takes(self, name: str) -> bool:
        return name not in self.live

    def __getitem__(self, path: str) -> str | None:
        text = super().__getitem__(path)
        return self.live[path]() if path in self.live else text

    def get(self, path: str, default: Any = None) -> Any:
        text = super().get(path, default)
        return self.live[path]() if path in self.live and path in self else text


def posix_path(path: str) -> str:
    """A path of Windows as the simulation has it: without ``C:``, and with slashes."""
    return (path[2:] if path[:2] in ("C:", "c:") else path).replace("\\", "/")


def parent_of(path: str) -> str:
    return path.rpartition("/")[0] or "/"


def normal(path: str) -> str:
    """An absolute path without ``.``, ``..`` and double slashes."""
    parts: list[str] = []
    for part in path.split("/"):
        if part == "..":
            parts = parts[:-1]
        elif part not in ("", "."):
            parts.append(part)
    return "/" + "/".join(parts)
