"""ls, pwd, cd, rm, df."""

from __future__ import annotations

from datetime import UTC, datetime

from orrery.kernel import SECOND
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.terminal.files import DirectoryEntry
from orrery.terminal.tools.text import hint
from orrery.userland.options import ParsedOptions, read

_DIRECTORY, _PLAIN = "\x1b[01;34m", "\x1b[0m"
_FLAGS = {
    "long": False,
    "all": False,
    "human-readable": False,
    "one": False,
    "recursive": False,
    "time": False,
    "reverse": False,
    "directory": False,
    "color": False,
}
_SHORT = {
    "l": "long",
    "a": "all",
    "A": "all",
    "h": "human-readable",
    "1": "one",
    "R": "recursive",
    "t": "time",
    "r": "reverse",
    "d": "directory",
}


async def ls(shell: ShellState, invocation: Invocation) -> int:
    options = read(invocation.arguments, _FLAGS, _SHORT)
    code, blocks = 0, 0
    files: list[DirectoryEntry] = []
    directories: list[str] = []
    for path in options.rest or ["."]:
        if shell.files.is_directory(path) and "directory" not in options:
            directories.append(path)
        elif shell.files.exists(path) or shell.files.is_directory(path):
            files.append(DirectoryEntry(path, shell.files.size_bytes(path), shell.files.is_directory(path)))
        else:
            invocation.stderr(f"ls: cannot access '{path}': No such file or directory\n")
            hint(shell, invocation, path)
            code = 2
    if files:
        _show(shell, invocation, options, "", files)
        blocks += 1
    while directories:
        path = directories.pop(0)
        entries = [e for e in shell.files.entries(path) if "all" in options or not e.name.startswith(".")]
        if blocks or directories or "recursive" in options or len(options.rest) > 1:
            invocation.stdout(f"{chr(10) if blocks else ''}{path}:\n")
        _show(shell, invocation, options, path, entries, total=True)
        blocks += 1
        if "recursive" in options:
            directories = [f"{path.rstrip('/')}/{e.name}" for e in entries if e.is_directory] + directories
    return code


def _show(
    shell: ShellState,
    invocation: Invocation,
    options: ParsedOptions,
    directory: str,
    entries: list[DirectoryEntry],
    *,
    total: bool = False,
) -> None:
    has = options.__contains__

    def changed_ns(entry: DirectoryEntry) -> int:
        return shell.files.changed_ns(f"{directory}/{entry.name}" if directory else entry.name)

    if has("time"):
        entries = sorted(entries, key=changed_ns, reverse=True)
    if has("reverse"):
        entries = entries[::-1]
    if not has("long"):
        _columns(invocation, [_name(invocation, entry) for entry in entries], one=has("one"))
        return
    if total:
        blocks = sum((entry.size_bytes + 4095) // 4096 * 4 for entry in entries)
        invocation.stdout(f"total {_human(blocks * 1024) if has('human-readable') else blocks}\n")
    sizes = [_human(entry.size_bytes) if has("human-readable") else str(entry.size_bytes) for entry in entries]
    width = max(map(len, sizes), default=0)
    for entry, size in zip(entries, sizes, strict=True):
        mode = "drwxr-xr-x 2" if entry.is_directory else "-rw------- 1"
        when = datetime.fromtimestamp(changed_ns(entry) // SECOND, UTC)
        stamp = f"{when:%b} {when.day:2} {when:%H:%M}"
        invocation.stdout(f"{mode} root root {size.rjust(width)} {stamp} {_name(invocation, entry)}\n")


def _name(invocation: Invocation, entry: DirectoryEntry) -> str:
    return f"{_DIRECTORY}{entry.name}{_PLAIN}" if entry.is_directory and invocation.is_terminal else entry.name


def _columns(invocation: Invocation, names: list[str], *, one: bool) -> None:
    plain = [name.replace(_DIRECTORY, "").replace(_PLAIN, "") for name in names]
    width = max(map(len, plain), default=0) + 2
    per_row = 1 if one or not invocation.is_terminal else max(1, invocation.columns // width)
    rows = -(-len(names) // per_row)
    for row in range(rows):
        cells = [(names[i], width - len(plain[i])) for i in range(row, len(names), rows)]
        invocation.stdout("".join(name + " " * pad for name, pad in cells).rstrip() + "\n")


def _human(count: int) -> str:
    value, unit = float(count), ""
    for unit in ("", "K", "M", "G", "T"):
        if value < 1024 or unit == "T":
            break
        value /= 1024
    return f"{count}" if not unit else f"{value:.1f}{unit}" if value < 10 else f"{value:.0f}{unit}"


async def rm(shell: ShellState, invocation: Invocation) -> int:
    options = read(
        invocation.arguments, {"force": False, "recursive": False}, {"f": "force", "r": "recursive", "R": "recursive"}
    )
    code = 0
    for path in options.rest:
        try:
            shell.files.remove(path, recursive="recursive" in options)
        except OSError as error:
            if "force" not in options or "No such" not in str(error):
                invocation.stderr(f"rm: cannot remove '{path}': {error}\n")
                code = 1
    return code


async def mkdir(shell: ShellState, invocation: Invocation) -> int:
    options = read(invocation.arguments, {"parents": False}, {"p": "parents"})
    for path in options.rest:
        try:
            shell.files.make_directory(path, parents="parents" in options)
        except OSError as error:
            invocation.stderr(f"mkdir: cannot create directory '{path}': {error}\n")
            return 1
    return 0


async def chmod(shell: ShellState, invocation: Invocation) -> int:
    if len(invocation.arguments) < 2:
        invocation.stderr("chmod: missing operand\n")
        return 1
    mode, *paths = invocation.arguments
    for path in paths:
        try:
            shell.files.change_mode(path, mode)
        except OSError as error:
            invocation.stderr(f"chmod: changing permissions of '{path}': {error}\n")
            return 1
        except ValueError:
            invocation.stderr(f"chmod: invalid mode: '{mode}'\n")
            return 1
    return 0


async def touch(shell: ShellState, invocation: Invocation) -> int:
    for path in invocation.arguments:
        try:
            shell.files.write(path, shell.files.text(path) or "")
        except OSError as error:
            invocation.stderr(f"touch: cannot touch '{path}': {error}\n")
            return 1
    return 0


async def df(shell: ShellState, invocation: Invocation) -> int:
    read(invocation.arguments, {"human-readable": False}, {"h": "human-readable"})
    disk = shell.host.disk
    total, used = disk.profile.capacity_bytes, disk.used_bytes
    if (node := shell.services.pods.nodes.get(shell.host.name)) is not None:  # with its images and containers
        total, used = node.machine.hardware.disk_bytes, node.machine.disk_used_bytes()
    row = f"{_human(total):>5} {_human(used):>5} {_human(max(0, total - used)):>5} {-(-100 * used // total):>3}%"
    invocation.stdout(f"Filesystem       Size  Used Avail Use% Mounted on\n/dev/vda1       {row} /\n")
    return 0
