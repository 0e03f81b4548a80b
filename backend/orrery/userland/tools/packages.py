"""``apt-get``, ``apk`` and ``dnf``: install programs in a container, if it reaches the distribution's server."""

from __future__ import annotations

from orrery.kernel import MILLISECOND, SECOND
from orrery.userland.files.interface import DENIED, READ_ONLY
from orrery.userland.options import UsageError
from orrery.userland.shell.interpreter import Shell
from orrery.userland.tools.call import ToolCall, operand_tool
from orrery.userland.tools.network.netcat import UNKNOWN_NAME, why_not_connected

_LISTS = "/var/lib/apt/lists/InRelease"
_DEBIAN, _UBUNTU, _ALPINE = "deb.debian.org", "archive.ubuntu.com", "dl-cdn.alpinelinux.org"
_FEDORA = "mirrors.fedoraproject.org"
_ACTIONS = {  # all that is installed is up to date, and nothing is cached
    "install": "install", "add": "install", "update": "update", "makecache": "update", "remove": "remove",
    "purge": "remove", "del": "remove", "upgrade": "", "dist-upgrade": "", "clean": "", "autoremove": "",
}

PROGRAMS_OF = {
    "procps": ("ps", "top", "free", "pgrep", "pkill", "watch", "uptime", "sysctl"),
    **dict.fromkeys(("dnsutils", "bind9-dnsutils", "bind-tools"), ("nslookup", "dig", "host")),
    **dict.fromkeys(("iputils-ping", "iputils"), ("ping",)), "net-tools": ("netstat", "ifconfig", "route"),
    "iproute2": ("ip", "ss"), "psmisc": ("killall", "pstree"), "util-linux": (),
    **dict.fromkeys(("netcat", "netcat-openbsd", "netcat-traditional", "ncat"), ("nc", "ncat")),
    "binutils": ("strings",), "bsdextrautils": ("hexdump",),
}
"""The programs of packages that have another name."""


@operand_tool("-q|--quiet[=]", harmless="-y|--yes|--assume-yes --no-install-recommends --no-install-suggests "
              "--fix-missing --purge --auto-remove", least=1, failure=100)
async def apt(call: ToolCall) -> None:
    server = _UBUNTU if call.context.image.distribution == "ubuntu" else _DEBIAN
    url, io = f"http://{server}/{server.split('.')[1]} stable InRelease", call.io
    if call.given.all("quiet")[1:] or call.given.last("quiet") == "2":
        io = io._replace(out=len)
    action, names = _asked(call, "E: Could not open lock file /var/lib/dpkg/lock-frontend - open (13: {})", 100)
    if action == "update" and (problem := await _reach(call.shell, server)):
        io.out(f"Err:1 {url}\n  {problem}\nReading package lists...\n")
        io.err(f"W: Failed to fetch {url.replace(' ', '/dists/', 1).replace(' ', '/')}  {problem}\n")
    elif action == "update" and call.write(_LISTS, f"{url}\n"):
        io.out(f"Get:1 {url} [140 kB]\nFetched 9856 kB in 2s (4928 kB/s)\nReading package lists...\n")
    elif action == "install":
        io.out("Reading package lists...\nBuilding dependency tree...\nReading state information...\n")
        call.status = 100
        if not call.files.exists(_LISTS):  # images contain no lists: they are out of date too soon
            io.err("".join(f"E: Unable to locate package {name}\n" for name in names))
        elif problem := await _reach(call.shell, server):
            io.err(f"E: Failed to fetch {url}  {problem}\n"
                   "E: Unable to fetch some archives, maybe run apt-get update?\n")
        else:
            io.out(f"The following NEW packages will be installed:\n  {' '.join(names)}\n")
            _install(call, names, "Setting up {name} ...\n")


@operand_tool("-q|--quiet", harmless="--no-cache -U|--update|--update-cache -u|--upgrade --no-progress -t|--virtual=",
              diagnostics="-v|--verbose", least=1)
async def apk(call: ToolCall) -> None:
    call.out = len if "quiet" in call else call.out
    action, names = _asked(call, "ERROR: Unable to lock database: {}", 99)
    index = f"https://{_ALPINE}/alpine/latest-stable/main/x86_64/APKINDEX.tar.gz"
    if not action:
        return
    call.out(f"fetch {index}\n")
    if await _reach(call.shell, _ALPINE):
        call.io.err(f"WARNING: fetching {index.rpartition('/')[0]}: temporary error (try again later)\n")
        call.io.err("".join(f"ERROR: unable to select packages:\n  {name} (no such package):\n" for name in names))
        call.status = len(names)
    else:
        _install(call, names, "({number}/{count}) Installing {name}\n")
        call.out("OK: 12 MiB in 20 packages\n")


@operand_tool("-q|--quiet", harmless="-y|--assumeyes --nodocs", diagnostics="-v|--verbose", least=1)
async def dnf(call: ToolCall) -> None:
    call.out = len if "quiet" in call else call.out
    action, names = _asked(call, "The requested operation requires superuser privileges and a writable disk: {}", 1)
    if not action:
        return
    call.out("Updating and loading repositories:\n")
    if problem := await _reach(call.shell, _FEDORA):
        call.io.err(f">>> Curl error: {problem} for https://{_FEDORA}/metalink?repo=fedora-43&arch=x86_64\n")
        call.status = 1
    else:
        call.out("Repositories loaded.\n")
        _install(call, names, "[{number}/{count}] Installing {name}\n")
        call.out("Complete!\n" if names else "Nothing to do.\n")


def _asked(call: ToolCall, locked: str, status: int) -> tuple[str, list[str]]:
    """What is left to do (install, update or ""), and the packages without their versions. ``locked`` is the message
    for a user who cannot change the system."""
    action, *names = (word.partition("=")[0] for word in call.rest)
    if action not in _ACTIONS:
        raise UsageError(f"{action} is unknown or not simulated; supported: {' '.join(_ACTIONS)}")
    if call.files.user.uid != 0 or not call.files.mounted["/"].writable:
        call.io.err(locked.format(DENIED if call.files.user.uid else READ_ONLY) + "\n")
        call.status = status
        return "", []
    if _ACTIONS[action] == "remove":
        call.files.programs.update((name, "") for package in names for name in _programs(call, package))
    return _ACTIONS[action].replace("remove", ""), names


async def _reach(shell: Shell, server: str) -> str:
    """Downloads from a server; returns what is wrong."""
    problem = await why_not_connected(shell, server, "80", "http", 30 * SECOND)
    await shell.pause(5 * MILLISECOND if problem else 2 * SECOND)
    return problem and (
        f"Temporary failure resolving '{server}'" if problem == UNKNOWN_NAME else
        f"Could not connect to {server}:80, connection timed out"
    )


def _programs(call: ToolCall, package: str) -> tuple[str, ...]:
    return {**PROGRAMS_OF, **call.context.packages}.get(package, (package,))


def _install(call: ToolCall, packages: list[str], line: str) -> None:
    for number, package in enumerate(packages, start=1):
        call.files.programs.update((name, name) for name in _programs(call, package))
        call.out(line.format(name=package, number=number, count=len(packages)))
    call.status = 0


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
