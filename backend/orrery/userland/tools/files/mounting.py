"""Tools about file systems: df, mountpoint, mount and umount. Only a file system in memory can be mounted."""

from __future__ import annotations

import re

from orrery.userland.files.folders import Folder, MountedFolder
from orrery.userland.files.identity import FilePermissions
from orrery.userland.files.interface import BUSY, INVALID, MISSING, NOT_PERMITTED, FileSystem
from orrery.userland.tools.call import ToolCall, aligned, operand_tool

MAX_MOUNTS = 32
# What the runtime mounts over parts of /proc and /sys, unless a container is privileged or procMount is Unmasked.
_MASKS = (
    *(("proc", f"/proc/{name}", "proc", "ro,nosuid,nodev,noexec,relatime")
      for name in ("bus", "fs", "irq", "sys", "sysrq-trigger")),
    *(("tmpfs", folder, "tmpfs", "ro,relatime") for folder in ("/proc/acpi", "/proc/scsi", "/sys/firmware")),
    *(("tmpfs", f"/proc/{name}", "tmpfs", "rw,nosuid,size=65536k,mode=755")
      for name in ("kcore", "keys", "timer_list")),
)


def _source(mounted: MountedFolder) -> tuple[str, str]:
    """Its device and its kind."""
    if mounted.export:
        return mounted.export if "/" in mounted.export else f"{mounted.export}/", "nfs4"
    if mounted.page_bytes:
        return "nodev", "hugetlbfs"
    if mounted.is_overlay or mounted.in_memory:
        return ("overlay", "overlay") if mounted.is_overlay else ("tmpfs", "tmpfs")
    return "/dev/vdb" if mounted.capacity_bytes else "/dev/vda1", "ext4"


def mounts(files: FileSystem) -> list[tuple[str, str, str, str]]:
    """The mounted file systems: device, folder, kind, options."""
    found = []
    for folder, mounted in files.mounted.items():
        (device, kind), pages = _source(mounted), f",pagesize={mounted.page_bytes >> 20}M" * bool(mounted.page_bytes)
        found.append((device, folder, kind, f"{'rw' if mounted.writable else 'ro'},relatime{pages}"))
        if folder == "/":
            found += [("proc", "/proc", "proc", "rw,nosuid,nodev,noexec,relatime"), *_MASKS * mounted.has_masks]
    return found


def _mount_point(call: ToolCall, path: str) -> str:
    path = f"{call.files.real(path)}/"
    return max((each for each in call.files.mounted if path.startswith(f"{each.rstrip('/')}/")), key=len)


def capacity_of(call: ToolCall, path: str) -> int:
    """The size of the file system that a path is on."""
    mounted, hardware = call.files.mounted[_mount_point(call, path)], call.context.hardware
    return mounted.capacity_bytes or (hardware.memory_bytes if mounted.in_memory else hardware.disk_bytes)


@operand_tool("-h|--human-readable -m -T|--print-type", harmless="-k -P|--portability")
async def df(call: ToolCall) -> None:
    files, is_human, unit = call.files, "human-readable" in call, 1 << 20 if "m" in call else 1 << 10
    wanted = [_mount_point(call, call.path(name)) for name in call.rest
              if call.check("" if files.exists(call.path(name)) else MISSING, name)]
    size = "Size" if is_human else "1024-blocks" if "portability" in call else f"1{'M' if 'm' in call else 'K'}-blocks"
    rows = [["Filesystem", "Type", size, "Used", "Avail" if is_human and not call.is_busybox else "Available",
             "Capacity" if size == "1024-blocks" else "Use%", "Mounted on"]]
    for folder in wanted if call.rest else files.mounted:
        mounted, total = files.mounted[folder], capacity_of(call, folder)
        is_own = mounted.capacity_bytes or mounted.in_memory or mounted.export
        used = min(total, mounted.used_bytes if is_own else call.context.disk_in_use())
        percent = (100 * used + (total // 2 if call.is_busybox else total - 1)) // total
        sizes = (call.human(each) if is_human else str(-(-each // unit)) for each in (total, used, total - used))
        rows.append([*_source(mounted), *sizes, f"{percent}%", folder])
    sides, least = "<<>>>>", [20, 10, 9, 9, 9, 4] if call.is_busybox else [14, 4, 5, 5, 5, 4]
    if "print-type" not in call:
        rows, sides, least = [[row[0], *row[2:]] for row in rows], sides[1:], [least[0], *least[2:]]
    call.out(aligned(rows, sides, least) if len(rows) > 1 or call.is_busybox else "")


@operand_tool("-q|--quiet", least=1, most=1)
async def mountpoint(call: ToolCall) -> None:
    is_one = call.files.real(call.path(call.rest[0])) in [folder for _, folder, _, _ in mounts(call.files)]
    call.out(f"{call.rest[0]} is {'' if is_one else 'not '}a mountpoint\n" * ("quiet" not in call))
    call.status = 0 if is_one else 1 if call.is_busybox else 32


@operand_tool("-t|--types= -o|--options=", diagnostics="-v|--verbose", most=2, failure=32, busybox=255)
async def mount(call: ToolCall) -> None:
    files, kind, options = call.files, call.given.last("types"), call.given.last("options")
    if not call.rest:
        call.out("".join(f"{device} on {folder} type {found} ({how})\n"
                         for device, folder, found, how in mounts(files) if kind in ("", found)))
        return
    if not files.user.can("SYS_ADMIN"):
        call.fail("permission denied (are you root?)")
        call.status = 1 if call.is_busybox else 32
        return
    path, size = files.real(call.path(call.rest[-1])), re.fullmatch(r"|size=(\d{1,12})([kmg]?)", options.lower())
    is_busy = path in files.mounted or len(files.added) >= MAX_MOUNTS
    problem = MISSING if not files.is_folder(path) else BUSY if is_busy else ""
    if not problem and kind == "tmpfs" and size is not None:
        folder = Folder(top=FilePermissions(mode=0o1777))
        folder.in_memory, folder.limit_bytes = True, int(size[1] or 0) << 10 * " kmg".index(size[2] or " ")
        call.context.mount(path, folder)
    if problem or path not in files.added:
        call.check(problem or "only tmpfs is simulated, in containers and with no option but size",
                   f"mounting {call.rest[0]} on {call.rest[-1]} failed")


@operand_tool(harmless="-f|--force -l|--lazy", diagnostics="-v|--verbose", least=1, failure=32)
async def umount(call: ToolCall) -> None:
    for name in call.rest:
        path, may = call.files.real(call.path(name)), call.files.user.can("SYS_ADMIN")
        problem = NOT_PERMITTED if not may else "" if path in call.files.added else INVALID
        if call.check(problem, f"cannot unmount {name}"):
            call.context.mount(path, None)
