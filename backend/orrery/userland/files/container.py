"""The files that a container sees: its own, which are deleted with it, and mounted folders. Every file has an owner and
permissions, which apply to the container's user."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from copy import copy
from types import MappingProxyType
from typing import NamedTuple

from orrery.userland.files.folders import (
    MAX_ENTRIES,
    Folder,
    LiveFolder,
    MountedFolder,
    PartialText,
    normal,
    partial_text,
    size_of,
    zeros,
)
from orrery.userland.files.identity import EXECUTE, READ, ROOT, WRITE, FilePermissions, Identity
from orrery.userland.files.profiles import UNCONFINED, Profile
from orrery.userland.system.hardware import HugePageUse
from orrery.userland.system.memory import ALL_MEMORY

MAX_CHARACTERS = 256 * 1024  # in a file that grows: appending more drops the oldest text, but not its size
MAX_LINKS = 16  # followed one after the other
MAX_PATH = 4096
MAX_FILE = 1024 * 1024  # of a file that is written at once, such as a copied one

MISSING, DENIED, READ_ONLY = "No such file or directory", "Permission denied", "Read-only file system"
NO_SPACE, NOT_PERMITTED, INVALID = "No space left on device", "Operation not permitted", "Invalid argument"

_DEEP = ("dev", "etc", "home", "lib", "opt", "proc", "root", "run", "srv", "sys", "usr", "var")  # large folders
_USUAL = (
    "etc/nginx", "usr/bin", "usr/lib", "usr/local", "usr/local/bin", "usr/share", "var/cache", "var/lib", "var/log",
    "var/run", "var/tmp",
)
_TOP = (*_DEEP, "bin", "mnt", "sbin", "tmp")
_FOR_ALL = ("/tmp", "/var/tmp", "/dev/shm")
_SYSTEM = ("", "bin", "boot", "dev", "etc", "lib", "lib64", "proc", "root", "sbin", "sys", "usr")  # belong to root
_NAMING = ("/etc/hosts", "/etc/hostname", "/etc/resolv.conf")  # given, but they can be written
_KERNEL = ("/dev", "/proc", "/sys")  # not part of the root file system

_FOLDER, _FILE = FilePermissions(mode=0o755), FilePermissions(mode=0o644)


class FileRules(NamedTuple):
    """``user`` runs the container's programs; ``owner`` is the image's user. ``access``: the rights of given files.
    ``locked``: the folders that are mounted read-only; "/": the image's files are, too. ``open_file`` can always be
    written. ``parts``: by path, the part of a folder that is mounted there, where it is not the whole. ``links``:
    the given files that are symbolic links. ``profile`` is AppArmor's; ``blocked``: what seccomp prevents. ``masks``:
    parts of /proc are hidden. ``volumes``: folders whose files are replaced all at once, through a link ``..data`` to a
    hidden folder with the name ``version``."""

    user: Identity = ROOT
    owner: int = 0
    access: Mapping[str, FilePermissions] = MappingProxyType({})
    locked: frozenset[str] = frozenset()
    open_file: str = ""
    parts: Mapping[str, str] = MappingProxyType({})
    links: frozenset[str] = frozenset()
    profile: Profile = UNCONFINED
    blocked: frozenset[str] = frozenset()
    masks: bool = False
    volumes: frozenset[str] = frozenset()
    version: str = ""


class ContainerFiles:
    """``given``: read-only files (ConfigMaps, Secrets); ``mounts``: folders that may be shared; both by absolute path.
    ``own``: the image's files."""

    def __init__(
        self, given: Mapping[str, str] | None = None, mounts: Mapping[str, Folder] | None = None,
        own: Mapping[str, str] | None = None, rules: FileRules = FileRules(),  # noqa: B008
    ) -> None:
        self.user = rules.user
        self.is_full: Callable[[int], bool] = lambda size: False  # whether the disk has no room for that many bytes
        self.on_memory: Callable[[int], object] = lambda size: None  # called when files in memory grow or shrink
        self.huge_pages = HugePageUse({})
        self.programs: dict[str, str] = {}  # those that differ from the image's: what each is; "" if it is gone
        self._rules = rules
        self._locked = set(rules.locked)
        self.added: set[str] = set()  # where programs have mounted something
        self._given = LiveFolder({}, _FOLDER, given)
        self._mounts = sorted((mounts or {}).items(), key=lambda item: -len(item[0]))
        self._own = Folder(own, _FOLDER)
        if rules.open_file:
            self._own[rules.open_file], self._own.access[rules.open_file] = "", FilePermissions(mode=0o666)
        self._links: dict[str, str] = {"/proc/1/root": "/", "/proc/self/root": "/"}  # by path, where they point
        self.processes: Callable[[], Iterable[int]] = lambda: (1,)  # that /proc shows
        self._others: dict[str, ContainerFiles] = {}  # by path: the root of another container

    def seen_by(self, user: Identity) -> ContainerFiles:
        """The same files for another user."""
        other = copy(self)
        other.user = user
        return other

    def show(self, path: str, other: ContainerFiles) -> None:
        """Lets programs see another container's files at a path, such as ``/proc/1/root``."""
        if other is not self:
            self._links.pop(path, None)
            self._others[path] = other

    def mount(self, path: str, folder: Folder | None, *, is_locked: bool = False) -> None:
        """Mounts a folder where no volume is, or with None unmounts it."""
        if path in self.added:
            self._mounts[:] = [each for each in self._mounts if each[0] != path]
            self._locked.discard(path)
            self.added.remove(path)
        if folder is not None and all(where != path for where, _ in self._mounts):
            self._mounts[:] = sorted((*self._mounts, (path, folder)), key=lambda item: -len(item[0]))
            self._locked.update([path] * is_locked)
            self.added.add(path)

    def rooted(self, path: str) -> ContainerFiles:
        """The files as ``chroot`` shows them, for a mounted folder."""
        folder, part = self._place(self.real(path))
        kernel = {where: each for where, each in self._mounts if where.startswith("/proc")}
        rules = FileRules(self.user, locked=frozenset(self._locked - {"/"}), parts={"": part.rstrip("/")})
        return ContainerFiles(None, {"": folder, **kernel}, rules=rules)

    def _elsewhere(self, path: str) -> tuple[ContainerFiles, str] | None:
        """The other container whose files are at a path, and the path there."""
        for where, other in self._others.items():
            if path == where or path.startswith(f"{where}/"):
                return other, path[len(where):] or "/"
        return None

    def read(self, path: str) -> str | None:
        """A file's text; None if it does not exist, or the user may not read it."""
        path = self.real(path)
        if there := self._elsewhere(path):
            return there[0].read(there[1])
        text = self._text(path)
        return text if text is None or self._allows(path, READ) else None

    def _allows(self, path: str, what: int) -> bool:
        """Whether the permissions and AppArmor's profile allow it."""
        return self.access(path).allows(self.user, what) and not self._rules.profile.forbids(path, what)

    def why_not(self, path: str) -> str:
        """Why a file cannot be read."""
        path = self.real(path)
        return "Is a directory" if self.is_folder(path) else MISSING if self._text(path) is None else DENIED

    def _text(self, path: str) -> str | None:
        if path in self._given:
            return self._given[path]
        folder, rest = self._place(path)
        return folder.get(rest)

    def size(self, path: str) -> int:
        """The bytes of a file; 0 for anything else."""
        return self._size(path) or 0

    def _size(self, path: str) -> int | None:
        path = self.real(path)
        if there := self._elsewhere(path):
            return there[0]._size(there[1])
        text = self._text(path)
        return None if text is None else size_of(text)

    # -- owners and permissions

    def access(self, path: str) -> FilePermissions:
        """The owner and permissions of a path that exists."""
        path = self.real(path)
        if there := self._elsewhere(path):
            return there[0].access(there[1])
        if path in self._given:
            return self._rules.access.get(path, _FILE)
        folder, rest = self._place(path)
        if folder is self._own and rest in ("/", ""):
            return _FOLDER
        if rest in folder.access:
            return folder.access[rest]
        text = folder.get(rest)
        is_file = text is not None
        if folder is not self._own:
            return _FILE if is_file else folder.access[""]
        if path in _FOR_ALL:
            return FilePermissions(mode=0o1777)
        owner = 0 if path[1:].partition("/")[0] in _SYSTEM or path in ("/home", "/var", "/run") else self._rules.owner
        is_plain = text is not None and "/bin/" not in path and not path.endswith(".sh") and text[:2] != "#!"
        return FilePermissions(owner, owner, 0o644 if is_plain else 0o700 if path == "/root" else 0o755)

    def can(self, path: str, what: int) -> bool:
        """Whether the user may read, write or execute what is at a path."""
        if what == WRITE and self._is_locked(self.real(path)):
            return False
        return self.access(path).allows(self.user, what)

    def can_run(self, path: str) -> bool:
        """Whether a file can be run as a program."""
        return self.access(path).allows(self.user, EXECUTE)

    def set_access(self, path: str, new: FilePermissions) -> str:
        """chmod and chown; returns the error message, or ""."""
        path, old = self.real(path), self.access(path)
        if self._is_locked(path):
            return READ_ONLY
        if ("chmod" if new.mode != old.mode else "chown") in self._rules.blocked:
            return NOT_PERMITTED
        owns = self.user.uid == old.uid or self.user.can("FOWNER")
        takes = new.uid != old.uid or (new.gid != old.gid and new.gid not in self.user.all_groups)
        if not owns or (takes and not self.user.can("CHOWN")):
            return NOT_PERMITTED
        folder, rest = self._place(path)
        folder.access[rest] = new
        return ""

    def _is_locked(self, path: str) -> bool:
        """Whether a path is on a file system that is mounted read-only."""
        if path in self._given or path == self._rules.open_file:
            return path in self._given
        places = {*self._locked, *(where for where, _ in self._mounts)}
        on = [where for where in places if path == where or path.startswith(f"{where.rstrip('/')}/")]
        place = max(on, key=len, default="")
        return place in self._locked and not (place == "/" and path.startswith(_KERNEL))

    def refusal(self, path: str) -> str:
        """Why nothing can be created or removed at a path; "" if it can."""
        path = self.real(path)
        if self._is_locked(path):
            return READ_ONLY
        parent = path.rpartition("/")[0] or "/"
        while parent != "/" and not self.is_folder(parent):
            parent = parent.rpartition("/")[0] or "/"
        forbidden = self._rules.profile.forbids(path, WRITE)
        return "" if self.access(parent).allows(self.user, WRITE) and not forbidden else DENIED

    def _adopt(self, folder: Folder, rest: str, parent: str, mode: int) -> None:
        """Notes the owner of something new. In a folder with the setgid bit, it gets the folder's group."""
        above = self.access(parent)
        group = above.gid if above.mode & 0o2000 else self.user.gid
        folder.access[rest] = FilePermissions(self.user.uid, group, mode | (above.mode & 0o2000 if mode & 0o100 else 0))

    def real(self, path: str) -> str:
        """The path without symbolic links."""
        path = normal(path)
        if "/.." in path:
            path = self._without_version(path)
        for _ in range(MAX_LINKS):
            link = next((each for each in self._links if path == each or path.startswith(f"{each}/")), None)
            if link is None:
                return path
            target = self._links[link]
            begin = "" if target.startswith("/") else f"{link.rpartition('/')[0]}/"
            path = normal(f"{begin}{target}{path[len(link):]}")
        return "/dev/endless"

    def _without_version(self, path: str) -> str:
        """The path of a file below ``..data``."""
        volume, _, rest = path.partition("/..")
        name, slash, rest = rest.partition("/")
        is_hidden = volume in self._rules.volumes and f"..{name}" in ("..data", self._rules.version)
        return f"{volume}{slash}{rest}" if is_hidden else path

    def target(self, path: str) -> str | None:
        """Where a symbolic link points; None for anything else."""
        path = normal(path)
        parent, _, name = path.rpartition("/")
        if parent in self._rules.volumes and name != self._rules.version:
            return self._rules.version if name == "..data" else f"..data/{name}"
        return self._given.get(path) if path in self._rules.links else self._links.get(path)

    def link(self, path: str, target: str) -> str:
        """Makes a symbolic link; returns the error message, or ""."""
        path = normal(path)
        if path in self._links or self.exists(path):
            return "File exists"
        if not self.is_folder(path.rpartition("/")[0] or "/"):
            return MISSING
        if problem := self.refusal(path):
            return problem
        if len(self._links) >= MAX_ENTRIES or len(path) + len(target) > MAX_PATH:
            return NO_SPACE
        self._links[path] = target
        return ""

    def is_folder(self, path: str) -> bool:
        path = self.real(path)
        if there := self._elsewhere(path):
            return there[0].is_folder(there[1])
        folder, rest = self._place(path)
        if path == "/" or (any(where == path for where, _ in self._mounts) and folder.get(rest) is None):
            return True
        if rest in folder:
            return folder[rest] is None
        if path in self._locked and path not in self._given:  # a volume without files
            return True
        if any(name.startswith(f"{path}/") for name in (*self._given, *self._locked, *dict(self._mounts))):
            return True
        if any(name.startswith(f"{rest}/") for name in folder):
            return True
        return folder is self._own and path[1:] in (*_TOP, *_USUAL)

    def kind(self, path: str) -> str:
        """As ``ls -l`` shows it: d for a folder, b for a device, - for a file."""
        is_device = path.startswith("/dev/") and any(where == path for where, _ in self._mounts)
        return "d" if self.is_folder(path) else "b" if is_device else "-"

    def is_mounted(self, path: str) -> bool:
        """Whether a mount hides the image's files at this path."""
        path = normal(path)
        given = any(name.startswith(f"{path}/") for name in self._given)
        return given or any(where == path for where, _ in self._mounts)

    def folder_at(self, path: str) -> Folder:
        """The mounted folder that a path is in, or the container's own."""
        return self._place(self.real(path))[0]

    def exists(self, path: str) -> bool:
        return self._size(path) is not None or self.is_folder(path)

    def write(self, path: str, text: str, *, append: bool = False) -> str:
        """Writes a file; returns the error message, or ""."""
        path = self.real(path)
        folder, rest = self._place(path)
        parent = path.rpartition("/")[0] or "/"
        if path in _NAMING and path in self._given and not self._locked & {path, "/etc", "/"}:
            folder, rest = self._given, path
        elif self._is_locked(path):
            return READ_ONLY
        if not self.is_folder(parent) and not (folder is self._own and parent[1:].partition("/")[0] in _DEEP):
            return "nonexistent directory"
        if rest in folder and folder[rest] is None:
            return "Is a directory"
        known = folder.get(rest)
        if not (self._allows(path, WRITE) if known is not None else not self.refusal(path)):
            return DENIED
        if not append and not isinstance(text, PartialText) and len(text) > MAX_FILE:
            return NO_SPACE
        if folder.page_bytes and text:  # such a file can be allocated and mapped, but not written
            return INVALID
        more = folder.rounded(size_of(text)) - (0 if append else folder.rounded(size_of(known)))
        new = _appended("" if known is None else known, text) if append else text
        if new and not folder.has_room(rest, new) and not new.strip("\0"):
            new = zeros(size_of(new))
        if not folder.has_room(rest, new):
            return self._overflow(folder)
        if problem := self._reserve_space(folder, more):
            return problem
        folder[rest] = new
        if known is None:
            self._adopt(folder, rest, parent, 0o644)
        return ""

    def _overflow(self, folder: Folder) -> str:
        """The error for more than the simulation stores. A folder in memory is taken to fill up, for which the
        container may be killed."""
        if folder.in_memory:
            rest = max(0, folder.limit_bytes - folder.size_bytes) if folder.limit_bytes else ALL_MEMORY
            self.on_memory(rest)
            self.on_memory(-rest)
        return NO_SPACE

    def _reserve_space(self, folder: Folder, more: int) -> str:
        """Takes space for that many bytes more; returns the error message, or ""."""
        if folder.in_memory:
            if more > 0 and 0 < folder.limit_bytes < folder.size_bytes + more:
                return NO_SPACE
            if folder.page_bytes:
                return "" if self.huge_pages.take(folder.page_bytes, more) else NO_SPACE
            self.on_memory(more)
            return ""
        if folder.capacity_bytes:
            return NO_SPACE if more > 0 and folder.size_bytes + more > folder.capacity_bytes else ""
        return NO_SPACE if more > 0 and self.is_full(more) else ""

    def replace(self, old: Iterable[str], new: Mapping[str, str]) -> None:
        """Replaces the read-only files, because their source has changed."""
        for path in old:
            self._given.pop(path, None)
        self._given |= new

    def show_live(self, live: Mapping[str, Callable[[], str]]) -> None:
        """Adds read-only files whose text is made when somebody reads it."""
        self._given.live |= live
        self._given |= dict.fromkeys(live, "")

    def make_folder(self, path: str) -> str:
        """Creates a folder; returns the error message, or ""."""
        path = self.real(path)
        if problem := "" if self.is_folder(path) else self.refusal(path):
            return problem
        if "mkdir" in self._rules.blocked:
            return NOT_PERMITTED
        folder, rest = self._place(path)
        if rest not in folder and not folder.has_room(rest, None):
            return self._overflow(folder)
        if rest not in folder and not self.is_folder(path):
            self._adopt(folder, rest, path.rpartition("/")[0] or "/", 0o755)
        folder.setdefault(rest, None)
        return ""

    def remove(self, path: str) -> bool:
        """Removes a file, a link, or a folder and its contents; returns whether it did."""
        if self.refusal(path) or (path in _NAMING and self.is_mounted(path)):
            return False
        if self._links.pop(normal(path), None) is not None:
            return True
        path = self.real(path)
        folder, rest = self._place(path)
        gone = [name for name in folder if name == rest or name.startswith(f"{rest}/")]
        if folder.in_memory:
            self._reserve_space(folder, -sum(folder.rounded(size_of(folder[name])) for name in gone))
        for name in gone:
            del folder[name]
            folder.access.pop(name, None)
        return bool(gone)

    def entries(self, path: str, *, hidden: bool = False) -> list[str]:
        """The names in a folder, in order; with ``hidden``, also those that lead to a volume's files again."""
        if hidden and normal(path) in self._rules.volumes:
            return [self._rules.version, "..data", *self.entries(path)]
        path = self.real(path)
        if there := self._elsewhere(path):
            return there[0].entries(there[1])
        begin = path if path == "/" else f"{path}/"
        names = [
            f"{where}{name[len(part):]}"
            for where, folder in (*self._mounts, ("", self._own)) for part in (self._rules.parts.get(where, ""),)
            for name in folder if name.startswith(part)
        ]
        names += [*self._given, *self._links, *self._locked, *(where for where, _ in self._mounts)]
        if path == "/":
            names += [f"/{top}" for top in _TOP]
        if path == "/proc":
            names += [f"/proc/{number}" for number in self.processes()]
        below = [name[len(begin):] for name in names if name.startswith(begin) and name != begin]
        return sorted({name.partition("/")[0] for name in below})

    @property
    def mounted(self) -> dict[str, MountedFolder]:
        """The mounted folders by path."""
        parents = {path.rpartition("/")[0] for path in self._given if not path.startswith(_KERNEL)} - {"/etc"}
        given = dict.fromkeys(sorted(parents), MountedFolder(writable=False, in_memory=True))
        folders = {
            where: MountedFolder(where not in self._locked, folder.in_memory,
                                 folder.limit_bytes if folder.in_memory else folder.capacity_bytes, folder.export,
                                 folder.page_bytes)
            for where, folder in self._mounts if not where.startswith("/proc") and self.kind(where) == "d"
        }
        return dict(sorted((given | folders).items()))

    @property
    def has_masks(self) -> bool:
        """Whether parts of /proc are hidden."""
        return self._rules.masks

    @property
    def is_locked(self) -> bool:
        """Whether the root file system is read-only."""
        return "/" in self._locked

    @property
    def own_bytes(self) -> int:
        """The size of the files that the container has written, or that its image contains."""
        return self._own.size_bytes

    @property
    def own_inodes(self) -> int:
        """How many files and folders the container has, without its image's."""
        return len(self._own)

    def _place(self, path: str) -> tuple[Folder, str]:
        """The folder (mounted, or the container's own) that a path is in, and its name there."""
        for where, folder in self._mounts:
            if path == where or path.startswith(f"{where}/"):
                return folder, self._rules.parts.get(where, "") + path[len(where):]
        return self._own, path


def _appended(before: str, text: str) -> str:
    """A file's text after another has been added."""
    whole = before + text
    if len(whole) <= MAX_CHARACTERS and not isinstance(before, PartialText) and not isinstance(text, PartialText):
        return whole
    return partial_text(whole[-MAX_CHARACTERS:], size_of(before) + size_of(text))
