"""The files that a container sees: its own, which are deleted with it, and mounted folders. Every file has an owner and
permissions, which apply to the container's user."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping

from orrery.userland.files.folders import (
    MAX_ENTRIES,
    MAX_FILE,
    Folder,
    LiveFolder,
    MountedFolder,
    PartialText,
    appended_text,
    normal,
    parent_of,
    size_of,
    zeros,
)
from orrery.userland.files.identity import READ, WRITE, FilePermissions
from orrery.userland.files.interface import (
    BUSY,
    DENIED,
    EXISTS,
    INVALID,
    IS_FOLDER,
    MISSING,
    NO_FOLDER,
    NO_SPACE,
    NOT_EMPTY,
    NOT_PERMITTED,
    READ_ONLY,
    FileSystem,
)
from orrery.userland.files.layout import DEEP, KERNEL, TOP, USUAL, FileRules, image_access, run_twins
from orrery.userland.files.space import Space

MAX_LINKS = 16  # followed one after the other
MAX_PATH = 4096
NULL, FULL = "/dev/null", "/dev/full"
MAX_DEPTH = 64  # of folders in folders

_NAMING = ("/etc/hosts", "/etc/hostname", "/etc/resolv.conf")  # given, but they can be written
_FOLDER, _FILE = FilePermissions(mode=0o755), FilePermissions(mode=0o644)


class ContainerFiles(Space, FileSystem):
    """``given``: read-only files (ConfigMaps, Secrets); ``mounts``: folders that may be shared; both by absolute path.
    ``own``: the image's files."""

    def __init__(
        self, given: Mapping[str, str] | None = None, mounts: Mapping[str, Folder] | None = None,
        own: Mapping[str, str] | None = None, rules: FileRules = FileRules(),  # noqa: B008
    ) -> None:
        self.user, self.programs, self.clock, self.added = rules.user, {}, int, set()
        super().__init__()
        self._rules = rules
        self._locked = set(rules.locked)
        self._given = LiveFolder({}, _FOLDER, given)
        self._mounts = sorted((mounts or {}).items(), key=lambda item: -len(item[0]))
        self._own = Folder(own, _FOLDER)
        self._twins = run_twins((*dict(self._mounts), *sorted(self._locked), *self._given))
        self._gone: set[str] = set()  # of its own: removed, so that they are not assumed again
        if rules.open_file:
            self._own[rules.open_file], self._own.access[rules.open_file] = "", FilePermissions(mode=0o666)
        self._own.links |= {"/proc/1/root": "/", "/proc/self/root": "/"}
        self.processes: Callable[[], Iterable[int]] = lambda: (1,)  # that /proc shows
        self._others: dict[str, ContainerFiles] = {}  # by path: the root of another container

    def show(self, path: str, other: ContainerFiles) -> None:
        """Lets programs see another container's files at a path, such as ``/proc/1/root``."""
        if other is not self:
            self._own.links.pop(path, None)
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
        path = self.real(path)
        folder, part = self._place(path)
        kernel = {where: each for where, each in self._mounts if where.startswith("/proc")}
        locked = frozenset("/" if each == path else each for each in self._locked - {"/"})
        rules = FileRules(self.user, locked=locked, parts={"": part.rstrip("/")})
        return ContainerFiles(None, {"": folder, **kernel}, rules=rules)

    def _elsewhere(self, path: str) -> tuple[ContainerFiles, str] | None:
        """The other container whose files are at a path, and the path there."""
        for where, other in self._others.items():
            if path == where or path.startswith(f"{where}/"):
                return other, path[len(where):] or "/"
        return None

    def kept(self, path: str) -> str | None:
        path = self.real(path)
        if there := self._elsewhere(path):
            return there[0].kept(there[1])
        text = self._text(path)
        return text if text is None or self._allows(path, READ) else None

    def _allows(self, path: str, what: int) -> bool:
        """Whether the permissions and AppArmor's profile allow it."""
        return self.access(path).allows(self.user, what) and not self._rules.profile.forbids(path, what)

    def _text(self, path: str) -> str | None:
        if path in self._given or path == NULL:
            return self._given.get(path) or ""
        folder, rest = self._place(path)
        return folder.get(rest)

    def size(self, path: str) -> int:
        return self._size(path) or 0

    def _size(self, path: str) -> int | None:
        path = self.real(path)
        if there := self._elsewhere(path):
            return there[0]._size(there[1])
        text = self._text(path)
        return None if text is None else size_of(text)

    def changed_ns(self, path: str) -> int:
        folder, rest = self._place(self.real(path))
        return folder.changed_ns.get(rest, 0)

    def touch(self, path: str, time_ns: int) -> str:
        path = self.real(path)
        folder, rest = self._place(path)
        if self._is_locked(path) or not self._allows(path, WRITE):
            return READ_ONLY if self._is_locked(path) else DENIED
        folder.changed_ns[rest] = time_ns
        return ""

    # -- owners and permissions

    def access(self, path: str) -> FilePermissions:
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
        if folder is not self._own:
            return _FILE if self._size(path) is not None else folder.access[""]
        return image_access(path, folder.get(rest), self._rules.owner)

    def can(self, path: str, what: int) -> bool:
        if what == WRITE and self._is_locked(self.real(path)):
            return False
        return self.access(path).allows(self.user, what)

    def set_access(self, path: str, new: FilePermissions) -> str:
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
        return place in self._locked and not (place == "/" and path.startswith(KERNEL))

    def refusal(self, path: str) -> str:
        """Why nothing can be created or removed at a path; "" if it can."""
        path = self.entry(path)
        if self._is_locked(path) or self._elsewhere(path):
            return READ_ONLY
        if len(path) > MAX_PATH or path.count("/") > MAX_DEPTH:
            return "File name too long"
        parent = parent_of(path)
        while not self.exists(parent):
            parent = parent_of(parent)
        if not self.is_folder(parent):
            return NO_FOLDER
        forbidden = self._rules.profile.forbids(path, WRITE)
        return "" if self.access(parent).allows(self.user, WRITE) and not forbidden else DENIED

    def _adopt(self, folder: Folder, rest: str, parent: str, mode: int) -> None:
        """Notes the owner of something new. In a folder with the setgid bit, it gets the folder's group."""
        above, folder.changed_ns[rest] = self.access(parent), self.clock()
        group = above.gid if above.mode & 0o2000 else self.user.gid
        folder.access[rest] = FilePermissions(self.user.uid, group, mode | (above.mode & 0o2000 if mode & 0o100 else 0))

    # -- links

    @property
    def _links(self) -> dict[str, str]:
        """By path, where they point."""
        return {
            f"{where}{name[len(part):]}": target
            for where, folder in (*self._mounts, ("", self._own)) if folder.links
            for part in (self._rules.parts.get(where, ""),)
            for name, target in folder.links.items() if name.startswith(f"{part}/")
        }

    def real(self, path: str) -> str:
        path, links = normal(path), self._links
        for _ in range(MAX_LINKS):
            path = self._rules.without_version(path) if "/.." in path else path
            link = next((each for each in links if path == each or path.startswith(f"{each}/")), None)
            if link is None:
                twin = next((each for each in self._twins if f"{path}/".startswith(f"{each}/")), None)
                if twin is None:
                    return path
                path = self._twins[twin] + path[len(twin):]
                continue
            target = links[link]
            begin = "" if target.startswith("/") else f"{link.rpartition('/')[0]}/"
            path = normal(f"{begin}{target}{path[len(link):]}")
        return "/dev/endless"

    def target(self, path: str) -> str | None:
        path = normal(path)
        parent, _, name = path.rpartition("/")
        if parent in self._rules.volumes and name != self._rules.version and self.exists(path):
            return self._rules.version if name == "..data" else f"..data/{name}"
        return self._given.get(path) if path in self._rules.links else self._links.get(self.entry(path))

    def link(self, path: str, target: str) -> str:
        path = self.entry(path)
        folder, rest = self._place(path)
        if rest in folder.links or self.exists(path):
            return EXISTS
        if problem := self.refusal(path) if self.takes_files(parent_of(path)) else MISSING:
            return problem
        if len(folder.links) >= MAX_ENTRIES or len(path) + len(target) > MAX_PATH:
            return NO_SPACE
        folder.links[rest] = target
        return ""

    # -- files and folders

    def takes_files(self, path: str) -> bool:
        path = self.real(path)
        is_assumed = path == "/dev/fd" or (path[1:].partition("/")[0] in DEEP and not path.startswith(KERNEL))
        return self.is_folder(path) or (is_assumed and self._place(path)[0] is self._own)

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
        if folder.names_in(rest) or any(name.startswith(f"{rest}/") for name in folder.links):
            return True
        return path[1:] in TOP or path[1:] in USUAL

    def kind(self, path: str) -> str:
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
        if (path := self.real(path)) in (NULL, FULL):
            return NO_SPACE if text and path == FULL else ""
        folder, rest = self._place(path)
        parent, known = parent_of(path), folder.get(rest)
        if path in _NAMING and path in self._given and not self._locked & {path, "/etc", "/"}:
            folder, rest, known = self._given, path, self._given[path]
        elif self._is_locked(path) or not folder.takes(rest):
            return READ_ONLY
        if known is not None:
            problem = "" if self._allows(path, WRITE) else DENIED
        elif self.takes_files(parent):
            problem = IS_FOLDER if self.is_folder(path) else self.refusal(path)
        else:
            problem = NO_FOLDER if self.exists(parent) else MISSING
        if problem:
            return problem
        if not append and not isinstance(text, PartialText) and len(text) > MAX_FILE:
            return NO_SPACE
        if folder.page_bytes and text:  # such a file can be allocated and mapped, but not written
            return INVALID
        more = folder.rounded(size_of(text)) - (0 if append else folder.rounded(size_of(known)))
        new = appended_text("" if known is None else known, text) if append else text
        if new and not folder.has_room(rest, new) and not new.strip("\0"):
            new = zeros(size_of(new))
        if not folder.has_room(rest, new):
            return self._overflow(folder)
        if problem := self._reserve_space(folder, more):
            return problem
        folder[rest] = new
        if text or not append:
            folder.changed_ns[rest] = self.clock()
        if known is None:
            self._adopt(folder, rest, parent, 0o666 & ~self.user.umask)
        return ""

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
        path = self.real(path)
        if problem := "" if self.is_folder(path) else EXISTS if self.exists(path) else self.refusal(path):
            return problem
        if "mkdir" in self._rules.blocked:
            return NOT_PERMITTED
        folder, rest = self._place(path)
        if rest not in folder and not folder.has_room(rest, None):
            return self._overflow(folder)
        if rest not in folder and not self.is_folder(path):
            self._adopt(folder, rest, parent_of(path), 0o777 & ~self.user.umask)
        folder.setdefault(rest, None)
        return ""

    def _stays(self, path: str) -> str:
        """Why something cannot be removed or moved; "" if it can."""
        if path not in self._links and not self.exists(path):
            return MISSING
        folder, rest = self._place(path)
        is_busy = path == "/" or path in dict(self._mounts) or (path in _NAMING and path in self._given)
        return BUSY if is_busy else self.refusal(path) or ("" if folder.takes(rest) else READ_ONLY)

    def remove(self, path: str) -> str:
        path = self.entry(path)
        if problem := self._stays(path) or (NOT_EMPTY if self.is_tree(path) and self.entries(path) else ""):
            return problem
        folder, rest = self._place(path)
        if folder.in_memory:
            self._reserve_space(folder, -folder.rounded(size_of(folder.get(rest))))
        self._forget(path)
        return ""

    def assume(self, path: str, text: str | None) -> bool:
        """Adds a file or, without text, a folder to the image, unless a volume hides it; returns whether it did."""
        path = self.real(path)
        hidden = any(path.startswith(f"{where}/") for where in (*self._locked, *self._rules.volumes, *self._gone))
        if hidden or path in self._gone or self.exists(path) or self.folder_at(path) is not self._own:
            return False
        if len(path) > MAX_PATH or path.count("/") > MAX_DEPTH or not self._own.has_room(path, text):
            return False
        self._own[path], self._own.access[path] = text, _FOLDER
        return True

    def _forget(self, path: str) -> None:
        folder, rest = self._place(path)
        if folder is self._own and len(self._gone) < MAX_ENTRIES:
            self._gone.add(path)
        if rest in folder:
            del folder[rest]
        for facts in (folder.access, folder.changed_ns, folder.links):
            facts.pop(rest, None)
        if not self.is_folder(parent_of(path)):  # it had existed only through its files
            folder[parent_of(rest)] = None

    def rename(self, path: str, target: str) -> str:
        path, target = self.entry(path), self.entry(target)
        problem = self._stays(path) or (self.refusal(target) if self.takes_files(parent_of(target)) else MISSING)
        if problem or f"{target}/".startswith(f"{path}/"):
            return problem or INVALID
        if self.exists(target) and self.is_tree(path) != self.is_tree(target):
            return NO_FOLDER if self.is_tree(path) else IS_FOLDER
        if (target in self._links or self.is_tree(target)) and (problem := self.remove(target)):
            return problem
        if (link := self.target(path)) is not None:
            return (self.remove(target) if self.exists(target) else "") or self.link(target, link) or self.remove(path)
        access, changed_ns = self.access(path), self.changed_ns(path)
        if self.is_folder(path):
            moves = (self.rename(f"{path}/{name}", f"{target}/{name}") for name in self.entries(path))
            problem = self.make_folder(target) or next(filter(None, moves), "") or self.remove(path)
        else:
            problem = self._move(path, target)
        if not problem:
            folder, rest = self._place(target)
            folder.access[rest], folder.changed_ns[rest] = access, changed_ns
        return problem

    def _move(self, path: str, target: str) -> str:
        """Within one file system, a file needs no room to move."""
        (folder, old), (other, new) = self._place(path), self._place(target)
        if folder is not other or old not in folder or self.exists(target):
            return self.copy(path, target) or self.remove(path)
        folder[new] = folder[old]
        self._forget(path)
        return ""

    def entries(self, path: str, *, hidden: bool = False) -> list[str]:
        if hidden and normal(path) in self._rules.volumes:
            return [self._rules.version, "..data", *self.entries(path)]
        path = self.real(path)
        if there := self._elsewhere(path):
            return there[0].entries(there[1])
        begin = path if path == "/" else f"{path}/"
        names = [
            f"{begin}{name}"
            for where, folder in (*self._mounts, ("", self._own)) if begin.startswith(f"{where}/")
            for name in folder.names_in(self._rules.parts.get(where, "") + begin[len(where):-1])
        ]
        names += [*self._given, *self._links, *self._locked, *self._twins, *dict(self._mounts)]
        names += [f"/{name}" for name in (*TOP, *USUAL) if self._place(f"/{name}")[1] == f"/{name}"]
        if path == "/proc":
            names += [f"/proc/{number}" for number in self.processes()]
        below = [name[len(begin):] for name in names if name.startswith(begin) and name != begin]
        return sorted({name.partition("/")[0] for name in below})

    @property
    def mounted(self) -> dict[str, MountedFolder]:
        parents = {parent_of(path) for path in self._given if not path.startswith(KERNEL)} - {"/etc", "/"}
        given = dict.fromkeys(parents, MountedFolder(writable=False, in_memory=True))
        folders = {
            where or "/": folder.mounted(writable=(where or "/") not in self._locked)
            for where, folder in self._mounts if not where.startswith("/proc") and self.kind(where) == "d"
        }
        root = MountedFolder(not self.is_locked, is_overlay=True, has_masks=self._rules.masks)
        return dict(sorted(({"/": root} | given | folders).items()))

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
