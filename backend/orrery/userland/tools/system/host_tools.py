"""``chroot`` into a node's file system, as ``kubectl debug node/NAME`` invites to, and the commands that people use
there: systemctl, journalctl, crictl."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Any

import orjson

from orrery.kernel import SECOND, Host, Process
from orrery.machinery.workloads.runtimes import kind_on, process_of, unit_of
from orrery.userland.files.profiles import MAX_PROFILES, apparmor_profiles
from orrery.userland.image import ImageProfile
from orrery.userland.shell.context import Io
from orrery.userland.shell.flow import NotFound
from orrery.userland.tools.tool import Tool, paths_of, text_at

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

# What is installed on a node.
NODE_IMAGE = ImageProfile(
    "orrery.dev/node", 0, cmd=("bash",), server=False, shell=True,
    tools=("ps", "top", "free", "ip", "ifconfig", "netstat", "ss", "uptime", "systemctl", "journalctl", "crictl",
           "apparmor_parser", "aa-status"),
)
_DATA = "/var/lib/containerd"
_LINES_USUAL = 10


async def _chroot(shell: Shell, words: list[str], io: Io) -> int:
    if len(words) < 2:
        io.err("Usage: chroot NEWROOT [PROG ARGS]\n")
        return 1
    context, root = shell.context, shell.path(words[1])
    if not context.files.is_folder(root):
        io.err(f"chroot: can't change root directory to '{words[1]}': No such file or directory\n")
        return 125
    if not context.files.user.can("SYS_CHROOT"):
        io.err(f"chroot: can't change root directory to '{words[1]}': Operation not permitted\n")
        return 125
    files, image, commands = context.files.rooted(root), context.image, context.commands
    if files.read("/etc/os-release") is not None:
        image, commands = NODE_IMAGE, {**commands, **context.node_tools()}
    inner = shell.within(replace(context, files=files, image=image, commands=commands, directory="/"))
    command = words[2:] or ["/bin/sh"]
    try:
        return await inner.dispatch(command, io, last=True)
    except NotFound:
        io.err(f"chroot: can't execute '{command[0]}': No such file or directory\n")
        return 127


def _host(shell: Shell, io: Io) -> Host | None:
    """The node; None outside a chroot into it."""
    host = shell.context.kernel.hosts.get(shell.context.hostname)
    if shell.context.image.name != NODE_IMAGE.name or host is None:
        io.err("System has not been booted with systemd as init system (PID 1). Can't operate.\n")
        return None
    return host


def _unit(host: Host, name: str) -> Process | None:
    return host.processes.get(process_of(name))


def _time(time_ns: int, form: str) -> str:
    return f"{datetime.fromtimestamp(time_ns // SECOND, UTC):{form}}"


async def _systemctl(shell: Shell, words: list[str], io: Io) -> int:
    host, given = _host(shell, io), paths_of(words)
    if host is None:
        return 1
    action, units = (given[0] if given else "list-units"), given[1:]
    if action in ("poweroff", "halt", "reboot"):
        shell.context.power_off(action == "reboot")
        return 0
    for name in units:
        process = _unit(host, name)
        if process is None:
            io.err(f"Unit {name.removesuffix('.service')}.service could not be found.\n")
            return 4
        if action in ("status", "is-active"):
            io.out(_status(host, process) if action == "status" else f"{'active' if process.alive else 'inactive'}\n")
            if not process.alive:
                return 3
        elif action in ("start", "restart", "stop"):
            {"start": process.start, "restart": process.restart, "stop": process.crash}[action]()
        else:
            io.err(f"Unknown command verb '{action}'.\n")
            return 1
    return 0


def _status(host: Host, process: Process) -> str:
    since_ns = host.wall_ns() - (host.kernel.now_ns - process.started_ns)
    state = f"active (running) since {_time(since_ns, '%a %Y-%m-%d %H:%M:%S')} UTC" if process.alive else (
        "inactive (dead)"
    )
    name = process.name
    recent = "".join(_line(host, name, line) for line in [*process.output][-_LINES_USUAL:])
    unit = f"{unit_of(name)}.service"
    return f"* {unit} - {name}\n     Loaded: loaded (/lib/systemd/system/{unit}; enabled)\n     " + (
        f"Active: {state}\n\n{recent}"
    )


def _line(host: Host, name: str, line: tuple[int, str]) -> str:
    return f"{_time(line[0], '%b %d %H:%M:%S')} {host.name} {name}[{900 + len(name)}]: {line[1]}\n"


async def _journalctl(shell: Shell, words: list[str], io: Io) -> int:
    host = _host(shell, io)
    if host is None:
        return 1
    text = " ".join(words)
    unit, count = re.search(r" (?:-u|--unit)[ =]?(\S+)", text), re.search(r" (?:-n|--lines)[ =]?(\d{1,6})", text)
    process = _unit(host, unit[1]) if unit is not None else None
    lines = [*process.output] if process is not None else []
    lines = lines[-int(count[1]):] if count is not None else lines
    name = process_of(unit[1]) if unit is not None else ""
    io.out("".join(_line(host, name, line) for line in lines) or "-- No entries --\n")
    return 0


async def crictl(shell: Shell, words: list[str], io: Io) -> int:
    """The commands of crictl that only read."""
    host, what = _host(shell, io), next(iter(paths_of(words)), "")
    if host is None:
        return 1
    if what == "version":
        io.out(kind_on(host).version_text)
        return 0
    kinds = {"ps": "containers", "pods": "sandboxes", "images": "images", "image": "images"}
    if what not in kinds:
        io.err("crictl: only ps, pods, images, pull and version are simulated\n")
        return 1
    found = [orjson.loads(host.disk.read(path) or b"{}") for path in host.disk.list(f"{_DATA}/{kinds[what]}/")]
    every, now_ns = "-a" in words or what != "ps", host.wall_ns()
    rows = [_HEADERS[kinds[what]]] + [
        _row(kinds[what], each, now_ns) for each in found if every or each["state"] == "CONTAINER_RUNNING"
    ]
    widths = [max(len(row[at]) for row in rows) for at in range(len(rows[0]))]
    for row in rows:
        io.out("  ".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip() + "\n")
    return 0


_HEADERS = {
    "containers": ["CONTAINER", "IMAGE", "CREATED", "STATE", "NAME", "ATTEMPT", "POD ID", "POD"],
    "sandboxes": ["POD ID", "CREATED", "STATE", "NAME", "NAMESPACE", "ATTEMPT"],
    "images": ["IMAGE", "TAG", "IMAGE ID", "SIZE"],
}


def _row(kind: str, one: Mapping[str, Any], now_ns: int) -> list[str]:
    if kind == "images":
        name, _, tag = one["reference"].partition("@")[0].rpartition(":")
        return [name, tag, one["image_id"][7:20], f"{one['size_bytes'] / 1e6:.1f}MB"]
    age = f"{(now_ns - one['created_ns']) // (60 * SECOND)} minutes ago"
    state = one["state"].rpartition("_")[2].capitalize()
    if kind == "sandboxes":
        return [one["id"][:13], age, state, one["name"], one["namespace"], str(one["attempt"])]
    return [
        one["id"][:13], one["image_id"][7:20], age, state, one["name"], str(one["attempt"]), one["sandbox_id"][:13],
        one["pod"].rpartition("/")[2],
    ]


async def _apparmor_parser(shell: Shell, words: list[str], io: Io) -> int:
    """Loads profiles into the kernel; ``-R`` removes them."""
    if _host(shell, io) is None:
        return 1
    loaded = shell.context.profiles
    for path in paths_of(words) or ["-"]:
        text = await text_at(shell, path, io)
        if text is None:
            io.err(f"File {path} not found, skipping...\n")
            return 1
        try:
            found = apparmor_profiles(text)
        except ValueError as error:
            io.err(f"AppArmor parser error for {path}: {error}\n")
            return 1
        for name, profile in found.items():
            if {"-R", "--remove"} & {*words}:
                loaded.pop(name, None)
            elif name in loaded or len(loaded) < MAX_PROFILES:
                loaded[name] = profile
    return 0


async def _aa_status(shell: Shell, words: list[str], io: Io) -> int:
    if _host(shell, io) is None:
        return 1
    loaded = shell.context.profiles
    io.out(f"apparmor module is loaded.\n{len(loaded)} profiles are loaded.\n"
           + "".join(f"   {profile.title}\n" for _, profile in sorted(loaded.items())))
    return 0


HOST_TOOLS: Mapping[str, Tool] = {
    "chroot": _chroot, "systemctl": _systemctl, "journalctl": _journalctl, "crictl": crictl,
    "apparmor_parser": _apparmor_parser, "aa-status": _aa_status,
}
