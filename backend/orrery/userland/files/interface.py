"""What tools know of files, in a container and on a machine.

Paths are absolute. Text can hold any bytes (`byte_text`). A method that changes something returns the system's error
message, or "" if it has succeeded.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator
from copy import copy
from typing import NamedTuple, Self

from orrery.kernel import SECOND
from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.userland.files.folders import MAX_CHARACTERS, MAX_FILE, MountedFolder, PartialText, normal, size_of
from orrery.userland.files.identity import EXECUTE, FilePermissions, Identity
from orrery.userland.system.memory import MAX_HELD

MISSING, DENIED, READ_ONLY = "No such file or directory", "Permission denied", "Read-only file system"
NO_SPACE, NOT_PERMITTED, INVALID = "No space left on device", "Operation not permitted", "Invalid argument"
EXISTS, IS_FOLDER, NO_FOLDER, NOT_EMPTY = "File exists", "Is a directory", "Not a directory", "Directory not empty"
BUSY, IO_ERROR = "Device or resource busy", "Input/output error"
NOT_KEPT = (
    f"the simulation keeps only the size and the last {MAX_CHARACTERS >> 10} KiB of a file above {MAX_FILE >> 20} MiB; "
    "use tail, wc -c or ls -l"
)
BLOCK = 4096


class FileStatus(NamedTuple):
    """``kind`` as ``ls -l`` shows it: -, d, l or b. ``changed_ns`` is a time of the machine's clock; 0 for what has
    been there from the start."""

    kind: str
    size: int
    access: FilePermissions
    changed_ns: int

    @property
    def disk_bytes(self) -> int:
        """The space that it takes."""
        return 0 if self.kind == "l" else self.size + -self.size % BLOCK


class FileSystem(ABC):
    """Files as one user sees them."""

    user: Identity
    programs: dict[str, str]  # those that differ from the image's: what each is; "" if it is gone
    clock: Callable[[], int]  # gives changed files their time
    added: set[str]  # where programs have mounted something
    follow_ns = SECOND  # between two looks at a followed file

    def read(self, path: str) -> str | None:
        """The whole text of a file; None if `why_not` has a reason."""
        text = self.kept(path)
        if isinstance(text, PartialText):
            return "\0" * text.size if not text and text.size <= MAX_HELD else None
        return text

    def follower(self, path: str) -> Callable[[], str]:
        """Gives the text that has been appended to a file since its last call, or all of it if it was replaced."""
        seen = self.kept(path) or ""

        def news() -> str:
            nonlocal seen
            before, seen = seen, self.kept(path) or ""
            if isinstance(seen, PartialText) and seen.size >= size_of(before):
                return text_of(bytes_of(seen)[size_of(before) - seen.size:]) if seen.size > size_of(before) else ""
            return seen.removeprefix(before)

        return news

    def why_not(self, path: str) -> str:
        """Why a file cannot be read."""
        if not self.exists(path):
            return MISSING
        return IS_FOLDER if self.is_folder(path) else DENIED if self.kept(path) is None else NOT_KEPT

    def stat(self, path: str, *, follow: bool = True) -> FileStatus | None:
        """None if there is nothing at the path. ``follow``: about what a link points to."""
        if not follow and (target := self.target(path)) is not None:
            return FileStatus("l", len(target), FilePermissions(mode=0o777), self.changed_ns(path))
        if not self.exists(path):
            return None
        kind = self.kind(path)
        return FileStatus(kind, BLOCK if kind == "d" else self.size(path), self.access(path), self.changed_ns(path))

    def entry(self, path: str) -> str:
        """Like `real`, but a link at its end is not followed."""
        parent, _, name = normal(path).rpartition("/")
        return f"{self.real(parent).rstrip('/')}/{name}"

    def seen_by(self, user: Identity) -> Self:
        """The same files for another user."""
        other = copy(self)
        other.user = user
        return other

    def is_tree(self, path: str) -> bool:
        """Whether it is a folder, and no link to one."""
        return self.target(path) is None and self.is_folder(path)

    def walk(self, path: str, *, top_first: bool = True) -> Iterator[str]:
        """A path and everything in it, without following links."""
        yield from [path] * top_first
        for name in self.entries(path, hidden=True) if self.is_tree(path) else ():
            yield from self.walk(f"{path.rstrip('/')}/{name}", top_first=top_first)
        yield from [path] * (not top_first)

    def can_run(self, path: str) -> bool:
        """Whether a file can be run as a program."""
        return self.access(path).allows(self.user, EXECUTE)

    def copy(self, path: str, target: str) -> str:
        """Copies the content of a file."""
        text = self.kept(path)
        return self.why_not(path) if text is None else self.write(target, text)

    @abstractmethod
    def kept(self, path: str) -> str | None:
        """Like `read`, but for a large file its end, as a PartialText."""

    @abstractmethod
    def write(self, path: str, text: str, *, append: bool = False) -> str: ...

    @abstractmethod
    def exists(self, path: str) -> bool: ...

    @abstractmethod
    def is_folder(self, path: str) -> bool: ...

    def is_borrowed(self, path: str) -> bool:
        """Whether this only shows a file of another machine, which a write leaves as it is."""
        return False

    @abstractmethod
    def takes_files(self, path: str) -> bool:
        """Whether a folder exists, or is assumed to be one of the image."""

    @abstractmethod
    def kind(self, path: str) -> str:
        """d for a folder, b for a device, - for a file."""

    @abstractmethod
    def size(self, path: str) -> int:
        """The bytes of a file; 0 for anything else."""

    @abstractmethod
    def changed_ns(self, path: str) -> int: ...

    @abstractmethod
    def touch(self, path: str, time_ns: int) -> str:
        """Sets the time of the last change."""

    @abstractmethod
    def entries(self, path: str, *, hidden: bool = False) -> list[str]:
        """The names in a folder, in order; with ``hidden``, also those that lead to a volume's files again."""

    @abstractmethod
    def make_folder(self, path: str) -> str:
        """Creates a folder and those above it, unless it exists."""

    @abstractmethod
    def remove(self, path: str) -> str:
        """Removes a file, a link or an empty folder."""

    @abstractmethod
    def rename(self, path: str, target: str) -> str:
        """Moves a file, a link, or a folder with its contents."""

    @abstractmethod
    def link(self, path: str, target: str) -> str:
        """Makes a symbolic link."""

    @abstractmethod
    def target(self, path: str) -> str | None:
        """Where a symbolic link points; None for anything else."""

    @abstractmethod
    def real(self, path: str) -> str:
        """The path without symbolic links and dots."""

    @abstractmethod
    def access(self, path: str) -> FilePermissions:
        """The owner and permissions of a path that exists."""

    @abstractmethod
    def set_access(self, path: str, new: FilePermissions) -> str: ...

    @abstractmethod
    def can(self, path: str, what: int) -> bool:
        """Whether the user may read, write or execute what is at a path."""

    @property
    @abstractmethod
    def mounted(self) -> dict[str, MountedFolder]:
        """The file systems by path, the root first."""

    @abstractmethod
    def rooted(self, path: str) -> FileSystem:
        """The files as ``chroot`` shows them, for a mounted folder."""
