"""Tools that describe the machine of a container: free, df, top, uname."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from orrery.kernel import SECOND
from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.folders import MountedFolder
from orrery.userland.shell.builtins import date
from orrery.userland.shell.context import Io
from orrery.userland.system.hardware import list_text
from orrery.userland.system.kernel import kernel_of
from orrery.userland.tools.files.paths import human_size, size_below
from orrery.userland.tools.system.processes import clock, owner
from orrery.userland.tools.tool import Tool, paths_of, prints

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

_KIB = 1 << 10
# What the runtime mounts over parts of /proc and /sys, unless a container is privileged or procMount is Unmasked.
_MASKS = (
    *(("proc", f"/proc/{name}", "proc", "ro,nosuid,nodev,noexec,relatime")
      for name in ("bus", "fs", "irq", "sys", "sysrq-trigger")),
    *(("tmpfs", folder, "tmpfs", "ro,relatime") for folder in ("/proc/acpi", "/proc/scsi", "/sys/firmware")),
    *(("tmpfs", f"/proc/{name}", "tmpfs", "rw,nosuid,size=65536k,mode=755")
      for name in ("kcore", "keys", "timer_list")),
)
_REFRESH_NS = 5 * SECOND  # of top


def _free(shell: Shell, words: list[str]) -> str:
    """The memory of the whole machine, as in a real container."""
    unit = {"-b": 1, "-m": 1 << 20, "-g": 1 << 30}.get(next(iter(words[1:]), ""), _KIB)
    total, used = shell.context.hardware.memory_bytes, shell.context.memory_in_use()
    shown = [
        human_size(size // _KIB) if "-h" in words else str(size // unit) for size in (total, used, max(0, total - used))
    ]
    return (
        "              total        used        free      shared  buff/cache   available\n"
        f"Mem:  {shown[0]:>12} {shown[1]:>11} {shown[2]:>11} {0:>11} {0:>11} {shown[2]:>11}\n"
        f"Swap: {0:>12} {0:>11} {0:>11}\n"
    )


def _device(mounted: MountedFolder) -> str:
    if mounted.export:
        return mounted.export if "/" in mounted.export else f"{mounted.export}/"
    if mounted.page_bytes:
        return "nodev"
    return "tmpfs" if mounted.in_memory else "/dev/vdb" if mounted.capacity_bytes else "/dev/vda1"


def _df(shell: Shell, words: list[str]) -> str:
    human = any("h" in word for word in words[1:] if word.startswith("-"))
    files = shell.context.files
    folders = files.mounted
    wanted = [files.real(shell.path(path)) for path in paths_of(words)]
    if wanted:
        on = [max((each for each in folders if f"{path}/".startswith(each)), key=len) for path in wanted]
        folders = {each: folders[each] for each in on}
    size = "     Size" if human else "1K-blocks"
    lines = [f"Filesystem           {size}      Used Available Use% Mounted on"]
    for folder, mounted in folders.items():
        used = -(-size_below(shell, folder) // _KIB)
        hardware = shell.context.hardware
        whole = mounted.capacity_bytes or (hardware.memory_bytes if mounted.in_memory else hardware.disk_bytes)
        total = max(1, whole // _KIB)
        device = "overlay" if folder == "/" else _device(mounted)
        numbers = [human_size(each) if human else str(each) for each in (total, used, total - used)]
        lines.append(
            f"{device:<20} {numbers[0]:>9} {numbers[1]:>9} {numbers[2]:>9} {100 * used // total:>3}% {folder}"
        )
    return "\n".join(lines) + "\n"


def mounts(files: ContainerFiles) -> list[tuple[str, str, str, str]]:
    """The mounted file systems: device, folder, kind, options."""
    found = [
        ("overlay", "/", "overlay", f"{'rw' if files.mounted['/'].writable else 'ro'},relatime"),
        ("proc", "/proc", "proc", "rw,nosuid,nodev,noexec,relatime"),
    ]
    if files.mounted["/"].has_masks:
        found += _MASKS
    for folder, mounted in [*files.mounted.items()][1:]:
        kind = "tmpfs" if mounted.in_memory else "nfs4" if mounted.export else "ext4"
        options = f"{'rw' if mounted.writable else 'ro'},relatime"
        if mounted.page_bytes:
            kind, options = "hugetlbfs", f"{options},pagesize={mounted.page_bytes >> 20}M"
        found.append((_device(mounted), folder, kind, options))
    return found


def _uptime(shell: Shell, words: list[str]) -> str:
    files = shell.context.files
    minutes = int((files.read("/proc/uptime") or "0").partition(".")[0]) // 60
    days, minutes = divmod(minutes, 24 * 60)
    span = f"{minutes} min" if minutes < 60 else f"{minutes // 60}:{minutes % 60:02}"
    since = f"{days} day{'s' * (days != 1)}, " * bool(days) + span
    load = ", ".join(_load(shell))
    return f" {date(shell.context.wall_ns(), ['+%H:%M:%S'])} up {since},  0 users,  load average: {load}\n"


def _load(shell: Shell) -> list[str]:
    return (shell.context.files.read("/proc/loadavg") or "0.00 0.00 0.00").split()[:3]


def _uname(shell: Shell, words: list[str]) -> str:
    if len(words) == 1:
        return "Linux\n"
    kernel = kernel_of(sandboxed=shell.context.is_sandboxed)
    every = {"s": "Linux", "n": shell.context.hostname, "r": kernel.release, "v": kernel.build, "m": "x86_64",
             "o": "GNU/Linux"}
    flags = every if "-a" in words else [flag for flag in every if flag in "".join(words[1:])]
    return " ".join(every[flag] for flag in flags) + "\n"


async def _dmesg(shell: Shell, words: list[str], io: Io) -> int:
    """The kernel's messages: only a container with a kernel of its own may read them."""
    if not shell.context.is_sandboxed:
        io.err("dmesg: klogctl: Operation not permitted\n")
        return 1
    io.out("[    0.000000] Starting gVisor...\n[    1.104329] Ready!\n")
    return 0


def _nproc(shell: Shell, words: list[str]) -> str:
    usable = 0 if "--all" in words else len(shell.context.cpuset())
    return f"{usable or shell.context.hardware.cpus}\n"


def _lscpu(shell: Shell, words: list[str]) -> str:
    first, _, _ = (shell.context.files.read("/proc/cpuinfo") or "").partition("\n\n")
    about = {name.strip(): value.strip() for name, _, value in (line.partition(":") for line in first.splitlines())}
    hardware = shell.context.hardware
    cpus, nodes = hardware.cpus, hardware.numa_nodes
    rows = {
        "Architecture": "x86_64", "CPU op-mode(s)": "32-bit, 64-bit", "Byte Order": "Little Endian", "CPU(s)": cpus,
        "On-line CPU(s) list": f"0-{cpus - 1}", "Vendor ID": about.get("vendor_id", ""),
        "Model name": about.get("model name", ""), "Thread(s) per core": hardware.threads,
        "Core(s) per socket": hardware.cores // nodes, "Socket(s)": nodes,
        "Hypervisor vendor": "KVM", "Virtualization type": "full", "NUMA node(s)": nodes,
        **{f"NUMA node{node} CPU(s)": list_text(hardware.cpus_of(node)) for node in range(nodes)},
    }
    return "".join(f"{f'{name}:':<24} {value}\n" for name, value in rows.items())


async def _getconf(shell: Shell, words: list[str], io: Io) -> int:
    cpus = str(shell.context.hardware.cpus)
    known = {"_NPROCESSORS_ONLN": cpus, "_NPROCESSORS_CONF": cpus, "PAGESIZE": "4096", "PAGE_SIZE": "4096",
             "CLK_TCK": "100", "LONG_BIT": "64", "ARG_MAX": "2097152"}
    if words[-1] not in known:
        io.err(f"getconf: Unrecognized variable `{words[-1]}'\n")
        return 1
    io.out(f"{known[words[-1]]}\n")
    return 0


async def _tty(shell: Shell, words: list[str], io: Io) -> int:
    io.out("/dev/pts/0\n" if io.stdin.terminal is not None else "not a tty\n")
    return int(io.stdin.terminal is None)


async def _stty(shell: Shell, words: list[str], io: Io) -> int:
    """``stty size``; other settings have no effect."""
    terminal = io.stdin.terminal
    if terminal is None:
        io.err("stty: 'standard input': Inappropriate ioctl for device\n")
        return 1
    if words[1:] in ([], ["-a"], ["size"]):
        width, height = terminal.size
        about = f"speed 38400 baud; rows {height}; columns {width};"
        io.out(f"{height} {width}\n" if words[1:] == ["size"] else f"{about}\n")
    return 0


async def _mountpoint(shell: Shell, words: list[str], io: Io) -> int:
    path = next(iter(paths_of(words)), "")
    is_one = shell.context.files.real(shell.path(path)) in [folder for _, folder, _, _ in mounts(shell.context.files)]
    if "-q" not in words:
        io.out(f"{path} is {'' if is_one else 'not '}a mountpoint\n")
    return int(not is_one)


def _lsof(shell: Shell, words: list[str]) -> str:
    """Of each process its program, and of the first the Pod's open ports."""
    context, lines = shell.context, ["COMMAND   PID     USER   FD   TYPE DEVICE SIZE/OFF NODE NAME"]
    for number, each in enumerate(context.processes()):
        program = each.command.partition(" ")[0].rpartition("/")[2].rstrip(":")
        begin = f"{program[:9]:<9} {each.pid:>3} {owner(context, each).strip():>8}"
        if not paths_of(words) and "-i" not in words:
            lines += [f"{begin}  cwd    DIR   0,50     4096    2 {context.directory}",
                      f"{begin}  txt    REG   0,50        -    - /usr/bin/{program}"]
        ports = context.open_ports() if number == 0 else []
        lines += [f"{begin}  {at:>2}u  IPv4      -      0t0  TCP *:{port} (LISTEN)"
                  for at, (port, _) in enumerate(ports, start=6)]
    return "\n".join(lines) + "\n"


async def _top(shell: Shell, words: list[str], io: Io) -> int:
    """Prints a table every five seconds; ``-n N``: N times."""
    flags = " ".join(words[1:])
    digits = "".join(each for each in flags.partition("n")[2] if each.isdecimal())
    left = int(digits[:6]) if digits else -1
    while left:
        total, used = shell.context.hardware.memory_bytes // _KIB, shell.context.memory_in_use() // _KIB
        io.out(
            f"Mem: {used}K used, {total - used}K free, 0K shrd, 0K buff, 0K cached\n"
            f"Load average: {' '.join(_load(shell))} 1/{len(shell.context.processes())} 1\n"
            "  PID  PPID USER     STAT TIME COMMAND\n"
            + "".join(
                f"{each.pid:5}     0 {owner(shell.context, each)} S    {clock(each.cpu_s)} {each.command}\n"
                for each in shell.context.processes()
            )
        )
        left -= 1
        if left:
            await shell.pause(_REFRESH_NS)
    return 0


SYSTEM_TOOLS: Mapping[str, Tool] = {
    "free": prints(_free), "df": prints(_df), "uptime": prints(_uptime),
    "uname": prints(_uname), "arch": prints(lambda shell, words: "x86_64\n"), "top": _top,
    "dmesg": _dmesg,
    "lscpu": prints(_lscpu), "getconf": _getconf, "tty": _tty, "stty": _stty, "mountpoint": _mountpoint,
    "lsof": prints(_lsof), "nproc": prints(_nproc),
}
