"""The folders that every Linux has, who owns them, and the rules of one container's files."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from types import MappingProxyType
from typing import NamedTuple

from orrery.userland.files.identity import ROOT, FilePermissions, Identity
from orrery.userland.files.profiles import UNCONFINED, Profile

DEEP = ("dev", "etc", "home", "lib", "opt", "proc", "root", "run", "srv", "sys", "usr", "var")  # large folders
TOP = (*DEEP, "bin", "mnt", "sbin", "tmp")
USUAL = (
    "usr/bin", "usr/lib", "usr/local", "usr/local/bin", "usr/share", "var/cache", "var/lib", "var/log", "var/run",
    "var/tmp", "dev/shm",
)
KERNEL = ("/dev", "/proc", "/sys")  # not part of the root file system
_SYSTEM = ("", "bin", "boot", "dev", "etc", "lib", "lib64", "proc", "root", "sbin", "sys", "usr")  # belong to root


def image_access(path: str, text: str | None, owner: int) -> FilePermissions:
    """The rights of an image's file, or of a folder if it has no text. ``owner``: the image's user."""
    if path in ("/tmp", "/var/tmp", "/dev/shm"):
        return FilePermissions(mode=0o1777)
    owner = 0 if path[1:].partition("/")[0] in _SYSTEM or path in ("/home", "/var", "/run") else owner
    is_plain = text is not None and "/bin/" not in path and not path.endswith(".sh") and text[:2] != "#!"
    return FilePermissions(owner, owner, 0o644 if is_plain else 0o700 if path == "/root" else 0o755)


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

    def without_version(self, path: str) -> str:
        """The path of a file below ``..data``."""
        volume, _, rest = path.partition("/..")
        name, slash, rest = rest.partition("/")
        is_hidden = volume in self.volumes and f"..{name}" in ("..data", self.version)
        return f"{volume}{slash}{rest}" if is_hidden else path


def run_twins(volumes: Iterable[str]) -> dict[str, str]:
    """/run and /var/run are one folder. For the volumes in one of them: by the other path, where they are mounted."""
    twins = {}
    for path in volumes:
        if found := re.match(r"(/var)?(/run(/[^/]+|$))", path):
            twins[found[2] if found[1] else f"/var{found[2]}"] = found[0]
    used = twins.values()
    return {other: path for other, path in twins.items()
            if not any(f"{each}/".startswith(f"{other}/") for each in used)}
