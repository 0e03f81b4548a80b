"""``apt-get``, ``apk`` and ``dnf``: install programs in a container, if it reaches the distribution's server."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from orrery.kernel import MILLISECOND, SECOND
from orrery.userland.shell.context import Io
from orrery.userland.tools.network.netcat import UNKNOWN_NAME, why_not_connected
from orrery.userland.tools.tool import Tool

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

_LISTS = "/var/lib/apt/lists/InRelease"
_DEBIAN, _UBUNTU, _ALPINE = "deb.debian.org", "archive.ubuntu.com", "dl-cdn.alpinelinux.org"
_FEDORA = "mirrors.fedoraproject.org"

PROGRAMS_OF = {
    "procps": ("ps", "top", "free", "pgrep", "pkill", "watch", "uptime", "sysctl"),
    **dict.fromkeys(("dnsutils", "bind9-dnsutils", "bind-tools"), ("nslookup", "dig", "host")),
    **dict.fromkeys(("iputils-ping", "iputils"), ("ping",)), "net-tools": ("netstat", "ifconfig", "route"),
    "iproute2": ("ip", "ss"), "psmisc": ("killall", "pstree"), "util-linux": (),
    **dict.fromkeys(("netcat", "netcat-openbsd", "netcat-traditional", "ncat"), ("nc", "ncat")),
    "binutils": ("strings",), "bsdextrautils": ("hexdump",),
}
"""The programs of packages that have another name."""


async def _apt(shell: Shell, words: list[str], io: Io) -> int:
    action, names = _asked(words)
    if shell.context.files.user.uid != 0 and action in ("update", "install"):
        io.err("E: Could not open lock file /var/lib/dpkg/lock-frontend - open (13: Permission denied)\n")
        return 100
    server = _UBUNTU if shell.context.image.distribution == "ubuntu" else _DEBIAN
    url = f"http://{server}/{server.split('.')[1]} stable InRelease"
    if action == "update":
        problem = await _reach(shell, server)
        if problem:
            io.out(f"Err:1 {url}\n  {problem}\nReading package lists...\n")
            io.err(f"W: Failed to fetch {url.replace(' ', '/dists/', 1).replace(' ', '/')}  {problem}\n")
            return 0
        shell.context.files.write(_LISTS, f"{url}\n")
        io.out(f"Get:1 {url} [140 kB]\nFetched 9856 kB in 2s (4928 kB/s)\nReading package lists...\n")
        return 0
    if action != "install":
        return 0
    io.out("Reading package lists...\nBuilding dependency tree...\nReading state information...\n")
    if shell.context.files.read(_LISTS) is None:  # images contain no lists: they are out of date too soon
        io.err("".join(f"E: Unable to locate package {name}\n" for name in names))
        return 100
    problem = await _reach(shell, server)
    if problem:
        io.err(f"E: Failed to fetch {url}  {problem}\nE: Unable to fetch some archives, maybe run apt-get update?\n")
        return 100
    io.out(f"The following NEW packages will be installed:\n  {' '.join(names)}\n")
    for name in names:
        _install(shell, name)
        io.out(f"Setting up {name} ...\n")
    return 0


async def _apk(shell: Shell, words: list[str], io: Io) -> int:
    action, names = _asked(words)
    if shell.context.files.user.uid != 0 and action in ("update", "add"):
        io.err("ERROR: Unable to lock database: Permission denied\n")
        return 99
    index = f"https://{_ALPINE}/alpine/latest-stable/main/x86_64/APKINDEX.tar.gz"
    if action not in ("update", "add"):
        return 0
    io.out(f"fetch {index}\n")
    if await _reach(shell, _ALPINE):
        io.err(f"WARNING: fetching {index.rpartition('/')[0]}: temporary error (try again later)\n")
        io.err("".join(f"ERROR: unable to select packages:\n  {name} (no such package):\n" for name in names))
        return len(names)
    for number, name in enumerate(names, start=1):
        _install(shell, name)
        io.out(f"({number}/{len(names)}) Installing {name}\n")
    io.out("OK: 12 MiB in 20 packages\n")
    return 0


async def _dnf(shell: Shell, words: list[str], io: Io) -> int:
    action, names = _asked(words)
    if action not in ("install", "makecache", "update", "upgrade"):
        return 0
    if shell.context.files.user.uid != 0:
        io.err("The requested operation requires superuser privileges. Please log in as a user with elevated rights.\n")
        return 1
    io.out("Updating and loading repositories:\n")
    if problem := await _reach(shell, _FEDORA):
        io.err(f">>> Curl error: {problem} for https://{_FEDORA}/metalink?repo=fedora-43&arch=x86_64\n")
        return 1
    io.out("Repositories loaded.\n")
    for number, name in enumerate(names, start=1):
        _install(shell, name)
        io.out(f"[{number}/{len(names)}] Installing {name}\n")
    io.out("Complete!\n" if names else "Nothing to do.\n")
    return 0


def _asked(words: list[str]) -> tuple[str, list[str]]:
    """The action, and the packages without their versions."""
    rest = [word for word in words[1:] if not word.startswith("-")]
    return (rest[0] if rest else ""), [word.partition("=")[0] for word in rest[1:]]


async def _reach(shell: Shell, server: str) -> str:
    """Downloads from a server; returns what is wrong."""
    problem = await why_not_connected(shell, server, "80", "http", 30 * SECOND)
    await shell.pause(5 * MILLISECOND if problem else 2 * SECOND)
    return problem and (
        f"Temporary failure resolving '{server}'" if problem == UNKNOWN_NAME else
        f"Could not connect to {server}:80, connection timed out"
    )


def _install(shell: Shell, package: str) -> None:
    names = {**PROGRAMS_OF, **shell.context.packages}.get(package, (package,))
    shell.context.files.programs.update((name, name) for name in names)


def move_program(shell: Shell, path: str, target: str) -> bool:
    """Renames a program of the image; returns False if there is none at the path."""
    folder, _, name = path.rpartition("/")
    programs = shell.context.files.programs
    known = programs.get(name) or name
    if not folder.endswith("bin") or not shell.has(name):
        return False
    programs[name] = ""
    programs[target.rpartition("/")[2]] = known
    return True


PACKAGE_TOOLS: Mapping[str, Tool] = {"apt-get": _apt, "apt": _apt, "apk": _apk, "dnf": _dnf, "yum": _dnf}
